// Each key is a dot in its shard. When a shard joins or leaves, the keys that must move turn hollow, then travel to their
// new shard one by one. They keep their colour, so the mix of colours shows how many have moved, and from where.

import {
  column,
  countReading,
  type Form,
  failedRequests,
  fan,
  figure,
  flow,
  type Link,
  type MessageLook,
  messageColour,
  named,
  node,
  type Part,
  type Picture,
  panels,
  queue,
  type Reading,
  row,
  type Scene,
  type SceneProps,
  shownIf,
  type Token,
  withRoomForArcs,
} from '../../../drawing/kit.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { ShardingSettings } from '../parameters.ts'
import { COORDINATOR, initialKeys } from '../protocol/cluster.ts'
import { ownerOf } from '../protocol/placement.ts'
import { shardFields } from '../protocol/shard.ts'
import { entryRecords, type ShardingTrace } from '../protocol/trace.ts'
import { type Activity, activityFold } from './activity.ts'
import { colourOf, keyBar, keyRing, keyToken, numberOf } from './keys.ts'

type Props = SceneProps<Activity, ShardingSettings, ShardingTrace>

const TEXTS = {
  keys: { en: 'Keys per shard', fr: 'Clés par shard' },
  outOf: { en: 'of', fr: 'sur' },
  moved: { en: 'keys moved', fr: 'clés déplacées' },
  failed: (count: number) => ({
    en: pluralize('en', count, 'failed request', 'failed requests'),
    fr: pluralize('fr', count, 'requête en échec', 'requêtes en échec'),
  }),
  notFound: { en: 'not found', fr: 'introuvable' },
  redirect: { en: 'redirect', fr: 'redirection' },
}

const ARC_SCALE = 1.7
/** An arrow, on a key that has moved. */
const MOVED_ICON = 'M4 12h16M13 5l7 7-7 7'

const shardsOf = ({ topology, hidden }: Props) => idsOf(topology.nodes, 'shard').filter((id) => !hidden.includes(id))

function stores({ snapshot }: Props, shard: string, key: string): boolean {
  const entry = entryRecords.read(key, snapshot.nodes[shard]?.disk[key]?.value)
  return (entry?.value ?? null) !== null
}

/** A migrating key is on two shards for a moment, but is drawn only where it is furthest along. */
function keysOn(props: Props, shard: string): (Token | null)[] {
  const { folded, snapshot, settings } = props
  const inFlight = [...snapshot.flights.values()].flatMap(({ message }) =>
    message.type === 'entry' ? message.key : [],
  )
  return (folded.places[shard] ?? []).map((key) => {
    if (key === null || !stores(props, shard, key)) return null
    const owner = ownerOf(folded.target, key)
    const isLeaving = owner !== shard
    if (isLeaving && (stores(props, owner, key) || inFlight.includes(key))) return null
    const isHot = settings.hotKey > 0 && key === initialKeys({ keys: 1 })[0]
    const icon = folded.moved.includes(key) ? MOVED_ICON : undefined
    const look = { icon, isHollow: isLeaving, isFaded: !isAlive(snapshot.nodes[shard]?.status) }
    return { ...keyToken(folded, key), ...look, ...(isHot && { shape: 'vote', colour: messageColour('request') }) }
  })
}

function shard(props: Props & Form, id: string, capacity: number): Part {
  const { snapshot, settings } = props
  const length = shardFields.of(snapshot.nodes[id]).queue ?? 0
  const tokens = Array.from({ length }, (_, place): Token => ({ key: `waiting ${id} ${place}`, shape: 'request' }))
  const isCrowded = settings.shards > 4
  return node(id, {
    shortName: numberOf(id),
    tone: length > settings.queue / 4 ? 'warning' : 'calm',
    // Keys travel through the room of the note, so only the badge shows a fault.
    hasNoLabels: true,
    isFlat: !props.isTall,
    holds: keyBar(keysOn(props, id), capacity, isCrowded ? 34 : 46),
    inlet: settings.hotKey > 0 && queue({ tokens, capacity: Math.max(5, settings.queue) }),
  })
}

/** The total includes the keys that users have added. */
function formatMoved({ folded: { moved, places }, lang }: Props): string {
  const all = new Set([...moved, ...Object.values(places).flat()].filter((key) => key !== null))
  return `${moved.length} ${TEXTS.outOf[lang]} ${all.size}`
}

/** After a change, the rule shows the old number of shards too. */
function formatModulo({ initial, target }: Activity): string {
  return `hash mod ${[...new Set([initial.shards.length, target.shards.length])].join(' → ')}`
}

function figures(props: Props): Part[] {
  const { folded, settings, lang } = props
  const { moved, failures } = folded
  const longest = `${settings.keys} ${TEXTS.outOf[lang]} ${settings.keys}`
  const keys = figure('moved', { value: formatMoved(props), longest, name: TEXTS.moved[lang], align: 'middle' })
  const failed = figure('failures', {
    value: String(failures),
    name: TEXTS.failed(failures)[lang],
    longestName: TEXTS.failed(2)[lang],
    tone: 'bad',
    align: 'middle',
  })
  return [shownIf(moved.length > 0, keys), shownIf(failures > 0, failed)]
}

function lookOf({ folded, lang }: Props, { message }: Flight<ShardingTrace>): MessageLook | null {
  switch (message.type) {
    case 'entry':
      return keyToken(folded, message.key)
    case 'ASK':
    case 'MOVED':
      return { key: `call ${message.call}`, shape: 'probe', label: TEXTS.redirect[lang] }
    case 'arrived':
    case 'view':
    case 'done':
    case 'join':
    case 'leave':
    case 'whoHasWhat':
      return null
    default: {
      const key = `call ${message.call}`
      const isNotFound = message.type === 'response' && message.value === null
      return isNotFound ? { key, shape: 'error', label: TEXTS.notFound[lang] } : { key, isMinor: true }
    }
  }
}

function scene(props: Props & Form): Scene<ShardingTrace> {
  const { folded, settings, variant } = props
  const shards = shardsOf(props)
  const hasRing = variant === 'consistentHash'
  const keys = initialKeys(settings)
  const origins = keys.map((key) => ownerOf(folded.initial, key))
  const fullest = Math.max(...shards.map((id) => origins.filter((origin) => origin === id).length))
  const bars = fan(shards.map((id) => shard(props, id, Math.max(18, fullest + 2))))
  const note = variant === 'modulo' && { text: formatModulo(folded), tone: 'neutral' as const }
  const router = node('router', { note, noteWidth: 110, labelsAt: hasRing ? 'below' : undefined })
  const entrance = hasRing
    ? column([row(figures(props)), named('ring', keyRing(folded, keys, router))], { anchor: 1 })
    : router
  const routes = shards.map((b): Link => {
    const look = folded.target.shards.includes(b) ? undefined : 'onDemand'
    return { a: 'router', b, look, ...(hasRing && { from: 'ring', colour: colourOf(folded, b) }) }
  })
  const arc = { look: 'implied', isArc: true, arcSide: props.isTall ? 'bottom' : 'right', arcScale: ARC_SCALE } as const
  return {
    content: panels([flow([entrance, withRoomForArcs(bars, ARC_SCALE)]), !hasRing && fan(figures(props))], {
      gap: 'box',
    }),
    links: [...routes, ...shards.flatMap((a, index) => shards.slice(index + 1).map((b) => ({ a, b, ...arc })))],
    message: (flight) => lookOf(props, flight),
    omits: ['client', COORDINATOR],
  }
}

function describe(props: Props): string {
  const { folded, lang, nameOf } = props
  const counts = shardsOf(props).map((id) => `${nameOf(id)} (${keysOn(props, id).filter(Boolean).length})`)
  const totals = `${TEXTS.moved[lang]} (${formatMoved(props)}), ${folded.failures} ${TEXTS.failed(folded.failures)[lang]}`
  return `${TEXTS.keys[lang]}. ${counts.join(', ')}, ${totals}.`
}

function readings({ folded }: Props): Reading[] {
  return [
    countReading(folded.moved.length, {
      en: ['key has moved', 'keys have moved'],
      fr: ['clé a été déplacée', 'clés ont été déplacées'],
    }),
    failedRequests(folded.failures),
  ]
}

export const picture: Picture<Activity, ShardingSettings, ShardingTrace> = {
  fold: activityFold,
  scene,
  describe,
  readings,
}
