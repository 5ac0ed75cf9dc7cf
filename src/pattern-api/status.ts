// A pattern's status: one sentence about the present, with a level. See src/impact/README.md for how to write one.
// Times are in µs, and texts may mention nodes (`@n1`).
import type { InterventionKind } from '../sim/intervention.ts'
import type { Faults } from '../sim/interventions/activeFaults.ts'
import type { Topology } from '../sim/model.ts'
import type { NodeSnapshot } from '../sim/replay/nodeSnapshot.ts'
import type { Flight, OperationSnapshot } from '../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../sim/replay/traceFold.ts'
import type { TraceTypes } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'

/**
 * What happens if the run plays on with the faults that are in force. A level that comes from the marks only says the same
 * of the latest requests.
 * - `working`: new work succeeds about as often and as quickly as without faults.
 * - `degraded`: something succeeds or makes progress, but only in part or late, or the system is recovering by itself, or
 *   it has lost work.
 * - `stopped`: no new request fully succeeds until something is repaired. Without requests, the job makes no progress.
 */
export type Level = 'working' | 'degraded' | 'stopped'

export interface Status {
  /** Null if neither a rule nor the marks decide it. */
  readonly level: Level | null
  /** In the present tense, and at most 24 words in English. */
  readonly says: LocalizedText
  /** Says that work which clients do not see is late or was lost, or that some client, key or route is not served. */
  readonly kind?: 'behind' | 'some-failed' | 'partly-down'
  /** Set on the shared sentence that stands in for a pattern's own. */
  readonly isFallback?: true
  /** Set if only the work that it has lost keeps it from being `working`, so that there is nothing left to repair. */
  readonly isRecovered?: true
  /** The `count` of its `Loss`. */
  readonly lostCount?: number
}

/** A clause that names lost work. */
export interface Loss extends LocalizedText {
  /** How much is lost. Give it if settings alone can lose work, so that `why` can tell what the faults add. */
  readonly count?: number
}

/** What a pattern's rules find, before the judge adds what the marks show. */
export interface Ruling extends Status {
  /** Asks for the count of the marks after `says`. A ruling without a level always gets it. */
  readonly isCounted?: true
  /** Says that requests are refused by design, as a rate limiter's are, so that those failures do not refute `working`. */
  readonly refusesOnPurpose?: true
  /** A last sentence, which is dropped if the status would be too long. */
  readonly mechanism?: LocalizedText
}

/** True if new work goes as it does without faults. */
export const isServing = ({ level, isRecovered }: Status): boolean => level === 'working' || isRecovered === true

/**
 * What became of a request.
 * - `partial`: the client got a fallback or an incomplete response.
 * - `unknown`: the client gave up or crashed, and the request may have taken effect.
 * - `refused`: the client was busy with another request and did not send it, which says nothing about the system.
 */
export type Mark = 'succeeded' | 'partial' | 'failed' | 'unknown' | 'refused' | 'waiting'

/** All that a status may read. It has no past beyond its fold, no future, and no other run to compare with. */
export interface Present<State = unknown, T extends TraceTypes = TraceTypes> {
  readonly t: number
  readonly topology: Topology
  readonly nodes: Readonly<Record<string, NodeSnapshot>>
  readonly faults: Faults
  readonly flights: ReadonlyMap<number, Flight<T>>
  /** The state of the rules' `fold`. */
  readonly folded: State
  /** True if the last status was serving. A rule with a threshold then uses a higher one, so that its level does not flap. */
  readonly wasWorking: boolean
  /** Every request that is waiting, oldest first. */
  openRequests(): readonly OperationSnapshot<T>[]
  /** True unless the node is down, paused or not a member. */
  isRunning(node: string): boolean
  /** True if both nodes are running, and no partition, cut or total loss stops a message from the first to the second. */
  canSend(from: string, to: string): boolean
  /** True if each can send to the other. */
  canTalk(a: string, b: string): boolean
}

export type EndedRequest<T extends TraceTypes = TraceTypes> = Required<OperationSnapshot<T>>

export interface StatusRules<State = unknown, T extends TraceTypes = TraceTypes> {
  /** What the rules remember, often shared with the picture. Each event must cost it little, however long the run is. */
  readonly fold?: TraceFold<State, T>
  /**
   * The kinds of fault that the rules take into account, besides crashes, pauses, partitions and cuts. While any other
   * is in force, only `stopped` keeps its level.
   */
  readonly examines?: readonly InterventionKind[]
  /**
   * Returns the clause that says why a fault does no harm, which counts as examining it. It follows "but" while the rules
   * say `working`. The `kind` of a slow node's delay is `slow`, and `node` is undefined for a fault of a single link.
   */
  absorbs?(kind: InterventionKind, node: string | undefined, present: Present<State, T>): LocalizedText | undefined
  /** Returns a clause that names the acknowledged work that has been lost or skipped so far, if there is any. */
  findLoss?(present: Present<State, T>): Loss | undefined
  /**
   * Names the kind of a request, if they do not all take about as long, or returns null if its failure is no harm. The name
   * is in the plural, and feminine in French: "reads", « lectures ». It is asked again once the request has ended.
   */
  kindOf?(request: OperationSnapshot<T>): LocalizedText | null
  /** Returns the mark of a request whose outcome would give the wrong one, such as a fallback that counts as `ok`. */
  markOf?(request: EndedRequest<T>): Exclude<Mark, 'waiting'> | undefined
  /** If it returns nothing, a shared sentence names the faults and counts the latest marks. */
  status(present: Present<State, T>): Ruling | undefined
}
