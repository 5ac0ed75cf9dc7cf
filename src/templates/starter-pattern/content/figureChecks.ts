// What the lesson says about its figures.
import type { FigureChecks } from '../../../pattern-api/figureCheck.ts'
import { storeFields } from '../protocol/store.ts'

export const figureChecks: FigureChecks = [
  [
    { says: 'the store restart without its value', holds: ({ nodes }) => storeFields.of(nodes.store).value === null },
    {
      says: 'the value survives the crash',
      set: { syncFirst: true },
      holds: ({ nodes }) => storeFields.of(nodes.store).value === 7,
    },
  ],
]
