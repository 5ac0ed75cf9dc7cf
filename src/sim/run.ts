// A run is a plain value that fully determines a simulation.
import type { Intervention } from './intervention.ts'

/**
 * Version of the simulation's rules. Under the same engine version, a run always produces the same trace, byte for
 * byte.
 */
export const ENGINE = '7'

export type ParameterValue = number | string | boolean

/** Parameter values by name. */
export type Settings = Readonly<Record<string, ParameterValue>>

/**
 * The complete input of a simulation. `parameters` holds only the values that differ from the variant's defaults.
 * `seed` is an unsigned 32-bit integer. `until` is the end of the run, in µs of virtual time; increasing it only
 * appends to the trace.
 */
export interface Run {
  readonly engine: string
  readonly pattern: string
  readonly variant: string
  readonly parameters: Settings
  readonly seed: number
  readonly until: number
  readonly interventions: readonly Intervention[]
  /** Comments by the run's authors. They do not affect the simulation. */
  readonly notes?: readonly Note[]
  /** The id of the challenge that the run attempts. It does not affect the simulation either. */
  readonly challenge?: string
  /** The id of the exercise that the run belongs to, which adds claims to the pattern's. */
  readonly exercise?: string
  /** The source code of a learner's answer to `exercise`. It replaces one of the pattern's roles. */
  readonly program?: string
  /** The system to simulate, if `pattern` is 'design'. */
  readonly design?: DesignDocument
}

/** A design as it is written in a file, where defaults may be left out. Only `designer/` reads its other fields. */
export interface DesignDocument {
  readonly faultlineDesign: number
  readonly name?: string
  /** Where each component is drawn. It does not affect the simulation. */
  readonly layout?: Readonly<Record<string, readonly number[]>>
  /** The marks on guessed numbers. They do not affect the simulation either. */
  readonly guessed?: Readonly<Record<string, Readonly<Record<string, number>>>>
}

export interface Note {
  /** The time that the note refers to (µs). If omitted, the note is about the whole run. */
  readonly at?: number
  readonly text: string
}
