// The status: how the caller's list differs from the instances that can answer, and what keeps it that way.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { describeMissing, findNoReply, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { describeLateRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain } from '../../../pattern-parts/status/strain.ts'
import { describeTurn, diagnoseRoute, isFatal, ROUTE_FAULTS, worstOf } from '../../../pattern-parts/status/trouble.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import type { RegistrySettings } from '../parameters.ts'
import { callerFields } from '../protocol/caller.ts'
import { isConsul } from '../protocol/leases.ts'
import { registryFields, WARM_UP_MS } from '../protocol/registry.ts'
import type { RegistryTrace } from '../protocol/trace.ts'

/** The fold is the time at which the registry last restarted (µs). */
interface Discovery extends Present<number | null, RegistryTrace> {
  readonly settings: RegistrySettings
  readonly caller: string
  readonly instances: readonly string[]
  /** The instances that a lookup would return, and those that the caller sends its requests to. */
  readonly offered: readonly string[]
  readonly called: readonly string[]
  readonly isWarmingUp: boolean
}

const INSTANCES = { en: 'instances', fr: 'instances' }

const WARMING_UP = {
  en: `After a restart, @registry ignores lookups for ${formatMs(WARM_UP_MS).en}`,
  fr: `Après un redémarrage, @registry ne répond pas pendant ${formatMs(WARM_UP_MS).fr}`,
}

const REASONS = {
  renewed: {
    en: 'heartbeats still renew every lease in time',
    fr: 'les heartbeats renouvellent encore chaque bail à temps',
  },
  inMemory: { en: 'Eureka keeps its list in memory', fr: 'Eureka garde sa liste en mémoire' },
  unchanged: { en: 'Consul writes to it only when its list changes', fr: 'Consul n’y écrit que si sa liste change' },
  cached: { en: 'requests follow the cached list', fr: 'les requêtes utilisent la liste en cache' },
}

export function statusRules(settings: RegistrySettings, variant: string): StatusRules<number | null, RegistryTrace> {
  const caller = variant === 'serverSide' ? 'router' : 'client'
  function survey(present: Present<number | null, RegistryTrace>): Discovery {
    const { t, nodes, folded: restartedAt } = present
    const { listed = [], left = [] } = registryFields.of(nodes.registry)
    const offered = listed.filter((_, index) => !isConsul(settings) || (left[index] ?? 0) > 0)
    const called = settings.clientCache ? (callerFields.of(nodes[caller]).knows ?? []) : offered
    const isWarmingUp = !isConsul(settings) && restartedAt !== null && t < restartedAt + WARM_UP_MS * US_PER_MS
    return { ...present, settings, caller, instances: membersOf(present, 'server'), offered, called, isWarmingUp }
  }
  return {
    fold: {
      start: null,
      next: (at, event) => (event.type === 'node.restarted' && event.node === 'registry' ? event.t : at),
    },
    examines: ROUTE_FAULTS,
    absorbs: (kind, node, present) => findExcuse(survey(present), kind, node),
    status(present) {
      const now = survey(present)
      return findStop(now) ?? findSlowCalls(now) ?? findStaleList(now) ?? withTrueList(now)
    },
  }
}

function findExcuse(now: Discovery, kind: InterventionKind, node: string | undefined): LocalizedText | undefined {
  const { caller, instances, offered, settings } = now
  if (kind === 'diskFull') return isConsul(settings) ? REASONS.unchanged : REASONS.inMemory
  const isAboutLeases = (kind === 'drift' || kind === 'skew') && node !== 'client' && node !== caller
  if (!isAboutLeases) return absorbedByCalls(['client', caller])(kind, node, now)
  const { left = [] } = registryFields.of(now.nodes.registry)
  return offered.length === instances.length && left.every((ms) => ms > 0) ? REASONS.renewed : undefined
}

function routeTo(now: Discovery, instance: string): Route {
  const { caller, called, settings } = now
  const perSecond = (settings.requestRate * trafficOf(now)) / called.length
  const extraMs = settings.clientCache ? 0 : 2 * settings.latency
  const stops = [serverStop(instance, settings)]
  return { from: caller, stops, perSecond, timeoutMs: settings.callTimeout, extraMs, settings }
}

function findStop(now: Discovery): Ruling | undefined {
  const { caller, instances, called, settings, canTalk } = now
  const alive = instances.filter((id) => canTalk(caller, id))
  const none =
    instances.length > 0
      ? describeMissing(now, instances, instances.length, INSTANCES)
      : { en: 'every instance has left', fr: 'toutes les instances sont parties' }
  const obstacle = findNoReply(now, 'client', caller) ?? (alive.length === 0 && none)
  if (obstacle)
    return say('stopped', `${obstacle.en}, so no request succeeds.`, `${obstacle.fr}, donc aucune requête n’aboutit.`)
  const noLookup = findNoReply(now, caller, 'registry')
  if (noLookup && !settings.clientCache)
    return say(
      'stopped',
      `${noLookup.en}, and without a cache, every request needs a lookup.`,
      `${noLookup.fr}, et sans cache, chaque requête doit consulter le registre.`,
    )
  if (called.some((id) => alive.includes(id)) && (settings.clientCache || !now.isWarmingUp)) return undefined
  const lost = {
    en: `@${caller} knows no instance that can answer`,
    fr: `@${caller} ne connaît aucune instance capable de répondre`,
  }
  if (noLookup) return say('stopped', `${noLookup.en}, and ${lost.en}.`, `${noLookup.fr}, et ${lost.fr}.`)
  if (!alive.some((id) => canTalk(id, 'registry')))
    return say(
      alive.some((id) => now.offered.includes(id)) ? null : 'stopped',
      `${lost.en}, and no such instance can register.`,
      `${lost.fr}, et celles qui le sont ne peuvent pas s’enregistrer.`,
    )
  return now.isWarmingUp
    ? say(
        'degraded',
        `${WARMING_UP.en}, so @${caller} finds no working instance.`,
        `${WARMING_UP.fr}, donc @${caller} ne trouve aucune instance disponible.`,
      )
    : say(
        'degraded',
        `${lost.en}, so requests fail until its list is updated.`,
        `${lost.fr}, donc les requêtes échouent jusqu’à la mise à jour de sa liste.`,
      )
}

function findStaleList(now: Discovery): Ruling | undefined {
  const { caller, called, canTalk } = now
  const dead = called.filter((id) => !canTalk(caller, id))
  if (dead.length === 0) return undefined
  const out = describeMissing(now, dead, called.length, INSTANCES)
  const share = counted(
    dead.length,
    [`# request in ${called.length} fails`, `# requests in ${called.length} fail`],
    [`# requête sur ${called.length} échoue`, `# requêtes sur ${called.length} échouent`],
  )
  const { en, fr } = explainStaleness(now, dead)
  return say('degraded', `${out.en}, so ${share.en}. ${en}`, `${out.fr}, donc ${share.fr}. ${fr}`)
}

function explainStaleness(now: Discovery, dead: readonly string[]): LocalizedText {
  const { caller, offered, canTalk, canSend, nodes, settings } = now
  if (!canTalk(caller, 'registry') || now.isWarmingUp)
    return { en: `@${caller} gets no fresh list from @registry.`, fr: `@${caller} ne reçoit plus de liste à jour.` }
  if (!dead.some((id) => offered.includes(id)))
    return {
      en: `The cached list is stale until its next refresh.`,
      fr: 'La liste en cache reste périmée jusqu’à son rafraîchissement.',
    }
  if (dead.some((id) => canSend(id, 'registry')))
    return {
      en: '@registry still gets heartbeats, and sees nothing wrong.',
      fr: '@registry reçoit toujours les heartbeats, et ne remarque rien.',
    }
  if (nodes.registry?.state === 'preserving')
    return {
      en: '@registry is in self-preservation, and evicts nothing.',
      fr: '@registry est en autopréservation, et n’évince personne.',
    }
  return isConsul(settings)
    ? {
        en: 'An instance stays listed until its lease expires.',
        fr: 'Une instance reste dans la liste jusqu’à l’expiration de son bail.',
      }
    : { en: 'Eviction waits for the lease to expire.', fr: 'Il n’y a pas d’éviction avant l’expiration du bail.' }
}

/** Loss, errors or slowness on the way of the requests, besides the listed instances that cannot be reached. */
function findSlowCalls(now: Discovery): Ruling | undefined {
  const { caller, called, settings, canTalk } = now
  const alive = called.filter((id) => canTalk(caller, id))
  const routes = alive.map((id) => routeTo(now, id))
  const troubles = routes.map((route) => diagnoseRoute(now, route))
  const trouble = worstOf(troubles)
  if (trouble && troubles.every(isFatal)) {
    const isFromSettings = trouble.symptom === 'tooSlow' && !findStrain(now, [caller, ...alive])
    return explain({ ...trouble, cause: (isFromSettings && describeLateRoutes(now, routes)) || trouble.cause })
  }
  const front = findStrain(now, ['client', caller]) ?? (!settings.clientCache && findStrain(now, [caller, 'registry']))
  const cause = front ? front.clause : trouble?.cause
  if (!cause) return undefined
  const dead = called.filter((id) => !alive.includes(id))
  if (dead.length > 0) {
    const second = (front || findStrain(now, [caller, ...alive]))?.brief ?? cause
    return counting(joinClauses([describeMissing(now, dead, called.length, INSTANCES), second]))
  }
  const [struck, ...others] = alive.filter((_, index) => troubles[index])
  if (front || !struck || others.length > 0 || alive.length === 1) return counting(cause)
  return explain({ level: 'degraded', cause }, describeTurn(struck, alive.length))
}

/** Every instance that is called can answer. */
function withTrueList(now: Discovery): Ruling {
  const { caller, instances, called, settings, canSend } = now
  const list = counted(called.length, ['# instance', '# instances'], ['# instance', '# instances'])
  const noLookup = findNoReply(now, caller, 'registry') ?? (now.isWarmingUp && WARMING_UP)
  if (noLookup)
    return say(
      'working',
      `${noLookup.en}, but requests still go to the ${list.en} in the cached list.`,
      `${noLookup.fr}, mais les requêtes suivent toujours la liste en cache, qui compte ${list.fr}.`,
    )
  const silent = called.filter((id) => !canSend(id, 'registry'))
  if (silent.length > 0) {
    const { en, fr } = counted(
      silent.length,
      ['# working instance', '# working instances'],
      ['# instance en marche', '# instances en marche'],
    )
    const level = silent.length < called.length ? 'working' : null
    return now.nodes.registry?.state === 'preserving'
      ? say(
          'working',
          `@registry gets no heartbeat from ${en}, but in self-preservation it evicts nothing.`,
          `@registry ne reçoit plus de heartbeats pour ${fr}, mais en autopréservation, il n’évince personne.`,
        )
      : say(
          level,
          `@registry gets no heartbeat from ${en}, which it may evict by mistake.`,
          `@registry ne reçoit plus de heartbeats pour ${fr}, d’où un risque d’éviction à tort.`,
        )
  }
  const strain = findStrain(now, [caller, 'registry', ...called])
  const heartbeats = { en: 'requests do not wait for heartbeats', fr: 'les requêtes n’attendent pas les heartbeats' }
  if (strain) return tolerating(strain.clause, settings.clientCache ? REASONS.cached : heartbeats)
  const unlisted = instances.filter((id) => !called.includes(id))
  const absent = counted(
    unlisted.length,
    ['# other is not in its list', '# others are not in its list'],
    ['# autre n’est pas dans sa liste', '# autres ne sont pas dans sa liste'],
  )
  const calls = counted(
    called.length,
    [`@${caller} calls # working instance`, `@${caller} calls # working instances in turn`],
    [`@${caller} appelle # instance en marche`, `@${caller} appelle à tour de rôle # instances en marche`],
  )
  const evicted = unlisted.filter((id) => !canSend(id, 'registry') && !now.offered.includes(id))
  if (evicted.length > 0) {
    const out = describeMissing(now, evicted, instances.length, INSTANCES)
    const [them, les] = evicted.length > 1 ? ['them', 'les a évincées'] : ['it', 'l’a évincée']
    return say(
      'working',
      `${out.en}, and @registry has evicted ${them}, so ${calls.en}.`,
      `${out.fr}, et @registry ${les}, donc ${calls.fr}.`,
    )
  }
  const { en, fr } = joinPhrases([calls, unlisted.length > 0 && absent])
  return say('working', `${en}.`, `${fr}.`)
}
