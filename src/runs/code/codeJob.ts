// Leads from the events of a run into the learner's code. It runs that code, so the page calls it in a worker.
import { explainProblem } from '../../sandbox/explainProblem.ts'
import { type Locator, loadLocator } from '../../sandbox/locator.ts'
import type { Run } from '../../sim/run.ts'
import { type Found, findHandler } from './findHandler.ts'
import type { CodeQuery, HandledEvent } from './handledEvent.ts'
import { compareFields, printCall, printData } from './printData.ts'
import { type HandlerRecord, type HandlerRecording, recordHandlers } from './recordHandlers.ts'

export interface CodeJob {
  readonly run: Run
  readonly query: CodeQuery
}

/** The latest run, which is simulated once for all of its queries. */
let latest: { readonly key: string; readonly recording: HandlerRecording; locate?: Locator } | undefined

/** Resolves to null if the query does not lead to the learner's code. */
export async function runCodeJob({ run, query }: CodeJob): Promise<HandledEvent | null> {
  const key = JSON.stringify(run)
  if (latest?.key !== key) latest = { key, recording: await recordHandlers(run) }
  const { recording } = latest
  const found = findHandler(recording, query)
  if (!found) return null
  latest.locate ??= await loadLocator(run.program ?? '', recording.contract)
  const handled = describe(found, recording, latest.locate)
  return {
    ...handled,
    problem: handled.problem && explainProblem(handled.problem, run.program ?? '', recording.contract),
  }
}

function describe({ record, call: chosen }: Found, recording: HandlerRecording, locate: Locator): HandledEvent {
  const { node, t, request, after } = record
  const records = recording.records.filter((other) => other.node === node)
  const index = records.indexOf(record)
  const beforeRestart = request.handler === null ? records[index - 1]?.after : undefined
  const argument = printData({ ...JSON.parse(request.ownFields ?? '{}'), ...request.event })
  const locations = locate(request)
  const doneCount = countDoneCalls(record)
  const calls = after ? record.calls.map(({ call }) => call) : []
  const lastEvent = recording.trace.at(-1)
  return {
    node,
    t,
    index,
    count: records.length,
    cutAt: recording.cutAt,
    handler: request.handler ?? 'start',
    isDefined: locations.isDefined,
    lines: locations.handler,
    argument: argument === '{}' || argument === '{ about: undefined }' ? null : argument,
    calls: calls.map((call, position) => ({
      text: printCall(call, calls.slice(position + 1)),
      lines: locations.calls[position] ?? [],
      isDone: position < doneCount,
      isChosen: position === chosen,
    })),
    isRestart: beforeRestart !== undefined,
    fields: compareFields(beforeRestart ?? request, after ?? request),
    problem: !after && lastEvent?.type === 'limit' ? lastEvent.problem : undefined,
  }
}

/** After a sync, the kernel always executes another action, unless the sync is the last one of `start`. */
function countDoneCalls({ calls, executed, request }: HandlerRecord): number {
  const lastExecuted = [...executed.keys()].at(-1)
  const mayBeLast = request.handler === null && lastExecuted === calls.at(-1)?.actions.at(-1)
  const unfinished = calls.findIndex(({ actions }) =>
    actions.some((action) => {
      const isSync = action.type === 'effect' && action.name === 'sync'
      return !executed.has(action) || (isSync && action === lastExecuted && !mayBeLast)
    }),
  )
  return unfinished < 0 ? calls.length : unfinished
}
