// Works out which entries of an exercise's reference can be written at a position in the code. Completion and hover
// help both use this.
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { ReferenceEntry, ReferenceSection } from '../../../../exercises/describeContract.ts'

export type Reference = readonly Pick<ReferenceSection, 'id' | 'entries'>[]

export interface Slot {
  readonly kind: 'member' | 'setting' | 'message' | 'name' | 'field' | 'handler' | 'part' | 'shown'
  readonly entries: readonly ReferenceEntry[]
}

/** How much of the preceding code is examined, in characters. */
const LOOKBEHIND = 300

/** `position` is the start of a word, which may be empty. Returns null where the reference has nothing to offer. */
export function entriesAt(state: EditorState, position: number, reference: Reference): Slot | null {
  const before = state.sliceDoc(Math.max(0, position - LOOKBEHIND), position)
  const entriesOf = (...ids: ReferenceSection['id'][]) =>
    reference.flatMap(({ id, entries }) => (ids.includes(id) ? entries : []))
  const fieldsOf = (id: ReferenceSection['id'], name: string): Slot => ({
    kind: 'field',
    entries: entriesOf(id).find((entry) => entry.name === name)?.details ?? [],
  })
  if (/\bnode\.settings\.$/.test(before)) return { kind: 'setting', entries: entriesOf('settings') }
  if (/\bnode\.(disk\.|(disk\[|save\()['"])$/.test(before)) return { kind: 'name', entries: entriesOf('records') }
  if (/\bnode\.$/.test(before)) return { kind: 'member', entries: entriesOf('fields', 'node') }
  if (/\bnode\.send\([^,()[\]]+,\s*['"]$/.test(before)) return { kind: 'message', entries: entriesOf('sends') }
  if (/\bnode\.(after\([^,]+,\s*|cancel\()['"]$/.test(before)) return { kind: 'name', entries: entriesOf('timers') }
  if (/\bshow:\s*\[([^\]]*,)?\s*['"]$/.test(before)) return { kind: 'shown', entries: [] }
  const [, message] = /['"](\w+)['"],\s*\{([^{}]*,)?\s*$/.exec(before) ?? []
  if (message) return fieldsOf('sends', message)
  const [, event] = /(\w+)(?::\s*)?\(node(?::\s*\w+)?,\s*\{([^{}]*,)?\s*$/.exec(before) ?? []
  if (event) return fieldsOf('receives', event)
  const opening = /[{,\n]\s*$/.test(before) ? textBeforeObject(state, position) : ''
  if (/\bon:\s*$/.test(opening)) return { kind: 'handler', entries: entriesOf('receives', 'timers') }
  return /^export\s+default\s*$/.test(opening) ? { kind: 'part', entries: entriesOf('program') } : null
}

/** If the innermost braces around the position are an object's, returns what introduces it, such as `on: `. */
function textBeforeObject(state: EditorState, position: number): string {
  let node = syntaxTree(state).resolveInner(position, 0)
  while (node.parent && node.name !== 'ObjectExpression' && node.name !== 'Block') node = node.parent
  return node.name === 'ObjectExpression' ? state.sliceDoc(node.parent?.from, node.from) : ''
}
