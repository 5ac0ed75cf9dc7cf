// Lists the chapters of one textbook at a time, each with our material. A link to a chapter scrolls to it.
import { useLayoutEffect, useRef, useState } from 'react'
import { useHash } from '../../ui/browser/useHash.ts'
import { Page } from '../../ui/components/Page.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { readTextbookLink, textbookLink } from '../course/chapters/textbookLinks.ts'
import { type Chapter, type Textbook, textbooks } from '../course/chapters/textbooks.ts'
import { chapterQuery, describeEdition, describeGap, textbookTexts } from '../course/chapters/texts.ts'
import { TEACHER_TEXTBOOKS_LINK } from '../course/navigation.ts'
import { ChapterQuiz, ChapterTeaching } from './ChapterActions.tsx'
import { type MaterialLink, materialOf } from './material.ts'
import css from './TextbooksPage.module.css'

export function TextbooksPage() {
  const { page } = useMessages()
  const text = useText()
  const texts = useTexts(textbookTexts)
  const [hash] = useHash()
  // The links to books and chapters stay the ones to give to students.
  const [isForTeacher] = useState(hash === TEACHER_TEXTBOOKS_LINK)
  const { bookId, chapterNumber } = readTextbookLink(hash)
  const book = bookId === null ? textbooks[0] : textbooks.find(({ id }) => id === bookId)
  const hasChapter = chapterNumber !== null && book?.chapters[chapterNumber - 1] !== undefined
  return (
    <Page title={page.textbooks} className={css.page} hasTarget={hasChapter}>
      <p className={css.aside}>{texts.about}</p>
      <nav className={css.books} aria-label={texts.books}>
        {textbooks.map(({ id, name }) => (
          <a key={id} href={textbookLink(id)} aria-current={id === book?.id ? 'page' : undefined}>
            {text(name)}
          </a>
        ))}
      </nav>
      {book && <Book key={book.id} book={book} chapterNumber={chapterNumber} isForTeacher={isForTeacher} />}
    </Page>
  )
}

interface BookProps {
  readonly book: Textbook
  readonly chapterNumber: number | null
  readonly isForTeacher: boolean
}

function Book({ book, chapterNumber, isForTeacher }: BookProps) {
  const { language } = useMessages()
  return (
    <section>
      <h2 lang="en">{book.title}</h2>
      <p className={css.aside}>
        <span>{describeEdition(book, language)}</span>
        <br />
        <span>{book.note?.[language]}</span>
      </p>
      {book.chapters.map((chapter, index) => (
        <ChapterRow
          key={chapter.title}
          book={book}
          chapter={chapter}
          number={index + 1}
          isSelected={index + 1 === chapterNumber}
          isForTeacher={isForTeacher}
        />
      ))}
    </section>
  )
}

interface ChapterProps {
  readonly book: Textbook
  readonly chapter: Chapter
  readonly number: number
  readonly isSelected: boolean
  readonly isForTeacher: boolean
}

/** These are long lists, so only those of the selected chapter start unfolded. */
const FOLDED_KINDS = ['stories', 'practice'] as const

function ChapterRow({ book, chapter, number, isSelected, isForTeacher }: ChapterProps) {
  const { language } = useMessages()
  const texts = useTexts(textbookTexts)
  const material = materialOf(chapter, useCatalogue())
  const found = { book, chapter, number }
  const gap = describeGap(chapter, language)
  const row = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (!isSelected) return
    row.current?.scrollIntoView()
    row.current?.querySelector('a')?.focus({ preventScroll: true })
  }, [isSelected])
  return (
    <div ref={row} className={css.chapter} data-selected={isSelected || undefined}>
      {/* The book's heading has scrolled away, and the number may be another chapter in another edition. */}
      {isSelected && (
        <p className={css.book}>{[book.name[language], book.note?.[language]].filter(Boolean).join(' · ')}</p>
      )}
      <h3 lang="en">
        <a href={textbookLink(book.id, number)}>
          <span>{number}</span> <span>{chapter.title}</span>
        </a>
      </h3>
      {/* biome-ignore lint/a11y/useSemanticElements: these are links and buttons, not the fields of a form */}
      <div role="group" aria-label={chapterQuery(found, language)}>
        {material.lessons.length > 0 && (
          <Links className={css.lessons} label={texts.lessons} links={material.lessons} />
        )}
        <ChapterQuiz found={found} />
        {FOLDED_KINDS.filter((kind) => material[kind].length > 0).map((kind) => (
          <details key={kind} open={isSelected}>
            <summary>{`${texts[kind]} (${material[kind].length})`}</summary>
            <Links className={css.activities} label={texts[kind]} links={material[kind]} />
          </details>
        ))}
        {gap && <p className={css.gap}>{gap}</p>}
        <ChapterTeaching found={found} startsOpen={isForTeacher} />
      </div>
    </div>
  )
}

interface LinksProps {
  readonly className: string | undefined
  readonly label: string
  readonly links: readonly MaterialLink[]
}

function Links({ className, label, links }: LinksProps) {
  const text = useText()
  return (
    <ul className={className} aria-label={label}>
      {links.map(({ title, href }) => (
        <li key={href}>
          <a href={href}>{text(title)}</a>
        </li>
      ))}
    </ul>
  )
}
