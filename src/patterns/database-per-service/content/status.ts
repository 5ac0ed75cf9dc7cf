// The status: how far a fault or a heavy report spreads, to every service of a shared database or only to its owner.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeOut, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { findTrouble, isFatal, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import { type Activity, activityFold } from '../claims/activity.ts'
import type { DatabaseSettings } from '../parameters.ts'
import { RENAMED_KEY } from '../protocol/database.ts'
import { databaseOf, databasesOf, SERVICES } from '../protocol/nodes.ts'
import type { DatabaseTrace } from '../protocol/trace.ts'

type Now = Present<Activity, DatabaseTrace>
type Setup = DatabaseSettings & { readonly variant: string }

/** A shorter wait for a connection happens by chance. */
const BACKLOG_MS = 200

export function statusRules(settings: DatabaseSettings, variant: string): StatusRules<Activity, DatabaseTrace> {
  const setup = { ...settings, variant }
  return {
    fold: activityFold(settings, variant),
    examines: [...ROUTE_FAULTS, 'duplicate'],
    status: (present) =>
      findOutage(present, setup) ??
      findBusyPool(present, setup) ??
      findDelay(present, setup) ??
      serving(present, setup),
  }
}

const dbOf = (service: string, setup: Setup) => databaseOf(service, setup.variant, setup)
const workMsOf = (service: string, setup: Setup) => (service === 'reports' ? setup.reportTime : setup.serviceTime)

/** Of the requests that are not reports, two in three are orders. */
function rateOf(service: string, { requestRate, reportRate }: Setup): number {
  const reports = Math.min(requestRate, reportRate)
  return service === 'reports' ? reports : ((requestRate - reports) * (service === 'orders' ? 2 : 1)) / 3
}

/** Without traffic, any service may be asked. */
const usedServices = (setup: Setup) => SERVICES.filter((id) => setup.requestRate === 0 || rateOf(id, setup) > 0)

function troubleOf(present: Now, service: string, setup: Setup) {
  const stops = [{ id: dbOf(service, setup), workMs: workMsOf(service, setup) }]
  const timeoutMs = service === 'reports' ? Infinity : setup.callTimeout
  return findTrouble(present, { from: service, stops, perSecond: rateOf(service, setup), timeoutMs, settings: setup })
}

const mention = (ids: readonly string[]) => joinPhrases(ids.map((id) => ({ en: `@${id}`, fr: `@${id}` })))

const RENAMED = { en: '@payments reads a renamed column', fr: '@payments lit une colonne renommée' }

function findOutage(present: Now, setup: Setup): Status | undefined {
  const causeOf = (service: string) => {
    const trouble = troubleOf(present, service, setup)
    if (isFatal(trouble)) return trouble?.cause
    return service === 'payments' && present.nodes.db?.disk[RENAMED_KEY] ? RENAMED : undefined
  }
  const used = usedServices(setup)
  const failing = used.filter(causeOf)
  const causes = (failing.length > 0 ? failing : SERVICES).flatMap((service) => causeOf(service) ?? [])
  const [first, second] = new Map(causes.map((cause) => [cause.en, cause])).values()
  if (!first) return undefined
  const isCutOff = (id: string) =>
    [id, dbOf(id, setup)].every(present.isRunning) && !present.canTalk(id, dbOf(id, setup))
  const several = {
    en: `${failing.length} services are cut off from their database`,
    fr: `${failing.length} services sont coupés de leur base`,
  }
  const isDbIsolated = setup.variant === 'shared' && !SERVICES.some((id) => present.canTalk(id, 'db'))
  const cutOff = isDbIsolated && !setup.reportsCopy ? describeOut(present, 'db') : several
  const cause = second && failing.length > 1 && failing.every(isCutOff) ? cutOff : joinClauses([first, second])
  if (failing.length === 0)
    return say(
      'working',
      `${cause.en}, but orders and payments do not depend on reports.`,
      `${cause.fr}, mais les commandes et les paiements ne dépendent pas des rapports.`,
    )
  if (failing.length === used.length)
    return explain({ level: 'stopped', cause, effect: { en: 'no request succeeds', fr: 'aucune requête n’aboutit' } })
  const spared = used.filter((service) => !failing.includes(service))
  const isStrained = spared.every((id) => troubleOf(present, id, setup)?.level === null)
  const status = isStrained || findBusyPool(present, setup)?.level === null ? null : 'partly-down'
  const { en, fr } = mention(spared)
  const effect = { en: `only ${en} can respond`, fr: `il ne reste que ${fr} pour répondre` }
  return explain({ level: status, cause, effect }, second ? undefined : describeUnpaid(present))
}

function findBusyPool(present: Now, setup: Setup): Status | undefined {
  const { workers, variant } = setup
  const { jobs, serviceOf } = present.folded
  for (const db of databasesOf(variant, setup)) {
    const { running, queue } = loadOf(jobs, db)
    const isReport = ({ call }: { readonly call: number }) => lookUp(serviceOf, String(call)) === 'reports'
    const isShared = db === 'db' && !setup.reportsCopy
    const users = SERVICES.filter((service) => dbOf(service, setup) === db)
    const slowdown = present.faults.slow[db] ?? 1
    const meanMs = (service: string) => slowdown * meanWorkMs(workMsOf(service, setup), setup)
    const needed = users.reduce((sum, id) => sum + (trafficOf(present) * rateOf(id, setup) * meanMs(id)) / 1000, 0)
    const waitMs = queue.reduce((sum, job) => sum + meanMs(isReport(job) ? 'reports' : 'orders'), 0) / workers
    const reports = running.filter(isReport).length
    const waiting = counted(
      queue.length,
      ['# query is waiting', '# queries are waiting'],
      ['# requête attend', '# requêtes attendent'],
    )
    if (reports === workers && queue.length > 0) {
      const [en, fr] = isShared
        ? ['and orders and payments share that queue', 'dans la file qu’empruntent aussi commandes et paiements']
        : ['but orders and payments use other connections', 'mais commandes et paiements ont d’autres connexions']
      return say(
        'partly-down',
        `Reports hold every connection of @${db}. ${waiting.en}, ${en}.`,
        `Les rapports occupent toutes les connexions de @${db}. ${waiting.fr}, ${fr}.`,
      )
    }
    const isTooSmall = needed > workers
    if (!isTooSmall && (queue.length === 0 || waitMs <= BACKLOG_MS)) continue
    const status = db === 'db' && (isTooSmall || waitMs > setup.callTimeout) ? null : 'degraded'
    if (!isTooSmall)
      return say(status, `${waiting.en} for a connection to @${db}.`, `${waiting.fr} une connexion à @${db}.`)
    const count = Math.ceil(needed)
    return say(
      status,
      `The queries to @${db} need ${count} connections, but it has only ${workers}, so they will pile up.`,
      `Les requêtes vers @${db} demandent ${count} connexions, mais il n’y en a que ${workers}\u00a0: elles vont s’accumuler.`,
    )
  }
  return undefined
}

function findDelay(present: Now, setup: Setup): Status | undefined {
  const trouble = usedServices(setup)
    .map((service) => troubleOf(present, service, setup))
    .find(Boolean)
  return trouble && explain(trouble, describeUnpaid(present))
}

function describeUnpaid({ folded: { unpaid, open } }: Now): LocalizedText | undefined {
  const count = Object.keys(unpaid).filter((call) => !open.has(Number(call))).length
  if (count === 0) return undefined
  return counted(
    count,
    ['# order is unpaid.', '# orders are unpaid.'],
    ['# commande reste impayée.', '# commandes restent impayées.'],
  )
}

function serving(present: Now, { variant, reportsCopy }: Setup): Status {
  let cause = { en: 'Each service queries its own database', fr: 'Chaque service interroge sa propre base' }
  if (variant === 'shared')
    cause = reportsCopy
      ? {
          en: 'Orders and payments share @db, and reports use @copy',
          fr: 'Commandes et paiements utilisent @db, et les rapports @copy',
        }
      : {
          en: 'All three services use the connections of @db',
          fr: 'Les trois services utilisent les connexions de @db',
        }
  const [cut] =
    variant === 'shared'
      ? []
      : SERVICES.flatMap((from) => SERVICES.flatMap((to) => findObstacle(present, from, to) ?? []))
  const apart = cut && {
    en: `${cut.en}, which only matters for requests that need both`,
    fr: `${cut.fr}, ce qui ne gêne que les requêtes qui ont besoin des deux`,
  }
  const then = describeUnpaid(present) ?? (apart && toSentence(apart))
  return then ? explainWith({ level: 'working', cause }, then) : say('working', `${cause.en}.`, `${cause.fr}.`)
}
