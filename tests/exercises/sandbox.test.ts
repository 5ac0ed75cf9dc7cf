// What a learner's program can and cannot do, tested through the public `simulate`.
// @module-tag long
import { describe, expect, test } from 'vitest'
import { simulate } from '../../src/api/simulate.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { readRunFile } from '../../src/runs/files/readRunFile.ts'
import { loadRunnablePattern } from '../../src/runs/runnablePattern.ts'
import type { Run } from '../../src/sim/run.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { traceHash } from '../../src/sim/traceHash.ts'
import { hostilePrograms, onRequest } from './hostilePrograms.ts'

const EXERCISE = { pattern: 'rate-limiter', exercise: 'token-bucket' }

function requestsAt(...times: readonly number[]) {
  return {
    parameters: { requestRate: 0 },
    until: '3s',
    interventions: times.map((ms) => `ask client request at ${ms}ms`),
  }
}

async function logsOf(program: string, setup: object = requestsAt(100, 200)): Promise<string[]> {
  const { trace, limit } = await simulate({ ...EXERCISE, ...setup, program })
  expect(limit).toBeNull()
  return [...trace].flatMap((event) => (event.type === 'note' ? [event.text] : []))
}

test.each(hostilePrograms)('stops $name, and explains why', async ({ program, kind, line, says = '' }) => {
  const { limit } = await simulate({ ...EXERCISE, program })
  expect(limit).toMatchObject({ limit: 'machine', node: 'limiter', problem: { kind } })
  expect(limit?.problem?.text.en).toContain(says)
  if (line) expect(limit?.problem?.line).toBe(line)
})

test('an error keeps what the failed handler had logged', async () => {
  const { limit } = await simulate({ ...EXERCISE, program: onRequest("node.log('seen', { a: 1 }); missing()") })
  expect(limit?.problem?.logs).toEqual(['seen {"a":1}'])
})

describe('a node', () => {
  test('keeps sets, maps and infinities in its memory', async () => {
    const program = `export default {
      memory: { set: new Set([1]), map: new Map([[1, new Set()]]), low: -Infinity },
      on: { request(node) {
        node.set.add(node.set.size + 1)
        node.map.get(1).add(node.set.size)
        console.log(node.set, node.map.get(1), node.low)
      } },
    }`
    expect(await logsOf(program)).toEqual(['[1,2] [2] -Infinity', '[1,2,3] [2,3] -Infinity'])
  })

  test('forgets its module variables and its changes to globals after each event', async () => {
    const program = `let count = 0\n${onRequest('globalThis.seen = (globalThis.seen ?? 0) + 1; node.log(++count, seen)')}`
    expect(await logsOf(program)).toEqual(['1 1', '1 1'])
  })

  test('loses its memory in a crash', async () => {
    const program = 'export default { memory: { starts: 0 }, start(node) { node.log(++node.starts, node.restarted) } }'
    const interventions = ['crash limiter at 1s', 'restart limiter at 2s']
    expect(await logsOf(program, { interventions })).toEqual(['1 false', '1 true'])
  })

  test('loses its timers when its state changes, unless they are about something or started in the same event', async () => {
    const program = `export default {
      memory: { state: 'first' },
      start(node) { node.after(500, 'old'); node.after(600, 'old', 7); node.after(650, 'old', 8) },
      on: {
        request(node) { node.after(1000, 'recent'); node.state = 'second'; node.cancel('old', 8) },
        old(node, { about }) { node.log('old', about) },
        recent(node) { node.log('recent') },
      },
    }`
    expect(await logsOf(program, requestsAt(100))).toEqual(['old 7', 'recent'])
  })

  test('draws random numbers that depend only on the seed', async () => {
    const draw = (seed: number) =>
      logsOf(onRequest('node.log(node.random(), node.random())'), { ...requestsAt(100, 200), seed })
    const numbers = (await draw(1)).join(' ').split(' ').map(Number)
    expect(new Set(numbers.filter((number) => number >= 0 && number < 1)).size).toBe(4)
    expect(await draw(1)).toEqual(await draw(1))
    expect(await draw(1)).not.toEqual(await draw(2))
  })

  test('can define and throw its own errors', async () => {
    const body =
      "class Full extends Error { name = 'Full' }; try { throw new Full() } catch (error) { node.log(error.name) }"
    expect(await logsOf(onRequest(body), requestsAt(100))).toEqual(['Full'])
  })
})

test.each([
  ['a step limit', 'for (;;) node.count++'],
  ['a memory limit', 'for (globalThis.all = []; ; ) all.push(new Array(100000).fill(1))'],
])('after %s, a rewound or edited run equals a fresh one', async (_, runaway) => {
  const program = onRequest(`node.count = (node.count ?? 0) + 1; if (node.count === 3) ${runaway}`)
  const result = await readRunFile(JSON.stringify({ faultline: 1, ...EXERCISE, ...requestsAt(100, 200, 300), program }))
  const { run } = result as { readonly run: Run }
  const play = async (played: Run) => {
    const pattern = (await loadRunnablePattern(played)) as Pattern
    const simulation = createSimulation(played, pattern, resolveSettings(pattern, played.variant, played.parameters))
    simulation.advance(played.until)
    return simulation
  }
  const simulation = await play(run)
  const hash = traceHash(simulation.trace)
  expect(simulation.trace.at(-1)?.type).toBe('limit')
  simulation.rewind(0)
  simulation.advance(run.until)
  expect(traceHash(simulation.trace)).toBe(hash)
  const interventions = run.interventions.slice(1)
  simulation.edit(interventions, run.until)
  simulation.advance(run.until)
  expect(traceHash(simulation.trace)).toBe(traceHash((await play({ ...run, interventions })).trace))
})

test.each([
  [{ exercise: 'token-buckett' }, 'Did you mean “token-bucket”?'],
  [{ exercise: undefined, program: '' }, 'has a “program” but no “exercise”'],
  [{ pattern: 'retry' }, 'only works with the pattern “rate-limiter”'],
  [{ variant: 'leakyBucket' }, 'only works with the variant “tokenBucket”'],
  [{ program: 42 }, 'program'],
  [{ program: ' '.repeat(50_001) }, 'longer than 50000 characters'],
])('rejects a run with invalid exercise fields: case %#', async (fields, message) => {
  await expect(simulate(JSON.stringify({ faultline: 1, ...EXERCISE, ...fields }))).rejects.toThrow(message)
})

test('a link and a file keep the text of a program exactly', async () => {
  const program = '// “café” & 100% — #1\r\nexport default {\t}  \n'
  const { report } = await simulate({ ...EXERCISE, program })
  expect(report.run).toMatchObject({ ...EXERCISE, program })
  expect((await simulate(report.link)).report.run).toEqual(report.run)
})

test('no claim is shown as holding for a program that stops before anything has happened', async () => {
  const { report } = await simulate({ pattern: 'leader-election', exercise: 'raft-election', program: '{' })
  expect(report.events).toBe(1)
  expect(new Set(report.claims.map(({ untested }) => untested))).toEqual(new Set(['notExercised']))
})
