// The section of the side panel that has the status. A screen without that panel has `Strip` instead.
import { useLayoutEffect, useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { openSide } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { useVariantTitle } from '../../display/narration/useVariantTitle.ts'
import { StatusCard } from '../../display/status/StatusCard.tsx'
import { statusTexts } from '../../display/status/texts.ts'
import { useFinalAnswer } from '../../display/status/whatIfOutcome.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import { useViolation } from '../claims/useViolation.ts'
import { RequestLine } from '../ownRequest/RequestLine.tsx'
import css from './StatusSection.module.css'
import { takeStep } from './takeStep.ts'
import { WithoutChange } from './WithoutChange.tsx'

export function StatusSection({ pattern }: { readonly pattern: Pattern }) {
  const texts = useTexts(statusTexts)
  const violation = useViolation(pattern)
  const baseline = useFinalAnswer()?.baseline
  const layout = useCompact() ? 'brief' : 'panel'
  // In a pair, it is about the open run, like the caption.
  const isPair = useSession(({ comparison }) => comparison?.pair !== undefined)
  const variant = useVariantTitle(openSide)
  const title = isPair ? texts.about(variant) : texts.title
  const section = useRef<HTMLElement>(null)
  // This is not `useSize`, because `SettingAnswer` scrolls clear of the section in the very next frame.
  useLayoutEffect(() => {
    const element = section.current
    if (!element) return
    const publish = () => element.parentElement?.style.setProperty('--status-height', `${element.offsetHeight}px`)
    // A change of style during the notification can be reported as a loop.
    const observer = new ResizeObserver(() => requestAnimationFrame(publish))
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return (
    <section ref={section} className={css.section} aria-label={title}>
      <h2 className={isPair ? css.title : 'visually-hidden'}>{title}</h2>
      <div className={css.frame} data-layout={layout}>
        <StatusCard layout={layout} violation={violation} onStep={(step) => takeStep(step, pattern)} />
      </div>
      {baseline && <WithoutChange {...baseline} />}
      <RequestLine layout={layout} />
    </section>
  )
}
