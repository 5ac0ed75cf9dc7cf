import { expect, test, vi } from 'vitest'
import { onRequest } from '../../tests/exercises/hostilePrograms.ts'
import { runCommand } from './testing.ts'

// Without a cache, the trace is simulated again as it is written, like a long one.
vi.mock('../sim/limits.ts', async (original) => ({ ...(await original<object>()), BUFFERED_EVENTS_MAX: 1000 }))

const CRASH = ['leader-election', '--until', '30s', '--do', 'crash n1 at 5s']
const PROGRAM = ['answer.json', '--until', '3s']
const program = onRequest("node.send('client', 'rejected', { call, retryAfter: 1 })")
const FILES = {
  'answer.json': JSON.stringify({ faultline: 1, pattern: 'rate-limiter', exercise: 'token-bucket', program }),
}

/** `screen` is what remains. A progress line stays in it if something is printed before it has been erased. */
async function runOnTerminal(args: readonly string[]) {
  const shown: string[] = []
  let screen = ''
  const print = (text: string) => {
    screen += (shown.at(-1) ?? '') + text
  }
  const { code, written } = await runCommand(args, FILES, 'en', undefined, {
    out: print,
    err: print,
    progress: (text) => void shown.push(text),
    identify: (path) => (path === '/dev/stdout' ? null : path),
    ...(args.includes('/dev/stdout') && {
      async writeFile(_, chunks) {
        for await (const chunk of chunks) print(String(chunk))
        return null
      },
    }),
  })
  print('')
  return { code, written, screen, shown }
}

test.each(
  [
    ['run', ...CRASH],
    ['run', ...CRASH, '--json'],
    ['run', ...CRASH, '--trace', '-'],
    ['run', ...CRASH, '--trace', 'trace.txt'],
    ['run', ...CRASH, '--trace', '/dev/stdout'],
    ['why', ...CRASH],
    ['run', ...PROGRAM],
    ['why', ...PROGRAM],
  ].map((args) => ({ args })),
)('$args shows its progress, and leaves only its usual output', { tags: 'long' }, async ({ args }) => {
  const { code, out, err, written } = await runCommand(args, FILES)
  const { '/dev/stdout': trace = '', ...files } = written
  const { shown, ...result } = await runOnTerminal(args)
  expect(result).toEqual({ code, written: files, screen: trace + out + err })
  expect(shown).toContainEqual(expect.stringMatching(/^Simulation 1: (\d+) \/ \1 s$/))
})

test('the progress line numbers each simulation, since its time starts again', async () => {
  const { shown } = await runOnTerminal(['run', ...CRASH])
  expect(shown[0]).toMatch(/^Simulation 1: \d \/ 30 s$/)
  expect(shown.filter((line) => line.endsWith(' 30 / 30 s'))).toEqual(
    [1, 2, 3].map((count) => `Simulation ${count}: 30 / 30 s`),
  )
})
