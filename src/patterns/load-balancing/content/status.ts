// The status: which load balancer gets the requests, and whether the servers that it believes healthy really are.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import {
  describeDead,
  findTrouble,
  isFatal,
  ROUTE_FAULTS,
  type Trouble,
  worstOf,
} from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import { FAILOVER_TIMEOUT_MS, PRIMARY, STANDBY } from '../protocol/failover.ts'
import { balancerFields } from '../protocol/routing.ts'
import { serversOf } from '../protocol/servers.ts'
import type { LoadBalancingTrace } from '../protocol/trace.ts'

type Now = Present<string, LoadBalancingTrace>

const SERVERS = { en: 'servers', fr: 'serveurs' }

/** The load balancer to which the client sends its requests. */
const addressFold: TraceFold<string, LoadBalancingTrace> = {
  start: PRIMARY,
  next(holder, event) {
    if (event.type === 'node.crashed' && event.node === 'client') return PRIMARY
    const isAdvert = event.type === 'message.delivered' && event.to === 'client' && event.message.type === 'advert'
    return isAdvert ? event.from : holder
  },
}

export function statusRules(settings: LoadBalancingSettings, variant: string): StatusRules<string, LoadBalancingTrace> {
  return {
    fold: addressFold,
    examines: ROUTE_FAULTS,
    status: (present) => (settings.standby && findFailover(present)) || statusOf(present, settings, variant),
  }
}

function findFailover(present: Now): Status | undefined {
  const { canSend, canTalk, folded: holder } = present
  const claims = (id: string) => canSend(id, 'client') && (id === PRIMARY || !canSend(PRIMARY, STANDBY))
  if (claims(PRIMARY) && claims(STANDBY))
    return say(
      null,
      `@${STANDBY} no longer hears @${PRIMARY}, so both will claim the address.`,
      `@${STANDBY} n’entend plus @${PRIMARY}, donc les deux vont revendiquer l’adresse.`,
    )
  const next = [PRIMARY, STANDBY].find((id) => id !== holder && claims(id))
  if (!next) return undefined
  const isUseful = canTalk('client', next) && membersOf(present, 'server').some((server) => canTalk(next, server))
  const status = isUseful ? 'degraded' : null
  if (next === PRIMARY)
    return say(
      status,
      `@${PRIMARY} is back, and is reclaiming the address.`,
      `@${PRIMARY} est de retour et reprend l’adresse.`,
    )
  const [{ en, fr }, silence] = [describeOut(present, PRIMARY), formatMs(FAILOVER_TIMEOUT_MS)]
  return say(
    status,
    `${en}. @${STANDBY} takes over its address after ${silence.en} of silence.`,
    `${fr}. @${STANDBY} reprend son adresse après ${silence.fr} de silence.`,
  )
}

function describeNoFailover(present: Now): LocalizedText {
  const other = present.folded === PRIMARY ? STANDBY : PRIMARY
  if (other === STANDBY && present.canSend(PRIMARY, STANDBY))
    return {
      en: `@${STANDBY} still hears it, and stays passive.`,
      fr: `@${STANDBY} l’entend toujours et reste passif.`,
    }
  const { en, fr } = describeOut(present, other)
  return { en: `${en} too.`, fr: `${fr}, lui aussi.` }
}

function statusOf(present: Now, settings: LoadBalancingSettings, variant: string): Status {
  const { folded: balancer, nodes } = present
  const perSecond = settings.requestRate * trafficOf(present)
  const route = { perSecond, timeoutMs: settings.callTimeout, settings }
  const front = findTrouble(present, {
    ...route,
    from: 'client',
    stops: [{ id: balancer }],
    timeoutMs: 2 * settings.callTimeout,
  })
  if (front?.symptom === 'broken' && settings.standby) return explain(front, describeNoFailover(present))
  if (front && isFatal(front)) return explain(front)
  const servers = serversOf(settings)
  const removed = nodes[balancer]?.state === 'panicking' ? [] : (balancerFields.of(nodes[balancer]).down ?? [])
  const used = servers.filter((server) => !removed.includes(server))
  const troubleOf = (server: string, share = 0) =>
    findTrouble(present, {
      ...route,
      from: balancer,
      stops: [serverStop(server, settings)],
      perSecond: perSecond * share,
    })
  const dead = servers.filter((server) => isFatal(troubleOf(server)))
  const describe = (group: readonly string[]) => describeDead(present, [balancer], group, servers.length, SERVERS)
  if (dead.length === servers.length)
    return explain({
      level: 'stopped',
      cause: describe(dead),
      effect: { en: 'no request succeeds', fr: 'aucune requête n’aboutit' },
    })
  const database = findDatabaseTrouble(
    present,
    servers.filter((server) => !dead.includes(server)),
    settings,
  )
  if (database) return database
  const alive = used.filter((server) => !dead.includes(server))
  const troubles = alive.map((server) => troubleOf(server, 1 / used.length))
  const isAtRisk = front?.level === null || troubles.every((trouble) => trouble && trouble.level !== 'degraded')
  const status = isAtRisk ? null : 'degraded'
  if (used.length === 0) {
    const isRecovering = !front && servers.some((server) => !troubleOf(server))
    return say(
      isRecovering ? 'degraded' : null,
      `Every server has failed its health checks, so @${balancer} rejects all requests for now.`,
      `Tous les serveurs ont échoué aux health checks, donc @${balancer} rejette toutes les requêtes pour l’instant.`,
    )
  }
  const stillUsed = dead.filter((server) => used.includes(server))
  if (stillUsed.length > 0)
    return explainWith(
      { level: status, cause: describe(stillUsed) },
      describeDetection(present, stillUsed.length, settings),
    )
  const out = dead.length > 0 && describe(dead)
  const trouble = worstOf([front, ...troubles])
  if (trouble) {
    const isOneServer =
      !front &&
      troubles.filter(Boolean).length === 1 &&
      alive.length > 1 &&
      trouble.symptom !== 'loss' &&
      present.faults.delays.length === 0
    if (out && trouble.symptom === 'loss') {
      const effect = {
        en: 'attempts and health checks may fail',
        fr: 'des tentatives et des health checks risquent d’échouer',
      }
      return explain({ level: status, cause: joinClauses([out, trouble.cause]), effect })
    }
    if (out) return explainWith({ level: status, cause: out }, toSentence(trouble.cause))
    return isOneServer
      ? explainWith({ level: status, cause: trouble.cause }, describeShare(variant))
      : explain({ ...trouble, level: status })
  }
  const [left] = removed.filter((server) => !dead.includes(server))
  if (left) return say('degraded', ...describeReturn(left, troubleOf(left), settings))
  const count = used.length
  if (out)
    return say(
      'working',
      `${out.en}, but health checks have steered all requests to ${count > 1 ? `the other ${count}` : 'the last server'}.`,
      `${out.fr}, mais grâce aux health checks, toutes les requêtes vont ${count > 1 ? `aux ${count} autres` : 'au dernier serveur'}.`,
    )
  const [en, fr] =
    count > 1 ? [`${count} healthy servers`, `${count} serveurs sains`] : ['its only server', 'son unique serveur']
  return balancer === STANDBY
    ? say(
        'working',
        `@${STANDBY} has taken over, and sends requests to ${en}.`,
        `@${STANDBY} a pris le relais et envoie les requêtes à ${fr}.`,
      )
    : say('working', `@${PRIMARY} sends requests to ${en}.`, `@${PRIMARY} envoie les requêtes à ${fr}.`)
}

function findDatabaseTrouble(
  present: Now,
  servers: readonly string[],
  settings: LoadBalancingSettings,
): Status | undefined {
  const { databaseShare, deepChecks, healthChecks, panicThreshold, callTimeout: timeoutMs } = settings
  const isChecked = deepChecks && healthChecks
  if (!isChecked && databaseShare === 0) return undefined
  const troubles = servers.map((from) =>
    findTrouble(present, { from, stops: [{ id: 'db' }], perSecond: 0, timeoutMs, settings }),
  )
  const isLost = troubles.every(isFatal)
  const trouble = troubles.find(isFatal) ?? (present.faults.fail.db || present.faults.slow.db ? troubles[0] : undefined)
  if (!trouble) return undefined
  const cause = isLost && trouble.symptom === 'broken' ? describeOut(present, 'db') : trouble.cause
  if (isLost && isChecked && panicThreshold === 0) {
    const effect = {
      en: 'every server fails its deep health checks, even for requests that need no data',
      fr: 'tous les serveurs échouent aux health checks approfondis, même si une requête peut s’en passer',
    }
    return explain({ level: present.nodes[present.folded]?.state === 'helpless' ? 'stopped' : null, cause, effect })
  }
  if (!isLost) {
    const effect = { en: 'queries may be late or fail', fr: 'des accès aux données risquent de tarder ou d’échouer' }
    return explain({ level: isChecked ? null : 'degraded', cause, effect })
  }
  const effect = {
    en: `the ${databaseShare}% of requests that need it fail`,
    fr: `les ${frenchPercent(databaseShare)} de requêtes qui en ont besoin échouent`,
  }
  return explain({ level: databaseShare === 100 ? 'stopped' : 'partly-down', cause, effect })
}

/** Why servers that cannot answer still get requests. */
function describeDetection({ nodes, folded }: Now, count: number, settings: LoadBalancingSettings): LocalizedText {
  const [en, fr] = count > 1 ? ['they still get', 'ils reçoivent'] : ['it still gets', 'il reçoit']
  if (!settings.healthChecks)
    return { en: `Without health checks, ${en} requests.`, fr: `Sans health checks, ${fr} toujours des requêtes.` }
  if (nodes[folded]?.state === 'panicking')
    return { en: `In panic mode, ${en} requests.`, fr: `En mode panique, ${fr} toujours des requêtes.` }
  const checks = counted(
    settings.unhealthyThreshold,
    ['a health check fails', '# health checks in a row fail'],
    ['un health check n’a pas échoué', '# health checks de suite n’ont pas échoué'],
  )
  return { en: `Until ${checks.en}, ${en} requests.`, fr: `Tant que ${checks.fr}, ${fr} encore des requêtes.` }
}

function describeShare(variant: string): LocalizedText {
  return variant === 'leastConnections' || variant === 'twoChoices'
    ? { en: 'Its share depends on its open requests.', fr: 'Sa part dépend de ses requêtes en cours.' }
    : { en: 'It still gets its full share.', fr: 'Il reçoit toujours toute sa part.' }
}

/** For a server that can answer, but is out of rotation. */
function describeReturn(
  server: string,
  trouble: Trouble | undefined,
  settings: LoadBalancingSettings,
): [string, string] {
  if (trouble)
    return [
      `${trouble.cause.en}, and health checks have taken @${server} out of rotation.`,
      `${trouble.cause.fr}, et les health checks ont retiré @${server} de la rotation.`,
    ]
  const checks = counted(
    settings.healthyThreshold,
    ['a health check', '# health checks in a row'],
    ['un health check', '# health checks de suite'],
  )
  return [
    `@${server} is working, but gets no requests until it passes ${checks.en}.`,
    `@${server} fonctionne, mais ne recevra de requêtes qu’après avoir réussi ${checks.fr}.`,
  ]
}
