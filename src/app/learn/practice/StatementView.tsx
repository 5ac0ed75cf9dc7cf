// What a question gives, on screen and on paper: its setting, a table, logs or a bare diagram, and its convention.
import { useId } from 'react'
import { range } from '../../../practice/numbers.ts'
import type { Diagram, DiagramEvent, Logs, Statement, Table } from '../../../practice/question.ts'
import { labelText, toTable } from '../../../practice/wording.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import css from './Statement.module.css'

export function StatementView({ statement: { setting, given, convention } }: { readonly statement: Statement }) {
  const text = useText()
  return (
    <div className={css.statement}>
      <p>{text(setting)}</p>
      {given.type === 'table' && <TableView table={given} />}
      {given.type === 'logs' && <LogsView logs={given} />}
      {given.type === 'diagram' && (
        <>
          <DiagramView diagram={given} />
          <div className="visually-hidden">
            <TableView table={toTable(given)} />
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
        {rows.map(([name = '', ...cells]) => (
          <tr key={labelText(name, 'en')}>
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
              {labelText(name, language)} {detail && <small>{labelText(detail, language)}</small>}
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

/** In the units of the diagram's view box. */
const COLUMN = 36
const LANE = 56
const RADIUS = 11

function DiagramView({ diagram: { nodes, events } }: { readonly diagram: Diagram }) {
  const arrowId = useId()
  const laneOf = (node: string) => LANE * nodes.indexOf(node) + 2 * RADIUS
  const pointOf = (event: DiagramEvent) => ({ x: COLUMN * (events.indexOf(event) + 1.4), y: laneOf(event.node) })
  const width = COLUMN * (events.length + 1)
  return (
    <svg className={css.diagram} viewBox={`0 0 ${width} ${LANE * (nodes.length - 1) + 4 * RADIUS}`} aria-hidden="true">
      {/* The arrowhead stops at the edge of the event's circle. */}
      <marker id={arrowId} markerUnits="userSpaceOnUse" refX={RADIUS + 9} orient="auto" overflow="visible">
        <path d="M0,-4L9,0L0,4Z" />
      </marker>
      {nodes.map((node) => (
        <g key={node}>
          <text x={RADIUS} y={laneOf(node)}>
            {node}
          </text>
          <path className={css.lane} d={`M${2.5 * RADIUS},${laneOf(node)}H${width}`} />
        </g>
      ))}
      {events.flatMap((receive) => {
        const send = events.find(({ name }) => name === receive.sentAt)
        if (!send) return []
        const [from, to] = [pointOf(send), pointOf(receive)]
        return <line key={receive.name} x1={from.x} y1={from.y} x2={to.x} y2={to.y} markerEnd={`url(#${arrowId})`} />
      })}
      {events.map((event) => (
        <g key={event.name} transform={`translate(${pointOf(event).x} ${pointOf(event).y})`}>
          <circle r={RADIUS} />
          <text>{event.name}</text>
        </g>
      ))}
    </svg>
  )
}
