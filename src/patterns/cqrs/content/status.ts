// The status: whether orders and queries are served, and how far the projections are behind the store.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeOut, findObstacle, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findBreak } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { CqrsSettings } from '../parameters.ts'
import { modelsOf } from '../picture/stores.ts'
import { countedTwice, reachOf } from '../protocol/readModel.ts'
import { storeFields } from '../protocol/store.ts'

/** The `feeder` carries the store's changes to the projections. */
type Setup = CqrsSettings & { readonly feeder: 'broker' | 'projector' }

const WRITE_PATH = ['client', 'commands', 'store']

export function statusRules(settings: CqrsSettings, variant: string): StatusRules {
  const setup: Setup = { ...settings, feeder: variant === 'eventSourcing' ? 'broker' : 'projector' }
  return {
    examines: [...STRAINS, 'duplicate', 'skew'],
    status: (present) => findOutage(present, setup) ?? findLag(present, setup) ?? following(present, setup),
  }
}

const projectionsOf = (present: Present) => membersOf(present, 'queries', 'service')
const modelsAt = (present: Present, id: string) => modelsOf({ snapshot: present }, id)
const lagOf = (present: Present, id: string) =>
  Math.max(0, (storeFields.of(present.nodes.store).at ?? 0) - modelsAt(present, id).live.at)

function describeLag(present: Present, id: string): LocalizedText {
  const lag = lagOf(present, id)
  if (lag === 0) return { en: `@${id} has missed nothing yet`, fr: `@${id} n’a encore rien manqué` }
  return counted(
    lag,
    [`@${id} is # change behind`, `@${id} is # changes behind`],
    [`@${id} a # modification de retard`, `@${id} a # modifications de retard`],
  )
}

function findOutage(present: Present, { feeder, readShare }: Setup): Status | undefined {
  const ofOrders = findBreak(present, WRITE_PATH)
  const ofQueries = feeder === 'broker' ? ofOrders : findObstacle(present, 'client', 'queries')
  if (ofOrders && ofQueries) {
    const effect = { en: 'orders and queries get no response', fr: 'les achats et les lectures restent sans réponse' }
    const rule = { en: 'They share one path.', fr: 'Ils suivent le même chemin.' }
    if (feeder === 'broker') return explain({ level: 'stopped', cause: ofOrders, effect }, rule)
    const isIsolated = ['commands', 'queries'].every((id) => present.isRunning(id) && !present.canTalk('client', id))
    const first = findObstacle(present, 'client', 'commands') ?? ofOrders
    const cause = isIsolated ? describeOut(present, 'client') : joinClauses([first, ofQueries])
    return explain({ level: 'stopped', cause, effect })
  }
  const strain = findStrain(present, ofOrders ? ['client', 'queries'] : WRITE_PATH)
  const status = strain?.lossPercent || strain?.delayMs ? null : 'partly-down'
  if (ofOrders)
    return explain(
      {
        level: readShare === 0 ? 'stopped' : status,
        cause: ofOrders,
        effect: { en: 'orders get no response', fr: 'les achats restent sans réponse' },
      },
      { en: 'Queries use a separate copy.', fr: 'Les lectures utilisent une copie distincte.' },
    )
  if (ofQueries)
    return explain(
      {
        level: readShare === 100 ? 'stopped' : status,
        cause: ofQueries,
        effect: { en: 'queries get no response', fr: 'les lectures restent sans réponse' },
      },
      { en: 'Orders take another path, through @commands.', fr: 'Les achats passent ailleurs, par @commands.' },
    )
  for (const id of projectionsOf(present)) {
    const cause = findBreak(present, ['store', feeder, id])
    const { en, fr } = describeLag(present, id)
    if (cause)
      return explainWith(
        { level: 'behind', cause },
        {
          en: `Orders still succeed, and ${en}.`,
          fr: `Les achats aboutissent toujours, et ${fr}.`,
        },
      )
  }
  return undefined
}

function findLag(present: Present, setup: Setup): Status | undefined {
  const { feeder, requestRate, countTime, serviceTime, catchUp } = setup
  const projections = projectionsOf(present)
  const served = findStrain(present, feeder === 'broker' ? WRITE_PATH : [...WRITE_PATH, 'queries'])
  // Orders that overlap conflict and start again, so a slow store can collapse.
  if (served) return strainStatus(served, served.delayMs > 0 || served.slowdown > 10)
  const [last = ''] = projections.toSorted((a, b) => lagOf(present, b) - lagOf(present, a))
  const fed = findStrain(present, ['store', feeder, ...projections])
  if (fed) {
    const effect = { en: 'projections may lag', fr: 'les projections risquent de prendre du retard' }
    return explain({ level: 'degraded', cause: fed.clause, effect })
  }
  const rebuilding = projections.find((id) => modelsAt(present, id).next)
  if (rebuilding)
    return say(
      'behind',
      `@${rebuilding} is being rebuilt, and keeps its old copy until the new one has caught up.`,
      `@${rebuilding} est en reconstruction, et garde son ancienne copie jusqu’à ce que la nouvelle soit à jour.`,
    )
  // A change may wait for one batch, and then travel in the next.
  const usualMs = 2 * (4 * maxLatencyMs(setup) + 2 * serviceTime + 2 * countTime)
  const quietMs = (present.t - (storeFields.changedAt(present.nodes.store).at ?? 0)) / US_PER_MS
  const usualLag = quietMs > usualMs ? 0 : 3 + (requestRate * usualMs) / 1000
  if (lagOf(present, last) <= usualLag) return undefined
  const rule = catchUp
    ? { en: `@${feeder} catches up from its checkpoint.`, fr: `@${feeder} reprend à partir de son checkpoint.` }
    : { en: `@${feeder} does not catch up on what it missed.`, fr: `@${feeder} ne rattrape pas ce qu’il a manqué.` }
  return explainWith({ level: 'behind', cause: describeLag(present, last) }, rule)
}

function following(present: Present, { feeder }: Setup): Status {
  const stored = storeFields.of(present.nodes.store)
  const but = (en: string, fr: string) =>
    say('working', `Orders and queries succeed, but ${en}.`, `Achats et lectures aboutissent, mais ${fr}.`)
  for (const id of projectionsOf(present)) {
    const { at, pieces, counted: ranges } = modelsAt(present, id).live
    if (countedTwice(ranges))
      return but(`@${id} has counted some events twice`, `@${id} a compté des événements deux fois`)
    if (reachOf(ranges) < at) return but(`@${id} has skipped some events`, `@${id} a sauté des événements`)
    if (at === stored.at && pieces !== stored.pieces)
      return but(`@${id} disagrees with @store on the total`, `@${id} n’a pas le même total que @store`)
  }
  return feeder === 'broker'
    ? say(
        'working',
        'Orders are appended to @store, and @broker passes each event on to both services.',
        'Les achats s’ajoutent dans @store, et @broker transmet chaque événement aux deux services.',
      )
    : say(
        'working',
        'Orders go to @store, and queries to @queries, which follows it with a short delay.',
        'Les achats vont dans @store, et les lectures vers @queries, qui suit avec un léger retard.',
      )
}
