// A student's name, which leads to their row of the results.
import { fullNameOf, type Student } from '../../../marking/student.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { rowIdOf } from './StudentRow.tsx'
import { markingTexts } from './texts.ts'

export function RowButton({ student }: { readonly student: Student }) {
  const texts = useTexts(markingTexts)

  function showRow(): void {
    const row = document.getElementById(rowIdOf(student))
    row?.focus()
    row?.scrollIntoView({ block: 'center' })
  }

  return (
    <button type="button" className={controls.link} onClick={showRow}>
      {fullNameOf(student) || texts.rowNumber(student.row)}
    </button>
  )
}
