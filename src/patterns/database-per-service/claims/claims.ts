// The claim of this pattern: nothing that the Reports service does can make an order or a payment fail.

import { utilization } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { type Claim, type Monitor, violatedBy } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { parseLine } from '../../../sim/interventions/syntax/parse.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { DatabaseSettings } from '../parameters.ts'
import type { DatabaseTrace } from '../protocol/trace.ts'
import { explainHarm } from './accounts.ts'
import { isOrderOrPayment } from './activity.ts'

/** The Reports service and the databases that only it uses. */
const REPORTS_NODES: readonly string[] = ['reports', 'reportsDb', 'copy']

/** At half load, a backlog of this many queries is practically never reached. */
const MAX_BACKLOG = 20

const affectsReports = (intervention: Intervention) =>
  'node' in intervention && REPORTS_NODES.includes(intervention.node)

function isIsolated(settings: DatabaseSettings, variant: string, interventions: readonly Intervention[]): boolean {
  const others = interventions.filter(
    (intervention) =>
      !affectsReports(intervention) &&
      !(intervention.kind === 'ask' && intervention.client === 'reports' && intervention.operation === 'report'),
  )
  const isShortQuery = (intervention: Intervention) =>
    intervention.kind === 'ask' &&
    (intervention.client === 'reports' ? intervention.operation === 'page' : intervention.operation !== 'report')
  // Typed requests may all arrive together, and a purchase is two queries.
  const backlog = MAX_BACKLOG + 2 * others.length
  return (
    (variant === 'perService' || settings.reportsCopy) &&
    others.every(isShortQuery) &&
    utilization(settings) <= 0.5 &&
    backlog <= settings.queue &&
    6 * maxLatencyMs(settings) + backlog * settings.serviceTime < settings.callTimeout
  )
}

interface IsolationState {
  /** Orders and payments in progress, by operation id. */
  readonly open: SortedMap<EventRef>
  /** True once the Reports service has received a request or has had a fault. */
  readonly isReportsInvolved: boolean
  readonly isTested: boolean
  readonly failure: readonly number[] | null
}

function involvesReports(event: TraceEvent<DatabaseTrace>): boolean {
  if (event.type === 'operation.invoked') return event.client === 'reports'
  const parsed = event.type === 'intervention' ? parseLine(event.text) : null
  return parsed?.ok === true && affectsReports(parsed.intervention)
}

function succeedInTime({ callTimeout }: DatabaseSettings): Monitor<IsolationState, DatabaseTrace> {
  // A service that is paused does not time out, so the deadline falls just after the timeout that it should have had.
  const withinUs = (callTimeout + 1) * US_PER_MS
  return {
    start: { open: SortedMap.EMPTY, isReportsInvolved: false, isTested: false, failure: null },
    next: (before, event, id) => {
      const state =
        !before.isReportsInvolved && involvesReports(event) ? { ...before, isReportsInvolved: true } : before
      if (event.type === 'operation.invoked' && isOrderOrPayment(event.operation.type))
        return { ...state, open: state.open.set(event.id, { t: event.t, id }) }
      if (event.type !== 'operation.completed') return state
      const invocation = state.open.get(event.id)
      if (!invocation) return state
      const failure = state.failure ?? (event.outcome === 'ok' ? null : [invocation.id, id])
      return { ...state, open: state.open.delete(event.id), isTested: state.isReportsInvolved, failure }
    },
    judge: ({ open, isTested, failure }) => {
      if (failure) return violatedBy(failure)
      const oldest = open.first()?.value
      return {
        verdict: 'held',
        ...(!isTested && { untested: 'notExercised' }),
        ...(oldest && { deadline: { due: oldest.t + withinUs, evidence: [oldest.id] } }),
      }
    },
  }
}

export const claims: readonly Claim<DatabaseSettings>[] = [
  {
    id: 'others-unharmed',
    kind: 'safety',
    title: { en: 'Workload isolation', fr: 'Isolation des charges de travail' },
    sentence: {
      en: 'Whatever happens to the Reports service, every order and every payment succeeds in time.',
      fr: 'Quoi qu’il arrive au service Rapports, toutes les commandes et tous les paiements aboutissent à temps.',
    },
    assumes: {
      en: 'The Reports service has its own database or a read replica, and no other service has a fault. Orders and payments use at most half of a database’s capacity. If about 20 queries arrive together, a database can queue them all and finish them before the timeout.',
      fr: 'Le service Rapports a sa propre base ou un réplica en lecture, et aucun autre service ne subit de panne. Les commandes et les paiements utilisent au plus la moitié de la capacité d’une base. Si une vingtaine de requêtes arrivent ensemble, une base peut toutes les mettre en attente, puis les traiter avant le timeout.',
    },
    tolerates: ['crash', 'restart', 'pause', 'slow', 'diskFull', 'diskSlow', 'fail'],
    counterexample: 'one-slow-report',
    explain: explainHarm,
    candidates: ['own-database', 'read-replica'],
    promised: isIsolated,
    monitor: succeedInTime,
  },
]
