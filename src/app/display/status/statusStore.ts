// What the card says about the open run. `lab/status/StatusWatch.tsx` keeps it on the playhead.
import { create } from 'zustand'
import type { Status } from '../../../pattern-api/status.ts'
import { playhead } from '../../../session/playback/playback.ts'
import { createNextStepRunner } from '../../../worker/impactRunner.ts'
import { createStepFinder, NO_OFFER } from './stepFinder.ts'

export interface ShownStatus {
  readonly hasCard: boolean
  /** Null until the playhead's instant has been simulated. */
  readonly status: Status | null
  /** What a screen reader last heard: the first status at a new level, or after an action. */
  readonly announced: Status | null
  /** How many faults, repairs and operator actions `status` takes into account. Null while it lags behind an edit. */
  readonly actionCount: number | null
}

export const NO_CARD: ShownStatus = { hasCard: false, status: null, announced: null, actionCount: null }

export const useShownStatus = create<ShownStatus>()(() => NO_CARD)

export const useOffer = create(() => NO_OFFER)

export const stepFinder = createStepFinder({
  runner: createNextStepRunner(),
  playhead,
  publish: (offer) => useOffer.setState(offer),
})

/** True if the open run has a card, which then takes the place of the situation's description. */
export const useHasCard = (): boolean => useShownStatus(({ hasCard }) => hasCard)

/** The number of cards on the screen. A run can have a card that its layout has no room for. */
export const useCardCount = create<number>()(() => 0)

/** True while the answer to a “what if?” gives the status's sentence, which the card then leaves out. */
export const useIsStatusTold = create<boolean>()(() => false)

/** While “Show what breaks” has taken the user away from their own run, the number of edits that it had. */
export const useOwnEditCount = create<number | null>()(() => null)
