// Chooses the questions of one quiz.
import { type Random, randomStream, shuffle } from '../../../sim/random.ts'
import { isPractice, type QuizItem, topicOf } from './questionPool.ts'

const QUIZ_LENGTH = 10

/** Practice takes several times as long as a prediction, so a quiz only has more of it for lack of predictions. */
const PRACTICE_PER_KIND = 2
const MAX_PRACTICE = 4

/** The questions keep the pool's order, because a story's later question may tell how an earlier one turned out. */
export function drawQuiz(pool: readonly QuizItem[], seed: number): readonly QuizItem[] {
  const random = randomStream(seed, 'quiz')
  const cases = spread(random, pool.filter(isPractice))
  const kinds = new Set(cases.map(({ part }) => part)).size
  const practiceCount = Math.min(cases.length, kinds * PRACTICE_PER_KIND, MAX_PRACTICE)
  const predictions = spread(
    random,
    pool.filter((item) => !isPractice(item)),
  )
  const drawn = [...cases.slice(0, practiceCount), ...predictions, ...cases.slice(practiceCount)].slice(0, QUIZ_LENGTH)
  return pool.filter((item) => drawn.includes(item))
}

/** Shuffles the items so that the first few cover as many topics as they can, and then as many parts. */
function spread(random: Random, items: readonly QuizItem[]): readonly QuizItem[] {
  const byPart = takeTurns(shuffle(random, items), ({ part }) => part)
  return takeTurns(byPart, (item) => topicOf(item).id)
}

/** Puts the first item of each group before the second item of any, and so on. */
function takeTurns(items: readonly QuizItem[], groupOf: (item: QuizItem) => unknown): readonly QuizItem[] {
  const turnOf = (item: QuizItem) => items.filter((other) => groupOf(other) === groupOf(item)).indexOf(item)
  return items
    .map((item) => ({ item, turn: turnOf(item) }))
    .sort((first, second) => first.turn - second.turn)
    .map(({ item }) => item)
}
