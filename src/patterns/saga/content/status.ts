// The status: whether a saga can get through every step, and how many are left unfinished.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeMissing, describeOut, findObstacle, findOutAndCut } from '../../../pattern-parts/status/obstacles.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import type { SagaSettings } from '../parameters.ts'
import { rowOf, stuckSagas } from '../picture/progress.ts'
import { orchestratorFields } from '../protocol/orchestrator.ts'
import { servicesOf } from '../protocol/steps.ts'
import type { SagaTrace } from '../protocol/trace.ts'

/** The sagas that are accepted and have no outcome yet, by id. They outlast the client's request. */
type Unfinished = SortedMap<{ readonly saga: number; readonly since: number }>
type Now = Present<Unfinished, SagaTrace>
/** The `hub` carries every step, and the `entry` takes the client's requests. */
type Setup = SagaSettings & { readonly variant: string; readonly hub: string; readonly entry: string }

const unfinishedFold: TraceFold<Unfinished, SagaTrace> = {
  start: SortedMap.EMPTY,
  next(sagas, event) {
    if (event.type !== 'message.sent') return sagas
    const { message, t: since } = event
    if (message.type === 'result') return sagas.delete(message.saga)
    if (message.type !== 'accepted' || sagas.has(message.saga)) return sagas
    return sagas.set(message.saga, { saga: message.saga, since })
  },
}

export function statusRules(settings: SagaSettings, variant: string): StatusRules<Unfinished, SagaTrace> {
  const hub = variant === 'choreography' ? 'bus' : 'orchestrator'
  const setup = { ...settings, variant, hub, entry: hub === 'bus' ? settings.example : hub }
  return {
    fold: unfinishedFold,
    examines: [...STRAINS, 'fail', 'duplicate', 'skew', 'traffic'],
    status: (present) =>
      findOutage(present, setup) ?? findSetback(present, setup) ?? findLeftover(present, setup) ?? completing(setup),
  }
}

const describeUnfinished = ({ folded }: Now) =>
  counted(
    folded.size,
    ['# saga is unfinished', '# sagas are unfinished'],
    ['# saga reste inachevée', '# sagas restent inachevées'],
  )

function findOutage(present: Now, setup: Setup): Status | undefined {
  const { hub, entry, readShare, requestRate } = setup
  const services = servicesOf(setup)
  const hasReads = requestRate > 0 && readShare > 0
  const [unread] = services.flatMap((service) => findObstacle(present, 'reader', service) ?? [])
  const status = hasReads && !unread ? 'partly-down' : 'stopped'
  const unfinished = present.folded.size > 0 ? toSentence(describeUnfinished(present)) : undefined
  const missing = services.filter((id) => !(present.isRunning(hub) ? present.canTalk(hub, id) : present.isRunning(id)))
  const out =
    missing.length > 0 && describeMissing(present, missing, services.length, { en: 'services', fr: 'services' })
  const none = { en: 'no saga can complete', fr: 'aucune saga ne peut aboutir' }
  if (!present.isRunning(hub)) {
    const both = out ? undefined : findOutAndCut(present, hub, services)
    return explain(
      { level: status, cause: both ?? joinClauses([describeOut(present, hub), out]), effect: none },
      unfinished,
    )
  }
  const obstacle = missing.includes(entry) ? undefined : findObstacle(present, 'client', entry)
  if (out && obstacle) return explain({ level: status, cause: joinClauses([obstacle, out]), effect: none })
  if (out) {
    const effect =
      hub === 'bus'
        ? none
        : {
            en: 'sagas can neither complete nor finish compensating',
            fr: 'les sagas ne peuvent ni aboutir ni achever leur compensation',
          }
    return explain({ level: status, cause: out, effect }, unfinished)
  }
  if (obstacle) {
    const effect = present.canSend('client', entry)
      ? {
          en: 'sagas run, but @client learns no outcome',
          fr: 'les sagas s’exécutent sans que @client apprenne leur issue',
        }
      : { en: 'no new saga starts', fr: 'aucune nouvelle saga ne démarre' }
    return explain({ level: status, cause: obstacle, effect })
  }
  const rejecting = services.find((service) => present.faults.fail[service] === 100)
  if (rejecting) {
    const cause = { en: `@${rejecting} rejects every step`, fr: `@${rejecting} refuse toutes ses étapes` }
    return explain({ level: status, cause, effect: none }, unfinished)
  }
  if (!hasReads || !unread) return undefined
  const effect = { en: 'no read succeeds', fr: 'aucune lecture n’aboutit' }
  const rule = { en: 'A read needs every service.', fr: 'Une lecture exige tous les services.' }
  return explain({ level: readShare === 100 ? 'stopped' : 'partly-down', cause: unread, effect }, rule)
}

function findSetback(present: Now, setup: Setup): Status | undefined {
  const { hub, retryDelay, attempts, serviceTime, latency } = setup
  const services = servicesOf(setup)
  const rejecting = services.find((service) => present.faults.fail[service])
  if (rejecting) {
    const percent = present.faults.fail[rejecting] ?? 0
    return say(
      'degraded',
      `@${rejecting} rejects ${percent}% of its steps, and those sagas must undo their earlier steps.`,
      `@${rejecting} refuse ${frenchPercent(percent)} de ses étapes, et ces sagas doivent compenser les précédentes.`,
    )
  }
  const strain = findStrain(present, ['client', hub, ...services, ...(setup.readShare > 0 ? ['reader'] : [])])
  if (!strain) return undefined
  const mayGiveUp =
    hub !== 'bus' && serviceTime + 2 * (latency + strain.delayMs) + 20 * strain.slowdown > attempts * retryDelay
  const status = mayGiveUp || isHeavyLoss(strain) || strain.delayMs > 500 ? null : 'degraded'
  const retry = formatMs(retryDelay)
  return explainWith(
    { level: status, cause: strain.clause },
    {
      en: `Each step waits for the one before, and unanswered messages are resent after ${retry.en}.`,
      fr: `Chaque étape attend la précédente, et un message sans réponse est renvoyé après ${retry.fr}.`,
    },
  )
}

function findLeftover(present: Now, setup: Setup): Status | undefined {
  const { t, nodes, flights, folded } = present
  const stuck = stuckSagas(present).length
  if (stuck > 0) {
    const { en, fr } = counted(stuck, ['# saga waits', '# sagas wait'], ['# saga attend', '# sagas attendent'])
    return say('behind', `${en} for an operator, after too many errors.`, `${fr} un opérateur, après trop d’erreurs.`)
  }
  const oldest = folded.first()?.value
  if (!oldest) return undefined
  const unfinished = describeUnfinished(present)
  const isLogged = setup.hub === 'bus' ? setup.outbox : setup.progressLog
  if (!isLogged && rowOf({ nodes, flights, operations: [] }, setup, setup.variant, oldest.saga).state === 'abandoned') {
    const [en, fr] =
      setup.hub === 'bus'
        ? [
            'Without an outbox, a crash lost the event of a saga',
            'Faute d’outbox, un crash a fait perdre l’événement d’une saga',
          ]
        : ['Without a progress log, @orchestrator forgot a saga', 'Faute de journal, @orchestrator a oublié une saga']
    return say('behind', `${en}, which stays half done.`, `${fr}, qui reste à moitié faite.`)
  }
  const { rollingBack = [] } = orchestratorFields.of(nodes.orchestrator)
  if (rollingBack.length > 0) {
    const { en, fr } = counted(rollingBack.length, ['# saga', '# sagas'], ['# saga', '# sagas'])
    return say(
      'degraded',
      `@orchestrator is compensating ${en}, undoing the steps in reverse order.`,
      `@orchestrator compense ${fr}, en annulant les étapes dans l’ordre inverse.`,
    )
  }
  // Long enough for every step and its compensation.
  const usualMs = 2 * servicesOf(setup).length * (setup.serviceTime + 2 * maxLatencyMs(setup))
  if (t - oldest.since <= usualMs * US_PER_MS) return undefined
  return say(
    'behind',
    `Every service is reachable, but ${unfinished.en}.`,
    `Tous les services sont joignables, mais ${unfinished.fr}.`,
  )
}

function completing({ hub, deduplication }: Setup): Status {
  if (!deduplication)
    return say(
      'working',
      'Sagas advance, but without deduplication, a message that is resent runs its step again.',
      'Les sagas avancent, mais sans déduplication, un message renvoyé fait rejouer son étape.',
    )
  return say(
    'working',
    `@${hub} reaches every service, so each saga runs its steps in turn, or compensates them if one is rejected.`,
    `@${hub} joint tous les services\u00a0: chaque saga enchaîne ses étapes, ou les compense si l’une est refusée.`,
  )
}
