// On the left are the servers as they really are, and on the right is all that the monitor knows: one gauge per server,
// which drains during a silence and is refilled by each heartbeat. It drains the same way whatever the cause.
import {
  centred,
  column,
  countReading,
  type Form,
  flow,
  gauge,
  type Link,
  type MessageLook,
  messageColour,
  named,
  node,
  note,
  type Part,
  type Picture,
  padded,
  type Reading,
  row,
  type Scene,
  shownIf,
  textWidthOf,
  toneColour,
} from '../../../drawing/kit.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { formatBareSeconds } from '../../../text/durations.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { NNBSP } from '../../../text/punctuation.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { MONITOR } from '../protocol/messages.ts'
import type { HeartbeatTrace } from '../protocol/trace.ts'
import { type Belief, beliefAbout, type Props, type Watch, watchFold } from './watch.ts'

const VERDICTS: Readonly<Record<Belief['verdict'], LocalizedText>> = {
  alive: { en: 'alive', fr: 'vivant' },
  late: { en: 'late', fr: 'en retard' },
  suspected: { en: 'suspected', fr: 'suspect' },
  dead: { en: 'dead', fr: 'mort' },
}

const TEXTS = {
  stuck: { en: 'stuck', fr: 'bloqué' },
  timeout: { en: 'Timeout', fr: 'Timeout' },
  left: (seconds: string): LocalizedText => ({ en: `${seconds} left`, fr: `il reste ${seconds}` }),
  unread: (count: number): LocalizedText => ({ en: `${count} unread`, fr: `${count} non lu${count > 1 ? 's' : ''}` }),
  falsePositives: (count: number): LocalizedText => ({
    en: `${count} false positive${count === 1 ? '' : 's'}`,
    fr: `${count} faux positif${count > 1 ? 's' : ''}`,
  }),
}

/** A sign of life has the colour of the gauge that it refills. */
const SIGN_OF_LIFE = { shape: 'request', colour: toneColour('good') } as const

/** With more servers than this, the links between them appear only when they are used. */
const MAX_LINKED_SERVERS = 4
/** Gives an indirect probe room to travel from one server to another. */
const DETOUR_SCALE = 3

const serversOf = ({ topology }: Props) => idsOf(topology.nodes, 'node')
const formatSeconds = (us: number, lang: Language) => `${formatBareSeconds(us, lang)} s`
const isMonitorDown = ({ snapshot }: Props) => snapshot.nodes[MONITOR]?.status === 'crashed'

function describeBelief({ verdict, left, unread }: Belief, lang: Language): string {
  const facts = [
    VERDICTS[verdict],
    verdict !== 'dead' && TEXTS.left(formatSeconds(left, lang)),
    unread.length > 0 && TEXTS.unread(unread.length),
  ]
  return facts.flatMap((fact) => (fact ? fact[lang] : [])).join(', ')
}

/** The longest timeout fills the room, so the others look as much shorter as they are. */
function gaugeOf(props: Props, id: string, belief: Belief, longest: number): Part {
  const { folded, settings, variant, lang, t } = props
  const { verdict, patience, left, unread } = belief
  const { heardAt, wronglyAccusedAt } = folded.observed
  // A mistake that is corrected at once would otherwise never be seen.
  const wasJustAccused = t - (wronglyAccusedAt[id] ?? Number.NEGATIVE_INFINITY) < (settings.interval * US_PER_MS) / 2
  const tube = gauge({
    level: isMonitorDown(props) ? 0 : left / patience,
    tone: verdict === 'alive' ? 'good' : 'warning',
    refill: folded.isPaused ? 'paused' : (heardAt[id] ?? 0),
    length: patience / longest,
    alarm: verdict === 'dead' ? VERDICTS.dead[lang] : wasJustAccused ? '' : undefined,
    waiting: unread.map((message) => ({ ...SIGN_OF_LIFE, key: `message ${message}` })),
    detail: describeBelief(belief, lang),
  })
  // Only phi accrual gives each server its own timeout. A number that never changes would look like a stuck countdown.
  const timeout = note(formatSeconds(patience, lang), { longest: '00.0 s', detail: TEXTS.timeout[lang] })
  return row([named(`gauge-${id}`, tube), variant === 'phiAccrual' && shownIf(!isMonitorDown(props), timeout)])
}

function monitor(props: Props): Part {
  const servers = serversOf(props)
  const beliefs = servers.map((id) => beliefAbout(props, id))
  const longest = Math.max(1, ...beliefs.map(({ patience }) => patience))
  const gauges = beliefs.map((belief, index) => gaugeOf(props, servers[index] as string, belief, longest))
  return node(MONITOR, {
    symbol: padded(padded(centred(column(gauges, { gap: 'group' })))),
    labelsAt: 'above',
    tone: 'calm',
  })
}

function describeMistakes({ folded, lang }: Props, id: string): string | undefined {
  const count = folded.observed.falsePositivesByServer[id]
  return count ? TEXTS.falsePositives(count)[lang] : undefined
}

function server(props: Props, id: string): Part {
  const { snapshot, lang } = props
  const text = snapshot.nodes[id]?.state === 'stuck' ? TEXTS.stuck[lang] : describeMistakes(props, id)
  const noteWidth = textWidthOf(TEXTS.falsePositives(10)[lang], 'note')
  return node(id, { labelsAt: 'left', noteWidth, note: text !== undefined && { text, tone: 'bad' } })
}

/** Servers talk to each other only in SWIM. */
function links(props: Props & Form): Link[] {
  const isCrowded = serversOf(props).length > MAX_LINKED_SERVERS
  const look = isCrowded ? 'onDemand' : undefined
  const arcScale = isCrowded || props.isCompact ? 1 : DETOUR_SCALE
  return props.topology.links.flatMap(({ a, b }): Link | [] => {
    if (a === MONITOR) return { a, b, from: `gauge-${b}` }
    return props.variant === 'swim' ? { a, b, isArc: true, arcSide: 'right', arcScale, look } : []
  })
}

function messageLook({ nameOf }: Props, { message, from, to }: Flight<HeartbeatTrace>): MessageLook {
  if (message.type === 'heartbeat') return { ...SIGN_OF_LIFE, label: message.type }
  // An indirect probe carries the letter of the server that it is about.
  const about = message.type === 'ping' ? to : message.about
  const letter = { shape: 'cell', text: nameOf(about).slice(-1) } as const
  if (message.type === 'ack') return about === from && to === MONITOR ? SIGN_OF_LIFE : { ...SIGN_OF_LIFE, ...letter }
  return about === to && from === MONITOR ? {} : { ...letter, colour: messageColour('probe'), isHollow: true }
}

function scene(props: Props & Form): Scene<HeartbeatTrace> {
  const servers = serversOf(props).map((id) => server(props, id))
  return {
    content: flow([column(servers, { gap: 'group' }), monitor(props)]),
    links: links(props),
    message: (flight) => messageLook(props, flight),
    neverTurns: true,
  }
}

function describe(props: Props): string {
  const { folded, lang, nameOf } = props
  const colon = lang === 'fr' ? `${NNBSP}:` : ':'
  const servers = isMonitorDown(props) ? [] : serversOf(props)
  const beliefs = servers.map((id) => {
    const facts = [describeBelief(beliefAbout(props, id), lang), describeMistakes(props, id)]
    return `${nameOf(id)}${colon} ${facts.filter(Boolean).join(', ')}`
  })
  return `${[...beliefs, TEXTS.falsePositives(folded.observed.falsePositives)[lang]].join('. ')}.`
}

function readings({ folded }: Props): Reading[] {
  return [
    countReading(folded.observed.falsePositives, {
      en: ['false positive has occurred', 'false positives have occurred'],
      fr: ['faux positif s’est produit', 'faux positifs se sont produits'],
    }),
  ]
}

export const picture: Picture<Watch, HeartbeatSettings, HeartbeatTrace> = { fold: watchFold, scene, describe, readings }
