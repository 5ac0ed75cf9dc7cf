// A message travels as an envelope of fields, is stored in the topic as a column, and lands in the slots of a consumer's
// schema. A slot that stays empty gets the message rejected.
import {
  column,
  type Form,
  fan,
  flow,
  lengthIn,
  log,
  named,
  node,
  note,
  type Part,
  type Picture,
  type Remark,
  recent,
  row,
  type Scene,
  type SceneProps,
  sideIn,
  stretched,
  type Token,
  values,
  withStraightLinks,
} from '../../../drawing/kit.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { type Outcome, outcomeOf } from '../claims/readings.ts'
import type { VersioningSettings } from '../parameters.ts'
import { consumerFields, OFFSET_KEY, readOffset } from '../protocol/consumer.ts'
import type { Values } from '../protocol/schemas.ts'
import { messageRecords, topicFields } from '../protocol/topic.ts'
import type { VersioningTrace } from '../protocol/trace.ts'
import { currencyOf, schemaOf, versionFields } from '../protocol/versions.ts'
import { fieldNameOf, fieldsOf, fieldToken, formatPrice, slotOf, trainOf } from './fields.ts'

interface Result {
  readonly id: number
  readonly outcome: Outcome
  /** How many messages have been rejected, up to this one. */
  readonly rejected: number
}

/** By consumer, the outcomes of its latest messages since its last upgrade or replay, oldest first. */
type Results = Readonly<Record<string, readonly Result[]>>
type Props = SceneProps<Results, VersioningSettings, VersioningTrace>

const SHOWN_RESULTS = 8

const OUTCOMES = {
  read: { shape: 'answer', title: { en: 'accepted', fr: 'accepté' } },
  refused: { shape: 'error', title: { en: 'rejected', fr: 'rejeté' } },
  empty: { shape: 'cross', title: { en: 'incomplete', fr: 'incomplet' } },
  wrong: { shape: 'cross', title: { en: '$ read as €', fr: '$ lu comme €' } },
} as const

const countRejected = (count: number) => ({
  en: `${count} rejected`,
  fr: `${count} ${pluralize('fr', count, 'rejeté', 'rejetés')}`,
})

const SCHEMA = { en: 'schema', fr: 'schéma' }
/** The longest word under the field that changes. */
const LONGEST_WORD = { en: 'currency', fr: 'par défaut' }

function resultsFold(settings: VersioningSettings): TraceFold<Results> {
  return {
    start: {},
    next: (results, event, id) => {
      const reading = consumerFields.changedBy(event).last
      if (event.type !== 'node.context' || reading === undefined) return results
      if (!reading) return { ...results, [event.node]: [] }
      const earlier = results[event.node] ?? []
      const outcome = outcomeOf(reading, settings)
      const latest = [
        ...earlier,
        { id, outcome, rejected: (earlier.at(-1)?.rejected ?? 0) + Number(outcome === 'refused') },
      ]
      return { ...results, [event.node]: latest.slice(-SHOWN_RESULTS) }
    },
  }
}

const versionOf = ({ snapshot }: Props, id: string) => versionFields.of(snapshot.nodes[id]).version ?? 1
const fieldsKnownBy = (props: Props, id: string) =>
  schemaOf(props.variant, versionOf(props, id)).map(({ name }) => name)

const offsetOf = ({ snapshot }: Props, id: string) => readOffset(snapshot.nodes[id]?.disk[OFFSET_KEY]?.value)

/** A repeated fetch brings a second copy of a message, which its consumer will discard. */
const isSurplus = (props: Props, { id, to, message }: Flight<VersioningTrace>) =>
  message.type === 'message' && props.snapshot.flights.has(id) && message.place !== offsetOf(props, to)

function remarkOn(props: Props, id: string): Remark {
  const { snapshot, settings, folded, lang } = props
  const version = `v${versionOf(props, id)}`
  const reading = consumerFields.of(snapshot.nodes[id]).last
  const outcome = reading ? outcomeOf(reading, settings) : 'read'
  const rejected = folded[id]?.at(-1)?.rejected ?? 0
  if (outcome === 'read' && rejected === 0) return { text: `${SCHEMA[lang]} ${version}` }
  const verdict = (outcome === 'read' || outcome === 'refused' ? countRejected(rejected) : OUTCOMES[outcome].title)[
    lang
  ]
  return { text: `${SCHEMA[lang]} ${version} · ${verdict}`, short: `${version} · ${verdict}`, tone: 'bad' }
}

function producer(props: Props, id: string): Part {
  const { settings, variant, lang } = props
  const known = fieldsKnownBy(props, id)
  const currency = currencyOf(id, settings)
  const sample: Values = { order: '#', price: 20, coupon: 'A7', currency }
  const shapes = fieldsOf(variant).map((field) => {
    const token = fieldToken(`schema ${id}`, field, sample[field])
    // If the producers' currencies differ, each shows what it means by a price. Its messages only carry the number.
    if (field === 'price' && settings.abroad)
      return values({ tokens: [{ ...token, text: formatPrice(20, currency, lang) }], hasLargeCells: true })
    return values({ tokens: known.includes(field) ? [token] : [] })
  })
  return node(id, { holds: row(shapes), note: remarkOn(props, id), kind: 'shop' })
}

function topic(props: Props & Form): Part {
  const { snapshot, topology, variant } = props
  const { disk = {} } = snapshot.nodes.topic ?? {}
  const recordAt = (place: number) => messageRecords.read(String(place), disk[place]?.value)?.record
  const offsets = idsOf(topology.nodes, 'consumer').map((id) => offsetOf(props, id))
  const stored = log({
    rows: fieldsOf(variant).map((field, index) => ({
      id: `stored-${field}`,
      isSparse: index > 0,
      cellAt(place) {
        const record = recordAt(place)
        return record && trainOf('topic', record)[index]
      },
    })),
    first: 0,
    // The newest message may take the column that a log keeps free. A crashed topic has no count, but has its disk.
    last: (topicFields.of(snapshot.nodes.topic).count ?? Object.keys(disk).length) - 2,
    // The message that the slowest consumer has just read stays in view.
    keeps: Math.min(...offsets) - 1,
    columns: { min: 5, max: 7 },
  })
  // Straight links start apart, so two envelopes that leave together do not cover each other.
  return withStraightLinks(sideIn(props, 'aside'), node('topic', { holds: stretched({ x: 1, y: 0 }, stored) }))
}

function consumer(props: Props, id: string): Part {
  const { snapshot, folded, variant, lang } = props
  // The slots are emptied for the next message, so that it is seen to land.
  const isExpecting = [...snapshot.flights.values()].some((flight) => flight.to === id && !isSurplus(props, flight))
  const reading = isExpecting ? null : (consumerFields.of(snapshot.nodes[id]).last ?? null)
  const reader = { id, knows: fieldsKnownBy(props, id), reading, variant, lang }
  const slots = fieldsOf(variant).map((field, index) => {
    const [token, word] = slotOf(field, reader) ?? []
    const longest = index === 2 ? LONGEST_WORD[lang] : fieldNameOf(field, lang)
    const name = note(word?.text ?? '', { hue: word?.tone ?? 'soft', longest })
    return column([values({ tokens: token ? [token] : [], hasLargeCells: true, largeSize: 'large' }), name], {
      anchor: 0,
      gap: 'text',
    })
  })
  const tokens = (folded[id] ?? []).map(({ id: event, outcome }): Token => {
    const { shape, title } = OUTCOMES[outcome]
    return { key: `result ${event}`, shape, detail: title[lang] }
  })
  const holds = column([row(slots), named(`results-${id}`, recent({ tokens, length: SHOWN_RESULTS }))])
  return node(id, { holds, note: remarkOn(props, id), labelsAt: 'below' })
}

function scene(props: Props & Form): Scene<VersioningTrace> {
  const { nodes } = props.topology
  const producers = idsOf(nodes, 'producer').map((id) => producer(props, id))
  const consumers = idsOf(nodes, 'consumer').map((id) => consumer(props, id))
  return {
    content: flow([fan(producers), topic(props), fan(consumers)]),
    message: (flight) => {
      const { message, to } = flight
      if (message.type === 'stored') return null
      if (message.type === 'fetch' || isSurplus(props, flight)) return { isMinor: true, isFaded: true }
      return {
        shape: 'request',
        cargo: trainOf(to, message.record),
        hasEnvelope: true,
        isLarge: true,
        largeSize: lengthIn(props, 28),
      }
    },
  }
}

function describe(props: Props): string {
  const { topology, folded, variant, lang, nameOf } = props
  const sentences = [...idsOf(topology.nodes, 'producer'), ...idsOf(topology.nodes, 'consumer')].map((id) => {
    const fields = fieldsOf(variant).filter((field) => fieldsKnownBy(props, id).includes(field))
    const schema = `${SCHEMA[lang]} v${versionOf(props, id)} (${fields.map((field) => fieldNameOf(field, lang)).join(', ')})`
    return [nameOf(id), schema, ...(folded[id] ?? []).map(({ outcome }) => OUTCOMES[outcome].title[lang])].join(', ')
  })
  return `${sentences.join('. ')}.`
}

export const picture: Picture<Results, VersioningSettings, VersioningTrace> = { fold: resultsFold, scene, describe }
