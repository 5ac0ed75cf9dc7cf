// The printed sheets, each on an even number of pages, and then their key. Hidden on screen.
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

export function Sheets({ practice: { card, pattern }, versions }: Props) {
  const text = useText()
  const texts = useTexts(handoutTexts)
  const title = `${text(pattern.card.title)} · ${text(card.title)}`
  const sheets = versions.map((questions, index) => ({ name: texts.sheet(index + 1), questions }))
  return (
    <Printout title={title}>
      {sheets.map(({ name, questions }) => (
        <Sheet key={name} name={name} title={title} questions={questions} />
      ))}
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

/** Two of the tallest questions fit under the header, on A4 and on US Letter. */
const QUESTIONS_PER_PAGE = 2

interface SheetProps {
  readonly name: string
  readonly title: string
  readonly questions: Version
}

/**
 * Printed on both sides, a sheet must not have the next one or the key on its back. Chromium and Firefox add no page for
 * `break-before: right`, so the pages are counted here.
 */
function Sheet({ name, title, questions }: SheetProps) {
  const text = useText()
  const texts = useTexts(handoutTexts)
  const pageCount = 2 * Math.ceil(questions.length / (2 * QUESTIONS_PER_PAGE))
  const pages = range(0, pageCount - 1).map((page) =>
    [...questions.entries()].slice(page * QUESTIONS_PER_PAGE, (page + 1) * QUESTIONS_PER_PAGE),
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
