// Naive checks of the scatter-gather claims: partial results are marked, and responses meet the deadline.
import type { CrossCheck } from '../naiveCheck.ts'
import { checkCompleteOrMarkedPartial, checkRespondsInTime, recountRefusal } from '../scatterGather.ts'

export const crossCheck: CrossCheck = {
  claims: {
    'complete-or-marked': (finished) => checkCompleteOrMarkedPartial(finished, Number(finished.settings.leaves)),
    'answers-in-time': (finished) => checkRespondsInTime(finished, /^w\d+$/),
  },
  derived: {
    'answers-in-time': recountRefusal,
  },
  typedRequest: () => 'ask client request',
}
