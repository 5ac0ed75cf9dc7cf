// What a question gives, on screen and on paper: its setting, a table, logs or a bare diagram, and its convention.
import { drawDiagram } from '../../../practice/diagram.ts'
import { range } from '../../../practice/numbers.ts'
import type { Logs, Question, Table } from '../../../practice/question.ts'
import { labelText, toTable } from '../../../practice/wording.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import css from './Statement.module.css'

interface Props {
  readonly question: Question
  readonly isChecked?: boolean
}

export function StatementView({ question, isChecked }: Props) {
  const text = useText()
  const { setting, convention, revealed } = question
  const given = isChecked && revealed ? revealed : question.given
  return (
    <div className={css.statement}>
      <p>{text(setting)}</p>
      {given.type === 'table' && <TableView table={given} />}
      {given.type === 'logs' && <LogsView logs={given} />}
      {(given.type === 'diagram' || given.type === 'history') && (
        <>
          <div className={css.diagram} aria-hidden dangerouslySetInnerHTML={{ __html: drawDiagram(given) }} />
          <div className="visually-hidden">
            <TableView table={given.table} />
          </div>
        </>
      )}
      <p className={css.convention}>{text(convention)}</p>
    </div>
  )
}

function TableView({ table: { head, rows } }: { readonly table: Table }) {
  const { language } = useMessages()
  const columns = head.map((title) => labelText(title, language))
  return (
    <table className={css.table} data-strip={rows.length === 1}>
      <thead>
        <tr>
          {columns.map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...rows.entries()].map(([row, [name = '', ...cells]]) => (
          <tr key={row}>
            <th scope="row">{labelText(name, language)}</th>
            {cells.map((cell, at) => (
              <td key={columns[at + 1]}>{labelText(cell, language)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** The series that colour the terms, in turn, as in Raft's picture. */
const TERM_SERIES = [6, 2, 5, 3]

function LogsView({ logs }: { readonly logs: Logs }) {
  const { language } = useMessages()
  const [corner = '', ...columns] = toTable(logs).head
  const indexes = range(1, columns.length)
  return (
    <table className={css.logs}>
      <thead>
        <tr>
          {[labelText(corner, language), ...indexes].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.rows.map(({ name, detail, firstIndex = 1, terms }) => (
          <tr key={labelText(name, 'en')}>
            <th scope="row">
              <span>{labelText(name, language)}</span> {detail && <small>{labelText(detail, language)}</small>}
            </th>
            {indexes.map((index) => {
              const term = terms[index - firstIndex]
              return (
                <td key={index}>
                  {term && (
                    <span style={{ background: `var(--series-${TERM_SERIES[term % TERM_SERIES.length]})` }}>
                      {term}
                    </span>
                  )}
                </td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
