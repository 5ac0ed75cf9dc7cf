// Gives the built command large and malformed inputs, each in a process of its own, under a cap of 4 GB of heap and
// 300 s. It reports the process's CPU time and peak memory, threads included, and the ratios of a class of 800 to one of
// 80. The students share one link and one program, which are marked once, so the figures are those of reading.
import { spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildArchive, readArchive } from '../tools/archive.ts'
import { buildWorkbook } from '../tools/workbook.ts'
import type { BenchResult, Options } from './run.ts'

const LINK = 'https://example.edu/#/leader-election?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end'
const VERIFY = ['verify', '--challenge', 'leader-election/two-leaders', '--exercise', 'token-bucket']
const REPORT_USAGE =
  "data:text/javascript,import{writeSync}from'node:fs';process.on('exit',()=>writeSync(3,JSON.stringify(process.resourceUsage())))"

type Input = readonly [name: string, command: readonly string[], build: () => Promise<Uint8Array> | string]

const repeat = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join('')

function buildTable(students: number): string {
  return `Name,Email,Link\n${repeat(students, (n) => `Student ${n},s${n}@example.edu,"${LINK} Both sides elect a leader."\n`)}`
}

/** Each student attaches a ZIP archive of 1 MB, with a program and a PDF. */
async function buildSubmissions(students: number): Promise<Uint8Array> {
  const program = readFileSync('tests/exercises/answers/token-bucket/solution.js')
  const work = await buildArchive({ 'token-bucket.js': program, 'report.pdf': randomBytes(1_000_000) })
  const files = Array.from({ length: students }, (_, n) => [`Student_${n}_assignsubmission_file/work.zip`, work])
  return buildArchive(Object.fromEntries(files), 'store')
}

async function buildStyledWorkbook(): Promise<Uint8Array> {
  const files = await readArchive(
    await buildWorkbook({ Answers: [['Name', 'Link'], ...['Ada', 'Bob', 'Cy'].map((name) => [name, LINK])] }),
  )
  const path = 'xl/worksheets/sheet0.xml'
  const rows = repeat(1_048_572, (index) => {
    const row = index + 5
    return `<row r="${row}"><c r="A${row}" s="1"/><c r="B${row}" s="1"/><c r="C${row}" s="1"/></row>`
  })
  return buildArchive({
    ...files,
    [path]: String(files[path]).replace('</sheetData>', `${rows}$&`),
  })
}

const INPUTS: readonly Input[] = [
  ['a table of 80 students', VERIFY, () => buildTable(80)],
  ['a table of 800 students', VERIFY, () => buildTable(800)],
  ['an archive of 80 students', VERIFY, () => buildSubmissions(80)],
  ['an archive of 800 students', VERIFY, () => buildSubmissions(800)],
  ['a workbook styled down to its last row', VERIFY, buildStyledWorkbook],
  ['a table of 200 MB', VERIFY, () => buildTable(1_200_000)],
  ['a table of 49 MB', VERIFY, () => buildTable(290_000)],
  ['a line of 200 MB', VERIFY, () => 'a'.repeat(200_000_000)],
  ['a line of 49 MB', VERIFY, () => 'a'.repeat(49_000_000)],
  ['JSON with 100,000 nested brackets', ['import'], () => `{"faultlineDesign":1,"components":${'['.repeat(100_000)}`],
  ['YAML with 100,000 nested brackets', ['import'], () => `services:\n  a: ${'['.repeat(100_000)}`],
  [
    'YAML anchors that expand',
    ['import'],
    () => `a0: &a0 [x]\n${repeat(12, (n) => `a${n + 1}: &a${n + 1} [${`*a${n},`.repeat(9)}]\n`)}services:\n  a: *a12\n`,
  ],
  [
    'a YAML map of 60,000 keys',
    ['import'],
    () => `services:\n  a:\n    image: a\nx:\n${repeat(60_000, (n) => `  k${n}: 1\n`)}`,
  ],
  ['a Mermaid line of 900 kB', ['import'], () => `flowchart LR\n  ${'a '.repeat(450_000)}\n`],
]

export async function measure({ against }: Options): Promise<BenchResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-inputs-'))
  const path = join(folder, 'input')
  const checkouts = against ? ['.', against] : ['.']
  const rows = await Array.fromAsync(INPUTS, async ([input, command, build]) => {
    writeFileSync(path, await build())
    return checkouts.map((checkout) => ({ input, checkout, ...runCapped(checkout, [...command, path]) }))
  })
  const table = rows.flat()
  rmSync(folder, { recursive: true })
  const ratios = table.flatMap(({ input, checkout, cpuSeconds, peakMb }) => {
    const small = table.find((row) => row.input === input.replace('800', '80') && row.checkout === checkout)
    if (!small || small.input === input) return []
    return {
      input,
      checkout,
      cpu: (cpuSeconds / small.cpuSeconds).toFixed(1),
      memory: (peakMb / small.peakMb).toFixed(1),
    }
  })
  return [
    { name: 'Large and malformed inputs', table },
    { name: '800 students against 80', table: ratios },
  ]
}

/** The figures of a process that reached a cap are NaN. */
function runCapped(checkout: string, args: readonly string[]) {
  const options = ['--max-old-space-size=4096', '--import', REPORT_USAGE]
  const { status, stderr, output } = spawnSync(
    process.execPath,
    [...options, join(checkout, 'lib/faultline.js'), ...args],
    {
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
      timeout: 300_000,
      maxBuffer: Number.POSITIVE_INFINITY,
    },
  )
  // The threads report too, before the process does.
  const usage: NodeJS.ResourceUsage = JSON.parse(output[3]?.match(/\{[^{]*$/)?.[0] ?? '{}')
  return {
    cpuSeconds: Math.round((usage.userCPUTime + usage.systemCPUTime) / 100_000) / 10,
    peakMb: Math.round(usage.maxRSS / 1024),
    outcome: status === 0 ? 'read' : stderr.trim().split('\n').at(-1)?.replaceAll(tmpdir(), '').slice(0, 90),
  }
}
