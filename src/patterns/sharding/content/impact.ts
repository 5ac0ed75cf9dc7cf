// What faults do to the keys of each shard, and to a rebalancing.
import type { Effect, Finding, ImpactRules, RunPair } from '../../../pattern-api/impact.ts'
import { explainNoRetry, explainStoppedClient } from '../../../pattern-parts/impact/failedRequests.ts'
import { explainSinglePath, groupByOwner } from '../../../pattern-parts/impact/owners.ts'
import { causeAnd, causeBut, isHarmless, isOnly, strikesOnly } from '../../../pattern-parts/impact/reasons.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import { counted } from '../../../text/sentences.ts'
import type { ShardingSettings } from '../parameters.ts'
import { COORDINATOR, initialKeys, initialPlacement } from '../protocol/cluster.ts'
import { ownerOf, type Placement } from '../protocol/placement.ts'
import { type ShardingTrace, viewRecords } from '../protocol/trace.ts'

/** The placement that the last rebalancing led to, and when it ended (µs). */
interface Settled {
  readonly placement: Placement
  readonly t: number
  readonly isMoving: boolean
}

export function impact(settings: ShardingSettings, variant: string): ImpactRules<Settled, ShardingTrace> {
  const placement = initialPlacement(settings, variant)
  return {
    fold: {
      start: { placement, t: 0, isMoving: false },
      next(settled, event) {
        const view = 'node' in event && event.node === COORDINATOR && viewRecords.writtenBy(event)
        if (!view) return settled
        return view.next ? { ...settled, isMoving: true } : { placement: view.now, t: event.t, isMoving: false }
      },
    },
    groups: groupByOwner(({ operation: { key } }) => (key === undefined ? undefined : ownerOf(placement, String(key)))),
    work: findLateRebalancing,
    why: (effect) => (effect.isAboutWork ? explainRebalancing(effect) : explainRequests(effect, initialKeys(settings))),
  }
}

function findLateRebalancing({ t, run, control }: RunPair<Settled>): Finding | undefined {
  const isUnfinished = run.state.placement.view < control.state.placement.view
  const delay = (isUnfinished ? t : run.state.t) - control.state.t
  if (control.state.t === 0 || delay <= 1000 * US_PER_MS) return undefined
  const { en, fr } = formatDuration(delay)
  if (isUnfinished) {
    const what = { en: `the rebalancing is ${en} overdue`, fr: `le rééquilibrage a ${fr} de retard` }
    return { kind: 'behind', what, size: delay }
  }
  const what = { en: `the rebalancing ended ${en} late`, fr: `le rééquilibrage s’est terminé avec ${fr} de retard` }
  return { kind: 'slower', what, size: delay, at: control.state.t }
}

function explainRebalancing(effect: Effect): LocalizedText | undefined {
  if (strikesOnly(effect, 'client', 'router')) return undefined
  return causeAnd(effect, {
    en: 'a rebalancing ends only when every shard has reported to @coordinator',
    fr: 'un rééquilibrage ne se termine que lorsque chaque shard a rendu compte à @coordinator',
  })
}

function explainRequests(effect: Effect<Settled>, keys: readonly string[]): LocalizedText | undefined {
  const { placement, isMoving } = effect.run.state
  const { moment, topology } = effect
  if (isHarmless(effect)) return explainSurvival(effect)
  const other =
    explainStoppedClient(effect, ['client']) ?? explainSinglePath(effect, 'client', 'router') ?? explainNoRetry(effect)
  if (other || !moment.canTalk('client', 'router')) return other
  const shards = idsOf(topology.nodes, 'shard').filter((shard) => moment.statusOf(shard) !== 'away')
  const lost = shards.filter((shard) => !moment.canTalk('router', shard))
  if (lost.length === 0)
    return isOnly(effect, 'slow') && strikesOnly(effect, ...shards)
      ? causeAnd(effect, {
          en: 'no other shard can serve the keys of a slow one',
          fr: 'aucun autre shard ne peut servir les clés d’un shard lent',
        })
      : undefined
  const owned = keys.filter((key) => lost.includes(ownerOf(placement, key))).length
  // During a rebalancing, or if one has ended since, the placement does not say where the keys were.
  if (isMoving || effect.run.state.t > moment.t || owned === 0 || lost.length > 2)
    return causeAnd(effect, {
      en: 'each key is stored on only one shard',
      fr: 'chaque clé n’est que sur un seul shard',
    })
  const { en, fr } = mentionAll(lost)
  return causeAnd(
    effect,
    counted(
      owned,
      [`# of the ${keys.length} keys is stored only on ${en}`, `# of the ${keys.length} keys are stored only on ${en}`],
      [
        `# des ${keys.length} clés n’est stockée que sur ${fr}`,
        `# des ${keys.length} clés ne sont stockées que sur ${fr}`,
      ],
    ),
  )
}

function explainSurvival(effect: Effect<Settled>): LocalizedText | undefined {
  const { placement, isMoving } = effect.run.state
  const nodeFaults = { ...effect, causes: effect.causes.filter(({ fault }) => fault.kind !== 'traffic') }
  if (strikesOnly(nodeFaults, COORDINATOR))
    return causeBut(effect, {
      en: 'requests do not go through @coordinator, which only manages rebalancing',
      fr: 'les requêtes ne passent pas par @coordinator, qui ne gère que les rééquilibrages',
    })
  const spares = idsOf(effect.topology.nodes, 'shard').filter((shard) => !placement.shards.includes(shard))
  if (!isMoving && strikesOnly(nodeFaults, ...spares))
    return causeBut(effect, { en: 'a spare shard owns no keys', fr: 'un shard de réserve ne détient aucune clé' })
  if (!isOnly(effect, 'traffic')) return undefined
  return causeBut(effect, {
    en: `the keys are spread over ${placement.shards.length} shards, which keep up`,
    fr: `les clés sont réparties sur ${placement.shards.length} shards, qui tiennent la charge`,
  })
}
