// The setting that the user has just changed, and the comparison that says what it did.
import { useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isFaultIn } from '../../../pattern-api/faultActions.ts'
import type { Parameter } from '../../../pattern-api/parameter.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { changedParameters } from '../../../session/branches/runDiff.ts'
import { useSession } from '../../../session/store.ts'
import { startTime } from '../../../sim/intervention.ts'
import type { ParameterValue, Run } from '../../../sim/run.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { WhatIfJob } from '../../../worker/protocol.ts'
import { formatParameterValue } from '../../display/narration/formatParameter.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { settingTexts } from './texts.ts'

/** Only this much of a run is compared, which keeps the answer within a few seconds. */
export const COMPARED_S = 30

export interface SettingChange {
  readonly parameter: Parameter
  readonly formerValue: ParameterValue
  readonly job: WhatIfJob
  /** True if a fault starts after the part that is compared. */
  readonly leavesOutFault: boolean
}

/** Null unless the latest edit changed one parameter. It keeps its identity while the run is only extended. */
export function useLatestSetting(): SettingChange | null {
  const move = useSession(({ past }) => past.at(-1))
  return useMemo(() => {
    const { run, pattern } = useSession.getState()
    return run && pattern && move?.kind === 'goTo' ? findSettingChange(move.run, run, pattern) : null
  }, [move])
}

export function findSettingChange(before: Run, after: Run, pattern: Pattern): SettingChange | null {
  const changed = changedParameters(before, after)
  const parameter = pattern.parameters.find(({ id }) => id === changed[0])
  if (!parameter || changed.length > 1 || before.variant !== after.variant) return null
  const valueIn = (run: Run) => resolveSettings(pattern, run.variant, run.parameters)[parameter.id] ?? parameter.default
  const setting = toLocalizedText((m) => {
    const texts = settingTexts[m.language]
    const format = (run: Run) => formatParameterValue(parameter, valueIn(run), m)
    if (parameter.kind === 'switch') return valueIn(after) ? texts.on : texts.off
    return (parameter.kind === 'choice' ? texts.choiceInstead : texts.instead)(format(after), format(before))
  })
  const until = Math.min(after.until, COMPARED_S * US_PER_S)
  const shorten = (run: Run) => ({
    ...run,
    until,
    interventions: run.interventions.filter((line) => startTime(line) <= until),
  })
  return {
    parameter,
    formerValue: valueIn(before),
    job: { story: shorten(before), run: shorten(after), setting },
    leavesOutFault: after.interventions.some((line) => isFaultIn(pattern, line) && startTime(line) > until),
  }
}
