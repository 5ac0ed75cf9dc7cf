// These captions say what a program does, but not why, because its reasons may be wrong.
import type { Caption, Captions } from '../../pattern-api/caption.ts'
import { captionsFromFold } from '../../pattern-parts/views/folds.ts'
import { type History, historyFold } from '../../patterns/paxos/claims/history.ts'
import { describeDecisiveEvent, NARRATED_BALLOTS } from '../../patterns/paxos/content/captions.ts'
import type { PaxosSettings } from '../../patterns/paxos/parameters.ts'
import type { PaxosTrace } from '../../patterns/paxos/protocol/trace.ts'
import type { TraceEvent } from '../../sim/trace.ts'

export const captions = (settings: PaxosSettings): Captions<History, PaxosTrace> =>
  captionsFromFold(
    historyFold(settings),
    (event, before, after) =>
      describeDecisiveEvent(event, before, after) ?? (after.ballotCount <= NARRATED_BALLOTS && describeProposer(event)),
  )

function describeProposer(event: TraceEvent<PaxosTrace>): Caption | null {
  if (event.type === 'operation.completed' && event.outcome === 'ok') {
    const { client: node, value } = event
    return { node, says: { en: `@${node} returns ${value}.`, fr: `@${node} renvoie la valeur ${value}.` } }
  }
  if (event.type !== 'message.sent') return null
  const { from: node, message } = event
  const { ballot } = message
  if (message.type === 'Prepare') {
    const says = { en: `@${node} starts ballot ${ballot}.`, fr: `@${node} lance le scrutin ${ballot}.` }
    return { node, once: `${node} Prepare ${ballot}`, says }
  }
  if (message.type !== 'Accept') return null
  const { value } = message
  const says = {
    en: `@${node} proposes ${value} in ballot ${ballot}.`,
    fr: `@${node} propose la valeur ${value} au scrutin ${ballot}.`,
  }
  return { node, once: `${node} Accept ${ballot} ${value}`, says }
}
