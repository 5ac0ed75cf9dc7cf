// A filterable list of stories, tasks, challenges or exercises, grouped by pattern or by chapter. Each title opens in a new tab.
import { type ReactNode, useCallback, useEffect, useState } from 'react'
import { partLink } from '../../../runs/plans/partLink.ts'
import type { SimulationPart } from '../../../runs/plans/plan.ts'
import { TEXTBOOKS_LINK } from '../../../session/navigation/router.ts'
import { listClassParts } from '../../learn/course/chapters/chapterPlans.ts'
import { filterLibrary, type LibraryEntry, type LibraryGroup, loadLibrary } from '../../learn/course/library.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { useSearchContent } from '../../learn/search/useSearchContent.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { findPatternsAbout } from './findPatternsAbout.ts'
import css from './PartBrowser.module.css'
import { partBrowserTexts } from './texts.ts'

interface Props {
  /** More filters, shown beside the text filter. */
  readonly children?: ReactNode
  /** Names each entry's kind, for a list that mixes several. */
  readonly showsKind?: boolean
  /** Under a chapter, marks the entries that its class plans already have. */
  readonly marksClassParts?: boolean
  readonly initialQuery?: string
  include(entry: LibraryEntry): boolean
  renderActions(part: SimulationPart): ReactNode
}

export function PartBrowser({
  children,
  showsKind = false,
  marksClassParts = false,
  initialQuery = '',
  include,
  renderActions,
}: Props) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(partBrowserTexts)
  const [query, setQuery] = useState(initialQuery)
  const [library, setLibrary] = useState<readonly LibraryGroup[] | 'loading' | 'failed'>('loading')
  const load = useCallback(() => void loadLibrary().then(setLibrary, () => setLibrary('failed')), [])
  useEffect(load, [load])
  const loaded = typeof library === 'string' ? [] : library
  const content = useSearchContent(query !== initialQuery)
  const findRelated = () => (content ? findPatternsAbout(query, loaded, content) : [])
  const groups = filterLibrary(loaded, query, include, findRelated).map((group) => ({
    ...group,
    classLinks: marksClassParts ? listClassParts(group.card.id, loaded).map((part) => partLink(part, 'en')) : [],
  }))
  return (
    <div className={css.browser}>
      <div className={css.filters}>
        <input
          type="search"
          className={controls.field}
          aria-label={texts.filter}
          placeholder={texts.filter}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        {children}
      </div>
      <a className={css.textbooks} href={TEXTBOOKS_LINK} target="_blank" title={texts.tryIt} rel="noopener">
        {m.page.textbooks}
      </a>
      <div className={css.groups}>
        <p className={css.message} aria-live="polite">
          {library === 'failed'
            ? m.loading.failed
            : library === 'loading' || (groups.length === 0 && query !== initialQuery && !content)
              ? texts.loading
              : groups.length === 0 && texts.noMatch}
        </p>
        {library === 'failed' && (
          <button type="button" className={controls.button} onClick={load}>
            {m.page.retry}
          </button>
        )}
        {groups.map(({ card, entries, classLinks }) => (
          <div key={card.id}>
            <h4>{text(card.title)}</h4>
            <ul>
              {entries.map(({ part, difficulty, topic }) => (
                <li key={partLink(part, 'en')}>
                  <a href={partLink(part, m.language)} target="_blank" title={texts.tryIt} rel="noopener">
                    <span>{text(part.title)}</span>
                    {topic && <small>{` · ${text(topic)}`}</small>}
                  </a>
                  <span className={css.labels}>
                    {classLinks.includes(partLink(part, 'en')) && <em>{texts.inClass}</em>}
                    {showsKind && <span data-kind={part.kind}>{text(PART_KIND_NAMES[part.kind])}</span>}
                    <span className={css.effort} data-difficulty={difficulty}>
                      {difficulty ? texts.difficulties[difficulty] : m.walkthrough.minutes(part.minutes)}
                    </span>
                  </span>
                  {renderActions(part)}
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </div>
  )
}
