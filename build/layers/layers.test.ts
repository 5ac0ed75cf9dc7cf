import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { findImportProblems, readModules } from './checkImports.ts'
import { LAYERS } from './layers.ts'

const root = join(import.meta.dirname, '../..')
const paths = LAYERS.map(({ path }) => path)
const folders = [...new Set(paths.map((path) => `${path.split('/')[0]}/`))]

const importOf = (specifier: string): string => `import { x } from '${specifier}'`

test('every module of src/ follows the rules', () => {
  const modules = [...readModules()]
  expect(modules.flatMap(([file, source]) => findImportProblems(file, source))).toEqual([])
  expect(paths.filter((path) => !modules.some(([file]) => file.startsWith(path)))).toEqual([])
})

describe('the table', () => {
  /** Returns the folders in the first column of the table that has this heading. */
  function foldersListedIn(page: string, heading: string): string[] {
    const table = readFileSync(join(root, page), 'utf8')
      .split(/\r?\n\r?\n/)
      .find((paragraph) => paragraph.startsWith(heading))
    return table?.match(/(?<=^\| \[?`)[\w-]+\//gm) ?? []
  }

  test('has every folder of src/', () => {
    const entries = readdirSync(join(root, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory())
    expect(entries.map(({ name }) => `${name}/`).toSorted()).toEqual(folders.toSorted())
  })

  test('is in the order of ARCHITECTURE.md', () => {
    expect(foldersListedIn('ARCHITECTURE.md', '| Folder | Contents | Packages |')).toEqual(folders)
  })

  test('is in the order of the app’s README', () => {
    const listed = foldersListedIn('src/app/README.md', '| Layer |').map((folder) => `app/${folder}`)
    expect([...listed, 'app/main.tsx']).toEqual(paths.filter((path) => path.startsWith('app/')))
  })
})

const FORMS: Readonly<Record<string, (path: string) => string>> = {
  'an import': importOf,
  'an import for its effects': (path) => `import '${path}'`,
  'a type import': (path) => `import type { X } from '${path}'`,
  'an inline type import': (path) => `type Y = import('${path}').X`,
  'a dynamic import': (path) => `const y = () => import('${path}')`,
  'a dynamic import of a template': (path) => `const y = (id: string) => import(\`${path}?\${id}\`)`,
  'a re-export': (path) => `export { x } from '${path}'`,
  'a re-export of a type': (path) => `export type { X } from '${path}'`,
  'a re-export of everything': (path) => `export * from '${path}'`,
  'a re-export of nothing': (path) => `export {} from '${path}'`,
  'a glob': (path) => `const y = import.meta.glob<X>('${path}', { eager: true })`,
  'a list of globs': (path) => `const y = import.meta.glob(['${path}', '!**/*.test.ts'])`,
  'a URL': (path) => `const y = new Worker(new URL('${path}', import.meta.url))`,
}

test.each(Object.entries(FORMS))('%s is rejected from every layer to every higher one', (_, write) => {
  const fileIn = (path: string): string => (path.endsWith('/') ? `${path}a.ts` : path)
  function problemsOf(from: string, to: string): string[] {
    return findImportProblems(fileIn(from), write(`./${posix.relative(posix.dirname(fileIn(from)), fileIn(to))}`))
  }
  for (const [index, lower] of paths.entries()) {
    expect(problemsOf(lower, lower)).toEqual([])
    for (const higher of paths.slice(index + 1))
      expect(problemsOf(lower, higher)).toEqual([expect.stringContaining(`${higher} is above ${lower}`)])
  }
})

test.each([
  ['a folder that is not listed', 'tools/a.ts', '', 'src/tools/a.ts is in no layer'],
  ['a folder of the app that is not listed', 'app/tools/a.ts', '', 'src/app/tools/a.ts is in no layer'],
  ['code outside src/', 'app/ui/a.ts', importOf('../../../tests/a.ts'), 'That is in no layer'],
  ['a glob over several layers', 'sim/a.ts', "import.meta.glob('../*/a.ts')", 'That is in no layer'],
  ['an absolute path', 'sim/a.ts', "import.meta.glob('/src/runs/*.ts')", 'runs/ is above sim/'],
  ['a computed path', 'app/ui/a.ts', 'import(path)', 'cannot be checked'],
])('%s is rejected', (_, file, source, problem) => {
  expect(findImportProblems(file, source)).toEqual([expect.stringContaining(problem)])
})

test('an import in a comment or a string does not count', () => {
  const line = importOf('../app/ui/a.ts')
  expect(findImportProblems('sim/a.ts', `// ${line}\nconst y = \`\n${line}\nimport('react')\``)).toEqual([])
})

test.each([
  ['text/a.ts', './b.ts', 'xstate'],
  ['sim/a.ts', 'pure-rand/generator/xoroshiro128plus', 'd3-shape'],
  ['pattern-api/drawing.ts', 'react', 'xstate'],
  ['pattern-api/drawing.ts', './role.ts', './definePattern.ts'],
  ['drawing/a.ts', '../pattern-api/role.ts', '../pattern-parts/a.ts'],
  ['drawing/a.ts', 'react', 'react-dom'],
  ['patterns/saga/protocol/a.ts', 'xstate', 'react'],
  ['patterns/saga/picture/a.ts', 'd3-array', 'react'],
  ['patterns/saga/picture/a.tsx', 'react', 'zustand'],
  ['templates/starter/picture/a.tsx', 'd3-shape', '../../../patterns/saga/a.ts'],
  ['exercises/a.ts', '../patterns/saga/a.ts', 'xstate'],
  ['sandbox/a.ts', '../exercises/contract.ts', '../exercises/gossip/a.ts'],
  ['designer/a.ts', 'zod', '../sandbox/a.ts'],
  ['runs/a.ts', '../pattern-parts/a.ts', 'zod'],
  ['api/a.ts', 'node:vm', 'node:fs'],
  ['worker/a.ts', '../sim/a.ts', '../pattern-parts/a.ts'],
  ['view/a.ts', '../sim/a.ts', '../patterns/registry.ts'],
  ['view/a.ts', 'd3-shape', 'zustand'],
  ['cli/a.ts', 'node:fs/promises', 'zustand'],
  ['cli/a.ts', '../view/picture/designImage.ts', '../view/frame.ts'],
  ['session/a.ts', '../worker/client.ts', '../worker/server.ts'],
  ['session/a.ts', '../view/frame.ts', '../view/icons.tsx'],
  ['session/a.ts', 'zustand/vanilla', 'react'],
  ['offline/a.ts', './protocol.ts', '../text/grammar.ts'],
])('%s may import %s, but not %s', (file, allowed, forbidden) => {
  expect(findImportProblems(file, importOf(allowed))).toEqual([])
  expect(findImportProblems(file, importOf(forbidden))).toHaveLength(1)
})

test('outside the patterns, only the exercises, the practice and the app may import a particular pattern', () => {
  const importers = paths.filter((path) => path.endsWith('/') && path !== 'patterns/')
  const allowed = importers.filter(
    (path) => findImportProblems(`${path}a.ts`, importOf('/src/patterns/saga/pattern.ts')).length === 0,
  )
  expect(allowed).toEqual(
    importers.filter((path) => ['exercises/', 'practice/'].includes(path) || path.startsWith('app/')),
  )
})
