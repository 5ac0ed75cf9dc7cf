// The types of a pattern's parameters, and the settings type that is derived from them.

import type { Settings } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'

interface ParameterBase<Id extends string> {
  readonly id: Id
  readonly title: LocalizedText
  /** A sentence or two that explain the parameter. That of a safeguard also says what goes wrong without it. */
  readonly help: LocalizedText
  /** True if the protocol's safety depends on this parameter. The panel lists safeguards separately. */
  readonly safeguard?: boolean
  /** Marks a safeguard whose switch keeps a product's name and meaning, although it protects when it is off. */
  readonly isUnsafeWhenOn?: true
  /** Marks a safeguard that extends the basic protocol. The lab lists it only among all parameters. */
  readonly extension?: boolean
  /** The variants that the parameter applies to. Default: all. */
  readonly variants?: readonly string[]
}

export interface NumberParameter<Id extends string = string> extends ParameterBase<Id> {
  readonly kind: 'number'
  readonly unit?: 'ms' | 's' | '%' | '/s' | 'kB/s' | 'calls' | 'nodes'
  readonly min: number
  readonly max: number
  readonly step: number
  readonly default: number
  /** For a protection that is off at 0: a usual value, which the next step may offer. */
  readonly onValue?: number
  /** What 0 stands for, if it is no quantity: "no limit". Advice to choose 0 adds these words. */
  readonly zeroMeans?: LocalizedText
  /** Set if it can help by luck, by moving the work away from a fault. The next step never offers it against this harm. */
  readonly isNoRemedyFor?: 'violations' | 'anything'
}

export interface SwitchParameter<Id extends string = string> extends ParameterBase<Id> {
  readonly kind: 'switch'
  readonly default: boolean
}

export interface ChoiceParameter<Id extends string = string, Value extends string = string> extends ParameterBase<Id> {
  readonly kind: 'choice'
  readonly choices: readonly { readonly value: Value; readonly title: LocalizedText }[]
  readonly default: Value
}

export type Parameter = NumberParameter | SwitchParameter | ChoiceParameter

/**
 * The settings type derived from a list of parameters: `type RetrySettings = SettingsOf<typeof parameters>`. Do not
 * annotate the list as `Parameter[]`, because that erases the literal types of its ids.
 */
export type SettingsOf<List extends readonly Parameter[]> = {
  readonly [Item in List[number] as Item['id']]: Item['default']
}

/** Values for some of the parameters, as a situation or a variant sets them. */
export type Overrides<S extends Settings> = string extends keyof S ? Settings : Partial<S>

/** Explains a combination of settings that cannot work. The run still plays, with the values as they were set. */
export interface SettingsWarning<S extends Settings = Settings> {
  /** Ids of the parameters involved. */
  readonly parameters: readonly (keyof S & string)[]
  /** What goes wrong, and what to change. */
  readonly text: LocalizedText
  /** What the page shows instead, if `text` speaks of the fields of a file. */
  readonly onScreen?: LocalizedText
}
