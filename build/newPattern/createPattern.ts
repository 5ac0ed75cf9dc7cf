// Copies a starter under a new id. A pattern is added to every list of patterns, and a draft only to the list of drafts.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { ENGINE } from '../../src/sim/run.ts'
import { draftListingFor, type Listing, listingsFor } from './listings.ts'
import { deriveNames, type Names } from './names.ts'

const STARTER = deriveNames('starter-pattern')
export const STARTER_FOLDER = `src/templates/${STARTER.id}`
const DRAFT_STARTER = deriveNames('starter-draft')

/** The starter's files outside its folder. */
export const STARTER_TEST_FILES = [
  `tests/crosscheck/patterns/${STARTER.id}.ts`,
  `tests/recovery/patterns/${STARTER.id}.ts`,
  `tests/status/patterns/${STARTER.id}.ts`,
  `tests/status/sentences/${STARTER.id}.md`,
  `tests/status/unfelt/${STARTER.id}.md`,
  `tests/status/withoutLevel/${STARTER.id}.txt`,
  `tests/patterns/solutions/${STARTER.id}.json`,
  `tests/patterns/explanations/${STARTER.id}.md`,
  `tests/patterns/impacts/${STARTER.id}.md`,
  `tests/compat/pins/engine-${ENGINE}/${STARTER.id}.txt`,
]

/** A pattern's address is `#/ID`, and the app's own pages have these addresses. */
const PAGE_IDS = [
  'accessibility',
  'design',
  'designer',
  'glossary',
  'lesson',
  'lessons',
  'marking',
  'plan',
  'practice',
  'quiz',
  'textbooks',
]

/** Says why the pattern cannot be created. It is thrown before any file is written. */
export class RefusalError extends Error {}

/** The text of each file, by its path from the project's root. */
type Files = Map<string, string>

/** The paths that have been written, from the project's root. */
export interface Written {
  readonly created: readonly string[]
  readonly edited: readonly string[]
}

/** It may take the id of a draft, which it is meant to replace. */
export function createPattern(root: string, id: string): Written {
  checkId(root, id)
  checkAbsent(root, id, [`src/patterns/${id}`, ...STARTER_TEST_FILES.map((path) => path.replace(STARTER.id, id))])
  const names = deriveNames(id)
  const copies = copyStarter(root, STARTER, names, 'src/patterns/', STARTER_TEST_FILES)
  return writeFiles(root, copies, addToLists(root, listingsFor(names)))
}

export function createDraft(root: string, id: string): Written {
  checkId(root, id)
  checkAbsent(root, id, [`src/drafts/${id}`])
  const listing = draftListingFor(id)
  if (readText(root, listing.path).includes(`'./${id}/`))
    throw new RefusalError(`The id “${id}” is taken: it is already in ${listing.path}.`)
  const copies = copyStarter(root, DRAFT_STARTER, deriveNames(id), 'src/drafts/')
  return writeFiles(root, copies, addToLists(root, [listing]))
}

function writeFiles(root: string, copies: Files, edits: Files): Written {
  for (const [path, text] of [...copies, ...edits]) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  return { created: [...copies.keys()], edited: [...edits.keys()] }
}

function checkId(root: string, id: string): void {
  if (!/^[a-z][a-z\d]*(-[a-z][a-z\d]*)*$/.test(id))
    throw new RefusalError(
      `“${id}” is not a valid id. Use lower-case words joined by hyphens, such as token-ring. Each word starts with a letter from a to z.`,
    )
  if (PAGE_IDS.includes(id)) throw new RefusalError(`The id “${id}” is taken: #/${id} is a page of the app.`)
  // Searching the text also finds the primer and the parts of patterns, which have addresses too.
  if (readText(root, 'src/patterns/registry.ts').includes(`'${id}'`))
    throw new RefusalError(`The id “${id}” is taken: it is already in src/patterns/registry.ts.`)
}

function checkAbsent(root: string, id: string, paths: readonly string[]): void {
  const existing = paths.find((path) => existsSync(join(root, path)))
  if (existing) throw new RefusalError(`The id “${id}” is taken: ${existing} already exists.`)
}

function copyStarter(
  root: string,
  starter: Names,
  names: Names,
  destination: string,
  otherFiles: readonly string[] = [],
): Files {
  const ownFiles = readdirSync(join(root, 'src/templates', starter.id), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
  return new Map(
    [...ownFiles, ...otherFiles].map((path) => [
      path.replace('src/templates/', destination).replace(starter.id, names.id),
      readText(root, path)
        .replaceAll(starter.id, names.id)
        .replaceAll(starter.title, names.title)
        .replaceAll(starter.pascalCase, names.pascalCase),
    ]),
  )
}

function addToLists(root: string, listings: readonly Listing[]): Files {
  const files: Files = new Map()
  for (const { path, after, addition } of listings) {
    const text = files.get(path) ?? readText(root, path)
    if (!after.test(text))
      throw new RefusalError(`The list in ${path} was not found. Update build/newPattern/listings.ts to match it.`)
    files.set(
      path,
      text.replace(after, (before) => before + addition),
    )
  }
  return files
}

/** Git may check files out with Windows line endings. */
function readText(root: string, path: string): string {
  return readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
}
