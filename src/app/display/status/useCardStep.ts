// What the card offers beside its repair: the worker's next step, or else the purpose of a safeguard that the user has changed.
import { useMemo } from 'react'
import type { NextStep } from '../../../impact/nextStep.ts'
import type { Situation } from '../../../pattern-api/definePattern.ts'
import { findHarm } from '../../../pattern-api/safeguards.ts'
import { isTask } from '../../../runs/isTask.ts'
import { latestSafeguardOf } from '../../../session/latestSafeguard.ts'
import { useSession } from '../../../session/store.ts'
import { stripBackticks } from '../../../text/markup.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useOffer } from './statusStore.ts'
import { statusTexts } from './texts.ts'
import type { RepairAction } from './useRepair.ts'

export type CardAction =
  | Extract<NextStep, { readonly kind: 'setting' | 'safeguard' }>
  | RepairAction
  | { readonly kind: 'search'; readonly claim: string }
  | { readonly kind: 'harm'; readonly situation: Situation }

export interface CardStep {
  readonly kind: 'setting' | 'safeguard' | 'search' | 'purpose' | 'failed'
  /** What the note is about. */
  readonly title?: string
  readonly note: string
  readonly button?: { readonly label: string; readonly action: CardAction | 'retry' }
}

export function useCardStep(isViolated: boolean): CardStep | null {
  const { language, page } = useMessages()
  const { step, hasFailed } = useOffer()
  const purpose = usePurpose()
  if (hasFailed)
    return { kind: 'failed', note: statusTexts[language].stepFailed, button: { label: page.retry, action: 'retry' } }
  // Once something has gone wrong, the user needs its explanation or its cure.
  const isWrong = isViolated || (step !== null && step.kind !== 'safeguard' && step.kind !== 'search')
  if (purpose && !isWrong && (purpose.button || !step)) return purpose
  if (!step || step.kind === 'repair' || step.kind === 'startAgain') return null
  return { kind: step.kind, note: step.says[language], button: { label: step.label[language], action: step } }
}

function usePurpose(): CardStep | null {
  const { language, claims } = useMessages()
  const pattern = useSession((session) => session.pattern)
  const run = useSession((session) => session.run)
  const past = useSession((session) => session.past)
  const shown = useSession(({ origin }) => (origin?.isEdited ? undefined : origin?.situation))
  return useMemo(() => {
    const safeguard = latestSafeguardOf({ run, past, pattern })
    // The harm could be the solution of a task.
    if (!safeguard || !run || !pattern || isTask(run)) return null
    const about = {
      kind: 'purpose',
      title: safeguard.title[language],
      note: stripBackticks(safeguard.help[language]),
    } as const
    const harm = findHarm(safeguard, run, pattern)
    if (!harm || shown?.demonstrates?.includes(safeguard.id)) return about
    if ('claim' in harm)
      return {
        ...about,
        button: { label: claims.searchForViolation, action: { kind: 'search', claim: harm.claim.id } },
      }
    return { ...about, button: { label: statusTexts[language].showHarm, action: { kind: 'harm', ...harm } } }
  }, [run, past, pattern, shown, language, claims])
}
