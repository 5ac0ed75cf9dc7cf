// A script that has been typed but not applied. It outlives the dialog, for as long as the run's own lines stay the same.
import type { Opening } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'

let kept: { readonly opening: Opening; readonly applied: string; readonly text: string } | undefined

export function keepUnappliedScript(applied: string, text: string): void {
  kept = text === applied ? undefined : { opening: useSession.getState().opening, applied, text }
}

export function readUnappliedScript(applied: string): string | undefined {
  return kept?.opening === useSession.getState().opening && kept.applied === applied ? kept.text : undefined
}

export function forgetUnappliedScript(): void {
  kept = undefined
}
