// What has been typed in the dialog of faults, but is not in the run. It outlives the dialog, until another run is opened.
import { create } from 'zustand'
import type { Opening } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import type { LineError } from './script.ts'

export const SCRIPT_FIELD = 'script'

export interface UnappliedText {
  readonly text: string
  /** Why a line was refused. */
  readonly error?: Omit<LineError, 'line'> | undefined
  /** For the script: the run's own lines when it was typed, and the lines that “Apply” refused. */
  readonly runScript?: string
  readonly errors?: readonly LineError[] | undefined
}

interface Kept {
  readonly opening: Opening | null
  readonly byField: Readonly<Record<string, UnappliedText | undefined>>
}

const useKept = create<Kept>(() => ({ opening: null, byField: {} }))

/** `undefined` forgets the field's text. */
export function keepUnapplied(field: string, unapplied: UnappliedText | undefined): void {
  const { opening } = useSession.getState()
  useKept.setState((kept) => ({
    opening,
    byField: { ...(kept.opening === opening && kept.byField), [field]: unapplied },
  }))
}

export function useUnapplied(field: string): UnappliedText | undefined {
  const opening = useSession((session) => session.opening)
  return useKept((kept) => (kept.opening === opening ? kept.byField[field] : undefined))
}
