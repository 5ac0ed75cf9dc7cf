// The status: whether the server is overloaded, what it then sheds, and whether the rest is served in time.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { bottleneckOf, type Route, timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import {
  describeCapacity,
  findTrouble,
  isFatal,
  NEAR_CAPACITY,
  ROUTE_FAULTS,
  type Trouble,
  worstOf,
} from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { SheddingSettings } from '../parameters.ts'
import { serverFields } from '../protocol/server.ts'
import type { SheddingTrace } from '../protocol/trace.ts'

type Now = Present<unknown, SheddingTrace>

export function statusRules(settings: SheddingSettings, variant: string): StatusRules<unknown, SheddingTrace> {
  return { examines: ROUTE_FAULTS, status: (present) => statusOf(present, settings, variant) }
}

function statusOf(present: Now, settings: SheddingSettings, variant: string): Status {
  const shares = { critical: settings.criticalShare, sheddable: 100 - settings.criticalShare }
  const clients = (['critical', 'sheddable'] as const).filter((client) => shares[client] > 0)
  const heard = clients.filter((client) => present.canSend(client, 'server'))
  const rateOf = (client: keyof typeof shares) => (settings.requestRate * trafficOf(present) * shares[client]) / 100
  const perSecond = heard.reduce((sum, client) => sum + rateOf(client), 0)
  const stops = [{ id: 'server', workMs: settings.serviceTime, workers: 1, perSecond }]
  const routes = clients.map((from) => ({
    from,
    stops,
    perSecond: rateOf(from),
    timeoutMs: settings.callTimeout,
    settings,
  }))
  const troubles = routes.map((route) => findTrouble(present, route))
  const [lost] = troubles.filter(isFatal)
  const route = routes.find((_, index) => !isFatal(troubles[index]))
  if (!route) {
    const isCutOff = lost?.symptom === 'broken' && clients.length > 1
    return explain({ ...(lost as Trouble), ...(isCutOff && { cause: describeOut(present, 'server') }) })
  }
  const overload = findOverload(present, route, settings, variant)
  if (lost) {
    const effect = { en: `only @${route.from} gets responses`, fr: `seul @${route.from} obtient des réponses` }
    const status = overload && overload.level !== 'degraded' ? null : 'partly-down'
    return explain({ level: status, cause: lost.cause, effect })
  }
  if (overload) return overload
  const trouble = worstOf(troubles)
  if (trouble) return explain(trouble)
  return say(
    'working',
    '@server has spare capacity, so only a burst can make it fall behind.',
    '@server a de la marge\u00a0: seule une rafale peut le mettre en retard.',
  )
}

function findOverload(present: Now, route: Route, settings: SheddingSettings, variant: string): Status | undefined {
  const load = bottleneckOf(present, route)
  const { arriving, capacity } = load
  const { waiting = 0 } = serverFields.of(present.nodes.server)
  const { meanMs } = timesOf(present, route)
  const isLate = (queued: number) => (1000 * queued) / capacity + meanMs > settings.callTimeout
  if (!settings.shedding && waiting > 1 && isLate(waiting)) {
    const draining = arriving < NEAR_CAPACITY * capacity ? 'degraded' : null
    return say(
      arriving > 1.3 * capacity && isLate(waiting / 2) ? 'stopped' : draining,
      `Without shedding, ${waiting} requests are queued, so @server answers new ones after their deadline.`,
      `Sans délestage, ${waiting} requêtes sont en file, donc @server répond aux nouvelles après leur deadline.`,
    )
  }
  if (arriving <= capacity || load.stop.id !== 'server') return undefined
  const cause = describeCapacity(present, load)
  if (!settings.shedding)
    return explainWith(
      { level: null, cause },
      { en: 'Without shedding, its queue keeps growing.', fr: 'Sans délestage, sa file ne cesse de s’allonger.' },
    )
  const mayBeLate = variant === 'codel' ? settings.target + meanMs > settings.callTimeout : isLate(settings.queue)
  if (mayBeLate || load.isSwamped)
    return explainWith(
      { level: null, cause },
      {
        en: 'Despite shedding, accepted requests may miss their deadline.',
        fr: 'Malgré le délestage, celles qu’il accepte risquent de rater leur deadline.',
      },
    )
  return explainWith({ level: 'degraded', cause }, describeShedding(settings, variant))
}

function describeShedding({ target }: SheddingSettings, variant: string): LocalizedText {
  if (variant === 'priority')
    return {
      en: 'It sheds the excess, starting with sheddable requests.',
      fr: 'Il déleste l’excédent, en commençant par les requêtes délestables.',
    }
  if (variant === 'bounded')
    return {
      en: `It sheds those that find its queue full.`,
      fr: `Il déleste celles qui trouvent sa file pleine.`,
    }
  const { en, fr } = formatMs(target)
  return {
    en: `Under congestion, it sheds those that wait ${en}.`,
    fr: `En cas de congestion, il déleste celles qui attendent ${fr}.`,
  }
}
