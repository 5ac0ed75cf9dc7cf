// The lines of a story.
import { answerNumeral } from '../src/app/teach/answerNumeral.ts'
import { challengeAfterStory } from '../src/pattern-api/prediction.ts'
import type { Question, Step, Walkthrough } from '../src/pattern-api/walkthrough.ts'
import type { AnswerOutcome, StepSpan } from '../src/runs/walkthroughs/evaluateStep.ts'
import type { RehearsedStep } from '../src/runs/walkthroughs/rehearsal.ts'
import { addFlight, type Flight } from '../src/session/playback/flights.ts'
import type { Language, LocalizedText } from '../src/text/localizedText.ts'
import { stripMarkup } from '../src/text/markup.ts'
import { splitAtClauses } from './subtitles.ts'

/** The most that fits on the two lines of the headline. */
const MAX_HEADLINE_LENGTH = 130

const ORDINALS = { en: ['First', 'Second', 'Third', 'Fourth'], fr: ['Première', 'Deuxième', 'Troisième', 'Quatrième'] }

const en = {
  numbered: (index: number, text: string) => `Answer ${answerNumeral(index)}: ${text}`,
  ordinal: (index: number, text: string) => `${ORDINALS.en[index]} answer: ${text}`,
  right: (index: number, text: string) => `The ${ORDINALS.en[index]?.toLowerCase()} answer was right: ${text}`,
}

const fr: typeof en = {
  numbered: (index, text) => `Réponse ${answerNumeral(index)}\u202f: ${text}`,
  ordinal: (index, text) => `${ORDINALS.fr[index]} réponse\u202f: ${text}`,
  right: (index, text) => `La bonne réponse était la ${ORDINALS.fr[index]?.toLowerCase()}\u202f: ${text}`,
}

const NAME_ANSWER = { en, fr }

/**
 * A `full` script explains the story to a listener. A `short` one has only the texts on screen. It serves silent films,
 * and the recordings that were made for version 1.4.0.
 */
export type ScriptKind = 'full' | 'short'

/** A plain text that is spoken in one go. Two lines can have the same text, and each its own recording. */
export interface Line {
  readonly text: string
}

export interface QuestionScript {
  readonly asks: Line
  readonly answers: readonly Line[]
}

export interface StepScript {
  readonly step: Step
  readonly span: StepSpan
  /** When the step's runs have messages in flight. */
  readonly flights: readonly Flight[]
  /** The projector's caption. */
  readonly title: string
  readonly leadIn: Line
  /** What is said once the step has played. */
  readonly speech: Line
  /** Why the previous question's answer is right, one headline at a time. Empty if there was no question. */
  readonly explanation: readonly Line[]
  readonly question: QuestionScript | undefined
}

export interface StoryScript {
  readonly steps: readonly StepScript[]
  /** A prediction has none. */
  readonly ending: Line | undefined
}

/** Calls `addLine` in the order in which the lines are spoken. `rehearsed` leaves out the steps that a plan skips. */
export function writeStoryScript(
  story: Walkthrough,
  rehearsed: readonly RehearsedStep[],
  { lang, kind }: { readonly lang: Language; readonly kind: ScriptKind },
  addLine: (text: string) => Line,
): StoryScript {
  const { numbered, ordinal, right: nameRight } = NAME_ANSWER[lang]
  const isFull = kind === 'full'
  const plain = (text: LocalizedText) => stripMarkup(text[lang])
  const listAnswers = (question?: Question) => question?.answers.map(({ says, short = says }) => plain(short)) ?? []
  const writeQuestion = (question: Question) => ({
    asks: addLine(plain(question.asks)),
    answers: listAnswers(question).map((text, index) => addLine((isFull ? ordinal : numbered)(index, text))),
  })
  /** An open question has no right answer, so each answer is discussed. A listener must be told which one. */
  const discuss = (outcomes: readonly AnswerOutcome[], answers: readonly string[]) =>
    outcomes.flatMap(({ right, why }, index) => {
      if (right === false) return []
      const name = (right ? nameRight : ordinal)(index, answers[index] ?? '')
      return [...(isFull ? [name] : []), ...splitAtClauses(plain(why), MAX_HEADLINE_LENGTH)]
    })
  const skippedCount = story.steps.length - rehearsed.length
  const steps = rehearsed.map((played, position) => {
    const { caption, shortCaption, from, to } = played
    const index = skippedCount + position
    // A question that was skipped gets no answer.
    const outcomes = position > 0 ? played.outcomes : null
    const step = story.steps[index] as Step
    return {
      step,
      span: { from, to },
      flights: listFlights(played),
      title: plain(shortCaption),
      leadIn: addLine(plain(step.leadIn)),
      speech: addLine(plain(isFull ? caption : shortCaption)),
      explanation: discuss(outcomes ?? [], listAnswers(story.steps[index - 1]?.question)).map(addLine),
      question: step.question && writeQuestion(step.question),
    }
  })
  return { steps, ending: challengeAfterStory(story.id) ? undefined : addLine(plain(story.limits)) }
}

function listFlights({ instant }: RehearsedStep): Flight[] {
  const sent = [...instant.trace, ...(instant.twin?.trace ?? [])].filter((event) => event.type === 'message.sent')
  const flights: Flight[] = []
  for (const message of sent.sort((a, b) => a.t - b.t)) addFlight(flights, message)
  return flights
}
