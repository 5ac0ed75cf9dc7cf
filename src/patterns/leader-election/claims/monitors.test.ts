// The monitors, on handwritten traces that they must accept or reject.

import { describe, expect, it } from 'vitest'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { oneLeaderPerTerm } from '../../../pattern-parts/raft/oneLeaderPerTerm.ts'
import { crashed, entered, fault, lifecycle, sent, timingFaults, us } from '../../../pattern-parts/testing/events.ts'
import { runMonitor } from '../../../pattern-parts/testing/simulate.ts'
import { HELD, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { NodeContext, TraceEvent } from '../../../sim/trace.ts'
import type { ElectionSettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import { metrics } from '../picture/metrics.ts'
import { electionDeadlineMs, handoverMs } from '../protocol/timing.ts'
import type { ElectionTrace } from '../protocol/trace.ts'
import { leaderCompleteness } from './completeness.ts'
import { aLeaderEmerges } from './liveness.ts'
import { oneLeader, votesSurviveRestart } from './safety.ts'

const settingsOf = (variant: string, parameters = {}) =>
  resolveSettings(pattern, variant, parameters) as ElectionSettings
const context = (ms: number, node: string, changes: NodeContext['changes']): TraceEvent => ({
  t: us(ms),
  type: 'node.context',
  node,
  changes,
})
const vote = (from: string, to: string, term: number, voteGranted = true) =>
  sent(0, from, to, { type: 'RequestVoteResponse', term, voteGranted })

describe('one-leader-per-term', () => {
  const elected = (node: string, term: number) => [context(1, node, { term }), entered(1, node, 'leader')]

  it('accepts one leader in each of several terms', () => {
    const history = [...elected('n1', 1), ...elected('n2', 2), entered(2, 'n1', 'follower'), entered(3, 'n1', 'leader')]
    expect(runMonitor(oneLeaderPerTerm, history)).toEqual(HELD)
  })

  it('catches a node that sends heartbeats for another leader’s term', () => {
    const message = { type: 'AppendEntries', term: 3, leaderId: 'n2' }
    const history = [...elected('n1', 3), sent(0, 'n2', 'n3', message)]
    expect(runMonitor(oneLeaderPerTerm, history)).toEqual(violatedBy([1, 2]))
  })

  it('catches two leaders in one term, and cites both elections', () => {
    const history = [...elected('n1', 3), ...elected('n2', 3)]
    expect(runMonitor(oneLeaderPerTerm, history)).toEqual(violatedBy([1, 3]))
  })
})

describe('votes-survive-restart', () => {
  it('accepts a repeated vote, a refusal and a vote in another term', () => {
    const history = [vote('n1', 'n2', 1), vote('n1', 'n2', 1), vote('n1', 'n3', 1, false), vote('n1', 'n3', 2)]
    expect(runMonitor(votesSurviveRestart, history)).toEqual(NOT_EXERCISED)
    expect(runMonitor(votesSurviveRestart, [...history, lifecycle(1, 'n1', 'restarted')])).toEqual(HELD)
  })

  it('catches a second vote, including a vote for itself', () => {
    expect(runMonitor(votesSurviveRestart, [vote('n1', 'n2', 1), vote('n1', 'n3', 1)])).toEqual(violatedBy([0, 1]))
    const stands = sent(0, 'n1', 'n4', { type: 'RequestVote', term: 1 })
    expect(runMonitor(votesSurviveRestart, [vote('n1', 'n2', 1), stands])).toMatchObject({ verdict: 'violated' })
  })
})

describe('leader-completeness', () => {
  const log = (node: string, term: number, lastLogIndex: number, lastLogTerm: number) =>
    context(1, node, { term, lastLogIndex, lastLogTerm })
  const accepts = (node: string, index: number) => sent(0, node, 'client', { type: 'response', id: 1, index })
  const accepted = [log('n1', 2, 3, 1), entered(1, 'n1', 'leader'), log('n1', 2, 4, 2), accepts('n1', 4)]

  it('accepts a later leader that has the entry, even if entries of later terms follow it', () => {
    for (const end of [log('n2', 3, 4, 2), log('n2', 5, 9, 3)]) {
      expect(runMonitor(leaderCompleteness, [...accepted, end, entered(2, 'n2', 'leader')])).toEqual(HELD)
    }
  })

  it('catches a leader that lacks the entry, and cites the commit and the election', () => {
    const history = [...accepted, log('n2', 3, 9, 1), entered(2, 'n2', 'leader')]
    expect(runMonitor(leaderCompleteness, history)).toEqual(violatedBy([3, 5]))
  })

  it('catches a leader of the same or an earlier term, elected by nodes that forgot their term', () => {
    for (const term of [1, 2]) {
      const reborn = [log('n1', 0, 0, 0), log('n2', term, 0, 0), log('n3', term, 0, 0), entered(2, 'n2', 'leader')]
      expect(runMonitor(leaderCompleteness, [...accepted, ...reborn])).toEqual(violatedBy([3, 7]))
    }
  })

  it('accepts a leader that learns of its victory after most nodes have left its term', () => {
    const late = [log('n2', 1, 3, 1), log('n3', 2, 4, 2), entered(2, 'n2', 'leader')]
    expect(runMonitor(leaderCompleteness, [...accepted, ...late])).toEqual(HELD)
  })

  it('catches any later leader once two leaders of one term have committed at the same index', () => {
    const twin = [log('n3', 2, 3, 1), entered(1, 'n3', 'leader')]
    const both = [...twin, ...accepted, accepts('n3', 4)]
    const history = [...both, log('n2', 3, 4, 2), entered(2, 'n2', 'leader')]
    expect(runMonitor(leaderCompleteness, history)).toEqual(violatedBy([6, 8]))
  })

  it('catches a write that an old leader commits after a later leader was elected without it', () => {
    const later = [log('n2', 3, 3, 1), entered(2, 'n2', 'leader')]
    const history = [...accepted.slice(0, 3), ...later, accepts('n1', 4)]
    expect(runMonitor(leaderCompleteness, history)).toEqual(violatedBy([5, 4]))
  })
})

describe('one-leader', () => {
  const settings = settingsOf('bully')
  const monitor = oneLeader(settings)
  const both = [entered(0, 'n1', 'leader'), entered(100, 'n2', 'leader')]

  it('tolerates two leaders only for the duration of a handover', () => {
    expect(handoverMs(settings)).toBe(50 + 2 * 18 + 1)
    expect(runMonitor(monitor, both)).toEqual({ verdict: 'pending', due: us(187), evidence: [0, 1] })
    expect(runMonitor(monitor, [...both, entered(110, 'n1', 'follower')])).toEqual(HELD)
  })

  it('does not restart the deadline when a third leader appears', () => {
    expect(runMonitor(monitor, [...both, entered(150, 'n3', 'leader')])).toMatchObject({ due: us(187) })
  })

  it('counts only running nodes', () => {
    expect(runMonitor(monitor, [...both, crashed(120, 'n1')])).toEqual(HELD)
    expect(runMonitor(monitor, [...both, lifecycle(120, 'n1', 'paused')])).toEqual(HELD)
    const woken = [...both, lifecycle(120, 'n1', 'paused'), lifecycle(500, 'n1', 'resumed')]
    expect(runMonitor(monitor, woken)).toMatchObject({ verdict: 'pending', due: us(587) })
  })
})

describe('a-leader-emerges', () => {
  const nodes = ['n1', 'n2', 'n3']
  const start = nodes.map((node) => entered(0, node, 'follower'))
  const leads = (ms: number, leader: string, followers: readonly string[]) => [
    entered(ms, leader, 'leader'),
    ...[leader, ...followers].map((node) => context(ms, node, { leader })),
  ]
  const at = (variant: string, history: readonly TraceEvent[]) => {
    const settings = settingsOf(variant, { nodes: 3 })
    const judgement = runMonitor(aLeaderEmerges(settings, variant), history)
    return judgement.verdict === 'pending'
      ? judgement.due / US_PER_MS - electionDeadlineMs(settings, variant)
      : judgement.verdict
  }

  it('is pending until a majority follows the leader (raft), or every node does (bully, ring)', () => {
    expect(at('raft', start)).toBe(0)
    expect(at('raft', [...start, ...leads(200, 'n1', [])])).toBe(0)
    expect(at('raft', [...start, ...leads(200, 'n1', ['n2'])])).toBe('held')
    expect(at('ring', [...start, ...leads(200, 'n1', ['n2'])])).toBe(0)
    expect(at('ring', [...start, ...leads(200, 'n1', ['n2', 'n3'])])).toBe('held')
  })

  it('restarts the deadline when the leader is lost, and when a fault starts or ends', () => {
    const led = [...start, ...leads(200, 'n1', ['n2', 'n3'])]
    expect(at('raft', [...led, entered(900, 'n1', 'follower')])).toBe(900)
    expect(at('raft', [...led, crashed(1000, 'n1')])).toBe(1000)
    expect(at('raft', [...led, crashed(1000, 'n1'), lifecycle(1500, 'n1', 'restarted')])).toBe(1500)
    expect(at('bully', [...start, fault(300, 'do n1 startElection at 300ms')])).toBe(300)
    const pause = 'pause n1 from 300ms to 400ms'
    expect(at('bully', [...start, fault(300, pause), fault(400, pause, true)])).toBe(400)
    expect(at('bully', [...start, fault(300, 'ask client work at 300ms')])).toBe(0)
  })

  it('is suspended while the network violates the timing assumptions', () => {
    for (const line of timingFaults('n1', 'n1--n2')) {
      const text = `${line} from 1s to 2s`
      expect(at('raft', [...start, fault(1000, text)]), line).toBe('held')
      // At half speed, a node takes 2 ms longer to handle a message, including one in progress when the fault ends.
      const endMs = line === 'slow n1 x2' ? 2002 : 2000
      expect(at('raft', [...start, fault(1000, text), fault(2000, text, true)]), line).toBe(endMs)
    }
    expect(at('raft', [...start, fault(1000, 'cut client--n1 from 1s to 2s')])).toBe(1000)
  })

  it('a delay ends when the last delayed message arrives', () => {
    const delay = 'delay +2s on * from 1s to 1100ms'
    const held = { ...vote('n1', 'n2', 1), t: us(1050), due: us(3050) } as TraceEvent
    const late = { ...vote('n1', 'n2', 1), t: us(1200), due: us(3060) } as TraceEvent
    expect(at('raft', [...start, fault(1000, delay), held, fault(1100, delay, true), late])).toBe(3050)
    expect(at('raft', [...start, held, fault(1000, delay), fault(1100, delay, true)])).toBe(1100)
    const one = { ...vote('n1', 'n2', 1), type: 'message.delayed', t: us(1000), due: us(4000) } as TraceEvent
    expect(at('raft', [...start, fault(1000, 'delay message 1 +3s at 1s'), one])).toBe(4000)
  })

  it('requires a leader on the majority side in raft, and on every side in bully', () => {
    const parted = [...start, ...leads(200, 'n1', ['n2', 'n3']), fault(1000, 'partition n1 | n2,n3 at 1s')]
    expect(at('raft', parted)).toBe(1000)
    expect(at('bully', parted)).toBe(1000)
    expect(at('raft', [...parted, ...leads(1200, 'n2', ['n3'])])).toBe('held')
    expect(at('raft', [...start, crashed(1, 'n1'), crashed(2, 'n2')])).toBe('held')
    expect(at('bully', [...start, crashed(1, 'n1'), crashed(2, 'n2')])).toBe(2)
    expect(at('raft', [...start, fault(1000, 'partition n1 | n2 at 1s')])).toBe('held')
  })
})

describe('metrics', () => {
  const metricsOf = (history: readonly TraceEvent[]) => metrics(history as TraceEvent<ElectionTrace>[], 60_000)
  const respond = (ms: number, from: string) => sent(ms, from, 'client', { type: 'response', id: 1 })

  it('counts an election when it starts, including an announcement by the highest rank', () => {
    const history = [
      entered(0, 'n1', 'follower'),
      entered(0, 'n2', 'follower'),
      entered(10, 'n1', 'electing'),
      entered(11, 'n2', 'electing'),
      entered(20, 'n2', 'leader'),
      entered(30, 'n1', 'follower'),
      entered(40, 'n2', 'follower'),
      entered(50, 'n2', 'leader'),
    ]
    expect(metricsOf(history)).toMatchObject({ elections: 2, leaders: 1, timeWithoutLeaderMs: 30 })
  })

  it('counts the writes accepted by a leader after another running node was elected', () => {
    const history = [entered(0, 'n1', 'leader'), respond(1, 'n1'), entered(2, 'n2', 'leader'), respond(3, 'n2')]
    expect(metricsOf(history)).toMatchObject({ workAccepted: 2, workByStaleLeader: 0, leaders: 2 })
    expect(metricsOf([...history, respond(4, 'n1')])).toMatchObject({ workByStaleLeader: 1 })
    expect(metricsOf([...history, crashed(4, 'n2'), respond(5, 'n1')])).toMatchObject({ workByStaleLeader: 0 })
  })

  it('counts time without a leader up to the end of the run, not of its trace', () => {
    const history = [entered(0, 'n1', 'follower'), entered(0, 'n2', 'follower')]
    expect(metricsOf(history)).toMatchObject({ timeWithoutLeaderMs: 60 })
  })

  it('reports no averages for a run without elections', () => {
    expect(metrics([], 60_000)).toMatchObject({ elections: 0, messagesPerElection: null, highestTerm: null })
  })
})
