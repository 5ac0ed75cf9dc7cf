// The run's marks in the footer, for the class. The teacher's playback bar has them too, but it is usually hidden.
import { useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Run } from '../../../sim/run.ts'
import { sumCounts } from '../../../view/timeline/track/markGroups.ts'
import { Totals } from '../../../view/timeline/track/Totals.tsx'
import type { TrackRun } from '../../../view/timeline/track/Track.tsx'
import { TrackDrawing } from '../../../view/timeline/track/TrackDrawing.tsx'
import { heightOf, TRACK_ROOM } from '../../../view/timeline/track/trackPaths.ts'
import { useTrackContents } from '../../../view/timeline/track/useTrackContents.ts'
import { useSize } from '../../../view/useSize.ts'
import { textFrames } from '../../display/playback/useFrame.ts'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { slowTimeOf, useTrackRuns } from '../../lab/timeline/useTrackRuns.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './ProjectedMarks.module.css'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
}

export function ProjectedMarks(props: Props) {
  const runs = useTrackRuns()
  const hasChart = useProjectedChart((chart) => chart !== null)
  return (
    <div className={css.marks} aria-hidden="true">
      {(hasChart ? runs.slice(0, 1) : runs).map((trackRun, index) => (
        <RunMarks key={index} {...props} {...trackRun} />
      ))}
    </div>
  )
}

function RunMarks({ pattern, run, history, name }: Props & TrackRun) {
  const { language } = useMessages()
  const area = useRef<HTMLDivElement>(null)
  const size = useSize(area)
  const shape = { ...TRACK_ROOM.one, markWidth: 4, slowUs: slowTimeOf(pattern) }
  // The drawing grows with the slide.
  const width = (size.width * heightOf(shape)) / size.height || 1
  const source = { history, frames: textFrames, shape, scale: { from: 0, span: run.until, width } }
  const contents = useTrackContents(source)
  return (
    <div className={css.run}>
      {name && <span>{name}</span>}
      <div ref={area} className={css.track}>
        <TrackDrawing {...source} contents={contents} />
      </div>
      {!name && history.requests.sentAt.length > 0 && (
        <Totals counts={sumCounts(contents.groups)} runName={name} lang={language} />
      )}
    </div>
  )
}
