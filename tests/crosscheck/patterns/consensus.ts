// Naive checks of Raft's claims. The monitors read the servers' displayed state, whereas these checks read the disks, the
// messages and the clients' results.

import { pick } from '../../../src/sim/random.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import type { TraceEvent, Untyped } from '../../../src/sim/trace.ts'
import type { Violation } from '../../../src/sim/violation.ts'
import { checkLinearizability } from '../bruteForceRegisters.ts'
import { groupsOf } from '../groupsOf.ts'
import { type CrossCheck, clientCalls, eventsOf, faultPeriods, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

interface Entry {
  readonly term: number
  /** The entry's term and what it does. Which client asked for it makes no difference to the state machine. */
  readonly text: string
}

/** What one server had just after a trace event. */
interface View {
  readonly node: string
  readonly term: number
  readonly isLeader: boolean
  /** By index from 0. Entries that arrived inside a snapshot are holes. */
  readonly log: readonly (Entry | undefined)[]
  readonly commitIndex: number
}

type TermRuns = readonly { readonly term: number; readonly lastIndex: number }[]

function logOn(disk: Readonly<Record<string, unknown>>): View['log'] {
  const termRuns = (disk.log ?? []) as TermRuns
  const compacted = (disk.snapshot as { compacted: number } | undefined)?.compacted ?? 0
  return Array.from({ length: termRuns.at(-1)?.lastIndex ?? 0 }, (_, at) => {
    if (at < compacted) return undefined
    const term = termRuns.find(({ lastIndex }) => lastIndex > at)?.term as number
    const { does, key, value, change } = (disk[`entry ${at + 1}`] ?? {}) as Record<string, unknown>
    return { term, text: [term, does, key, does === 'put' ? value : '', change].join(' ') }
  })
}

/** Replays each server's synced writes. A server keeps in memory what it wrote, until it restarts from what the disk kept. */
function viewsOf(trace: readonly TraceEvent[]): View[] {
  const views: View[] = []
  const servers = new Map<string, Server>()
  for (const event of trace) {
    if (!('node' in event) || !event.node?.startsWith('s')) continue
    const { node } = event
    const server = servers.get(node) ?? { buffer: {}, disk: {}, memory: {}, isLeader: false, commitIndex: 0 }
    servers.set(node, server)
    if (event.type === 'disk.written') server.buffer[event.key] = event.value
    if (event.type === 'disk.synced')
      for (const key of event.keys) server.disk[key] = server.memory[key] = server.buffer[key]
    if (event.type === 'disk.lost') server.disk = {}
    if (event.type === 'node.crashed' || event.type === 'node.away')
      Object.assign(server, { memory: { ...server.disk }, isLeader: false, commitIndex: 0 })
    if (event.type === 'node.state') server.isLeader = event.state === 'leader'
    if (event.type === 'node.context') server.commitIndex = Number(event.changes.committed ?? server.commitIndex)
    if (event.type !== 'node.state' && event.type !== 'node.context') continue
    const { memory, isLeader, commitIndex } = server
    views.push({ node, term: Number(memory.currentTerm ?? 0), isLeader, log: logOn(memory), commitIndex })
  }
  return views
}

interface Server {
  buffer: Record<string, unknown>
  disk: Record<string, unknown>
  memory: Record<string, unknown>
  isLeader: boolean
  commitIndex: number
}

/** What a corrupted record turns into is not in the trace. */
function overViews(check: (views: View[]) => ReturnType<NaiveCheck>): NaiveCheck {
  return ({ trace }) => (eventsOf(trace, 'disk.corrupted').length > 0 ? 'borderline' : check(viewsOf(trace)))
}

/** Groups of facts about the same thing. Each group must agree. */
function allAgree(facts: readonly (readonly [about: string, value: string])[]) {
  const groups = groupsOf(facts, ([about]) => about)
  return verdictOver(groups, (group) => new Set(group.map(([, value]) => value)).size > 1)
}

const entriesOf = (log: View['log']) => log.flatMap((entry, index) => (entry ? [{ ...entry, index }] : []))

/** True if the log lacks the entry. A hole stands for whatever the snapshot holds. */
const lacks = (log: View['log'], { index, text }: { index: number; text: string }) =>
  index >= log.length || (log[index] !== undefined && log[index].text !== text)

const leaderAppendOnly = overViews((views) => {
  const leaderships = groupsOf(
    views.filter(({ isLeader }) => isLeader),
    ({ node, term }) => `${node} ${term}`,
  )
  const withEntries = leaderships.filter((leadership) => leadership.some(({ log }) => log.length > 0))
  return verdictOver(withEntries, (leadership) =>
    leadership.some(({ log }, at) => entriesOf(leadership[at - 1]?.log ?? []).some((entry) => lacks(log, entry))),
  )
})

// By induction, logs match if an index and a term determine both the entry and the term of the one before it.
const logMatching = overViews((views) =>
  allAgree(
    views.flatMap(({ log }) =>
      entriesOf(log).flatMap(({ index, term, text }): [string, string][] => {
        const previous = index === 0 ? 0 : log[index - 1]?.term
        const entry: [string, string] = [`${index} ${term}`, text]
        return previous === undefined ? [entry] : [entry, [`before ${index} ${term}`, String(previous)]]
      }),
    ),
  ),
)

/** Each entry that a server's commit index has just passed, with the server's view at that moment. */
function commitsIn(views: readonly View[]) {
  return groupsOf(views, ({ node }) => node).flatMap((own) =>
    own.flatMap((view, at) =>
      entriesOf(view.log)
        .filter(({ index }) => index < view.commitIndex && index >= (own[at - 1]?.commitIndex ?? 0))
        .map((entry) => ({ entry, view })),
    ),
  )
}

const leaderCompleteness = overViews((views) => {
  const leaders = views.filter(({ isLeader }) => isLeader)
  const commits = commitsIn(views).filter(({ view }) => view.isLeader && leaders.some(({ term }) => term > view.term))
  return verdictOver(commits, ({ entry, view }) =>
    leaders.some(({ term, log }) => term > view.term && lacks(log, entry)),
  )
})

const stateMachineSafety = overViews((views) =>
  allAgree(commitsIn(views).map(({ entry }) => [String(entry.index), entry.text])),
)

const electionSafety: NaiveCheck = ({ trace }) => {
  const heartbeats = eventsOf(trace, 'message.sent').filter(({ message }) => message.type === 'AppendEntries')
  return allAgree(heartbeats.map(({ from, message }) => [String(message.term), from]))
}

/** A failed request violates the claim if no fault was near, or if the only one was the lasting crash of a minority. */
const requestsSucceed: NaiveCheck = (finished) => {
  const { trace, settings, run } = finished
  const calls = clientCalls(trace)
  const failures = calls.filter(({ outcome }) => outcome !== undefined && outcome !== 'ok')
  if (!calls.some(({ outcome }) => outcome !== undefined)) return 'untested'
  const periods = faultPeriods(finished).filter(({ fault }) => fault.kind !== 'skew' && fault.kind !== 'fail')
  const recoveries = run.interventions.flatMap((one) => (one.kind === 'heal' || one.kind === 'restart' ? [one.at] : []))
  const departures = eventsOf(trace, 'node.away').flatMap(({ t }) => (t > 0 ? [t] : []))
  const changes = [...recoveries, ...departures]
  const hasFixedMembers = !periods.some(({ fault }) => fault.kind === 'do' && fault.action !== 'startElection')
  const electionMs = Math.max(Number(settings.electionTimeoutMin), Number(settings.electionTimeoutMax))
  const graceUs =
    (15 * electionMs +
      4 * Number(settings.latency) +
      8 * Number(settings.jitter) +
      Number(settings.heartbeatInterval)) *
    US_PER_MS
  const isExcused = ({ start, end }: (typeof calls)[number], marginUs: number) => {
    const near = periods.filter(({ from, to }) => from <= end && to >= start - marginUs)
    const isSteady = near.every(({ from, to }) => from < start - marginUs && to > end)
    const areServerCrashes = near.every(({ fault }) => fault.kind === 'crash' && fault.node.startsWith('s'))
    const isMinorityDown = hasFixedMembers && isSteady && areServerCrashes && 2 * near.length < Number(settings.nodes)
    return (near.length > 0 && !isMinorityDown) || changes.some((t) => t <= end && t >= start - marginUs)
  }
  if (failures.some((call) => !isExcused(call, graceUs))) return 'violated'
  // A failure just after a fault began or ended is excused for certain. One during a lasting fault may not be.
  const edges = [...changes, ...periods.flatMap(({ from, to }) => [from, to])]
  const minGraceUs = Math.min(10 * electionMs, 60_000) * US_PER_MS
  const isNearEdge = ({ start, end }: (typeof calls)[number]) => edges.some((t) => t <= end && t >= start - minGraceUs)
  return failures.every(isNearEdge) ? 'held' : 'borderline'
}

/** The terms that the cited nodes were in. */
const citedTerms = ({ evidence, nodes }: Violation<Settings, Untyped>) =>
  evidence.flatMap((event) =>
    event.type === 'node.state' || event.type === 'node.context' ? Number(nodes(event)[event.node]?.context.term) : [],
  )

/** Also each index at which the two cited logs differ, or just after one, with the entries there. */
function differences(violation: Violation<Settings, Untyped>) {
  const [one = [], other = []] = violation.evidence.map((event) => {
    const { compacted, log } = ('node' in event && event.node && violation.nodes(event)[event.node]?.context) || {}
    return [...Array(Number(compacted)).fill(''), ...(log as string[])]
  })
  const differs = (at: number) => one[at] !== other[at]
  const entries = one.flatMap((entry, at) => (differs(at) || differs(at - 1) ? [at + 1, entry, other[at] ?? ''] : []))
  return [...citedTerms(violation), ...entries]
}

export const crossCheck: CrossCheck = {
  claims: {
    'election-safety': electionSafety,
    'leader-append-only': leaderAppendOnly,
    'log-matching': logMatching,
    'leader-completeness': leaderCompleteness,
    'state-machine-safety': stateMachineSafety,
    linearizable: ({ trace }) => checkLinearizability(clientCalls(trace)),
    'requests-succeed': requestsSucceed,
  },
  derived: {
    'election-safety': citedTerms,
    'leader-append-only': differences,
    'log-matching': differences,
    'leader-completeness': differences,
    'state-machine-safety': differences,
  },
  typedRequest: (random) => {
    const key = pick(random, ['x', 'x', 'constructor', 'toString'])
    const value = pick(random, ['1', '1', '2', 'text'])
    const request = pick(random, [
      `put ${key}=${value}`,
      `put ${key}=${value}`,
      `get key=${key}`,
      `delete key=${key}`,
      pick(random, ['get', 'get key=__proto__', 'get key=7']),
    ])
    return `ask ${pick(random, ['client', 'client2'])} ${request}`
  },
}
