// The charts of a design, beyond those that every pattern has. Levels come from the fields that the nodes show, so they
// are samples.
import type { Chart, Series } from '../../pattern-api/chart.ts'
import { countChart } from '../../pattern-api/defaultCharts.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { ServerComponent } from '../components/turn.ts'
import type { Design } from '../design.ts'
import type { DesignFields, DesignTrace } from '../messages.ts'
import { type Cause, isFailure } from '../messages.ts'
import { componentsByNode, nodeIdsOf } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'

export function chartsOf(design: Design): readonly Chart[] {
  const servers = design.components.filter((component) => component.kind !== 'client')
  const queues = servers.filter(({ kind }) => kind === 'queue')
  const busyWorkers = levelChart(servers, 'busy', { en: 'Busy workers', fr: 'Workers occupés' }, shareOfWorkers)
  return [
    { ...busyWorkers, unit: '%' },
    levelChart(servers, 'queued', { en: 'Queued requests', fr: 'Requêtes en file' }),
    FAILURES,
    ...(servers.some(({ kind }) => kind === 'cache') ? [CACHE_LOOKUPS] : []),
    ...(queues.length > 0 ? [levelChart(queues, 'messages', { en: 'Backlog', fr: 'Messages en attente' })] : []),
  ]
}

const shareOfWorkers = (busy: number, { replicas, workers }: ServerComponent) => (100 * busy) / (replicas * workers)

const TONES = ['calm', 'trying', 'good', 'waiting', 'leading', 'vote'] as const

/** Plots a field with one line per component, summed over its replicas. The state is the field's value on each node. */
function levelChart(
  components: readonly ServerComponent[],
  field: keyof DesignFields,
  title: LocalizedText,
  scale: (total: number, component: ServerComponent) => number = (total) => total,
): Chart<ReadonlyMap<string, number>> {
  const byNode = componentsByNode({ components })
  return {
    id: field,
    title,
    kind: 'level',
    series: components.map(({ id, name = id }, index) => ({
      id,
      title: { en: name, fr: name },
      tone: TONES[index] ?? 'neutral',
    })),
    start: new Map(),
    next(values, event, record) {
      if (event.type !== 'node.context' && event.type !== 'node.crashed') return values
      const component = byNode.get(event.node) as ServerComponent | undefined
      const value = event.type === 'node.context' ? designFields.changedBy(event)[field] : 0
      if (!component || typeof value !== 'number') return values
      const updated = new Map(values).set(event.node, value)
      const total = nodeIdsOf(component).reduce((sum, node) => sum + (updated.get(node) ?? 0), 0)
      record(component.id, scale(total, component))
      return updated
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

const FAILURES: Chart = countChart<DesignTrace>({
  id: 'failures',
  title: { en: 'Failures by cause', fr: 'Échecs par cause' },
  minValues: 1,
  series: Object.entries(CAUSES).map(([id, series]) => ({ id, ...series })),
  seriesOf(event) {
    const result = event.type === 'operation.completed' ? event.value : null
    return result !== null && isFailure(result) && result.cause
  },
})

const CACHE_LOOKUPS: Chart = countChart<DesignTrace>({
  id: 'lookups',
  title: { en: 'Cache lookups', fr: 'Lectures du cache' },
  series: [
    { id: 'hit', title: { en: 'hits', fr: 'succès de cache' }, tone: 'good' },
    { id: 'miss', title: { en: 'misses', fr: 'défauts de cache' }, tone: 'warning' },
  ],
  seriesOf(event) {
    const message = event.type === 'message.sent' ? event.message : null
    return message?.type === 'response' && (message.result === 'hit' || message.result === 'miss') && message.result
  },
})
