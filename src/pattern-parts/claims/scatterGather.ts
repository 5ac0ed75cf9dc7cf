// The claims of the patterns that gather parts into one response (roles/scatterGather.ts).
import { ALL_BUT_DISK_LOSS, type Claim, HELD, type Monitor, NOT_EXERCISED, violatedBy } from '../../sim/claim.ts'
import type { Settings } from '../../sim/run.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Violation } from '../../sim/violation.ts'
import { explainHiddenGap, explainRefusal } from '../accounts/scatterGather.ts'
import type { GatherTrace } from '../roles/gatherTrace.ts'
import { succeedDespite } from './succeedDespite.ts'

interface MissingPartsState {
  /** The parts delivered to the gatherer so far, for each request that it has not answered. */
  readonly delivered: SortedMap<readonly string[]>
  readonly isTested: boolean
  readonly evidence: readonly number[] | null
}

/**
 * Checks that each response accounts for all `count` parts, by either including a part or listing it as missing. The
 * claim counts as tested once the gatherer responds to a request for which only some parts have arrived.
 */
function missingPartsMonitor(gatherer: string, count: number): Monitor<MissingPartsState, GatherTrace> {
  return {
    start: { delivered: SortedMap.EMPTY, isTested: false, evidence: null },
    next: (state, event, id) => {
      const { delivered } = state
      if (event.type === 'operation.invoked') return { ...state, delivered: delivered.set(event.id, []) }
      if (event.type === 'message.delivered' && event.message.type === 'result') {
        const { call, part } = event.message
        const parts = delivered.get(call)
        return parts && !parts.includes(part) ? { ...state, delivered: delivered.set(call, [...parts, part]) } : state
      }
      if (event.type !== 'message.sent' || event.from !== gatherer) return state
      const { message } = event
      if (message.type !== 'response' && message.type !== 'error') return state
      // `arrived` is undefined if the request was duplicated and this is the second response to it.
      const arrived = delivered.get(message.call)
      const answered = { ...state, delivered: delivered.delete(message.call) }
      if (message.type === 'error')
        return arrived?.length && arrived.length < count ? { ...answered, isTested: true } : answered
      const { parts, missing = [] } = message.value
      const isAccountedFor = !arrived || new Set([...arrived, ...missing]).size === count
      if (!isAccountedFor || parts + missing.length !== count) return { ...answered, evidence: state.evidence ?? [id] }
      return missing.length > 0 ? { ...answered, isTested: true } : answered
    },
    judge: ({ isTested, evidence }) => (evidence ? violatedBy(evidence) : isTested ? HELD : NOT_EXERCISED),
  }
}

interface GathererOptions extends Pick<Claim, 'counterexample'> {
  /** The node that gathers the parts. */
  gatherer(variant: string): string
}

interface CompletenessOptions<S extends Settings> extends GathererOptions {
  /** How many parts a complete response has. */
  count(settings: S, variant: string): number
}

export function completeOrMarked<S extends Settings>({
  gatherer,
  count,
  counterexample,
}: CompletenessOptions<S>): Claim<S> {
  return {
    id: 'complete-or-marked',
    kind: 'safety',
    title: { en: 'Explicit partial results', fr: 'Signalement des résultats partiels' },
    sentence: {
      en: 'A response either contains all its parts or lists the missing ones.',
      fr: 'Une réponse contient toutes ses parties, ou indique celles qui manquent.',
    },
    assumes: {
      en: 'Partial results are not presented as complete.',
      fr: 'Les résultats partiels ne sont pas présentés comme complets.',
    },
    tolerates: [...ALL_BUT_DISK_LOSS, 'diskLose', 'diskCorrupt'],
    counterexample,
    explain: (violation: Violation<S, GatherTrace>) =>
      explainHiddenGap(violation, count(violation.settings, violation.variant)),
    promised: (settings) => settings.gaps !== 'hidden',
    monitor: (settings, variant) => missingPartsMonitor(gatherer(variant), count(settings, variant)),
  }
}

interface TimelinessOptions<S extends Settings, Value> extends GathererOptions {
  /** The nodes that supply parts. The claim must hold even when they fail. */
  sources(settings: S): readonly string[]
  /** The client's timeout, in ms. */
  timeoutMs(settings: S): number
  /** Whether this part can be used in a response. Default: always. */
  isUsable?(value: Value | undefined, settings: S): boolean
}

interface EmptyErrorState {
  /** The state of the wrapped monitor. */
  readonly state: unknown
  /**
   * The status of each open request: `waiting` if no usable part has arrived, `usable` if one has, and `empty` if the
   * gatherer sent an error before any did.
   */
  readonly requests: SortedMap<'waiting' | 'usable' | 'empty'>
  /** True if the last request to complete failed without having received a usable part. */
  readonly wasEmpty: boolean
}

/**
 * Wraps `monitor` so that it accepts a timely error when no usable part has arrived. Such an error is the correct
 * response, but it does not count as a test of the claim.
 */
function excuseEmptyErrors<Value>(
  gatherer: string,
  isUsable: (value: Value | undefined) => boolean,
  monitor: Monitor<unknown>,
): Monitor<EmptyErrorState, GatherTrace<Value>> {
  const updateRequests = (
    requests: EmptyErrorState['requests'],
    event: TraceEvent<GatherTrace<Value>>,
  ): EmptyErrorState['requests'] => {
    if (event.type === 'operation.invoked') return requests.set(event.id, 'waiting')
    if (event.type === 'operation.completed') return requests.delete(event.id)
    if (event.type !== 'message.delivered' && event.type !== 'message.sent') return requests
    const { message } = event
    const isPart = event.type === 'message.delivered' && message.type === 'result' && isUsable(message.value)
    const isError = event.type === 'message.sent' && message.type === 'error' && event.from === gatherer
    if ((!isPart && !isError) || requests.get(message.call) !== 'waiting') return requests
    return requests.set(message.call, isPart ? 'usable' : 'empty')
  }
  return {
    start: { state: monitor.start, requests: SortedMap.EMPTY, wasEmpty: false },
    next: (before, event, id) => {
      const requests = updateRequests(before.requests, event)
      if (event.type !== 'operation.completed') {
        const state = monitor.next(before.state, event, id)
        return state === before.state && requests === before.requests ? before : { ...before, state, requests }
      }
      const wasEmpty = event.outcome === 'fail' && before.requests.get(event.id) === 'empty'
      return {
        state: monitor.next(before.state, wasEmpty ? { ...event, outcome: 'ok' } : event, id),
        requests,
        wasEmpty,
      }
    },
    judge: ({ state, wasEmpty }) => {
      const judgement = monitor.judge(state)
      return wasEmpty && judgement.verdict === 'held' ? { untested: 'notExercised', ...judgement } : judgement
    },
  }
}

export function respondsInTime<S extends Settings, Value = unknown>({
  gatherer,
  counterexample,
  sources,
  timeoutMs,
  isUsable = () => true,
}: TimelinessOptions<S, Value>): Claim<S> {
  const claim = succeedDespite(sources, {
    id: 'answers-in-time',
    title: { en: 'Response within the deadline', fr: 'Réponse avant la deadline' },
    sentence: {
      en: 'Every request gets a response by its deadline, even if some sources are slow or down. The response is an error only if no usable part has arrived.',
      fr: 'Chaque requête reçoit une réponse avant sa deadline, même si certaines sources sont lentes ou en panne. La réponse n’est une erreur que si aucune partie exploitable n’est arrivée.',
    },
    assumes: {
      en: 'Partial results are allowed. The client and the node that gathers the parts are up and can reach each other.',
      fr: 'Les résultats partiels sont acceptés. Le client et le nœud qui agrège les parties fonctionnent et peuvent se joindre.',
    },
    counterexample,
    explain: (violation: Violation<S, GatherTrace>) => explainRefusal(violation),
    promised: ({ gaps }) => gaps !== 'refused',
    recoveryMs: () => 1,
    withinMs: timeoutMs,
  })
  return {
    ...claim,
    monitor: (settings, variant) =>
      excuseEmptyErrors<Value>(
        gatherer(variant),
        (value) => isUsable(value, settings),
        claim.monitor(settings, variant),
      ),
  }
}
