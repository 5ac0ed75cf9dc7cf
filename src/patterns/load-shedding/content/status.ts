// The status: whether the server is overloaded, what it then sheds, and whether the rest is served in time.

import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { deliveryRatio, findDuplicates } from '../../../pattern-parts/status/duplicates.ts'
import { describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { bottleneckOf, nodesOn, type Route, timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain } from '../../../pattern-parts/status/strain.ts'
import {
  describeCapacity,
  diagnoseRoute,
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

const KINDS: Readonly<Record<string, LocalizedText>> = {
  critical: { en: 'critical requests', fr: 'requêtes critiques' },
  sheddable: { en: 'sheddable requests', fr: 'requêtes délestables' },
}
const STILL_LATE = {
  en: 'Despite shedding, requests miss their deadline in its queue.',
  fr: 'Malgré le délestage, les requêtes ratent leur deadline dans sa file.',
}
const ROOM_FOR_COPIES = {
  en: '@server has enough capacity for the copies too',
  fr: '@server a assez de marge pour traiter aussi les copies',
}
const COPIES_COST = { en: '@server processes every copy.', fr: '@server traite chaque copie.' }

export function statusRules(settings: SheddingSettings, variant: string): StatusRules<unknown, SheddingTrace> {
  return {
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(Object.keys(KINDS), [], { duplicate: ROOM_FOR_COPIES }),
    kindOf: ({ client }) => KINDS[client] ?? null,
    status: (present) => statusOf(present, settings, variant),
  }
}

function routesOf(present: Now, settings: SheddingSettings): Route[] {
  const shares = { critical: settings.criticalShare, sheddable: 100 - settings.criticalShare }
  const clients = (['critical', 'sheddable'] as const).filter((client) => shares[client] > 0)
  const rateOf = (client: keyof typeof shares) => (settings.requestRate * trafficOf(present) * shares[client]) / 100
  const perSecond = clients
    .filter((client) => present.canSend(client, 'server'))
    .reduce((sum, client) => sum + rateOf(client) * deliveryRatio(present, [client, 'server']), 0)
  const stops = [{ id: 'server', workMs: settings.serviceTime, workers: 1, perSecond }]
  return clients.map((from) => ({ from, stops, perSecond: rateOf(from), timeoutMs: settings.callTimeout, settings }))
}

function statusOf(present: Now, settings: SheddingSettings, variant: string): Ruling {
  const routes = routesOf(present, settings)
  const troubles = routes.map((route) => diagnoseRoute(present, route))
  const [lost] = troubles.filter(isFatal)
  const route = routes.find((_, index) => !isFatal(troubles[index]))
  if (!route) {
    const isCutOff = lost?.symptom === 'broken' && routes.length > 1
    return explain({ ...(lost as Trouble), ...(isCutOff && { cause: describeOut(present, 'server') }) })
  }
  const overload = findOverload(present, route, settings, variant)
  if (lost) {
    const strain = findStrain(present, nodesOn(route))
    if (strain && lost.symptom === 'broken') return counting(describeStrain(strain, lost.cause))
    const effect = { en: `only @${route.from} gets responses`, fr: `seul @${route.from} obtient des réponses` }
    return explain({
      level: overload && overload.level !== 'degraded' ? null : 'partly-down',
      cause: lost.cause,
      effect,
    })
  }
  const trouble = worstOf(troubles)
  const isOnLink = present.faults.drops.length + present.faults.delays.length > 0
  const strain = isOnLink && overload?.level !== 'stopped' && findStrain(present, routes.flatMap(nodesOn))
  if (strain) return counting(describeStrain(strain))
  if (overload) return overload
  if (trouble) return explain(trouble)
  const { arriving, capacity } = bottleneckOf(present, route)
  const copies = findDuplicates(
    present,
    routes.map(({ from }) => [from, 'server']),
  )
  if (copies && arriving > NEAR_CAPACITY * capacity) return counting(copies, COPIES_COST)
  return say(
    'working',
    '@server has spare capacity, so only a burst can make it fall behind.',
    '@server a de la marge\u00a0: seule une rafale peut le mettre en retard.',
  )
}

function findOverload(present: Now, route: Route, settings: SheddingSettings, variant: string): Ruling | undefined {
  const load = bottleneckOf(present, route)
  const { arriving, capacity } = load
  const { waiting = 0 } = serverFields.of(present.nodes.server)
  const isLate = (queued: number) => (1000 * queued) / capacity + timesOf(present, route).meanMs > settings.callTimeout
  // Under congestion, CoDel serves the newest request first.
  const isQueueLate = !(settings.shedding && variant === 'codel') && waiting > 1 && isLate(waiting)
  const level = isQueueLate && arriving > 1.3 * capacity && isLate(waiting / 2) ? 'stopped' : null
  if (isQueueLate && !settings.shedding)
    return say(
      arriving < NEAR_CAPACITY * capacity ? 'degraded' : level,
      `Without shedding, ${waiting} requests are queued, so @server answers new ones after their deadline.`,
      `Sans délestage, ${waiting} requêtes sont en file, donc @server répond aux nouvelles après leur deadline.`,
    )
  if (arriving <= capacity || load.stop.id !== 'server') return undefined
  const cause = describeCapacity(present, load)
  if (isQueueLate) return explainWith({ level, cause }, STILL_LATE)
  return explainWith(
    { level: settings.shedding && !load.isSwamped ? 'degraded' : null, cause },
    describeShedding(settings, variant),
  )
}

function describeShedding({ shedding, target }: SheddingSettings, variant: string): LocalizedText {
  if (!shedding)
    return { en: 'Without shedding, its queue keeps growing.', fr: 'Sans délestage, sa file ne cesse de s’allonger.' }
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
