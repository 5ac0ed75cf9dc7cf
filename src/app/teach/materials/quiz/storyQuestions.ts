// Turns a story's prediction questions into quiz questions, each of which stands alone on its premise. The next step gives
// the answer, so its caption and its drawing appear only in the feedback.
import type { Question } from '../../../../pattern-api/walkthrough.ts'
import { writeWalkthroughLink } from '../../../../runs/links/walkthroughLink.ts'
import type { StoryPart } from '../../../../runs/plans/plan.ts'
import type { AnswerOutcome } from '../../../../runs/walkthroughs/evaluateStep.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { parseMarkup } from '../../../../text/markup.ts'
import { element, escapeXml, openTag } from '../../../../text/xmlMarkup.ts'
import { fileUrl, type QuizQuestion, type RichText } from '../../moodle/moodleXml.ts'
import { type PlayedStep, type PlayedStory, playStory } from '../../stills/playStory.ts'
import { subjectOfStep } from '../../stills/still.ts'
import { type JobControl, mapInTurn } from '../job.ts'
import type { ExportEnvironment } from '../source.ts'
import { quizTexts } from './texts.ts'

interface AskedQuestion {
  readonly question: Question
  readonly step: PlayedStep
  readonly nextStep: PlayedStep
  readonly outcomes: readonly AnswerOutcome[]
}

export async function storyQuestions(
  part: StoryPart,
  environment: ExportEnvironment,
  control: JobControl,
): Promise<QuizQuestion[]> {
  const story = await playStory(part, environment.record)
  const asked = story.steps.flatMap((step, index): AskedQuestion[] => {
    const { question } = step.script
    const nextStep = story.steps[index + 1]
    return question && nextStep?.outcomes ? [{ question, step, nextStep, outcomes: nextStep.outcomes }] : []
  })
  return mapInTurn(asked, control, async (question, index) => ({
    name: `${part.title[environment.lang]} (${index + 1})`,
    ...(await writeQuestion(story, question, environment)),
  }))
}

async function writeQuestion(
  story: PlayedStory,
  { question, step, nextStep, outcomes }: AskedQuestion,
  environment: ExportEnvironment,
): Promise<Omit<QuizQuestion, 'name'>> {
  const { lang, baseUrl } = environment
  const texts = quizTexts[lang]
  const html = (text: LocalizedText) => toHtml(text[lang])
  const isOpen = outcomes.every(({ right }) => right === null)
  const given = question.needsPicture ? await drawFigures(story, step, environment) : { html: '' }
  const revealed = await drawFigures(story, nextStep, environment)
  const link = baseUrl + writeWalkthroughLink(story.part.pattern, { id: story.part.id, stepId: nextStep.script.id })
  const text = [
    paragraph(html(step.premise)),
    paragraph(`<strong>${html(question.asks)}</strong>`),
    given.html,
    isOpen ? element('p', {}, texts.openInstructions) + list(outcomes.map((outcome) => html(outcome.text))) : '',
  ]
  const feedback = [
    isOpen ? list(outcomes.map((outcome) => `<strong>${html(outcome.text)}</strong><br>${html(outcome.why)}`)) : '',
    paragraph(html(nextStep.caption)),
    revealed.html,
    paragraph(element('a', { href: link }, texts.watch)),
  ]
  const choices = outcomes.map((outcome) => ({
    text: { html: html(outcome.text) },
    feedback: { html: html(outcome.why) },
    isCorrect: outcome.right === true,
  }))
  return {
    text: { ...given, html: text.join('') },
    feedback: { ...revealed, html: feedback.join('') },
    choices: isOpen ? null : choices,
  }
}

/** The runs of a comparison are side by side, and wrap on a narrow screen. */
async function drawFigures(
  { walkthrough }: PlayedStory,
  step: PlayedStep,
  { capture, toBase64Png }: ExportEnvironment,
): Promise<RichText> {
  const stills = await capture(subjectOfStep(walkthrough, step))
  const fileName = (index: number) => `figure-${index + 1}.png`
  const figures = stills.map(({ title, description, width }, index) => {
    const image = { src: fileUrl(fileName(index)), alt: description, width, style: 'max-width: 100%; height: auto' }
    const heading = title ? `${element('strong', {}, title)}<br>` : ''
    return `<div style="display: inline-block; margin: 0 8px 8px 0">${heading}${openTag('img', image)}</div>`
  })
  const files = stills.map(async (still, index) => ({ name: fileName(index), base64: await toBase64Png(still) }))
  return { html: `<div>${figures.join('')}</div>`, files: await Promise.all(files) }
}

function toHtml(storyText: string): string {
  return parseMarkup(storyText)
    .map(({ style, text }) =>
      style === 'plain' ? escapeXml(text) : element(style === 'bold' ? 'strong' : 'em', {}, text),
    )
    .join('')
}

const paragraph = (html: string) => `<p>${html}</p>`
const list = (items: readonly string[]) => `<ul>${items.map((html) => `<li>${html}</li>`).join('')}</ul>`
