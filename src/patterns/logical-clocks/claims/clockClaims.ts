// The claims of the clock variants. They compare the timestamps that operations return, so they cover local and send
// events. The strong clock condition is an equivalence (Babaoğlu and Marzullo 1993, §10). Its claim checks only the
// direction that the clock condition leaves out. Lamport 1978 uses the same name for a different condition.

import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { CLOCK_VARIANTS, type ClockSettings } from '../parameters.ts'
import { explainClockCondition, explainFalseOrder } from './clockAccounts.ts'
import {
  breaksClockCondition,
  breaksConverse,
  findEarlier,
  happenedBefore,
  historyFold,
  newOperation,
  type PairTest,
} from './history.ts'

/** Monitors that no two operations pass `violates`. The claim is tested once two of them pass `exercises`. */
const noPair = (violates: PairTest, exercises: PairTest) => (settings: ClockSettings, variant: string) => {
  const { start, next } = historyFold(settings, variant)
  const monitor = safetyMonitor(start, (before, event, id, reportViolation) => {
    const after = next(before, event, id)
    const operation = newOperation(before, after)
    const earlier = operation && findEarlier(after, operation, violates)
    if (earlier) reportViolation(earlier.id, operation.id)
    return after
  })
  return exercisedBy(
    (event, { state }) =>
      event.type === 'operation.completed' &&
      event.outcome === 'ok' &&
      state.latest !== undefined &&
      findEarlier(state, state.latest, exercises) !== undefined,
    monitor,
  )
}

export const clockClaims: readonly Claim<ClockSettings>[] = [
  {
    id: 'clock-condition',
    kind: 'safety',
    title: { en: 'Clock condition', fr: 'Condition d’horloge' },
    sentence: {
      en: 'If event A happened before event B, then A has a smaller timestamp than B. The simulation checks this for all events except the receipt of a message.',
      fr: 'Si un événement A précède causalement un événement B, l’estampille de A est plus petite que celle de B. La simulation le vérifie pour tous les événements, sauf les réceptions de messages.',
    },
    assumes: {
      en: 'The nodes use Lamport or vector clocks, and merge the timestamps that they receive. No disk is lost or corrupted.',
      fr: 'Les nœuds utilisent des horloges de Lamport ou vectorielles, et fusionnent les estampilles reçues. Aucun disque n’est effacé ni corrompu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'skewed-clock',
    explain: explainClockCondition,
    variants: CLOCK_VARIANTS,
    promised: ({ mergeOnReceive }, variant) => variant !== 'wallClock' && mergeOnReceive,
    monitor: noPair(breaksClockCondition, happenedBefore),
  },
  {
    id: 'strong-clock-condition',
    kind: 'safety',
    title: { en: 'Strong clock condition', fr: 'Condition d’horloge forte' },
    sentence: {
      en: 'If event A has a smaller timestamp than event B, then A happened before B. The simulation checks this for all events except the receipt of a message.',
      fr: 'Si l’estampille d’un événement A est plus petite que celle d’un événement B, alors A précède causalement B. La simulation le vérifie pour tous les événements, sauf les réceptions de messages.',
    },
    assumes: {
      en: 'The nodes use vector clocks. No disk is lost or corrupted.',
      fr: 'Les nœuds utilisent des horloges vectorielles. Aucun disque n’est effacé ni corrompu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'lamport-timestamps',
    explain: explainFalseOrder,
    variants: CLOCK_VARIANTS,
    promised: (_, variant) => variant === 'vector',
    monitor: noPair(breaksConverse, () => true),
  },
]
