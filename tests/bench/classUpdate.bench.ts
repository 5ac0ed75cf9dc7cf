// Measures, in the built page, the wall-clock time to open a saved marking of 800 students with an entry each, and then to
// update it. Each newer export is in the reverse order and has one late student. The students share one link, which is
// replayed once and gives the pairing of rows the most to do.
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { median } from 'd3-array'
import { csvFormatRows } from 'd3-dsv'
import { preview } from 'vite'
import { enter, NO_ADJUSTMENT } from '../../src/marking/adjustment.ts'
import { writeMarkingFile } from '../../src/marking/markingFile.ts'
import { markClass } from '../../src/marking/marks.ts'
import { EXPLANATION } from '../../src/marking/points.ts'
import { readClass } from '../../src/marking/reading/classSource.ts'
import { verifyLink } from '../../src/marking/verifyLink.ts'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import type { BenchResult } from './run.ts'

const LINK = 'https://example.edu/#/leader-election?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end'
const ROUNDS = 3
const TIMEOUT_MS = 600_000

type Row = readonly [name: string, email: string, link: string, explanation: string]

const rowOf = (n: number): Row => [`Student ${n}`, `s${n}@example.edu`, LINK, 'Both sides elect a leader.']
const ROWS = Array.from({ length: 800 }, (_, n) => rowOf(n))

const CHANGES: Readonly<Record<string, (row: Row, index: number) => Row[]>> = {
  'nothing else': (row) => [row],
  'every tenth student has sent the form again': (row, index) =>
    index % 10 === 0 ? [row, [row[0], row[1], LINK, 'Neither side hears the other.']] : [row],
  'every name is corrected': ([name, ...others]) => [[`${name} Jr`, ...others]],
  'two students in five have another link': ([name, email, link, why], index) => [
    [name, email, index % 5 < 2 ? link.replace('at+1s', 'at+2s') : link, why],
  ],
}

export async function measure(): Promise<BenchResult> {
  const saved = await writeMarking()
  const server = await preview({ root: join(import.meta.dirname, '../..'), configFile: false, preview: { port: 0 } })
  const executablePath = await findChromium()
  const browser = await chromium.launch({ args: chromiumArgs, ...(executablePath && { executablePath }) })
  const table: object[] = []
  for (const [change, apply] of Object.entries(CHANGES)) {
    const rows = [...ROWS.flatMap(apply), rowOf(ROWS.length)].toReversed()
    const samples: { readonly open: number; readonly update: number }[] = []
    for (let round = 0; round < ROUNDS; round++) {
      const page = await browser.newPage({ locale: 'en', serviceWorkers: 'block' })
      page.setDefaultTimeout(TIMEOUT_MS)
      await page.goto(`${server.resolvedUrls?.local[0]}#/marking`)
      const open = await timeMarking(page, 'Choose a file', saved, ROWS.length)
      samples.push({ open, update: await timeMarking(page, 'Update from a file', writeTable(rows), rows.length) })
      await page.close()
    }
    table.push({
      change,
      'open (ms)': median(samples, ({ open }) => open),
      'update (ms)': median(samples, ({ update }) => update),
      ratio: median(samples, ({ open, update }) => update / open)?.toFixed(2),
    })
  }
  await browser.close()
  await server.close()
  return { name: 'Updating a class of 800, against opening it', table }
}

function writeTable(rows: readonly Row[]): string {
  return csvFormatRows([['Name', 'Email', 'Link', 'Explanation'], ...rows.map((row) => [...row])])
}

async function writeMarking(): Promise<string> {
  const source = { table: { name: 'class.csv', bytes: Buffer.from(writeTable(ROWS)) } }
  const assigned = ['leader-election/two-leaders']
  const { students } = await markClass((await readClass(source)).submissions, {
    assigned,
    startWorkers: () => ({ run: verifyLink, close: () => {} }),
    startGraders: () => ({ run: () => Promise.reject(new Error('The class has no program.')), close: () => {} }),
  })
  const entries = { points: { [EXPLANATION]: '1' } }
  const adjustments = Object.fromEntries(
    students.map((student) => [student.keys[0], enter(NO_ADJUSTMENT, entries, student, new Map([[EXPLANATION, 2]]))]),
  )
  const typedPoints = { [EXPLANATION]: '2' }
  return writeMarkingFile({ source, choice: {}, assigned, typedPoints, missingAsZero: false, adjustments })
}

/** Elements are found by selector, because finding them by role takes long in such a table. */
async function timeMarking(page: Page, button: string, text: string, rowCount: number): Promise<number> {
  const chooser = page.waitForEvent('filechooser')
  await page.locator('button', { hasText: button }).click()
  const start = performance.now()
  await (await chooser).setFiles({ name: 'class', mimeType: 'text/plain', buffer: Buffer.from(text) })
  await page.locator('[role=status]', { hasText: `${rowCount} rows marked` }).waitFor()
  return Math.round(performance.now() - start)
}
