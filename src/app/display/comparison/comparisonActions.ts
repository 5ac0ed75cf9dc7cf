import { type Comparison, defaultComparison } from '../../../runs/comparison.ts'
import { useSession } from '../../../session/store.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'

/** Shows the open run next to a twin that differs from it as `comparison` specifies. */
export function compareWith(comparison: Comparison): void {
  useUiStore.setState({ mobilePanel: null })
  useSession.getState().compare(comparison)
}

export function endComparison(): void {
  useSession.getState().compare(null)
  // The focused element may have been removed, so the keyboard focus moves to the stage.
  document.getElementById('stage')?.focus()
}

/**
 * Ends the current comparison, or starts one. In a new comparison, the twin restores the first safeguard that the run
 * changes. If there is none, it changes the first safeguard or, failing that, the first parameter.
 */
export function toggleComparison(): void {
  const { run, pattern, comparison } = useSession.getState()
  if (comparison) endComparison()
  else if (run && pattern) compareWith(defaultComparison(run, pattern))
}
