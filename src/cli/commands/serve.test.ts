import { expect, test } from 'vitest'
import { runCommand } from '../testing.ts'
import { servePage } from './serve.ts'

const ZIP_USAGE = '“--zip” takes the name of a ZIP file and no other option, as in “--zip faultline-site.zip”.'

test.each([
  [['--prot', '80'], 'There is no option “--prot”. Did you mean “--port”?'],
  [['--port', '80000'], '“--port” takes a whole number from 1 to 65535, not “80000”.'],
  [
    ['--host', '10.0.0.1'],
    'Unexpected argument “10.0.0.1”. Remove it or, if it is a command, put it before the options.',
  ],
  [['--zip', 'notes.txt'], ZIP_USAGE],
  [['--zip', 'site.zip', '--host'], ZIP_USAGE],
  [
    ['8080'],
    'There is no command “8080”. Choose from: list, run, why, check, explore, weak-points, draw, import, verify, exercises, grade.',
  ],
])('rejects the arguments %j and explains why', async (args, message) => {
  const { code, err } = await runCommand(args, {}, 'en', (rest, io) => servePage(rest, io, '/nowhere'))
  expect([code, err]).toEqual([2, `${message}\n`])
})
