// A table above the network, with one row per key. It shows the copy on each of the key's replicas, and any hints.

import type { Board, BoardProps } from '../../../pattern-api/drawing.ts'
import { MAX_NAMED_REPLICAS } from '../content/topology.ts'
import { copyCount, type QuorumSettings } from '../parameters.ts'
import { replicaIds } from '../protocol/ring.ts'
import type { QuorumTrace } from '../protocol/trace.ts'
import {
  type Copy,
  copiesOf,
  currentKey,
  formatValues,
  hintsIn,
  keysOf,
  STATUS_TITLES,
  shortName,
  truncate,
} from './copies.ts'
import { Envelope, StatusMark } from './marks.tsx'
import css from './overlay.module.css'

const TEXTS = {
  title: { en: 'Copies of each key', fr: 'Copies de chaque clé' },
  hintOn: { en: 'hint on', fr: 'hint sur' },
  empty: { en: 'No key has been written yet.', fr: 'Aucune clé n’a encore été écrite.' },
}

/** The width of a key's name, the height of a row, and the gap between rows, in px. */
const NAME = 40
const ROW = 28
const GAP = 2
/** The number of visible rows. It is lower with more than `MANY` replicas, because the ring needs the space. */
const ROWS_MAX = 4
const ROWS_OF_MANY = 2
const MANY = 20
/** A stage shorter than this also gets fewer rows, in px. */
const LOW = 420

/** The number of keys that fit side by side. It is 0 if a single key is short of room. */
function keysPerRow(width: number, settings: QuorumSettings): number {
  const copyWidth = settings.replicas > MAX_NAMED_REPLICAS ? 96 : 160
  return Math.min(3, Math.floor(width / (NAME + copyWidth * copyCount(settings))))
}

export const board: Board<QuorumSettings, QuorumTrace> = {
  title: TEXTS.title,
  height(width, _, settings, stage) {
    const most = settings.replicas > MANY || stage < LOW ? ROWS_OF_MANY : ROWS_MAX
    const rows = Math.min(most, Math.ceil(settings.keys / (keysPerRow(width, settings) || 1)))
    return rows * (ROW + GAP) - GAP
  },
  Draw,
}

function Draw({ snapshot, settings, lang, width, nameOf }: BoardProps<QuorumSettings, QuorumTrace>) {
  const keys = keysOf(snapshot, settings)
  const focus = currentKey(snapshot)
  if (keys.length === 0) return <p className={css.none}>{TEXTS.empty[lang]}</p>
  const columns = Math.min(keysPerRow(width, settings) || 1, keys.length)
  const label = (node: string) => (keysPerRow(width, settings) > 0 ? nameOf(node) : shortName(nameOf(node)))
  const hints = hintsIn(snapshot, replicaIds(settings))
  return (
    <ul className={css.keys} style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}>
      {keys.map((key) => (
        <li key={key} className={css.key} data-focus={key === focus}>
          <span className={css.name} title={key}>
            {truncate(key)}
          </span>
          {copiesOf(snapshot, settings, key, hints).map((copy) => (
            <CopyCell key={copy.node} copy={copy} lang={lang} nameOf={label} />
          ))}
        </li>
      ))}
    </ul>
  )
}

function CopyCell({ copy, lang, nameOf }: { copy: Copy } & Pick<BoardProps, 'lang' | 'nameOf'>) {
  const { node, status, values } = copy
  const hintedBy = copy.hintedBy.map(nameOf).join(', ')
  const isPlain = status === 'newest' || status === 'siblings'
  return (
    <span className={css.copy} data-status={status}>
      <span className={css.node}>{nameOf(node)}</span>
      {status !== 'down' && status !== 'missing' && <span className={css.value}>{formatValues(values)}</span>}
      {status !== 'down' && !(status === 'newest' && values.length === 0) && (
        <svg width={14} height={14} viewBox="-7 -7 14 14" aria-hidden="true">
          <StatusMark status={status} />
        </svg>
      )}
      <span className={isPlain || hintedBy !== '' ? 'visually-hidden' : undefined}>{STATUS_TITLES[status][lang]}</span>
      {hintedBy !== '' && (
        <span className={css.hint}>
          <svg width={16} height={14} viewBox="-8 -7 16 14" aria-hidden="true">
            <Envelope />
          </svg>
          <span className="visually-hidden">{TEXTS.hintOn[lang]}</span>
          {hintedBy}
        </span>
      )}
    </span>
  )
}
