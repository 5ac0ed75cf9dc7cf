// A caption is one sentence that describes an important event of a run and its cause. Like charts, captions are
// computed by a pure fold over the trace. Playback slows down around them, the stage and screen readers present them
// one at a time, and the event log highlights their events.

import type { TraceEvent, TraceTypes } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'

export interface Caption<State = unknown> {
  /** The node that acts. Playback stays slow until the messages that it sends at this instant have arrived. */
  readonly node?: string
  /**
   * The sentence, with its cause and any measured value: "@n4 has had no heartbeat for 187 ms, so it starts an
   * election." A mention such as `@n4` is shown as the node's name.
   */
  readonly says: LocalizedText
  /** A deduplication key: if several captions have the same key, only the first is shown. */
  readonly once?: string
  /** Merges repetitions: if consecutive captions belong to the same series, only the first is shown. */
  readonly series?: string
  /**
   * The ids of the claims whose violation this event can explain. A challenge reports it as a near miss, and the
   * counterexample search injects faults around it.
   */
  readonly explains?: readonly string[]
  /**
   * A node that restarts shows all its fields again, as if they had just changed, so the captions of that event are
   * dropped. Set this on one that tells what the node has recovered.
   */
  readonly isAboutRestart?: true
  /**
   * For a caption that reports a quantity or a state. It gets each later event, with the fold's state after it, and
   * the caption is outdated as soon as it returns false.
   */
  staysTrue?(state: State, event: TraceEvent<TraceTypes>): boolean
  /** Set by `definePattern`. True once `once` or `series` has skipped the same event of a later round or request. */
  isRepeated?(state: State): boolean
}

export interface Captions<State = unknown, T extends TraceTypes = TraceTypes> {
  readonly start: State
  /**
   * Returns the next state without mutating the given one. `id` is the trace event's id. `definePattern` gives `emitRaw`
   * each of the pattern's own captions, with its mentions unresolved, before `once` or `series` hides any.
   */
  next(
    state: State,
    event: TraceEvent<T>,
    emit: (caption: Caption<State>) => void,
    id: number,
    emitRaw?: (caption: Caption) => void,
  ): State
}

/** Passes a caption on from a fold to the one that contains it. `partOf` finds the inner fold's state. */
export function liftCaption<Outer>(caption: Caption, partOf: (state: Outer) => unknown): Caption<Outer> {
  const { staysTrue } = caption
  return staysTrue ? { ...caption, staysTrue: (state, event) => staysTrue(partOf(state), event) } : caption
}
