// `npm run record` records stories, course plans and runs as videos, or the docs' pictures.
import { setImmediate } from 'node:timers/promises'
import { parseOptions, USAGE } from './options.ts'
import { stopOnSignals } from './stopping.ts'

stopOnSignals()
try {
  const options = parseOptions(process.argv.slice(2))
  if (options.showsHelp) console.log(USAGE)
  // It loads every pattern's card and Playwright, which the help does not need.
  else await (await import('./record.ts')).record(options)
} catch (error) {
  // Ctrl+C also ends the programs that we run. Its handler must come before their failure is reported.
  await setImmediate()
  await setImmediate()
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
