// Checks that a pattern has its required files, and that it is listed in the registry, the catalogue and the docs.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Card } from '../../../src/pattern-api/definePattern.ts'

export const PATTERNS_DIR = join(import.meta.dirname, '../../../src/patterns')

/** The files that every pattern needs, each with a hint about its contents. */
const requiredFiles = (id: string): Readonly<Record<string, string>> => ({
  'content/card.ts': `the catalogue card: \`export const card: Card = { id: '${id}', … }\``,
  'content/thumbnail.ts': `the drawing in the catalogue: \`export const thumbnails: Thumbnails = { '${id}': [ … ] }\``,
  'pattern.ts': 'the pattern definition: `export default definePattern({ card, … })`',
  'parameters.ts': 'the parameters, from which the type of the settings is inferred',
  'claims/claims.ts': 'the claims',
  'picture/picture.tsx': 'the picture: `export const picture`',
  'content/roles.ts': 'each machine of protocol/ as a `Role`, with its titles and labels',
  'content/lesson.en.md': 'the lesson in English',
  'content/lesson.fr.md': 'the lesson in French, with the same headings and links',
  'content/situations.test.ts': 'the tests, starting with a call to `testSituations(pattern)`',
})

/** Returns the names of all pattern folders, including incomplete ones. The two unlisted patterns have their own tests. */
export function patternFolders(): string[] {
  const folders = readdirSync(PATTERNS_DIR, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  return folders.map(({ name }) => name).filter((name) => name !== 'primer' && name !== 'blank-page')
}

/** Returns a message for each required file that is missing. */
export function findMissingFiles(id: string, folder = join(PATTERNS_DIR, id)): string[] {
  const missing = Object.entries(requiredFiles(id)).filter(([file]) => !existsSync(join(folder, file)))
  return missing.map(([file, hint]) => `src/patterns/${id}/${file} is missing. It should contain ${hint}.`)
}

/**
 * Returns a message for the registry and for the catalogue if they do not list the pattern. It searches their source
 * text instead of importing them, because one broken card would stop the catalogue from loading.
 */
export function findMissingRegistrations(id: string): string[] {
  const lacks = (file: string, text: string) => !readFileSync(join(PATTERNS_DIR, file), 'utf8').includes(text)
  const entry = `{ id: '${id}', load: () => import('./${id}/pattern.ts') }`
  return [
    ...(lacks('registry.ts', `'./${id}/pattern.ts'`)
      ? [`src/patterns/registry.ts: “${id}” is not in the registry. Add the line \`${entry}\`.`]
      : []),
    ...(lacks('catalogue.ts', `'./${id}/content/card.ts'`)
      ? [`src/patterns/catalogue.ts: “${id}” is not in the catalogue. Import its card and add it to the list.`]
      : []),
  ]
}

/** Returns a message if the pattern is not named in the README, and another if it has no row in docs/patterns.md. */
export function findMissingDocs({ id, title }: Card): string[] {
  const read = (file: string) => readFileSync(join(PATTERNS_DIR, '../..', file), 'utf8')
  const name = title.en.replace(/ \(.*/, '')
  return [
    ...(read('README.md').includes(name) ? [] : [`README.md does not list this pattern. Add “${name}” to its family.`]),
    ...(read('docs/patterns.md').includes(`| \`${id}\``) ? [] : [`docs/patterns.md has no row for ${id}. Add one.`]),
  ]
}
