// The status: whether orders and queries are served, and how far the projections are behind the store.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { explain, explainWith, say } from '../../../pattern-api/say.ts'
import type { Loss, Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeOut, findNoReply, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findPartialFault } from '../../../pattern-parts/status/partialFaults.ts'
import { readOrWrite } from '../../../pattern-parts/status/requestKinds.ts'
import { findBrokenPath } from '../../../pattern-parts/status/routes.ts'
import { STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import { EMPTY_DISK, nextStoreDisk, type StoreDisk } from '../claims/storeDisk.ts'
import { type CqrsSettings, SERVICES } from '../parameters.ts'
import { modelsOf } from '../picture/stores.ts'
import { countedTwice, type EventRange, reachOf } from '../protocol/readModel.ts'
import { storeFields } from '../protocol/store.ts'

/** The `feeder` carries the store's changes to the projections. */
type Setup = CqrsSettings & { readonly feeder: 'broker' | 'projector' }

const WRITE_PATH = ['client', 'commands', 'store']

const WRITERS = ['store', 'projector', 'broker', 'queries', ...SERVICES]
const APPLIED_ONCE = {
  en: 'a change that arrives twice is applied only once',
  fr: 'une modification reçue deux fois n’est appliquée qu’une fois',
}

/** `lostUpdates` counts the changes that were decided on an outdated version. */
type Appends = { readonly disk: StoreDisk; readonly lostUpdates: number }

const appendsFold: TraceFold<Appends> = {
  start: { disk: EMPTY_DISK, lostUpdates: 0 },
  next(before, event, id) {
    const disk = nextStoreDisk(before.disk, event, id)
    if (disk === before.disk) return before
    const isLost = disk.latest !== before.disk.latest && disk.latest.seen !== before.disk.latest.version
    return { disk, lostUpdates: before.lostUpdates + Number(isLost) }
  },
}

export function statusRules(settings: CqrsSettings, variant: string): StatusRules<Appends> {
  const setup: Setup = { ...settings, feeder: variant === 'eventSourcing' ? 'broker' : 'projector' }
  const duplicate = settings.expectedVersion && settings.placeWithCount ? APPLIED_ONCE : undefined
  return {
    fold: appendsFold,
    examines: [...STRAINS, 'fail'],
    // Orders that overlap conflict and start again, so more traffic can make them slow.
    absorbs: absorbedByCalls(['client', 'commands', setup.feeder], WRITERS, { duplicate, traffic: undefined }),
    findLoss: (present) => findWrongProjection(present) ?? describeLostUpdates(present.folded.lostUpdates),
    kindOf: readOrWrite,
    status: (present) =>
      findBrokenSide(present, setup) ??
      findFullDisk(present, WRITERS) ??
      findLag(present, setup) ?? { ...following(setup), refusesOnPurpose: true },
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

const furthestBehind = (present: Present, ids: readonly string[]) =>
  ids.toSorted((a, b) => lagOf(present, b) - lagOf(present, a))[0] ?? ''

/** What impairs the way from the store to a projection, and a sentence on the lag that results. */
function findSlowFeed(present: Present, feeder: string) {
  const impairmentOf = (id: string) => findPartialFault(present, [['store', feeder, id]])
  const id = furthestBehind(present, projectionsOf(present).filter(impairmentOf))
  const cause = id ? impairmentOf(id)?.cause : undefined
  return cause && { id, cause, lag: toSentence(describeLag(present, id)) }
}

/** Follows what impairs the requests. A lag would pass for the effect of the store's errors, so worse ones replace it. */
function describeFeed(present: Present, feeder: string): LocalizedText | undefined {
  const feed = findSlowFeed(present, feeder)
  if (!feed) return undefined
  const { fail } = present.faults
  const failsMore = feeder === 'broker' && fail.store && (fail[feed.id] ?? 0) > fail.store
  return failsMore ? toSentence(feed.cause) : feed.lag
}

function findBrokenSide(present: Present, { feeder, readShare }: Setup): Ruling | undefined {
  const ofOrders = findBrokenPath(present, WRITE_PATH)
  const ofQueries = feeder === 'broker' ? ofOrders : findNoReply(present, 'client', 'queries')
  if (ofOrders && ofQueries) {
    const effect = { en: 'orders and queries get no response', fr: 'les achats et les lectures restent sans réponse' }
    const rule = { en: 'They share one path.', fr: 'Ils suivent le même chemin.' }
    if (feeder === 'broker') return explain({ level: 'stopped', cause: ofOrders, effect }, rule)
    const isIsolated = ['commands', 'queries'].every((id) => present.isRunning(id) && !present.canTalk('client', id))
    const first = findNoReply(present, 'client', 'commands') ?? ofOrders
    const cause = isIsolated ? describeOut(present, 'client') : joinClauses([first, ofQueries])
    return explain({ level: 'stopped', cause, effect })
  }
  const findOn = (...path: string[]) => findBrokenPath(present, path)
  const lagging = projectionsOf(present).find((id) => findOn('store', feeder, id))
  // The feeder calls both the store and the projection.
  const ofFeed = lagging ? (findOn(feeder, 'store') ?? findOn(feeder, lagging)) : undefined
  const paths = [ofOrders ? [] : WRITE_PATH, ofQueries || feeder === 'broker' ? [] : ['client', 'queries']]
  const impairment = findPartialFault(present, paths, ofOrders ?? ofQueries ?? ofFeed)
  if (impairment) return explain(impairment, describeFeed(present, feeder))
  if (ofOrders)
    return explain(
      {
        level: readShare === 0 ? 'stopped' : 'partly-down',
        cause: ofOrders,
        effect: { en: 'orders get no response', fr: 'les achats restent sans réponse' },
      },
      { en: 'Queries use a separate copy.', fr: 'Les lectures utilisent une copie distincte.' },
    )
  if (ofQueries)
    return explain(
      {
        level: readShare === 100 ? 'stopped' : 'partly-down',
        cause: ofQueries,
        effect: { en: 'queries get no response', fr: 'les lectures restent sans réponse' },
      },
      { en: 'Orders take another path, through @commands.', fr: 'Les achats passent ailleurs, par @commands.' },
    )
  if (!lagging || !ofFeed) return undefined
  const { en, fr } = describeLag(present, lagging)
  const then = { en: `Orders still succeed, and ${en}.`, fr: `Les achats aboutissent toujours, et ${fr}.` }
  return explainWith({ level: 'behind', cause: ofFeed }, then)
}

function findLag(present: Present, setup: Setup): Ruling | undefined {
  const { feeder, requestRate, countTime, serviceTime, catchUp } = setup
  const projections = projectionsOf(present)
  const slow = findSlowFeed(present, feeder)
  if (slow) return explain({ level: 'behind', cause: slow.cause }, slow.lag)
  const last = furthestBehind(present, projections)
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
  const mustBeLevel = quietMs > usualMs || !(catchUp || present.wasWorking)
  const usualLag = mustBeLevel ? 0 : (present.wasWorking ? 3 : 0) + (requestRate * usualMs) / 1000
  if (lagOf(present, last) <= usualLag) return undefined
  const rule = catchUp
    ? { en: `@${feeder} catches up from its checkpoint.`, fr: `@${feeder} reprend à partir de son checkpoint.` }
    : { en: `@${feeder} does not catch up on what it missed.`, fr: `@${feeder} ne rattrape pas ce qu’il a manqué.` }
  return explainWith({ level: 'behind', cause: describeLag(present, last) }, rule)
}

/** Adds up the gaps between the ranges of events that a projection has applied. */
const countSkipped = (ranges: readonly EventRange[]) =>
  ranges.reduce((sum, [from], index) => sum + Math.max(0, from - 1 - (ranges[index - 1]?.[1] ?? 0)), 0)

function findWrongProjection(present: Present): LocalizedText | undefined {
  const stored = storeFields.of(present.nodes.store)
  const events = (count: number) => counted(count, ['# event', '# events'], ['# événement', '# événements'])
  for (const id of projectionsOf(present)) {
    const { at, pieces, counted: ranges } = modelsAt(present, id).live
    const twice = countedTwice(ranges)
    if (twice) {
      const { en, fr } = events(twice[1] - twice[0] + 1)
      return { en: `@${id} has counted ${en} twice`, fr: `@${id} a compté deux fois ${fr}` }
    }
    if (reachOf(ranges) < at) {
      const { en, fr } = events(countSkipped(ranges))
      return { en: `@${id} has skipped ${en}`, fr: `@${id} a sauté ${fr}` }
    }
    if (at === stored.at && pieces !== stored.pieces)
      return { en: `@${id} disagrees with @store on the total`, fr: `@${id} n’a pas le même total que @store` }
  }
  return undefined
}

function describeLostUpdates(count: number): Loss | undefined {
  if (count === 0) return undefined
  const clause = counted(
    count,
    ['# change was stored without seeing the one before', '# changes were stored without seeing the one before'],
    [
      '# modification a été enregistrée sans tenir compte de la précédente',
      '# modifications ont été enregistrées sans tenir compte de la précédente',
    ],
  )
  return { ...clause, count }
}

function following({ feeder }: Setup): Ruling {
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
