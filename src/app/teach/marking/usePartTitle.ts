import { EXPLANATION } from '../../../marking/points.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useMarking } from './markingStore.ts'
import { markingTexts } from './texts.ts'

/** Returns a function that names a challenge, an exercise or the explanation. */
export function usePartTitle(): (id: string) => string {
  const text = useText()
  const texts = useTexts(markingTexts)
  const items = useMarking((marking) => marking.items)
  return (id) => (id === EXPLANATION ? texts.writtenExplanation : text(items.get(id)?.title ?? { en: id, fr: id }))
}
