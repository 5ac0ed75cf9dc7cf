// A step's caption. Its terms open their definitions, and the names of the highlighted nodes are outlined like the nodes
// themselves. Screen readers announce changes.

import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import { TextWithTerms } from '../../glossary/TextWithTerms.tsx'
import css from './StepCaption.module.css'
import { splitAtNames } from './splitAtNames.ts'

interface Props {
  readonly patternId: string
  readonly text: string
  /** The ids of the highlighted nodes. */
  readonly nodes?: readonly string[] | undefined
  /** A lead-in is quieter than the text that follows it. */
  readonly isLeadIn?: boolean
}

export function StepCaption({ patternId, text, nodes = [], isLeadIn = false }: Props) {
  const nameOf = useNodeNames()
  const names = nodes.map((id) => nameOf(id))
  const markNames = (plainText: string) =>
    splitAtNames(plainText, names).map((part, index) =>
      part.isName ? <mark key={`${index} ${part.text}`}>{part.text}</mark> : <span key={index}>{part.text}</span>,
    )
  return (
    <p className={css.caption} aria-live="polite" data-lead-in={isLeadIn}>
      {/* The key makes each new text fade in. The live region itself must stay mounted. */}
      <span key={text} className={css.text}>
        <TextWithTerms text={text} patternId={patternId} renderText={markNames} />
      </span>
    </p>
  )
}
