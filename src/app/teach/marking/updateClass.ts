// Updates the open class with a newer table, list or folder, and asks first if that could lose anything.
import type { ClassSource } from '../../../marking/reading/classSource.ts'
import { countRows, prepareToCarry, prepareUpdate } from '../../../marking/update/classUpdate.ts'
import { type Losses, listLosses, needsConsent } from '../../../marking/update/losses.ts'
import type { Pair } from '../../../marking/update/pairRows.ts'
import { type Action, attempt } from './attempt.ts'
import { compareWithOpen } from './compareWithOpen.ts'
import { readAgain, useMarking } from './markingStore.ts'
import { forgetReplay } from './replay.ts'

/** Returns the action that does it. Rejects with an InputError if the source cannot be read, or is another class. */
export async function prepareToUpdate(
  newer: ClassSource,
  signal: AbortSignal,
  openAsOtherClass: () => void,
): Promise<Action> {
  signal.throwIfAborted()
  const open = useMarking.getState()
  if (!open.source) return () => {}
  useMarking.setState({ isComparing: true })
  const work = { ...open, source: open.source }
  const update = await prepareUpdate(work, newer)
  const listLossesNow = () => listLosses(update, useMarking.getState().adjustments)

  async function prepareToApply(agreed: Losses, moves: readonly Pair[], ownSignal: AbortSignal): Promise<Action> {
    const carry = await compareWithOpen(work, ownSignal, (marker) => prepareToCarry(update, moves, marker))
    // The teacher may have entered something in a removed row since they agreed.
    if (!carry || keyOf(listLossesNow()) !== keyOf(agreed)) return prepareToUpdate(newer, ownSignal, openAsOtherClass)
    return () => {
      const { source, choice, file, newSheets } = update
      const adjustments = carry(useMarking.getState().adjustments)
      const updateResult = { ...countRows(update, moves), newSheets }
      forgetReplay()
      void readAgain({ source, choice, file, adjustments, updateResult, isUnsaved: true })
    }
  }

  const losses = await compareWithOpen(work, signal, async () => listLossesNow())
  if (!losses) return prepareToUpdate(newer, signal, openAsOtherClass)
  if (!needsConsent(update, losses)) return prepareToApply(losses, [], signal)
  const confirm = (moves: readonly Pair[]) => void attempt((next) => prepareToApply(losses, moves, next))
  return () => useMarking.setState({ updateQuestion: { update, losses, confirm, openAsOtherClass } })
}

function keyOf({ removed }: Losses): string {
  return JSON.stringify(removed.map(({ adjustment, entries }) => [adjustment, entries]))
}
