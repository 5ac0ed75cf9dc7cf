// A text breaks into word tiles, which get their colour on a worker, cross over to the reducers, and end as counts in the
// store. A crashed worker's tiles vanish, and every attempt leaves a bar.
import { crashButton, type Form, type Link, type MessageLook, type Picture, type Scene } from '../../../drawing/kit.ts'
import { type Flight, flightProgress } from '../../../sim/replay/runSnapshot.ts'
import { filesOf, type Progress, progressFold } from '../claims/progress.ts'
import { MAX_WORDS } from '../content/operations.ts'
import type { MapReduceSettings } from '../parameters.ts'
import { type MapReduceTrace, WORKERS } from '../protocol/trace.ts'
import { describeAttempt } from './bars.ts'
import { board, portOf } from './board.ts'
import { shorten } from './shorten.ts'
import { cargoOf, colourOfPartition, holdingsOf, lineTile, NEUTRAL, type Props } from './tiles.ts'

const TEXTS = {
  field: { en: 'Text to count', fr: 'Texte à compter' },
  placeholder: { en: `Up to ${MAX_WORDS} words…`, fr: `${MAX_WORDS} mots au plus…` },
  crashed: { en: 'crashed', fr: 'en panne' },
  input: { en: 'Input:', fr: 'Entrée :' },
  output: { en: 'Output:', fr: 'Sortie :' },
  empty: { en: 'empty', fr: 'vide' },
}

/** The sizes of a word and of a line in flight, in px. */
const [WORD_SIZES, LINE_SIZE] = [{ wide: 28, tall: 22 }, 38]

/** Bins that cross a link side by side are drawn as one line of words. */
function wordsLook(props: Props & Form, flight: Flight<MapReduceTrace>, colour: string): MessageLook | null {
  const { id, from, to, message } = flight
  const size = WORD_SIZES[props.isTall ? 'tall' : 'wide']
  const share = flightProgress(flight, props.t)
  const abreast = [...props.snapshot.flights.values()].filter(
    (other) => other.from === from && other.to === to && flightProgress(other, props.t) === share,
  )
  const loaded = abreast.filter((other) => cargoOf(props, other, size).length > 0)
  const position = loaded.findIndex((other) => other.id === id)
  const cargo = (position === 0 ? loaded : [flight]).flatMap((each) => cargoOf(props, each, size))
  if (position > 0 || cargo.length === 0) return null
  const progress = message.type === 'bin' ? shuffleProgress(share, message.partition, from) : share
  return progress === null
    ? { colour, isMinor: true, progress: 0 }
    : { colour, cargo, isLarge: true, largeSize: size, progress }
}

/**
 * The links of the shuffle cross, so the first colour hurries ahead. The bins of the second wait, which gives null, and
 * then leave one after another, starting with the last worker's.
 */
function shuffleProgress(share: number, partition: number, mapper: string): number | null {
  if (partition === 0) return share * (2 - share)
  const start = 0.7 - 0.1 * WORKERS.indexOf(mapper)
  const moved = (share - start) / (1 - start)
  return moved < 0 ? null : moved * moved
}

function messageLook(props: Props & Form, flight: Flight<MapReduceTrace>): MessageLook | null {
  const { message } = flight
  if (message.type === 'heartbeat') return { colour: NEUTRAL, isMinor: true, isFaded: true }
  if (message.type === 'completed') return { shape: 'tick' }
  if (message.type === 'fetchFailed') return {}
  const colour = 'partition' in message ? colourOfPartition(message.partition) : NEUTRAL
  if (message.job !== props.folded.job.id) return { colour, isMinor: true }
  if (message.type === 'runMap' || message.type === 'bin') return wordsLook(props, flight, colour)
  if (message.type !== 'write') return { colour, isMinor: 'partition' in message }
  const line = { ...lineTile(props, message), text: shorten(message.word, LINE_SIZE), subtext: `${message.count}` }
  return { ...line, shape: 'cell', isHollow: true, isLarge: true, largeSize: LINE_SIZE }
}

/** The link from a mapper to a reducer's tray stays coloured once it has brought a bin. */
function shuffleLink(props: Props & Form, mapper: string, reducer: string): Link<MapReduceTrace> {
  const { partition, fetched } = holdingsOf(props, reducer)
  const hasServed = holdingsOf(props, mapper).outputs.some((task) => fetched.includes(task))
  return {
    a: mapper,
    b: reducer,
    from: portOf(`shelf ${mapper}`, reducer),
    to: portOf(`tray ${reducer}`, mapper),
    ...(partition !== null && hasServed ? { colour: colourOfPartition(partition) } : { look: 'onDemand' }),
    message: (flight) =>
      (flight.message.type === 'bin') === (flight.from === mapper) ? messageLook(props, flight) : null,
  }
}

function scene(props: Props & Form): Scene<MapReduceTrace> {
  const lookOf = (id: string) => (holdingsOf(props, id).partition === null ? 'implied' : undefined)
  const links = WORKERS.flatMap((id): Link<MapReduceTrace>[] => [
    { a: 'coordinator', b: id, from: portOf('coordinator', id) },
    { a: id, b: 'store', from: `tray ${id}`, to: portOf('store', id), look: lookOf(id) },
    ...WORKERS.filter((other) => other !== id).map((other) => shuffleLink(props, id, other)),
  ])
  return { content: board(props), links, message: (flight) => messageLook(props, flight), prefersWide: true }
}

function describe(props: Props): string {
  const { folded, snapshot, lang, nameOf } = props
  const workers = WORKERS.map((id) => {
    const attempts = folded.attempts
      .filter(({ worker }) => worker === id)
      .map((attempt) => describeAttempt(props, attempt))
    const facts = [...(snapshot.nodes[id]?.status === 'crashed' ? [TEXTS.crashed[lang]] : []), ...attempts]
    return facts.length > 0 ? `${nameOf(id)} (${facts.join(', ')})` : nameOf(id)
  })
  const lines = filesOf(folded).output.map(({ word, count }) => `${word} ${count}`)
  const input = `${TEXTS.input[lang]} ${folded.job.splits.flat().join(' ')}`
  return `${[input, ...workers, `${TEXTS.output[lang]} ${lines.join(', ') || TEXTS.empty[lang]}`].join('. ')}.`
}

export const picture: Picture<Progress, MapReduceSettings, MapReduceTrace> = {
  fold: () => progressFold,
  scene,
  describe,
  buttons: (props) => WORKERS.map((id) => crashButton(props, id)),
  fields: ({ lang }) => [
    {
      id: 'text',
      label: TEXTS.field[lang],
      placeholder: TEXTS.placeholder[lang],
      interventions: ({ text }, at) => [
        { kind: 'ask', client: 'coordinator', operation: 'count', arguments: [['text', text]], at },
      ],
    },
  ],
}
