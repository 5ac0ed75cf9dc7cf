// The claims of the timeout pattern: the client's wait is bounded, and servers cancel the calls that it has abandoned.

import type { FieldsOf } from '../../../pattern-parts/node/shownFields.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import {
  ALL_BUT_DISK_LOSS,
  type Claim,
  type Deadline,
  exercisedBy,
  HELD,
  type Monitor,
  NOT_EXERCISED,
  violatedBy,
} from '../../../sim/claim.ts'
import type { Intervention, InterventionKind } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { chainFields } from '../protocol/server.ts'
import type { TimeoutTrace } from '../protocol/trace.ts'
import { explainLongWait, explainWastedWork } from './accounts.ts'
import { SERVERS } from './work.ts'

/** The calls that a server is working on, and those in its queue. */
type Holding = Partial<FieldsOf<typeof chainFields>>

interface Abandoned {
  readonly holdings: Readonly<Record<string, Holding>>
  /** By call, when the client abandoned it. */
  readonly abandoned: SortedMap<EventRef>
  /** When a server must next have dropped an abandoned call that it holds. */
  readonly deadline: Deadline | null
  /** True once a server has held an abandoned call. */
  readonly isExercised: boolean
  readonly evidence: readonly number[] | null
}

/** A server drops an abandoned call, and sends nothing more for it, once a message from the client could have reached it. */
function abandonedCallsAreDropped(settings: TimeoutSettings): Monitor<Abandoned, TimeoutTrace> {
  const tripUs = maxLatencyMs(settings) * US_PER_MS
  const dueAt = (server: string, since: EventRef) => since.t + Math.ceil((SERVERS.indexOf(server) + 1) * tripUs)

  function withDeadline(state: Abandoned): Abandoned {
    let deadline: Deadline | null = null
    for (const [server, { calls = [], queue = [] }] of Object.entries(state.holdings)) {
      for (const call of [...calls, ...queue]) {
        const since = state.abandoned.get(call)
        if (since && (!deadline || dueAt(server, since) < deadline.due))
          deadline = { due: dueAt(server, since), evidence: [since.id] }
      }
    }
    return { ...state, deadline, isExercised: state.isExercised || deadline !== null }
  }

  function next(state: Abandoned, event: TraceEvent<TimeoutTrace>, id: number): Abandoned {
    const { holdings, abandoned } = state
    if (event.type === 'operation.completed' && event.outcome === 'unknown')
      return withDeadline({ ...state, abandoned: abandoned.set(event.id, { t: event.t, id }) })
    if (event.type === 'node.crashed') return withDeadline({ ...state, holdings: { ...holdings, [event.node]: {} } })
    if (event.type === 'node.context' && SERVERS.includes(event.node)) {
      const holding = { ...holdings[event.node], ...chainFields.changedBy(event) }
      return withDeadline({ ...state, holdings: { ...holdings, [event.node]: holding } })
    }
    // An error can be the refusal of a call that the server never held.
    if (event.type !== 'message.sent' || event.from === 'client' || event.message.type === 'error') return state
    const since = abandoned.get(event.message.call)
    return since && event.t > dueAt(event.from, since) ? { ...state, evidence: [since.id, id] } : state
  }

  return {
    start: { holdings: {}, abandoned: SortedMap.EMPTY, deadline: null, isExercised: false, evidence: null },
    next,
    judge: ({ evidence, deadline, isExercised }) => {
      if (evidence) return violatedBy(evidence)
      if (deadline) return { verdict: 'pending', ...deadline }
      return isExercised ? HELD : NOT_EXERCISED
    },
  }
}

/** No request stays open for longer than the client's timeout. */
function everyRequestEnds({ callTimeout }: TimeoutSettings): Monitor<unknown> {
  return exercisedBy<SortedMap<EventRef>>((event) => event.type === 'operation.completed', {
    start: SortedMap.EMPTY,
    next: (open, event, id) => {
      if (event.type === 'operation.invoked') return open.set(event.id, { t: event.t, id })
      return event.type === 'operation.completed' ? open.delete(event.id) : open
    },
    judge: (open) => {
      const oldest = open.first()?.value
      if (!oldest) return HELD
      return { verdict: 'held', deadline: { due: oldest.t + callTimeout * US_PER_MS, evidence: [oldest.id] } }
    },
  })
}

/** Faults that can make a node's timer fire late. */
const DELAYS_TIMERS: readonly InterventionKind[] = ['pause', 'slow', 'slowCall', 'drift']

function affectsClient(interventions: readonly Intervention[], kinds: readonly InterventionKind[]): boolean {
  return interventions.some((fault) => 'node' in fault && fault.node === 'client' && kinds.includes(fault.kind))
}

export const claims: readonly Claim<TimeoutSettings>[] = [
  {
    id: 'no-work-for-nobody',
    kind: 'safety',
    title: { en: 'Cancellation of abandoned work', fr: 'Annulation du travail abandonné' },
    sentence: {
      en: 'When the client times out, every server cancels the call. A server may stop later than the client, but only by the time that the call spent on the network.',
      fr: 'Quand le client abandonne, tous les serveurs annulent l’appel. Ils peuvent s’arrêter un peu après lui, mais ce retard ne dépasse pas le temps de trajet de l’appel sur le réseau.',
    },
    assumes: {
      en: 'Deadlines are propagated, no message is delayed or duplicated, and clocks run at the same rate. A server may take a long time over a call, but no machine is paused or slowed down. The client neither crashes nor stalls.',
      fr: 'La deadline est propagée, aucun message n’est retardé ni dupliqué, et les horloges avancent au même rythme. Un traitement peut être long, mais aucune machine n’est mise en pause ni ralentie. Le client ne subit ni crash ni blocage.',
    },
    tolerates: ['crash', 'restart', 'slow', 'partition', 'heal', 'cut', 'drop', 'skew', 'fail'],
    counterexample: 'one-slow-answer',
    explain: explainWastedWork,
    // A server that is slow for one call still handles its deadline on time. One that is slow as a whole does not.
    promised: ({ timeouts }, variant, interventions) =>
      variant === 'deadline' &&
      timeouts &&
      !interventions.some(({ kind }) => kind === 'slow') &&
      !affectsClient(interventions, ['crash', ...DELAYS_TIMERS]),
    monitor: abandonedCallsAreDropped,
  },
  {
    id: 'every-request-ends',
    kind: 'safety',
    title: { en: 'Bounded waiting time', fr: 'Temps d’attente borné' },
    sentence: {
      en: 'Whatever happens to the servers, the client never waits longer than its timeout.',
      fr: 'Quoi qu’il arrive aux serveurs, le client n’attend jamais au-delà de son timeout.',
    },
    assumes: {
      en: 'Timeouts are on, and the client’s timers fire on time: it is not paused or slowed, and its clock does not drift.',
      fr: 'Les timeouts sont actifs et ceux du client expirent à l’heure : il n’est ni suspendu ni ralenti, et son horloge ne dérive pas.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'waiting-for-ever',
    explain: explainLongWait,
    promised: ({ timeouts }, _, interventions) => timeouts && !affectsClient(interventions, DELAYS_TIMERS),
    monitor: everyRequestEnds,
  },
]
