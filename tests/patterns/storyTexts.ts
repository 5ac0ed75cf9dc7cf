// Checks that a story's texts fit its frame: on a phone, at 1280 × 720 and on the projector. A film's voice must
// also be able to say them.
import { toSpeakable } from '../../record/speakable.ts'
import { writeStoryScript } from '../../record/storyScript.ts'
import type { Walkthrough } from '../../src/pattern-api/walkthrough.ts'
import type { StepTexts } from '../../src/runs/walkthroughs/evaluateStep.ts'
import type { RehearsedStep } from '../../src/runs/walkthroughs/rehearsal.ts'
import type { Language, LocalizedText } from '../../src/text/localizedText.ts'
import { stripMarkup } from '../../src/text/markup.ts'

/** In characters, without markup and with the numbers filled in. */
const MAX_LENGTHS = {
  'lead-in': { en: 120, fr: 145 },
  caption: { en: 320, fr: 380 },
  'projector caption': { en: 90, fr: 110 },
  premise: { en: 320, fr: 380 },
  question: { en: 190, fr: 220 },
  'projected answer': { en: 60, fr: 75 },
  explanation: { en: 180, fr: 220 },
  ending: { en: 380, fr: 450 },
} as const

const MAX_PREMISE_WORDS = { en: 50, fr: 60 } as const

export function findOverlongTexts(walkthrough: Walkthrough, played: readonly StepTexts[]): string[] {
  const questions = walkthrough.steps.flatMap(({ question }) => question ?? [])
  return [
    ...walkthrough.steps.flatMap(({ leadIn }) => checkLength('lead-in', leadIn)),
    ...played.flatMap(({ caption, shortCaption, outcomes }) => [
      ...checkLength('caption', caption),
      ...checkLength('projector caption', shortCaption),
      ...(outcomes ?? []).flatMap(({ why }) => checkLength('explanation', why)),
    ]),
    ...played.flatMap(({ premise }, step) => (walkthrough.steps[step]?.question ? checkPremise(premise) : [])),
    ...questions.flatMap(({ asks, answers }) => [
      ...checkLength('question', asks),
      ...answers.flatMap(({ says, short = says }) => checkLength('projected answer', short)),
    ]),
    ...checkLength('ending', walkthrough.limits),
  ]
}

/** A symbol, an id such as “s1”, or the abbreviation of a unit. */
const UNSPEAKABLE = /[^\p{Script=Latin}\d .,:;?!…’“”«»()-]|\p{L}\d|\d\p{L}|\d (?:[mn]?s|[kKMG][Bo])(?![\p{L}’])/u

export function findUnspeakableTexts(walkthrough: Walkthrough, played: readonly RehearsedStep[]): string[] {
  return (['en', 'fr'] as const).flatMap((lang) => {
    const texts = [walkthrough.title[lang]]
    writeStoryScript(walkthrough, played, { lang, kind: 'full' }, (text) => {
      texts.push(text)
      return { text }
    })
    return findUnspeakableLines(texts, lang)
  })
}

export function findUnspeakableLines(texts: readonly string[], lang: Language): string[] {
  return texts.flatMap((text) => {
    const found = UNSPEAKABLE.exec(toSpeakable(text, lang))?.[0]
    return found ? [`A voice cannot say “${found}” in “${text}”. Add a rule to record/speakable.ts.`] : []
  })
}

/** A question without a premise of its own has its step's caption, which must then be as short. */
function checkPremise(premise: LocalizedText): string[] {
  const wordy = (['en', 'fr'] as const).flatMap((lang) => {
    const words = premise[lang].split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length
    const max = MAX_PREMISE_WORDS[lang]
    return words > max ? [`The premise “${premise[lang]}” has ${words} words. The maximum is ${max}.`] : []
  })
  return [...wordy, ...checkLength('premise', premise)]
}

function checkLength(kind: keyof typeof MAX_LENGTHS, text: LocalizedText): string[] {
  return (['en', 'fr'] as const).flatMap((lang) => {
    const plain = stripMarkup(text[lang])
    const max = MAX_LENGTHS[kind][lang]
    return plain.length > max ? [`The ${kind} “${plain}” has ${plain.length} characters. The maximum is ${max}.`] : []
  })
}
