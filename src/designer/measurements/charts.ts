// The charts of a design, beyond those that every pattern has. Levels come from the fields that the nodes show, so they
// are samples.
import { sum } from 'd3-array'
import type { Chart, Series } from '../../pattern-api/chart.ts'
import { countChart } from '../../pattern-api/defaultCharts.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { ServerComponent } from '../components/turn.ts'
import { initialConfiguration, isReplicated, type Phases } from '../control/configuration.ts'
import { isSpare, phasesIn } from '../control/shownPlan.ts'
import type { Component, Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { type Cause, isFailure } from '../messages.ts'
import { autoscaleOf, componentsByNode, nodeIdsOf } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'
import { lookupIn } from './lookups.ts'

export function chartsOf(design: Design): readonly Chart[] {
  const servers = design.components.filter((component) => component.kind !== 'client')
  const ofKind = (kind: Component['kind']) => servers.filter((server) => server.kind === kind)
  const level = (id: Level, title: LocalizedText, components = servers) =>
    components.length > 0 ? [levelChart(design, components, id, title)] : []
  const lookups = (kind: keyof typeof LOOKUPS) => (ofKind(kind).length > 0 ? [lookupChart(kind, ofKind(kind))] : [])
  return [
    ...level('busy', { en: 'Busy workers', fr: 'Workers occupés' }),
    ...level('replicas', { en: 'Running replicas', fr: 'Réplicas en marche' }, servers.filter(autoscaleOf)),
    ...level('queued', { en: 'Queued requests', fr: 'Requêtes en file' }),
    failureChart(design),
    ...lookups('cache'),
    ...lookups('cdn'),
    ...level('messages', { en: 'Backlog', fr: 'Messages en attente' }, ofKind('queue')),
  ]
}

const TONES = ['calm', 'trying', 'good', 'waiting', 'leading', 'vote'] as const

type Level = 'busy' | 'queued' | 'messages' | 'replicas'

interface Levels {
  readonly byNode: ReadonlyMap<string, number>
  readonly phases: Phases
}

/** Returns a node's new level, if the event changes it. */
function levelIn(event: TraceEvent<TraceTypes>, level: Level): number | undefined {
  if (event.type === 'node.crashed') return 0
  const fields = designFields.changedBy(event)
  // A replica shows its phase as soon as it is up.
  return level === 'replicas' ? fields.phase && 1 : fields[level]
}

/** Plots one line per component, summed over the replicas that have been started. `busy` is a share of their workers. */
function levelChart(
  design: Design,
  components: readonly ServerComponent[],
  level: Level,
  title: LocalizedText,
): Chart<Levels> {
  const owners = componentsByNode({ components })
  function totalOf(component: ServerComponent, { byNode, phases }: Levels): number {
    const nodes = nodeIdsOf(component).filter((node) => !isSpare(phases[node]))
    const total = sum(nodes, (node) => byNode.get(node))
    return level === 'busy' ? (100 * total) / (Math.max(1, nodes.length) * component.workers) : total
  }
  return {
    id: level,
    title,
    kind: 'level',
    ...(level === 'busy' && { unit: '%' }),
    series: components.map(({ id, name = id }, index) => ({
      id,
      title: { en: name, fr: name },
      tone: TONES[index] ?? 'neutral',
    })),
    start: { byNode: new Map(), phases: initialConfiguration(design).phases },
    next(before, event, record) {
      if (event.type !== 'node.context' && event.type !== 'node.crashed') return before
      const phases = phasesIn(event)
      if (phases) {
        const after = { ...before, phases }
        for (const component of components.filter(autoscaleOf)) record(component.id, totalOf(component, after))
        return after
      }
      const component = owners.get(event.node) as ServerComponent | undefined
      const value = levelIn(event, level)
      if (!component || value === undefined) return before
      const after = { ...before, byNode: new Map(before.byNode).set(event.node, value) }
      record(component.id, totalOf(component, after))
      return after
    },
  }
}

const CAUSES: Readonly<Record<Cause, Omit<Series, 'id'>>> = {
  error: { title: { en: 'server error', fr: 'erreur du serveur' }, tone: 'bad' },
  refused: { title: { en: 'connection refused', fr: 'connexion refusée' }, tone: 'news' },
  'queue-full': { title: { en: 'queue full', fr: 'file pleine' }, tone: 'trying' },
  'waited-too-long': { title: { en: 'queued too long', fr: 'attente trop longue' }, tone: 'waiting' },
  timeout: { title: { en: 'timeout', fr: 'timeout' }, tone: 'warning' },
  deadline: { title: { en: 'deadline exceeded', fr: 'deadline dépassée' }, tone: 'neutral' },
  breaker: { title: { en: 'circuit breaker', fr: 'disjoncteur' }, tone: 'leading' },
  'rate-limit': { title: { en: 'rate limit', fr: 'limite de débit' }, tone: 'vote' },
  bulkhead: { title: { en: 'bulkhead', fr: 'cloison' }, tone: 'calm' },
  quota: { title: { en: 'third party’s quota', fr: 'quota du service tiers' }, tone: 'probe' },
  'no-primary': { title: { en: 'no primary', fr: 'pas de primaire' }, tone: 'command' },
}

function failureChart({ components }: Design): Chart {
  const isPossible: Partial<Record<string, boolean>> = {
    quota: components.some(({ kind }) => kind === 'third-party'),
    'no-primary': components.some(isReplicated),
  }
  return countChart<DesignTrace>({
    id: 'failures',
    title: { en: 'Failures by cause', fr: 'Échecs par cause' },
    minValues: 1,
    series: Object.entries(CAUSES).flatMap(([id, series]) => (isPossible[id] === false ? [] : { id, ...series })),
    seriesOf(event) {
      const result = event.type === 'operation.completed' ? event.value : null
      return result !== null && isFailure(result) && result.cause
    },
  })
}

const HITS_AND_MISSES: readonly Series[] = [
  { id: 'hit', title: { en: 'hits', fr: 'succès de cache' }, tone: 'good' },
  { id: 'miss', title: { en: 'misses', fr: 'défauts de cache' }, tone: 'warning' },
]
const STALE: Series = { id: 'stale', title: { en: 'stale answers', fr: 'réponses périmées' }, tone: 'waiting' }

const LOOKUPS = {
  cache: { id: 'lookups', title: { en: 'Cache lookups', fr: 'Lectures du cache' }, series: HITS_AND_MISSES },
  cdn: { id: 'cdn', title: { en: 'CDN lookups', fr: 'Lectures du CDN' }, series: [...HITS_AND_MISSES, STALE] },
}

function lookupChart(kind: keyof typeof LOOKUPS, components: readonly Component[]): Chart {
  const nodes = componentsByNode({ components })
  return countChart<DesignTrace>({
    ...LOOKUPS[kind],
    seriesOf: (event) => event.type === 'message.sent' && nodes.has(event.from) && (lookupIn(event.message) ?? false),
  })
}
