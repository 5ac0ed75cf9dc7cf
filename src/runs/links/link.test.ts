// Links and run files: a written run reads back unchanged, and invalid input is rejected with a message in both
// languages.
import { readFile } from 'node:fs/promises'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { defaultRun, situationRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { parseScript } from '../../sim/interventions/syntax/parse.ts'
import { ENGINE, type Run } from '../../sim/run.ts'
import { readRunFile } from '../files/readRunFile.ts'
import { writeRunFile } from '../files/runFile.ts'
import { checkRun, UNTIL_MAX_US, withoutDefaults } from '../reading/checkRun.ts'
import { deflate } from './deflate.ts'
import { readLink, writeLink } from './link.ts'

const load = async (id: string) => (id === 'toy' ? toyPattern : null)
const baseRun = defaultRun(toyPattern)

function parseLines(text: string): readonly Intervention[] {
  const { interventions, problems } = parseScript(text)
  expect(problems).toEqual([])
  return interventions
}

async function errorOf(text: string): Promise<string> {
  const result = await readLink(text, load)
  if (result.ok) throw new Error(`Expected an error for: ${text.slice(0, 80)}`)
  expect(result.why.fr).not.toBe('')
  expect(result.why.fr).not.toBe(result.why.en)
  return result.why.en
}

const time = fc.oneof(
  fc.integer({ min: 0, max: UNTIL_MAX_US }),
  fc.integer({ min: 0, max: 60 }).map((s) => s * 1e6),
)
const node = fc.constantFrom('n1', 'n2', 'client')
const link = fc.record({
  a: fc.constantFrom('n1', '*'),
  b: fc.constantFrom('n2', '*'),
  way: fc.constantFrom('both', 'one'),
})
const argumentValue = fc.oneof(fc.boolean(), fc.integer(), fc.string({ unit: 'binary' }))
const intervention = fc.oneof(
  fc.record({ kind: fc.constantFrom('diskLose', 'diskCorrupt'), node, at: time }),
  fc.record({ kind: fc.constant('slow'), node, factor: fc.constantFrom(0.5, 4), from: time }),
  fc.record({ kind: fc.constant('drop'), percent: fc.constantFrom(0, 12.5, 100), link, from: time }),
  fc.record({ kind: fc.constant('delay'), byUs: time, link, from: time }),
  fc.record({ kind: fc.constant('partition'), groups: fc.constant([['n1'], ['n2', 'client']]), at: time }),
  fc.record({
    kind: fc.constant('ask'),
    client: fc.constant('client'),
    operation: fc.constant('put'),
    arguments: fc.tuple(fc.tuple(fc.constant('x'), argumentValue)),
    at: time,
  }),
) as fc.Arbitrary<Intervention>

const noteText = fc.oneof(
  fc
    .string({ unit: 'grapheme', minLength: 1, maxLength: 90 })
    .map((text) => text.trim())
    .filter((text) => text !== ''),
  fc.constantFrom('Who leads now?', '5s: later', ': so', 'a & b = c\n“d”', '50%'),
)
const note = fc.oneof(fc.record({ text: noteText }), fc.record({ at: time, text: noteText }))

const run: fc.Arbitrary<Run> = fc
  .record({
    engine: fc.constantFrom(ENGINE, '0.9-beta'),
    pattern: fc.constant('toy'),
    variant: fc.constantFrom('calm', 'eager'),
    parameters: fc.record(
      {
        requestRate: fc.integer({ min: 0, max: 200 }),
        latency: fc.integer({ min: 0, max: 2000 }).map((n) => n / 2),
        polite: fc.boolean(),
        mood: fc.constantFrom('sunny', 'dark'),
      },
      { requiredKeys: [] },
    ),
    seed: fc.integer({ min: 0, max: 0xffff_ffff }),
    until: fc.constant(UNTIL_MAX_US),
    interventions: fc.array(intervention, { maxLength: 60, size: 'max' }),
    notes: fc.array(note, { maxLength: 3 }),
  })
  .map(({ notes, ...fields }) => (notes.length > 0 ? { ...fields, notes } : fields))
  .map((fields) => ({ ...fields, parameters: withoutDefaults(toyPattern, fields) }))

describe('writing and reading back', () => {
  test('writes a readable link for a simple run', async () => {
    const interventions = parseLines('crash n1 at 5s\npartition n1 | n2,client at 6s')
    const parameters = { requestRate: 20, polite: false }
    const link = await writeLink({ ...baseRun, seed: 42, until: 60e6, parameters, interventions }, toyPattern)
    expect(link).toEqual({
      hash: `#/toy?engine=${ENGINE}&variant=calm&seed=42&until=60s&requestRate=20&polite=off&do=crash+n1+at+5s&do=partition+n1+%7C+n2,client+at+6s&end`,
      tooLong: false,
    })
  })

  test('preserves any run in a link', { tags: 'long' }, async () => {
    const forms = { readable: 0, packed: 0 }
    await fc.assert(
      fc.property(run, async (original) => {
        const { hash } = await writeLink(original, toyPattern)
        forms[hash.includes('?z=') ? 'packed' : 'readable'] += 1
        const result = await readLink(hash, load)
        const otherEngine = original.engine === ENGINE ? null : original.engine
        expect(result).toEqual({ ok: true, run: original, otherEngine, atUs: null, card: null })
      }),
    )
    expect(Math.min(forms.readable, forms.packed)).toBeGreaterThan(5)
  })

  test('preserves any run in a file', async () => {
    await fc.assert(
      fc.property(run, async (original) => {
        expect(await readRunFile(writeRunFile(original), load)).toMatchObject({ ok: true, run: original })
      }),
    )
  })

  test('preserves the length of a run to the microsecond', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: UNTIL_MAX_US }), async (until) => {
        const { hash } = await writeLink({ ...baseRun, until }, toyPattern)
        expect(await readLink(hash, load)).toMatchObject({ run: { until } })
        expect(await readRunFile(writeRunFile({ ...baseRun, until }), load)).toMatchObject({ run: { until } })
      }),
    )
  })

  test('compresses a long run, and flags a link that is too long for some programs', async () => {
    const requests = (count: number) =>
      Array.from({ length: count }, (_, i): Intervention => {
        const noise = [1, 2, 3, 4].map((k) => Math.imul(i * 4 + k, 2_654_435_761) >>> 0).map((n) => n.toString(36))
        return { kind: 'ask', client: 'client', operation: 'put', arguments: [['x', noise.join('')]], at: 0 }
      })
    const long = await writeLink({ ...baseRun, interventions: requests(100) }, toyPattern)
    expect(long).toEqual({ hash: expect.stringMatching(/^#\/toy\?z=[\w-]{1500,7900}&end$/), tooLong: false })
    const longer = await writeLink({ ...baseRun, interventions: requests(400) }, toyPattern)
    expect(longer.hash.length).toBeGreaterThan(8000)
    expect(longer.tooLong).toBe(true)
    expect(await readLink(longer.hash, load)).toMatchObject({ ok: true })
  })

  test('reads a full URL like its fragment, and uses defaults for omitted fields', async () => {
    expect(await readLink(' https://example.org/faultline/?embed#/toy?seed=9 ', load)).toEqual({
      ok: true,
      run: { ...baseRun, seed: 9 },
      otherEngine: null,
      atUs: null,
      card: null,
    })
    expect(await readLink('#/toy', load)).toMatchObject({ ok: true, run: baseRun, card: 'toy' })
    expect(await readRunFile('{"faultline":1,"pattern":"toy"}', load)).toMatchObject({ ok: true, run: baseRun })
  })

  test('opens a situation by id, and applies overrides to it', async () => {
    const [first] = toyPattern.situations as readonly [(typeof toyPattern.situations)[number]]
    const run = situationRun(toyPattern, first)
    expect(await readLink(`#/toy?situation=${first.id}`, load)).toMatchObject({ ok: true, run, card: null })
    expect(await readLink(`#/toy?situation=${first.id}&seed=99`, load)).toMatchObject({ run: { ...run, seed: 99 } })
    expect(await readLink('#/toy?situation=none', load)).toMatchObject({
      ok: false,
      why: { en: expect.stringContaining('There is no situation “none”') },
      partial: { run: baseRun },
    })
  })

  test('reads a file that starts with a byte order mark', async () => {
    expect(await readRunFile(`\uFEFF${writeRunFile(baseRun)}`, load)).toMatchObject({ ok: true, run: baseRun })
  })

  test('opens a run from another engine, and reports that engine', async () => {
    expect(await readLink('#/toy?engine=2.0', load)).toMatchObject({
      ok: true,
      otherEngine: '2.0',
      run: { engine: '2.0' },
    })
  })
})

describe('invalid input', () => {
  test.each([
    ['#/tyo', 'There is no pattern “tyo”'],
    ['#/__proto__', 'There is no pattern'],
    ['', 'not a link to a run'],
    ['https://example.org/', 'not a link to a run'],
    ['#/', 'not a link to a run'],
    ['#/toy?variant=clam', 'Did you mean “calm”?'],
    ['#/toy?requestrate=2', 'There is no parameter “requestrate”. Did you mean “requestRate”?'],
    ['#/toy?do=%3Cimg+src%3Dx%3E', 'Intervention 1, “<img src=x>”: '],
    ['#/toy?sed=2', 'There is no parameter “sed”. Did you mean “seed”?'],
    ['#/toy?varient=calm&seed=2', 'There is no parameter “varient”. Did you mean “variant”?'],
    ['#/toy?xyzzy=2', 'There is no parameter “xyzzy”. Choose from: requestRate, latency'],
    ['#/toy?__proto__=2', 'There is no parameter “__proto__”'],
    ['#/toy?constructor=2', 'There is no parameter “constructor”'],
    ['#/toy?requestRate=201', '201 is out of range for “requestRate”. Use a value from 0 to 200.'],
    ['#/toy?requestRate=-1', '-1 is out of range for “requestRate”. Use a value from 0 to 200.'],
    ['#/toy?requestRate=2.5', 'whole number. Use 2 or 3'],
    ['#/toy?requestRate=1e2', 'not “1e2”'],
    ['#/toy?requestRate=NaN', 'not “NaN”'],
    ['#/toy?requestRate=', 'must be a number from 0 to 200'],
    ['#/toy?polite=maybe', '“maybe” is not a valid value for “polite”. Choose from: on, off.'],
    ['#/toy?mood=grey', '“mood”. Choose from: sunny, dark'],
    ['#/toy?seed=-1', 'The seed must be a whole number from 0 to 4294967295'],
    ['#/toy?seed=1.5', 'The seed must be a whole number from 0 to 4294967295, not “1.5”.'],
    ['#/toy?seed=4294967296', 'The seed must be a whole number'],
    ['#/toy?until=0s', 'must be more than 0s'],
    ['#/toy?until=61min', 'at most 60min'],
    ['#/toy?until=60', '“60s”'],
    ['#/toy?until=soon', 'Expected a duration'],
    ['#/toy?engine=%3Cscript%3E', 'The engine version'],
    ['#/toy?do=crahs+n1+at+1s', 'Intervention 1, “crahs n1 at 1s”: '],
    ['#/toy?do=heal+at+1s&do=crash+n9+at+1s', 'Intervention 2, “crash n9 at 1s”: There is no node “n9” in this run'],
    ['#/toy?do=crash+n1+at+99s', 'but the run ends at 3s'],
    ['#/toy?do=partition+n1%7Cn1+at+1s', '“n1” appears twice'],
    ['#/toy?do=restart+n1+at+1s', '“n1” is running'],
    ['#/toy?seed=1&seed=2', 'This link sets “seed” twice. Remove one of them.'],
    ['#/toy?variant=calm&do=heal+at+1s&variant=calm', 'sets “variant” twice'],
    ['#/toy?until=2s&until=3s', 'sets “until” twice'],
    ['#/toy?engine=1&engine=2', 'sets “engine” twice'],
    ['#/toy?requestRate=2&requestRate=3', 'sets “requestRate” twice'],
    ['#/toy?z=AAAA&z=AAAA', 'sets “z” twice'],
    ['#/toy?z=', 'damaged or incomplete'],
    ['#/toy?z=%00%ff', 'damaged or incomplete'],
  ])('rejects the link %s', async (link, why) => {
    expect(await errorOf(link)).toContain(why)
  })

  test('rejects a link that was cut short', async () => {
    const interventions = parseLines(
      'ask client put x="a rather long value, to make it worth packing" at 1s\n'.repeat(40),
    )
    const { hash } = await writeLink({ ...baseRun, interventions }, toyPattern)
    expect(hash).toContain('?z=')
    for (const changed of [`${hash}&seed=5`, hash.replace('&end', '&seed=5&end')])
      expect(await errorOf(changed)).toContain('“seed” cannot be added')
    expect(await errorOf(hash.slice(0, -1))).toContain('should end with “&end”')
    expect(await readLink(`${hash}&at=1s&utm_source=mail`, load)).toMatchObject({ ok: true, atUs: 1e6 })
    expect(await errorOf(hash.slice(0, -12))).toContain('damaged or incomplete')
  })

  test('rejects a packed run whose pattern differs from the one in the link', async () => {
    expect(await errorOf(`#/toy?z=${await deflate('{"faultline":1,"pattern":"other"}')}`)).toContain('damaged')
  })

  test('rejects a link of 1 MB', async () => {
    const links = [`#/toy?do=${'crash+n1+at+1s&do='.repeat(60_000)}`, '#/'.repeat(500_000)]
    for (const link of links) expect(await errorOf(link)).toContain('too large to open')
  })

  test('rejects a decompression bomb: a small link that unpacks to 50 MB', async () => {
    const bomb = `#/toy?z=${await deflate(`{"faultline":1,"pattern":"toy","variant":"${'x'.repeat(50e6)}"}`)}`
    expect(bomb.length).toBeLessThan(65_536 + 4096)
    expect(await errorOf(bomb)).toContain('too large to open')
  })

  test('rejects more than 500 interventions', async () => {
    expect(await errorOf(`#/toy?${'do=heal+at+1s&'.repeat(501)}`)).toContain('at most 500 faults')
  })

  test.each([
    ['', 'is empty'],
    ['null', 'not a Faultline run file'],
    ['[]', 'not a Faultline run file'],
    ['{"pattern":"toy"}', 'has no format version'],
    ['\u0000\u0001PNG', 'not a Faultline run file'],
    [`${'['.repeat(100_000)}`, 'not a Faultline run file'],
    ['{"faultline":2,"pattern":"toy"}', 'format version “2”'],
    ['{"faultline":"1","pattern":"toy"}', 'invalid format version'],
    ['{"faultline":1.5,"pattern":"toy"}', 'invalid format version'],
    ['{"faultline":0,"pattern":"toy"}', 'invalid format version'],
    ['{"faultline":1}', 'The “pattern” field'],
    ['{"faultline":1,"pattern":["toy"]}', 'The “pattern” field'],
    ['{"faultline":1,"pattern":"toy","sede":4}', 'Did you mean “seed”?'],
    ['{"faultline":1,"pattern":"toy","__proto__":{"polluted":1}}', 'no field “__proto__”'],
    ['{"faultline":1,"pattern":"toy","seed":"4"}', 'The seed must be a whole number'],
    ['{"faultline":1,"pattern":"toy","seed":1e999}', 'The seed must be a whole number'],
    ['{"faultline":1,"pattern":"toy","until":null}', 'must be more than 0s'],
    ['{"faultline":1,"pattern":"toy","variant":3}', 'The “variant” field'],
    ['{"faultline":1,"pattern":"toy","engine":{}}', 'The engine version'],
    ['{"faultline":1,"pattern":"toy","parameters":[1]}', 'names and values'],
    ['{"faultline":1,"pattern":"toy","parameters":{"latency":{"toString":1}}}', 'The parameter “latency”'],
    ['{"faultline":1,"pattern":"toy","parameters":{"__proto__":3}}', 'There is no parameter “__proto__”'],
    ['{"faultline":1,"pattern":"toy","parameters":{"polite":"yes"}}', '“polite”. Choose from: on, off'],
    ['{"faultline":1,"pattern":"toy","interventions":"crash n1 at 1s"}', 'a list of strings'],
    ['{"faultline":1,"pattern":"toy","interventions":[null]}', 'a list of strings'],
    ['{"faultline":1,"pattern":"toy","notes":[{"text":""}]}', 'The “notes” field'],
    ['{"faultline":1,"pattern":"toy","compare":"polite off"}', 'The “compare”'],
    ['{"faultline":1,"pattern":"toy","seed":1,\n"seed":2}', 'Line 2 of this file repeats the field “seed”'],
    ['{"faultline":1,\n"pattern" "toy"}', 'Line 2 of this file has a JSON syntax error at “"toy"}”'],
    ['{"faultline":1,\n"pattern": "to', 'on line 2 is never closed'],
    ['{"faultline":1,"pattern":"toy","interventions":["crash"]}', 'Intervention 1, “crash”: '],
  ])('rejects the file %.60s', async (file, why) => {
    const result = await readRunFile(file, load)
    expect(result).toMatchObject({
      ok: false,
      why: { en: expect.stringContaining(why), fr: expect.stringMatching(/\p{L}/u) },
    })
    expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false)
  })

  test('rejects a file of 2 MB', async () => {
    const file = `{"faultline":1,"pattern":"toy","interventions":[${'"",'.repeat(700_000)}""]}`
    const result = await readRunFile(file, load)
    expect(result).toMatchObject({ ok: false, why: { en: expect.stringContaining('too large') } })
  })

  test('reports a pattern that cannot be downloaded', async () => {
    const offline = () => Promise.reject(new Error('offline'))
    expect(await readLink('#/toy', offline)).toMatchObject({
      ok: false,
      why: { en: expect.stringContaining('could not be loaded') },
    })
  })

  test('never throws, and accepts only valid runs, whatever the text', async () => {
    const piece = fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.constantFrom('#/toy?', 'do=', 'z=', '&', '%', 'seed=', '1', '{', '"'),
    )
    await fc.assert(
      fc.property(
        fc.array(piece, { maxLength: 12 }),
        fc.constantFrom('', '#/toy?', '#/toy?z='),
        async (pieces, start) => {
          const text = start + pieces.join('')
          for (const result of [await readLink(text, load), await readRunFile(text, load)])
            if (result.ok) expect(checkRun(result.run, toyPattern)).toEqual([])
        },
      ),
      { numRuns: 500 },
    )
  })
})

test('the published schema lists exactly the fields of a run file, and marks the required ones', async () => {
  const schema = JSON.parse(await readFile('public/run.schema.json', 'utf8'))
  const run = { ...baseRun, interventions: parseLines('heal at 1s'), notes: [{ text: 'Look' }] }
  const file = JSON.parse(
    writeRunFile(
      { ...run, challenge: 'any', exercise: 'any', program: '', design: { faultlineDesign: 1 } },
      { parameters: { polite: false } },
    ),
  )
  expect(Object.keys(schema.properties).sort()).toEqual(Object.keys(file).sort())
  expect(schema.required).toEqual(['faultline'])
  expect(schema.anyOf).toEqual([{ required: ['pattern'] }, { required: ['design'] }])
  expect(schema.additionalProperties).toBe(false)
  expect(schema.properties.seed.maximum).toBe(0xffff_ffff)
  expect(schema.properties.until.maximum).toBe(UNTIL_MAX_US / 1000)
})

describe('the initial playhead time of a link (its “at” parameter)', () => {
  test.each([
    ['readable', 0],
    ['packed', 200],
  ])('is read back separately from the run in a %s link', async (_, count) => {
    const interventions = Array.from({ length: count }, (_item, at) => ({ kind: 'heal', at }) as const)
    const run = { ...defaultRun(toyPattern), interventions }
    const { hash } = await writeLink(run, toyPattern, { atUs: 2_500_000 })

    expect(hash).toMatch(/&at=2\.5s&end$/)
    expect(await readLink(hash, load)).toMatchObject({ ok: true, run, atUs: 2_500_000 })
  })

  test.each([['#/toy?at='], ['#/toy?at=-1s'], ['#/toy?at=2.5'], ['#/toy?at=noon'], ['#/toy?at=1s+2s']])(
    'is rejected if invalid, but the run is still offered: %s',
    async (link) => {
      expect(await readLink(link, load)).toMatchObject({ ok: false, partial: { run: baseRun, leftOut: [] } })
    },
  )
})

test('rejects a run with custom programs, in a file or a link, and never offers it without them', async () => {
  const file = { ...JSON.parse(writeRunFile(baseRun)), programs: { greeter: 'export default {}' } }
  const reason = 'This run contains custom node programs (“programs”), which this version'
  expect(await readRunFile(JSON.stringify(file), load)).toMatchObject({
    ok: false,
    why: { en: expect.stringContaining(reason) },
  })
  const packed = await deflate(JSON.stringify(file))
  for (const query of [`z=${packed}`, 'seed=7&programs.greeter=x', 'programs=x']) {
    const result = await readLink(`#/toy?${query}&end`, load)
    expect(result).toMatchObject({ ok: false, why: { en: expect.stringContaining(reason) } })
    expect(result).not.toHaveProperty('partial')
  }
})

test.each([
  ['readable', baseRun, 'seed='],
  [
    'packed',
    { ...baseRun, notes: [{ text: 'x'.repeat(450) }, { text: 'y'.repeat(450) }, { text: 'é'.repeat(450) }] },
    '?z=',
  ],
])('a %s link can name a claim to explain', async (_, run, form) => {
  const { hash } = await writeLink(run, toyPattern, { explainedClaim: 'some-claim' })
  expect(hash).toContain(form)
  expect(await readLink(hash, load)).toMatchObject({ ok: true, explainedClaim: 'some-claim' })
})
