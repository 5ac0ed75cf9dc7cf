// Completes the names in an exercise's reference, and the fields that the program keeps on `node`.
import { type Completion, type CompletionSource, snippetCompletion } from '@codemirror/autocomplete'
import type { ReferenceEntry } from '../../../../exercises/describeContract.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { entriesAt, type Reference, type Slot } from './entriesAt.ts'
import { renderHelp } from './help.ts'
import { withOwnEntries } from './ownEntries.ts'

export function completeFrom(reference: Reference, language: Language, isOpen = false): CompletionSource {
  function toCompletion(entry: ReferenceEntry, { kind }: Slot): Completion {
    const completion = { label: entry.name, boost: 1, info: () => renderHelp(entry, language) }
    if (kind === 'part' && entry.name === 'show') return snippetCompletion("show: ['#{}'],", completion)
    return kind === 'handler' || kind === 'part'
      ? snippetCompletion(`${entry.signature} {\n\t#{}\n},`, completion)
      : completion
  }

  return (context) => {
    const from = context.matchBefore(/\w*/)?.from ?? context.pos
    const code = context.state.doc.toString()
    const slot = entriesAt(context.state, from, isOpen ? withOwnEntries(reference, code, from) : reference)
    if (!slot) return null
    if (slot.kind === 'shown') return { from, options: listMemoryKeys(code).map((label) => ({ label })) }
    // After a comma or a brace, wait for a first letter, so that Enter still starts a new line.
    if (from === context.pos && !context.explicit && ['field', 'handler', 'part'].includes(slot.kind)) return null
    const documented = slot.entries.map((entry) => toCompletion(entry, slot))
    const used = slot.kind === 'member' ? listUsedMembers(code, from) : []
    const undocumented = used.filter((name) => !documented.some(({ label }) => label === name))
    return { from, options: [...documented, ...undocumented.map((label) => ({ label }))], validFor: /^\w*$/ }
  }
}

/** Lists `settings`, the keys of `memory`, and the members of `node` in the code, except the one being typed at `skip`. */
function listUsedMembers(code: string, skip: number): readonly string[] {
  const members = [...code.matchAll(/(?<=\bnode\.)\w+/g)].filter(({ index }) => index !== skip)
  return [...new Set(['settings', ...members.map(([name]) => name), ...listMemoryKeys(code)])]
}

function listMemoryKeys(code: string): readonly string[] {
  const [, memory = ''] = /\bmemory:\s*\{((?:[^{}]|\{[^{}]*\})*)\}/.exec(code) ?? []
  const keys = memory.replaceAll(/\/\/.*|\{[^{}]*\}/g, '').matchAll(/\w+(?=\s*:)/g)
  return [...keys].map(([name]) => name)
}
