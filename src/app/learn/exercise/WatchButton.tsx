import { IconButton } from '../../ui/components/IconButton.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './Checklist.module.css'
import { exerciseTexts } from './texts.ts'

/** `name` is the title of the check or the level whose run the button opens. */
export function WatchButton({ name, onClick }: { readonly name: string; onClick(): void }) {
  const texts = useTexts(exerciseTexts)
  return <IconButton icon="play" size={14} className={css.watch} title={texts.watch(name)} onClick={onClick} />
}
