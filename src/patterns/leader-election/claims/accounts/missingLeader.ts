// The account of nodes that have not agreed on a leader in time.

import { deadlineAt } from '../../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import { findElectionTrouble } from '../../../../pattern-parts/election/accounts.ts'
import type { Account, AccountStep, Violation } from '../../../../sim/violation.ts'
import { formatClockSeconds } from '../../../../text/durations.ts'
import { roles } from '../../content/roles.ts'
import type { ElectionSettings } from '../../parameters.ts'
import type { ElectionTrace } from '../../protocol/trace.ts'
import { aLeaderEmerges, findLeaderlessSide } from '../liveness.ts'

type ElectionViolation = Violation<ElectionSettings, ElectionTrace>

const MAX_LANES = 4

export function explainMissingLeader(violation: ElectionViolation): Account {
  const { event, settings, variant } = violation
  const state = violation.fold(aLeaderEmerges(settings, variant))
  const side = findLeaderlessSide(state, settings.nodes, variant)
  const leader = side.find((node) => state.cluster[node]?.state === 'leader')
  const at = formatClockSeconds(event.t)
  const group = state.disturbance.faults.partition
    ? { en: 'The nodes on one side of the partition', fr: 'Les nœuds d’un côté de la partition' }
    : { en: 'The nodes', fr: 'Les nœuds' }
  const outcome = leader
    ? { en: 'too few of them followed the same one', fr: 'trop peu d’entre eux suivaient le même' }
    : { en: 'at that time they had no leader', fr: 'ils n’avaient alors aucun leader' }
  const says = leader
    ? {
        en: `At the deadline, too few nodes follow @${leader}.`,
        fr: `À l’échéance, trop peu de nœuds suivent @${leader}.`,
      }
    : { en: 'At the deadline, the nodes have no leader.', fr: 'À l’échéance, les nœuds n’ont pas de leader.' }
  const nodes = violation.nodes()
  const marked = required(leader ?? side[0])
  const bars = [...new Set([marked, ...side])].slice(0, MAX_LANES).map((node) => {
    const { state: name, since } = required(nodes[node])
    const label = roles[`${variant}Node`]?.states[name]?.title ?? name
    return { node, from: Math.max(since, state.since), to: null, label, isWrong: node === marked }
  })
  return {
    what: {
      en: `${group.en} had to agree on a stable leader by ${at.en}, but ${outcome.en}.`,
      fr: `${group.fr} devaient s’accorder sur un leader stable avant ${at.fr}, mais ${outcome.fr}.`,
    },
    marks: [
      {
        node: marked,
        label: leader
          ? { en: 'too few followers', fr: 'trop peu de followers' }
          : { en: 'no leader', fr: 'pas de leader' },
        isWrong: true,
      },
    ],
    steps: [...findCauses(violation, side, state.since), { event, says }],
    diagram: { kind: 'lanes', bars, line: deadlineAt(event.t) },
  }
}

function findCauses(violation: ElectionViolation, side: readonly string[], since: number): AccountStep[] {
  if (violation.settings.heartbeatInterval > 0) return findElectionTrouble(violation, side, since)
  const says = {
    en: 'Without heartbeats, the nodes have no election timeout, so they never start an election unless asked to.',
    fr: 'Sans heartbeats, les nœuds n’ont pas de timeout d’élection, et ne lancent une élection que sur demande.',
  }
  return [{ event: required(violation.evidence[0] ?? violation.trace[0]), says }]
}
