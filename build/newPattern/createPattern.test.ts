// Creates patterns in a copy of the few files involved. tests/starter/ checks that the result works.
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createDraft, createPattern, STARTER_FOLDER, STARTER_TEST_FILES } from './createPattern.ts'
import { listingsFor } from './listings.ts'
import { deriveNames } from './names.ts'

const ID = 'made-by-test'
const PROJECT = join(import.meta.dirname, '../..')
const LISTS = listingsFor(deriveNames(ID)).map(({ path }) => path)

let root: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'faultline-'))
  for (const path of [
    STARTER_FOLDER,
    'src/templates/starter-draft',
    'src/drafts/drafts.ts',
    ...STARTER_TEST_FILES,
    ...LISTS,
  ])
    cpSync(join(PROJECT, path), join(root, path), { recursive: true })
})
afterEach(() => rmSync(root, { recursive: true }))

const read = (path: string) => readFileSync(join(root, path), 'utf8')

function readEverything(): string[][] {
  return readdirSync(root, { recursive: true, withFileTypes: true }).map((entry) => {
    const path = join(entry.parentPath, entry.name)
    return entry.isFile() ? [path, readFileSync(path, 'utf8')] : [path]
  })
}

function expectRefusal(id: string, message: string, create = createPattern): void {
  const before = readEverything()
  expect(() => create(root, id)).toThrow(message)
  expect(readEverything()).toEqual(before)
}

test('copies the starter under the new name, and lists it everywhere', () => {
  const { created, edited } = createPattern(root, ID)
  expect(read(`src/patterns/${ID}/content/card.ts`)).toContain(`id: '${ID}'`)
  expect(read(`src/patterns/${ID}/parameters.ts`)).toContain('export type MadeByTestSettings')
  expect(created).toContain(`tests/patterns/solutions/${ID}.json`)
  expect(created).toContain(`tests/patterns/explanations/${ID}.md`)
  for (const path of created) expect(path + read(path)).not.toMatch(/starter/i)
  expect(new Set(edited)).toEqual(new Set(LISTS))
  for (const path of edited) expect(read(path), path).toMatch(/made.by.test/i)
})

test('the guide links to every file of the starter, and to no other file in its folder', () => {
  const guide = readFileSync(join(PROJECT, 'docs/writing-a-pattern.md'), 'utf8')
  const linked = [...guide.matchAll(/\]\(\.\.\/src\/templates\/starter-pattern\/([^)]+)\)/g)].map(([, file]) => file)
  const folder = `src/patterns/${ID}/`
  const files = createPattern(root, ID).created.filter((path) => path.startsWith(folder))
  expect(new Set(linked)).toEqual(new Set(files.map((path) => path.slice(folder.length))))
})

test.each(['', 'Ring', 'token ring', 'token_ring', 'ring-', '2pc', 'raft-2', 'élection', '../ring', '--help'])(
  'refuses the invalid id “%s”, and changes nothing',
  (id) => expectRefusal(id, 'is not a valid id'),
)

test.each(['saga', 'health-check', 'primer', 'blank-page', 'glossary', 'designer', 'starter-pattern'])(
  'refuses the taken id “%s”, and changes nothing',
  (id) => expectRefusal(id, 'is taken'),
)

test('never writes into an existing folder', () => {
  mkdirSync(join(root, 'src/patterns', ID))
  expectRefusal(ID, `src/patterns/${ID} already exists`)
})

test('changes nothing if one of the lists is not found', () => {
  writeFileSync(join(root, 'docs/patterns.md'), '# Patterns\n')
  expectRefusal(ID, 'The list in docs/patterns.md was not found')
})

test('a draft is two short files and a line in one list', () => {
  const { created, edited } = createDraft(root, ID)
  expect(created.toSorted()).toEqual([`src/drafts/${ID}/pattern.ts`, `src/drafts/${ID}/protocol.ts`])
  expect(created.map(read).join('').split('\n').length).toBeLessThanOrEqual(150)
  for (const path of created) expect(read(path)).not.toMatch(/starter/i)
  expect(edited).toEqual(['src/drafts/drafts.ts'])
})

test('a draft cannot take the id of a pattern or of another draft, but a pattern can take that of a draft', () => {
  createDraft(root, ID)
  expectRefusal('saga', 'is taken', createDraft)
  expectRefusal(ID, `src/drafts/${ID} already exists`, createDraft)
  expect(createPattern(root, ID).created).toContain(`src/patterns/${ID}/pattern.ts`)
})
