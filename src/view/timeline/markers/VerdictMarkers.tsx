// The markers below the lanes for violated claims, the limit that stopped the run and the goal of a challenge. Clicking
// one seeks to it and, for a violation, shows the evidence.
import { useMemo } from 'react'
import { accessibleName } from '../../../text/accessibleName.ts'
import type { Lanes } from '../lanes/lanes.ts'
import styles from '../Timeline.module.css'
import type { TimeScale } from '../timeScale.ts'
import { LABEL_OVERHANG_PX, pinPlacement } from './pin.tsx'
import { placeLabels } from './placeLabels.ts'
import { type TimelineClaim, verdictPins, withGoalPin } from './verdictPins.ts'

interface VerdictMarkersProps {
  readonly lanes: Lanes
  readonly claims: readonly TimelineClaim[]
  readonly goalUs: number | null
  readonly revealedUs: number
  readonly scale: TimeScale
  /** The width of the column of names, in px. It is empty in this row, so labels can use it. */
  readonly gutter: number
  readonly lang: 'en' | 'fr'
  readonly onSeek: (t: number) => void
  readonly onViolation: (claim: string, t: number) => void
  readonly onReveal: (t: number) => void
}

const SHAPES = {
  violation: 'M7 0.5L13.5 7L7 13.5L0.5 7z',
  limit: 'M2 2h10v10h-10z',
  goal: 'M7 0.5l2 4.2l4.5 0.6l-3.3 3.2l0.8 4.5l-4-2.2l-4 2.2l0.8-4.5l-3.3-3.2l4.5-0.6z',
} as const

export function VerdictMarkers(props: VerdictMarkersProps) {
  const { lanes, claims, goalUs, revealedUs, scale, gutter, lang, onSeek, onViolation, onReveal } = props
  const verdicts = useMemo(() => {
    const violations = lanes.violations.filter(({ t }) => t <= revealedUs)
    return verdictPins({ violations, limit: lanes.limit }, claims, scale, lang)
  }, [lanes, revealedUs, claims, scale, lang])
  const pins = goalUs === null ? verdicts : withGoalPin(verdicts, goalUs, scale, lang)
  const labels = placeLabels(pins, scale.width + LABEL_OVERHANG_PX, -gutter)
  return pins.map(({ kind, x, t, claim, descriptions }, index) => (
    <button
      key={`${claim ?? kind} ${t}`}
      type="button"
      className={styles.pin}
      data-kind={kind}
      {...pinPlacement(x, labels[index] ?? null, scale)}
      data-offscreen={x < 0}
      aria-label={accessibleName(descriptions.join('; '), labels[index]?.text)}
      title={descriptions.join('\n')}
      onPointerDown={(event) => event.stopPropagation()}
      onClick={() => (claim === null ? onSeek(t) : onViolation(claim, t))}
      onFocus={() => onReveal(t)}
    >
      <svg className={styles.symbol} width="14" height="14" aria-hidden="true">
        <path d={SHAPES[kind]} />
        {claim !== null && <path className={styles.exclamation} d="M7 3.6v4M7 9v1.4" />}
      </svg>
      {labels[index] && <span className={styles.pinLabel}>{labels[index].text}</span>}
    </button>
  ))
}
