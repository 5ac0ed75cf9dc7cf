// The status: how far a fault or a heavy report spreads, to every service of a shared database or only to its owner.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findDuplicates } from '../../../pattern-parts/status/duplicates.ts'
import { isBacklog } from '../../../pattern-parts/status/messaging.ts'
import { describeOut, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { findPartialFault } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import { counted } from '../../../text/sentences.ts'
import { type Activity, activityFold } from '../claims/activity.ts'
import type { DatabaseSettings } from '../parameters.ts'
import { RENAMED_KEY } from '../protocol/database.ts'
import { databaseOf, databasesOf, SERVICES } from '../protocol/nodes.ts'
import type { DatabaseTrace, Kind } from '../protocol/trace.ts'

type Now = Present<Activity, DatabaseTrace>
type Setup = DatabaseSettings & { readonly variant: string }

/** A shorter wait for a connection happens by chance. */
const BACKLOG_MS = 200

const KINDS: Readonly<Record<Kind, LocalizedText>> = {
  order: { en: 'orders', fr: 'commandes' },
  payment: { en: 'payments', fr: 'demandes de paiement' },
  report: { en: 'reports', fr: 'demandes de rapport' },
  page: { en: 'pages', fr: 'pages' },
  buy: { en: 'purchases', fr: 'demandes d’achat' },
}
const APART = {
  en: 'orders and payments do not go that way',
  fr: 'les commandes et les paiements ne passent pas par là',
}
const NO_DATA = {
  en: 'requests write nothing to it in this model',
  fr: 'dans ce modèle, les requêtes n’y écrivent rien',
}

export function statusRules(settings: DatabaseSettings, variant: string): StatusRules<Activity, DatabaseTrace> {
  const setup = { ...settings, variant }
  return {
    fold: activityFold(settings, variant),
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(SERVICES, [], { ...offRoute(APART), diskFull: NO_DATA, diskSlow: NO_DATA }),
    findLoss: findUnpaid,
    kindOf: ({ operation }) => KINDS[operation.type],
    status: (present) => findFault(present, setup) ?? serving(present, setup),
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

const pathOf = (service: string, setup: Setup) => [service, dbOf(service, setup)]

const RENAMED = { en: '@payments reads a renamed column', fr: '@payments lit une colonne renommée' }

const findCause = (present: Now, service: string, setup: Setup) =>
  findFatalFault(present, pathOf(service, setup)) ??
  (service === 'payments' && present.nodes.db?.disk[RENAMED_KEY] ? RENAMED : undefined)

function describeFailing(present: Now, failing: readonly string[], setup: Setup): LocalizedText | undefined {
  const isCutOff = (id: string) => pathOf(id, setup).every(present.isRunning) && !present.canTalk(id, dbOf(id, setup))
  if (failing.length > 1 && failing.every(isCutOff))
    return failing.every((id) => dbOf(id, setup) === 'db') && !SERVICES.some((id) => present.canTalk(id, 'db'))
      ? describeOut(present, 'db')
      : {
          en: `${failing.length} services are cut off from their database`,
          fr: `${failing.length} services sont coupés de leur base`,
        }
  // A database that serves nobody is named once.
  const culpritOf = (id: string) => {
    const db = dbOf(id, setup)
    return !present.isRunning(db) || present.faults.fail[db] === 100 ? db : id
  }
  const [first, second] = new Map(failing.map((id) => [culpritOf(id), findCause(present, id, setup)])).values()
  return first && joinClauses([first, second])
}

function findFault(present: Now, setup: Setup): Ruling | undefined {
  const used = usedServices(setup)
  const failing = used.filter((id) => findCause(present, id, setup))
  const spared = used.filter((id) => !failing.includes(id))
  const out = describeFailing(present, failing, setup)
  if (out && spared.length === 0)
    return explain({
      level: 'stopped',
      cause: out,
      effect: { en: 'no request succeeds', fr: 'aucune requête n’aboutit' },
    })
  const paths = spared.map((id) => pathOf(id, setup))
  const impairment = findPartialFault(present, paths, out)
  const busy = findBusyPool(present, setup)
  if (impairment) return explain(impairment, busy?.says)
  if (!out) return busy ?? findDuplicateReports(present, setup)
  const { en, fr } = mentionAll(spared)
  const effect = { en: `only ${en} can respond`, fr: `il ne reste que ${fr} pour répondre` }
  return busy?.level === null ? counting(out, busy.says) : explain({ level: 'partly-down', cause: out, effect })
}

function findBusyPool(present: Now, setup: Setup): Ruling | undefined {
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
    if (needed > workers) {
      const count = Math.ceil(needed)
      return say(
        db === 'db' ? null : 'degraded',
        `The queries to @${db} need ${count} connections, but it has only ${workers}.`,
        `Les requêtes vers @${db} demandent ${count} connexions, mais il n’y en a que ${workers}.`,
      )
    }
    if (isBacklog(present, waitMs, BACKLOG_MS))
      return say('degraded', `${waiting.en} for a connection to @${db}.`, `${waiting.fr} une connexion à @${db}.`)
  }
  return undefined
}

function findDuplicateReports(present: Now, setup: Setup): Ruling | undefined {
  const copies = setup.reportRate > 0 && findDuplicates(present, [['reports', dbOf('reports', setup)]])
  const cost = {
    en: 'Each copy of a report holds a connection.',
    fr: 'Chaque copie d’un rapport occupe une connexion.',
  }
  return copies ? counting(copies, cost) : undefined
}

function findUnpaid({ folded: { unpaid, open } }: Now): LocalizedText | undefined {
  const count = Object.keys(unpaid).filter((call) => !open.has(Number(call))).length
  if (count === 0) return undefined
  return counted(
    count,
    ['# order is unpaid', '# orders are unpaid'],
    ['# commande reste impayée', '# commandes restent impayées'],
  )
}

function serving(present: Now, setup: Setup): Ruling {
  const unused = findCause(present, 'reports', setup)
  if (unused)
    return tolerating(unused, {
      en: 'orders and payments do not depend on reports',
      fr: 'les commandes et les paiements ne dépendent pas des rapports',
    })
  if (setup.variant === 'shared')
    return setup.reportsCopy
      ? say(
          'working',
          'Orders and payments share @db, and reports use @copy.',
          'Commandes et paiements utilisent @db, et les rapports @copy.',
        )
      : say(
          'working',
          'All three services use the connections of @db.',
          'Les trois services utilisent les connexions de @db.',
        )
  const [cut] = SERVICES.flatMap((from) => SERVICES.flatMap((to) => findNoReply(present, from, to) ?? []))
  return cut
    ? tolerating(cut, {
        en: 'that only matters for requests that need both',
        fr: 'cela ne gêne que les requêtes qui ont besoin des deux',
      })
    : say('working', 'Each service queries its own database.', 'Chaque service interroge sa propre base.')
}
