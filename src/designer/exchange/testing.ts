// Helpers that the importers' tests share.
import type { Language } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { displayName } from '../document/wiring.ts'
import { type ImportChoices, importDesign } from './importDesign.ts'
import { readBack } from './readBack.ts'

/** Describes a design by the names that a user sees. */
export function outlineOf(design: Design) {
  const kinds = design.components.map((component) => [
    displayName(design, component.id),
    'replicas' in component && component.replicas > 1 ? `${component.kind} × ${component.replicas}` : component.kind,
  ])
  const wiring = design.connections.map(({ from, to }) => `${displayName(design, from)} > ${displayName(design, to)}`)
  return { kinds: Object.fromEntries(kinds), wiring: wiring.sort() }
}

/** Returns the lines of the read-back, by the names of their components. */
export function readBackOf(design: Design, lang: Language): Record<string, string | undefined> {
  return Object.fromEntries(design.components.map((one) => [displayName(design, one.id), readBack(design, one, lang)]))
}

/** Throws if the text is refused. */
export function imported(text: string, choices?: ImportChoices) {
  const { design, why, notes } = importDesign(text, 'en', choices)
  if (!design) throw new Error(why?.en)
  return {
    design,
    ...outlineOf(design),
    lines: readBackOf(design, 'en'),
    notes: notes.map((note) => `${note.subject}: ${note.why.en}`).join('\n'),
  }
}
