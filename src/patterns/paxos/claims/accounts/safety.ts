// The accounts of two chosen values, and of a value that was announced although it was never chosen.

import { diskLossLimit, findRestarts, type Restart } from '../../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf } from '../../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import { formatTyped } from '../../../../pattern-parts/accounts/typedValues.ts'
import type { MessageDelivered, MessageSent } from '../../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../../sim/violation.ts'
import { mentionAll } from '../../../../text/mentions.ts'
import type { PaxosSettings } from '../../parameters.ts'
import { type AcceptorState, acceptorFields } from '../../protocol/acceptor.ts'
import { LEARNER, type Proposal, requestedValue, type Value } from '../../protocol/messages.ts'
import { proposerFields } from '../../protocol/proposer.ts'
import type { PaxosTrace } from '../../protocol/trace.ts'
import { highestReport, historyFold } from '../history.ts'
import { announcedIn, type Votes, votesFold } from '../safety.ts'

type PaxosViolation = Violation<PaxosSettings, PaxosTrace>
type Chosen = Votes['chosen'][number]

const NEEDS_DISKS = {
  en: 'Paxos assumes that disks keep their data. A node that has lost its state must not take part again under the same name.',
  fr: 'Paxos suppose que les disques conservent leurs données. Un nœud qui a perdu son état ne doit plus participer sous le même nom.',
}

// ── Agreement ──

export function explainDisagreement(violation: PaxosViolation): Account {
  const { chosen } = violation.fold(votesFold(violation.settings))
  const [first, second] = [required(chosen[0]), required(chosen[1])]
  const [one, other] = [formatTyped(first.value), formatTyped(second.value)]
  const [firstVotes, secondVotes] = [votesFor(violation, first), votesFor(violation, second)]
  const voters = [...firstVotes, ...secondVotes].map(({ from }) => from)
  const restart = findRestarts(violation, acceptorFields).findLast(
    ({ event, before, after }) => voters.includes(event.node) && (after.promised ?? 0) < (before.promised ?? 0),
  )
  const proposal = findProposal(violation, first.ballot > second.ballot ? first : second)
  const points = [...firstVotes, ...secondVotes].map((vote) => {
    const isWrong = secondVotes.includes(vote)
    return { node: vote.from, t: vote.t, label: isWrong ? other : one, isWrong }
  })
  const last = required(secondVotes.at(-1))
  return {
    what: {
      en: `Two different values were chosen: ${one} in ballot ${first.ballot}, and then ${other} in ballot ${second.ballot}.`,
      fr: `Deux valeurs différentes ont été choisies : ${one} au scrutin ${first.ballot}, puis ${other} au scrutin ${second.ballot}.`,
    },
    marks: [{ node: last.from, label: { en: `accepted ${other}`, fr: `a accepté ${other}` }, isWrong: true }],
    steps: [
      choiceStep(first, firstVotes),
      ...(restart ? [forgettingStep(restart)] : []),
      ...proposal,
      choiceStep(second, secondVotes),
    ],
    diagram: { kind: 'lanes', points },
    limit: diskLossLimit(violation, restart?.event, NEEDS_DISKS),
  }
}

/** The Accepted messages that made up the majority, oldest first. */
function votesFor({ trace }: PaxosViolation, { evidence }: Chosen): MessageSent<PaxosTrace>[] {
  return evidence
    .toSorted((a, b) => a - b)
    .map((id) => trace[id])
    .filter((event) => event?.type === 'message.sent')
}

function choiceStep({ ballot, value }: Chosen, votes: readonly MessageSent<PaxosTrace>[]): AccountStep {
  const { en, fr } = mentionAll(votes.map(({ from }) => from).sort())
  const says = {
    en: `The value ${formatTyped(value)} is chosen in ballot ${ballot}, by ${en}.`,
    fr: `La valeur ${formatTyped(value)} est choisie au scrutin ${ballot}, par ${fr}.`,
  }
  return { event: required(votes.at(-1)), says }
}

function forgettingStep({ event, before: { promised, acceptedValue = null } }: Restart<AcceptorState>): AccountStep {
  const lost =
    acceptedValue === null
      ? { en: `its promise for ballot ${promised}`, fr: `sa promesse pour le scrutin ${promised}` }
      : { en: `its vote for ${formatTyped(acceptedValue)}`, fr: `son vote pour ${formatTyped(acceptedValue)}` }
  const says = {
    en: `@${event.node} comes back with no record of ${lost.en}.`,
    fr: `@${event.node} revient sans aucune trace de ${lost.fr}.`,
  }
  return { event, says }
}

/** Says what the proposer knew when it sent this proposal. */
function findProposal(violation: PaxosViolation, { ballot, value }: Chosen): AccountStep[] {
  const event = violation
    .all('message.sent')
    .find(({ message }) => message.type === 'Accept' && message.ballot === ballot && message.value === value)
  const known = event && violation.fold(historyFold(violation.settings), event).requests[event.from]?.ballot
  if (!event || known?.number !== ballot) return []
  const report = highestReport(known)
  const proposes = {
    en: `@${event.from} proposes ${formatTyped(value)}`,
    fr: `@${event.from} propose ${formatTyped(value)}`,
  }
  if (!report)
    return [
      {
        event,
        says: {
          en: `${proposes.en}, since none of its promises reports a value.`,
          fr: `${proposes.fr}, car aucune promesse reçue ne signale de valeur.`,
        },
      },
    ]
  const reported = formatTyped(report.acceptedValue)
  const link = report.acceptedValue === value ? { en: 'because', fr: 'car' } : { en: 'although', fr: 'alors que' }
  const says = {
    en: `${proposes.en}, ${link.en} @${report.from} has reported that it accepted ${reported}.`,
    fr: `${proposes.fr}, ${link.fr} @${report.from} a signalé avoir accepté ${reported}.`,
  }
  return [{ event, says }]
}

// ── Validity ──

const MAX_VOTES_SHOWN = 3

export function explainInvalidValue(violation: PaxosViolation): Account {
  const event = required(violation.evidence[0])
  const value = required(announcedIn(event))
  const shown = formatTyped(value)
  const node = event.type === 'operation.completed' ? event.client : LEARNER
  const [did, does] =
    node === LEARNER
      ? [
          { en: `learned ${shown}`, fr: `a appris ${shown}` },
          { en: `@${node} learns ${shown}.`, fr: `@${node} apprend la valeur ${shown}.` },
        ]
      : [
          { en: `returned ${shown}`, fr: `a renvoyé ${shown}` },
          { en: `@${node} returns ${shown}.`, fr: `@${node} renvoie la valeur ${shown}.` },
        ]
  const isProposed = violation
    .all('operation.invoked')
    .some(({ client, operation }) => requestedValue(client, operation) === value)
  const flaw = isProposed
    ? {
        en: 'although no majority had accepted that value in a single ballot',
        fr: 'alors qu’aucune majorité n’avait accepté cette valeur dans un même scrutin',
      }
    : { en: 'a value that no request had proposed', fr: 'une valeur qu’aucune requête n’avait proposée' }
  const votes = latestVotesAt(violation, node, value).slice(-MAX_VOTES_SHOWN)
  const mixesBallots = node === LEARNER && new Set(votes.map(({ ballot }) => ballot)).size > 1
  const addsUp = {
    en: `@${node} adds up votes from different ballots, and learns ${shown}.`,
    fr: `@${node} additionne des votes de scrutins différents, et apprend la valeur ${shown}.`,
  }
  const restart = findRestarts(violation, proposerFields).findLast((one) => one.event.node === node)?.event
  return {
    what: { en: `@${node} ${did.en}, ${flaw.en}.`, fr: `@${node} ${did.fr}, ${flaw.fr}.` },
    marks: [{ node, label: did, isWrong: true }],
    steps: [...votes.map(voteStep), { event, says: mixesBallots ? addsUp : does }],
    diagram: {
      kind: 'lanes',
      arrows: votes.map(({ delivery, ballot }) =>
        arrowOf(violation, delivery, { label: { en: `ballot ${ballot}`, fr: `scrutin ${ballot}` } }),
      ),
      points: [{ node, t: event.t, label: did, isWrong: true }],
    },
    limit: diskLossLimit(violation, restart, NEEDS_DISKS),
  }
}

type DeliveredVote = Proposal & { readonly delivery: MessageDelivered<PaxosTrace> }

/** Each acceptor's latest vote to reach the node, oldest first. The learner keeps one tally for each value. */
function latestVotesAt({ all }: PaxosViolation, node: string, value: Value): DeliveredVote[] {
  const latest = new Map<string, DeliveredVote>()
  for (const delivery of all('message.delivered')) {
    const { from, to, message } = delivery
    if (to === node && message.type === 'Accepted' && (node !== LEARNER || message.value === value))
      latest.set(from, { ...message, delivery })
  }
  return [...latest.values()].sort((a, b) => a.delivery.t - b.delivery.t)
}

function voteStep({ delivery, ballot, value }: DeliveredVote): AccountStep {
  const { from, to } = delivery
  const says = {
    en: `@${to} hears that @${from} has accepted ${formatTyped(value)} in ballot ${ballot}.`,
    fr: `@${to} reçoit le vote de @${from} pour ${formatTyped(value)} au scrutin ${ballot}.`,
  }
  return { event: delivery, says }
}
