// Loads a pattern by its id, or by the id of one of its parts (a smaller pattern that it includes, with its own
// catalogue card).

import { drafts } from '../drafts/drafts.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { unknownName } from '../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { blankPage, primer, type RegistryEntry, registry } from './registry.ts'

/** Drafts come last, so that a draft yields to the complete pattern that is made from it. */
const ENTRIES: readonly RegistryEntry[] = [...registry, primer, blankPage, ...drafts]

/** Importing a module again resolves its address again, which costs as much as simulating a short run. */
const loadedPatterns = new Map<RegistryEntry, Pattern>()

/** Resolves to null if no pattern has this id. Rejects if its code cannot be fetched. */
export async function loadPattern(id: string): Promise<Pattern | null> {
  const entry = ENTRIES.find((candidate) => idsOf(candidate).includes(id))
  if (!entry) return null
  const pattern = loadedPatterns.get(entry) ?? (await entry.load()).default
  loadedPatterns.set(entry, pattern)
  return pattern
}

function idsOf({ id, parts = [] }: RegistryEntry): readonly string[] {
  return [id, ...parts]
}

export const PATTERN_NOT_LOADED: LocalizedText = {
  en: 'This pattern could not be loaded. Try again, or reload the page.',
  fr: 'Ce pattern n’a pas pu être chargé. Réessayez, ou rechargez la page.',
}

/** The error message for an unknown id, with suggestions. */
export function unknownPattern(id: string): LocalizedText {
  return unknownName({ en: 'pattern', fr: 'de pattern' }, id, ENTRIES.flatMap(idsOf))
}
