// These captions say what a program does, but not why, because its reasons may be wrong.
import type { Caption, Captions } from '../../pattern-api/caption.ts'
import { captionsFromFold } from '../../pattern-parts/views/folds.ts'
import { describeDecisiveEvent, NARRATED_BALLOTS } from '../../patterns/paxos/content/captions.ts'
import type { PaxosSettings } from '../../patterns/paxos/parameters.ts'
import { type History, historyFold } from '../../patterns/paxos/picture/history.ts'
import type { TraceEvent } from '../../sim/trace.ts'

export const captions = (settings: PaxosSettings): Captions<History> =>
  captionsFromFold(
    historyFold(settings),
    (event, before, after) =>
      describeDecisiveEvent(event, before, after) ?? (after.ballotCount <= NARRATED_BALLOTS && describeProposer(event)),
  )

function describeProposer(event: TraceEvent): Caption | null {
  if (event.type === 'operation.completed' && event.outcome === 'ok') {
    const { client: node, value } = event
    return { node, says: { en: `@${node} returns ${value}.`, fr: `@${node} renvoie la valeur ${value}.` } }
  }
  if (event.type !== 'message.sent') return null
  const { from: node } = event
  const { type, ballot, value } = event.message
  const once = `${node} ${type} ${ballot} ${value}`
  if (type === 'Prepare')
    return { node, once, says: { en: `@${node} starts ballot ${ballot}.`, fr: `@${node} lance le scrutin ${ballot}.` } }
  if (type !== 'Accept') return null
  const says = {
    en: `@${node} proposes ${value} in ballot ${ballot}.`,
    fr: `@${node} propose la valeur ${value} au scrutin ${ballot}.`,
  }
  return { node, once, says }
}
