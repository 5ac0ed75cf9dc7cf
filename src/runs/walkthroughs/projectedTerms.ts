import type { Language } from '../../text/localizedText.ts'
import { boldPhrases } from '../../text/markup.ts'
import type { StepTexts } from './evaluateStep.ts'

/**
 * Returns the terms that a step teaches, in its caption or in the explanation of the correct answer, but that its short
 * caption does not mark. The projector displays them separately, so shortening a caption cannot drop a term.
 */
export function termsMissingFromShortCaption(
  { caption, shortCaption, outcomes }: Omit<StepTexts, 'premise'>,
  lang: Language,
): string[] {
  const explanations = outcomes?.filter(({ right }) => right).map(({ why }) => why) ?? []
  const taught = [caption, ...explanations].flatMap((text) => boldPhrases(text[lang]))
  const projected = boldPhrases(shortCaption[lang])
  return taught.filter(
    (term, index) =>
      ![...projected, ...taught.slice(0, index)].some((other) => other.toLowerCase() === term.toLowerCase()),
  )
}
