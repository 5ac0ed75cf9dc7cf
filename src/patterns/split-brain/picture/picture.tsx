// Each server that believes it leads wears a crown, and stamps its writes with its token. The padlock in front of the
// storage holds the highest token so far: a write either passes it and lands, or bounces back.
import {
  centred,
  column,
  countReading,
  type Form,
  fan,
  figure,
  flow,
  inRoomOf,
  type Link,
  label,
  largeNumber,
  type MessageLook,
  named,
  node,
  type Part,
  type Picture,
  padlock,
  pool,
  type Reading,
  row,
  type Scene,
  type SceneProps,
  shownIf,
  type Token,
  timedSlot,
  turning,
  values,
  versionColour,
} from '../../../drawing/kit.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { SplitBrainSettings } from '../parameters.ts'
import { sellerFields } from '../protocol/leadership.ts'
import { lockFields } from '../protocol/lock.ts'
import { BEFORE_FIRST_TOKEN } from '../protocol/messages.ts'
import { LEDGER_KEY, ledgerRecords, storageFields } from '../protocol/storage.ts'
import type { SplitBrainTrace } from '../protocol/trace.ts'
import { type Sales, salesFold, WRITES_SHOWN } from './sales.ts'

type Props = SceneProps<Sales, SplitBrainSettings, SplitBrainTrace>

const TEXTS = {
  lock: { en: 'Lock', fr: 'Verrou' },
  fenced: { en: 'ex-leader, fenced off', fr: 'ex-leader, écarté' },
  fencedShort: { en: 'ex-leader', fr: 'ex-leader' },
  rejected: { en: 'rejected', fr: 'rejetée' },
  staleRejected: { en: 'old token rejected', fr: 'ancien jeton rejeté' },
  staleAccepted: { en: 'old token accepted', fr: 'ancien jeton accepté' },
  accepted: { en: 'accepted', fr: 'acceptée' },
  sold: (count: number): LocalizedText => ({ en: 'sold', fr: pluralize('fr', count, 'vendu', 'vendus') }),
  ticketsSold: (count: number): LocalizedText => ({
    en: pluralize('en', count, 'ticket sold', 'tickets sold'),
    fr: pluralize('fr', count, 'billet vendu', 'billets vendus'),
  }),
  noCheck: { en: 'no token check', fr: 'jetons non vérifiés' },
  count: (count: number): LocalizedText => ({ en: `count = ${count}`, fr: `total = ${count}` }),
  leader: (token: number | undefined): LocalizedText => ({
    en: `leader with token ${token}`,
    fr: `leader avec le jeton ${token}`,
  }),
  accepts: (token: number): LocalizedText => ({ en: `accepts tokens ≥ ${token}`, fr: `exige un jeton ≥ ${token}` }),
  lost: (count: number): LocalizedText => ({
    en: `${count} ${pluralize('en', count, 'sale', 'sales')} lost`,
    fr: `${count} ${pluralize('fr', count, 'vente perdue', 'ventes perdues')}`,
  }),
}

/** A fencing token has the same colour on its leader, on its writes and on the padlock. */
function stamp(key: string, token: number): Token {
  return { key, shape: 'cell', text: String(token), colour: versionColour(token - BEFORE_FIRST_TOKEN) }
}

/** The token of a server that believes it is the leader. */
function tokenOf({ snapshot }: Props, id: string): number | undefined {
  const server = snapshot.nodes[id]
  return server?.state === 'leader' ? sellerFields.of(server).token : undefined
}

/** What the storage shows. It has no token until a leader has contacted it. While it is down, its disk still has its ledger. */
function storageOf({ snapshot }: Props) {
  const { storage } = snapshot.nodes
  const ledger = storage?.status === 'crashed' && ledgerRecords.read(LEDGER_KEY, storage.disk[LEDGER_KEY]?.value)
  const fields = ledger ? storageFields.show({ ledger }) : storageFields.of(storage)
  const { token = BEFORE_FIRST_TOKEN, sold = 0, forgotten = 0 } = fields
  return { token: token === BEFORE_FIRST_TOKEN ? undefined : token, sold, lost: forgotten }
}

/** Returns the token that the storage has just rejected from this server, for as long as it is fenced off. */
function rejectedTokenOf({ snapshot, folded: { stale } }: Props, id: string): number | undefined {
  return snapshot.nodes[id]?.state === 'fenced' && stale?.rejected === id ? stale.token : undefined
}

function server(props: Props, id: string, index: number): Part {
  const { snapshot, folded, lang } = props
  const token = tokenOf(props, id) ?? rejectedTokenOf(props, id)
  const isFenced = snapshot.nodes[id]?.state === 'fenced'
  const call = folded.inProgress[id]
  const sale = pool({ tokens: [{ key: `call ${call}`, shape: 'request' }], capacity: 1, perRow: 1 })
  const cell = values({
    tokens: token === undefined ? [] : [{ ...stamp(`token ${id} ${token}`, token), isHollow: isFenced }],
  })
  return turning(
    node(id, {
      shortName: 'ABCDE'[index],
      note: isFenced && { text: TEXTS.fenced[lang], short: TEXTS.fencedShort[lang], tone: 'bad' },
      labelsAt: 'below',
      isFlat: true,
      holds: row([shownIf(call !== undefined, sale), cell], { gap: 'text' }),
    }),
  )
}

/** The comparison that the storage has made, or should have made. */
function comparison({ folded: { stale }, lang }: Props): Part {
  const cell = (key: string, token = BEFORE_FIRST_TOKEN) =>
    values({ tokens: [stamp(key, token)], hasLargeCells: true, largeSize: 'large' })
  const tokens = row([cell('stale', stale?.token), largeNumber('<'), cell('newer', stale?.newer)], { gap: 'text' })
  const [text, short] = stale?.rejected ? [TEXTS.staleRejected, TEXTS.rejected] : [TEXTS.staleAccepted, TEXTS.accepted]
  const verdict = turning(label(text[lang], { hue: stale?.rejected ? 'ink' : 'bad', short: short[lang] }))
  const room = turning(label(TEXTS.staleAccepted[lang], { short: TEXTS.accepted[lang] }))
  return named('comparison', shownIf(stale !== undefined, column([tokens, inRoomOf(room, verdict)], { gap: 'text' })))
}

function storage(props: Props & Form): Part {
  const { folded, snapshot, settings, lang } = props
  const { token, sold, lost } = storageOf(props)
  const holder = token === undefined ? undefined : stamp('fence', token)
  const tokens = Array.from({ length: WRITES_SHOWN }, (_, index) => {
    const write = folded.accepted[index]
    return write && { ...stamp(`write ${write.call}`, write.token), detail: TEXTS.count(write.sold)[lang] }
  })
  const count = figure('count', {
    value: snapshot.nodes.storage?.status === 'crashed' ? '–' : String(sold),
    name: (props.isTall ? TEXTS.sold : TEXTS.ticketsSold)(sold)[lang],
    tone: lost > 0 ? 'bad' : undefined,
    longest: '000',
    align: 'middle',
  })
  const writes = named('writes', values({ tokens, capacity: WRITES_SHOWN, perRow: props.isTall ? 2 : WRITES_SHOWN }))
  return node('storage', {
    note: lost > 0 && { text: TEXTS.lost(lost)[lang], short: `−${lost}`, tone: 'bad' },
    labelsAt: 'below',
    whenLow: { labelsAt: 'after' },
    holds: column([writes, count]),
    inlet: settings.fencing && named('fence', padlock({ holder, size: 'large' })),
  })
}

function lockService({ snapshot, folded, lang }: Props): Part {
  const { holder, token = BEFORE_FIRST_TOKEN } = lockFields.of(snapshot.nodes.lock)
  const lease = timedSlot({
    token: holder ? stamp('lease', token) : undefined,
    countdown: holder ? folded.lease : undefined,
    size: 46,
  })
  return turning(
    node('lock', { shortName: TEXTS.lock[lang], labelsAt: 'above', holds: lease, whenLow: { labelsAt: 'after' } }),
  )
}

function linkOf(props: Props, servers: readonly string[], { a, b }: Link): Link {
  if (b === 'client') return { a, b }
  if (b === 'storage' && rejectedTokenOf(props, a) !== undefined) return { a, b, look: 'unused' }
  const token = tokenOf(props, a)
  if (!servers.includes(b)) return token === undefined ? { a, b, look: 'onDemand' } : { a, b }
  // With flat arcs on both sides, a tear runs through the column of servers, and spares their links to the outside.
  const isNeighbour = servers.indexOf(b) - servers.indexOf(a) === 1
  const look = props.variant === 'lease' || servers.length > 3 ? 'onDemand' : undefined
  return { a, b, look, isArc: true, arcSide: isNeighbour ? 'left' : 'right', arcScale: 0.7 }
}

function lookOf({ lang }: Props, { message, from }: Flight<SplitBrainTrace>): MessageLook {
  switch (message.type) {
    case 'write': {
      const { call, token, sold } = message
      return { ...stamp(`write ${call}`, token), isLarge: true, largeSize: 30, label: TEXTS.count(sold)[lang] }
    }
    case 'read':
      return { ...stamp(`read ${message.token}`, message.token), isHollow: true }
    case 'refused':
      return from === 'storage'
        ? { key: `write ${message.call}`, isLarge: true, largeSize: 20, label: TEXTS.rejected[lang] }
        : { isMinor: true }
    case 'lead':
    case 'granted':
      return { isMinor: true, colour: stamp('', message.token).colour }
    case 'told':
      return { isMinor: true }
    default:
      return { key: `call ${message.call}` }
  }
}

function scene(props: Props & Form): Scene<SplitBrainTrace> {
  const { topology, variant } = props
  const servers = idsOf(topology.nodes, 'node')
  const shared =
    variant === 'lease'
      ? centred(fan([lockService(props), column([storage(props), comparison(props)])]))
      : column([comparison(props), storage(props)], { anchor: 1 })
  const client = node('client', { labelsAt: 'below' })
  return {
    content: flow([client, fan(servers.map((id, index) => server(props, id, index))), shared]),
    links: topology.links.map((link) => linkOf(props, servers, link)),
    neverTurns: true,
    message: (flight) => lookOf(props, flight),
  }
}

function describe(props: Props): string {
  const { topology, settings, lang, nameOf } = props
  const { token = BEFORE_FIRST_TOKEN, sold, lost } = storageOf(props)
  const { stale } = props.folded
  const verdict = stale?.rejected ? TEXTS.staleRejected : TEXTS.staleAccepted
  const leaders = idsOf(topology.nodes, 'node').filter((id) => tokenOf(props, id) !== undefined)
  return `${[
    ...leaders.map((id) => `${nameOf(id)}, ${TEXTS.leader(tokenOf(props, id))[lang]}`),
    `${nameOf('storage')}, ${(settings.fencing ? TEXTS.accepts(token) : TEXTS.noCheck)[lang]}, ${TEXTS.count(sold)[lang]}`,
    ...(lost > 0 ? [TEXTS.lost(lost)[lang]] : []),
    ...(stale ? [`${stale.token} < ${stale.newer}, ${verdict[lang]}`] : []),
  ].join('. ')}.`
}

function readings(props: Props): Reading[] {
  return [
    countReading(storageOf(props).lost, {
      en: ['sale is lost', 'sales are lost'],
      fr: ['vente est perdue', 'ventes sont perdues'],
    }),
  ]
}

export const picture: Picture<Sales, SplitBrainSettings, SplitBrainTrace> = {
  fold: salesFold,
  scene,
  describe,
  readings,
}
