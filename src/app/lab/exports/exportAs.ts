// Exports the open run in a given format and saves the file.

import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { selectApprovedRun } from '../../../session/programs/approval.ts'
import { programNotApproved } from '../../../session/programs/texts.ts'
import { useSession } from '../../../session/store.ts'
import type { Topology } from '../../../sim/model.ts'
import type { Run, Settings } from '../../../sim/run.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { describeEvent } from '../../display/narration/describeEvent.ts'
import { visibleViews } from '../../display/views/visibleViews.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import { MESSAGES } from '../../ui/i18n/messages.ts'
import { buildBlob, tap } from './buildBlob.ts'
import type { ExportFormat } from './exportFormats.ts'
import type { ExportResult } from './FormatList.tsx'
import { chartsToCsv } from './formats/csv.ts'
import { toJsonLines } from './formats/jsonLines.ts'
import { toPerfettoJson } from './formats/perfetto.ts'
import { toShivizLog } from './formats/shiviz.ts'
import { fullTraceOf } from './fullTrace.ts'
import { runFileName } from './runFileName.ts'
import { exportPng, exportSvg } from './svg/exportImage.ts'
import { exportText } from './texts.ts'

/** The maximum number of events in an exported trace. A file with this many is a few hundred megabytes. */
const MAX_EVENTS = 2_000_000

interface OpenRun {
  readonly run: Run
  readonly pattern: Pattern
  readonly settings: Settings
  readonly topology: Topology
  readonly lang: 'en' | 'fr'
}

/**
 * Exports the open run and saves the file, calling `onProgress` with the fraction completed. Returns null if the export
 * was cancelled or no run is open. Image exports report no progress.
 */
export async function exportAs(
  format: ExportFormat,
  onProgress: (fraction: number) => void,
  signal: AbortSignal,
): Promise<ExportResult | null> {
  const { pattern, settings, topology } = useSession.getState()
  if (!pattern || !topology) return null
  const run = selectApprovedRun(useSession.getState())
  if (!run) return { saved: false, message: programNotApproved }
  const open = { run, pattern, settings, topology, lang: usePreferences.getState().lang }
  const name = `${runFileName(run)}${EXTENSIONS[format]}`
  const content =
    format === 'svg' || format === 'png' ? exportImage(format, open) : exportTrace(format, open, onProgress, signal)
  const file = await content.catch((error) => {
    if (signal.aborted) return null
    throw error
  })
  if (!file || signal.aborted) return null
  if (!(file instanceof Blob)) return { saved: false, message: file }
  saveFile(name, file)
  return { saved: true, message: exportText((exports) => exports.saved(name)) }
}

const EXTENSIONS: Readonly<Record<ExportFormat, string>> = {
  trace: '.trace.jsonl',
  shiviz: '.shiviz.log',
  perfetto: '.trace-events.json',
  charts: '.charts.csv',
  svg: '.svg',
  png: '.png',
}

/** Returns the image file, or an error message if there is nothing to draw. */
async function exportImage(format: 'svg' | 'png', { run, pattern, lang }: OpenRun): Promise<Blob | LocalizedText> {
  if (visibleViews().length > 0) return format === 'svg' ? exportSvg(run, pattern) : exportPng(run, pattern)
  // A design's canvas and its tables are not views of the run.
  if (run.design) return (await import('./svg/exportDesignImage.ts')).exportDesignImage(run, pattern, format, lang)
  return exportText((exports) => exports.noView)
}

/** Returns the file for a format that is computed from the trace, or an error message if the trace is too long. */
async function exportTrace(
  format: Exclude<ExportFormat, 'svg' | 'png'>,
  open: OpenRun,
  onProgress: (fraction: number) => void,
  signal: AbortSignal,
): Promise<Blob | LocalizedText> {
  let eventCount = 0
  let lastEventUs = 0
  const events = await fullTraceOf(open.run, open.pattern, {
    eventsMax: MAX_EVENTS,
    signal,
    onProgress: (frontierUs) => onProgress(frontierUs / open.run.until),
  })
  const trace = tap(events, (event) => {
    eventCount += 1
    lastEventUs = event.t
    if (eventCount > MAX_EVENTS) throw new TraceTooLongError()
  })
  const chunks = chunksOf(format, trace, open)
  const reportProgress = () => onProgress(lastEventUs / open.run.until)
  return buildBlob(chunks, MIME_TYPES[format], reportProgress, signal).catch((error) => {
    if (error instanceof TraceTooLongError) return exportText((exports) => exports.tooLong(MAX_EVENTS))
    throw error
  })
}

class TraceTooLongError extends Error {}

const MIME_TYPES = {
  trace: 'application/jsonl',
  shiviz: 'text/plain',
  perfetto: 'application/json',
  charts: 'text/csv',
}

function chunksOf(format: keyof typeof MIME_TYPES, trace: Iterable<TraceEvent>, open: OpenRun): Iterable<string> {
  const { run, pattern, settings, topology, lang } = open
  switch (format) {
    case 'trace':
      return toJsonLines(trace)
    case 'shiviz':
      return toShivizLog(trace, (event) => describeEvent(event, { m: MESSAGES[lang], pattern, topology }))
    case 'perfetto':
      return toPerfettoJson(trace, topology, run.until)
    case 'charts':
      return chartsToCsv(trace, pattern.charts(settings, run.variant), run.until, lang)
  }
}
