import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../intervention.ts'
import { ENGINE } from '../../run.ts'
import { parseLine, parseScript } from './parse.ts'
import { printIntervention } from './print.ts'

function parseValid(line: string): Intervention {
  const parsed = parseLine(line)
  if (!parsed.ok) throw new Error(`${line}: ${parsed.problem.why.en}`)
  return parsed.intervention
}

function problemOf(line: string) {
  const parsed = parseLine(line)
  if (parsed.ok) throw new Error(`Expected an error for: ${line}`)
  return parsed.problem
}

const word = fc
  .stringMatching(/^[A-Za-z](-?[A-Za-z0-9_]){0,8}$/)
  .filter((name) => !/^(at|from|for|between|and|by|the|node|message|msg)$/i.test(name))
/** Generates a node id. */
const id = word.map((name) => name.toLowerCase())
const time = fc.oneof(
  fc.integer({ min: 0, max: 1e13 }),
  fc.integer({ min: 0, max: 2_000_000 }),
  fc.integer({ min: 0, max: 60 }).map((s) => s * 1_000_000),
)
const decimal = (low: number, high: number) => fc.integer({ min: low * 1000, max: high * 1000 }).map((n) => n / 1000)
const endpoint = fc.oneof(fc.constant('*'), id)
const link = fc.record({ a: endpoint, b: endpoint, way: fc.constantFrom('both' as const, 'one' as const) })
const value = fc.oneof(
  fc.boolean(),
  fc.integer(),
  fc.double({ noNaN: true, noDefaultInfinity: true }).filter((n) => !Object.is(n, -0)),
  fc.string({ unit: 'binary' }),
  fc.constantFrom(
    'true',
    'True',
    '7',
    '7,5',
    '.5',
    '1,250',
    '-1.5e3',
    'a b',
    '#',
    '',
    '"',
    '\\',
    'x=1',
    'a,',
    '“a”',
    '７',
  ),
)

const atTime = { at: time }
const span = fc.oneof(fc.record({ from: time }), fc.record({ from: time, to: time }))

function withSpan(fields: fc.Arbitrary<object>): fc.Arbitrary<Intervention> {
  return fc.tuple(fields, span).map(([base, times]) => ({ ...base, ...times }) as Intervention)
}

// Generates any intervention that the text form can express.
const anyIntervention: fc.Arbitrary<Intervention> = fc.oneof(
  fc.record({ kind: fc.constantFrom('crash', 'kill', 'restart', 'diskLose', 'diskCorrupt'), node: id, ...atTime }),
  fc.record({
    kind: fc.constant('partition'),
    groups: fc.array(fc.array(id, { minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 4 }),
    ...atTime,
  }),
  fc.record({ kind: fc.constant('heal'), ...atTime }),
  fc.record({ kind: fc.constant('skew'), node: id, byUs: fc.integer({ min: -1e13, max: 1e13 }), ...atTime }),
  fc.record({ kind: fc.constant('dropMessage'), message: fc.integer({ min: 1 }) }),
  fc
    .record({ kind: fc.constant('dropMessage'), message: fc.maxSafeInteger().map((n) => Math.abs(n) + 1), ...atTime })
    .filter(({ message }) => Number.isSafeInteger(message)),
  fc.record({ kind: fc.constant('delayMessage'), message: fc.integer({ min: 1 }), byUs: time, ...atTime }),
  fc.record({
    kind: fc.constant('ask'),
    client: id,
    operation: word,
    arguments: fc.array(fc.tuple(word, value), { maxLength: 4 }),
    ...atTime,
  }),
  fc.record({ kind: fc.constant('do'), node: id, action: word, ...atTime }),
  withSpan(fc.record({ kind: fc.constantFrom('pause', 'diskFull'), node: id })),
  withSpan(fc.record({ kind: fc.constantFrom('slow', 'diskSlow'), node: id, factor: decimal(0.001, 1000) })),
  fc.record({
    kind: fc.constant('slowCall'),
    node: id,
    byUs: time,
    calls: fc.integer({ min: 1, max: 1000 }),
    ...atTime,
  }),
  withSpan(fc.record({ kind: fc.constantFrom('cut', 'reorder'), link })),
  withSpan(fc.record({ kind: fc.constantFrom('drop', 'duplicate'), percent: decimal(0, 100), link })),
  withSpan(fc.record({ kind: fc.constant('delay'), byUs: time, link })),
  withSpan(fc.record({ kind: fc.constant('drift'), node: id, rate: decimal(0.01, 100) })),
  withSpan(fc.record({ kind: fc.constant('fail'), percent: decimal(0, 100), node: id })),
  withSpan(fc.record({ kind: fc.constant('traffic'), factor: decimal(0.001, 1000) })),
  fc.record({
    kind: fc.constant('traffic'),
    first: decimal(0.001, 1000),
    factor: decimal(0.001, 1000),
    from: time,
    to: time,
  }),
) as fc.Arbitrary<Intervention>

// An example of each kind of intervention, in canonical form.
const EXAMPLES: readonly (readonly [string, Intervention])[] = [
  ['crash n1 at 5s', { kind: 'crash', node: 'n1', at: 5_000_000 }],
  ['restart n1 at 8s', { kind: 'restart', node: 'n1', at: 8_000_000 }],
  ['pause n2 from 3s to 6s', { kind: 'pause', node: 'n2', from: 3_000_000, to: 6_000_000 }],
  ['slow n3 x4 from 2s to 9s', { kind: 'slow', node: 'n3', factor: 4, from: 2_000_000, to: 9_000_000 }],
  ['slow n3 +2.2s for 1 call at 2s', { kind: 'slowCall', node: 'n3', byUs: 2_200_000, calls: 1, at: 2_000_000 }],
  [
    'partition n1,n2 | n3,n4,n5 at 5s',
    {
      kind: 'partition',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
      at: 5_000_000,
    },
  ],
  ['heal at 9s', { kind: 'heal', at: 9_000_000 }],
  ['cut n1->n2 from 1s to 3s', { kind: 'cut', link: { a: 'n1', b: 'n2', way: 'one' }, from: 1_000_000, to: 3_000_000 }],
  [
    'drop 20% on n1--n2 from 2s to 8s',
    { kind: 'drop', percent: 20, link: { a: 'n1', b: 'n2', way: 'both' }, from: 2_000_000, to: 8_000_000 },
  ],
  [
    'delay +300ms on * from 2s to 4s',
    { kind: 'delay', byUs: 300_000, link: { a: '*', b: '*', way: 'both' }, from: 2_000_000, to: 4_000_000 },
  ],
  [
    'duplicate 10% on client--n1 from 0s to 9s',
    { kind: 'duplicate', percent: 10, link: { a: 'client', b: 'n1', way: 'both' }, from: 0, to: 9_000_000 },
  ],
  [
    'reorder on n1--n2 from 1s to 5s',
    { kind: 'reorder', link: { a: 'n1', b: 'n2', way: 'both' }, from: 1_000_000, to: 5_000_000 },
  ],
  ['drop message 128', { kind: 'dropMessage', message: 128 }],
  ['delay message 128 +300ms at 2s', { kind: 'delayMessage', message: 128, byUs: 300_000, at: 2_000_000 }],
  ['skew n3 +500ms at 2s', { kind: 'skew', node: 'n3', byUs: 500_000, at: 2_000_000 }],
  ['drift n3 1.2 from 0s', { kind: 'drift', node: 'n3', rate: 1.2, from: 0 }],
  ['disk lose n1 at 4s', { kind: 'diskLose', node: 'n1', at: 4_000_000 }],
  ['disk corrupt n1 at 4s', { kind: 'diskCorrupt', node: 'n1', at: 4_000_000 }],
  ['disk full n1 from 4s to 6s', { kind: 'diskFull', node: 'n1', from: 4_000_000, to: 6_000_000 }],
  ['disk slow n1 x10 from 4s to 6s', { kind: 'diskSlow', node: 'n1', factor: 10, from: 4_000_000, to: 6_000_000 }],
  ['fail 60% at service from 5s to 9s', { kind: 'fail', percent: 60, node: 'service', from: 5_000_000, to: 9_000_000 }],
  ['traffic x5 from 3s to 6s', { kind: 'traffic', factor: 5, from: 3_000_000, to: 6_000_000 }],
  ['traffic x1 to x5 from 10s to 20s', { kind: 'traffic', first: 1, factor: 5, from: 10_000_000, to: 20_000_000 }],
  [
    'ask client put x=7 at 2s',
    { kind: 'ask', client: 'client', operation: 'put', arguments: [['x', 7]], at: 2_000_000 },
  ],
  ['do breaker forceOpen at 5s', { kind: 'do', node: 'breaker', action: 'forceOpen', at: 5_000_000 }],
]

describe('the canonical form', () => {
  test.each(EXAMPLES)('parses and prints %s', (line, intervention) => {
    expect(parseValid(line)).toEqual(intervention)
    expect(printIntervention(intervention)).toBe(line)
  })

  test('every intervention prints as a line that every engine version parses back to the same value', async () => {
    await fc.assert(
      fc.property(anyIntervention, (intervention) => {
        const line = printIntervention(intervention)
        for (const engine of ['1', '2', ENGINE]) expect(parseLine(line, engine)).toEqual({ ok: true, intervention })
      }),
      { numRuns: 3000 },
    )
  })

  test('printing a parsed line and parsing it again changes nothing', async () => {
    const words = fc.constantFrom(...'crash n1 n2 at from to for 5s 1.5s 50ms on * n1--n2 x4 20% | , drop'.split(' '))
    await fc.assert(
      fc.property(fc.array(words, { maxLength: 9 }), (line) => {
        const parsed = parseLine(line.join(' '))
        if (parsed.ok) expect(parseValid(printIntervention(parsed.intervention))).toEqual(parsed.intervention)
      }),
      { numRuns: 5000 },
    )
  })
})

describe('alternative spellings', () => {
  test.each([
    ['  CRASH n1 At 5S  # the leader', 'crash n1 at 5s'],
    ['crash Client at 5s', 'crash client at 5s'],
    ['crash bffPhone at 5s', 'crash bffPhone at 5s'],
    ['crash n1 at 0.05 s', 'crash n1 at 50ms'],
    ['crash n1 at 2min', 'crash n1 at 120s'],
    ['crash n1 at 1500ms', 'crash n1 at 1.5s'],
    ['crash n1 at 250µs', 'crash n1 at 250us'],
    ['crash n1 at 1.0000004s', 'crash n1 at 1s'],
    ['crash n-1 at 1234567us', 'crash n-1 at 1.234567s'],
    ['pause n2 from 3s for 500ms', 'pause n2 from 3s to 3.5s'],
    ['pause n2 at 3s for 500ms', 'pause n2 from 3s to 3.5s'],
    ['pause n2 from 3s', 'pause n2 from 3s'],
    ['slow n1 ×2.5 from 0s', 'slow n1 x2.5 from 0s'],
    ['slow n1 by 2s at 3s', 'slow n1 +2s for 1 call at 3s'],
    ['slow n1 +2s once at 3s', 'slow n1 +2s for 1 call at 3s'],
    ['slow n1 2200ms for one call at 3s', 'slow n1 +2.2s for 1 call at 3s'],
    ['slow n1 +2s for its next call at 3s', 'slow n1 +2s for 1 call at 3s'],
    ['slow n1 +2s for 3 requests, at 3s', 'slow n1 +2s for 3 calls at 3s'],
    ['traffic from x1 to 5x from 3s to 6s', 'traffic x1 to x5 from 3s to 6s'],
    ['traffic rises to x5 from 3s for 3s', 'traffic x1 to x5 from 3s to 6s'],
    ['traffic ×5 → ×1 between 3s and 6s', 'traffic x5 to x1 from 3s to 6s'],
    ['cut n1 → n2 from 1s', 'cut n1->n2 from 1s'],
    ['cut n1—n2 from 1s', 'cut n1--n2 from 1s'],
    ['cut n1–* from 1s', 'cut n1--* from 1s'],
    ['cut *->n1 from 1s', 'cut *->n1 from 1s'],
    ['cut *--* from 1s', 'cut * from 1s'],
    ['drop 12.5 % on a-b--c_d from 1s', 'drop 12.5% on a-b--c_d from 1s'],
    ['drop message 128 at 3s', 'drop message 128 at 3s'],
    ['delay 300ms on * from 2s', 'delay +300ms on * from 2s'],
    ['skew n3 −1.5s at 2s', 'skew n3 -1.5s at 2s'],
    ['partition n1 , n2|n3 | n4 at 5s', 'partition n1,n2 | n3 | n4 at 5s'],
    ['ask client get at 2s', 'ask client get at 2s'],
    ['ask bank transfer from=a to=b amount=10.50 at 2s', 'ask bank transfer from=a to=b amount=10.5 at 2s'],
  ])('accepts %s', (line, canonical) => {
    expect(printIntervention(parseValid(line))).toBe(canonical)
  })

  test('parses values as numbers, booleans or strings', () => {
    const intervention = parseValid('ask c op a=-2.5 b=true c="true" d="7" e=7up f="say \\"hi\\" #1" at=-0 at 1s')
    expect(intervention).toMatchObject({
      arguments: [
        ['a', -2.5],
        ['b', true],
        ['c', 'true'],
        ['d', '7'],
        ['e', '7up'],
        ['f', 'say "hi" #1'],
        ['at', 0],
      ],
    })
  })
})

test('parses values according to the engine version that the run was saved with', () => {
  const line = 'ask client put x=True at 1s'
  const values = ['1', '2', '3'].map((engine) => {
    const parsed = parseLine(line, engine)
    return parsed.ok && parsed.intervention
  })
  expect(values).toMatchObject([
    { arguments: [['x', 'True']] },
    { arguments: [['x', 'True']] },
    { arguments: [['x', true]] },
  ])
})

describe('syntax errors', () => {
  test.each([
    ['crsh n1 at 5s', 0, 4, 'crash n1 at 5s'],
    ['crash n1 att 5s', 9, 3, 'crash n1 at 5s'],
    ['pause n2 at 3s', 9, 2, 'pause n2 from 3s'],
    ['slow n3 4 from 2s', 8, 1, 'slow n3 x4 from 2s'],
    ['drop 20 on n1--n2 from 2s', 5, 2, 'drop 20% on n1--n2 from 2s'],
    ['disk los n1 at 4s', 5, 3, 'disk lose n1 at 4s'],
    ['slow n3 +2s for 1 cal at 2s', 18, 3, 'slow n3 +2s for 1 call at 2s'],
  ])('suggests a correction for %s', (line, column, length, suggestion) => {
    expect(problemOf(line)).toMatchObject({ column, length })
    expect(problemOf(line).suggestions).toEqual([suggestion])
  })

  test.each([
    ['', 0, 'The line is empty'],
    ['explode n1', 0, '“explode” is not a known command'],
    ['crash', 5, 'The line is incomplete: expected a node name. Example: “crash n1 at 5s”.'],
    ['crash at 5s', 6, 'Expected a node name but found “at”'],
    ['crash n1 at 5s 6s', 15, 'Expected the end of the line but found “6s”'],
    ['traffic x1 to x5 from 3s', 17, 'A gradual change in traffic needs an end time'],
    ['slow n1 +2s for 0 calls at 2s', 16, 'out of range'],
    ['crash n1 at 5d', 13, '“d” is not a unit of time'],
    ['crash n1 at -5s', 12, 'out of range'],
    ['crash n1 at 99999999999999999999s', 12, 'out of range'],
    ['crash n1 at 5constructor', 13, 'is not a unit'],
    ['constructor n1 at 5s', 0, 'is not a known command'],
    ['drop 101% on * from 1s', 5, '0% to 100%'],
    ['drop -1% on * from 1s', 5, '0% to 100%'],
    ['slow n1 x0 from 1s', 9, 'from 0.001 to 1000'],
    ['slow n1 x1001 from 1s', 9, 'from 0.001 to 1000'],
    ['drift n1 0 from 1s', 9, '0.01 to 100'],
    ['drop message 1.5', 13, 'whole number'],
    ['drop message 0', 13, 'whole number'],
    ['cut n1 from 1s', 7, '“--” or “->”'],
    ['cut n1--', 8, 'a link'],
    ['partition n1,|n2 at 5s', 13, 'a node name'],
    ['ask client put x 7 at 2s', 15, '“at” or an argument'],
    ['ask client put x= at 2s', 18, 'a value after “=”'],
    ['ask client put x="abc at 2s', 17, 'is not closed'],
    ['ask client at 2s', 11, 'an operation name'],
  ])('locates and explains the error in %s', (line, column, why) => {
    const problem = problemOf(line)
    expect(problem.column).toBe(column)
    expect(problem.why.en).toContain(why)
    expect(problem.why.fr).not.toBe(problem.why.en)
  })

  test('only suggests lines that parse, and never throws', async () => {
    const words = fc.constantFrom(
      ...'crash crsh pause drop 20% 20 0.2 1,250 5s 5 , | n1 n2 n1--n2 -> at att from to for x4 4 ask put x=7 x=1,5 x=“ à de'.split(
        ' ',
      ),
    )
    await fc.assert(
      fc.property(fc.array(words, { maxLength: 9 }), (line) => {
        const parsed = parseLine(line.join(' '))
        for (const suggestion of parsed.ok ? [] : parsed.problem.suggestions) parseValid(suggestion)
      }),
      { numRuns: 5000 },
    )
  })

  test('reports a position inside the line, whatever the text', async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: 'binary', maxLength: 80 }),
        fc.constantFrom('', 'ask c p x="', 'ask c p x=', 'cut ', 'crash n1 at '),
        (text, prefix) => {
          const parsed = parseLine(prefix + text)
          if (!parsed.ok)
            expect(parsed.problem.column + parsed.problem.length).toBeLessThanOrEqual(prefix.length + text.length)
        },
      ),
      { numRuns: 3000 },
    )
  })
})

describe('parsing a script', () => {
  test('keeps the valid lines and reports the others', () => {
    const script = parseScript('# first\ncrash n1 at 5s\r\n\n  crsh n2 at 6s\nheal at 9s # all of it\n')
    expect(script.interventions.map(printIntervention)).toEqual(['crash n1 at 5s', 'heal at 9s'])
    expect(script.problems).toMatchObject([{ line: 3, column: 2, length: 4, suggestions: ['  crash n2 at 6s'] }])
  })

  test.each([
    ['one line of letters', 'a'.repeat(1_000_000)],
    ['one line of digits', `crash n1 at ${'1'.repeat(1_000_000)}s`],
    ['a huge name', `crash ${'n-'.repeat(500_000)} at 5s`],
    ['a huge partition group', `partition ${'n1,'.repeat(300_000)}`],
    ['a huge quoted value', `ask c p x="${'\\"'.repeat(500_000)}`],
    ['a huge unquoted value', `ask c p x=${'a,'.repeat(500_000)}`],
    ['a huge number', `crash n1 at ${'1,000'.repeat(200_000)}s`],
    ['nothing but bullets', '- '.repeat(500_000)],
    ['trailing punctuation', `heal at 1s${' .'.repeat(500_000)}x`],
    ['half a million lines', 'a\n'.repeat(500_000)],
    ['too many valid lines', 'heal at 1s\n'.repeat(90_000)],
  ])('rejects a megabyte of input quickly: %s', (_, text) => {
    const script = parseScript(text)
    expect(script.problems.length).toBeGreaterThan(0)
    expect(script.problems.length).toBeLessThanOrEqual(1_001)
    expect(script.problems.every(({ why }) => why.en.length < 400)).toBe(true)
  })
})

test.each([
  ['-0m30s', '-30s'],
  ['–0s500ms', '-500ms'],
  ['-1m30s', '-90s'],
  ['+0m30s', '+30s'],
])('keeps the sign of the compound time %s', (compound, simple) => {
  expect(parseValid(`skew n1 ${compound} at 1s`)).toEqual(parseValid(`skew n1 ${simple} at 1s`))
})
