// Tells whether a build is up to date.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** The environment variable that gives the site's public address. */
export const SITE_VARIABLE = 'FAULTLINE_SITE_URL'
/** Holds the hash in each built folder. The package and the site's zip leave it out. */
export const STAMP_FILE = 'built-from.txt'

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
]

/**
 * True if `folder` was built from the current sources, and for the same site address.
 * @param {string} folder
 */
export function isUpToDate(folder) {
  const file = join(root, folder, STAMP_FILE)
  return existsSync(file) && readFileSync(file, 'utf8') === hashSources()
}

export function hashSources() {
  const hash = createHash('sha256').update(process.env[SITE_VARIABLE] ?? '')
  // The app shows these pages.
  const docs = listFiles('docs').filter((path) => path.endsWith('.md'))
  for (const name of [...SOURCES.flatMap(listFiles), ...docs])
    hash.update(`${name}\0`).update(readFileSync(join(root, name)))
  return `${hash.digest('hex')}\n`
}

function listFiles(name) {
  if (!statSync(join(root, name)).isDirectory()) return [name]
  const paths = readdirSync(join(root, name), { recursive: true, encoding: 'utf8' }).sort()
  return paths
    .filter((path) => !/\.test\.tsx?$/.test(path))
    .map((path) => join(name, path))
    .filter((path) => statSync(join(root, path)).isFile())
}
