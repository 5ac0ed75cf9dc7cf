// Reserves the simulation's room on the start page, and loads it once that room has been painted.

import { useRef } from 'react'
import { useProximity } from '../../../learn/figure/useProximity.ts'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { DEMO_STILL } from '../../../ui/lazy/firstStill.ts'
import { LoadingMessage } from '../../../ui/lazy/LoadingMessage.tsx'
import { lazyComponent } from '../../../ui/lazy/lazyComponent.tsx'
import css from './Demo.module.css'
import { demoTexts } from './texts.ts'

const fallback = <LoadingMessage still={DEMO_STILL} />
const Demo = lazyComponent(async () => (await import('./Demo.tsx')).Demo, undefined, { preload: false, fallback })

export function DemoFrame() {
  const texts = useTexts(demoTexts)
  const frame = useRef<HTMLElement>(null)
  // An intersection is reported only after a paint.
  const { isNear } = useProximity(frame)
  return (
    <section ref={frame} className={css.frame} aria-label={texts.label}>
      {isNear && <Demo frame={frame} />}
    </section>
  )
}
