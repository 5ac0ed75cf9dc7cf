// These captions report what a program does without explaining it, since only the learner knows the reason.
import type { Captions } from '../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions } from '../../pattern-parts/views/folds.ts'
import { firstDifference } from '../../patterns/consensus/claims/serverLogs.ts'
import { historyFold } from '../../patterns/consensus/picture/history.ts'
import { electionCaptions } from '../common/elections.ts'

const logCaptions = captionsFromFold(historyFold, (event, before, after) => {
  if (event.type !== 'node.context') return null
  const { node } = event
  const [previous, current] = [before.logs[node], after.logs[node]]
  if (!previous || !current || previous === current) return null
  const position = firstDifference(previous, current)
  if (position !== null)
    return {
      node,
      says: {
        en: `@${node} drops its entries from index ${position + 1} on.`,
        fr: `@${node} abandonne ses entrées à partir de l’index ${position + 1}.`,
      },
    }
  const { isLeader, committed, term } = current
  if (!isLeader || committed <= previous.committed) return null
  return {
    node,
    once: `committed in term ${term}`,
    says: { en: `@${node} commits entry ${committed}.`, fr: `@${node} valide l’entrée ${committed}.` },
  }
})

export const captions: Captions = combineCaptions(logCaptions, electionCaptions)
