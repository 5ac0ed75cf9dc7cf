// Follows the results of database reads through a trace, into responses and from there into the entries of caches and CDNs.
// A response holds the reads of every call that its job waited for. Only full responses are cached, so it does not matter
// what a failed or degraded one holds.
// Simplified: a paused cache is taken to store a fill when it arrives. A step that shares another's call after its own
// policies refused its lookup leaves no event, so it only counts if that call ends its job.
import { EMPTY, lookUp, type PersistentMap, put, without } from '../../sim/persistentMap.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { MessageDelivered, MessageSent, TraceEvent } from '../../sim/trace.ts'
import type { Design } from '../design.ts'
import { cachedReadsOf } from '../document/cachedReads.ts'
import { type DesignTrace, type Fill, idIn, type Reply, type Request } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import type { Writes } from './acknowledgedWrites.ts'

type DesignEvent = TraceEvent<DesignTrace>
type Sent = MessageSent<DesignTrace>
type Delivered = MessageDelivered<DesignTrace>

/** What a response saw of one database: its writes up to `position`. */
export interface DatabaseRead {
  readonly database: string
  readonly position: number
  /** The database's response, and its id. A warm entry has none, and its id is -1. */
  readonly event: Sent | null
  readonly id: number
}

type Reads = readonly DatabaseRead[]

export interface CacheEntry {
  readonly key: number
  readonly reads: Reads
  /** Null for a warm entry. */
  readonly stored: Sent | Delivered | null
}

interface Job {
  readonly request: Request
  /** What each of its steps has got, by the step's path. */
  readonly results: Readonly<Record<string, Reads>>
}

interface Step {
  readonly job: number
  readonly path: string
}

interface Attempt extends Step {
  /** For a lookup, the name of its entry. */
  readonly entry: string | null
}

/** A reply that a node has received. It `isLate` if the node no longer waited for it. */
interface Received {
  readonly reads: Reads
  readonly isLate: boolean
}

export interface Contents {
  /** The jobs in progress, by id. */
  readonly jobs: SortedMap<Job>
  /** The attempts that await a reply, by node and call. */
  readonly attempts: PersistentMap<Attempt>
  /** By node and entry: the steps whose lookup found nothing. With `coalesce`, they get what the next fill holds. */
  readonly misses: PersistentMap<SortedMap<Step>>
  /** What the messages in flight hold, by id. */
  readonly messages: SortedMap<Reads>
  /** By node: the replies that can be the `cause` of its next message. That is only the latest, unless it is paused. */
  readonly inboxes: Readonly<Record<string, SortedMap<Received>>>
  readonly paused: readonly string[]
  /** By node and entry. One that has expired or was evicted stays, since it gives no hit until it is replaced. */
  readonly entries: PersistentMap<CacheEntry>
}

export const NO_CONTENTS: Contents = {
  jobs: SortedMap.EMPTY,
  attempts: EMPTY,
  misses: EMPTY,
  messages: SortedMap.EMPTY,
  inboxes: {},
  paused: [],
  entries: EMPTY,
}

interface ContentTracker {
  /** `writes` are those acknowledged so far. */
  next(contents: Contents, event: DesignEvent, id: number, writes: Writes): Contents
  /** Returns the entry with which a cache or a CDN answers in this event, if it does. `contents` is from before it. */
  servedEntry(contents: Contents, event: DesignEvent): CacheEntry | undefined
}

const nameEntry = (node: string, { route, key, origin = '' }: Fill | Request): string =>
  `${node} ${route} ${key} ${origin}`

export function createContentTracker(design: Design): ContentTracker {
  const components = componentsByNode(design)
  const kindAt = (node: string) => components.get(node)?.kind
  const cachedReads = cachedReadsOf(design)

  /** A warm entry predates every write to the databases that its route can read. */
  function warmEntry(node: string, { route, key, origin }: Request): CacheEntry {
    const reads = cachedReads
      .filter(({ cache, call }) => cache === components.get(node) && call.route === route)
      .filter(({ call }) => call.at === (origin ?? call.at))
      .flatMap(({ databases }) => databases.map(({ id }) => ({ database: id, position: 0, event: null, id: -1 })))
    return { key, reads, stored: null }
  }

  function servedEntry({ jobs, entries }: Contents, event: DesignEvent): CacheEntry | undefined {
    if (event.type !== 'message.sent' || event.message.type !== 'response') return undefined
    const { message, from } = event
    const request = (message.result === 'hit' || message.isStale) && jobs.get(message.job)?.request
    return request ? (lookUp(entries, nameEntry(from, request)) ?? warmEntry(from, request)) : undefined
  }

  function readsOfResponse(contents: Contents, event: Sent, id: number, job: Job, writes: Writes): Reads {
    const component = components.get(event.from)
    if (component?.kind === 'database') {
      const position = ('position' in event.message ? event.message.position : writes[component.id]?.size) ?? 0
      return [{ database: component.id, position, event, id }]
    }
    const entry = servedEntry(contents, event)
    if (entry) return entry.reads
    return [...new Set([...Object.values(job.results).flat(), ...(causeOf(contents, event)?.reads ?? [])])]
  }

  function sendReply(contents: Contents, event: Sent, id: number, jobId: number, writes: Writes): Contents {
    const job = contents.jobs.get(jobId)
    if (!job) return contents
    const { message, from } = event
    const ended = { ...contents, jobs: contents.jobs.delete(jobId) }
    if (message.type !== 'response') return ended
    const reads = readsOfResponse(contents, event, id, job, writes)
    const sent = withMessage(ended, event.id, reads)
    return kindAt(from) === 'cdn' && message.result === 'miss' ? store(sent, from, job.request, reads, event) : sent
  }

  function send(contents: Contents, event: Sent, id: number, writes: Writes): Contents {
    const { message, from, to } = event
    if (message.type === 'fill') return sendFill(contents, event, message)
    if (message.type !== 'request')
      return 'job' in message ? sendReply(contents, event, id, message.job, writes) : contents
    const { parent, path, call } = message
    // Nothing caches what a client or a worker gets.
    if (parent === null || !contents.jobs.has(parent)) return contents
    const attempt = { job: parent, path, entry: kindAt(to) === 'cache' ? nameEntry(from, message) : null }
    return { ...contents, attempts: put(contents.attempts, `${from} ${call}`, attempt) }
  }

  function next(contents: Contents, event: DesignEvent, id: number, writes: Writes): Contents {
    switch (event.type) {
      case 'message.sent':
        return send(contents, event, id, writes)
      case 'message.duplicated':
        return withMessage(contents, event.id, contents.messages.get(event.of) ?? [])
      case 'message.dropped':
        return withMessage(contents, event.id, [])
      case 'message.delivered':
        return deliver(withMessage(contents, event.id, []), event, id, contents.messages.get(event.id) ?? [])
      case 'timer.fired': {
        const call = idIn('timeout', event.timer)
        return call === null ? contents : endAttempt(contents, `${event.node} ${call}`, null)
      }
      case 'node.paused':
        return { ...contents, paused: [...contents.paused, event.node] }
      case 'node.resumed':
      case 'node.crashed':
        return { ...contents, paused: contents.paused.filter((node) => node !== event.node) }
      default:
        return contents
    }
  }

  return { next, servedEntry }
}

function withMessage(contents: Contents, id: number, reads: Reads): Contents {
  const messages = reads.length > 0 ? contents.messages.set(id, reads) : contents.messages.delete(id)
  return messages === contents.messages ? contents : { ...contents, messages }
}

function causeOf({ inboxes }: Contents, { from, cause = -1 }: Sent): Received | undefined {
  return inboxes[from]?.get(cause)
}

function store(contents: Contents, node: string, of: Fill | Request, reads: Reads, stored: Sent | Delivered): Contents {
  return { ...contents, entries: put(contents.entries, nameEntry(node, of), { key: of.key, reads, stored }) }
}

function sendFill(contents: Contents, event: Sent, fill: Fill): Contents {
  const { reads = [], isLate = false } = causeOf(contents, event) ?? {}
  const sent = withMessage(contents, event.id, reads)
  if (isLate) return sent
  const entry = nameEntry(event.from, fill)
  const waiting = (lookUp(sent.misses, entry)?.values() ?? []).filter(
    ({ job, path }) => !sent.jobs.get(job)?.results[path],
  )
  return waiting.reduce((next, step) => withResult(next, step, reads), { ...sent, misses: without(sent.misses, entry) })
}

function deliver(contents: Contents, event: Delivered, id: number, reads: Reads): Contents {
  const { message, to } = event
  switch (message.type) {
    case 'request':
      return { ...contents, jobs: contents.jobs.set(event.id, { request: message, results: {} }) }
    case 'fill':
      return store(contents, to, message, reads, event)
    case 'response':
    case 'error':
    case 'written':
    case 'stored':
      return receive(contents, to, message, id, reads)
    default:
      return contents
  }
}

function receive(contents: Contents, node: string, reply: Reply, id: number, reads: Reads): Contents {
  const { attempts, inboxes, paused } = contents
  const name = `${node} ${reply.call}`
  const earlier: SortedMap<Received> = (paused.includes(node) && inboxes[node]) || SortedMap.EMPTY
  const inbox = earlier.set(id, { reads, isLate: !lookUp(attempts, name) })
  const hasResult = reply.type === 'response' && reply.result !== 'miss'
  return endAttempt({ ...contents, inboxes: { ...inboxes, [node]: inbox } }, name, hasResult ? reads : null)
}

/** `reads` is null if the attempt got no data. */
function endAttempt(contents: Contents, name: string, reads: Reads | null): Contents {
  const attempt = lookUp(contents.attempts, name)
  if (!attempt) return contents
  const ended = { ...contents, attempts: without(contents.attempts, name) }
  if (reads) return withResult(ended, attempt, reads)
  if (attempt.entry === null) return ended
  const earlier: SortedMap<Step> = lookUp(ended.misses, attempt.entry) ?? SortedMap.EMPTY
  return { ...ended, misses: put(ended.misses, attempt.entry, earlier.push(attempt)) }
}

function withResult(contents: Contents, { job: id, path }: Step, reads: Reads): Contents {
  const job = contents.jobs.get(id)
  if (!job) return contents
  return { ...contents, jobs: contents.jobs.set(id, { ...job, results: { ...job.results, [path]: reads } }) }
}
