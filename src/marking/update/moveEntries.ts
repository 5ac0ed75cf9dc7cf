// Gives the teacher's entries the keys of a newer file, so that a saved marking needs nothing but that file.
import { type Adjustments, storedAdjustmentOf, textOf, withEntry } from '../adjustment.ts'
import type { Pair, Pairing } from './pairRows.ts'

/** Returns the entries of the paired rows, under their new keys. */
export function moveEntries(pairs: readonly Pair[], rowOf: Pairing['rowOf'], adjustments: Adjustments): Adjustments {
  const newKeys = new Map(pairs.map(({ former, newer }) => [former.keys[0], newer.keys[0]]))
  const moved = pairs.flatMap(({ former, newer }) => {
    if (!former.keys.some((key) => key in adjustments)) return []
    const { joined, hasOneName } = rowOf(former)
    let adjustment = storedAdjustmentOf(former, adjustments)
    for (const [id, { typedIn, ...basis }] of Object.entries(adjustment.bases ?? {})) {
      if (typedIn === undefined) continue
      const newKey = newKeys.get(typedIn)
      // The key of a removed row may now be anyone's. What was typed there stays only with the same student.
      const stays = newKey !== undefined || (hasOneName && joined.some(({ keys }) => keys.includes(typedIn)))
      const text = stays ? textOf(adjustment, id) : ''
      adjustment = withEntry(adjustment, id, text, { ...basis, ...(newKey && { typedIn: newKey }) })
    }
    return [[newer.keys[0], adjustment]]
  })
  return Object.fromEntries(moved)
}
