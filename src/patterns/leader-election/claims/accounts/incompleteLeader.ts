// The account of a Raft leader that lacks a confirmed write.

import { diskLossLimit, findRestarts } from '../../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf } from '../../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import { RAFT_NEEDS_DISKS } from '../../../../pattern-parts/raft/accounts.ts'
import { isUpToDate } from '../../../../pattern-parts/raft/log.ts'
import { voteIn } from '../../../../pattern-parts/raft/votes.ts'
import type { NodeState } from '../../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../../sim/violation.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { ElectionSettings } from '../../parameters.ts'
import { raftFields } from '../../protocol/raft.ts'
import type { ElectionTrace } from '../../protocol/trace.ts'
import { EMPTY_LOG_END, type LogEnd } from '../logEnds.ts'

type ElectionViolation = Violation<ElectionSettings, ElectionTrace>

export function explainIncompleteLeader(violation: ElectionViolation): Account {
  const confirmation = required(violation.cited('message.sent')[0])
  const election = required(violation.cited('node.state')[0])
  const { from: confirmer, message } = confirmation
  const { node } = election
  const index = required(message.type === 'response' ? message.index : undefined)
  const entry = { lastLogIndex: index, lastLogTerm: raftFields.of(violation.nodes(confirmation)[confirmer]).term ?? 0 }
  const log = { ...EMPTY_LOG_END, ...raftFields.of(violation.nodes(election)[node]) }
  const restart = findRestarts(violation, raftFields).findLast(
    ({ event, before, after }) =>
      event.t <= election.t &&
      isUpToDate({ ...EMPTY_LOG_END, ...before }, entry) &&
      !isUpToDate({ ...EMPTY_LOG_END, ...after }, entry),
  )?.event
  // The monitor also reports a leader that follows two different writes at the same index of one term.
  const flaw = isUpToDate(log, entry)
    ? {
        en: `, but two different writes had been committed as entry ${index}, and no log can hold both`,
        fr: `, mais deux écritures avaient été validées à l’index ${index}, et aucun journal ne peut contenir les deux`,
      }
    : {
        en: ` without entry ${index}, a write that @${confirmer} confirmed to the client`,
        fr: ` sans l’entrée ${index}, une écriture que @${confirmer} a confirmée au client`,
      }
  const confirms = {
    en: `@${confirmer} commits entry ${index}, and confirms that write to the client.`,
    fr: `@${confirmer} valide l’entrée ${index}, et confirme cette écriture au client.`,
  }
  const wins = {
    en: `@${node} is elected leader of term ${log.term}, with ${describeLog(log).en}.`,
    fr: `@${node} remporte l’élection du mandat ${log.term}, avec ${describeLog(log).fr}.`,
  }
  return {
    what: {
      en: `@${node} was elected for term ${log.term}${flaw.en}.`,
      fr: `@${node} a remporté le mandat ${log.term}${flaw.fr}.`,
    },
    marks: [{ node, label: { en: 'lacks a write', fr: 'écriture manquante' }, isWrong: true }],
    steps: [
      { event: confirmation, says: confirms },
      ...(restart
        ? [
            {
              event: restart,
              says: {
                en: `@${restart.node} comes back without entry ${index}.`,
                fr: `@${restart.node} revient sans l’entrée ${index}.`,
              },
            },
          ]
        : []),
      ...findCarelessVote(violation, election, log),
      { event: election, says: wins },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [arrowOf(violation, confirmation, { label: { en: `entry ${index} OK`, fr: `entrée ${index} OK` } })],
      points: [{ node, t: election.t, label: { en: 'elected', fr: 'élection' }, isWrong: true }],
    },
    limit: diskLossLimit(violation, restart, RAFT_NEEDS_DISKS),
  }
}

function describeLog({ lastLogIndex: index, lastLogTerm: term }: LogEnd): LocalizedText {
  if (index === 0) return { en: 'an empty log', fr: 'un journal vide' }
  return {
    en: `a log that ends at entry ${index}, from term ${term}`,
    fr: `un journal qui s’arrête à l’entrée ${index}, du mandat ${term}`,
  }
}

/** Finds a vote for the winner by a node whose log was ahead of the winner's. */
function findCarelessVote(violation: ElectionViolation, election: NodeState, log: LogEnd): AccountStep[] {
  if (violation.settings.upToDateOnly) return []
  const nodes = violation.nodes(election)
  const vote = violation.trace
    .flatMap((event) => voteIn(event) ?? [])
    .filter(({ event, candidate, term }) => event.t <= election.t && candidate === election.node && term === log.term)
    .findLast(({ voter }) => !isUpToDate(log, { ...EMPTY_LOG_END, ...raftFields.of(nodes[voter]) }))
  if (!vote) return []
  const says = {
    en: `@${vote.voter} votes for @${vote.candidate}, although its own log is more up to date.`,
    fr: `@${vote.voter} vote pour @${vote.candidate}, alors que son propre journal est plus à jour.`,
  }
  return [{ event: vote.event, says }]
}
