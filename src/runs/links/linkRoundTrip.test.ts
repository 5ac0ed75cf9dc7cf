// Property: every link that Faultline writes reads back as the same run, however it is passed on.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sampleSize } from '../../../tests/tools/level.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { challengeRun, defaultRun, situationRun } from '../../pattern-api/initialRuns.ts'
import type { Parameter } from '../../pattern-api/parameter.ts'
import { appliesToVariant } from '../../pattern-api/settings.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { story as primerStory } from '../../patterns/primer/content/story.ts'
import { primer, registry } from '../../patterns/registry.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { ENGINE, type Note, type ParameterValue, type Run } from '../../sim/run.ts'
import { type Comparison, defaultComparison } from '../comparison.ts'
import { checkRun, withoutDefaults } from '../reading/checkRun.ts'
import { NOTE_TEXT_MAX, NOTES_MAX } from '../reading/notes.ts'
import { type LinkOptions, readLink, writeLink } from './link.ts'
import { writeWalkthroughLink } from './walkthroughLink.ts'

const SITE = 'https://example.edu/faultline/'
const safeLink = (url: string) =>
  `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(url)}&data=05&reserved=0`

/** The ways in which a link's fragment can be transformed between the sender and the recipient. */
const TRANSFORMS: Readonly<Record<string, (hash: string) => string>> = {
  'bare fragment': (hash) => hash,
  'full address': (hash) => SITE + hash,
  'address bar': (hash) => new URL(SITE + hash).hash,
  'in a sentence': (hash) => `See ${SITE}${hash} for R&D=1, or https://example.org/?a=1&b=2...`,
  'line breaks stripped': (hash) => `My answer:${SITE}${hash}The leader crashes.`,
  'Markdown link': (hash) => `[${SITE}${hash}](${SITE}${hash})`,
  'HTML attribute': (hash) => `<a href="${SITE}${hash.replaceAll('&', '&amp;')}">run</a>`,
  'percent-encoded': (hash) => encodeURIComponent(SITE + hash),
  'Outlook Safe Links': (hash) => safeLink(SITE + hash),
  'Safe Links twice': (hash) => safeLink(safeLink(SITE + hash)),
}

/** Strings that look like link syntax, or like the damage that `readLink` repairs. */
const SYNTAX_PIECES = [
  '#/',
  '#/saga',
  `${SITE}#/toy?seed=2&end`,
  'https://example.org/wiki/A#B',
  'http',
  'www.example.org',
  safeLink(`${SITE}#/saga`),
  'https://urldefense.com/v3/__https://example.org/*/saga__;Iw!!x$',
  '%',
  '%3F',
  '%23%2F',
  '%2523',
  '%26end',
  '%20',
  '%C3%A9',
  '&',
  '&end',
  'end',
  '&amp;',
  '&note=',
  '¬e=',
  '\\u0026',
  '?utm_source=x',
  ':~:text=',
  '=',
  '+',
  '_',
  '*',
  '...',
  '…',
  '"',
  "'",
  '\\',
  '(',
  ')',
  '<',
  '>',
  '//',
  '#',
  ' ',
  '\n',
  '\t',
  '\u00A0',
  '\u200B',
  '\u2028',
  '\uD83D',
  '5s: ',
  ': ',
  '1h: ',
  ' at 1s',
  'at',
  'true',
  '1,5',
  '1e3',
]
const text = fc
  .array(
    fc.oneof({ weight: 4, arbitrary: fc.constantFrom(...SYNTAX_PIECES) }, fc.string({ unit: 'binary', maxLength: 4 })),
    {
      maxLength: 4,
    },
  )
  .map((pieces) => pieces.join(''))
const time = fc.integer({ min: 0, max: 3_000_000 })
const noteText = text.map((raw) => raw.trim()).filter((trimmed) => trimmed !== '' && trimmed.length <= NOTE_TEXT_MAX)
const note: fc.Arbitrary<Note> = fc.record(
  // 1e15 µs is too large for a readable link, so it forces the packed form.
  { at: fc.oneof({ weight: 20, arbitrary: time }, fc.constant(1e15)), text: noteText },
  { requiredKeys: ['text'] },
)
// `|| 0` turns -0, which is printed as 0, into 0.
const number = fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => value || 0)
const request = fc
  .tuple(fc.oneof({ weight: 4, arbitrary: text }, number, fc.boolean()), time)
  .map(
    ([value, at]): Intervention => ({ kind: 'ask', client: 'client', operation: 'put', arguments: [['x', value]], at }),
  )
/** Enough interventions to force the packed form. */
const padding = Array.from({ length: 100 }, (_, at): Intervention => ({ kind: 'heal', at }))

const toyRun = fc
  .record({
    latency: fc.double({ min: 0, max: 1000, noNaN: true }),
    requests: fc.array(request, { maxLength: 2 }),
    notes: fc.array(note, { maxLength: 2 }),
    isLong: fc.integer({ min: 0, max: 5 }).map((draw) => draw === 5),
  })
  .map(({ latency, requests, notes, isLong }): Run => {
    const interventions = isLong ? [...requests, ...padding] : requests
    const run = { ...defaultRun(toyPattern), parameters: { latency }, interventions }
    return { ...run, ...(notes.length > 0 && { notes }) }
  })

const linkOptions: fc.Arbitrary<LinkOptions> = fc.record({
  atUs: fc.option(time),
  comparison: fc.constantFrom<Comparison | null>(
    null,
    { parameters: { polite: false } },
    { variant: 'eager', parameters: {} },
  ),
})

async function expectRoundTrip(
  run: Run,
  pattern: Pattern,
  options: LinkOptions = {},
  transforms = TRANSFORMS,
): Promise<string> {
  const { hash } = await writeLink(run, pattern, options)
  for (const [transformName, transform] of Object.entries(transforms))
    expect(await readLink(transform(hash), async () => pattern), `${transformName}: ${hash.slice(0, 2000)}`).toEqual({
      ok: true,
      run: { ...run, parameters: withoutDefaults(pattern, run) },
      otherEngine: run.engine === ENGINE ? null : run.engine,
      atUs: options.atUs ?? null,
      card: null,
      ...(options.comparison && { comparison: options.comparison }),
    })
  return hash
}

test('a link reads back as the same run, whatever its notes and intervention values contain', {
  tags: 'long',
}, async () => {
  const forms = new Set<string>()
  await fc.assert(
    fc.property(toyRun, linkOptions, async (run, options) => {
      const hash = await expectRoundTrip(run, toyPattern, options)
      forms.add(hash.includes('?z=') ? 'packed' : 'readable')
    }),
    { numRuns: sampleSize(100, 400) },
  )
  expect(forms).toEqual(new Set(['packed', 'readable']))
})

test.each(SYNTAX_PIECES.filter((piece) => piece.trim() !== ''))(
  'a note that contains only %j reads back',
  async (piece) => {
    await expectRoundTrip({ ...defaultRun(toyPattern), notes: [{ text: piece.trim() }] }, toyPattern)
  },
)

test('a run with the maximum number of notes, each of maximum length, reads back', async () => {
  const characters = await fc.sample<number>(fc.integer({ min: 0x4e00, max: 0x9fff }), {
    numRuns: NOTES_MAX * NOTE_TEXT_MAX,
    plugins: [fc.unbiased()],
  })
  const notes = Array.from({ length: NOTES_MAX }, () => ({
    text: String.fromCharCode(...characters.splice(0, NOTE_TEXT_MAX)),
  }))
  const hash = await expectRoundTrip(
    { ...defaultRun(toyPattern), notes },
    toyPattern,
    {},
    { url: (fragment) => SITE + fragment },
  )
  expect(hash.length).toBeGreaterThan(100_000)
})

function valuesOf(parameter: Parameter): readonly ParameterValue[] {
  if (parameter.kind === 'switch') return [true, false]
  return parameter.kind === 'number' ? [parameter.min, parameter.max] : parameter.choices.map(({ value }) => value)
}

test.each(registry.map(({ id }) => id))(
  'links read back for every situation, challenge, parameter and walkthrough of %s',
  { tags: 'long' },
  async (id) => {
    const pattern = (await loadPattern(id)) as Pattern
    const runs = [
      ...pattern.situations.map((situation) => situationRun(pattern, situation)),
      ...pattern.challenges.map((challenge) => challengeRun(pattern, challenge)),
    ]
    const url = { url: (hash: string) => SITE + hash }
    for (const run of runs) {
      await expectRoundTrip(run, pattern, { comparison: defaultComparison(run, pattern) }, url)
      await expectRoundTrip({ ...run, interventions: [] }, pattern, {}, url)
    }
    for (const parameter of pattern.parameters)
      for (const value of valuesOf(parameter)) {
        const variant = pattern.variants.find((candidate) => appliesToVariant(parameter, candidate.id))?.id
        const run = { ...defaultRun(pattern, variant), parameters: { [parameter.id]: value } }
        if (checkRun(run, pattern).length === 0) await expectRoundTrip(run, pattern, {}, url)
      }
    for (const walkthrough of pattern.walkthroughs ?? [])
      for (const [step, { id: stepId }] of walkthrough.steps.entries()) {
        const ref = { id: walkthrough.id, step, plan: 'a-plan' }
        expect(await readLink(SITE + writeWalkthroughLink(id, { ...ref, stepId }))).toMatchObject({
          ok: true,
          walkthrough: ref,
        })
      }
  },
)

test('links read back for every step of the primer', async () => {
  for (const [step, { id: stepId }] of primerStory.steps.entries()) {
    const ref = { id: primer.story, step }
    expect(await readLink(SITE + writeWalkthroughLink(primer.id, { ...ref, stepId }))).toMatchObject({
      ok: true,
      walkthrough: ref,
    })
  }
})
