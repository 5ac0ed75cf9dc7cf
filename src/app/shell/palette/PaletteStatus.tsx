// Frames the palette's list: a notice above it when the results are not what was asked for, and a footer with the
// result count and keyboard hints.
import type { ReactNode } from 'react'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import type { Messages } from '../../ui/i18n/allTexts.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import type { Results } from './matching/finder.ts'
import css from './Palette.module.css'

interface Props {
  readonly results: Results
  readonly query: string
  readonly isLoading: boolean
  readonly hasFailedLoads: boolean
  readonly children: ReactNode
}

export function PaletteStatus({ results, query, isLoading, hasFailedLoads, children }: Props) {
  const { palette, language } = useMessages()
  const { keys } = palette
  const notice = noticeFor(results, query, isLoading, palette)
  const interventionCommand = results.sections.find(({ group }) => group === 'line')?.commands[0]
  const statusParts = [results.count > 0 && palette.resultCount(results.count), hasFailedLoads && palette.loadFailed]
  return (
    <>
      {notice && (
        // Screen readers get the notice from the footer's live region.
        <p className={css.notice} aria-hidden="true">
          <Icon name="info" size={18} />
          <span>{notice}</span>
        </p>
      )}
      {children}
      <footer className={css.footer}>
        <p role="status">
          {notice && <span className="visually-hidden">{`${notice} `}</span>}
          <span>{statusParts.filter(Boolean).join(' · ')}</span>
          {interventionCommand?.detail && (
            <span className="visually-hidden">{interventionCommand.detail[language]}</span>
          )}
        </p>
        <p className={css.keys} aria-hidden="true">
          <kbd translate="no" className={controls.key}>
            {'↑↓'}
          </kbd>
          {keys.move}
          <kbd translate="no" className={controls.key}>
            {'↵'}
          </kbd>
          {keys.choose}
          <kbd translate="no" className={controls.key}>
            {keys.escape}
          </kbd>
          {keys.close}
        </p>
      </footer>
    </>
  )
}

function noticeFor(
  { sections, correctedQuery, gap }: Results,
  query: string,
  isLoading: boolean,
  texts: Messages['palette'],
): string | null {
  if (correctedQuery !== null) return texts.correctedQuery(correctedQuery)
  if (sections.length === 0) return isLoading ? texts.searching : texts.none(query)
  if (gap === null) return null
  // The answer may be in the glossary or in a lesson.
  if (isLoading) return texts.searching
  return gap.isMentioned ? texts.onlyMentioned(gap.topic) : texts.onlySimilar(gap.topic)
}
