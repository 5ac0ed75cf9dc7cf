// `npm run coverage [-- PATTERN…]` runs the patterns' own tests under Vitest's V8 provider, and prints the branch
// coverage of their handlers. When patterns are named, it also lists the lines that have an uncovered branch.
import { readFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { startVitest } from 'vitest/node'
import { patternFolders } from '../patterns/shape/folder.ts'
import { findHandlerFiles, SOURCE_DIR } from './handlerFiles.ts'

/** The part of Istanbul's JSON report on a file that concerns branches. Both maps are keyed by decision point. */
interface FileCoverage {
  readonly path: string
  /** How often each branch of the decision was taken. */
  readonly b: Readonly<Record<string, readonly number[]>>
  /**
   * The source location of each decision and of its branches. An `if` without an `else` has no location for its second
   * branch.
   */
  readonly branchMap: Readonly<Record<string, { readonly line: number; readonly locations: readonly Location[] }>>
}

interface Location {
  readonly start: { readonly line?: number }
}

const ROOT = join(import.meta.dirname, '../..')
const REPORT_DIR = join(ROOT, '.cache/coverage')

const requestedIds = process.argv.slice(2)
const available = [...patternFolders(), 'pattern-parts']
const unknown = requestedIds.filter((id) => !available.includes(id))
if (unknown.length > 0) {
  console.error(`There is no pattern ${unknown.join(', ')}. Usage: npm run coverage -- [PATTERN…]`)
  process.exit(2)
}
const folders = requestedIds.length > 0 ? requestedIds : available

const files = await measureCoverage()
for (const folder of folders) {
  const inFolder = files.filter(({ path }) => folderOf(path) === folder)
  printTotal(folder, inFolder)
  if (requestedIds.length > 0) for (const file of inFolder) printUncoveredLines(file)
}
printTotal('total', files)

async function measureCoverage(): Promise<FileCoverage[]> {
  const include = findHandlerFiles()
    .filter((file) => folders.includes(folderOf(file)))
    .map((file) => relative(ROOT, file).replaceAll(sep, '/'))
  // The shared parts are exercised by the tests of every pattern.
  const testFilters = folders.includes('pattern-parts')
    ? ['src/patterns/', 'src/pattern-parts/']
    : folders.map((id) => `src/patterns/${id}/`)
  const vitest = await startVitest(testFilters, {
    root: ROOT,
    watch: false,
    env: { FAULTLINE_EXHAUSTIVE: '1' },
    reporters: ['dot'],
    coverage: {
      enabled: true,
      provider: 'v8',
      include,
      reporter: ['json'],
      reportsDirectory: REPORT_DIR,
      reportOnFailure: true,
    },
  })
  await vitest.close()
  return Object.values(JSON.parse(readFileSync(join(REPORT_DIR, 'coverage-final.json'), 'utf8')))
}

function folderOf(file: string): string {
  const [layer = '', pattern = ''] = relative(SOURCE_DIR, file).split(sep)
  return layer === 'patterns' ? pattern : layer
}

function printTotal(name: string, reports: readonly FileCoverage[]): void {
  const hits = reports.flatMap(({ b }) => Object.values(b).flat())
  const covered = hits.filter((count) => count > 0).length
  const percent = hits.length === 0 ? '–' : `${((100 * covered) / hits.length).toFixed(1)}%`
  console.log(`${name.padEnd(28)}${percent.padStart(7)}  ${covered} of ${hits.length} branches`)
}

function printUncoveredLines({ path, b, branchMap }: FileCoverage): void {
  const lines = Object.entries(branchMap).flatMap(([id, { line, locations }]) =>
    locations.flatMap(({ start }, index) => (b[id]?.[index] ? [] : [start.line ?? line])),
  )
  const sorted = [...new Set(lines)].sort((x, y) => x - y)
  if (sorted.length > 0) console.log(`  ${relative(ROOT, path)}: ${sorted.join(', ')}`)
}
