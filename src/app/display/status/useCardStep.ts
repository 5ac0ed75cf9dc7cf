// Chooses the note under a status, and its button. The candidates are the assumptions that a “what if?” ends without, the next step
// that the worker has found, and the purpose of the safeguard that the user has last changed. The repair has its own button (`useRepair.ts`).

import { useMemo } from 'react'
import type { Counterexample } from '../../../impact/counterexample.ts'
import type { NextStep, PageStep } from '../../../impact/nextStep.ts'
import type { Situation } from '../../../pattern-api/definePattern.ts'
import { findHarm, findUnprotectedClaims } from '../../../pattern-api/safeguards.ts'
import { isTask } from '../../../runs/subjects/isTask.ts'
import { latestDisabledSafeguardOf, latestSafeguardOf } from '../../../session/latestSafeguard.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { headlines } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Claim } from '../../../sim/claim.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { Language } from '../../../text/localizedText.ts'
import { stripBackticks } from '../../../text/markup.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useOffer } from './statusStore.ts'
import { statusTexts } from './texts.ts'
import type { RepairAction } from './useRepair.ts'
import { useChangedStory, useCounterexample, useFinalAnswer, useWhatIfAnswer } from './whatIfOutcome.ts'

export type CardAction =
  | Extract<NextStep, { readonly kind: 'setting' | 'safeguard' }>
  | RepairAction
  | { readonly kind: 'search'; readonly claim: string }
  | ({ readonly kind: 'counterexample' } & Counterexample)
  /** Opens the situation that shows what goes wrong without a safeguard. */
  | { readonly kind: 'harm'; readonly situation: Situation }

export interface CardStep {
  /** The first three are the worker's next steps, and `failed` says that the worker could not look for one. */
  readonly kind: 'setting' | 'safeguard' | 'search' | 'purpose' | 'assumptions' | 'failed'
  /** What the note is about. */
  readonly title?: string
  readonly note: string
  /** Set for a safeguard whose harm this very run goes on to show, so that no other run is offered. */
  readonly isShownByRun?: true
  readonly button?: { readonly label: string; readonly action: CardAction | 'retry' }
}

/** The next steps that are offered only to a system that is in trouble. */
const CURES: readonly PageStep['kind'][] = ['setting', 'repair', 'startAgain']

/** `isViolated` is true if a claim is violated at the playhead. */
export function useCardStep(isViolated: boolean): CardStep | null {
  const { language, page } = useMessages()
  const { step, hasFailed } = useOffer()
  const answer = useWhatIfAnswer(useChangedStory())
  const assumptions = useUnmetAssumptions()
  const purpose = useSafeguardPurpose(assumptions ? latestDisabledSafeguardOf : latestSafeguardOf)
  // The card holds one note, and that of a safeguard says what the user has given up.
  if (assumptions) return purpose ?? assumptions
  if (hasFailed)
    return { kind: 'failed', note: statusTexts[language].stepFailed, button: { label: page.retry, action: 'retry' } }

  // If the run ends at its baseline's level, advice about “the same fault” could blame the wrong thing.
  const isHarmless = answer === 'pending' || answer?.isIdle || answer?.endsAtSameLevel
  const nextStep = step && !(step.kind === 'setting' && isHarmless) ? describeNextStep(step, language) : null
  const isInTrouble = isViolated || (step !== null && CURES.includes(step.kind))
  // In trouble, the user needs a way out, and not a safeguard's purpose.
  if (isInTrouble) return nextStep
  // Otherwise the purpose comes first, unless only the next step has a button.
  if (purpose?.button || purpose?.isShownByRun) return purpose
  return nextStep ?? purpose
}

/** Returns null for the steps that the repair's button offers. */
function describeNextStep(step: PageStep, language: Language): CardStep | null {
  if (step.kind === 'repair' || step.kind === 'startAgain') return null
  return { kind: step.kind, note: step.says[language], button: { label: step.label[language], action: step } }
}

/** Says what the claim assumes, if a “what if?” ends by calling it not guaranteed. Its button shows a run that violates it. */
function useUnmetAssumptions(): CardStep | null {
  const { language } = useMessages()
  const id = useFinalAnswer()?.unguaranteed
  const claim = useSession(({ pattern }) => pattern?.claims.find((candidate) => candidate.id === id))
  const found = useCounterexample()
  if (!claim) return null
  const { assumptionsOf, showCounterexample } = statusTexts[language]
  return {
    kind: 'assumptions',
    title: assumptionsOf(claim.title[language]),
    note: claim.assumes[language],
    ...(found && { button: { label: showCounterexample, action: { kind: 'counterexample', ...found } } }),
  }
}

/** Says what a safeguard that the user has changed is for. Its button shows what goes wrong without it. */
function useSafeguardPurpose(safeguardOf: typeof latestSafeguardOf): CardStep | null {
  const { language, claims } = useMessages()
  const pattern = useSession((session) => session.pattern)
  const run = useSession((session) => session.run)
  const past = useSession((session) => session.past)
  const uneditedSituation = useSession(({ origin }) => (origin?.isEdited ? undefined : origin?.situation))
  const violated = useViolatedClaims()
  return useMemo(() => {
    const safeguard = safeguardOf({ run, past, pattern })
    // In a task, showing what goes wrong could give the solution away.
    if (!safeguard || !run || !pattern || isTask(run)) return null
    const purpose: CardStep = {
      kind: 'purpose',
      title: safeguard.title[language],
      note: stripBackticks(safeguard.help[language]),
    }
    // The run may be about to show the harm itself.
    const isViolated = ({ id }: Claim) => violated === null || violated.split(' ').includes(id)
    if (findUnprotectedClaims(safeguard, run, pattern).some(isViolated)) return { ...purpose, isShownByRun: true }
    const harm = findHarm(safeguard, run, pattern)
    const isHarmOnScreen = uneditedSituation?.demonstrates?.includes(safeguard.id)
    if (!harm || isHarmOnScreen) return purpose
    const button: CardStep['button'] =
      'claim' in harm
        ? { label: claims.searchForViolation, action: { kind: 'search', claim: harm.claim.id } }
        : { label: statusTexts[language].showHarm, action: { kind: 'harm', ...harm } }
    return { ...purpose, button }
  }, [safeguardOf, run, past, pattern, uneditedSituation, violated, language, claims])
}

/** How far (µs) a long run is simulated before the card trusts that it violates nothing. */
const LOOK_AHEAD_US = 30 * US_PER_S

/** The ids of the claims that the run violates, even after the playhead, joined by spaces. Null until that is known. */
function useViolatedClaims(): string | null {
  return useSession(({ run, past, done, frontier }) => {
    const isKnown = run && (done || frontier >= Math.min(openedRunOf(run, past).until, LOOK_AHEAD_US))
    return isKnown
      ? headlines()
          .map(({ claim }) => claim)
          .join(' ')
      : null
  })
}
