// Turns a contract into the reference that learners read, in the editor and on the command line.
import type { LocalizedText } from '../text/localizedText.ts'
import type { Contract, Fields } from './contract.ts'
import { FROM_HELP, INVARIANT, NODE_API, OPEN_NODE_API, OPERATION_ID_HELP, SHOW, STATE_HELP } from './nodeApi.ts'
import { printType } from './valueType.ts'

export interface ReferenceEntry {
  /** The word that a program uses, which is also what the editor completes. */
  readonly name: string
  /** How the entry is written in code. */
  readonly signature: string
  readonly help: LocalizedText
  /** The fields of an event or a message. */
  readonly details?: readonly ReferenceEntry[]
}

const SECTION_TITLES = {
  receives: { en: 'Events to handle', fr: 'Événements à traiter' },
  sends: { en: 'Messages to send', fr: 'Messages à envoyer' },
  timers: { en: 'Suggested timers', fr: 'Temporisateurs suggérés' },
  settings: { en: 'Settings', fr: 'Paramètres' },
  fields: { en: 'Displayed fields', fr: 'Champs affichés' },
  records: { en: 'Disk records', fr: 'Enregistrements sur disque' },
  node: { en: 'The node object', fr: 'L’objet node' },
  program: { en: 'Optional parts of the program', fr: 'Parties facultatives du programme' },
} as const

export interface ReferenceSection {
  readonly id: keyof typeof SECTION_TITLES
  readonly title: LocalizedText
  readonly entries: readonly ReferenceEntry[]
}

/** Empty sections are left out. */
export function describeContract(contract: Contract): readonly ReferenceSection[] {
  const { receives, sends, timers = {}, settings, states, fields, records, isOpen } = contract
  const entries: Record<ReferenceSection['id'], readonly ReferenceEntry[]> = {
    receives: Object.entries(receives).map(([name, event]) => {
      const origin: Fields =
        name === 'invoke'
          ? { id: { type: 'integer', help: OPERATION_ID_HELP } }
          : { from: { type: 'node', help: FROM_HELP } }
      const all = { ...(!event.isAction && origin), ...event.fields }
      return { name, signature: `${name}(node, ${printNames(all)})`, help: event.help, details: describeFields(all) }
    }),
    // A message that has a helper of the same name is only described as that helper.
    sends: Object.entries(sends)
      .filter(([name]) => !(isOpen && contract.helpers?.[name]))
      .map(([name, message]) => ({
        name,
        signature: `node.send(to, '${name}', ${printNames(message.fields)})`,
        help: message.help,
        details: describeFields(message.fields),
      })),
    timers: Object.entries(timers).map(([name, help]) => ({ name, signature: `${name}(node, { about })`, help })),
    settings: describeFields(settings, (name) => `node.settings.${name}`),
    fields: describeFields(
      { ...(states && { state: { type: { oneOf: states }, help: STATE_HELP } }), ...fields },
      (name) => `node.${name}`,
    ),
    records: describeFields(records ?? {}, (key) => `node.disk['${key}']`),
    node: describeNode(contract),
    program: [...(isOpen ? [{ name: 'show', ...SHOW }] : []), { name: 'invariant', ...INVARIANT }],
  }
  return (Object.keys(entries) as ReferenceSection['id'][])
    .map((id) => ({ id, title: SECTION_TITLES[id], entries: entries[id] }))
    .filter((section) => section.entries.length > 0)
}

function printNames(fields: Fields): string {
  const names = Object.keys(fields)
  return names.length > 0 ? `{ ${names.join(', ')} }` : '{}'
}

function describeFields(fields: Fields, printName = (name: string) => name): ReferenceEntry[] {
  return Object.entries(fields).map(([name, { type, help, optional }]) => ({
    name,
    signature: `${printName(name)}${optional ? '?' : ''}: ${printType(type)}`,
    help,
  }))
}

/** Leaves out the members that the exercise has no use for. */
function describeNode({ receives, sends, records, helpers, isOpen }: Contract): ReferenceEntry[] {
  const unused = [
    ...(records || isOpen ? [] : ['disk', 'save']),
    ...('invoke' in receives ? [] : ['complete']),
    ...(Object.keys(sends).length > 0 || isOpen ? [] : ['send']),
  ]
  return Object.entries({ ...helpers, ...NODE_API, ...(isOpen && OPEN_NODE_API) })
    .filter(([name]) => !unused.includes(name))
    .map(([name, { signature, help }]) => ({ name, signature: `node.${name}${signature}`, help }))
}
