// What has been typed in the dialog of faults, but is not in the run. It outlives the dialog, until another run is opened.
import { create } from 'zustand'
import type { Opening } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { printIntervention } from '../../../sim/interventions/syntax/print.ts'
import type { Run } from '../../../sim/run.ts'
import type { LineError } from './script.ts'

export interface UnappliedText {
  readonly text: string
  /** Why a line was refused. */
  readonly error?: Omit<LineError, 'line'> | undefined
}

interface Kept {
  readonly opening: Opening | null
  /** A field's id includes the lines that it edits, so a text never replaces lines that its author has not seen. */
  readonly byField: Readonly<Record<string, UnappliedText | undefined>>
}

const useKept = create<Kept>(() => ({ opening: null, byField: {} }))

export function scriptFieldOf({ interventions }: Run): string {
  return ['script', ...interventions.map(printIntervention)].join('\n')
}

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
