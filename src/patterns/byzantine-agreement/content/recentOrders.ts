// What became of the orders that were given since the latest fault or repair.
import { combineFolds, sinceLatestAction } from '../../../pattern-parts/status/statusFolds.ts'
import { givesOrder, historyFold, instanceOf } from '../claims/history.ts'
import type { ByzantineTrace } from '../protocol/trace.ts'

const COUNTED = 10

export const ordersFold = combineFolds({
  history: historyFold,
  /** Their numbers. The last one is still under way. */
  given: sinceLatestAction<readonly number[], ByzantineTrace>({
    start: [],
    next: (numbers, event) =>
      givesOrder(event) && event.message.number !== numbers.at(-1)
        ? [...numbers.slice(-COUNTED), event.message.number]
        : numbers,
  }),
})

export type Orders = typeof ordersFold.start

/** For each order, how many of the `loyal` generals did as a loyal commander said, or else as the first to decide. */
export function countFollowers({ history, given }: Orders, loyal: readonly string[]): number[] {
  return given.slice(0, -1).map((number) => {
    const { loyalOrder, decisions } = instanceOf(history, number)
    const expected = (loyalOrder ?? decisions[0])?.order
    return loyal.filter((id) => decisions.some(({ node, order }) => node === id && order === expected)).length
  })
}
