// Simulates the runs of a clip, and loads their pictures. The page may hold only a part of the open run's trace, so
// that run is simulated again too.
import { create } from 'zustand'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { patternFor } from '../../../../runs/subjects/designOfRun.ts'
import { recordRun } from '../../../../session/clips/recordRun.ts'
import { type CaptionTracker, createCaptionTracker } from '../../../../session/playback/captionTracker.ts'
import { selectApprovedRun } from '../../../../session/programs/approval.ts'
import { programNotApproved } from '../../../../session/programs/texts.ts'
import { useSession } from '../../../../session/store.ts'
import { resolveTwin } from '../../../../session/twin.ts'
import type { Run } from '../../../../sim/run.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { nameSides } from '../../../display/narration/comparedFields.ts'
import { sourceLoaderOf } from '../../../display/picture/pictureLoaders.ts'
import { MESSAGES } from '../../../ui/i18n/messages.ts'
import { ExportError } from '../exportFailure.ts'
import type { Panel } from './script.ts'
import { clipText } from './texts.ts'

/** The automatic speed depends on the next caption, so a run is simulated this far past the end of its clip. */
const LOOKAHEAD_US = 10 * US_PER_S

export async function recordPanel(run: Run, pattern: Pattern, toUs: number, signal: AbortSignal): Promise<Panel> {
  const source = await sourceLoaderOf(run.pattern)?.()
  const picture = typeof source === 'function' ? run.design && source(run.design) : source
  if (!picture) throw new ExportError(clipText((texts) => texts.noPicture))
  const recorded = await recordRun({ ...run, until: Math.min(run.until, toUs + LOOKAHEAD_US) }, pattern, signal)
  if (recorded.frontier < toUs) throw new ExportError(clipText((texts) => texts.tooManyEvents(recorded.frontier)))
  return { recorded: { ...recorded, run }, picture }
}

export interface OpenRuns {
  readonly panel: Panel
  /** The second run of a comparison. */
  readonly twin?: Panel
  /** The captions and the pace that the page gives the open run. */
  readonly tracker: CaptionTracker
}

export async function recordOpenRuns(toUs: number, language: Language, signal: AbortSignal): Promise<OpenRuns> {
  const state = useSession.getState()
  const { pattern, comparison } = state
  const run = selectApprovedRun(state)
  if (!run || !pattern) throw new ExportError(programNotApproved)
  const panel = await recordPanel(run, pattern, toUs, signal)
  const session = {
    useSession: create(() => ({ ...state, outdated: false })),
    recording: () => panel.recorded.recording,
  }
  // With a clock that stands still, one slice reads the whole trace.
  const tracker = createCaptionTracker(session, () => 0)
  tracker.advance()
  if (!comparison) return { panel, tracker }
  const twinRun = resolveTwin(run, comparison, pattern).run
  const twin = await recordPanel(twinRun, patternFor(twinRun, pattern), toUs, signal)
  const names = nameSides(run, twinRun, comparison, pattern, MESSAGES[language])
  return { panel: { ...panel, title: names.open }, twin: { ...twin, title: names.twin }, tracker }
}
