// The entry point of `npm run -s sim -- …` in the repository.
import { runCli } from './cli.ts'
import { processIo } from './processIo.ts'
import { runToExit } from './runToExit.ts'

await runToExit(runCli(process.argv.slice(2), processIo), processIo)
