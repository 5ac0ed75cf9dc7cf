// What the charts of real roles say, on their states and on their arrows.
import { assert, expect, test } from 'vitest'
import { chartWith } from '../../../tests/patterns/ruledOut.ts'
import { CHART_FRAME } from '../../../tests/tools/chartFrame.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { registry } from '../../patterns/registry.ts'
import type { Settings } from '../../sim/run.ts'
import type { Language } from '../../text/localizedText.ts'
import { chooseArrowLabel } from './arrowLabel.ts'
import { describeState } from './describeState.ts'
import { fitFullChart } from './fitChart.ts'
import { createLabeller, formatLabel } from './labeller.ts'
import { statechartTexts } from './texts.ts'

async function draw(patternId: string, roleId: string, parameters: Settings = {}, lang: Language = 'en') {
  const pattern = (await registry.find(({ id }) => id === patternId)?.load())?.default
  const role = pattern?.roles[roleId]
  assert(pattern && role)
  const variant = pattern.variants[0]?.id ?? ''
  const chart = chartWith(role, resolveSettings(pattern, variant, parameters), variant)
  assert(chart)
  const labeller = createLabeller({ stateStyles: role.states, messages: pattern.messages, actions: {} }, lang)
  const { layout } = fitFullChart(chart, labeller, CHART_FRAME)
  const loops = layout.boxes.flatMap(({ id, loop }) => (loop ? { source: id, target: id, label: loop.label } : []))
  const arrows = [...layout.edges, ...loops].map(({ source, target, label }) => {
    const { lines = [], more = '' } = label ? chooseArrowLabel(label, new Set()) : {}
    const named = [...new Set(lines.map((line) => formatLabel(line.label)))].join(', ')
    return [`${source || 'any'} → ${target}`, `${named} ${more}`.trim()] as const
  })
  const context = { chart, layout, labeller, texts: statechartTexts[lang], active: new Set<string>() }
  return {
    states: layout.boxes.flatMap(({ id, isAnyState, content }) =>
      isAnyState ? [] : `${id} ${content.condition}`.trim(),
    ),
    arrows: Object.fromEntries(arrows),
    names: layout.boxes.map((box) => describeState(box, context)),
    fullGuards: chart.transitions.map(labeller.fullGuard),
  }
}

test('Raft’s chart is Figure 4 of its paper', async () => {
  const { states, arrows } = await draw('leader-election', 'raftNode')
  expect(states).toEqual(['follower', 'candidate', 'leader'])
  expect(arrows).toEqual({
    'any → follower': 'RequestVote [newerTerm], RequestVoteResponse [newerTerm] +3',
    'follower → candidate': 'electionTimeout, startElection',
    'candidate → candidate': 'electionTimeout, startElection',
    'candidate → leader': 'RequestVoteResponse [hasMajority]',
  })
})

test('Pre-Vote adds a state, through which every election passes, and CheckQuorum adds an arrow', async () => {
  const { states, arrows } = await draw('leader-election', 'raftNode', { preVote: true })
  expect(states).toEqual(['follower', 'preCandidate', 'candidate', 'leader'])
  expect(arrows).toEqual({
    'any → follower': 'RequestVote [newerTerm], RequestVoteResponse [newerTerm] +4',
    'follower → preCandidate': 'electionTimeout, startElection',
    'preCandidate → preCandidate': 'electionTimeout, startElection',
    'preCandidate → candidate': 'PreVoteResponse [hasMajority]',
    'candidate → preCandidate': 'electionTimeout, startElection',
    'candidate → leader': 'RequestVoteResponse [hasMajority]',
  })
  const checked = await draw('leader-election', 'raftNode', { checkQuorum: true })
  expect(checked.arrows['leader → follower']).toBe('quorumTimeout [not majorityActive]')
})

test('a derived chart labels its states, and only the arrow that is not derived', async () => {
  const { states, arrows, names } = await draw('pipeline', 'worker')
  expect(states).toEqual(['free [hasNoOrder]', 'working [isProcessing]', 'waiting [awaitsResponse]', 'left'])
  expect(Object.keys(arrows)).toHaveLength(7)
  expect(Object.entries(arrows).filter(([, label]) => label !== '')).toEqual([['any → left', 'leave']])
  expect(names[1]).toBe('idle [hasNoOrder], initial state. Transitions to busy; waiting; the targets of “any state”.')
})

test.each([
  ['en', 'ELECTION [not crossing]', 'PREPARE [else]', '[else: not old, not willing]'],
  ['fr', 'ELECTION [non crossing]', 'PREPARE [sinon]', '[sinon\u202f: non old, non willing]'],
] as const)(
  'an else (%s) names a single guard, and leaves several to its details',
  async (lang, one, several, details) => {
    const bully = await draw('leader-election', 'bullyNode', {}, lang)
    expect(bully.names.join()).toContain(one)
    const participant = await draw('two-phase-commit', 'participant', {}, lang)
    expect(participant.arrows['working → aborted']).toContain(several)
    expect(participant.fullGuards).toContain(details)
  },
)
