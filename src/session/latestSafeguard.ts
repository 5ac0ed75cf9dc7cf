import type { Parameter } from '../pattern-api/parameter.ts'
import { findHarm } from '../pattern-api/safeguards.ts'
import { changedParameters } from './branches/runDiff.ts'
import type { Move } from './branches/tree.ts'
import { listChanges } from './changes.ts'
import { openedRunOf } from './origin.ts'
import type { SessionState } from './state.ts'

type Edited = Pick<SessionState, 'run' | 'past' | 'pattern'>

/** Of the safeguards that differ from the run as it was opened, the one that the user changed last. */
export function latestSafeguardOf(session: Edited): Parameter | undefined {
  return listChangedSafeguards(session).at(-1)
}

/** The same, among those that the user has turned off, or given a value that does harm. */
export function latestDisabledSafeguardOf(session: Edited): Parameter | undefined {
  const { run, pattern } = session
  return listChangedSafeguards(session).findLast((safeguard) => run && pattern && findHarm(safeguard, run, pattern))
}

function listChangedSafeguards({ run, past, pattern }: Edited): Parameter[] {
  if (!run || !pattern) return []
  const differing = listChanges(openedRunOf(run, past), run, pattern).flatMap((change) =>
    change.kind === 'parameter' ? pattern.parameters.filter(({ id, safeguard }) => safeguard && id === change.id) : [],
  )
  const changesSince = (move: Move) => (move.kind === 'goTo' ? changedParameters(move.run, run) : [])
  return past.flatMap((move) => differing.filter(({ id }) => changesSince(move).includes(id)))
}
