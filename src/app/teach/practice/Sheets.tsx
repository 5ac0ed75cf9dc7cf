// The printed sheets, each of which starts a page, and then their key. Hidden on screen.
import type { Practice } from '../../../practice/findQuestion.ts'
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
        <article key={name} className={css.sheet} aria-label={name}>
          <header>
            <h1>{name}</h1>
            <p>{title}</p>
            <p className={css.line}>{texts.name}</p>
          </header>
          {questions.map((question, index) => (
            <section key={question.caseId}>
              {/* The sheet's number is repeated, because a sheet can take several pages. */}
              <h2>
                {`${index + 1}. ${text(question.prompt)}`} <small>{name}</small>
              </h2>
              <StatementView statement={question} />
              <div className={css.blanks}>
                {question.fields.map((field) => (
                  <Blank key={labelText(field.label, 'en')} field={field} />
                ))}
              </div>
            </section>
          ))}
        </article>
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
              {questions.map((question) => (
                <Key key={question.caseId} question={question} />
              ))}
            </ol>
          </section>
        ))}
      </article>
    </Printout>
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
          {labelText(field.label, language)} <b>{formatValue(field, key[at] as Value, language)}</b>
        </span>
      ))}
    </li>
  )
}
