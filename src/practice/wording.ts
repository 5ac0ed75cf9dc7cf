// Puts the parts of a question into words.

import type { Language, LocalizedText } from '../text/localizedText.ts'
import { inBoth } from '../text/sentences.ts'
import type { Diagram, DiagramEvent, Field, Given, Label, Logs, Option, Table, Value } from './question.ts'

export const labelText = (label: Label, lang: Language) => (typeof label === 'string' ? label : label[lang])

export const NONE: LocalizedText = { en: 'none', fr: 'aucun' }

export const YES_OR_NO: readonly Option[] = [
  { value: 'yes', label: { en: 'Yes', fr: 'Oui' } },
  { value: 'no', label: { en: 'No', fr: 'Non' } },
]

export const toOptions = (names: readonly string[]): Option[] => names.map((name) => ({ value: name, label: name }))

export function formatValue(field: Field, value: Value, lang: Language): string {
  const options = 'options' in field ? field.options : []
  const items = [value].flat().map((item) => options.find((option) => option.value === item)?.label ?? String(item))
  return items.map((item) => labelText(item, lang)).join(', ') || NONE[lang]
}

/** Returns the same facts as a table, for screen readers and for Moodle. */
export function toTable(given: Given): Table {
  if (given.type === 'table') return given
  return given.type === 'logs' ? logsTable(given) : diagramTable(given)
}

function logsTable({ rows }: Logs): Table {
  const length = Math.max(...rows.map(({ firstIndex = 1, terms }) => firstIndex - 1 + terms.length))
  const indexes = Array.from({ length }, (_, offset) => offset + 1)
  return {
    type: 'table',
    head: ['Index', ...indexes.map(String)],
    rows: rows.map(({ name, detail, firstIndex = 1, terms }) => [
      detail ? inBoth((lang) => `${labelText(name, lang)} (${labelText(detail, lang)})`) : name,
      ...indexes.map((index) => String(terms[index - firstIndex] ?? '')),
    ]),
  }
}

function diagramTable({ events }: Diagram): Table {
  function describe({ name, sentAt }: DiagramEvent): LocalizedText {
    if (sentAt) return { en: `receives the message sent at ${sentAt}`, fr: `reçoit le message envoyé en ${sentAt}` }
    const to = events.find((other) => other.sentAt === name)?.node
    if (to) return { en: `sends a message to ${to}`, fr: `envoie un message à ${to}` }
    return { en: 'local event', fr: 'événement local' }
  }
  return {
    type: 'table',
    head: [{ en: 'Event', fr: 'Événement' }, { en: 'Node', fr: 'Nœud' }, 'Action'],
    rows: events.map((event) => [event.name, event.node, describe(event)]),
  }
}
