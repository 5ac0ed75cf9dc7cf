// What each release left in the browser must open whole. browserState/ holds real visits to each release.
import { afterEach, expect, test, vi } from 'vitest'
import { openDesign } from '../../src/designer/openDesign.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { currentBranch } from '../../src/session/branches/tree.ts'
import { parseSession } from '../../src/session/persistence/savedSession.ts'
import { createFakeStorage } from '../../src/session/testing/fakeStorage.ts'
import { createTestSession } from '../../src/session/testing/testSession.ts'
import { createFakeWorkers } from '../../src/worker/fakeWorkers.ts'
import state1_0_0 from './browserState/1.0.0.json' with { type: 'json' }
import state1_1_0 from './browserState/1.1.0.json' with { type: 'json' }
import state1_2_0 from './browserState/1.2.0.json' with { type: 'json' }
import state1_3_0 from './browserState/1.3.0.json' with { type: 'json' }
import state1_4_0 from './browserState/1.4.0.json' with { type: 'json' }
import state1_5_0 from './browserState/1.5.0.json' with { type: 'json' }
import state1_6_0 from './browserState/1.6.0.json' with { type: 'json' }
import state1_7_0 from './browserState/1.7.0.json' with { type: 'json' }
import state1_8_0 from './browserState/1.8.0.json' with { type: 'json' }
import state1_9_0 from './browserState/1.9.0.json' with { type: 'json' }
import state1_10_0 from './browserState/1.10.0.json' with { type: 'json' }
import state2_0_0 from './browserState/2.0.0.json' with { type: 'json' }
import state2_1_0 from './browserState/2.1.0.json' with { type: 'json' }
import state2_2_0 from './browserState/2.2.0.json' with { type: 'json' }
import state2_3_0 from './browserState/2.3.0.json' with { type: 'json' }
import state5a7d3795 from './browserState/5a7d3795.json' with { type: 'json' }
import state621ecaa from './browserState/621ecaa.json' with { type: 'json' }
import state7432dbdd from './browserState/7432dbdd.json' with { type: 'json' }
import state36575c5 from './browserState/36575c5.json' with { type: 'json' }
import stateb1056470 from './browserState/b1056470.json' with { type: 'json' }

type Entries = Record<string, string>

afterEach(() => void vi.unstubAllGlobals())

/** `path` is the page's, on which a hosted plan's keys depend. */
async function openTab(state: { path?: string; localStorage: Entries; sessionStorage: Entries }) {
  const local = Object.assign(createFakeStorage().entries, state.localStorage)
  const session = Object.assign(createFakeStorage().entries, state.sessionStorage)
  vi.stubGlobal('localStorage', local)
  vi.stubGlobal('sessionStorage', session)
  if (state.path) vi.stubGlobal('location', { pathname: state.path, hash: '' })
  vi.resetModules()
  return {
    local,
    session,
    ...(await import('../../src/app/design/saved/designStore.ts')),
    ...(await import('../../src/app/learn/course/followedPart.ts')),
    ...(await import('../../src/app/learn/course/hostingStore.ts')),
    ...(await import('../../src/app/learn/course/planProgress.ts')),
    ...(await import('../../src/app/learn/course/planStore.ts')),
    ...(await import('../../src/app/learn/lesson/readingPlaces.ts')),
    ...(await import('../../src/app/learn/progress/progressStore.ts')),
    ...(await import('../../src/app/shell/palette/recentCommands.ts')),
    ...(await import('../../src/app/teach/quiz/round.ts')),
    ...(await import('../../src/app/ui/state/panelChoices.ts')),
    ...(await import('../../src/session/persistence/preferences.ts')),
    ...(await import('../../src/session/programs/drafts.ts')),
    ...(await import('../../src/session/programs/lastWorkload.ts')),
  }
}

test.each([
  ['36575c5', state36575c5, 3],
  ['7432dbdd', state7432dbdd, 3],
  ['b1056470', stateb1056470, 2],
  ['1.0.0', state1_0_0, 2],
  ['1.1.0', state1_1_0, 2],
  ['1.2.0', state1_2_0, 2],
  ['1.3.0', state5a7d3795, 1],
  ['1.4.0', state1_4_0, 1],
  ['1.5.0', state1_5_0, 2],
  ['1.8.0', state1_8_0, 1],
  ['1.10.0', state1_10_0, 1],
  ['2.0.0', state2_0_0, 1],
  ['2.1.0', state2_1_0, 1],
  ['2.2.0', state2_2_0, 1],
  ['2.3.0', state2_3_0, 1],
])('the last session of %s keeps its branches', async (_, state, branchCount) => {
  const session = await parseSession(state.localStorage['faultline.last'], loadPattern)
  expect(session).toMatchObject({ ignored: [], history: { tree: { branches: { length: branchCount } } } })
})

test.each([
  ['621ecaa', state621ecaa],
  ['36575c5', state36575c5],
  ['7432dbdd', state7432dbdd],
])('the preferences and recent commands of %s open, and a change keeps the rest', async (_, state) => {
  const preferences = JSON.parse(state.localStorage['faultline.preferences'])
  const commands = JSON.parse(state.localStorage['faultline.palette'])
  const tab = await openTab(state)
  expect(tab.usePreferences.getState()).toMatchObject(preferences)
  expect(tab.loadRecentCommands()).toEqual(commands)

  tab.usePreferences.getState().setTheme('light')
  tab.rememberCommand('share')
  const nextTab = await openTab({ localStorage: { ...tab.local }, sessionStorage: {} })
  expect(nextTab.usePreferences.getState()).toMatchObject({ ...preferences, theme: 'light' })
  expect(nextTab.loadRecentCommands()).toEqual(['share', ...commands])
})

test('the plan, followed part, drafts and passed exercise of 7432dbdd open, and gain a version', async () => {
  const tab = await openTab(state7432dbdd)
  const { planId, index } = tab.useFollowedPart.getState()
  expect(tab.findPlan(planId)).toMatchObject({ title: { en: 'Week 3: sagas' }, parts: { length: 3 } })
  expect(index).toBe(0)
  expect(tab.readDraft('failure-detector')?.text).toContain('// Half done')
  expect(tab.readDraft('token-bucket')?.text).toContain('refilledAt')
  expect(Object.keys(tab.useProgress.getState().progress.done)).toEqual(['exercise:token-bucket'])

  tab.useFollowedPart.setState({ index: 1 })
  tab.updateProgress((progress) => progress)
  expect(JSON.parse(tab.session['faultline.followedPart'] ?? '')).toEqual({ version: 1, planId, index: 1 })
  expect(JSON.parse(tab.local['faultline.progress'] ?? '')).toMatchObject({
    faultlineProgress: 2,
    done: { 'exercise:token-bucket': { at: 0 } },
  })
  expect(tab.local).not.toHaveProperty(['faultline.passedExercises'])
})

test('the plan, design, progress, drafts and panels of b1056470 open', async () => {
  const tab = await openTab(stateb1056470)
  const { planId, index } = tab.useFollowedPart.getState()
  const { done, places, answers } = JSON.parse(stateb1056470.localStorage['faultline.progress'])
  expect(tab.findPlan(planId)).toMatchObject({ title: { en: 'Week 5: failures' }, parts: { length: 3 } })
  expect(index).toBe(-1)
  expect(tab.useMyDesigns.getState()).toMatchObject({
    designs: [{ design: { name: 'Small shop' } }],
    hasUnreadable: false,
  })
  expect(tab.useProgress.getState().progress).toEqual({ done, places, answers, scores: {} })
  expect(tab.readDraft('failure-detector')?.text).toContain('// Half done')
  for (const id of ['blank-page', 'blank-page.unique-ids']) expect(tab.readDraft(id)?.text).toContain('// An id is')
  expect(tab.lastWorkload.read()).toEqual({ variant: 'unique-ids', parameters: { nodes: 5 } })
  expect(tab.readPanelChoices().timelineOpen).toBe(true)
})

test('the versioned preferences and recent commands of 1.0.0 open, and a change keeps the rest', async () => {
  const tab = await openTab(state1_0_0)
  const { version, ...preferences } = JSON.parse(state1_0_0.localStorage['faultline.preferences'])
  expect(tab.usePreferences.getState()).toMatchObject({ ...preferences, theme: 'dark' })
  expect(tab.loadRecentCommands()).toEqual(['playback.goTo', 'line'])

  tab.usePreferences.getState().setTheme('light')
  expect(JSON.parse(tab.local['faultline.preferences'] ?? '')).toMatchObject({
    ...preferences,
    version,
    theme: 'light',
  })
})

test('the plan, design in zones, progress, draft and reading place of 1.0.0 open', async () => {
  const tab = await openTab(state1_0_0)
  const { done, places, answers } = JSON.parse(state1_0_0.localStorage['faultline.progress'])
  expect(tab.findPlan('my-mya1jc3buhtz')).toMatchObject({
    title: { en: 'Week 6: time and transactions' },
    notes: { en: 'Read the lesson on physical clocks first.' },
    parts: [{ minutes: 3 }, { minutes: 4 }, { minutes: 9 }],
  })
  expect(tab.useMyDesigns.getState()).toMatchObject({
    designs: [{ design: { name: 'Web application in zones', zones: 3, rollout: {} } }],
    hasUnreadable: false,
  })
  expect(tab.useProgress.getState().progress).toEqual({ done, places, answers, scores: {} })
  expect(tab.readDraft('token-bucket')?.text).toContain('À compléter.')
  expect(tab.findPlace('physical-clocks')).toMatchObject({ section: 'source-code' })
})

test('the plans of format 2, practice progress and design with health checks of 1.1.0 open', async () => {
  const tab = await openTab(state1_1_0)
  const { done, places, answers } = JSON.parse(state1_1_0.localStorage['faultline.progress'])
  const { design } = JSON.parse(state1_1_0.localStorage['faultline.design.myb5a384xgf2av'])
  const { objectives, notes } = JSON.parse(state1_1_0.localStorage['faultline.plan.my-myb58j32g45g'])
  expect(tab.findPlan(tab.useFollowedPart.getState().planId)).toMatchObject({
    objectives: { en: 'Explain a retry storm. Élire un leader.' },
    parts: [{ kind: 'story' }, { kind: 'checkedTask', title: { en: 'Homework 1' } }, { kind: 'practice' }],
  })
  expect(tab.findPlan('my-myb58j32g45g')).toMatchObject({ objectives, notes, parts: { length: 10 } })
  expect(tab.useMyDesigns.getState()).toMatchObject({ designs: [{ design }], hasUnreadable: false })
  expect(tab.useProgress.getState().progress).toEqual({ done, places, answers, scores: {} })
  expect(tab.usePreferences.getState()).toMatchObject({ lang: 'fr', theme: 'dark' })
})

test('the missed cases, solved challenge, begun story, draft and design of 1.2.0 open', async () => {
  const tab = await openTab(state1_2_0)
  const { done, places, answers } = JSON.parse(state1_2_0.localStorage['faultline.progress'])
  const { design } = JSON.parse(state1_2_0.localStorage['faultline.design.mycahnh0pj9bvm'])
  expect(tab.useProgress.getState().progress).toEqual({ done, places, answers, scores: {} })
  expect(tab.readDraft('token-bucket')?.text).toContain('// À revoir : the refill')
  expect(tab.useMyDesigns.getState()).toMatchObject({ designs: [{ design }], hasUnreadable: false })
})

test('the begun quiz of 1.3.0 opens, with its plan and its answers', async () => {
  const tab = await openTab(state1_3_0)
  const { answers } = JSON.parse(state1_3_0.localStorage['faultline.progress'])
  expect(tab.findPlan('my-mycrz1buwq8w')).toMatchObject({ parts: [{ kind: 'story' }, { kind: 'practice' }] })
  expect(tab.storedRound('lxtwf2').read()).toMatchObject({ keys: { length: 8 }, results: [true, false] })
  expect(tab.useProgress.getState().progress.answers).toEqual(answers)
})

test('the finished quiz, copied chapter plan, theme and paused excerpt of 1.3.0 open', async () => {
  const tab = await openTab(state5a7d3795)
  const { answers } = JSON.parse(state5a7d3795.localStorage['faultline.progress'])
  expect(tab.findPlan('my-myd93tesf3b6')).toMatchObject({
    title: { en: 'Week 7: transactions, à réviser' },
    parts: { length: 7 },
  })
  expect(tab.storedRound('rc48zh').read()).toMatchObject({
    keys: { length: 10 },
    results: [false, false, true, false, false, true, false, true, false, false],
  })
  expect(tab.useProgress.getState().progress.answers).toEqual(answers)
  expect(tab.usePreferences.getState().theme).toBe('dark')
  expect(tab.loadRecentCommands()).toEqual(['theme.dark'])
  expect(await parseSession(state5a7d3795.localStorage['faultline.last'], loadPattern)).toMatchObject({
    playheadUs: 1_500_000,
    history: { tree: { branches: [{ run: { interventions: [{ kind: 'crash', node: 's1', at: 2_000_000 }] } }] } },
  })
})

test('the chapter’s score, finished quiz and edited excerpt of 1.4.0 open', async () => {
  const tab = await openTab(state1_4_0)
  const { answers } = JSON.parse(state1_4_0.localStorage['faultline.progress'])
  expect(tab.useProgress.getState().progress.scores).toEqual({ 'quiz:ddia-1-ch6': { at: 0, right: 1, count: 7 } })
  expect(tab.storedRound('2xy3qy').read()).toMatchObject({ results: [false, false, true, false, false, false, false] })
  expect(tab.useProgress.getState().progress.answers).toEqual(answers)
  expect(await parseSession(state1_4_0.localStorage['faultline.last'], loadPattern)).toMatchObject({
    playheadUs: 1_948_317,
    excerpt: { fromUs: 1_500_000, toUs: 5_000_000, title: 'A crash', closing: 'The saga waits.' },
    history: { tree: { branches: [{ run: { interventions: { length: 2 } } }] } },
  })
})

test('the challenge that an adjusted fault solved in 1.5.0 opens, with the fault before and after', async () => {
  const tab = await openTab(state1_5_0)
  const branchWithSkewAt = (at: number) => ({
    run: {
      challenge: 'reply-before-question',
      interventions: expect.arrayContaining([expect.objectContaining({ kind: 'skew', at })]),
    },
  })
  expect(Object.keys(tab.useProgress.getState().progress.done)).toEqual([
    'challenge:logical-clocks/reply-before-question',
  ])
  expect(await parseSession(state1_5_0.localStorage['faultline.last'], loadPattern)).toMatchObject({
    history: { tree: { branches: [branchWithSkewAt(0), branchWithSkewAt(500_000)] } },
  })
})

test('the run of a curve’s point in 1.6.0 opens with its title, on its result', async () => {
  expect(await parseSession(state1_6_0.localStorage['faultline.last'], loadPattern)).toMatchObject({
    playheadUs: 60_000_000,
    excerpt: { title: 'Timeout: 300\u00a0ms' },
  })
})

test('a statechart that was folded in 1.7.0 stays folded', async () => {
  expect((await openTab(state1_7_0)).readPanelChoices().writtenChartOpen).toBe(false)
})

test('the progress of 1.9.0 opens, with its chapter’s score', async () => {
  const { done, places, answers, scores } = JSON.parse(state1_9_0.localStorage['faultline.progress'])
  expect(Object.keys(scores)).toHaveLength(1)
  expect((await openTab(state1_9_0)).useProgress.getState().progress).toEqual({ done, places, answers, scores })
})

test('the draft of 1.10.0 opens, and so does its imported design, whose services share a cache', async () => {
  const tab = await openTab(state1_10_0)
  const { design } = JSON.parse(state1_10_0.localStorage['faultline.design.mymyny320dj3xb'])
  expect(tab.readDraft('token-bucket')?.text).toContain('// Refill first')
  expect(tab.useMyDesigns.getState()).toMatchObject({ designs: [{ design }], hasUnreadable: false })
})

test('of the runs of 1.10.0, only that design gets the notice of another engine', async () => {
  const { sessionStorage } = state1_10_0
  const notices = []
  for (const saved of [sessionStorage['faultline.entry.1799410673206'], state1_10_0.localStorage['faultline.last']]) {
    const session = await parseSession(saved, loadPattern)
    if (!session || 'why' in session) throw new Error('The session does not open.')
    const { useSession } = createTestSession(createFakeWorkers(loadPattern), loadPattern)
    await useSession.getState().open(currentBranch(session.history.tree).run)
    notices.push([useSession.getState().run?.engine, useSession.getState().otherEngine])
  }
  expect(notices).toEqual([
    ['6', null],
    ['6', '6'],
  ])
})

test('the plan of 2.2.0 keeps its slides, its lessons and its step, and the learner’s place in it', async () => {
  const tab = await openTab(state2_2_0)
  const { planId, index } = tab.useFollowedPart.getState()
  const { parts = [] } = tab.findPlan(planId) ?? {}
  const { progress } = tab.useProgress.getState()
  expect(parts.map(({ kind }) => kind)).toEqual(['slide', 'story', 'lesson', 'lesson', 'run', 'slide'])
  expect(parts[0]).toMatchObject({ notes: { en: 'Ask for an example.' } })
  expect(parts.filter((part) => part.kind !== 'slide' && tab.isPartDone(part, progress))).toEqual([parts[index]])
  expect(parts[tab.indexToContinue(parts, progress)]).toMatchObject({ id: 'half-done', step: 'stuck' })
})

test('the hosted plan of 2.3.0 keeps its copy, its finished section and the learner’s place in the next', async () => {
  const tab = await openTab(state2_3_0)
  const copy = tab.findPlan(tab.useFollowedPart.getState().planId)
  const { parts = [] } = copy ?? {}
  const { progress } = tab.useProgress.getState()
  expect(copy).toMatchObject({ title: { en: 'Week 6: retries' }, hosted: { name: 'week-6-retries' } })
  expect(parts.map(({ kind }) => kind)).toEqual(['slide', 'lesson', 'lesson', 'run'])
  expect(parts.filter((part) => part.kind !== 'slide' && tab.isPartDone(part, progress))).toMatchObject([
    { section: 'the-problem' },
  ])
  expect(progress.places['lesson:retry/in-short']).toMatchObject({ plan: copy?.id })
  expect(parts[tab.indexToContinue(parts, progress)]).toMatchObject({ section: 'in-short' })
})

test('the teacher’s plan of 2.3.0 keeps its notes and its name, and the host’s last answer', async () => {
  const tab = await openTab(state2_3_0)
  const own = tab.useMyPlans.getState().plans.filter(({ hosted }) => !hosted)
  expect(own).toMatchObject([{ notes: { en: 'Ask about jitter.' }, parts: { length: 4 } }])
  expect(own.map((plan) => tab.nameOfPlan(plan))).toEqual(['week-6-retries'])
  expect(await Promise.all(own.map((plan) => tab.compareWithHost(plan, 'week-6-retries')))).toEqual(['current'])
})

test('the draft that was reset in 2.0.0 can still be restored', async () => {
  expect((await openTab(state2_0_0)).readDraft('token-bucket')).toMatchObject({
    text: expect.stringMatching(/^export default/),
    replaced: expect.stringMatching(/^\/\/ Before the reset/),
  })
})

test.each([
  ['b1056470', stateb1056470],
  ['1.0.0', state1_0_0],
  ['1.1.0', state1_1_0],
  ['1.2.0', state1_2_0],
  ['1.10.0', state1_10_0],
])('an edit continues the design that %s saved', async (_, state) => {
  const tab = await openTab(state)
  const [saved] = tab.useMyDesigns.getState().designs
  const opened = openDesign(saved?.design)
  if (!saved || 'why' in opened) throw new Error('The design does not open.')
  const before = { ...saved, design: opened.design }
  tab.saveEdit(saved.id, before, { ...before, design: { ...opened.design, name: 'Edited' } })
  expect(tab.useMyDesigns.getState().designs).toMatchObject([{ id: saved.id, design: { name: 'Edited' } }])
})

const historyEntries = [
  state1_0_0,
  state1_1_0,
  state1_2_0,
  state5a7d3795,
  state1_4_0,
  state1_5_0,
  state1_6_0,
  state1_7_0,
  state1_8_0,
  state1_10_0,
  state2_0_0,
  state2_1_0,
  state2_2_0,
  state2_3_0,
]
  .flatMap(({ sessionStorage }) => Object.entries<string>(sessionStorage))
  .filter(([key]) => key.startsWith('faultline.entry.'))

test.each(historyEntries)('the history entry %s opens whole', async (_, entry) => {
  expect(await parseSession(entry, loadPattern)).toMatchObject({ ignored: [], history: { tree: {} } })
})

test('what a later release stored is neither read nor replaced', async () => {
  const newer = JSON.stringify({ version: 99, theme: 'dark', ids: ['line'], rightOpen: true, index: 2 })
  const entriesOf = (...names: string[]) => Object.fromEntries(names.map((name) => [`faultline.${name}`, newer]))
  const state = {
    localStorage: entriesOf(
      'preferences',
      'recentCommands',
      'panels',
      'lastWorkload',
      'draft.gossip',
      'hosting./',
      'hostedPlan./#week-3',
    ),
    sessionStorage: entriesOf('followedPart', 'reading'),
  }
  const tab = await openTab(state)
  expect(tab.usePreferences.getState().theme).toBe('auto')
  expect(tab.loadRecentCommands()).toEqual([])
  expect(tab.readPanelChoices().rightOpen).toBe(false)
  expect(tab.useFollowedPart.getState().index).toBe(-1)

  tab.usePreferences.getState().setTheme('light')
  tab.rememberCommand('share')
  tab.savePanelChoices({ leftOpen: false })
  tab.lastWorkload.update(() => ({ variant: 'broadcast', parameters: {} }))
  tab.saveDraft('gossip', 'code', null)
  tab.useFollowedPart.setState({ index: 0 })
  tab.rememberAnswer('week-3', { file: 'missing' })
  tab.keepHostedPlan('week-3', { title: { en: 'Week 3', fr: 'Semaine 3' }, parts: [] })
  tab.savePlace({ lesson: 'retry', entryId: 1, section: '', fraction: 0 })
  expect({ localStorage: { ...tab.local }, sessionStorage: { ...tab.session } }).toEqual(state)
  expect(tab.isDraftSaved('gossip')).toBe(false)
})
