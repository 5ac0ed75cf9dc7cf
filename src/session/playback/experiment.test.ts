// Tests the user's turn: who takes over from the script, what resumes playback, and how a run goes on and ends.
import { describe, expect, test } from 'vitest'
import type { Pattern, ShowMe, Situation } from '../../pattern-api/definePattern.ts'
import { situationRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import { showMeRun } from '../../runs/scripts/showMeRun.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import type { Run } from '../../sim/run.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import { listChanges } from '../changes.ts'
import { latestSafeguardOf } from '../latestSafeguard.ts'
import { openLink } from '../navigation/openLink.ts'
import { hasTriedSuggestion, lacksAnswer, suggestionOf } from '../suggestion.ts'
import { createTestSession } from '../testing/testSession.ts'
import { runRewound } from '../texts.ts'

const words = { en: 'Words', fr: 'Mots' }
const base = { title: words, summary: words, variant: 'calm', parameters: {}, seed: 7 }
const SCRIPT = ['crash n1 at 2s', 'restart n1 at 2.5s']
const showMe: ShowMe = { interventions: ['crash n2 at 1s'], answeredAtMs: 4000, answer: { en: 'Yes.', fr: 'Oui.' } }
const opening: Situation = { ...base, id: 'opening', untilMs: 3000, interventions: SCRIPT, showMe }
const yourTurn: Situation = { ...base, id: 'your-turn', untilMs: 10_000, interventions: [], yourTurn: { speed: 2 } }

const crashAt = (at: number) => ({ kind: 'crash', node: 'n2', at }) as const

async function start(situation: Situation, prefersReducedMotion = false, others: readonly Situation[] = []) {
  const parameters = toyPattern.parameters.map((parameter) => ({
    ...parameter,
    safeguard: parameter.id === 'greetingsMax',
  }))
  const pattern: Pattern = { ...toyPattern, parameters, untilMs: 10_000, situations: [situation, ...others] }
  const load = async () => pattern
  const tested = createTestSession(createFakeWorkers(load), load, { prefersReducedMotion })
  const session = tested.useSession.getState
  const playback = tested.usePlayback.getState
  await session().openSituation(pattern, situation)
  /** Plays for this many seconds, or until playback pauses. */
  async function play(seconds = 100): Promise<void> {
    for (let frame = 0; frame < seconds * 5 && playback().playing; frame++) {
      await tested.settle()
      tested.frame(200)
    }
  }
  const run = () => session().run as Run
  const lines = () => run().interventions.map(printIntervention)
  return { ...tested, pattern, load, session, playback, play, run, lines }
}

test.each(['playing', 'paused'])(
  'a safeguard that is switched while %s replays the past that it changes',
  async (state) => {
    const { session, playback, play, playhead } = await start(yourTurn)
    await play(2)
    if (state === 'paused') playback().pause()
    expect(playhead()).toBeGreaterThan(1_000_000)
    session().setParameter('greetingsMax', 7)
    expect([playhead(), playback().playing, session().toast]).toEqual([0, true, runRewound])
  },
)

test('the safeguard that was changed last is remembered through other edits, until it is restored', async () => {
  const { session } = await start(yourTurn)
  const usual = session().settings.greetingsMax ?? 0
  session().setParameter('greetingsMax', 7)
  session().addInterventions(crashAt(1_000_000))
  expect(latestSafeguardOf(session())?.id).toBe('greetingsMax')
  session().setParameter('greetingsMax', usual)
  expect(latestSafeguardOf(session())).toBeUndefined()
})

describe('the user’s first fault', () => {
  test.each([
    ['withdraws a suggestion that relies on the lines it cancels', showMe, 1_000_000, undefined],
    ['keeps a suggestion if it cancels nothing', showMe, 2_800_000, words],
    ['keeps a suggestion that stands alone', { ...showMe, standsAlone: true }, 1_000_000, words],
  ] as const)('%s', async (_, suggested, at, expected) => {
    const { session } = await start({ ...opening, tryThis: words, showMe: suggested })
    session().addInterventions({ ...crashAt(at), node: 'n1' })
    expect(suggestionOf(session())).toBe(expected)
  })

  test('stops the script in one undo step', async () => {
    const { session, lines } = await start(opening)
    session().addInterventions(crashAt(1_000_000))
    expect(lines()).toEqual(['crash n2 at 1s'])
    expect(session().runEvent).toEqual({ kind: 'edited', stopsScript: true })
    session().undo()
    expect(lines()).toEqual(SCRIPT)
    expect(session()).toMatchObject({ runEvent: { kind: 'undone' }, origin: { isEdited: false } })
  })

  test('stops it after a change of settings too, but a second fault does not', async () => {
    const { session, lines } = await start(opening)
    session().setSeed(8)
    session().addInterventions(crashAt(2_200_000))
    session().addInterventions({ kind: 'pause', node: 'n2', from: 500_000, to: 600_000 })
    expect(lines()).toEqual([...SCRIPT, 'crash n2 at 2.2s', 'pause n2 from 500ms to 600ms'])
  })

  test('leaves the script of a task, and of a run that someone has sent', async () => {
    const { session, pattern, lines } = await start(opening)
    const run = situationRun(pattern, opening)
    for (const [opened, allowsTakeOver] of [
      [run, false],
      [{ ...run, notes: [{ text: 'Break it.' }] }, true],
    ] as const) {
      await session().open(opened, { allowsTakeOver })
      session().addInterventions(crashAt(1_000_000))
      expect(lines()).toEqual([...SCRIPT, 'crash n2 at 1s'])
    }
  })

  test('stops the script of a situation that a lesson links to', async () => {
    const { useSession, session, pattern, load, lines } = await start(opening)
    await openLink(useSession, `#/${pattern.card.id}?situation=opening&end`, { load })
    session().addInterventions(crashAt(1_000_000))
    expect(lines()).toEqual(['crash n2 at 1s'])
  })
})

test('taking back every change, in any order, gives the situation again', async () => {
  for (const pick of [0, -1]) {
    const { session, pattern, run } = await start(opening)
    const opened = run()
    session().setSeed(8)
    session().addInterventions(crashAt(1_900_000))
    const changes = () => listChanges(opened, run(), pattern)
    expect(changes().map(({ kind }) => kind)).toEqual(['seed', 'added', 'removed'])
    expect(run().until).toBeGreaterThan(opened.until)
    for (let count = 0; count < 3; count++) session().applyEdit(changes().at(pick)?.revert ?? ((same) => same), 0)
    expect(run()).toEqual(opened)
  }
})

describe('an edit during a pause', () => {
  test('resumes playback if the app paused it, and the run ends on a conclusion', async () => {
    const { session, playback, playhead, play, run } = await start(opening)
    await play()
    expect(playback()).toMatchObject({ playing: false, concluded: 'end' })
    session().addInterventions(crashAt(playhead()))
    expect(playback()).toMatchObject({ playing: true, playheadUs: 3_000_000 })
    await play()
    expect(playback()).toMatchObject({ playheadUs: run().until, concluded: 'end' })

    const end = run().until
    playback().playOn()
    expect(playback()).toMatchObject({ playing: true, playheadUs: end })
    expect(run().until).toBeGreaterThan(end)
    expect(session().past).toHaveLength(1)
  })

  test('replays from just before a change of the past', async () => {
    const { session, playback, playhead, play } = await start(opening)
    await play()
    session().removeIntervention(1)
    expect(playback().playing).toBe(true)
    expect(playhead()).toBeGreaterThan(2_000_000)
    expect(playhead()).toBeLessThan(2_500_000)
  })

  test.each(['pause', 'stepEvent'] as const)('stays paused after the user’s own %s', async (action) => {
    const { session, playback, playhead, play } = await start(opening)
    await play(1)
    playback()[action](1)
    session().addInterventions(crashAt(playhead()))
    expect(playback().playing).toBe(false)
  })

  test('stays paused with reduced motion', async () => {
    const { session, playback, playhead, play } = await start(opening, true)
    await play()
    session().addInterventions(crashAt(playhead()))
    expect(playback().playing).toBe(false)
  })
})

test('an unedited situation ends like an edited run: it can be replayed from its start, or continued', async () => {
  const { session, playback, playhead, play, run } = await start({ ...opening, atMs: 500 })
  await play()
  playback().replay()
  expect(playhead()).toBe(500_000)
  playback().pause()
  playback().seekToEnd()
  expect(playback().concluded).toBe('end')
  playback().playOn()
  expect([playhead(), playback().playing, session().origin?.situation.id]).toEqual([3_000_000, true, 'opening'])
  expect(run().until).toBeGreaterThan(3_000_000)
})

test('an edit that leads to a situation keeps its length, however short', async () => {
  const { session, pattern } = await start(yourTurn, false, [opening])
  session().applyEdit(() => situationRun(pattern, opening))
  expect(session().origin).toEqual({ situation: opening, isEdited: false })
})

test('the suggested edit pauses on its answer, and any other has none', async () => {
  const { session, playback, pattern, play } = await start(opening)
  session().applyEdit(() => showMeRun(pattern, opening, showMe), 0)
  await play()
  expect(playback()).toMatchObject({ playheadUs: 4_000_000, concluded: { conclusion: showMe.answer } })
  session().setSeed(8)
  await play()
  expect(playback().concluded).toBe('end')
})

test('an edit that is not the suggested one lacks its answer, unless “Show me” would do harm', async () => {
  const { session, pattern } = await start({ ...opening, tryThis: words })
  function lacksAnswerAfter(edit: () => unknown): boolean {
    edit()
    const lacks = lacksAnswer(session())
    session().undo()
    return lacks
  }
  const task = (run: Run) => ({ ...run, seed: 8, notes: [{ text: 'Stop the cluster' }] })
  expect(lacksAnswer(session())).toBe(false)
  expect(lacksAnswerAfter(() => session().addInterventions(crashAt(2_800_000)))).toBe(true)
  expect(lacksAnswerAfter(() => session().applyEdit(() => showMeRun(pattern, opening, showMe), 0))).toBe(false)
  expect(
    lacksAnswerAfter(() => session().addInterventions(crashAt(500_000))),
    'it has cancelled the script',
  ).toBe(true)
  expect(
    lacksAnswerAfter(() => session().applyEdit(task)),
    'task',
  ).toBe(false)
  session().compare({ parameters: { greetingsMax: 7 } })
  expect(
    lacksAnswerAfter(() => session().setSeed(8)),
    'comparison',
  ).toBe(false)
})

test('the suggested fault counts as tried at any time and after its repair, unlike another fault', async () => {
  const { session } = await start({ ...opening, tryThis: words })
  session().addInterventions({ kind: 'crash', node: 'n3', at: 600_000 })
  expect(hasTriedSuggestion(session())).toBe(false)
  session().undo()
  session().addInterventions(crashAt(700_000), { kind: 'restart', node: 'n2', at: 900_000 })
  expect([hasTriedSuggestion(session()), lacksAnswer(session())]).toEqual([true, true])
})

test('the suggested setting goes back to its answer, even if the user has paused beyond it', async () => {
  const setting = { parameters: { requestRate: 7 }, answeredAtMs: 1000, answer: words }
  const { session, playback, play } = await start({ ...opening, showMe: setting })
  playback().pause()
  playback().seek(2_000_000)
  session().setParameter('requestRate', 7)
  await play()
  expect(playback().concluded).toMatchObject({ conclusion: words })
})

describe('“Your turn”', () => {
  test('goes on at a steady speed and stays unedited, until a fault gives it an end', async () => {
    const { session, playback, playhead, play, run } = await start(yourTurn)
    await play(15)
    expect(playhead()).toBeGreaterThan(25_000_000)
    expect(playback()).toMatchObject({ playing: true, speed: 2 })
    expect(session()).toMatchObject({ past: [], origin: { isEdited: false } })

    const at = playhead()
    session().addInterventions(crashAt(at))
    await play()
    expect(playback().concluded).toBe('end')
    expect(run().until - at).toBeGreaterThanOrEqual(6_000_000)
  })

  test('starts again if its activity comes to an end', async () => {
    const { playback, playhead, play, run } = await start({ ...yourTurn, yourTurn: { speed: 2, repeats: true } })
    await play(7)
    expect(playback().playing).toBe(true)
    expect(playhead()).toBeLessThan(5_000_000)
    expect(run().until).toBe(10_000_000)
  })
})
