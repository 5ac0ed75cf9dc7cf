// Build plugin that writes a hash of the sources next to the output, so that an unchanged build can be skipped.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { STAMP_FILE } from '../src/cli/siteZip.ts'
import { SITE_VARIABLE } from './lessonPages/siteAddress.ts'

const root = join(import.meta.dirname, '..')
const SOURCES = [
  'src',
  'public',
  'build',
  'index.html',
  'vite.config.ts',
  'tsconfig.base.json',
  'tsconfig.api.json',
  'package.json',
  'package-lock.json',
  'LICENSE',
  'docs/accessibility.md',
  'docs/accessibility.fr.md',
  'docs/homework.md',
  'docs/homework.fr.md',
  'docs/hosting.md',
  'docs/hosting.fr.md',
]

export function sourceStamp(): Plugin {
  let stamp = ''
  return {
    name: 'source-stamp',
    apply: 'build',
    // Hash at the start, because a file edited during the build may or may not be included in it.
    buildStart: () => {
      stamp = hashSources()
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: STAMP_FILE, source: stamp })
    },
  }
}

/** True if `folder` was built from the current sources, and for the same site address. */
export function isUpToDate(folder: string): boolean {
  const file = join(root, folder, STAMP_FILE)
  return existsSync(file) && readFileSync(file, 'utf8') === hashSources()
}

function hashSources(): string {
  const hash = createHash('sha256').update(process.env[SITE_VARIABLE] ?? '')
  for (const name of SOURCES.flatMap(listFiles)) hash.update(`${name}\0`).update(readFileSync(join(root, name)))
  return `${hash.digest('hex')}\n`
}

function listFiles(name: string): readonly string[] {
  if (!statSync(join(root, name)).isDirectory()) return [name]
  const paths = readdirSync(join(root, name), { recursive: true, encoding: 'utf8' }).sort()
  return paths
    .filter((path) => !/\.test\.tsx?$/.test(path))
    .map((path) => join(name, path))
    .filter((path) => statSync(join(root, path)).isFile())
}
