// The contract of a pattern's picture. A picture says what it contains at one instant, and the kit places, styles and
// animates it. It is called on every frame, so it is correct at every instant and in every branch.
import type { Tone } from '../pattern-api/role.ts'
import type { Intervention } from '../sim/intervention.ts'
import type { Flight } from '../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../sim/replay/traceFold.ts'
import type { Settings } from '../sim/run.ts'
import type { TraceTypes } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { TextEdit } from '../text/userText.ts'
import type { Token } from './canvas/token.ts'
import type { TokenSize } from './layout/form.ts'
import type { Form, Part } from './layout/part.ts'
import type { SceneProps } from './moment.ts'
import type { Reading } from './reading.ts'
import type { Region } from './regions.ts'

/** A pattern's picture/picture.tsx exports this as `picture`. */
export interface Picture<State = undefined, S extends Settings = Settings, T extends TraceTypes = TraceTypes> {
  /** A fold over the trace, for totals and for whatever else a snapshot does not hold. */
  fold?(settings: S, variant: string): TraceFold<State, T>
  /** The sizes of its parts must depend only on the settings and the form, so that nothing jumps during a run. */
  scene(props: SceneProps<State, S, T> & Form): Scene<T>
  /** A text alternative, for screen readers. */
  describe(props: SceneProps<State, S, T>): string
  /**
   * The numbers on the picture that tell two runs apart, with what the pattern is for first. Two runs' readings are
   * matched by position, so one that these settings do not show is `false`.
   */
  readings?(props: SceneProps<State, S, T>): readonly (Reading | false)[]
  /** The named parts that get a toggle button in the lab. The picture receives the choice as `selectedPart`. */
  selectableParts?(props: SceneProps<State, S, T>): readonly SelectablePart[]
  /** The buttons with which users act on the run in the lab. */
  buttons?(props: SceneProps<State, S, T>): readonly PictureButton[]
  /** The text fields into which users type in the lab. */
  fields?(props: SceneProps<State, S, T>): readonly PictureField[]
}

export interface Scene<T extends TraceTypes = TraceTypes> {
  readonly content: Part
  /** Default: the links of the topology. A link is left out if one of its ends is not drawn. */
  readonly links?: readonly Link<T>[]
  /** Areas around sets of nodes, such as quorums. */
  readonly regions?: readonly Region[]
  /** Chooses how a message looks, or returns null to leave it out. Default: a token in the shape of its tone. */
  message?(flight: Flight<T>): MessageLook | null
  /**
   * For heavy traffic: the usual messages per virtual second on a busy link. All streams then show the same sample, which
   * leaves such a link a few dots at any speed, and users can select those dots.
   */
  readonly usualRate?: number
  /** The nodes that the picture summarizes or leaves to the Network view. The tests check that it draws all others. */
  readonly omits?: readonly string[]
  /** Keeps the flow from left to right in the tall forms too. The picture must then make itself narrow. */
  readonly neverTurns?: boolean
  /** In a wide area, shrinks a little rather than turning, for an arrangement that the user knows. */
  readonly prefersWide?: boolean
  /** On a phone, turns even if it would fit, so that it keeps its direction when a story adds nodes. */
  readonly prefersTall?: boolean
  /** Keeps the flow from top to bottom in the wide forms too, for a fan that must be read from left to right. */
  readonly flowsDown?: boolean
}

/** A link between the nodes or stacks `a` and `b`. It draws its own messages and faults. */
export interface Link<T extends TraceTypes = TraceTypes> {
  readonly a: string
  readonly b: string
  /** Lets a story highlight or hide the link alone. */
  readonly id?: string
  /** An icon on the link, for something that stops its calls, such as an open circuit breaker. */
  readonly sign?: Sign
  /** The named parts at which it is drawn, if not at the nodes themselves: a broker's link can end at a partition. */
  readonly from?: string
  readonly to?: string
  /** Replaces the scene's `message`, so that links between the same two nodes can each show their part of a message. */
  message?(flight: Flight<T>): MessageLook | null
  /**
   * `unused` is dashed, for a link that a node has stopped using. `onDemand` appears only with a message or a fault.
   * `implied` is for the many links of a crowd: its messages travel without a line, which only a fault makes appear.
   */
  readonly look?: 'unused' | 'onDemand' | 'implied' | undefined
  /** A CSS colour from style.ts, for a link that means something even when idle, such as who owns a partition. */
  readonly colour?: string
  /** Bows out to the left, so that it passes beside the other nodes of a column. */
  readonly isArc?: boolean
  /** For an arc, if the left side is taken, or `top` or `bottom` for the nodes of a row. */
  readonly arcSide?: 'left' | 'right' | 'top' | 'bottom'
  /** Makes an arc bow out this many times further, if its messages are the point of the picture. */
  readonly arcScale?: number
  /** Its share of the traffic, from 0 to 1, which is drawn as a band. */
  readonly share?: number
  /** Draws it as two one-way channels, and says how the one from `from` to `to` looks. */
  channel?(from: string, to: string): Channel
}

export interface Sign {
  /** A path on a 24 × 24 grid. */
  readonly icon: string
  readonly tone: Tone
  readonly detail: string
}

export interface Channel {
  /** Colours the channel from a fraction of its length (0 to 1) up to its receiver. */
  readonly band?: { readonly colour: string; readonly from: number }
}

export interface MessageLook extends Partial<Token> {
  /** Draws it small, for routine messages such as heartbeats. If it is also faded, it has no tail. */
  readonly isMinor?: boolean
  /** Leaves it out of streams, so that it is seen only if its flight can be followed, or if it is lost. */
  readonly skipsStreams?: boolean
  /** Draws it large enough for a `text` and a `subtext`, if what it carries is the point of the picture. */
  readonly isLarge?: boolean
  /** The size of a large one, if its text needs more room than usual. */
  readonly largeSize?: TokenSize
  /** How far along its link it is in flight, from 0 to 1, if the picture spends the start of that flight elsewhere. */
  readonly progress?: number | undefined
  /** A word that travels with it. Messages with the same label share it, and it gives way to whatever it would cover. */
  readonly label?: string | undefined
  /** True if the label only names a kind of message, and so fades once it is known. Default: if it is the message's type. */
  readonly isName?: boolean
  /** Tokens that travel in its place, in reading order, if its flight can be followed. Each keeps its own key. */
  readonly cargo?: readonly Token[]
  /** Keeps a short cargo together in one outline, if its tokens are parts of one thing, such as a record's fields. */
  readonly hasEnvelope?: boolean
}

/** A short text with a meaning, such as a node's note. */
export interface Remark {
  readonly text: string
  /** Replaces the text if there is no room for it. */
  readonly short?: string
  readonly tone?: Tone | undefined
}

/** A named part that the user can select. `label` is the accessible name of its button. */
export interface SelectablePart {
  readonly id: string
  readonly label: string
}

/** A button that fills the named part `id`. That part only keeps the room, since stories and figures have no buttons. */
export interface PictureButton {
  readonly id: string
  readonly text: string
  /** The accessible name, which starts with the text. */
  readonly label: string
  /** Returns the request or the fault to add at the playhead (µs). */
  intervention(at: number): Intervention
}

/** A text field that fills the named part `id`, like a button. */
export interface PictureField {
  readonly id: string
  /** The accessible name. */
  readonly label: string
  readonly placeholder: string
  /** A text of the run, which the field shows and every keystroke edits. Without it, Enter sends the whole field. */
  readonly value?: string
  readonly isReadOnly?: boolean
  /** Returns the requests to add at the playhead (µs), or the reason for refusing the edit. */
  interventions(edit: TextEdit, at: number): readonly Intervention[] | LocalizedText
}
