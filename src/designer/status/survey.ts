// What the status of a design reads, and what it finds wrong with a call.

import type { Present } from '../../pattern-api/status.ts'
import { combineFolds } from '../../pattern-parts/status/statusFolds.ts'
import { type Rated, strongestOf } from '../../pattern-parts/status/strongest.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Phases } from '../control/configuration.ts'
import type { Component, Design } from '../design.ts'
import type { Visit } from '../document/traffic.ts'
import type { DesignTrace } from '../messages.ts'
import { type Losses, lossesFold } from './losses.ts'
import { type RouteResults, routeResultsFold } from './routeResults.ts'
import { type Trials, trialsFold } from './trialCalls.ts'

/** By node, when the control plane last answered one of its reports (ms). That renews a primary's lease. */
export type Renewals = Readonly<Record<string, number>>

export const renewalsFold: TraceFold<Renewals, DesignTrace> = {
  start: {},
  next(renewals, event) {
    const isAnswer =
      event.type === 'message.delivered' && event.message.type === 'update' && event.message.confirms !== null
    return isAnswer ? { ...renewals, [event.to]: event.t / US_PER_MS } : renewals
  },
}

export interface Past {
  readonly renewals: Renewals
  readonly losses: Losses
  readonly trials: Trials
  readonly results: RouteResults
}

export function pastFold(design: Design): TraceFold<Past, DesignTrace> {
  return combineFolds({
    renewals: renewalsFold,
    losses: lossesFold(design),
    trials: trialsFold(design),
    results: routeResultsFold(design),
  })
}

export interface Now extends Present<Past, DesignTrace> {
  readonly design: Design
  /** By node. */
  readonly components: ReadonlyMap<string, Component>
  readonly visits: readonly Visit[]
  readonly phases: Phases
}

/**
 * What becomes of the calls, from the mildest to the worst.
 * - `spared`: they avoid the fault.
 * - `detour`: they succeed, after a retry or without their cache.
 * - `incomplete`: an optional step fails.
 * - `some`: some of them fail, or all of them while the system recovers by itself.
 * - `all`: they fail until something is repaired.
 */
const HARMS = ['spared', 'detour', 'incomplete', 'some', 'all'] as const

export interface Trouble extends Rated {
  readonly harm: (typeof HARMS)[number]
  /** A clause. */
  readonly cause: LocalizedText
  /** The sentence that gives the rule that decides. */
  readonly rule?: LocalizedText | undefined
  /** True if the harm could be worse than that. */
  readonly isUnsure?: boolean
}

/** Of equal troubles, returns the first, or the highest share if that one is about errors. */
export function worstTrouble(troubles: readonly (Trouble | undefined)[]): Trouble | undefined {
  const rankOf = ({ harm }: Trouble) => HARMS.indexOf(harm)
  const [worst, ...others] = troubles.filter((trouble) => trouble !== undefined).sort((a, b) => rankOf(b) - rankOf(a))
  return (
    worst &&
    strongestOf(
      worst,
      others.filter(({ harm }) => harm === worst.harm),
    )
  )
}

export const isFailing = (trouble: Trouble | undefined): trouble is Trouble =>
  trouble?.harm === 'some' || trouble?.harm === 'all'
