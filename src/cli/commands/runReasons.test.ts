// When a run tests nothing, the report of `run` must give the real reason.
import { describe, expect, test } from 'vitest'
import { runCommand } from '../testing.ts'

async function claimIn(args: readonly string[], claim: string) {
  const { out } = await runCommand(['run', ...args, '--json'])
  return JSON.parse(out).claims.find(({ id }: { id: string }) => id === claim)
}

describe('a run without requests', () => {
  test('says so, and suggests an option that sends one', async () => {
    const { out } = await runCommand(['run', 'paxos'])
    const [, line = ''] = /There were no requests\. To send one, add: --do "(.+)"/.exec(out) ?? []
    expect((await runCommand(['run', 'paxos', '--do', line])).out).toContain('1 sent: 1 succeeded')
    expect((await runCommand(['run', 'paxos'], {}, 'fr')).out).toMatch(/aucune requête\. .+ --do "ask p1 propose/)
  })

  test('suggests nothing if the pattern takes no requests', async () => {
    expect((await runCommand(['run', 'heartbeat', '--until', '1s'])).out).toMatch(/There were no requests\.$/m)
  })
})

test('the count of successes says how many were partial, which JSON does not', async () => {
  const args = ['run', 'api-composition', '--variant', 'parallel', '--do', 'slow reviews x1000 from 2s']
  expect((await runCommand(args)).out).toContain('20 sent: 18 succeeded (15 of them only in part), 0 failed')
  expect((await runCommand(args, {}, 'fr')).out).toContain('18 avec succès (dont 15 en partie seulement)')
  expect(JSON.parse((await runCommand([...args, '--json'])).out).operations).toEqual({
    invoked: 20,
    ok: 18,
    fail: 0,
    unknown: 2,
    open: 2,
  })
})

test('a claim that is expected to hold but is not tested gives 2 and the reason, and the same JSON', async () => {
  const args = [
    'run',
    'leader-election',
    '--json',
    ...['n1', 'n2', 'n3'].flatMap((id) => ['--do', `crash ${id} at 0s`]),
  ]
  const expecting = [...args, '--expect', 'a-leader-emerges=held']
  expect(await runCommand(expecting)).toMatchObject({
    code: 2,
    out: (await runCommand(args)).out,
    err: 'Expected the claim “a-leader-emerges” to hold, but it is not tested: a fault is still active.\n',
  })
  expect((await runCommand(expecting, {}, 'fr')).err).toMatch(
    /reste non testée\s: une panne est toujours en cours\.\n$/,
  )
})

describe('a claim that is not tested, although no fault is active', () => {
  const shortTimeout = ['paxos', '--set', 'timeout=10', '--do', 'ask p1 propose at 1s']

  test('is followed by its reason', async () => {
    expect((await runCommand(['run', ...shortTimeout])).out).toMatch(
      /– {2}termination .+ not tested\. The proposer’s timeout is too short/,
    )
    expect((await runCommand(['run', ...shortTimeout, '--expect', 'termination=held'])).err).toMatch(
      /it is not tested\. The proposer’s timeout is too short.+\w\.\n$/,
    )
  })

  test.each([
    ['termination', shortTimeout, 'timeout is too short'],
    ['durable-gets-all', ['publish-subscribe', '--until', '3s', '--do', 'do sub1 leave at 1s'], 'subscriber has left'],
  ])('%s has its reason in JSON', async (claim, args, reason) => {
    expect(await claimIn(args, claim)).toMatchObject({
      verdict: 'held',
      untested: 'notExercised',
      because: { en: expect.stringContaining(reason) },
    })
  })

  test('does not blame the recovery period if no request has followed the fault', async () => {
    const args = ['sharding', '--set', 'requestRate=0', '--do', 'pause shard1 from 1s to 2s', '--until', '2min']
    expect(await claimIn(args, 'requests-succeed')).toMatchObject({ untested: 'notExercised' })
  })
})
