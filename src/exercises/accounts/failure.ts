// How an exercise words a violation. A monitor cites the event that broke its rule, or that started a missed deadline.
// The sentence begins with that event, so a claim only adds the clause that says what is wrong with it.
import { required } from '../../pattern-parts/accounts/events.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { Settings } from '../../sim/run.ts'
import type { Message, MessageDelivered, MessageSent, TraceEvent } from '../../sim/trace.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mentionAll } from '../../text/mentions.ts'
import type { Contract } from '../contract.ts'
import { quote } from './quote.ts'
import { type ProgramViolation, type ToldEvent, tellEvent } from './tellEvent.ts'

/** A violation, seen from the last event that its monitor cited, and from the node of that event. */
export interface Breach<S extends Settings = Settings> extends Pick<ToldEvent, 'event' | 'node' | 'past'> {
  readonly violation: ProgramViolation
  readonly settings: S
  /** The event's message, and the node at its other end. They are empty for any other event. */
  readonly message: Partial<Message>
  readonly peer: string
  /** The state of a monitor's fold just before the event. */
  before<State>(fold: TraceFold<State>): State
  /** The time from `t` (µs) to the event. */
  since(t: number): LocalizedText
  /** The node's messages of these types before the event, oldest first. */
  sent(...types: readonly string[]): MessageSent[]
  received(...types: readonly string[]): MessageDelivered[]
  /** Mentions the recipients, by default its peers, that it has sent no such message from the event on. French has "à". */
  unsent(type: string, recipients?: readonly string[]): LocalizedText
  /** Quotes some of the node's fields, or of its durable records, at the violation. */
  fields(...names: readonly string[]): string
  disk(...keys: readonly string[]): string
}

export interface Wording extends LocalizedText {
  /** The other events that the text refers to. They become steps. */
  readonly events?: readonly (TraceEvent | undefined)[]
  /** The fields of the event's message or record that the clause is about. The sentence quotes no other. */
  readonly shows?: readonly string[]
  /** Set for a missed deadline. */
  readonly isOverdue?: true
  /** The node at fault, if the cited event is beside the point. The steps then come from `events` alone. */
  readonly node?: string
}

/** Writes the sentence of a violation. It must be true of every violation, by any program. */
export type Failure<S extends Settings = Settings> = (breach: Breach<S>) => Wording

/** By claim id. */
export type Failures<S extends Settings = Settings> = Readonly<Record<string, Failure<S>>>

/** "n1 sent `ELECTION` to n2, " and the clause. */
export function did<S extends Settings>(clause: Wording | Failure<S>): Failure<S> {
  return (breach) => {
    const wording = typeof clause === 'function' ? clause(breach) : clause
    const past = breach.past(wording.shows)
    return { ...wording, en: `${past.en}, ${wording.en}.`, fr: `${past.fr}, ${wording.fr}.` }
  }
}

/** "n2 received `ELECTION` from n1, but 50 ms later " and the clause. */
export function overdue<S extends Settings>(clause: Wording | Failure<S>): Failure<S> {
  return did((breach) => {
    const wording = typeof clause === 'function' ? clause(breach) : clause
    const { en, fr } = formatDuration(breach.violation.event.t - breach.event.t)
    return {
      ...wording,
      isOverdue: true,
      en: `but ${en} later ${wording.en}`,
      fr: `mais ${fr} plus tard, ${wording.fr}`,
    }
  })
}

export function breachOf(violation: ProgramViolation, contract: Contract): Breach {
  const { trace } = violation
  const canTell = (event: TraceEvent) => tellEvent(event, violation, contract) !== null
  const event = required(violation.evidence.findLast(canTell) ?? trace.findLast(canTell))
  const { node, past } = required(tellEvent(event, violation, contract))
  const earlier = trace.slice(0, trace.lastIndexOf(event))
  const sentIn = (events: readonly TraceEvent[], types: readonly string[]) =>
    events
      .filter((other) => other.type === 'message.sent')
      .filter(({ from, message }) => from === node && types.includes(message.type))
  const peers = violation.topology.nodes.flatMap(({ id, role }) => (role === contract.role && id !== node ? id : []))
  return {
    violation,
    settings: violation.settings,
    event,
    node,
    past,
    message: 'message' in event ? event.message : {},
    peer: 'message' in event ? (event.from === node ? event.to : event.from) : '',
    before: (fold) => earlier.reduce((state, next, id) => fold.next(state, next, id), fold.start),
    since: (t) => formatDuration(event.t - t),
    sent: (...types) => sentIn(earlier, types),
    received: (...types) =>
      earlier
        .filter((other) => other.type === 'message.delivered')
        .filter(({ to, message }) => to === node && types.includes(message.type)),
    unsent(type, recipients = peers) {
      const served = sentIn(trace.slice(earlier.length), [type]).map(({ to }) => to)
      return mentionAll(
        recipients.filter((recipient) => !served.includes(recipient)),
        'à',
      )
    },
    fields(...names) {
      const { state, context } = required(violation.nodes()[node])
      const read = (name: string) => (name === 'state' ? state : context[contract.fields?.[name]?.shownAs ?? name])
      return quote(Object.fromEntries(names.map((name) => [name, read(name) ?? null])))
    },
    disk(...keys) {
      const { disk } = required(violation.nodes()[node])
      const records = keys.map((key) => [key, disk[key]?.durable]).filter(([, value]) => value !== undefined)
      return quote(Object.fromEntries(records))
    },
  }
}
