// The board above the network: one row for each of the latest sagas, with the state of each of its steps.

import type { ReactNode } from 'react'
import type { BoardProps, StageOverlay } from '../../../pattern-api/drawing.ts'
import { clamp } from '../../../sim/clamp.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { STATUS_STYLES, STEP_LABELS } from '../content/labels.ts'
import type { SagaSettings } from '../parameters.ts'
import { stepsOf } from '../protocol/steps.ts'
import type { SagaTrace } from '../protocol/trace.ts'
import styles from './board.module.css'
import { latestSagas, type Row, type StepStatus } from './progress.ts'

/** In px. `NETWORK_HEIGHT` is the space that the board leaves for the nodes. */
const ROW_HEIGHT = 28
const HEADER_HEIGHT = 24
const NETWORK_HEIGHT = 300
const MIN_ROWS = 2
const MAX_ROWS = 4
/** In a narrower cell (px), the label is only available to screen readers. */
const MIN_LABELLED_CELL = 96
/** The width of the first column (px), with and without the saga's status. */
const TITLE_WIDTH = 190
const ID_WIDTH = 48
const MIN_WIDTH_FOR_STATUS = 560

/** Icons of 16 × 16 px, so that colour is not the only indicator. */
const MARKS: Readonly<Record<StepStatus, ReactNode>> = {
  none: null,
  executing: <path d="M5 3.5v9l7-4.5z" fill="currentColor" />,
  done: <path d="m3.5 8.5 3 3 6-7" />,
  refused: <path d="m4 4 8 8m0-8-8 8" />,
  compensating: <path d="M7 3.5 3.5 7 7 10.5M4 7h5.5a3 3 0 0 1 0 6H8" />,
  undone: <path d="M3.5 8h9" />,
  stuck: <path d="M8 2.5v7M8 12.8v.4" strokeWidth={2.6} />,
  duplicated: <path d="M8 3.5v9M3.5 8h9" />,
}

const TITLE: LocalizedText = { en: 'Sagas, step by step', fr: 'Les sagas, étape par étape' }
const SAGA: LocalizedText = { en: 'saga', fr: 'saga' }
const NONE: LocalizedText = { en: 'No saga yet.', fr: 'Pas encore de saga.' }

function Board({ snapshot, settings, variant, lang, nameOf, width, height }: BoardProps<SagaSettings, SagaTrace>) {
  const steps = stepsOf(settings)
  const rows = latestSagas(snapshot, settings, variant, Math.max(1, Math.floor((height - HEADER_HEIGHT) / ROW_HEIGHT)))
  const showsStatus = width >= MIN_WIDTH_FOR_STATUS
  const titleWidth = showsStatus ? TITLE_WIDTH : ID_WIDTH
  const showsLabels = (width - titleWidth) / steps.length >= MIN_LABELLED_CELL
  return (
    <table className={styles.strips}>
      <thead>
        <tr>
          <th scope="col" style={{ width: titleWidth }}>
            {showsStatus && SAGA[lang]}
          </th>
          {steps.map(({ id }) => (
            <th scope="col" key={id}>
              {nameOf(id)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.length === 0 && (
          <tr>
            <td colSpan={steps.length + 1} className={styles.nothing}>
              {NONE[lang]}
            </td>
          </tr>
        )}
        {rows.map((row) => (
          <SagaRow key={row.saga} row={row} lang={lang} showsStatus={showsStatus} showsLabels={showsLabels} />
        ))}
      </tbody>
    </table>
  )
}

interface SagaRowProps {
  readonly row: Row
  readonly lang: keyof LocalizedText
  readonly showsStatus: boolean
  readonly showsLabels: boolean
}

function SagaRow({ row: { saga, state, cells }, lang, showsStatus, showsLabels }: SagaRowProps) {
  const hidden = 'visually-hidden'
  return (
    <tr data-state={state}>
      <th scope="row">
        <span className={styles.saga}>{`#${saga}`}</span>{' '}
        <span className={showsStatus ? styles.outcome : hidden}>{STATUS_STYLES[state].title[lang]}</span>
      </th>
      {cells.map((cell) => (
        <td key={cell.step}>
          <span className={styles.cell} data-state={cell.state}>
            <svg viewBox="0 0 16 16" aria-hidden="true">
              {MARKS[cell.state]}
            </svg>
            <span className={showsLabels && cell.state !== 'none' ? undefined : hidden}>
              {STEP_LABELS[cell.state][lang]}
            </span>
          </span>
        </td>
      ))}
    </tr>
  )
}

function boardHeight(stage: number): number {
  return (
    HEADER_HEIGHT +
    ROW_HEIGHT * clamp(Math.floor((stage - NETWORK_HEIGHT - HEADER_HEIGHT) / ROW_HEIGHT), MIN_ROWS, MAX_ROWS)
  )
}

export const overlay: StageOverlay<SagaSettings, SagaTrace> = {
  board: { title: TITLE, height: (_width, _topology, _settings, stage) => boardHeight(stage), Draw: Board },
}
