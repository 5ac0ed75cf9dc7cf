import { expect, test } from 'vitest'
import type { Challenge } from '../../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { challengeRun, defaultRun } from '../../../../pattern-api/initialRuns.ts'
import { resolveSettings } from '../../../../pattern-api/settings.ts'
import { loadPattern } from '../../../../patterns/loadPattern.ts'
import type { Intervention } from '../../../../sim/intervention.ts'
import { parseScript } from '../../../../sim/interventions/syntax/parse.ts'
import { printIntervention } from '../../../../sim/interventions/syntax/print.ts'
import { en, fr } from '../../../ui/i18n/allTexts.ts'
import { adjustableLines, adjustFault, draftOf, type FaultDraft } from './adjustFault.ts'
import { keyOfLink, linkChoicesOf } from './linkChoices.ts'

const pattern = (await loadPattern('circuit-breaker')) as Pattern
const start = { ...defaultRun(pattern), until: 20_000_000 }

/** Adjusts the script's first line, and returns the new script or the error. */
function adjust(script: string, typed: Partial<FaultDraft>, m = en) {
  const { interventions } = parseScript(script.replaceAll('; ', '\n'))
  const line = interventions[0] as Intervention
  const result = adjustFault(line, { ...draftOf(line, m), ...typed }, { run: { ...start, interventions }, pattern, m })
  return 'why' in result ? result : result.run.interventions.map(printIntervention).join('; ')
}

test.each<[string, Partial<FaultDraft>, string]>([
  ['skew client +500ms at 1s', { amount: '−2 s' }, 'skew client -2s at 1s'],
  ['skew client -500ms at 1s', { amount: '+5000' }, 'skew client +5s at 1s'],
  ['drift client 1.2 from 1s', { amount: '0,5' }, 'drift client 0.5 from 1s'],
  ['slow service x4 from 1s', { amount: '×60', duration: '2,5' }, 'slow service x60 from 1s to 3.5s'],
  ['fail 60% at service from 1s to 3s', { amount: '45 %', start: '2' }, 'fail 45% at service from 2s to 4s'],
  ['pause service from 1s to 3s', { duration: ' ' }, 'pause service from 1s'],
  ['delay +1s on client--breaker from 1s', { link: { a: '*', b: '*', way: 'both' } }, 'delay +1s on * from 1s'],
  [
    'disk lose service at 1s; crash service at 1s; restart service at 2s',
    { start: '4000 ms' },
    'disk lose service at 4s; crash service at 4s; restart service at 5s',
  ],
])('“%s” is adjusted with %j', (script, typed, expected) => {
  expect(adjust(script, typed)).toBe(expected)
})

test.each(['slow service x1.5 from 1.234567s to 2.000001s', 'drop message 4', 'slow service +2s for 3 calls at 1s'])(
  'a form that is left alone keeps “%s”',
  (script) => {
    for (const m of [en, fr]) expect(adjust(script, {}, m)).toBe(script)
  },
)

test.each<[string, Partial<FaultDraft>, string, RegExp]>([
  ['fail 60% at service from 1s', { amount: '150' }, 'amount', /0 .* 100/],
  ['slow service x4 from 1s', { amount: 'a lot' }, 'amount', /number/],
  ['crash service at 1s', { start: '' }, 'start', /number/],
  ['crash service at 1s', { start: '21' }, 'start', /0 .* 20/],
  ['pause service from 1s', { duration: '0' }, 'duration', /0\.001/],
  ['crash service at 1s; restart service at 2s', { start: '3' }, 'start', /out of order/],
])('“%s” is not adjusted with %j, and the field says why', (script, typed, field, why) => {
  expect(adjust(script, typed)).toEqual({ field, why: expect.stringMatching(why) })
})

test('a challenge’s own faults cannot be adjusted', () => {
  const run = challengeRun(pattern, pattern.challenges.find(({ id }) => id === 'unlucky-probes') as Challenge)
  const own = { kind: 'pause', node: 'service', from: 0 } as const
  expect(run.interventions).not.toEqual([])
  expect(adjustableLines({ ...run, interventions: [...run.interventions, own] }, pattern)).toEqual([own])
})

test('a link fault can take a direction or spread, and one on every link can be narrowed again', () => {
  const topology = pattern.topology(resolveSettings(pattern, start.variant, {}), start.variant, start.seed)
  const choicesFor = (a: string, b: string) => linkChoicesOf({ a, b, way: 'both' }, topology).map(keyOfLink)
  expect(choicesFor('breaker', 'service')).toEqual(
    expect.arrayContaining(['breaker--service', 'breaker->service', 'service->breaker', '*->service', '*--*']),
  )
  expect(choicesFor('*', '*')).toEqual(['breaker--client', 'breaker--service', '*--*'])
})
