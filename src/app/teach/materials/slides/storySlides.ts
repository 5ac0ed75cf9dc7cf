// Turns a story into slides: a cover, one slide per step, each question on a slide before the step that answers it, and
// the ending.
import { writeWalkthroughLink } from '../../../../runs/links/walkthroughLink.ts'
import type { StoryPart } from '../../../../runs/plans/plan.ts'
import { isSameUpToEnd } from '../../../../runs/scripts/situationOf.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { MESSAGES } from '../../../ui/i18n/messages.ts'
import { answerNumeral } from '../../answerNumeral.ts'
import { type PlayedStep, playStory } from '../../stills/playStory.ts'
import { subjectOfStep } from '../../stills/still.ts'
import { type JobControl, mapInTurn } from '../job.ts'
import type { ExportEnvironment } from '../source.ts'
import type { ExplainedAnswer, Slide } from './slide.ts'
import { slideTexts } from './texts.ts'

/** `position` says where the story is in its plan, and is empty for a story on its own. */
export async function storySlides(
  part: StoryPart,
  position: readonly string[],
  { lang, baseUrl, record, capture }: ExportEnvironment,
  control: JobControl,
): Promise<Slide[]> {
  const { card, walkthrough, steps } = await playStory(part, record)
  const texts = slideTexts[lang]
  const title = part.title[lang]
  const linkTo = (stepId: string | null) => baseUrl + writeWalkthroughLink(part.pattern, { id: part.id, stepId })
  const skippedCount = walkthrough.steps.length - steps.length
  const stepSlides = await mapInTurn(steps, control, async (step, index): Promise<Slide[]> => {
    const { question } = step.script
    const common = { link: linkTo(step.script.id), stills: await capture(subjectOfStep(walkthrough, step)) }
    const stepSlide: Slide = {
      ...common,
      kind: 'step',
      context: [title, MESSAGES[lang].walkthrough.step(skippedCount + index + 1, walkthrough.steps.length)],
      heading: step.shortCaption[lang],
      leadIn: changesRun(step, steps[index - 1]) ? step.script.leadIn[lang] : undefined,
      caption: step.caption[lang],
      answers: explainAnswers(step, lang),
    }
    if (!question) return [stepSlide]
    const choices = question.answers.map(({ says }) => says[lang])
    return [
      stepSlide,
      { ...common, kind: 'question', context: [title, texts.question], heading: question.asks[lang], choices },
    ]
  })
  return [
    {
      kind: 'cover',
      context: [...position, card.title[lang]],
      heading: title,
      link: linkTo(part.step ?? null),
      points: [],
    },
    ...stepSlides.flat(),
    {
      kind: 'ending',
      context: [title, texts.conclusion],
      heading: card.title[lang],
      link: linkTo(null),
      limits: walkthrough.limits[lang],
      source: walkthrough.outage?.source,
    },
  ]
}

/** True if the step plays another run than the step before it, or brings a new one beside it. */
function changesRun({ recorded: { run, twin, pattern } }: PlayedStep, previous: PlayedStep | undefined): boolean {
  if (!previous) return false
  const { run: lastRun, twin: lastTwin } = previous.recorded
  const hasNewTwin = twin !== undefined && !(lastTwin && isSameUpToEnd(twin.run, lastTwin.run, pattern))
  return hasNewTwin || !isSameUpToEnd(run, lastRun, pattern)
}

function explainAnswers({ outcomes }: PlayedStep, lang: Language): ExplainedAnswer[] {
  const isOpenQuestion = outcomes?.every(({ right }) => right === null)
  return (outcomes ?? [])
    .map(({ text, why, right }, index) => ({
      numeral: answerNumeral(index),
      text: text[lang],
      why: why[lang],
      isCorrect: right === true,
    }))
    .filter(({ isCorrect }) => isCorrect || isOpenQuestion)
}
