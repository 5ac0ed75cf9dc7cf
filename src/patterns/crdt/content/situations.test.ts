// The checks that every pattern must pass, and what the captions and explanations say about each way in which an edit can land.
import { expect, test } from 'vitest'
import { testSituations } from '../../../../tests/patterns/situations.ts'
import { captionsOf, type RunSpec, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { reportViolations } from '../../../runs/why/violationReport.ts'
import pattern from '../pattern.ts'
import { insert, QUIET } from './situations.ts'

testSituations(pattern)

test.each([
  ['two-letters', 'Ann puts “s” after “t”, which has moved.'],
  ['two-letters', 'All three editors now show “chats”.'],
  ['shifted-index', 'Ann inserts “s” at index 3, but in this copy that puts it after “a”.'],
  ['offline', 'Cleo slides “n” (4A) past 4 characters with larger ids. All three editors now show “catfishnip”.'],
  ['deleted-anchor', 'Cleo puts “o” after the tombstone of “a”. All three editors now show “cot”.'],
  ['no-tombstones', 'Ann discards the insertion of “o”, because its anchor is gone from this copy.'],
  ['early-edit', 'Cleo holds back the insertion of “u”, because its anchor has not arrived.'],
])('%s has the caption “%s”', (id, caption) => {
  expect(captionsOf(pattern, situationSpec(pattern, id))).toContain(caption)
})

test('the captions quote a mention as it was typed, and say why an edit was refused', () => {
  const interventions = [insert('e1', '@e2', 0, 10), insert('e1', 'x'.repeat(20), 0, 20)]
  const captions = captionsOf(pattern, { parameters: QUIET, interventions, untilMs: 100 })
  expect(captions.map((caption) => caption.replaceAll('\u2060', ''))).toEqual([
    'Ann types “@e2”, and sees “@e2cat”.',
    'You cannot make the text longer than 24 characters.',
  ])
})

test('the excerpt of a long text includes what was just typed', () => {
  const interventions = [insert('e1', '👩‍💻'.repeat(7), 0, 10), insert('e1', '!', 10, 20)]
  expect(captionsOf(pattern, { parameters: QUIET, interventions, untilMs: 100 }).at(-1)).toMatch(/sees “….+cat!”/)
})

const BY_INDEX = { variant: 'byIndex' }
const NO_TOMBSTONES = { parameters: { ...QUIET, tombstones: false } }
const remove = (editor: string, index: number) => `ask ${editor} delete index=${index} at 50ms`

test.each<[string, Partial<RunSpec>, string[]]>([
  [
    'Ann types “x” at index 3. Ben types “y” at index 3, without having seen the insertion of “x” by Ann. Ann now has the same edits as Ben, but has put “y” before “x”',
    BY_INDEX,
    [insert('e1', 'x', 3, 10), insert('e2', 'y', 3, 20)],
  ],
  [
    'Ann deletes “x” at index 1, without having seen the insertion of “z” by Ben. Ben now has the same edits as Ann, but has put “z” before “y”',
    NO_TOMBSTONES,
    [insert('e1', 'xy', 1, 10), insert('e2', 'z', 1, 10), remove('e1', 1)],
  ],
  ['Ann showed “ct”, and had lost one “t”', NO_TOMBSTONES, [remove('e1', 1), insert('e2', 't', 2, 60)]],
  [
    'Ben applies Ann’s deletion at index 0, which removes “a” instead of “c”.',
    BY_INDEX,
    [remove('e1', 0), remove('e2', 0)],
  ],
  ['which removes the wrong “c”.', BY_INDEX, [insert('e2', 'c', 0, 10), remove('e1', 0)]],
  [
    'Ben already knows its id, 4A, as the insertion of “x”.',
    {},
    [
      insert('e1', 'x', 3, 10),
      'crash e1 at 500ms',
      'disk lose e1 at 500ms',
      'restart e1 at 600ms',
      insert('e1', 'y', 3, 700),
    ],
  ],
])('an explanation says: %s', async (sentence, spec, interventions) => {
  const { run } = simulateSpec(pattern, { parameters: QUIET, untilMs: 5000, interventions, ...spec })
  const { violations } = await reportViolations(run, pattern)
  const texts = violations.flatMap(({ what, steps }) => [what.en, ...steps.map(({ says }) => says.en)])
  expect(texts.join(' ')).toContain(sentence)
})
