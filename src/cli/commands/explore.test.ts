import { expect, test } from 'vitest'
import { runCommand } from '../testing.ts'

const BULLY = 'explore leader-election --variant bully --claim one-leader --until 2s'
const RAFT = 'explore leader-election --variant raft --claim one-leader-per-term --until 1s'

test('finds a single partition that gives the bully algorithm two leaders, and prints a link that reproduces it', {
  tags: 'long',
}, async () => {
  const { code, out } = await runCommand(`${BULLY} --json`)
  const { found } = JSON.parse(out)
  expect([code, found.promised]).toEqual([0, false])
  expect(found.run.interventions).toEqual([expect.stringMatching(/^partition /)])
  expect(found.run.notes).toEqual([{ at: found.at, text: found.why }])
  expect(await runCommand(['run', found.link, '--expect', 'one-leader=violated'])).toMatchObject({ code: 0, err: '' })

  const french = (await runCommand(BULLY, {}, 'fr')).out
  expect(french).toContain(found.run.interventions[0])
  expect(french).toContain('ces pannes ne respectent pas ses hypothèses')
})

test('reports how many runs found no violation, and suggests what to try next', async () => {
  const { code, out } = await runCommand(`${RAFT} --budget 20 --shard 2/4`)
  expect(code).toBe(0)
  expect(out).toContain('No violation found in 5 runs. A search is not a proof, though.')
  expect(out).toContain('“--set votesOnDisk=off”')
  expect(out).toContain('Another “--seed”')
})

test('tries faults outside the assumptions of the claim only if --all-faults is given', async () => {
  const command = 'explore heartbeat --variant fixed --claim accuracy --until 8s --json'
  const { found, tried } = JSON.parse((await runCommand(`${command} --all-faults`)).out)
  expect(found.promised).toBe(false)
  expect(JSON.parse((await runCommand(`${command} --budget ${tried}`)).out)).toMatchObject({
    found: null,
    promisedIn: tried,
  })
})

test.each([
  ['explore', 'as in “explore leader-election”'],
  ['explore retry', 'the claim to test. Choose from: recovers, no-double-effect'],
  ['explore retry --claim recover', 'recovers'],
  ['explore leader-election --variant raft --claim one-leader', 'Use “--variant bully”'],
  [`${RAFT} --budget 0`, '“--budget” takes a whole number from 1'],
  [`${RAFT} --time soon`, '“--time” takes a duration'],
])('rejects "%s" and explains how to fix the command', async (line, message) => {
  expect(await runCommand(line)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) })
})

const files = {
  'design.json': JSON.stringify({
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 6 },
      { id: 'api', kind: 'service' },
    ],
    connections: [{ from: 'users', to: 'api' }],
    objectives: [{ kind: 'success' }, { kind: 'recovery' }],
  }),
}

test('blames a design for a fault that it must survive, and prints a command that reproduces it', {
  tags: 'long',
}, async () => {
  const { code, out, err } = await runCommand('explore design.json --until 8s --time 1h', files)
  expect(code).toBe(1)
  expect(err).toContain('Use “--claim” for the others: recovery')
  expect(out).toContain('A single fault is enough')
  expect(out).toContain('this is one of its weak points')
  const [, link = ''] = /run "(#\/design.*)"/.exec(out) ?? []
  expect(await runCommand(['run', link, '--expect', 'success=violated'])).toMatchObject({ code: 0 })
})

test.each([
  ['kill', /kill api-\d at/],
  ['all-slow', /slow api-1 .*slow api-2 /s],
])('tries the fault %s on a design that must survive it', { tags: 'long' }, async (fault, lines) => {
  const design = JSON.parse(files['design.json'])
  design.components[1] = { id: 'api', kind: 'service', replicas: 2, timeMs: 600, shape: 'fixed' }
  const file = JSON.stringify({ ...design, mustSurvive: { faults: [fault] } })
  const { code, out } = await runCommand('explore design.json --until 8s --time 1h --json', { 'design.json': file })
  expect([code, out]).toEqual([1, expect.stringMatching(lines)])
})

test('stops when its time has run out, after at least one run', async () => {
  const { code, out } = await runCommand('explore design.json --until 6s --time 1us --json', files)
  expect([code, JSON.parse(out)]).toMatchObject([0, { tried: 1, outOfTime: true, found: null }])
})

test('shows no tick for an objective that no run tested', async () => {
  const { out } = await runCommand('explore design.json --claim recovery --until 6s --budget 2', files)
  expect(out).toMatch(/^– design recovery .*No run tested this objective/s)
})
