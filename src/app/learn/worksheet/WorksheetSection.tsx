// The section of the share dialog with a print button for each of the pattern's walkthroughs.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import css from '../../lab/share/Share.module.css'
import { shareTexts } from '../../lab/share/texts.ts'
import { ForTeachers } from '../../ui/components/ForTeachers.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { walkthroughTitle } from '../course/navigation.ts'
import { PrintButton } from './PrintButton.tsx'

interface Props {
  readonly pattern: Pattern
  readonly walkthroughs: readonly Walkthrough[]
}

export function WorksheetSection({ pattern, walkthroughs }: Props) {
  const { worksheet } = useTexts(shareTexts)
  const text = useText()
  return (
    <ForTeachers className={css.section}>
      <h3>{worksheet.title}</h3>
      <p className={css.help}>{worksheet.help}</p>
      <div className={css.worksheets}>
        {walkthroughs.map((walkthrough) => (
          <PrintButton
            key={walkthrough.id}
            pattern={pattern}
            walkthrough={walkthrough}
            label={worksheet.print(text(walkthroughTitle(pattern.card.id, walkthrough)))}
          />
        ))}
      </div>
    </ForTeachers>
  )
}
