// With an open contract, the program's own messages and records complete the reference. They are read from its text.
import type { ReferenceEntry, ReferenceSection } from '../../../../exercises/describeContract.ts'
import { FROM_HELP } from '../../../../exercises/nodeApi.ts'
import { findSentTypes, nameOf, parseSource, propertyName } from '../../../../sandbox/syntaxTree.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { Reference } from './entriesAt.ts'

const HELP = {
  message: { en: 'One of your own messages.', fr: 'Un de vos propres messages.' },
  field: { en: 'Sent with this message.', fr: 'Envoyé avec ce message.' },
  record: { en: 'One of your own records.', fr: 'Un de vos propres enregistrements.' },
}

const entry = (name: string, help: LocalizedText): ReferenceEntry => ({ name, signature: name, help })

/** The name that starts at `position` is being typed, so it is left out. */
export function withOwnEntries(reference: Reference, source: string, position: number): Reference {
  const messages = [...listMessages(source, position)]
  const keys = [...source.matchAll(/(?<=\bnode\.save\(['"])\w+(?=['"])/g)].filter(({ index }) => index !== position)
  const section = (id: ReferenceSection['id'], entries: readonly ReferenceEntry[]) => {
    const known = reference.find((other) => other.id === id)?.entries ?? []
    return { id, entries: entries.filter(({ name }) => !known.some((other) => other.name === name)) }
  }
  const sends = messages.map(([name, fields]) => ({
    ...entry(name, HELP.message),
    details: fields.map((field) => entry(field, HELP.field)),
  }))
  const receives = sends.map((message) => {
    const details = [entry('from', FROM_HELP), ...message.details]
    return {
      ...message,
      details,
      signature: `${message.name}(node, { ${details.map(({ name }) => name).join(', ')} })`,
    }
  })
  const records = [...new Set(keys.map(([key]) => key))].map((key) => entry(key, HELP.record))
  return [...reference, section('sends', sends), section('receives', receives), section('records', records)]
}

/** Returns the names of the fields, by message type. */
function listMessages(source: string, position: number): Map<string, readonly string[]> {
  const parsed = parseSource(source)
  const messages = new Map<string, readonly string[]>()
  for (const node of findSentTypes(parsed).filter(({ from }) => from + 1 !== position)) {
    const type = nameOf(parsed, node)
    const fields = (node.nextSibling?.nextSibling?.getChildren('Property') ?? [])
      .filter(({ from }) => from !== position)
      .flatMap((property) => propertyName(parsed, property) ?? [])
      .filter((name) => name !== 'from')
    if (/^\w+$/.test(type)) messages.set(type, [...new Set([...(messages.get(type) ?? []), ...fields])])
  }
  return messages
}
