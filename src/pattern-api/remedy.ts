// A change of settings that can prevent a violation. It is offered only after the same run was simulated with it.
import type { Settings } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Overrides } from './parameter.ts'

/** One of the pattern's metrics. It is a time if its id ends in `Ms`, and a share if it ends in `Percent`. */
export interface Measure {
  readonly metric: string
  /** A singular noun phrase: "the number of stale reads". */
  readonly name: LocalizedText
  /** Default: a lower value is better. */
  readonly isHigherBetter?: true
}

export interface Remedy<S extends Settings = Settings> {
  /** For a claim's `candidates`. */
  readonly id: string
  /** An imperative without a full stop: "Confirm leadership before reading". */
  readonly title: LocalizedText
  /** What the change is for. Its gain is told with those of these figures that the tested run improves. */
  readonly improves?: readonly Measure[]
  /** What the change costs in any run, as a sentence: "Each read waits for a round of heartbeats." */
  readonly cost: LocalizedText
  /** Set if the requests that it refuses should never have succeeded, so that fewer successes are no cost. */
  readonly refusesWrongRequests?: true
  /** The variants in which its title is true. Default: all. */
  readonly offeredIn?: readonly string[]
  readonly variant?: string
  readonly parameters?: Overrides<S>
}
