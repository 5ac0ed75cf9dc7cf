// The lines of a story, as the projector shows them.
import { answerNumeral } from '../src/app/teach/answerNumeral.ts'
import { challengeAfterStory } from '../src/pattern-api/prediction.ts'
import type { Question, Step, Walkthrough } from '../src/pattern-api/walkthrough.ts'
import type { StepSpan } from '../src/runs/walkthroughs/evaluateStep.ts'
import type { RehearsedStep } from '../src/runs/walkthroughs/rehearsal.ts'
import type { Language, LocalizedText } from '../src/text/localizedText.ts'
import { stripMarkup } from '../src/text/markup.ts'
import { splitAtClauses } from './subtitles.ts'

/** The most that fits on the two lines of the headline. */
const MAX_HEADLINE_LENGTH = 130

const NAME_ANSWER = {
  en: (numeral: string, text: string) => `Answer ${numeral}: ${text}`,
  fr: (numeral: string, text: string) => `Réponse ${numeral}\u202f: ${text}`,
}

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
  readonly leadIn: Line
  readonly caption: Line
  /** Why the previous question's answer is right, one headline at a time. Empty if there was no question. */
  readonly explanation: readonly Line[]
  readonly question: QuestionScript | undefined
}

export interface StoryScript {
  readonly steps: readonly StepScript[]
  /** A prediction has none. */
  readonly ending: Line | undefined
}

/** Calls `addLine` in the order in which the lines are spoken. */
export function writeStoryScript(
  story: Walkthrough,
  rehearsed: readonly RehearsedStep[],
  lang: Language,
  addLine: (text: string) => Line,
): StoryScript {
  const plain = (text: LocalizedText) => stripMarkup(text[lang])
  const writeQuestion = ({ asks, answers }: Question) => ({
    asks: addLine(plain(asks)),
    answers: answers.map(({ says, short = says }, index) =>
      addLine(NAME_ANSWER[lang](answerNumeral(index), plain(short))),
    ),
  })
  const steps = rehearsed.map(({ shortCaption, outcomes, from, to }, index) => {
    const step = story.steps[index] as Step
    // An open question has no right answer, so each answer is discussed.
    const discussed = (outcomes ?? []).filter(({ right }) => right !== false)
    return {
      step,
      span: { from, to },
      leadIn: addLine(plain(step.leadIn)),
      caption: addLine(plain(shortCaption)),
      explanation: discussed.flatMap(({ why }) => splitAtClauses(plain(why), MAX_HEADLINE_LENGTH)).map(addLine),
      question: step.question && writeQuestion(step.question),
    }
  })
  return { steps, ending: challengeAfterStory(story.id) ? undefined : addLine(plain(story.limits)) }
}
