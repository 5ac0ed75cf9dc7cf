// The naive checks of a design's objectives, written from their sentences. Their verdicts are exact, except within the
// time limit of the last requests.
import type { Client, Design, Objective, SuccessTarget, Tolerance } from '../../src/designer/design.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'
import { checkFreshReads } from './designReads.ts'
import { clientCalls, eventsOf, type FinishedRun, faultPeriods, type NaiveVerdict, verdictOver } from './naiveCheck.ts'

const WINDOW_US = 5_000_000
const REQUESTS_MIN = 20
const INCIDENT_GAP_US = 10_000_000

/** A small window is `doubtful` if it fell short by too little to tell, and `unfinished` if it falls short so far. */
type WindowVerdict = NaiveVerdict | 'doubtful' | 'unfinished'

export function checkObjective(design: Design, objective: Objective, finished: FinishedRun): NaiveVerdict {
  switch (objective.kind) {
    case 'success':
      return combine(judgeWindows(design, objective, finished, 0, finished.run.until))
    case 'recovery':
      return checkRecovery(design, objective, finished)
    case 'backlog':
      return checkBacklog(objective, finished)
    case 'database-calls':
      return checkDatabaseCalls(design, objective.perRequest, finished)
    case 'no-duplicate-write':
      return checkWrites(finished)
    case 'no-lost-message':
      return checkLoss(finished)
    case 'no-lost-write':
      return replayLogs(finished).kept
    case 'fresh-reads':
      return checkFreshReads(design, objective.staleMs, finished)
  }
}

function checkDatabaseCalls({ components }: Design, perRequest: number, { run, trace }: FinishedRun): NaiveVerdict {
  const isDatabase = (node: string) =>
    components.some(({ id, kind }) => kind === 'database' && [node, node.replace(/-\d+$/, '')].includes(id))
  const requests = eventsOf(trace, 'operation.invoked')
  const calls = eventsOf(trace, 'message.sent').filter(
    ({ to, message }) => message.type === 'request' && isDatabase(to),
  )
  const verdicts: WindowVerdict[] = []
  for (let end = WINDOW_US; end <= run.until; end += WINDOW_US) {
    const count = (events: readonly TraceEvent[]) => events.filter(({ t }) => end - WINDOW_US <= t && t < end).length
    if (count(calls) / Math.max(REQUESTS_MIN, count(requests)) > perRequest) verdicts.push('violated')
    else if (![...requests, ...calls].some(({ t }) => t >= end)) continue
    else if (count(calls) / count(requests) > perRequest) verdicts.push('doubtful')
    else if (count(requests) >= REQUESTS_MIN) verdicts.push('held')
  }
  return combine(verdicts)
}

function combine(verdicts: readonly WindowVerdict[]): NaiveVerdict {
  const worst = (['violated', 'borderline', 'doubtful', 'held'] as const).find((one) => verdicts.includes(one))
  if (worst === 'held' && verdicts.includes('unfinished')) return 'borderline'
  return worst === undefined || worst === 'doubtful' ? 'untested' : worst
}

/** A fault starts an incident unless it closely follows another. */
function incidentStarts(finished: FinishedRun): number[] {
  const starts = faultPeriods(finished).map(({ from }) => from)
  return starts.filter((t) => !starts.some((other) => other < t && t - other < INCIDENT_GAP_US))
}

/** Returns the verdict of each window from `from` to `until`. */
function judgeWindows(
  { components }: Design,
  { percent, withinMs, client, route, maxOutageMs }: SuccessTarget & Tolerance,
  finished: FinishedRun,
  from: number,
  until: number,
): WindowVerdict[] {
  const limit = withinMs * 1000
  const allCalls = clientCalls(finished.trace)
  const incidents = maxOutageMs === undefined ? [] : incidentStarts(finished)
  const calls = allCalls.filter((call) => {
    const decidedAt = Math.min(call.end, call.start + limit)
    if (incidents.some((t) => t <= decidedAt && call.start < t + (maxOutageMs ?? 0) * 1000)) return false
    const [firstRoute] = Object.keys((components.find(({ id }) => id === call.client) as Client).routes)
    return (client ?? call.client) === call.client && (!route || route === (call.operation.route ?? firstRoute))
  })
  const verdicts: WindowVerdict[] = []
  for (let end = from + WINDOW_US; end < until + WINDOW_US; end += WINDOW_US) {
    const started = calls.filter(({ start }) => end - WINDOW_US <= start && start < end)
    const isMet = ({ length }: readonly unknown[]) => 100 * length >= percent * started.length
    const allowedMisses = ((100 - percent) * Math.max(REQUESTS_MIN, started.length)) / 100
    const isEnough = ({ length }: readonly unknown[]) => started.length - length <= allowedMisses
    const succeeded = started.filter((call) => call.outcome === 'ok' && call.end <= Math.min(call.start + limit, until))
    const undecided = started.filter((call) => call.end > until && call.start + limit > until)
    const isFollowed = allCalls.some((call) => [call.start, call.end].some((t) => end <= t && t <= until))
    const isSmall = started.length < REQUESTS_MIN
    if (isMet(succeeded)) verdicts.push(isFollowed && !isSmall ? 'held' : 'untested')
    else if (end > until) verdicts.push(isSmall && !isMet([...succeeded, ...undecided]) ? 'unfinished' : 'untested')
    else if (isEnough(succeeded)) verdicts.push(undecided.length === 0 ? 'doubtful' : 'borderline')
    else if (undecided.length === 0 && started.every((call) => call.end <= until || call.start + limit < end))
      verdicts.push('violated')
    else if (end + limit <= until) verdicts.push('violated')
    else verdicts.push(isEnough([...succeeded, ...undecided]) ? 'untested' : 'borderline')
  }
  return verdicts
}

/** Judges each calm period that follows a fault. Only the last one can show that the objective holds. */
function checkRecovery(
  design: Design,
  objective: Objective & { kind: 'recovery' },
  finished: FinishedRun,
): NaiveVerdict {
  const { until } = finished.run
  const faults = faultPeriods(finished)
  const calmStarts = faults
    .map(({ to }) => to)
    .filter((t) => t <= until && !faults.some(({ from, to }) => from <= t && t < to))
  const verdicts = calmStarts.flatMap((start) => {
    const calmEnd = Math.min(until, ...faults.filter(({ from }) => from > start).map(({ from }) => from - 1))
    const windows = judgeWindows(design, objective, finished, start + objective.afterMs * 1000, calmEnd)
    return calmEnd === until ? windows : windows.filter((verdict) => verdict === 'violated' || verdict === 'borderline')
  })
  return combine(verdicts)
}

interface AcceptedMessage {
  readonly id: number
  readonly node: string
  readonly acceptedAt: number
  /** Infinity if it never was. */
  readonly acknowledgedAt: number
  readonly isDead: boolean
}

function acceptedMessages(trace: readonly TraceEvent[]): AcceptedMessage[] {
  const erasures = eventsOf(trace, 'disk.erased')
  const syncedKeys = new Set(eventsOf(trace, 'disk.synced').flatMap(({ keys }) => keys))
  return eventsOf(trace, 'message.sent')
    .filter(({ message }) => message.type === 'stored')
    .map(({ message, from, t }) => ({
      id: Number(message.job),
      node: from,
      acceptedAt: t,
      acknowledgedAt: erasures.find(({ keys }) => keys.includes(`message ${message.job}`))?.t ?? Infinity,
      isDead: syncedKeys.has(`dead ${message.job}`),
    }))
}

function checkBacklog({ withinMs, queue }: Objective & { kind: 'backlog' }, { run, trace }: FinishedRun): NaiveVerdict {
  const messages = acceptedMessages(trace).filter(({ node }) => !queue || node.replace(/-\d+$/, '') === queue)
  const isTooOld = ({ acceptedAt, acknowledgedAt }: AcceptedMessage) =>
    acceptedAt + withinMs * 1000 <= run.until && acknowledgedAt > acceptedAt + withinMs * 1000
  if (messages.some((message) => message.isDead || isTooOld(message))) return 'violated'
  return messages.some(({ acknowledgedAt }) => acknowledgedAt <= run.until) ? 'held' : 'untested'
}

function checkWrites(finished: FinishedRun): NaiveVerdict {
  const { trace } = finished
  const { once } = replayLogs(finished)
  if (once !== 'untested') return once
  const writes = eventsOf(trace, 'message.sent')
    .filter(({ message }) => message.type === 'written' && message.applied)
    .map(({ from, message }) => JSON.stringify([from, message.request, message.path]))
  return verdictOver(writes, (write) => writes.indexOf(write) !== writes.lastIndexOf(write))
}

/** A message is lost if its queue is ever down while its record is damaged, or if it just vanishes in a calm run. */
function checkLoss(finished: FinishedRun): NaiveVerdict {
  const { run, trace } = finished
  const damage = [...eventsOf(trace, 'disk.lost'), ...eventsOf(trace, 'disk.corrupted')]
  const calmSince = Math.max(0, ...faultPeriods(finished).map(({ to }) => to))
  const lastAcknowledgedOn = (node: string) =>
    messages.findLast((other) => other.node === node && other.acknowledgedAt < Infinity)
  const messages = acceptedMessages(trace)
  return verdictOver(messages, ({ id, node, acceptedAt, acknowledgedAt, isDead }) => {
    const key = `message ${id}`
    const laterAcceptedAt = lastAcknowledgedOn(node)?.acceptedAt ?? 0
    if (acknowledgedAt > run.until && !isDead && Math.max(acceptedAt, calmSince) + 3 * WINDOW_US < laterAcceptedAt)
      return true
    if (!damage.some(({ keys }) => keys.includes(key))) return false
    let [isDown, isDamaged] = [false, false]
    for (const event of trace) {
      if (!('node' in event) || event.node !== node) continue
      if (event.type === 'node.crashed' || event.type === 'node.restarted') isDown = event.type === 'node.crashed'
      if ('keys' in event && event.keys.includes(key)) isDamaged = damage.includes(event as never)
      if (isDown && isDamaged) return true
    }
    return false
  })
}

/** For a design whose only database is replicated. It keeps a copy of each disk, and looks the writes up there. */
function replayLogs({ trace }: FinishedRun): Record<'kept' | 'once', NaiveVerdict> {
  const nameOf = (write: unknown) => JSON.stringify(write, ['request', 'path'])
  const disks: Record<string, Record<string, string>> = {}
  let acknowledged: { record: string; name: string }[] = []
  const [kept, once] = [[], []] as [NaiveVerdict[], NaiveVerdict[]]
  const judge = (holds: boolean): NaiveVerdict => (holds ? 'held' : 'violated')
  const has = (node: string, { record, name }: { record: string; name: string }) => disks[node]?.[record] === name
  for (const event of trace) {
    if (event.type === 'disk.erased') for (const key of event.keys) delete disks[event.node]?.[key]
    if (event.type === 'disk.written' && event.key.startsWith('entry ')) {
      const { [event.key]: _, ...others } = disks[event.node] ?? {}
      once.push(judge(!Object.values(others).includes(nameOf(event.value))))
      disks[event.node] = { ...others, [event.key]: nameOf(event.value) }
    }
    if (event.type === 'disk.written' && event.key === 'takeover' && acknowledged.length > 0) {
      kept.push(judge(acknowledged.every((write) => has(event.node, write))))
      acknowledged = acknowledged.filter((write) => has(event.node, write))
    }
    if (event.type === 'message.sent' && event.message.type === 'written' && event.message.position !== undefined) {
      acknowledged.push({ record: `entry ${event.message.position}`, name: nameOf(event.message) })
      kept.push('held')
    }
  }
  return { kept: combine(kept), once: combine(once) }
}
