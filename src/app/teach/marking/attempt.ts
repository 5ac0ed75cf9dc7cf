// Prepares one change of the open class at a time. A later choice of the teacher's cancels it.
import { describeError, useMarking } from './markingStore.ts'

export type Action = () => void

let latestAttempt = new AbortController()

/** Runs the action that `prepare` returns or shows its error, unless the teacher has since chosen something else. */
export async function attempt(prepare: (signal: AbortSignal) => Promise<Action>): Promise<void> {
  latestAttempt.abort()
  latestAttempt = new AbortController()
  const { signal } = latestAttempt
  useMarking.setState({ error: null, isComparing: false, updateQuestion: null })
  const action = await prepare(signal).catch((error) => () => useMarking.setState({ error: describeError(error) }))
  if (signal.aborted) return
  useMarking.setState({ isComparing: false })
  action()
}
