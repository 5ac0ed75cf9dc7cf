// One instant of a run, as a picture and the kit see it.
import type { MessageStyle, Role } from '../pattern-api/role.ts'
import type { Faults } from '../sim/interventions/activeFaults.ts'
import type { Topology } from '../sim/model.ts'
import type { NodeSnapshot } from '../sim/replay/nodeSnapshot.ts'
import type { RunSnapshot } from '../sim/replay/runSnapshot.ts'
import type { EventLookup } from '../sim/replay/traceBuffer.ts'
import type { Settings } from '../sim/run.ts'
import type { TraceTypes, TransitEvent, Untyped } from '../sim/trace.ts'
import type { Mark } from '../sim/violation.ts'
import type { Language } from '../text/localizedText.ts'
import type { FaultIcon } from './canvas/faultIcons.ts'

export interface SceneProps<State = unknown, S extends Settings = Settings, T extends TraceTypes = TraceTypes> {
  readonly snapshot: RunSnapshot<T>
  /** The time shown, in µs. */
  readonly t: number
  readonly topology: Topology
  /** All parameters, with defaults filled in. */
  readonly settings: S
  readonly variant: string
  readonly faults: Faults
  /** The active faults, in words. A node's list starts with its crash or pause. */
  readonly faultTags: {
    ofNode(node: string): readonly FaultTag[]
    ofLink(a: string, b: string): readonly FaultTag[]
    readonly global: readonly FaultTag[]
  }
  /** The state of the picture's `fold` at the time shown. */
  readonly folded: State
  readonly lang: Language
  readonly nameOf: (node: string) => string
  /** The id of the part that the user selected in the lab, or the first one that a story's step highlights. */
  readonly selectedPart?: string | undefined
  /** The nodes and parts that a story's step leaves out. The kit does not draw them. */
  readonly hidden: readonly string[]
  /** The messages of the user's latest request. The kit gives them a halo. */
  readonly ownMessages?: OwnMessages | undefined
}

/** The departure of each message, then any delay or loss, by message id. */
export type OwnMessages = ReadonlyMap<number, readonly TransitEvent[]>

export interface FaultTag {
  readonly icon: FaultIcon
  readonly text: string
}

/** What the kit needs from the page, besides the props that it passes on to the picture. */
export interface Moment<State = unknown> extends SceneProps<State, Settings, Untyped> {
  /** The nodes and parts that get a halo. */
  readonly highlighted: readonly string[]
  /** What to point out about a violation. They replace the halos. */
  readonly violationMarks?: readonly Mark[] | undefined
  /** The id of the message that the user has selected. */
  readonly selectedMessage?: number | undefined
  readonly events: EventLookup
  /** Converts between virtual time (µs) and wall-clock seconds. */
  readonly pace: { seconds(from: number, to: number): number; after(t: number, seconds: number): number }
  readonly isPlaying: boolean
  readonly reducesMotion: boolean
  readonly messages: Readonly<Record<string, MessageStyle>>
  roleOf(node: string): Pick<Role, 'kind' | 'client' | 'states'> | undefined
  nodeOf(node: string): NodeSnapshot | undefined
}
