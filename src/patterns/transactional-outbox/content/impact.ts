// What faults do to the events of the orders that were accepted, and where those events wait.
import type { Effect, ImpactRules } from '../../../pattern-api/impact.ts'
import { type Backlog, backlogFold, findBacklog } from '../../../pattern-parts/impact/backlog.ts'
import { causeSo, strikes, strikesOnly } from '../../../pattern-parts/impact/reasons.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { recordsOf } from '../claims/orders.ts'
import type { OutboxSettings } from '../parameters.ts'
import type { OutboxTrace } from '../protocol/trace.ts'

const storedIn = (table: string) => (event: TraceEvent<OutboxTrace>) =>
  recordsOf(event).flatMap((record) => (record.table === table ? [record.id] : []))

export function impact({ awaitAck }: OutboxSettings, variant: string): ImpactRules<Backlog, OutboxTrace> {
  return {
    fold: backlogFold({ begunBy: storedIn('order'), finishedBy: storedIn('applied') }),
    work: ({ t, run, control }) =>
      findBacklog(t, run.state, control.state, {
        behind: (count) =>
          counted(
            count,
            ['# event has not reached @consumer', '# events have not reached @consumer'],
            ['# événement n’est pas arrivé à @consumer', '# événements ne sont pas arrivés à @consumer'],
          ),
        caughtUp: (duration) => ({
          en: `events took up to ${formatDuration(duration).en} to reach @consumer`,
          fr: `des événements ont mis jusqu’à ${formatDuration(duration).fr} pour arriver à @consumer`,
        }),
      }),
    why: (effect) => (effect.isAboutWork ? explainEvents(effect, awaitAck, variant) : explainOrders(effect)),
  }
}

function explainEvents(effect: Effect, awaitAck: boolean, variant: string): LocalizedText | undefined {
  const [wait, attendent] = effect.isNow ? ['wait', 'attendent'] : ['waited', 'ont attendu']
  const waitIn = ({ en, fr }: LocalizedText) =>
    causeSo(effect, { en: `the events ${wait} in ${en}`, fr: `les événements ${attendent} dans ${fr}` })
  if (strikesOnly(effect, 'consumer')) return waitIn({ en: '@broker', fr: '@broker' })
  // Without acknowledgements, an event that misses the broker is lost instead.
  if (!awaitAck) return undefined
  if (variant !== 'dualWrite')
    return strikesOnly(effect, 'relay', 'broker') ? waitIn({ en: 'the outbox', fr: 'l’outbox' }) : undefined
  return strikesOnly(effect, 'broker')
    ? waitIn({
        en: 'the memory of @service, where a crash would lose them',
        fr: 'la mémoire de @service, où un crash les ferait disparaître',
      })
    : undefined
}

function explainOrders(effect: Effect): LocalizedText | undefined {
  if (effect.badRequests.length === 0 || !strikes(effect, 'db')) return undefined
  return causeSo(effect, {
    en: `@service ${effect.isNow ? 'cannot' : 'could not'} commit orders`,
    fr: `@service ${effect.isNow ? 'ne peut pas' : 'n’a pas pu'} enregistrer les commandes`,
  })
}
