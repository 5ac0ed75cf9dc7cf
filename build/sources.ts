// What is built says what it was built from, so that nothing is built twice: a plugin leaves a mark beside the built files.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'

const root = join(import.meta.dirname, '..')
const SOURCES = [
  ...['src', 'public', 'build', 'index.html', 'vite.config.ts', 'tsconfig.base.json', 'tsconfig.api.json'],
  ...['package.json', 'package-lock.json', 'LICENSE', 'docs/homework.md', 'docs/homework.fr.md'],
]
const MARK = 'built-from.txt'

export function sources(): Plugin {
  let mark = ''
  return {
    name: 'sources',
    apply: 'build',
    // What is edited while it builds may be in it or not.
    buildStart: () => {
      mark = markOfSources()
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: MARK, source: mark })
    },
  }
}

/** Whether the folder holds what the sources would be built into now. */
export function isCurrent(folder: string): boolean {
  const file = join(root, folder, MARK)
  return existsSync(file) && readFileSync(file, 'utf8') === markOfSources()
}

function markOfSources(): string {
  const hash = createHash('sha256')
  for (const name of SOURCES.flatMap(filesOf)) hash.update(`${name}\0`).update(readFileSync(join(root, name)))
  return `${hash.digest('hex')}\n`
}

function filesOf(name: string): readonly string[] {
  if (!statSync(join(root, name)).isDirectory()) return [name]
  const within = readdirSync(join(root, name), { recursive: true, encoding: 'utf8' }).sort()
  return within
    .filter((path) => !/\.test\.tsx?$/.test(path))
    .map((path) => join(name, path))
    .filter((path) => statSync(join(root, path)).isFile())
}
