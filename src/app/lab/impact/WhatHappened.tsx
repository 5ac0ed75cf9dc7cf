// The lab's two places for the impact: a section of the side panel or, without that panel, a strip below the stage.
import { useId, useLayoutEffect, useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { openSide } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { ImpactCard } from '../../display/impact/ImpactCard.tsx'
import { impactTexts } from '../../display/impact/texts.ts'
import { useVariantTitle } from '../../display/narration/useVariantTitle.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import { takeStep } from './takeStep.ts'
import { useViolation } from './useViolation.ts'
import css from './WhatHappened.module.css'

interface Props {
  readonly pattern: Pattern
  readonly layout: 'panel' | 'strip'
}

export function WhatHappened({ pattern, layout }: Props) {
  const texts = useTexts(impactTexts)
  const violation = useViolation(pattern)
  // In a pair, it is about the open run, like the caption.
  const isPair = useSession(({ comparison }) => comparison?.pair !== undefined)
  const variant = useVariantTitle(openSide)
  const headingId = useId()
  const section = useRef<HTMLElement>(null)
  useLayoutEffect(() => (layout === 'panel' ? keepGreatestHeight(section.current as HTMLElement) : undefined), [layout])
  return (
    <section ref={section} className={css[layout]} aria-labelledby={headingId}>
      <h2 id={headingId} className={layout === 'panel' ? undefined : 'visually-hidden'}>
        {texts.title}
        {isPair && ` · ${variant}`}
      </h2>
      <ImpactCard layout={layout} violation={violation} onStep={(step) => takeStep(step, pattern)} />
    </section>
  )
}

/** The section never shrinks, so that the controls below it stay in place when its text changes. Returns a cleanup. */
function keepGreatestHeight(section: HTMLElement): () => void {
  const observer = new ResizeObserver(() =>
    section.style.setProperty('--greatest-height', `${section.getBoundingClientRect().height}px`),
  )
  observer.observe(section)
  return () => observer.disconnect()
}
