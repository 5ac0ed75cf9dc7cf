// What faults do to the sagas: which ones stay unfinished, what they wait for, and which ones are compensated.
import { type Effect, type ImpactRules, isWorse } from '../../../pattern-api/impact.ts'
import { type Backlog, backlogFold, findBacklog } from '../../../pattern-parts/impact/backlog.ts'
import { causeBut, causeSo, isOnly, strikes } from '../../../pattern-parts/impact/reasons.ts'
import {
  combineFolds,
  countDueToFaults,
  keysSince,
  type Tally,
  tallyFold,
} from '../../../pattern-parts/impact/tally.ts'
import {
  hasCause,
  isBlocked,
  isLossy,
  isOngoing,
  isSlow,
  isStopped,
  tenseOf,
} from '../../../pattern-parts/impact/trouble.ts'
import { entriesIn, lookUp } from '../../../sim/persistentMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { SagaSettings } from '../parameters.ts'
import { BUS, CLIENT, ORCHESTRATOR } from '../protocol/messages.ts'
import { servicesOf } from '../protocol/steps.ts'
import type { SagaTrace } from '../protocol/trace.ts'

interface State {
  readonly backlog: Backlog
  /** `compensating` has the services that were asked to compensate. */
  readonly tally: Tally<'compensating' | 'compensated' | 'crashes'>
}

const sagaOf = (type: 'accepted' | 'result') => (event: TraceEvent<SagaTrace>) =>
  event.type === 'message.sent' && event.message.type === type && [String(event.message.saga)]

const fold = combineFolds<State, SagaTrace>({
  backlog: backlogFold({ begunBy: sagaOf('accepted'), finishedBy: sagaOf('result') }),
  tally: tallyFold({
    compensating: (event) => event.type === 'message.sent' && event.message.type === 'compensate' && event.to,
    compensated: (event) =>
      event.type === 'message.sent' &&
      event.message.type === 'result' &&
      event.message.outcome === 'compensated' &&
      event.message.saga,
    crashes: (event) => event.type === 'node.crashed' && event.node,
  }),
})

const unfinished = (count: number) =>
  counted(
    count,
    ['# saga is unfinished', '# sagas are unfinished'],
    ['# saga reste inachevée', '# sagas restent inachevées'],
  )

const sagas = (count: number) => counted(count, ['# saga', '# sagas'], ['# saga', '# sagas'])

export function impact(settings: SagaSettings, variant: string): ImpactRules<State, SagaTrace> {
  return {
    fold,
    work({ t, run, control }) {
      const found = findBacklog(t, run.state.backlog, control.state.backlog, {
        behind: unfinished,
        caughtUp: unfinished,
      })
      // The client waits for the outcome, so its latency already shows the sagas that finished late.
      return found?.kind === 'behind' ? found : undefined
    },
    why(effect) {
      if (!isWorse(effect.kind, 'unnoticed')) return explainSurvival(effect)
      const { badRequests, isAboutWork, kind } = effect
      const hub = variant === 'choreography' ? BUS : ORCHESTRATOR
      const ofSagas =
        (hub === BUS ? explainChoreography(effect, settings) : explainOrchestration(effect, settings)) ??
        explainSteps(effect, settings, hub)
      const failedReads = badRequests.filter(({ client }) => client === 'reader').length
      const isAboutReads = !isAboutWork && kind === 'some-failed' && 2 * failedReads > badRequests.length

      const reason = isAboutReads || (!ofSagas && strikes(effect, 'reader')) ? explainReads(effect, settings) : ofSagas
      return reason && causeSo(effect, reason)
    },
  }
}

function explainSurvival(effect: Effect): LocalizedText | undefined {
  if (!isOnly(effect, 'traffic')) return undefined
  return causeBut(effect, {
    en: 'a saga holds no lock between its steps, so it delays no other',
    fr: 'une saga ne garde aucun verrou entre ses étapes et n’en retarde donc aucune autre',
  })
}

function explainReads(effect: Effect, settings: SagaSettings): LocalizedText | undefined {
  const isMissing = (id: string) => isBlocked(effect, 'reader', id) || isLossy(effect, 'reader', id)
  if (effect.moment.statusOf('reader') !== 'up' || !servicesOf(settings).some(isMissing)) return undefined
  const tense = tenseOf(effect)
  return {
    en: `reads ${tense('fail', 'failed')}, since each needs a response from every service`,
    fr: `des lectures ${tense('échouent', 'ont échoué')}, car chacune attend la réponse de tous les services`,
  }
}

function explainOrchestration(effect: Effect<State>, settings: SagaSettings): LocalizedText | undefined {
  const { backlog, tally } = effect.run.state
  const tense = tenseOf(effect)
  const crashedAt = hasCause(effect, 'crash', ORCHESTRATOR) ? lookUp(tally.crashes, ORCHESTRATOR) : undefined
  const forgotten = entriesIn(backlog.open).filter(([, began]) => began <= (crashedAt ?? -1)).length
  if (!settings.progressLog && forgotten > 0)
    return {
      en: `@orchestrator has forgotten ${sagas(forgotten).en}, since it keeps no progress log`,
      fr: `@orchestrator a oublié ${sagas(forgotten).fr}, faute de journal de progression`,
    }
  const blocked = servicesOf(settings).filter((id) => isBlocked(effect, ORCHESTRATOR, id))
  if (
    crashedAt !== undefined &&
    settings.progressLog &&
    effect.run.nodes[ORCHESTRATOR]?.status === 'up' &&
    !isOngoing(effect)
  )
    return {
      en: 'no saga could advance until @orchestrator restarted and read its progress log',
      fr: 'aucune saga n’a avancé avant que @orchestrator redémarre et relise son journal de progression',
    }
  if (isBlocked(effect, CLIENT, ORCHESTRATOR) && blocked.length > 0)
    return {
      en: `no saga ${tense('can', 'could')} start or finish, since @orchestrator drives every step`,
      fr: `aucune saga ne ${tense('peut', 'pouvait')} démarrer ni se terminer, car @orchestrator pilote chaque étape`,
    }
  if (isStopped(effect, ORCHESTRATOR) || hasCause(effect, 'fail')) return undefined
  const [service] = blocked
  const compensated = countDueToFaults(effect, 'compensated')

  if (service && isOngoing(effect) && keysSince(tally.compensating, effect.since).includes(service))
    return {
      en: `@orchestrator gives up on the step of @${service}, and cannot compensate it either`,
      fr: `@orchestrator abandonne l’étape de @${service}, sans pouvoir non plus la compenser`,
    }
  if (compensated > 0)
    return {
      en: `@orchestrator ran out of attempts for a step, and compensated ${sagas(compensated).en}`,
      fr: `@orchestrator a épuisé ses tentatives pour une étape, et a compensé ${sagas(compensated).fr}`,
    }
  if (!service) return undefined
  return {
    en: `@orchestrator ${tense('keeps', 'kept')} resending its command to @${service}`,
    fr: `@orchestrator ${tense('renvoie', 'renvoyait')} sans cesse sa commande à @${service}`,
  }
}

function explainChoreography(effect: Effect<State>, settings: SagaSettings): LocalizedText | undefined {
  const tense = tenseOf(effect)
  const services = servicesOf(settings)
  const blocked = services.filter((id) => isBlocked(effect, BUS, id))
  const [service] = blocked

  // Without an outbox, a saga that outlasts a crash may have lost its event, and then nothing waits for it.
  if (!service || (!settings.outbox && effect.isAboutWork && !isOngoing(effect))) return undefined
  if (strikes(effect, BUS) && blocked.some((id) => !strikes(effect, id)))
    return {
      en: `no saga ${tense('can', 'could')} finish, since each step is triggered by an event on @bus`,
      fr: `aucune saga ne ${tense('peut', 'pouvait')} se terminer, car chaque étape est déclenchée par un événement de @bus`,
    }
  if (isBlocked(effect, CLIENT, settings.example) && service !== settings.example) return undefined
  if (service === settings.example)
    return {
      en: `no saga ${tense('can', 'could')} finish, since each one begins and ends at @${service}`,
      fr: `aucune saga ne ${tense('peut', 'pouvait')} se terminer, car chacune commence et finit par @${service}`,
    }
  return {
    en: `the sagas ${tense('wait', 'waited')} while @bus ${tense('keeps', 'kept')} redelivering their events to @${service}`,
    fr: `les sagas ${tense('attendent', 'ont attendu')} pendant que @bus ${tense('relivre', 'relivrait')} leurs événements à @${service}`,
  }
}

/** The reasons that both variants share. */
function explainSteps(effect: Effect<State>, settings: SagaSettings, hub: string): LocalizedText | undefined {
  const tense = tenseOf(effect)
  const services = servicesOf(settings)
  const compensated = countDueToFaults(effect, 'compensated')
  if (compensated > 0 && hasCause(effect, 'fail'))
    return {
      en: `steps were rejected, and ${sagas(compensated).en} had to be compensated`,
      fr: `des étapes ont été refusées, et il a fallu compenser ${sagas(compensated).fr}`,
    }
  if (services.some((id) => isLossy(effect, hub, id)))
    return {
      en: `each lost message ${tense('holds', 'held')} up its saga until it ${tense('is', 'was')} resent`,
      fr: `chaque message perdu ${tense('retarde', 'a retardé')} sa saga jusqu’à son renvoi`,
    }
  if (!services.some((id) => isSlow(effect, id))) return undefined
  return {
    en: `the sagas ${tense('take', 'took')} longer, since each step waits for the one before`,
    fr: `les sagas ${tense('durent', 'ont duré')} plus longtemps, car chaque étape attend la précédente`,
  }
}
