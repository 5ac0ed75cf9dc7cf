// Captions for the steps of a ballot, and for the moments when a value is chosen and learned.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import { type Ballot, type History, highestReport, historyFold } from '../claims/history.ts'
import { isChosen } from '../claims/safety.ts'
import type { PaxosSettings } from '../parameters.ts'
import { learnedIn } from '../protocol/learner.ts'
import { LEARNER, type Proposal, type Value } from '../protocol/messages.ts'
import type { PaxosTrace } from '../protocol/trace.ts'

/** Routine steps are narrated for this many ballots only, so that a long duel plays at full speed. */
export const NARRATED_BALLOTS = 6

export const captions = (settings: PaxosSettings): Captions<History, PaxosTrace> =>
  captionsFromFold(
    historyFold(settings),
    (event, before, after) =>
      describeDecisiveEvent(event, before, after) ??
      describeRefusal(event, settings) ??
      (after.ballotCount <= NARRATED_BALLOTS && describeRoutineEvent(event, before, after)),
  )

export function describeDecisiveEvent(event: TraceEvent<PaxosTrace>, before: History, after: History): Caption | null {
  const learned = learnedIn(event)
  if (learned !== null) return describeLearning(learned, after)
  if (event.type !== 'message.sent') return null
  const { from, message } = event
  if (message.type === 'Accepted' && after.votes.chosen !== before.votes.chosen)
    return describeChoice(from, message, before)
  const forgotten = after.lastAccepted[from]
  if (message.type !== 'Promise' || message.acceptedValue !== null || forgotten === undefined) return null
  const says = {
    en: `@${from} has forgotten that it accepted ${forgotten}, so its promise reports no value.`,
    fr: `@${from} a oublié qu’il avait accepté ${forgotten} : sa promesse ne signale donc aucune valeur.`,
  }
  return { node: from, says, once: `forgot ${from}`, explains: ['agreement'] }
}

function describeChoice(from: string, { ballot, value }: Proposal, { votes }: History): Caption {
  const [first] = votes.chosen
  const says = first
    ? {
        en: `Ballot ${ballot} chooses ${value}, although ballot ${first.ballot} has already chosen ${first.value}.`,
        fr: `La valeur ${value} est choisie au scrutin ${ballot}, alors que ${first.value} l’a déjà été au scrutin ${first.ballot}.`,
      }
    : {
        en: `A majority has accepted ${value} in ballot ${ballot}, so this value is now chosen.`,
        fr: `Une majorité a accepté la valeur ${value} au scrutin ${ballot} : cette valeur est désormais choisie.`,
      }
  return { node: from, says }
}

function describeLearning(value: Value, { votes }: History): Caption {
  if (isChosen(votes, value)) {
    const says = {
      en: `The learner has received Accepted messages from a majority, so it learns ${value}.`,
      fr: `L’apprenant a reçu les messages Accepted d’une majorité : il apprend la valeur ${value}.`,
    }
    return { node: LEARNER, says }
  }
  const says = {
    en: `The learner learns ${value}, although no majority has accepted that value in a single ballot.`,
    fr: `L’apprenant apprend la valeur ${value}, alors qu’aucune majorité ne l’a acceptée dans un même scrutin.`,
  }
  return { node: LEARNER, says, explains: ['validity'] }
}

function describeRoutineEvent(event: TraceEvent<PaxosTrace>, before: History, after: History): Caption | null {
  if (event.type === 'message.sent') return describeMessage(event, before, after)
  if (event.type === 'timer.fired' && event.timer === 'timeout') {
    const says = {
      en: `@${event.node} has not heard from a majority in time, so it abandons its ballot.`,
      fr: `@${event.node} n’a pas reçu à temps les réponses d’une majorité : il abandonne son scrutin.`,
    }
    return { node: event.node, says }
  }
  if (event.type !== 'operation.completed' || event.outcome !== 'ok') return null
  const { client, value } = event
  const says = {
    en: `@${client} has received Accepted messages from a majority, so it returns ${value}.`,
    fr: `@${client} a reçu les messages Accepted d’une majorité : il renvoie la valeur ${value}.`,
  }
  return { node: client, says }
}

function describeRefusal(event: TraceEvent<PaxosTrace>, { requestRate }: PaxosSettings): Caption | null {
  if (event.type !== 'operation.completed' || event.outcome !== 'fail') return null
  const { client } = event
  const says = {
    en: `@${client} is still busy with a request, so it refuses the new one.`,
    fr: `@${client} traite déjà une requête : il refuse donc la nouvelle.`,
  }
  // Under steady traffic, a caption for every refusal would keep the playback slow.
  return { node: client, says, ...(requestRate > 0 && { once: `busy ${client}` }) }
}

function describeMessage({ from, message }: MessageSent<PaxosTrace>, before: History, after: History): Caption | null {
  const number = message.ballot
  if (after.ballotCount > before.ballotCount) {
    const says = {
      en: `@${from} starts ballot ${number} and asks each acceptor for a promise.`,
      fr: `@${from} lance le scrutin ${number} et demande une promesse à chaque accepteur.`,
    }
    return { node: from, says }
  }
  const ballot = before.requests[from]?.ballot
  if (message.type === 'Accept' && ballot?.value === null) return describePhaseTwo(from, ballot, message.value)
  if (message.type !== 'Nack') return null
  const says = {
    en: `@${from} rejects ballot ${number}, because it has made a promise for ballot ${message.promised}.`,
    fr: `@${from} refuse le scrutin ${number}, car il a fait une promesse pour le scrutin ${message.promised}.`,
  }
  const staysTrue = ({ ballotCount }: History) => ballotCount === after.ballotCount
  return { node: from, says, staysTrue, once: `rejected ${number}`, explains: ['termination'] }
}

function describePhaseTwo(node: string, ballot: Ballot, value: Value): Caption {
  const report = highestReport(ballot)
  if (!report) {
    const says = {
      en: `The promises report no value, so @${node} sends its own value, ${value}.`,
      fr: `Les promesses ne signalent aucune valeur : @${node} envoie donc la sienne, ${value}.`,
    }
    return { node, says }
  }
  const { from: acceptor, acceptedBallot, acceptedValue } = report
  if (acceptedValue === value) {
    const says = {
      en: `@${acceptor} reported that it accepted ${value} in ballot ${acceptedBallot}, so @${node} sends that value.`,
      fr: `@${acceptor} a signalé avoir accepté ${value} au scrutin ${acceptedBallot} : @${node} envoie donc cette valeur.`,
    }
    return { node, says }
  }
  const says = {
    en: `@${acceptor} reported that it accepted ${acceptedValue}, but @${node} sends ${value} anyway.`,
    fr: `@${acceptor} a signalé avoir accepté ${acceptedValue}, mais @${node} envoie quand même ${value}.`,
  }
  return { node, says, explains: ['agreement'] }
}
