// `npm run bench` runs every *.bench.ts in this folder, or those whose name contains one of the arguments. Each file
// exports either `bench`, a tinybench `Bench` with its tasks, or `measure`, which returns its own tables.
// `--raftscope FOLDER` also measures a copy of RaftScope. `--against FOLDER` also measures another checkout's
// `simulate` or built page. `--pattern ID` restricts a benchmark of many patterns to that one.
import { readdirSync } from 'node:fs'
import { parseArgs } from 'node:util'
import type { Bench } from 'tinybench'

export interface BenchResult {
  readonly name: string
  readonly table: readonly object[]
}

export interface Options {
  readonly raftscope?: string | undefined
  readonly against?: string | undefined
  readonly pattern?: readonly string[] | undefined
}

type BenchFile =
  { readonly bench: Bench } | { readonly measure: (options: Options) => Promise<BenchResult | readonly BenchResult[]> }

const { positionals: filters, values: options } = parseArgs({
  allowPositionals: true,
  options: { raftscope: { type: 'string' }, against: { type: 'string' }, pattern: { type: 'string', multiple: true } },
})
const files = readdirSync(import.meta.dirname)
  .filter(
    (file) => file.endsWith('.bench.ts') && (filters.length === 0 || filters.some((filter) => file.includes(filter))),
  )
  .sort()
if (files.length === 0) console.log('No benchmark matches.')

for (const file of files) {
  for (const { name = file, table } of await runBenchFile(await import(`./${file}`))) {
    console.log(`\n${name}`)
    console.table(table)
  }
}

async function runBenchFile(
  benchFile: BenchFile,
): Promise<readonly { readonly name: string | undefined; readonly table: unknown }[]> {
  if ('measure' in benchFile) return [await benchFile.measure(options)].flat()
  await benchFile.bench.run()
  return [{ name: benchFile.bench.name, table: benchFile.bench.table() }]
}
