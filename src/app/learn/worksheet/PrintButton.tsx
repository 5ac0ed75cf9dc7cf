import { useEffect, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { Worksheet } from './Worksheet.tsx'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly label: string
}

export function PrintButton({ pattern, walkthrough, label }: Props) {
  const [isPrinting, setPrinting] = useState(false)
  useEffect(() => {
    if (!isPrinting) return
    const onAfterPrint = () => setPrinting(false)
    addEventListener('afterprint', onAfterPrint)
    window.print()
    return () => removeEventListener('afterprint', onAfterPrint)
  }, [isPrinting])
  return (
    <>
      <button type="button" className={controls.button} onClick={() => setPrinting(true)}>
        <Icon name="document" size={16} />
        <span>{label}</span>
      </button>
      {isPrinting && <Worksheet pattern={pattern} walkthrough={walkthrough} />}
    </>
  )
}
