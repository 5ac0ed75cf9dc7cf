// The printed sheets, each on an even number of pages, and then their key. They are measured, laid out and printed once mounted.
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import type { Practice } from '../../../practice/findQuestion.ts'
import { range } from '../../../practice/numbers.ts'
import type { Field, Question, Value } from '../../../practice/question.ts'
import { formatValue, labelText } from '../../../practice/wording.ts'
import { Printout } from '../../lab/share/print/Printout.tsx'
import { StatementView } from '../../learn/practice/StatementView.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import type { Version } from './drawVersions.ts'
import css from './Handouts.module.css'
import { handoutTexts } from './texts.ts'

interface Props {
  readonly practice: Practice
  readonly versions: readonly Version[]
}

const PAGE_RULE = '@page { margin: 10mm }'
/** The room on US Letter, which is shorter than A4, less a few millimetres in case the printer lays text out differently. */
const PAGE_HEIGHT_PX = (256 * 96) / 25.4

export function Sheets({ practice: { card, pattern }, versions }: Props) {
  const text = useText()
  const texts = useTexts(handoutTexts)
  const title = `${text(pattern.card.title)} · ${text(card.title)}`
  const sheets = versions.map((questions, index) => ({ name: texts.sheet(index + 1), questions }))
  const draft = useRef<HTMLDivElement>(null)
  const [layouts, setLayouts] = useState<readonly (readonly number[])[] | null>(null)
  useLayoutEffect(() => setLayouts([...(draft.current?.children ?? [])].map(paginate)), [])
  useEffect(() => {
    if (layouts) window.print()
  }, [layouts])
  const papers = sheets.map(({ name, questions }, index) => (
    <Sheet
      key={name}
      name={name}
      title={title}
      questions={questions}
      pageOf={layouts?.[index] ?? questions.map(() => 0)}
    />
  ))
  if (!layouts)
    return createPortal(
      <div ref={draft} className={css.draft}>
        {papers}
      </div>,
      document.body,
    )
  return (
    <Printout title={title} pageRule={PAGE_RULE}>
      {papers}
      <article className={css.sheet} aria-label={texts.key}>
        <header>
          <h1>{texts.key}</h1>
          <p>{title}</p>
        </header>
        {sheets.map(({ name, questions }) => (
          <section key={name}>
            <h2>{name}</h2>
            <ol>
              {[...questions.entries()].map(([index, question]) => (
                <Key key={index} question={question} />
              ))}
            </ol>
          </section>
        ))}
      </article>
    </Printout>
  )
}

/** Returns the page of each question, from 0, given a sheet that has them all on one. */
function paginate(sheet: Element): number[] {
  let page = 0
  let pageTop = sheet.getBoundingClientRect().top
  return [...sheet.querySelectorAll('section')].map((question) => {
    const { top, bottom } = question.getBoundingClientRect()
    if (bottom - pageTop > PAGE_HEIGHT_PX) {
      page += 1
      pageTop = top
    }
    return page
  })
}

interface SheetProps {
  readonly name: string
  readonly title: string
  readonly questions: Version
  /** The page of each question. */
  readonly pageOf: readonly number[]
}

/**
 * Printed on both sides, a sheet must not have the next one or the key on its back. Chromium and Firefox add no page for
 * `break-before: right`, so the pages are counted here.
 */
function Sheet({ name, title, questions, pageOf }: SheetProps) {
  const text = useText()
  const texts = useTexts(handoutTexts)
  const pageCount = 2 * Math.ceil((Math.max(...pageOf) + 1) / 2)
  const pages = range(0, pageCount - 1).map((page) =>
    [...questions.entries()].filter(([index]) => pageOf[index] === page),
  )
  return (
    <article className={css.sheet} aria-label={name}>
      {[...pages.entries()].map(([page, entries]) => (
        <div key={page} className={css.page}>
          {page === 0 && (
            <header>
              <h1>{name}</h1>
              <p>{title}</p>
              <p className={css.line}>{texts.name}</p>
            </header>
          )}
          {entries.length === 0 && (
            <h2>
              {texts.working} <small>{name}</small>
            </h2>
          )}
          {entries.map(([index, question]) => (
            <section key={index}>
              <h2>
                <span>{`${index + 1}. ${text(question.prompt)}`}</span> <small>{name}</small>
              </h2>
              <StatementView question={question} />
              <div className={css.blanks}>
                {question.fields.map((field) => (
                  <Blank key={labelText(field.label, 'en')} field={field} />
                ))}
              </div>
            </section>
          ))}
        </div>
      ))}
    </article>
  )
}

function Blank({ field }: { readonly field: Field }) {
  const { language } = useMessages()
  const label = <b>{labelText(field.label, language)}</b>
  if (!('options' in field)) return <p className={css.line}>{label}</p>
  return (
    <p>
      {label}
      {field.options.map((option) => (
        <span key={option.value} className={css.box}>
          {labelText(option.label, language)}
        </span>
      ))}
    </p>
  )
}

function Key({ question: { fields, key } }: { readonly question: Question }) {
  const { language } = useMessages()
  return (
    <li>
      {fields.map((field, at) => (
        <span key={labelText(field.label, 'en')} className={css.value}>
          <span>{labelText(field.label, language)}</span> <b>{formatValue(field, key[at] as Value, language)}</b>
        </span>
      ))}
    </li>
  )
}
