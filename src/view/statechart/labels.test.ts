// What the charts of real roles say, on their states and on their arrows.
import { assert, expect, test } from 'vitest'
import { chartWith, SCRIPTS } from '../../../tests/patterns/ruledOut.ts'
import { CHART_FRAME } from '../../../tests/tools/chartFrame.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { registry } from '../../patterns/registry.ts'
import { activeStates, inferTransitions } from '../../sim/machine/inferTransitions.ts'
import type { Settings } from '../../sim/run.ts'
import type { Language } from '../../text/localizedText.ts'
import { findArrows, findTakenArrows } from './arrows.ts'
import { describeState } from './describeState.ts'
import { fitFullChart, fitSmallChart } from './fitChart.ts'
import { createLabeller } from './labeller.ts'
import { statechartTexts } from './texts.ts'

interface Options {
  readonly variant?: string
  readonly parameters?: Settings
  readonly hasOperator?: boolean
  readonly lang?: Language
}

async function draw(patternId: string, roleId: string, options: Options = {}) {
  const pattern = (await registry.find(({ id }) => id === patternId)?.load())?.default
  const role = pattern?.roles[roleId]
  assert(pattern && role)
  const { variant = pattern.variants[0]?.id ?? '', parameters = {}, hasOperator = false, lang = 'en' } = options
  const settings = resolveSettings(pattern, variant, parameters)
  const interventions = SCRIPTS[Number(hasOperator)] ?? []
  const chart = chartWith(role, settings, { variant, interventions })
  assert(chart)
  const labeller = createLabeller(
    { states: role.states, arrows: role.arrows?.(settings, variant, interventions) },
    lang,
  )
  const { layout } = fitFullChart(chart, labeller, CHART_FRAME)
  const context = { chart, layout, labeller, texts: statechartTexts[lang], active: new Set<string>() }
  return {
    chart,
    labeller,
    states: layout.boxes.map(({ id }) => id),
    arrows: Object.fromEntries(findArrows(chart).map((arrow) => [arrow.id, labeller.words(arrow)])),
    names: layout.boxes.map((box) => describeState(box, context)),
    /** Returns the arrows that a change of state highlights. */
    taken(previous: string, state: string, event: string) {
      const { triggered, eventless } = inferTransitions(chart, previous, state, { kind: 'event', name: event })
      return findTakenArrows(chart, [...triggered, ...eventless], activeStates(chart, previous)).map(({ id }) => id)
    },
  }
}

test('Raft’s chart is Figure 4 of its paper', async () => {
  const { states, arrows } = await draw('leader-election', 'raftNode')
  expect(states).toEqual(['follower', 'candidate', 'leader'])
  expect(arrows).toEqual({
    'follower -> candidate': 'hears no leader, calls an election',
    'candidate -> candidate': 'times out, tries again',
    'candidate -> leader': 'wins a majority of votes',
    'candidate -> follower': 'sees the current leader or a newer term',
    'leader -> follower': 'sees a newer term',
  })
})

test('Pre-Vote adds a state, through which every election passes, and CheckQuorum adds a reason to step down', async () => {
  const { states, arrows } = await draw('leader-election', 'raftNode', { parameters: { preVote: true } })
  expect(states).toEqual(['follower', 'preCandidate', 'candidate', 'leader'])
  expect(Object.keys(arrows).filter((id) => !id.endsWith('follower'))).toEqual([
    'follower -> preCandidate',
    'preCandidate -> preCandidate',
    'preCandidate -> candidate',
    'candidate -> preCandidate',
    'candidate -> leader',
  ])
  const checked = await draw('leader-election', 'raftNode', { parameters: { checkQuorum: true }, lang: 'fr' })
  expect(checked.arrows['leader -> follower']).toBe('voit un mandat plus récent, ou perd sa majorité')
})

test('what only an operator can cause is drawn only if the run has one, or needs one', async () => {
  expect((await draw('circuit-breaker', 'breaker')).states).toEqual(['closed', 'open', 'halfOpen'])
  expect((await draw('circuit-breaker', 'breaker', { hasOperator: true })).states).toContain('forcedOpen')
  expect((await draw('circuit-breaker', 'breaker', { variant: 'manual' })).states).toContain('forcedOpen')
  expect((await draw('consensus', 'server')).states).not.toContain('left')
  expect((await draw('consensus', 'server', { hasOperator: true })).states).toContain('left')
  expect((await draw('write-ahead-log', 'store')).arrows).toHaveProperty(['damaged -> open'])
})

test('“any state” remains only for a target that would gain more than three arrows', async () => {
  const { arrows } = await draw('circuit-breaker', 'breaker', { hasOperator: true })
  const sourcesOf = (target: string) => Object.keys(arrows).flatMap((id) => id.match(`(.+) -> ${target}$`)?.[1] ?? [])
  expect(sourcesOf('forcedOpen')).toEqual(['*'])
  expect(sourcesOf('closed')).toEqual(['halfOpen', 'open', 'forcedOpen', 'forcedClosed'])
})

test('no inherited arrow leaves a state that overrides it, or that receives no event', async () => {
  const ring = await draw('leader-election', 'ringNode')
  const { transitions = [] } = findArrows(ring.chart).find(({ id }) => id === 'leader -> electing') ?? {}
  expect(new Set(transitions.map(({ source }) => source))).toEqual(new Set(['leader']))
  const { arrows } = await draw('map-reduce', 'coordinator')
  expect([arrows['idle -> running'], arrows['starting -> running']]).toEqual([
    'a job is submitted',
    'first start, with a sample job',
  ])
})

test('a change of state highlights only the arrow of the state that was left', async () => {
  const raft = await draw('leader-election', 'raftNode')
  expect(raft.taken('leader', 'follower', 'AppendEntries')).toEqual(['leader -> follower'])
  expect(raft.taken('candidate', 'follower', 'AppendEntries')).toEqual(['candidate -> follower'])
  const lock = await draw('coordination-service', 'client')
  expect(lock.taken('holding', 'connecting', 'silence')).toEqual(['holding -> connecting'])
  expect(lock.taken('waiting', 'connecting', 'silence')).toEqual(['* -> connecting'])
  const proxy = await draw('sidecar', 'proxy', { variant: 'proxy', hasOperator: true })
  expect(proxy.taken('ready', 'ended', 'stop')).toEqual(['ready -> ending', 'ending -> ended'])
})

test('a derived chart has words on its states, and only on the arrows that are not derived', async () => {
  const { arrows, names } = await draw('pipeline', 'worker', { hasOperator: true })
  expect(Object.keys(arrows)).toHaveLength(9)
  expect(Object.keys(arrows).filter((id) => arrows[id] !== '')).toEqual([
    'free -> left',
    'working -> left',
    'waiting -> left',
  ])
  expect(names[0]).toBe('idle, has no order, initial state. Transitions to busy; waiting; removed: is told to leave.')
})

test('a derived chart whose arrows have words draws no others', async () => {
  const { arrows, names } = await draw('peer-to-peer', 'peer', { variant: 'push', parameters: { keepTelling: false } })
  expect(Object.keys(arrows).sort()).toEqual(['informed -> tired', 'tired -> informed', 'unaware -> informed'])
  expect(Object.values(arrows)).not.toContain('')
  expect(names[1]).toMatch(/^has an update, passes it on to its neighbours\. .*stopped gossiping: is told/)
})

test('a role that has no words yet shows its identifiers', async () => {
  const labeller = createLabeller({ states: {} }, 'en')
  const raft = await draw('leader-election', 'raftNode')
  expect(findArrows(raft.chart).map(labeller.words)).toContain('RequestVoteResponse [hasMajority]')
  const worker = await draw('pipeline', 'worker')
  expect(worker.chart.states.map(labeller.condition)).toContain('[hasNoOrder]')
})

test.each(['en', 'fr'] as const)(
  'the inspector (%s) has room for all the words of Raft and of the breaker',
  async (lang) => {
    for (const [pattern, role] of [
      ['leader-election', 'raftNode'],
      ['circuit-breaker', 'breaker'],
    ] as const) {
      const { chart, labeller } = await draw(pattern, role, { lang })
      expect(fitSmallChart(chart, labeller, 304).layout.edges.filter(({ label }) => !label)).toEqual([])
    }
  },
)

test.each([
  ['en', 'ELECTION [not crossing]', '[else]', 'call [else: not noCertificate, not circuitOpen]'],
  ['fr', 'ELECTION [non crossing]', '[sinon]', 'call [sinon\u202f: non noCertificate, non circuitOpen]'],
] as const)(
  'an else (%s) names a single guard, and leaves several to the table',
  async (lang, one, several, details) => {
    const bully = await draw('leader-election', 'bullyNode', { lang })
    expect(bully.chart.transitions.map(bully.labeller.code)).toContain(one)
    const { chart, labeller } = await draw('sidecar', 'proxy', { variant: 'proxy', lang })
    expect(chart.transitions.map(labeller.guard)).toContain(several)
    expect(chart.transitions.map(labeller.code)).toContain(details)
  },
)
