// `npm run soak`: every pattern, or those named, for an hour of virtual time under random faults. Unless a variant is named,
// the seed chooses it: seeds 1, 2, 3… go through them in turn.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { unknownPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { writeRunFile } from '../../src/runs/runFile.ts'
import { importBuilt } from '../tools/built.ts'
import type { Soaked } from './soak.ts'

const FOLDER = '.cache/soak'

const { ids, variant: named, seed, minutes } = readArguments()
const { loadPattern, soak } = await importBuilt<typeof import('./soak.ts')>(join(import.meta.dirname, 'soak.ts'))
const patterns = await Promise.all(ids.map(async (id) => (await loadPattern(id)) ?? refuse(unknownPattern(id).en)))
const chosen = patterns.map((pattern) => {
  const variants = pattern.variants.map(({ id }) => id)
  const variant = named ?? (variants[(seed - 1) % variants.length] as string)
  if (!variants.includes(variant))
    refuse(`${pattern.card.id} has no variant ${variant}; it has ${variants.join(', ')}.`)
  return { pattern, variant }
})

let failed = 0
printRow('', 'fault lines', 'events', 'MB retained', 'CPU seconds', 'slowdown')
for (const { pattern, variant } of chosen) {
  const soaked = soak(pattern, variant, seed, minutes)
  const { run, events, megabytes, seconds, slowdown, failures } = soaked
  const costs = [megabytes, seconds, slowdown].map((cost) => cost.toFixed(1))
  printRow(`${run.pattern} ${variant}`, run.interventions.length, events, ...costs)
  if (failures.length === 0) continue
  failed += 1
  printFailures(soaked)
}
console.log(`\n${chosen.length - failed} passed, ${failed} failed: ${minutes} min of virtual time each, seed ${seed}.`)
process.exitCode = failed > 0 ? 1 : 0

function printRow(name: string, ...cells: readonly (string | number)[]): void {
  console.log(name.padEnd(44) + cells.map((cell) => String(cell).padStart(13)).join(''))
}

function printFailures({ run, failures }: Soaked): void {
  const file = `${FOLDER}/${run.pattern}-${run.variant}-${seed}.json`
  mkdirSync(FOLDER, { recursive: true })
  writeFileSync(file, writeRunFile(run))
  for (const failure of failures) console.log(`  FAILED: ${failure}`)
  console.log(`  again:   npm run soak -- ${run.pattern} --variant ${run.variant} --seed ${seed} --minutes ${minutes}`)
  console.log(`  its run: npm run -s sim -- run ${file}`)
}

function readArguments() {
  try {
    const { positionals, values } = parseArgs({
      allowPositionals: true,
      options: { variant: { type: 'string' }, seed: { type: 'string' }, minutes: { type: 'string' } },
    })
    return {
      ids: positionals.length > 0 ? positionals : registry.map(({ id }) => id),
      variant: values.variant,
      seed: wholeNumber('seed', values.seed ?? '1', 0xffff_ffff),
      minutes: wholeNumber('minutes', values.minutes ?? '60', 60),
    }
  } catch {
    return refuse('Usage: npm run soak -- [pattern…] [--variant V] [--seed N] [--minutes N]')
  }
}

function wholeNumber(option: string, text: string, max: number): number {
  const number = Number(text)
  return Number.isInteger(number) && number >= 1 && number <= max
    ? number
    : refuse(`--${option} takes a whole number from 1 to ${max}.`)
}

function refuse(sentence: string): never {
  console.error(sentence)
  process.exit(2)
}
