import { useMemo, useState } from 'react'
import { describeStop } from '../../../runs/grading/describeStop.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'

/**
 * Explains why the open run's program stopped the run, or returns null if it did not. After an edit, the previous error
 * stays until the new trace arrives, so that it does not blink.
 */
export function useProgramError(): LocalizedText | null {
  const limit = useSession((session) => session.limit)
  const program = useSession(({ run }) => run?.program)
  const pattern = useSession((session) => session.pattern)
  const topology = useSession((session) => session.topology)
  const isAwaitingTrace = useSession(({ outdated, status }) => outdated && status === 'ready')
  const latest = useMemo(
    () =>
      limit && pattern && topology && program !== undefined
        ? describeStop(limit, { program }, pattern, topology)
        : null,
    [limit, program, pattern, topology],
  )
  const [error, setError] = useState(latest)
  if (!isAwaitingTrace && error !== latest) setError(latest)
  return error
}
