// A change of settings that can prevent a violation. It is offered only after the same run was simulated with it.
import type { Settings } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Overrides } from './parameter.ts'

export interface Remedy<S extends Settings = Settings> {
  /** For a claim's `candidates`. */
  readonly id: string
  /** An imperative without a full stop: "Confirm leadership before reading". */
  readonly title: LocalizedText
  /** What the change costs in any run, as a sentence: "Each read waits for a round of heartbeats." */
  readonly cost: LocalizedText
  /** The variants in which its title is true. Default: all. */
  readonly offeredIn?: readonly string[]
  readonly variant?: string
  readonly parameters?: Overrides<S>
}
