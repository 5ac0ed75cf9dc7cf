// How the load balancer dealt with a faulty server, and what replaced the load balancer itself.
import type { Effect, ImpactRules } from '../../../pattern-api/impact.ts'
import {
  type CallLog,
  callLogFold,
  having,
  type Incident,
  incidentsOf,
  isMost,
  sentBadRequests,
} from '../../../pattern-parts/impact/callLog.ts'
import { causesOf, explainCalls, explainCutOff, findOverload } from '../../../pattern-parts/impact/calls.ts'
import {
  causeAnd,
  causeBut,
  causeSo,
  isHarmless,
  isOnly,
  OUTAGES,
  strikes,
  strikesOnly,
} from '../../../pattern-parts/impact/reasons.ts'
import { startTime } from '../../../sim/intervention.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import { NNBSP } from '../../../text/punctuation.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import { PRIMARY, STANDBY } from '../protocol/failover.ts'
import { balancerFields } from '../protocol/routing.ts'
import { serversOf } from '../protocol/servers.ts'
import type { LoadBalancingTrace } from '../protocol/trace.ts'

/** `unhealthy` lists the servers that a load balancer leaves out from then on. */
type Kind = 'forwarded' | 'unhealthy' | 'takeover' | 'helpless'
type Log = CallLog<Kind>

function incidentOf(event: TraceEvent<LoadBalancingTrace>): Incident<Kind> | false {
  if (event.type === 'message.sent')
    return (
      event.message.type === 'request' &&
      event.from !== 'client' && { kind: 'forwarded', node: event.to, call: event.message.call }
    )
  const { down } = balancerFields.changedBy(event)
  if (event.type === 'node.context' && down) return { kind: 'unhealthy', node: event.node, nodes: down }
  if (event.type !== 'node.state') return false
  if (event.node === STANDBY && event.previous === 'standingBy' && event.state === 'serving')
    return { kind: 'takeover', node: STANDBY }
  return event.state === 'helpless' && { kind: 'helpless', node: event.node }
}

export function impact(settings: LoadBalancingSettings): ImpactRules<Log, LoadBalancingTrace> {
  const timeouts = [
    { timer: 'callTimeout', ms: settings.callTimeout },
    { timer: 'patience', ms: 2 * settings.callTimeout },
  ]
  const chain = { required: settings.standby ? [] : [PRIMARY], timeouts }
  return {
    fold: callLogFold({
      timeouts,
      overflow: { size: settings.queue, reply: 'error' },
      unrelated: ['check', 'healthy', 'unhealthy', 'query', 'rows', 'noRows'],
      incidentOf,
    }),
    why: (effect) =>
      explainCutOff(effect, chain) ??
      explainBalancer(effect) ??
      explainServers(effect, settings) ??
      explainCalls(effect, chain),
  }
}

function explainBalancer(effect: Effect<Log>): LocalizedText | undefined {
  const { run, since } = effect
  if (isHarmless(effect)) return undefined
  const [cause] = causesOf(effect, ...OUTAGES).filter(({ nodes }) => nodes.includes(PRIMARY))
  const [takeover] = cause ? incidentsOf(run, 'takeover', startTime(cause.fault)) : []
  if (cause && takeover && effect.kind !== 'down') {
    const { en, fr } = formatDuration(takeover.t - startTime(cause.fault))
    return causeAnd(effect, {
      en: `@${STANDBY} took over its address ${en} later`,
      fr: `@${STANDBY} a repris son adresse ${fr} plus tard`,
    })
  }
  if (!incidentsOf(run, 'helpless', since).some(({ node }) => node === PRIMARY)) return undefined
  return causeSo(effect, {
    en: `every server failed its health checks, which left @${PRIMARY} with none to use`,
    fr: `tous les serveurs ont échoué à leurs health checks, et @${PRIMARY} n’en avait plus aucun à utiliser`,
  })
}

function explainServers(effect: Effect<Log>, settings: LoadBalancingSettings): LocalizedText | undefined {
  const { run, since, causes } = effect
  const struck = serversOf(settings).filter((server) => strikes(effect, server))
  if (struck.length === 0 || strikes(effect, 'client')) return undefined
  const forwarded = incidentsOf(run, 'forwarded', since).filter(({ node }) => struck.includes(node))
  const { length: lost } = having(sentBadRequests(effect), forwarded)
  const lists = incidentsOf(run, 'unhealthy', since)
  const delays = struck.flatMap((server) => {
    const start = Math.min(...causes.filter(({ nodes }) => nodes.includes(server)).map(({ fault }) => startTime(fault)))
    const removal = lists.find(({ t, nodes }) => t >= start && nodes?.includes(server))
    return removal ? [removal.t - start] : []
  })
  if (delays.length === 0 && isOnly(effect, 'slow') && strikesOnly(effect, ...struck) && !findOverload(effect))
    return explainShare(effect, struck)
  if (isHarmless(effect) || !isMost(effect, lost)) return undefined
  const [servers, toServers] = [mentionAll(struck), mentionAll(struck, 'à')]
  const isAlone = strikesOnly(effect, ...struck)
  const them = isAlone ? (struck.length > 1 ? 'them' : 'it') : servers.en
  if (!settings.healthChecks)
    return causeAnd(effect, {
      en: `without health checks, @${PRIMARY} never stopped sending requests to ${them}`,
      fr: `sans health checks, @${PRIMARY} a continué d’envoyer des requêtes ${toServers.fr}`,
    })
  const checks = settings.unhealthyThreshold
  if (delays.length === 0)
    return causeBut(effect, {
      en: `@${PRIMARY} kept using ${them}, because a removal takes ${checks > 1 ? `${checks} failed health checks in a row` : 'a failed health check'}`,
      fr: `@${PRIMARY} a continué d’utiliser ${servers.fr}, car il faut ${checks > 1 ? `${checks} échecs consécutifs` : 'un échec'} au health check pour écarter un serveur`,
    })
  if (delays.length < struck.length) return undefined
  const { en, fr } = formatDuration(Math.max(...delays))
  return causeAnd(effect, {
    en: `@${PRIMARY} kept using ${them} for ${delays.length > 1 ? 'up to ' : ''}${en}, until the health checks took ${struck.length > 1 ? 'them' : 'it'} out of rotation`,
    fr: `il a fallu ${delays.length > 1 ? 'jusqu’à ' : ''}${fr} aux health checks pour écarter ${servers.fr}`,
  })
}

/** Below this ratio to its share in the control run, a slow server has been avoided. */
const AVOIDED_RATIO = 0.75
const SAMPLE_MIN = 20

function explainShare(effect: Effect<Log>, slow: readonly string[]): LocalizedText | undefined {
  const fault = effect.causes[0]?.fault
  if (fault?.kind !== 'slow' || effect.causes.length > 1) return undefined
  const [share, usual] = [effect.run, effect.control].map((run) => {
    const all = incidentsOf(run, 'forwarded', fault.from).filter(({ t }) => t < (fault.to ?? effect.t))
    return all.length < SAMPLE_MIN
      ? undefined
      : Math.round((100 * all.filter(({ node }) => slow.includes(node)).length) / all.length)
  })
  if (share === undefined || usual === undefined) return undefined
  if (share < AVOIDED_RATIO * usual)
    return causeSo(effect, {
      en: `@${PRIMARY} sent it only ${share}% of the requests, instead of ${usual}%`,
      fr: `@${PRIMARY} ne lui a envoyé que ${share}${NNBSP}% des requêtes, au lieu de ${usual}${NNBSP}%`,
    })
  return causeBut(effect, {
    en: `it stayed in rotation, and still received ${share}% of the requests`,
    fr: `il est resté en service, et a encore reçu ${share}${NNBSP}% des requêtes`,
  })
}
