// The status: which keys the router can reach, how loaded their shards are, and how far a rebalancing has got.

import { counting, explain, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeOut, findNoReply, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { diagnoseOpenRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeDead, diagnoseRoute, isFatal, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { ShardingSettings } from '../parameters.ts'
import { type Activity, activityFold } from '../picture/activity.ts'
import { COORDINATOR, initialKeys } from '../protocol/cluster.ts'
import { ownerOf } from '../protocol/placement.ts'
import { routerFields } from '../protocol/router.ts'
import type { ShardingTrace } from '../protocol/trace.ts'

interface Cluster {
  readonly activity: Activity
  /** True from a restart of the router until the coordinator sends it a placement. */
  readonly isRouterNew: boolean
}

type Now = Present<Cluster, ShardingTrace>

const SHARDS = { en: 'shards', fr: 'shards' }
const STRAIGHT = {
  en: 'requests go straight from @router to the shards',
  fr: 'les requêtes vont directement de @router aux shards',
}
const APPLIED_ONCE = {
  en: 'a shard applies each write only once',
  fr: 'un shard n’applique chaque écriture qu’une fois',
}

function clusterFold(settings: ShardingSettings, variant: string): TraceFold<Cluster, ShardingTrace> {
  const fold = activityFold(settings, variant)
  return {
    start: { activity: fold.start, isRouterNew: false },
    next(before, event, id) {
      const isRestart = event.type === 'node.restarted' && event.node === 'router'
      const isTold = event.type === 'message.delivered' && event.to === 'router' && event.message.type === 'view'
      return {
        activity: fold.next(before.activity, event, id),
        isRouterNew: isRestart || (before.isRouterNew && !isTold),
      }
    },
  }
}

export function statusRules(settings: ShardingSettings, variant: string): StatusRules<Cluster, ShardingTrace> {
  const [hotKey = ''] = initialKeys(settings)
  const reasons = { ...offRoute(STRAIGHT), duplicate: APPLIED_ONCE }
  return {
    fold: clusterFold(settings, variant),
    examines: ROUTE_FAULTS,
    absorbs: (kind, node, present) =>
      absorbedByCalls(['client', 'router'], membersOf(present, 'shard'), reasons)(kind, node, present),
    // As in the picture, a read that does not find its key has failed.
    markOf: ({ completed }) => (completed.outcome === 'ok' && completed.value === null ? 'failed' : undefined),
    status: (present) => statusOf(present, settings, hotKey),
  }
}

function statusOf(present: Now, settings: ShardingSettings, hotKey: string): Ruling {
  const perSecond = settings.requestRate * trafficOf(present)
  // The client's timeout, as in roles.ts.
  const timeoutMs = 4 * settings.callTimeout
  const front = { from: 'client', stops: [{ id: 'router' }], perSecond, timeoutMs, settings }
  const atFront = diagnoseRoute(present, front)
  if (atFront && isFatal(atFront)) return explain(atFront)
  const shards = shardsInUse(present)
  const dead = shards.filter((shard) => findFatalFault(present, ['router', shard]))
  const out = dead.length > 0 ? describeDead(present, ['router'], dead, shards.length, SHARDS) : undefined
  const outage = findNoPlacement(present, settings) ?? (out && describeLostKeys(present, out, dead))
  if (outage?.level === 'stopped') return outage
  const total = countKeys(present, shards)
  const routeTo = (shard: string): Route => {
    const [keys, hot] = [keysOn(present, shard), settings.hotKey / 100]
    const share = (keys.includes(hotKey) ? hot : 0) + ((1 - hot) * keys.length) / total
    const stops = [serverStop(shard, settings)]
    return { from: 'router', stops, perSecond: share * perSecond, timeoutMs: settings.callTimeout, settings }
  }
  const hindrance = diagnoseOpenRoutes(present, [front, ...shards.map(routeTo)], out)
  if (!hindrance)
    return outage ?? findFullDisk(present, shards) ?? findRebalancing(present, settings) ?? settled(present)
  const [shard, ...others] = out || atFront ? [] : shards.filter((id) => diagnoseOpenRoutes(present, [routeTo(id)]))
  if (!shard || others.length > 0) return explain(hindrance)
  const { length } = keysOn(present, shard)
  const keys = `${length} ${length > 1 ? 'clés' : 'clé'} sur ${total}`
  const reach = hindrance.isLossy
    ? { en: `This affects ${length} of ${total} keys.`, fr: `Cela touche ${keys}.` }
    : {
        en: `Requests for ${length} of ${total} keys wait for it.`,
        fr: `Les requêtes pour ${keys} doivent l’attendre.`,
      }
  // The other shards still serve their keys.
  const level = length < total && settings.hotKey < 100 ? 'degraded' : hindrance.level
  return explain({ ...hindrance, level }, length > 0 ? reach : undefined)
}

const keysOn = ({ folded }: Now, shard: string) => folded.activity.places[shard]?.filter((key) => key !== null) ?? []

const countKeys = (present: Now, shards: readonly string[]) => new Set(shards.flatMap((id) => keysOn(present, id))).size

/** The shards that hold keys, or that are due to. */
const shardsInUse = (present: Now) =>
  membersOf(present, 'shard').filter(
    (shard) => present.folded.activity.target.shards.includes(shard) || keysOn(present, shard).length > 0,
  )

function findNoPlacement(present: Now, { redirects }: ShardingSettings): Ruling | undefined {
  const obstacle = findNoReply(present, 'router', COORDINATOR)
  if (redirects || !present.folded.isRouterNew || !obstacle) return undefined
  return say(
    'stopped',
    `${obstacle.en}. Since its restart, @router has no placement, so it routes nothing.`,
    `${obstacle.fr}. Depuis son redémarrage, @router ignore où sont les clés, et ne transmet donc rien.`,
  )
}

function describeLostKeys(present: Now, { en, fr }: LocalizedText, dead: readonly string[]): Ruling {
  const shards = shardsInUse(present)
  const reachable = shards.filter((shard) => !dead.includes(shard))
  if (reachable.length === 0)
    return say('stopped', `${en}, so no key can be read or written.`, `${fr}, donc aucune clé n’est accessible.`)
  const total = countKeys(present, shards)
  const lost = total - countKeys(present, reachable)
  if (lost === 0)
    return say(
      'behind',
      `${en}. Every key is still on another shard, but some are due to move there.`,
      `${fr}. Toutes les clés sont encore sur d’autres shards, mais certaines doivent y migrer.`,
    )
  const keys = counted(
    lost,
    [`# of ${total} keys is unavailable`, `# of ${total} keys are unavailable`],
    [`# clé sur ${total} est inaccessible`, `# clés sur ${total} sont inaccessibles`],
  )
  return say(
    'partly-down',
    `${en}. Each key is stored on only one shard, so ${keys.en}.`,
    `${fr}. Chaque clé n’est stockée que sur un shard, donc ${keys.fr}.`,
  )
}

function findRebalancing(present: Now, { redirects }: ShardingSettings): Ruling | undefined {
  const { initial, target } = present.folded.activity
  if (target.view === initial.view) return undefined
  const moves = shardsInUse(present).flatMap((from) =>
    keysOn(present, from)
      .map((key) => ({ from, to: ownerOf(target, key) }))
      .filter(({ to }) => to !== from),
  )
  if (moves.length === 0) return undefined
  const keys = counted(
    moves.length,
    ['# key has yet to move', '# keys have yet to move'],
    ['# clé doit encore migrer', '# clés doivent encore migrer'],
  )
  const stuck = moves.find(({ from, to }) => !present.canTalk(from, to))
  const obstacle = stuck ? findNoReply(present, stuck.from, stuck.to) : undefined
  if (obstacle)
    return say(
      'behind',
      `${obstacle.en}, so the rebalancing cannot finish: ${keys.en}.`,
      `${obstacle.fr}, donc le rééquilibrage ne peut pas s’achever\u00a0: ${keys.fr}.`,
    )
  if (!redirects)
    return explain(
      { level: 'degraded', cause: keys },
      {
        en: 'Without redirects, @router already asks the new shard.',
        fr: 'Sans redirections, @router s’adresse déjà au nouveau shard.',
      },
    )
  return say(
    'degraded',
    `${keys.en}. Each shard serves a key until it has left, and then redirects its requests.`,
    `${keys.fr}. Un shard sert chaque clé jusqu’à son départ, puis redirige ses requêtes.`,
  )
}

function settled(present: Now): Ruling {
  const shards = shardsInUse(present)
  const gone = routerFields.of(present.nodes.router).shards?.find((shard) => !present.canTalk('router', shard))
  if (gone) {
    const { en, fr } = describeOut(present, gone)
    return counting({
      en: `${en}, but @router still assigns keys to it`,
      fr: `${fr}, mais @router lui attribue encore des clés`,
    })
  }
  const obstacle = shards.map((shard) => findNoReply(present, shard, COORDINATOR)).find(Boolean)
  if (obstacle)
    return say(
      'working',
      `${obstacle.en}, so no rebalancing can finish, but requests go straight from @router to the shards.`,
      `${obstacle.fr}, donc aucun rééquilibrage ne peut aboutir, mais les requêtes vont droit aux shards.`,
    )
  const cut = findNoReply(present, 'router', COORDINATOR)
  if (cut) return tolerating(cut, STRAIGHT)
  const total = countKeys(present, shards)
  return say(
    'working',
    `@router can reach all ${total} keys, and sends each request to the shard that owns its key.`,
    `@router a accès aux ${total} clés, et transmet chaque requête au shard qui détient sa clé.`,
  )
}
