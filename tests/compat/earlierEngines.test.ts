// A run of engine 4 or later counts as current until its pattern is corrected, so the others must keep their traces.
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { simulate } from '../../src/api/index.ts'
import { runCommand } from '../../src/cli/testing.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { primer, registry } from '../../src/patterns/registry.ts'
import { CORRECTED_PATTERNS, otherEngineOf } from '../../src/runs/reading/otherEngine.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { createTraceHash } from '../../src/sim/traceHash.ts'
import { drawFaultyRun } from '../tools/faultedRuns.ts'
import state1_10_0 from './browserState/1.10.0.json' with { type: 'json' }
import design from './files/design-run.json' with { type: 'json' }
import engine4 from './traces/engine-4.json' with { type: 'json' }
import engine5 from './traces/engine-5.json' with { type: 'json' }
import engine6 from './traces/engine-6.json' with { type: 'json' }

const { design: sharedCache } = JSON.parse(state1_10_0.localStorage['faultline.design.mymyny320dj3xb'])
const SEEDS = [1, 2, 3, 4, 5, 6]
/** The hashes that each released engine gave. After engine 4, only those of the patterns that it corrected. */
const RELEASED: Readonly<Record<string, Readonly<Record<string, string>>>> = { 4: engine4, 5: engine5, 6: engine6 }
const unchanged = Object.entries(RELEASED).flatMap(([engine, hashes]) =>
  [primer, ...registry]
    .filter(({ id }) => id in hashes && otherEngineOf({ engine, pattern: id }) === null)
    .map(({ id, load }) => ({ id, load, engine, released: hashes[id] })),
)

test.each(Object.entries(CORRECTED_PATTERNS))('the upgrade notes name what engine %s corrected', (engine, ids) => {
  const notes = readFileSync(`${import.meta.dirname}/../../docs/upgrading.md`, 'utf8')
  const section = notes.split(/^#+ /m).find((text) => text.includes(` corrected in engine ${engine}\n`))
  expect(section && [...section.matchAll(/`([a-z-]+)`/g)].map(([, id]) => id)).toEqual(ids)
})

test.each([5, 6])('the patterns that engine %i corrected have its hashes', (engine) => {
  expect(Object.keys(RELEASED[engine] ?? {})).toEqual(CORRECTED_PATTERNS[engine])
})

test.each(unchanged)('$id plays random faults as in engine $engine', { tags: 'long' }, async ({ load, released }) => {
  const pattern = (await load()).default
  const hash = createTraceHash()
  for (const run of SEEDS.map((seed) => drawFaultyRun(pattern, seed))) {
    const { trace, advance } = createSimulation(run, pattern, resolveSettings(pattern, run.variant, {}))
    advance(run.until)
    for (const event of trace) if (!event.type.startsWith('claim.')) hash.add(event)
  }
  const advice = 'If its protocol was corrected, add it to CORRECTED_PATTERNS and to docs/upgrading.md.'
  expect(hash.digest(), advice).toBe(released)
})

describe('a run of another engine', () => {
  test.each([
    ['4', 'a pattern that was never corrected', { pattern: 'paxos' }, null],
    ['5', 'a pattern that was never corrected', { pattern: 'paxos' }, null],
    ['4', 'a design', design, null],
    ['5', 'a design', design, null],
    ['6', 'a design', design, null],
    ['6', 'a pattern that engine 6 corrected', { pattern: 'split-brain' }, null],
    ['4', 'a design with a shared cache', { design: sharedCache }, '4'],
    ['6', 'a design with a shared cache', { design: sharedCache }, '6'],
    ['7', 'a design with a shared cache', { design: sharedCache }, null],
    ['4', 'a pattern that engine 5 corrected', { pattern: 'bloom-filter' }, '4'],
    ['5', 'a pattern that engine 5 corrected', { pattern: 'bloom-filter' }, null],
    ['3', 'a pattern that was never corrected', { pattern: 'paxos' }, '3'],
    ['99', 'a pattern that was never corrected', { pattern: 'paxos' }, '99'],
  ])('engine %s, %s', async (engine, _, input, otherEngine) => {
    const file = { ...input, faultline: 1, engine, until: 100, interventions: [] }
    expect(await simulate(JSON.stringify(file))).toMatchObject({ otherEngine, report: { run: { engine } } })
    for (const command of ['run', 'why']) {
      const { err } = await runCommand([command, 'a.json'], { 'a.json': JSON.stringify(file) })
      expect(err.includes('was made with engine')).toBe(otherEngine !== null)
    }
  })

  test.each(['4', '5', '6'])('still has its hash checked by verify: engine %s', async (engine) => {
    const link = `#/leader-election?engine=${engine}&challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end`
    const file = `Ada ${link} 6fd6dc826def89bf\nBob ${link} 0123456789abcdef`
    const { out } = await runCommand('verify a.txt --json', { 'a.txt': file })
    expect(JSON.parse(out).students).toMatchObject([
      { links: [{ status: 'solved' }] },
      { links: [{ status: 'altered' }] },
    ])
  })
})
