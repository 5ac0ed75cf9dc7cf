// The events of a “what if?” up to the playhead: the user's lines, the captions that they have led to, and the story's
// later lines, whose effects would otherwise pass for those of the user's change. A run that the search has found lists all its lines.

import { useMemo } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isFaultOrRepairIn } from '../../../pattern-api/faultActions.ts'
import { narrateFault, narrateFaultEnd } from '../../../pattern-api/narrateFault.ts'
import { listLaterLines, listTimedLines } from '../../../runs/scripts/laterLines.ts'
import { listOwnLines, type TimedLine } from '../../../runs/scripts/storyScript.ts'
import { recording, useSession } from '../../../session/store.ts'
import { startTime } from '../../../sim/intervention.ts'
import { groupDiskLosses } from '../../../sim/interventions/diskLoss.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import { statusTexts, withoutFullStop } from '../../display/status/texts.ts'
import { useChangedStory, useWhatIfAnswer } from '../../display/status/whatIfOutcome.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { describeAction } from '../situations/describeAction.ts'
import css from './WhatIfEvents.module.css'

interface Event {
  /** In µs. */
  readonly t: number
  readonly text: string
  /** Set if it stands for several events, and so has no time to show. */
  readonly isCount?: true
}

/** With more of the story's lines, the earliest are only counted, so that the user's own stay in view. */
const STORY_ROWS_MAX = 5

export function WhatIfEvents({ events }: { readonly events: readonly Event[] }) {
  const { format } = useMessages()
  const texts = useTexts(statusTexts)
  if (events.length === 0) return null
  return (
    <ol className={css.events} aria-label={texts.events}>
      {events.map(({ t, text, isCount }, index) => (
        <li key={index}>
          <span className={css.time}>{isCount ? '…' : format.clock(t)}</span> <span>{keepUnitsWithNumbers(text)}</span>
        </li>
      ))}
    </ol>
  )
}

/** Returns the events that the playhead has reached, or none outside a “what if?”. */
export function useWhatIfEvents(pattern: Pattern): Event[] {
  const wording = useWording()
  const { lang, nodes } = wording
  const job = useChangedStory()
  const answer = useWhatIfAnswer(job)
  const found = useSession(({ opening, run }) => opening.whatIf?.found && run)
  const own = useMemo(() => {
    if (found) return withoutDiskCrashes(listTimedLines(found))
    return job ? withoutDiskCrashes(listOwnLines(job.story, job.run, pattern)) : []
  }, [found, job, pattern])
  const stepUs = useSession(({ opening }) => opening.atUs)
  const scripted = useMemo(
    () => (job ? withoutDiskCrashes(listLaterLines(job.story, job.run, pattern, stepUs)) : []),
    [job, pattern, stepUs],
  )
  const later = useSession(useShallow(() => scripted.filter((line) => !missesItsNode(line))))
  const texts = useTexts(statusTexts)

  function describe({ line, t }: TimedLine): string {
    if (!isFaultOrRepairIn(pattern, line)) return describeAction(line, wording)
    return formatCaption(
      t > startTime(line) ? narrateFaultEnd(line, t, nodes) : narrateFault(line, pattern, nodes),
      lang,
    )
  }

  const captions = ((answer !== 'pending' && answer?.consequences) || []).map(({ t, says }) => ({
    t,
    text: formatCaption(says, lang),
  }))
  // A caption at a line's instant may be about something else, so it only replaces a line whose words it begins with.
  const lines = own
    .map((line) => ({ t: line.t, text: describe(line) }))
    .filter(
      ({ t, text }) => !captions.some((caption) => caption.t === t && caption.text.startsWith(withoutFullStop(text))),
    )
  const story = later.map((line) => ({ t: line.t, text: texts.storyLine(describe(line)) }))
  const events = [...story, ...lines, ...captions].sort((a, b) => a.t - b.t)
  const reachedCount = useAtPlayhead((frame) => events.filter(({ t }) => t <= Math.ceil(frame.t)).length)
  const reached = events.slice(0, reachedCount)
  const ofStory = reached.filter((event) => story.includes(event))
  if (ofStory.length <= STORY_ROWS_MAX) return reached
  const counted = ofStory.slice(0, 1 - STORY_ROWS_MAX)
  return reached.flatMap((event): Event | Event[] => {
    if (event === counted[0]) return { t: event.t, text: texts.storyLineCount(counted.length), isCount: true }
    return counted.includes(event) ? [] : event
  })
}

/** True for an action on a node that is down, and for the end of a fault on one. Only the trace says which nodes are down. */
function missesItsNode({ line, t }: TimedLine): boolean {
  if (!('node' in line) || (line.kind !== 'do' && t === startTime(line))) return false
  const { isBuffered, snapshotAt } = recording()
  return [t - 1, t].every((at) => isBuffered(at) && snapshotAt(at).nodes[line.node]?.status === 'crashed')
}

/** Leaves out the crash that comes with the loss of a disk. */
function withoutDiskCrashes(lines: readonly TimedLine[]): TimedLine[] {
  const mains = groupDiskLosses(lines.map(({ line }) => line)).map(({ main }) => main)
  return lines.filter(({ line }) => line.kind !== 'crash' || mains.includes(line))
}
