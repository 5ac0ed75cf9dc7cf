// Puts a trace event into words, with the names that the learner's code uses. It never gives a node's reasons, which
// only the program's author knows.

import { operationOf } from '../../pattern-parts/accounts/events.ts'
import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import type { Json } from '../../sim/json.ts'
import type { Settings } from '../../sim/run.ts'
import type {
  MessageDelivered,
  MessageSent,
  NodeContext,
  OperationCompleted,
  OperationInvoked,
  TraceEvent,
  Untyped,
} from '../../sim/trace.ts'
import type { Labelled, Violation } from '../../sim/violation.ts'
import { joinWithAnd } from '../../text/grammar.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { inBoth } from '../../text/sentences.ts'
import type { Contract, JsonObject } from '../contract.ts'
import { isJsonObject } from '../valueType.ts'
import { clip, quote } from './quote.ts'

/** A program may send any field, so its trace is untyped. */
export type ProgramViolation = Violation<Settings, Untyped>

/** Its sentences have no full stop. */
export interface ToldEvent extends Labelled {
  readonly event: TraceEvent
  /** The node that acts or receives. */
  readonly node: string
  /** Quotes the event's whole message or record. */
  readonly present: LocalizedText
  /** Like `present`, but only names the message or record. */
  readonly brief: LocalizedText
  /** Like `brief`, in the past, and with the values of these fields of the message or record. */
  past(shows?: readonly string[]): LocalizedText
}

/** What an event is about: a message, a record or an operation. */
interface Subject {
  readonly name: string
  readonly fields: JsonObject
}

/** In the present, then in the past. */
const VERBS = {
  send: { en: ['sends', 'sent'], fr: ['envoie', 'a envoyé'] },
  receive: { en: ['receives', 'received'], fr: ['reçoit', 'a reçu'] },
  save: { en: ['saves', 'saved'], fr: ['enregistre', 'a enregistré'] },
  set: { en: ['sets', 'set'], fr: ['définit', 'a défini'] },
  assign: { en: ['sets', 'set'], fr: ['met', 'a mis'] },
  change: { en: ['changes', 'changed'], fr: ['modifie', 'a modifié'] },
  handle: {
    en: ['handles the timer', 'handled the timer'],
    fr: ['traite le temporisateur', 'a traité le temporisateur'],
  },
  begin: { en: ['begins', 'began'], fr: ['lance', 'a lancé'] },
  complete: { en: ['completes', 'completed'], fr: ['termine', 'a terminé'] },
  start: { en: ['starts', 'started'], fr: ['démarre', 'a démarré'] },
  restart: { en: ['restarts', 'restarted'], fr: ['redémarre', 'a redémarré'] },
  crash: { en: ['crashes', 'crashed'], fr: ['plante', 'a planté'] },
} as const

const NOTHING: LocalizedText = { en: '', fr: '' }
const WITH: LocalizedText = { en: 'with', fr: 'avec' }
const SET_TO: LocalizedText = { en: 'set to', fr: 'valant' }
const TO: LocalizedText = { en: 'to', fr: 'à' }

/** For any other operation, a null value means that it has no result. */
const READS = ['read', 'get']

/** A longer value is not quoted in a plain sentence. */
const PLAIN_LENGTH_MAX = 20

/** Returns null for an event that no node's code sees or causes. */
export function tellEvent(event: TraceEvent, violation: ProgramViolation, contract: Contract): ToldEvent | null {
  const say = (node: string, verb: keyof typeof VERBS, tense: 0 | 1, rest: (lang: Language) => string) =>
    inBoth((lang) => `@${node} ${VERBS[verb][lang][tense]} ${rest(lang)}`.trim())
  const tell = (node: string, verb: keyof typeof VERBS, label: string | null, en = '', fr = en): ToldEvent => {
    const inTense = (tense: 0 | 1) => say(node, verb, tense, (lang) => ({ en, fr })[lang])
    const shortLabel = label === null ? inBoth((lang) => VERBS[verb][lang][0]) : clip(label)
    return { event, node, label: shortLabel, present: inTense(0), brief: inTense(0), past: () => inTense(1) }
  }
  /** `end` follows the subject, such as " to @n2". */
  const tellAbout = (node: string, verb: keyof typeof VERBS, label: string, subject: Subject, end = NOTHING) => {
    const plainly = (tense: 0 | 1, shows: readonly string[] = []) =>
      say(node, verb, tense, (lang) => `${quote({}, subject.name)}${end[lang]}${withFields(subject, shows, lang)}`)
    return {
      ...tell(node, verb, label),
      present: say(node, verb, 0, (lang) => `${quote(subject.fields, subject.name)}${end[lang]}`),
      brief: plainly(0),
      past: (shows?: readonly string[]) => plainly(1, shows),
    }
  }
  const tellChanges = (node: string, label: string, changes: JsonObject): ToldEvent => ({
    ...tell(node, 'set', label, quote(changes)),
    brief: describeChanges(node, changes, 0),
    past: () => describeChanges(node, changes, 1),
  })
  switch (event.type) {
    case 'message.sent': {
      const to = { en: ` to @${event.to}`, fr: ` à @${event.to}` }
      return tellAbout(event.from, 'send', event.message.type, readMessage(event, contract), to)
    }
    case 'message.delivered': {
      const from = { en: ` from @${event.from}`, fr: ` de @${event.from}` }
      return tellAbout(event.to, 'receive', event.message.type, readMessage(event, contract), from)
    }
    case 'disk.written': {
      const { node, key, value } = event
      const label = inBoth((lang) => clip(`${VERBS.save[lang][0]} ${key}`))
      const whole = { ...tell(node, 'save', null, quote(value, `${clip(key)}:`)), label }
      if (isPlain(value)) return whole
      const { brief, past } = tellAbout(node, 'save', key, {
        name: clip(key),
        fields: isJsonObject(value) ? value : {},
      })
      return { ...whole, brief, past }
    }
    case 'timer.fired':
      return tell(event.node, 'handle', event.timer, quote({}, event.timer))
    case 'node.context': {
      const changes = changedFields(event, contract)
      const [first] = Object.keys(changes)
      return first === undefined ? null : tellChanges(event.node, first, changes)
    }
    case 'node.state':
      if (event.previous === null) return tell(event.node, 'start', null)
      if (event.previous === 'crashed') return tell(event.node, 'restart', null)
      // Other contracts derive a state for the picture, which the program knows nothing of.
      if (!contract.states && !contract.isOpen) return null
      return tellChanges(event.node, event.state, { state: event.state })
    case 'node.restarted':
      return tell(event.node, 'restart', null)
    case 'node.crashed':
      return tell(event.node, 'crash', null)
    case 'operation.invoked':
      return tellAbout(event.client, 'begin', event.operation.type, readOperation(event, contract))
    case 'operation.completed': {
      const { invoked } = operationOf(violation, event.id)
      const [operation, result] = [readOperation(invoked, contract), resultOf(event)]
      const { type } = invoked.operation
      if (event.outcome === 'ok' && event.value === null && !READS.includes(type))
        return tellAbout(event.client, 'complete', type, operation)
      const withResult = { en: ` with the result ${result}`, fr: ` avec le résultat ${result}` }
      return tellAbout(event.client, 'complete', result.slice(1, -1), operation, withResult)
    }
    case 'intervention': {
      const parsed = parseLine(event.text)
      if (!parsed.ok || parsed.intervention.kind !== 'do') return null
      const { node, action } = parsed.intervention
      return tell(node, 'receive', action, quote({}, action))
    }
    default:
      return null
  }
}

function isPlain(value: Json | undefined): boolean {
  const code = quote(value)
  return code.length <= PLAIN_LENGTH_MAX && !code.includes('{')
}

/** " with `term` set to `2`", or nothing if the subject has none of these fields. */
function withFields({ fields }: Subject, names: readonly string[], lang: Language): string {
  const shown = names.filter((name) => Object.hasOwn(fields, name))
  const quoted = shown.map((name) => `${quote({}, name)} ${SET_TO[lang]} ${quote(fields[name])}`)
  return quoted.length === 0 ? '' : ` ${WITH[lang]} ${joinWithAnd(quoted, lang)}`
}

/** "n1 changed `log` and set `commitIndex` to `3`". */
function describeChanges(node: string, changes: JsonObject, tense: 0 | 1): LocalizedText {
  const entries = Object.entries(changes).map(([name, value]) => ({ name: quote({}, clip(name)), value }))
  const changed = entries.filter(({ value }) => !isPlain(value)).map(({ name }) => name)
  const assigned = entries.filter(({ value }) => isPlain(value))
  return inBoth((lang) => {
    const clause = (verb: 'change' | 'assign', items: readonly string[]) =>
      items.length === 0 ? [] : `${VERBS[verb][lang][tense]} ${joinWithAnd(items, lang)}`
    const assignments = assigned.map(({ name, value }) => `${name} ${TO[lang]} ${quote(value)}`)
    return `@${node} ${joinWithAnd([clause('change', changed), clause('assign', assignments)].flat(), lang)}`
  })
}

/** Leaves out the fields of the pattern's message that the contract hides from the program. */
function readMessage(event: MessageSent | MessageDelivered, { sends, receives }: Contract): Subject {
  const { type: name, ...fields } = event.message
  // The fields that a program adds to one of the contract's messages travel together.
  const { own = {}, ...declared } = fields
  const [outgoing, incoming] = [sends[name], receives[name]]
  if (!outgoing && !incoming) return { name, fields }
  if (incoming?.read) return { name, fields: incoming.read(fields, event.from, { id: event.to }) }
  const isHidden = (field: string) =>
    outgoing ? field in (outgoing.constantFields ?? {}) : incoming && !(field in incoming.fields)
  const shown = Object.entries(declared).filter(([field]) => !isHidden(field))
  return { name, fields: { ...Object.fromEntries(shown), ...Object(own) } }
}

/** A workload's clients number their requests themselves, so the operation's id could be mistaken for another request's. */
function readOperation({ id, operation: { type, ...fields } }: OperationInvoked, { isOpen }: Contract): Subject {
  return { name: isOpen ? type : `${type} #${id}`, fields }
}

function resultOf({ outcome, value }: OperationCompleted): string {
  return outcome === 'ok' ? quote(value) : quote({}, outcome)
}

/** The contract's fields if any has changed, and otherwise the program's own. */
export function changedFields({ changes }: NodeContext, { fields = {} }: Contract): NodeContext['changes'] {
  const declared = Object.entries(fields).flatMap(([name, { shownAs = name }]) =>
    shownAs in changes ? [[name, changes[shownAs]]] : [],
  )
  const own = Object.entries(changes).flatMap(([name, value]) =>
    name.startsWith('node.') ? [[name.slice('node.'.length), value]] : [],
  )
  return Object.fromEntries(declared.length > 0 ? declared : own)
}
