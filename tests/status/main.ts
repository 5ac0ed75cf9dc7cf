// `npm run statuses`: checks the statuses, or lists what another checkout says differently.
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { checkPatterns } from './checkPatterns.ts'
import { openCheckout } from './comparison/checkout.ts'
import { compareWith } from './comparison/compareWith.ts'
import { DESIGNS } from './comparison/drawCases.ts'

function exitWithError({ message }: { readonly message: string }): never {
  console.error(message)
  process.exit(2)
}

const USAGE = 'Usage: npm run statuses -- [PATTERN…] [--runs 24] [--seed 1] [--sentences | --tools | --against FOLDER]'
const OPTIONS = {
  runs: { type: 'string', default: '24' },
  seed: { type: 'string', default: '1' },
  sentences: { type: 'boolean' },
  tools: { type: 'boolean' },
  against: { type: 'string' },
} as const

function readArguments() {
  try {
    return parseArgs({ allowPositionals: true, options: OPTIONS })
  } catch {
    return exitWithError({ message: USAGE })
  }
}

const { positionals, values } = readArguments()
if (values.against === '') exitWithError({ message: USAGE })
const [runs, seed] = [Number(values.runs), Number(values.seed)]
if (![runs, seed].every(Number.isInteger)) exitWithError({ message: '--runs and --seed take whole numbers.' })
const extraIds = values.against === undefined ? [] : [DESIGNS]
for (const id of positionals)
  if (!extraIds.includes(id) && !(await loadPattern(id))) exitWithError({ message: `There is no pattern ${id}.` })
const ids = positionals.length > 0 ? positionals : [...registry.map(({ id }) => id), ...extraIds]

if (values.against === undefined) await checkPatterns(ids, seed, runs, values)
else {
  // npm runs its scripts from the project's root, wherever the command was typed.
  const folder = resolve(process.env.INIT_CWD ?? '.', values.against)
  await compareWith(await openCheckout(folder).catch(exitWithError), ids, seed, runs)
}
