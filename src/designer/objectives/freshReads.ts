// The monitor of `fresh-reads`. It judges each answer of a database, and each one that a cache or a CDN gives from an entry.
import { HELD, type Monitor, NOT_EXERCISED, SUSPENDED, violatedBy } from '../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { type Acknowledged, createWriteTracker, type Finding, type Writes } from './acknowledgedWrites.ts'
import {
  type CacheEntry,
  type Contents,
  createContentTracker,
  type DatabaseRead,
  NO_CONTENTS,
} from './entryContents.ts'
import { isOutlasted, isSlowToTest } from './freshness.ts'

type DesignEvent = TraceEvent<DesignTrace>

/** An answer to a read. */
export interface Answer {
  /** The id and the time of its event. */
  readonly id: number
  readonly t: number
  /** The oldest write of its key that it lacks. */
  readonly missed: Acknowledged | undefined
  /** If it comes from a cache or a CDN: the entry, and which of its reads lacks that write. */
  readonly cached?: { readonly entry: CacheEntry; readonly read: DatabaseRead }
}

interface Answers {
  readonly writes: Writes
  /** The same writes, by database and key. */
  readonly writesByKey: PersistentMap<SortedMap<Acknowledged>>
  /** The events that cut a database's log. */
  readonly cuts: readonly { readonly id: number; readonly database: string; readonly length: number }[]
  readonly firstWrite: Acknowledged | null
  readonly contents: Contents
  readonly latest: Answer | null
}

export function answersFold(design: Design): TraceFold<Answers, DesignTrace> {
  const components = componentsByNode(design)
  const trackWrites = createWriteTracker(design)
  const hasCache = design.components.some(({ kind }) => kind === 'cache' || kind === 'cdn')
  const contentTracker = hasCache ? createContentTracker(design) : null

  function next(before: Answers, event: DesignEvent, id: number): Answers {
    const node = event.type === 'message.sent' ? event.from : 'node' in event && event.node
    const component = node ? components.get(node) : undefined
    const finding = trackWrites(before.writes, event, id, writtenKey(before.contents, event))
    let after = component?.kind === 'database' ? withFinding(before, component.id, finding, id) : before
    if (component?.kind === 'database' && event.type === 'message.sent' && event.message.type === 'response')
      after = { ...after, latest: { id, t: event.t, missed: finding.missed } }
    if (!contentTracker) return after
    const entry = contentTracker.servedEntry(before.contents, event)
    if (entry && entry.reads.length > 0) after = { ...after, latest: answerFrom(after, entry, id, event.t) }
    const contents = contentTracker.next(before.contents, event, id, after.writes)
    return contents === before.contents ? after : { ...after, contents }
  }

  const start = { writes: {}, writesByKey: EMPTY, cuts: [], firstWrite: null, contents: NO_CONTENTS, latest: null }
  return { start, next }
}

/** A write that its idempotency key turns away changes no key. */
function writtenKey({ jobs }: Contents, event: DesignEvent): number | undefined {
  if (event.type !== 'message.sent' || event.message.type !== 'written' || !event.message.applied) return undefined
  return jobs.get(event.message.job)?.request.key
}

function withFinding(answers: Answers, database: string, finding: Finding, id: number): Answers {
  const { writes, acknowledged, cutTo, lost = [] } = finding
  const ofKey = (all: Answers['writesByKey'], { key }: Acknowledged): SortedMap<Acknowledged> =>
    lookUp(all, `${database} ${key}`) ?? SortedMap.EMPTY
  if (acknowledged) {
    const { key, position } = acknowledged
    const added = ofKey(answers.writesByKey, acknowledged).set(position, acknowledged)
    const writesByKey = key === undefined ? answers.writesByKey : put(answers.writesByKey, `${database} ${key}`, added)
    return { ...answers, writes, writesByKey, firstWrite: answers.firstWrite ?? acknowledged }
  }
  if (cutTo === undefined) return answers
  const writesByKey = lost.reduce(
    (all, write) => put(all, `${database} ${write.key}`, ofKey(all, write).delete(write.position)),
    answers.writesByKey,
  )
  return { ...answers, writes, writesByKey, cuts: [...answers.cuts, { id, database, length: cutTo }] }
}

function answerFrom({ writesByKey, cuts }: Answers, entry: CacheEntry, id: number, t: number): Answer {
  const answers = entry.reads.map((read): Answer => {
    // A write that came after a cut is not the one that the read saw at the same position.
    const laterCuts = cuts.filter((cut) => cut.database === read.database && cut.id > read.id)
    const position = Math.min(read.position, ...laterCuts.map(({ length }) => length))
    const [missed] = lookUp(writesByKey, `${read.database} ${entry.key}`)?.valuesAbove(position, 1) ?? []
    return { id, t, missed, cached: { entry, read } }
  })
  return answers.reduce((worst, answer) => (stalenessUs(answer) > stalenessUs(worst) ? answer : worst))
}

export const stalenessUs = ({ t, missed }: Answer): number => t - (missed?.t ?? t)

export function freshReadMonitor(design: Design, staleMs: number): Monitor<Answers, DesignTrace> {
  const staleUs = staleMs * US_PER_MS
  const neverHolds = isOutlasted(design, { kind: 'fresh-reads', staleMs })
  const testedAfterUs = isSlowToTest(design, staleMs) ? staleUs : 0
  return {
    ...answersFold(design),
    judge({ latest, firstWrite }) {
      if (latest?.missed && stalenessUs(latest) > staleUs) return violatedBy([latest.missed.id, latest.id])
      if (neverHolds) return SUSPENDED
      if (!latest || !firstWrite || latest.id < firstWrite.id) return NOT_EXERCISED
      return latest.t - firstWrite.t < testedAfterUs ? SUSPENDED : HELD
    },
  }
}
