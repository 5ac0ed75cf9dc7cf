// The installed `faultline` command, also used by `npm start`. With no command it serves the page. It always runs from
// lib/, next to the built page in dist/.
import { fileURLToPath } from 'node:url'
import { runCli } from './cli.ts'
import { servePage } from './commands/serve.ts'
import { processIo } from './processIo.ts'
import { runToExit } from './runToExit.ts'

const folder = fileURLToPath(new URL('../dist/', import.meta.url))

const command = runCli(process.argv.slice(2), processIo, (args, io) => servePage(args, io, folder))
await runToExit(command, processIo)
