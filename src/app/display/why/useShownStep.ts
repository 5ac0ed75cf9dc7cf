import { create } from 'zustand'
import type { Step } from '../../../runs/why/steps.ts'

interface ShownStep {
  /** The step of an explanation whose sentence replaces the caption. */
  readonly step: Step | null
  /** True while the steps are shown in turn. */
  readonly isPlaying: boolean
}

export const useShownStep = create<ShownStep>()(() => ({ step: null, isPlaying: false }))
