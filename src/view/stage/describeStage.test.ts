import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../sim/intervention.ts'
import { faultsAt } from '../../sim/interventions/activeFaults.ts'
import type { LinkSpec } from '../../sim/model.ts'
import type { NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'
import { initialSnapshot } from '../../sim/replay/runSnapshot.ts'
import { createTraceBuffer } from '../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { createConstantPace, type Frame } from '../frame.ts'
import type { PatternStyles } from '../patternStyles.ts'
import { type DescriptionContext, describeEvents, describeStage } from './describeStage.ts'
import { cutOf, describeLink, describeNode, globalFaultTags, isPartitioned } from './nodes/labelTexts.ts'
import { stageTexts } from './texts.ts'

const patternStyles: PatternStyles = {
  roles: {
    node: {
      title: { en: 'Node', fr: 'Nœud' },
      states: {
        follower: { title: { en: 'follower', fr: 'suiveur' }, tone: 'calm' },
        candidate: { title: { en: 'candidate', fr: 'candidat' }, tone: 'trying' },
        leader: { title: { en: 'leader', fr: 'leader' }, tone: 'leading' },
      },
      labels: [{ field: 'term', title: { en: 'term', fr: 'mandat' } }],
    },
  },
  messages: {},
  claims: [{ id: 'one-leader', sentence: { en: 'At most one leader per term.', fr: 'Au plus un leader par mandat.' } }],
}

const link = (a: string, b: string): LinkSpec => ({ a, b, latencyMs: 5, jitterMs: 0 })
const topology = {
  nodes: ['n1', 'n2', 'n3'].map((id) => ({ id, role: 'node' })),
  links: [link('n1', 'n2'), link('n2', 'n3'), link('n1', 'n3')],
  arrangement: 'circle' as const,
}

const nameOf = (id: string) => (id === 'a' ? 'Bank A' : id)

const contextFor = (lang: 'en' | 'fr'): DescriptionContext => ({
  topology,
  patternStyles,
  texts: stageTexts[lang],
  lang,
  nameOf,
})

const stateChange = (node: string, next: string, previous: string | null): TraceEvent => ({
  type: 'node.state',
  t: 0,
  node,
  state: next,
  previous,
})

describe('describeEvents', () => {
  test('announces changes of leader, but not routine state changes', () => {
    const events = [
      stateChange('n1', 'follower', null),
      stateChange('n2', 'candidate', 'follower'),
      stateChange('n2', 'leader', 'candidate'),
      stateChange('n3', 'follower', 'leader'),
    ]

    expect(describeEvents(events, contextFor('en'))).toEqual(['n2: leader.', 'n3: follower.'])
    expect(describeEvents(events, contextFor('fr'))).toEqual(['n2\u202f: leader.', 'n3\u202f: suiveur.'])
  })

  test('announces a crash once, not again for the intervention that caused it', () => {
    const events: TraceEvent[] = [
      { type: 'intervention', t: 0, text: 'crash n1 at 5s' },
      { type: 'node.crashed', t: 0, node: 'n1' },
      { type: 'node.restarted', t: 0, node: 'n1' },
      { type: 'intervention.ended', t: 0, text: 'pause n2 from 1s to 5s' },
      { type: 'node.resumed', t: 0, node: 'n2' },
    ]

    expect(describeEvents(events, contextFor('en'))).toEqual(['n1 crashed.', 'n1 restarted.', 'n2 resumed.'])
  })

  test('describes partitions, healing and link faults using the text of their intervention events', () => {
    const events: TraceEvent[] = [
      { type: 'intervention', t: 0, text: 'partition n1,n2 | n3 at 5s' },
      { type: 'intervention', t: 0, text: 'heal at 9s' },
      { type: 'intervention', t: 0, text: 'drop 20% on n1--n2 from 2s to 8s' },
      { type: 'intervention.ended', t: 0, text: 'drop 20% on n1--n2 from 2s to 8s' },
    ]

    expect(describeEvents(events, contextFor('fr'))).toEqual([
      'Partition réseau\u202f: n1, n2 | n3.',
      'Le réseau est rétabli.',
      'Panne\u202f: 20\u202f% de pertes sur n1 – n2 de 2\u202fs à 8\u202fs.',
      'Fin de la panne\u202f: 20\u202f% de pertes sur n1 – n2 de 2\u202fs à 8\u202fs.',
    ])
  })

  test('announces requests and operator actions with display names and titles, and does not call them faults', () => {
    const events: TraceEvent[] = [
      { type: 'intervention', t: 0, text: 'ask a put x=7 at 2s' },
      { type: 'intervention', t: 0, text: 'do a forceOpen at 5s' },
    ]

    const context: DescriptionContext = {
      ...contextFor('en'),
      topology: { ...topology, nodes: [{ id: 'a', role: 'bank', name: { en: 'Bank A', fr: 'Banque A' } }] },
      patternStyles: {
        roles: {
          bank: {
            title: { en: 'Bank', fr: 'Banque' },
            states: {},
            actions: { forceOpen: { en: 'Force open', fr: 'Forcer l’ouverture' } },
          },
        },
        messages: {},
        operations: { put: { arguments: 'assignment', title: { en: 'Write', fr: 'Écrire' } } },
      },
    }

    expect(describeEvents(events, context)).toEqual([
      'Request: Bank A: Write, x=7 at 2\u202fs.',
      'Operator action: Bank A: Force open at 5\u202fs.',
    ])
  })

  test('announces a violation with the sentence of its claim', () => {
    const violated: TraceEvent = { type: 'claim.violated', t: 0, claim: 'one-leader', evidence: [] }

    expect(describeEvents([violated], contextFor('en'))).toEqual(['Violated: At most one leader per term.'])
  })

  test('summarizes the events beyond the limit as a count', () => {
    const events = Array.from({ length: 9 }, (): TraceEvent => ({ type: 'node.crashed', t: 0, node: 'n1' }))

    expect(describeEvents(events, contextFor('en'), 2)).toEqual(['n1 crashed.', 'n1 crashed.', 'And 7 more events.'])
  })
})

const interventions: Intervention[] = [
  { kind: 'slow', node: 'n1', factor: 4, from: 0 },
  { kind: 'skew', node: 'n1', byUs: -500_000, at: 0 },
  { kind: 'cut', link: { a: 'n2', b: 'n1', way: 'one' }, from: 0 },
  { kind: 'drop', link: { a: '*', b: 'n2', way: 'one' }, percent: 20, from: 0 },
  { kind: 'delay', link: { a: '*', b: '*', way: 'both' }, byUs: 300_000, from: 0 },
  { kind: 'traffic', factor: 5, from: 0 },
]
const faults = faultsAt(interventions, 1)

const leader: NodeSnapshot = {
  ...(initialSnapshot(['n1']).nodes.n1 as NodeSnapshot),
  state: 'leader',
  context: { term: 3 },
}

test('the accessible name of a node includes its state and its faults', () => {
  const accessibleNameOf = (node: NodeSnapshot, lang: 'en' | 'fr') =>
    describeNode(node, node.id, 'node', faults, patternStyles, stageTexts[lang], lang)

  expect(accessibleNameOf(leader, 'en')).toBe('n1, leader, term 3, slow ×4, clock −500 ms')
  expect(accessibleNameOf(leader, 'fr')).toBe('n1, leader, mandat 3, lenteur ×4, horloge −500\u202fms')
  expect(accessibleNameOf({ ...leader, id: 'n2', status: 'paused' }, 'en')).toBe('n2, leader, term 3, paused')
  expect(accessibleNameOf({ ...leader, id: 'n2', status: 'crashed', context: {} }, 'en')).toBe('n2, crashed')
})

test('the accessible name of a link includes its own faults, and global faults are listed separately', () => {
  expect(describeLink(faults, 'n1', 'n2', stageTexts.en, nameOf)).toBe('link n1 – n2, cut n2 → n1, 20% loss')
  expect(describeLink(faults, 'n1', 'n3', stageTexts.en, nameOf)).toBe('link n1 – n3')
  expect(globalFaultTags(faults, stageTexts.en).map(({ text }) => text)).toEqual(['all links: +300 ms', 'traffic ×5'])
  const rising = faultsAt([{ kind: 'traffic', first: 1, factor: 5, from: 0, to: 9 }], 1)
  expect(globalFaultTags(rising, stageTexts.en).map(({ text }) => text)).toEqual(['traffic ×1 → ×5'])
})

test('a fault on all the links of a node is shown once, on that node', () => {
  const onNode = faultsAt(
    [
      { kind: 'delay', link: { a: 'n1', b: '*', way: 'one' }, byUs: 400_000, from: 0 },
      { kind: 'drop', link: { a: 'n1', b: '*', way: 'both' }, percent: 30, from: 0 },
    ],
    1,
  )
  expect(describeNode(leader, 'n1', 'node', onNode, patternStyles, stageTexts.en, 'en')).toBe(
    'n1, leader, term 3, slow +400 ms, 30% loss',
  )
  expect(describeLink(onNode, 'n1', 'n2', stageTexts.en, nameOf)).toBe('link n1 – n2')
})

test('detects the direction of a cut, and links that cross a partition', () => {
  const partitioned = faultsAt([{ kind: 'partition', groups: [['n1'], ['n2']], at: 0 }], 0)

  expect(cutOf(faults, 'n1', 'n2')).toEqual({ from: 'n2' })
  expect(cutOf(faults, 'n1', 'n3')).toBeNull()
  expect(isPartitioned(partitioned, 'n1', 'n2')).toBe(true)
  expect(isPartitioned(partitioned, 'n1', 'n3')).toBe(false)
})

test('describes the time, the nodes, the faults and the messages in flight', () => {
  const snapshot = { ...initialSnapshot(['n1', 'n2', 'n3']) }
  const flight = { id: 1, from: 'n1', to: 'n2', message: { type: 'PING' }, sent: 0, due: 9 }
  const frame: Frame = {
    t: 1_500_000,
    gestureUs: 1_500_000,
    snapshot: { ...snapshot, nodes: { ...snapshot.nodes, n1: leader }, flights: new Map([[1, flight]]) },
    faults,
    speed: 1,
    pace: createConstantPace(1),
    playing: false,
    events: createTraceBuffer(),
    outcomeOf: () => undefined,
  }

  expect(describeStage(frame, contextFor('en'))).toEqual([
    'Time: 1.500 s.',
    'n1, leader, term 3, slow ×4, clock −500 ms.',
    'n2.',
    'n3.',
    'link n1 – n2, cut n2 → n1, 20% loss.',
    'link n2 – n3, 20% loss.',
    'all links: +300 ms.',
    'traffic ×5.',
    'Messages in flight: PING (1).',
  ])
})
