// Tests the output and exit codes of the commands, called in process. main.test.ts tests them as a child process.
import { describe, expect, test } from 'vitest'
import { loadPattern } from '../patterns/loadPattern.ts'
import { ENGINE } from '../sim/run.ts'
import { runCommand } from './testing.ts'

const lines = (text: string) => text.split('\n').filter((line) => line !== '')

test('--version prints the versions of the package and the engine', async () => {
  const { code, out } = await runCommand('--version')
  expect(code).toBe(0)
  expect(out).toMatch(new RegExp(`^faultline \\d+\\.\\d+\\.\\d+ \\(engine ${ENGINE}\\)\\n$`))
})

describe('list', () => {
  test('lists every pattern with its variants, parameters and claims', { tags: 'long' }, async () => {
    const { code, out } = await runCommand('list')
    expect(code).toBe(0)
    for (const word of ['circuit-breaker', 'rate', 'failureRateThreshold', 'recovers']) expect(out).toContain(word)
  })

  test('gives the ids of the tasks, apart from the challenges', { tags: 'long' }, async () => {
    const { tasks = [], challenges = [] } = (await loadPattern('quorum-store')) ?? {}
    const idsOf = (items: readonly { id: string }[]) => items.map(({ id }) => ({ id }))
    const listed: { id: string }[] = JSON.parse((await runCommand('list --json')).out)
    expect(listed.find(({ id }) => id === 'quorum-store')).toMatchObject({
      tasks: idsOf(tasks),
      challenges: idsOf(challenges),
    })
    expect((await runCommand('list')).out).toMatch(new RegExp(`Tasks\\n +${tasks[0]?.id} `))
  })

  test('prints JSON with --json', async () => {
    const { out } = await runCommand('list --json')
    expect(JSON.parse(out)).toContainEqual(
      expect.objectContaining({
        id: 'circuit-breaker',
        title: { en: 'Circuit breaker', fr: 'Circuit breaker (disjoncteur)' },
        variants: expect.arrayContaining([expect.objectContaining({ id: 'rate' })]),
        parameters: expect.arrayContaining([
          expect.objectContaining({ id: 'failureRateThreshold', kind: 'number', min: expect.any(Number), default: 50 }),
        ]),
        claims: expect.arrayContaining([expect.objectContaining({ id: 'recovers', kind: 'liveness' })]),
      }),
    )
  })
})

describe('run --json', () => {
  test('prints one object with the documented fields', async () => {
    const { code, out, err } = await runCommand([
      ...'run circuit-breaker --variant rate --seed 7 --until 20s --json --set requestRate=20 --set breaker=on'.split(
        ' ',
      ),
      '--do',
      'fail 100% at service from 5s to 10s',
      '--do',
      'ask client request at 1s',
    ])
    expect([code, err]).toEqual([0, ''])
    expect(lines(out)).toHaveLength(1)
    const report = JSON.parse(out)
    expect(Object.keys(report)).toEqual([
      'run',
      'engine',
      'traceHash',
      'events',
      'until',
      'nodes',
      'messages',
      'operations',
      'claims',
      'metrics',
      'link',
    ])
    expect(report.run).toEqual({
      faultline: 1,
      engine: ENGINE,
      pattern: 'circuit-breaker',
      variant: 'rate',
      parameters: { requestRate: 20 },
      seed: 7,
      until: 20_000,
      interventions: ['fail 100% at service from 5s to 10s', 'ask client request at 1s'],
    })
    expect(report).toMatchObject({ engine: ENGINE, until: 20_000, traceHash: expect.stringMatching(/^[0-9a-f]{16}$/) })
    expect(report.nodes.breaker).toMatchObject({ role: 'breaker', state: expect.any(String) })
    const { sent, delivered, dropped } = report.messages.request
    expect(sent).toBeGreaterThan(100)
    expect(sent).toBeGreaterThanOrEqual(delivered + dropped)
    const { invoked, ok, fail, unknown } = report.operations
    expect(invoked).toBeGreaterThan(300)
    expect(ok + fail + unknown).toBe(invoked)
    expect(report.claims).toContainEqual({ id: 'recovers', kind: 'liveness', promised: true, verdict: 'held' })
    expect(Object.values(report.metrics).every((value) => value === null || typeof value === 'number')).toBe(true)
    expect(report.link).toMatch(/^#\/circuit-breaker\?/)
  })

  test('prints the same report again when given its own link or run file', async () => {
    const first = await runCommand([
      ...'run circuit-breaker --seed 7 --until 9s --json --do'.split(' '),
      'crash service at 2s',
    ])
    const { link, run } = JSON.parse(first.out)
    const byLink = await runCommand(['run', `https://example.org/faultline/${link}`, '--json'])
    const byFile = await runCommand('run ./saved.json --json', { './saved.json': JSON.stringify(run) })
    expect(byLink.out).toBe(first.out)
    expect(byFile.out).toBe(first.out)
  })

  test.each(['', ' --set readRepair=blocking'])(
    'preserves the engine version and parameters of a link from engine 2%s',
    async (set) => {
      const { out } = await runCommand(
        `run #/quorum-store?engine=2&variant=cassandra&requestRate=6&until=5s --json${set}`,
      )
      const { run, traceHash } = JSON.parse(out)
      expect(run).toMatchObject({ engine: '2' })
      expect(run.parameters).toEqual({ requestRate: 6, ...(set && { readRepair: 'blocking' }) })
      const replayed = await runCommand('run ./saved.json --json', { './saved.json': JSON.stringify(run) })
      expect(JSON.parse(replayed.out)).toMatchObject({ run, traceHash, engine: ENGINE })
    },
  )

  test('applies command-line options on top of a run file', async () => {
    const file = JSON.stringify({
      faultline: 1,
      pattern: 'circuit-breaker',
      seed: 3,
      interventions: ['crash service at 2s'],
    })
    const words = [
      'run',
      'a.json',
      '--seed',
      '4',
      '--until',
      '9s',
      '--script',
      'more.txt',
      '--do',
      'crash client at 4s',
      '--json',
    ]
    const { out } = await runCommand(words, { 'a.json': file, 'more.txt': '# later\nrestart service at 3s\n' })
    expect(JSON.parse(out).run).toMatchObject({
      seed: 4,
      until: 9000,
      interventions: ['crash service at 2s', 'restart service at 3s', 'crash client at 4s'],
    })
  })

  test('reports a violation with its time and evidence, and marks the claim as not promised if its assumptions do not hold', async () => {
    const { code, out } = await runCommand([
      ...'run circuit-breaker --variant rate --until 30s --set breaker=off --json --do'.split(' '),
      'fail 100% at service from 5s to 20s',
    ])
    expect(code).toBe(0)
    const claim = JSON.parse(out).claims.find(({ id }: { id: string }) => id === 'failing-service-shielded')
    expect(claim).toMatchObject({ promised: false, verdict: 'violated' })
    expect(claim.at).toBeGreaterThan(5000)
    expect(claim.evidence.every(Number.isInteger)).toBe(true)
  })
})

describe('a liveness claim is reported as not tested', () => {
  const outageArgs = ['run', 'retry', '--do', 'crash service at 5s']
  const recoversClaim = async (args: readonly string[]) => {
    const { out } = await runCommand([...args, '--json'])
    return JSON.parse(out).claims.find(({ id }: { id: string }) => id === 'recovers')
  }

  test('while a fault is still active', async () => {
    expect(await recoversClaim(outageArgs)).toMatchObject({ promised: true, verdict: 'held', untested: 'stillBroken' })
    expect((await runCommand(outageArgs)).out).toMatch(/– {2}recovers .+ not tested: a fault is still active$/m)
    expect((await runCommand(outageArgs, {}, 'fr')).out).toMatch(
      /– {2}recovers .+ non testée\s: une panne est toujours/,
    )
  })

  test('if the run ends too soon after the last fault', async () => {
    const repairedArgs = [...outageArgs, '--do', 'restart service at 6s', '--until']
    expect(await recoversClaim([...repairedArgs, '7s'])).toMatchObject({ verdict: 'held', untested: 'tooEarly' })
    expect((await runCommand([...repairedArgs, '7s'])).out).toMatch(/– {2}recovers .+ not tested: too soon/)
    expect(await recoversClaim([...repairedArgs, '2min'])).not.toHaveProperty('untested')
  })
})

describe('run', () => {
  const violatingRunArgs = [
    ...'run circuit-breaker --variant rate --until 30s --set breaker=off'.split(' '),
    '--do',
    'fail 100% at service from 5s to 20s',
  ]

  test('exits with 0 if every --expect is met, with 1 for another verdict, and else with 2', async () => {
    const exitCodeWhenExpecting = async (...claims: string[]) =>
      (await runCommand([...violatingRunArgs, ...claims.flatMap((word) => ['--expect', word])])).code
    expect(await exitCodeWhenExpecting('failing-service-shielded=violated')).toBe(0)
    expect(await exitCodeWhenExpecting('failing-service-shielded=held')).toBe(1)
    expect(await exitCodeWhenExpecting('half-open-limits-probes=violated')).toBe(1)
    // Without the breaker, nothing tests the limit on probes.
    expect(await exitCodeWhenExpecting('failing-service-shielded=violated', 'half-open-limits-probes=held')).toBe(2)
    expect(await exitCodeWhenExpecting('failing-service-shielded=held', 'half-open-limits-probes=held')).toBe(1)
    const withBreaker = [...violatingRunArgs.filter((arg) => !/--set|breaker=off/.test(arg)), '--expect']
    expect(await runCommand([...withBreaker, 'half-open-limits-probes=held'])).toMatchObject({ code: 0, err: '' })
    expect((await runCommand([...violatingRunArgs, '--expect', 'failing-service-shielded=held'])).err).toBe(
      'Expected the claim “failing-service-shielded” to be “held”, but its verdict is “violated”.\n',
    )
  })

  test('prints a text summary in English or French', async () => {
    const { out } = await runCommand(violatingRunArgs)
    expect(out).toMatch(/✗ +failing-service-shielded .+ violated at \d+(\.\d{1,6})?s \(not guaranteed in this run\)/)
    expect(out).toMatch(/type +sent +delivered +dropped/)
    expect((await runCommand(violatingRunArgs, {}, 'fr')).out).toMatch(
      /violée à [\d.]+s \(non garantie dans cette exécution\)/,
    )
  })

  test('writes the trace as JSON lines in order, with times in ms', async () => {
    const { out, written } = await runCommand('run circuit-breaker --until 2s --trace trace.jsonl')
    const trace = lines(written['trace.jsonl'] ?? '').map((line) => JSON.parse(line))
    expect(out).toContain(`${trace.length} events`)
    const sent = trace.find(({ type }) => type === 'message.sent')
    expect(Object.keys(sent)).toEqual(['t', 'type', 'id', 'from', 'to', 'message'])
    const times = trace.map(({ t }) => t)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    expect(times.at(-1)).toBeGreaterThan(1000)
    expect(times.at(-1)).toBeLessThanOrEqual(2000)
  })

  test('warns if the link is so long that some programs may truncate it', { tags: 'long' }, async () => {
    const pseudoRandom = (i: number) => (Math.imul(i, 2_654_435_761) >>> 0) % 4_999_999
    const delays = Array.from({ length: 500 }, (_, i) => {
      const delayUs = pseudoRandom(3 * i)
      const from = pseudoRandom(3 * i + 1)
      const durationUs = pseudoRandom(3 * i + 2) + 1
      return `delay +${delayUs}us on * from ${from}us to ${from + durationUs}us`
    })
    const words = 'run circuit-breaker --until 5s --script delays.txt'
    const files = { 'delays.txt': delays.join('\n') }
    const { code, out, err } = await runCommand(words, files)
    expect(code).toBe(0)
    expect(/#\/\S+/.exec(out)?.[0].length).toBeGreaterThan(8000)
    expect(err).toMatch(/^The link is longer than 8,000 characters[^\n]+--json[^\n]+\n$/)
    expect((await runCommand(words, files, 'fr')).err).toMatch(/^Le lien dépasse/)
    expect((await runCommand(`${words} --trace -`, files)).err).toBe('')
  })

  test('reads a file that begins with a byte order mark', async () => {
    const files = {
      'a.json': `\uFEFF${JSON.stringify({ faultline: 1, pattern: 'circuit-breaker', until: 3000 })}`,
      'more.txt': '\uFEFFcrash service at 2s\n',
    }
    const { code, out } = await runCommand('run a.json --script more.txt --json', files)
    expect(code).toBe(0)
    expect(JSON.parse(out).run.interventions).toEqual(['crash service at 2s'])
  })

  test('accepts a second restart of a node whose disk was full during the first restart', async () => {
    const lines = [
      'disk full n3 from 1s to 20s',
      'do n4 startElection at 3s',
      'restart n3 at 5s',
      'do n5 startElection at 6s',
      'restart n3 at 21s',
    ]
    const { code, err } = await runCommand([
      ...'run leader-election --until 30s'.split(' '),
      ...lines.flatMap((line) => ['--do', line]),
    ])
    expect([code, err]).toEqual([0, ''])
  })

  test('writes only the trace to stdout with --trace -', async () => {
    const toFile = await runCommand('run circuit-breaker --until 2s --trace trace.jsonl')
    const toStdout = await runCommand('run circuit-breaker --until 2s --trace -')
    expect(toStdout.out).toBe(toFile.written['trace.jsonl'])
  })
})

describe('check', () => {
  test('reports the result of a claim in a variant as JSON, and runs each claim at least once', {
    tags: 'long',
  }, async () => {
    const { code, out } = await runCommand('check circuit-breaker --runs 1 --seed 5 --json')
    expect(code).toBe(0)
    const report = JSON.parse(out)
    expect(report).toMatchObject({ runs: 1, seed: 5, held: true })
    expect(report.claims).toContainEqual({
      pattern: 'circuit-breaker',
      variant: 'rate',
      id: 'recovers',
      kind: 'liveness',
      runs: expect.any(Number),
      judged: expect.any(Number),
      failures: [],
      overloaded: [],
      disturbed: [],
      notExercised: expect.any(Array),
      undecided: [],
    })
    expect(report.claims.every(({ runs }: { runs: number }) => runs >= 1)).toBe(true)
  })

  test('splits the runs between shards without losing any', { tags: 'long' }, async () => {
    const runCounts = async (...extraArgs: string[]): Promise<number[]> => {
      const { out } = await runCommand([...'check leader-election --runs 5 --until 2s --json'.split(' '), ...extraArgs])
      return JSON.parse(out).claims.map(({ runs }: { runs: number }) => runs)
    }
    const shards = await Promise.all([1, 2, 3].map((index) => runCounts('--shard', `${index}/3`)))
    const sums = shards.reduce((sum, shardCounts) => sum.map((runs, index) => runs + (shardCounts[index] ?? 0)))
    expect(sums).toEqual(await runCounts())
  })

  test('reports in how many runs each claim got a verdict, and which claims only have runs in other shards', async () => {
    const { out } = await runCommand('check timeout --runs 1 --shard 1/40')
    expect(out).toMatch(/^✓ timeout fixed every-request-ends: no violation in 1 run$/m)
    expect(out).toContain('– timeout deadline every-request-ends: checked by other shards\n')
  })
})

describe('bad usage exits with 2 and one line that explains the fix', () => {
  const files = {
    'faults.txt': 'crash service at 2s\n\nrestrt service at 3s\n',
    'not.json': '[]',
    'huge.json': 'x'.repeat(2_000_000),
  }

  test.each([
    ['', 'list, run, why, check'],
    [
      'simulate circuit-breaker',
      'There is no command “simulate”. Choose from: list, run, why, check, explore, weak-points, draw, import, verify, exercises, grade.',
    ],
    ['chek', 'There is no command “chek”. Did you mean “check”?'],
    ['toString', 'There is no command “toString”'],
    ['run', 'Give exactly one pattern'],
    ['run circuit-breaker leader-election', 'Give exactly one pattern'],
    ['run circut-breaker', 'There is no pattern “circut-breaker”. Did you mean “circuit-breaker”?'],
    ['run circuit-breaker --variant rat', 'Did you mean “rate”?'],
    ['run circuit-breaker --set failureRateThresold=50', 'Did you mean “failureRateThreshold”?'],
    [
      'run circuit-breaker --set failureRateThreshold=500',
      '500 is out of range for “failureRateThreshold”. Use a value from 1 to 100%.',
    ],
    ['run circuit-breaker --set breaker=maybe', '“maybe” is not a valid value for “breaker”. Choose from: on, off.'],
    ['run circuit-breaker --set breaker', '“--set” takes name=value'],
    ['run circuit-breaker --seed 1.5', '“--seed” takes a whole number'],
    ['run circuit-breaker --seed', 'needs a value'],
    ['run circuit-breaker --json=yes', 'takes no value'],
    ['run circuit-breaker --seed 1 --seed 2', 'The option “--seed” is given twice. Use it only once.'],
    ['run circuit-breaker --variant rate --variant rate', 'The option “--variant” is given twice'],
    ['run circuit-breaker --set requestRate=1 --set requestRate=2', '“requestRate” is set twice'],
    ['run #/circuit-breaker?seed=1&seed=2', 'This link sets “seed” twice'],
    ['list --json extra', '“list” takes no arguments. Remove “extra”.'],
    ['run circuit-breaker --jsn', 'Did you mean “--json”?'],
    ['run circuit-breaker --until 30', '“30” needs a unit (us, ms, s, min or h). Write “30s”'],
    ['run circuit-breaker --until 2000min', 'at most 60min'],
    ['run circuit-breaker --expect recovers', '--expect recovers=violated'],
    ['run circuit-breaker --expect recovers=held=junk', '--expect recovers=violated'],
    ['run circuit-breaker --expect recover=held', 'Did you mean “recovers”?'],
    ['run circuit-breaker --trace - --json', 'both write to standard output'],
    ['run circuit-breaker --trace /nowhere/t.jsonl', '“/nowhere/t.jsonl” cannot be written (ENOENT)'],
    [
      'run circuit-breaker --script faults.txt',
      'faults.txt, line 3, column 1: “restrt” is not a known command. Did you mean “restart service at 3s”?',
    ],
    ['run circuit-breaker --script none.txt', 'The file “none.txt” cannot be read (ENOENT)'],
    ['run none.json', 'The file “none.json” cannot be read (ENOENT)'],
    ['run not.json', 'not a Faultline run file'],
    ['run huge.json', 'too large'],
    ['run #/circuit-breaker?seed=x', 'seed'],
    ['run #/circuit-breaker?z=AAAA', 'damaged'],
    ['check nothing', 'There is no pattern “nothing”'],
    ['check --runs 0', '“--runs” takes a whole number from 1'],
    ['check --until 30', '“30” needs a unit (us, ms, s, min or h). Write “30s”'],
    ['check --shard 2', '“--shard” takes a shard number and the number of shards, such as “2/4”, not “2”.'],
    ['check --shard 0/4', 'not “0/4”'],
    ['check --shard 5/4', 'not “5/4”'],
  ])('rejects the command line "%s"', async (words, message) => {
    const { code, out, err } = await runCommand(words === '' ? [] : words, files)
    expect([code, out]).toEqual([2, ''])
    expect(err).toContain(message)
    expect(err).toMatch(/^[^\n]+\n$/)
  })

  test.each([
    [['run', 'circuit\nbreaker'], '“circuit␊breaker”'],
    [['run', 'circuit-breaker', '--do', 'crash\u001b[2J\r\nservice at 5s'], '␛'],
    [['run', 'circuit-breaker', '--script', 'a\nb.txt'], 'a␊b.txt, line 1'],
    [['run', 'circuit-breaker', '--set', 'one\u0085two\u2028three\u202e'], '“one�two�three�”'],
  ])('escapes the control characters in %j', async (words, message) => {
    const { code, err } = await runCommand(words, { 'a\nb.txt': 'crsh service at 2s' })
    expect(code).toBe(2)
    expect(err).toContain(message)
    expect(err).toMatch(/^[^\p{Cc}\p{Zl}\p{Zp}\u202e]+\n$/u)
  })

  test.each([
    ['crash n9 at 5s', 'There is no node “n9” in this run'],
    ['crash service at 90s', 'the run ends at 60s'],
    ['partition client,service | client at 5s', '“Client” appears twice'],
    ['fail 60% at breaker from 5s', '“Breaker” cannot be made to return errors. Choose from: service.'],
    ['restart service at 5s', '“Service” is running at 5s'],
    ['crsh service at 5s', 'Did you mean “crash service at 5s”?'],
  ])('rejects --do "%s" in both languages', async (line, message) => {
    const { code, err } = await runCommand(['run', 'circuit-breaker', '--do', line])
    expect(code).toBe(2)
    expect(err).toContain(message)
    const french = await runCommand(['run', 'circuit-breaker', '--do', line], {}, 'fr')
    expect(french.err).not.toBe(err)
  })
})
