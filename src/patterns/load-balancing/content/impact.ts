// How the load balancer dealt with a faulty server, and what replaced the load balancer itself.
import { type ImpactFacts, type ImpactRules, isHarmless } from '../../../pattern-api/impact.ts'
import { aboutNodes, sinceCauses } from '../../../pattern-parts/impact/aboutCauses.ts'
import {
  type CallLog,
  callLogFold,
  having,
  type Incident,
  incidentsOf,
  isMost,
  sentBadRequests,
} from '../../../pattern-parts/impact/callLog.ts'
import { explainCalls, explainCutOff, findOverload } from '../../../pattern-parts/impact/calls.ts'
import { causesOf, isOnly, strikes, strikesOnly } from '../../../pattern-parts/impact/causes.ts'
import { withOwnCauses } from '../../../pattern-parts/impact/ownCauses.ts'
import { about, causeAnd, causeBut, causeSo } from '../../../pattern-parts/impact/reasons.ts'
import { startTime } from '../../../sim/intervention.ts'
import { BLOCKING } from '../../../sim/interventionCategory.ts'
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
    why: withOwnCauses(
      (facts) =>
        explainCutOff(facts, chain) ??
        explainBalancer(sinceCauses(facts)) ??
        explainServers(sinceCauses(aboutNodes(facts, ...serversOf(settings))), settings) ??
        explainCalls(facts, chain),
    ),
  }
}

function explainBalancer(facts: ImpactFacts<Log>): LocalizedText | undefined {
  const { run, since } = facts
  if (isHarmless(facts)) return undefined
  const [cause] = causesOf(facts, ...BLOCKING).filter(({ nodes }) => nodes.includes(PRIMARY))
  const [takeover] = cause ? incidentsOf(run, 'takeover', startTime(cause.fault)) : []
  if (cause && takeover && facts.kind !== 'down') {
    const { en, fr } = formatDuration(takeover.t - startTime(cause.fault))
    return causeAnd(about(facts, [cause]), {
      en: `@${STANDBY} took over its address ${en} later`,
      fr: `@${STANDBY} a repris son adresse ${fr} plus tard`,
    })
  }
  if (!incidentsOf(run, 'helpless', since).some(({ node }) => node === PRIMARY)) return undefined
  return causeSo(facts, {
    en: `every server failed its health checks, which left @${PRIMARY} with none to use`,
    fr: `tous les serveurs ont échoué à leurs health checks, et @${PRIMARY} n’en avait plus aucun à utiliser`,
  })
}

function explainServers(facts: ImpactFacts<Log>, settings: LoadBalancingSettings): LocalizedText | undefined {
  const { run, since, causes } = facts
  const struck = serversOf(settings).filter((server) => strikes(facts, server))
  if (struck.length === 0 || strikes(facts, 'client')) return undefined
  const forwarded = incidentsOf(run, 'forwarded', since).filter(({ node }) => struck.includes(node))
  const { length: lost } = having(sentBadRequests(facts), forwarded)
  const lists = incidentsOf(run, 'unhealthy', since)
  const delays = struck.flatMap((server) => {
    const start = Math.min(...causes.filter(({ nodes }) => nodes.includes(server)).map(({ fault }) => startTime(fault)))
    const removal = lists.find(({ t, nodes }) => t >= start && nodes?.includes(server))
    return removal ? [removal.t - start] : []
  })
  if (delays.length === 0 && isOnly(facts, 'slow') && strikesOnly(facts, ...struck) && !findOverload(facts))
    return explainShare(facts, struck)
  if (isHarmless(facts) || !isMost(facts, lost)) return undefined
  const [servers, toServers] = [mentionAll(struck), mentionAll(struck, 'à')]
  const isAlone = strikesOnly(facts, ...struck)
  const them = isAlone ? (struck.length > 1 ? 'them' : 'it') : servers.en
  if (!settings.healthChecks)
    return causeAnd(facts, {
      en: `without health checks, @${PRIMARY} never stopped sending requests to ${them}`,
      fr: `sans health checks, @${PRIMARY} a continué d’envoyer des requêtes ${toServers.fr}`,
    })
  const checks = settings.unhealthyThreshold
  const toUse = isAlone ? `de ${struck.length > 1 ? 'les ' : 'l’'}utiliser` : `d’utiliser ${servers.fr}`
  if (delays.length === 0)
    return causeBut(facts, {
      en: `@${PRIMARY} kept using ${them}, because a removal required ${checks > 1 ? `${checks} failed health checks in a row` : 'a failed health check'}`,
      fr: `@${PRIMARY} a continué ${toUse}, car il fallait ${checks > 1 ? `${checks} échecs consécutifs` : 'un échec'} au health check pour écarter un serveur`,
    })
  if (delays.length < struck.length) return undefined
  const { en, fr } = formatDuration(Math.max(...delays))
  return causeAnd(facts, {
    en: `@${PRIMARY} kept using ${them} for ${delays.length > 1 ? 'up to ' : ''}${en}, until the health checks took ${struck.length > 1 ? 'them' : 'it'} out of rotation`,
    fr: `il a fallu ${delays.length > 1 ? 'jusqu’à ' : ''}${fr} aux health checks pour écarter ${servers.fr}`,
  })
}

/** Below this ratio to its share in the control run, a slow server has been avoided. */
const AVOIDED_RATIO = 0.75
const SAMPLE_MIN = 20

function explainShare(facts: ImpactFacts<Log>, slow: readonly string[]): LocalizedText | undefined {
  const fault = facts.causes[0]?.fault
  if (fault?.kind !== 'slow' || facts.causes.length > 1) return undefined
  const [share, usual] = [facts.run, facts.control].map((run) => {
    const all = incidentsOf(run, 'forwarded', fault.from).filter(({ t }) => t < (fault.to ?? facts.t))
    return all.length < SAMPLE_MIN
      ? undefined
      : Math.round((100 * all.filter(({ node }) => slow.includes(node)).length) / all.length)
  })
  if (share === undefined || usual === undefined) return undefined
  if (share < AVOIDED_RATIO * usual)
    return causeSo(facts, {
      en: `@${PRIMARY} sent it only ${share}% of the requests, instead of ${usual}%`,
      fr: `@${PRIMARY} ne lui a envoyé que ${share}${NNBSP}% des requêtes, au lieu de ${usual}${NNBSP}%`,
    })
  return causeBut(facts, {
    en: `it stayed in rotation, and still received ${share}% of the requests`,
    fr: `il est resté en service, et a encore reçu ${share}${NNBSP}% des requêtes`,
  })
}
