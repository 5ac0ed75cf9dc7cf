// Why a Raft cluster stopped, stalled or carried on: the majority that it has left, and the elections that it held.
import { type Effect, type ImpactRules, isWorse } from '../../pattern-api/impact.ts'
import { startTime } from '../../sim/intervention.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { explainKeptQuorum, explainLostQuorum, largestGroup, majorityOf } from '../impact/majority.ts'
import { causeBut, causeSo, strikes } from '../impact/reasons.ts'

interface Election {
  readonly t: number
  readonly node: string
}

const ELECTIONS_MAX = 50

/** The latest elections, oldest first. It suits any protocol whose winner enters the state `leader`. */
export const electionsFold: TraceFold<readonly Election[]> = {
  start: [],
  next: (elections, event) =>
    event.type === 'node.state' && event.state === 'leader'
      ? [...elections.slice(1 - ELECTIONS_MAX), { t: event.t, node: event.node }]
      : elections,
}

/** `noun` is what the pattern calls its nodes, in the plural. */
export function raftImpact(noun: LocalizedText): ImpactRules<readonly Election[]> {
  return { fold: electionsFold, why: (effect) => explainRaft(effect, noun) }
}

function explainRaft(effect: Effect<readonly Election[]>, noun: LocalizedText): LocalizedText | undefined {
  const { topology, moment, kind } = effect
  const members = topology.nodes.filter(({ id, role }) => role !== 'client' && moment.statusOf(id) !== 'away')
  const nodes = members.map(({ id }) => id)
  const quorum = { nodes, needed: majorityOf(nodes.length), noun, purpose: { en: 'a commit', fr: 'un commit' } }
  const lost = explainLostQuorum(effect, quorum)
  if (lost) return lost
  const majority = largestGroup(moment, nodes)
  const clients = [...new Set(effect.badRequests.map(({ client }) => client))]
  const stranded = clients.find((client) => !majority.some((node) => moment.canTalk(client, node)))
  if (stranded && moment.statusOf(stranded) === 'up')
    return causeSo(effect, {
      en: `@${stranded} ${effect.isNow ? 'cannot' : 'could not'} reach the majority`,
      fr: `@${stranded} ${effect.isNow ? 'ne peut pas' : 'ne pouvait pas'} joindre la majorité`,
    })
  if (stranded) return undefined
  const failover = explainFailover(effect)
  if (failover || isWorse(kind, 'unnoticed')) return failover
  return (
    explainKeptQuorum(effect, quorum) ??
    causeBut(effect, {
      en: `a commit waits only for the fastest ${quorum.needed} of ${nodes.length} ${noun.en}`,
      fr: `un commit n’attend que les ${quorum.needed} ${noun.fr} les plus rapides sur ${nodes.length}`,
    })
  )
}

/** Tells the election that followed a fault on the leader. */
export function explainFailover(effect: Effect<readonly Election[]>): LocalizedText | undefined {
  const { run, causes, kind } = effect
  for (const cause of causes) {
    const start = startTime(cause.fault)
    const leader = run.state.findLast(({ t }) => t < start)?.node
    const next = run.state.find(({ t }) => t >= start)
    if (!leader || !next || next.node === leader || !strikes({ ...effect, causes: [cause] }, leader)) continue
    if (isWorse(kind, 'interrupted')) return undefined
    const { en, fr } = formatDuration(next.t - start)
    return {
      en: `The fault struck the leader, @${leader}, and @${next.node} was elected in its place ${en} later.`,
      fr: `La panne a touché le leader, @${leader}, et @${next.node} a gagné l’élection ${fr} plus tard.`,
    }
  }
  return undefined
}
