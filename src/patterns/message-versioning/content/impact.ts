// What faults do to each consumer's position in the topic, and to the orders that the producers publish.
import { type Effect, type ImpactRules, isWorse } from '../../../pattern-api/impact.ts'
import { type Backlogs, beginFor, findLag, finishFor, type Stream } from '../../../pattern-parts/impact/lag.ts'
import { causeBut, causeSo, strikesOnly } from '../../../pattern-parts/impact/reasons.ts'
import { isBlocked, isLossy, tenseOf } from '../../../pattern-parts/impact/trouble.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { OFFSET_KEY, readOffset } from '../protocol/consumer.ts'
import type { VersioningTrace } from '../protocol/trace.ts'

interface State {
  readonly backlogs: Backlogs
}

const PRODUCERS = ['p1', 'p2']
const CONSUMERS = ['c1', 'c2']
const TOPIC: Stream<State> = { noun: { en: ['message', 'messages'], fr: ['message', 'messages'] } }

const fold: TraceFold<State, VersioningTrace> = {
  start: { backlogs: {} },
  next(state, event) {
    if (event.type !== 'disk.written') return state
    if (event.node === 'topic') return { backlogs: beginFor(state.backlogs, CONSUMERS, event.key, event.t) }
    if (event.key !== OFFSET_KEY) return state
    return { backlogs: finishFor(state.backlogs, event.node, [String(readOffset(event.value) - 1)], event.t) }
  },
}

export function impact(): ImpactRules<State, VersioningTrace> {
  return {
    fold,
    work: (runs) => findLag(runs, TOPIC),
    why(effect) {
      if (!isWorse(effect.kind, 'unnoticed'))
        return effect.kind === 'unnoticed' && strikesOnly(effect, ...CONSUMERS)
          ? causeBut(effect, { en: 'producers only wait for @topic', fr: 'les producteurs n’attendent que @topic' })
          : undefined
      const reason = effect.isAboutWork ? explainLag(effect) : explainPublishing(effect)
      return reason && causeSo(effect, reason)
    },
  }
}

function explainLag(effect: Effect<State>): LocalizedText | undefined {
  const tense = tenseOf(effect)
  const readers = findLag(effect, TOPIC)?.readers ?? []
  if (readers.some((id) => isBlocked(effect, 'topic', id)))
    return {
      en: `the messages ${tense('wait', 'waited')} in @topic, where each consumer resumes from its own offset`,
      fr: `les messages ${tense('attendent', 'ont attendu')} dans @topic, où chaque consommateur reprend à son propre offset`,
    }
  if (!readers.some((id) => isLossy(effect, 'topic', id))) return undefined
  return {
    en: `each lost fetch ${tense('stalls', 'stalled')} its consumer until the timeout`,
    fr: `chaque lecture perdue ${tense('bloque', 'a bloqué')} son consommateur jusqu’au timeout`,
  }
}

function explainPublishing(effect: Effect): LocalizedText | undefined {
  const tense = tenseOf(effect)
  const isCutOff = (id: string) => isBlocked(effect, 'topic', id) || isLossy(effect, 'topic', id)
  const hasFailed = (id: string) => effect.badRequests.some(({ client, completed }) => client === id && completed)
  if (!PRODUCERS.some((id) => effect.moment.statusOf(id) === 'up' && isCutOff(id) && hasFailed(id))) return undefined
  return {
    en: `orders ${tense('get', 'got')} no acknowledgement from @topic, and a producer never resends`,
    fr: `des commandes ${tense('restent', 'sont restées')} sans acquittement de @topic, et un producteur ne réémet jamais un message`,
  }
}
