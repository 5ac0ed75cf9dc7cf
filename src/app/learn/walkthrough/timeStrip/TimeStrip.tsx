// A minimal timeline of the elapsed time and the interventions so far. It shows only fading dots after the playhead, so
// that it gives nothing away.

import { useRef } from 'react'
import { setsTheScene } from '../../../../runs/walkthroughs/setsTheScene.ts'
import { usePlayback } from '../../../../session/playback/playback.ts'
import { openSide } from '../../../../session/side.ts'
import { startTime } from '../../../../sim/intervention.ts'
import { categoryOf } from '../../../../sim/interventionCategory.ts'
import { appendTime, describeIntervention } from '../../../../sim/interventions/wording/describe.ts'
import { createWording } from '../../../../sim/interventions/wording/wording.ts'
import { Icon } from '../../../../view/icons.tsx'
import { useSize } from '../../../../view/useSize.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { layOutLabels } from './labels.ts'
import css from './TimeStrip.module.css'

export function TimeStrip() {
  const m = useMessages()
  const pattern = openSide.useStore((session) => session.pattern)
  const topology = openSide.useStore((session) => session.topology)
  const interventions = openSide.useStore((session) => session.run?.interventions)
  const playheadUs = usePlayback((playback) => playback.playheadUs)
  const slowdown = usePlayback(({ playing, speed }) => (playing && speed < 2 / 3 ? roundSlowdown(1 / speed) : null))
  const track = useRef<HTMLDivElement>(null)
  const { width } = useSize(track, topology !== null)
  if (!pattern || !topology) return null
  const wording = createWording(pattern, topology, m.language)
  const markers = (interventions ?? [])
    .filter((intervention) => startTime(intervention) <= playheadUs && !setsTheScene(intervention))
    .toSorted((a, b) => startTime(a) - startTime(b))
    .map((intervention) => ({
      intervention,
      text: describeIntervention(intervention, wording),
      // The track always spans from time 0 to the playhead, so markers drift left during playback.
      x: (width * startTime(intervention)) / Math.max(1, playheadUs),
    }))
  const centres = layOutLabels(markers)
  return (
    <footer className={css.strip}>
      <div ref={track} className={css.past}>
        {markers.map(({ intervention, text, x }, index) => {
          const centre = centres[index] ?? null
          return (
            <span
              key={`${index} ${intervention.kind}`}
              className={css.mark}
              data-category={categoryOf(intervention)}
              style={{ left: x }}
              title={appendTime(text, intervention, m.language)}
            >
              <span className={centre === null ? 'visually-hidden' : undefined} style={{ left: (centre ?? x) - x }}>
                {text}
              </span>
            </span>
          )
        })}
        <span className={css.playhead} />
      </div>
      <div className={css.future} />
      <p className={css.speed}>
        {slowdown !== null && (
          <>
            <Icon name="slow" size={20} />
            <span>{m.walkthrough.slower(slowdown)}</span>
          </>
        )}
      </p>
    </footer>
  )
}

/** Rounds the slow-motion factor coarsely, so that its label does not change on every frame. */
function roundSlowdown(factor: number): number {
  const step = factor < 20 ? 1 : 10
  return Math.round(factor / step) * step
}
