// Naive checks of the API composition claims: partial results are marked, responses meet the deadline, and the chosen
// offer is valid.
import type { Settings } from '../../../src/sim/run.ts'
import type { Message } from '../../../src/sim/trace.ts'
import type { CrossCheck } from '../naiveCheck.ts'
import { checkCompleteOrMarkedPartial, checkRespondsInTime, recountRefusal, responsesOf } from '../scatterGather.ts'

const priceOf = ({ value }: Message) => (value as { price?: number } | undefined)?.price

function countParts({ items }: Settings, variant: string): number {
  return variant === 'withRules' ? 4 : 4 + (variant === 'batched' ? 1 : Number(items))
}

export const crossCheck: CrossCheck = {
  claims: {
    'complete-or-marked': (finished) =>
      checkCompleteOrMarkedPartial(finished, countParts(finished.settings, finished.run.variant)),
    'answers-in-time': (finished) =>
      checkRespondsInTime(
        finished,
        /^(order|customer|price|delivery|reviews|s\d)$/,
        (result) => priceOf(result) !== 0 || finished.settings.checkOffers === false,
      ),
    'real-offers-win': (finished) => {
      const responses = responsesOf(finished)
      if (responses.some(({ answer }) => answer.type === 'response' && !priceOf(answer))) return 'violated'
      return responses.some(({ results }) => results.some((result) => priceOf(result) === 0)) ? 'held' : 'untested'
    },
  },
  derived: {
    'complete-or-marked': ({ settings, variant }) => [countParts(settings, variant)],
    'answers-in-time': recountRefusal,
  },
  typedRequest: (random, _, variant) =>
    variant === 'withRules' && random.chance(50) ? `do s${random.int(1, 4)} misprice` : 'ask client request',
}
