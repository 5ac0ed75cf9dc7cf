// `npm run soak` runs every pattern, or the named ones, for an hour of virtual time under random faults. Without
// `--variant` or `--all-variants`, the seed selects the variant: seeds 1, 2, 3… cycle through them.
import { mkdirSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { loadPattern, unknownPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { writeRunFile } from '../../src/runs/files/runFile.ts'
import { type SoakResult, soak } from './soak.ts'

const OUTPUT_DIR = '.cache/soak'

const { ids, variant: requestedVariant, allVariants, seed, minutes } = readArguments()
const patterns = await Promise.all(
  ids.map(async (id) => (await loadPattern(id)) ?? exitWithError(unknownPattern(id).en)),
)
const targets = patterns.flatMap((pattern) => {
  const variants = pattern.variants.map(({ id }) => id)
  if (allVariants) return variants.map((variant) => ({ pattern, variant }))
  const variant = requestedVariant ?? (variants[(seed - 1) % variants.length] as string)
  if (!variants.includes(variant))
    exitWithError(`${pattern.card.id} has no variant ${variant}; it has ${variants.join(', ')}.`)
  return [{ pattern, variant }]
})

let failed = 0
printRow('', 'fault lines', 'events', 'MB retained', 'CPU seconds', 'slowdown')
for (const { pattern, variant } of targets) {
  const result = soak(pattern, variant, seed, minutes)
  const { run, events, megabytes, seconds, slowdown, failures } = result
  const costs = [megabytes, seconds, slowdown].map((cost) => cost.toFixed(1))
  printRow(`${run.pattern} ${variant}`, run.interventions.length, events, ...costs)
  if (failures.length === 0) continue
  failed += 1
  printFailures(result)
}
console.log(`\n${targets.length - failed} passed, ${failed} failed: ${minutes} min of virtual time each, seed ${seed}.`)
process.exitCode = failed > 0 ? 1 : 0

function printRow(name: string, ...cells: readonly (string | number)[]): void {
  console.log(name.padEnd(44) + cells.map((cell) => String(cell).padStart(13)).join(''))
}

function printFailures({ run, failures }: SoakResult): void {
  const file = `${OUTPUT_DIR}/${run.pattern}-${run.variant}-${seed}.json`
  mkdirSync(OUTPUT_DIR, { recursive: true })
  writeFileSync(file, writeRunFile(run))
  for (const failure of failures) console.log(`  FAILED: ${failure}`)
  console.log(`  repeat:  npm run soak -- ${run.pattern} --variant ${run.variant} --seed ${seed} --minutes ${minutes}`)
  console.log(`  inspect: npm run -s sim -- run ${file}`)
}

function readArguments() {
  try {
    const { positionals, values } = parseArgs({
      allowPositionals: true,
      options: {
        variant: { type: 'string' },
        'all-variants': { type: 'boolean' },
        seed: { type: 'string' },
        minutes: { type: 'string' },
      },
    })
    if (values.variant && values['all-variants']) exitWithError('Use either --variant or --all-variants, not both.')
    return {
      ids: positionals.length > 0 ? positionals : registry.map(({ id }) => id),
      variant: values.variant,
      allVariants: values['all-variants'],
      seed: parseInteger('seed', values.seed ?? '1', 0xffff_ffff),
      minutes: parseInteger('minutes', values.minutes ?? '60', 60),
    }
  } catch {
    return exitWithError('Usage: npm run soak -- [pattern…] [--variant V | --all-variants] [--seed N] [--minutes N]')
  }
}

function parseInteger(option: string, text: string, max: number): number {
  const number = Number(text)
  return Number.isInteger(number) && number >= 1 && number <= max
    ? number
    : exitWithError(`--${option} takes a whole number from 1 to ${max}.`)
}

function exitWithError(message: string): never {
  console.error(message)
  process.exit(2)
}
