import { expect, test } from 'vitest'
import { sim } from './testing.ts'

const BULLY = 'explore leader-election --variant bully --claim one-leader --until 2s'
const RAFT = 'explore leader-election --variant raft --claim one-leader-per-term --until 1s'

test('prints the one line that gives bully two leaders, and a link that shows them', async () => {
  const { code, out } = await sim(`${BULLY} --json`)
  const { found } = JSON.parse(out)
  expect([code, found.promised]).toEqual([0, false])
  expect(found.run.interventions).toEqual([expect.stringMatching(/^partition /)])
  expect(found.run.notes).toEqual([{ at: found.at, text: found.why }])
  expect(await sim(['run', found.link, '--expect', 'one-leader=violated'])).toMatchObject({ code: 0, err: '' })

  const french = (await sim(BULLY, {}, 'fr')).out
  expect(french).toContain(found.run.interventions[0])
  expect(french).toContain('Ces pannes sortent des hypothèses')
})

test('says how many schedules did not break a claim, and what would', async () => {
  const { code, out } = await sim(`${RAFT} --budget 20 --shard 2/4`)
  expect(code).toBe(0)
  expect(out).toContain('Not broken in 5 schedules; the claim was promised in 5.')
  expect(out).toContain('“--set votesOnDisk=off”')
})

test('tries what a claim assumes away only when asked to', async () => {
  const watch = 'explore heartbeat --variant fixed --claim accuracy --until 8s --json'
  const { found, tried } = JSON.parse((await sim(`${watch} --all-faults`)).out)
  expect(found.promised).toBe(false)
  expect(JSON.parse((await sim(`${watch} --budget ${tried}`)).out)).toMatchObject({ found: null, promisedIn: tried })
})

test.each([
  ['explore', 'as in “explore leader-election”'],
  ['explore retry', 'which claim to break: recovers, no-double-effect'],
  ['explore retry --claim recover', 'recovers'],
  ['explore leader-election --variant raft --claim one-leader', 'use “--variant bully”'],
  [`${RAFT} --budget 0`, '“--budget” takes a whole number from 1'],
])('%s is refused with the way on', async (line, says) => {
  expect(await sim(line)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(says) })
})
