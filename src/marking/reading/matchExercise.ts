// Decides which exercise a source file answers.
import type { ExerciseCard } from '../../exercises/exercise.ts'
import { exerciseCards } from '../../exercises/registry.ts'
import { namedAfterOtherExercise } from '../doubtTexts.ts'
import type { Doubt } from './submission.ts'

export interface FileContext {
  /** The challenges and exercises of the homework, or null if they are not known. */
  readonly assigned: readonly string[] | null
  /** True if the student handed in a single source file with a program. */
  readonly isOnlyProgram: boolean
}

const letters = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '')

const onlyOne = (cards: readonly ExerciseCard[]) => (cards.length === 1 ? cards[0] : undefined)

/**
 * A program answers the exercise that its file is named after, as the editor names its downloads, or else the only
 * exercise of the homework. A name can mislead: `gossip.js` may answer `broadcast`, and `raft-election.js` may have grown
 * into an answer to `raft-log`. So the name of an unassigned exercise never costs points without a doubt.
 */
export function matchExercise(
  fileName: string,
  { assigned, isOnlyProgram }: FileContext,
): { readonly card: ExerciseCard | undefined; readonly doubt?: Doubt } {
  const named = exerciseCards.filter(({ id }) => letters(fileName).includes(letters(id)))
  const inHomework = exerciseCards.filter(({ pattern, id }) => assigned?.includes(`${pattern}/${id}`))
  if (named.length === 0) return { card: onlyOne(inHomework) }
  if (inHomework.length === 0) return { card: onlyOne(named) }
  const namedInHomework = named.filter((card) => inHomework.includes(card))
  if (namedInHomework.length > 0) return { card: onlyOne(namedInHomework) }
  const why = namedAfterOtherExercise(fileName)
  return isOnlyProgram && inHomework.length === 1
    ? { card: inHomework[0], doubt: { when: 'program-fails', why } }
    : { card: onlyOne(named), doubt: { when: 'unattempted', why } }
}
