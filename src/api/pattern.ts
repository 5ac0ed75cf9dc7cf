// The library's view of a pattern. It keeps the fields that a release declared and that the app no longer has.
import type { ImpactKind } from '../impact/kind.ts'
import type { Pattern as AppPattern } from '../pattern-api/definePattern.ts'
import type { StatusRules } from '../pattern-api/status.ts'
import { loadPattern as loadAppPattern } from '../patterns/loadPattern.ts'
import type { Settings } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'

// biome-ignore lint/suspicious/noExplicitAny: these types are gone, and `unknown` would reject a rule of 1.2.0 that reads its argument
type FormerType = any

interface ImpactRules extends StatusRules {
  /** @deprecated No pattern has it since 1.3.0. Read the `impact` that `why` returns. */
  countsRequest?(request: FormerType): boolean
  /** @deprecated No pattern has it since 1.3.0. Read the `impact` that `why` returns. */
  readonly groups?: { keyOf(request: FormerType): string | undefined; name(keys: readonly string[]): LocalizedText }
  /** @deprecated No pattern has it since 1.3.0. Read the `impact` that `why` returns. */
  work?(runs: FormerType): Finding | undefined
  /** @deprecated No pattern has it since 1.3.0. Read the `impact` that `why` returns. */
  why?(facts: FormerType): LocalizedText | undefined
}

interface Finding {
  readonly kind: ImpactKind
  readonly what: LocalizedText
  readonly size: number
  readonly at?: number
}

/** docs/library.md lists the fields that are meant for programs. The others serve the app. */
export interface Pattern extends AppPattern {
  impact?(settings: Settings, variant: string): ImpactRules
}

/** Resolves to null if no pattern has this id. Rejects if its code cannot be fetched. */
export const loadPattern: (id: string) => Promise<Pattern | null> = loadAppPattern
