// Requests queue for one worker while their deadlines run down, then fall into three bins. Beside them, a curve traces
// the goodput against the offered load.
import {
  column,
  countReading,
  type Form,
  named,
  node,
  type Part,
  type Picture,
  pool,
  queue,
  type Reading,
  roomForControl,
  row,
  type Scene,
  stretched,
  waitingRequests,
} from '../../../drawing/kit.ts'
import type { SheddingSettings } from '../parameters.ts'
import type { SheddingTrace } from '../protocol/trace.ts'
import { BINS, bins, OUTCOMES } from './bins.ts'
import { buttons, trafficButtons } from './buttons.ts'
import { AXES, curve } from './curve.ts'
import { type History, historyFold, ratesAt } from './history.ts'
import { type Props, pendingToken, tokenOf } from './tokens.ts'

const TEXTS = {
  critical: { en: 'Critical', fr: 'Critique' },
  sheddable: { en: 'Sheddable', fr: 'Délestable' },
  waiting: { en: 'Waiting', fr: 'En attente' },
}

/** A longer queue winds through several lanes of smaller tokens. */
const PLACES = 5
const LANES = 3

function server(props: Props & Form): Part {
  const { folded, settings, variant, snapshot, isTall } = props
  const { waiting, serving } = folded.ledger
  const capacity = !settings.shedding ? Number.POSITIVE_INFINITY : variant === 'codel' ? 2 * PLACES : settings.queue
  const tokens = waiting
    .values()
    .sort((a, b) => a.event - b.event)
    .map((entry) => pendingToken(props, entry))
  const isShort = capacity <= PLACES
  const size = isShort && !isTall ? 'medium' : 'small'
  const lanes = Math.min(LANES, Math.ceil(capacity / PLACES))
  const tube = queue({ tokens, capacity, size, lanes, places: isShort || isTall ? PLACES : PLACES + 2 })
  const body = node('server', {
    inlet: named('queue', tube),
    holds: pool({ tokens: [serving && pendingToken(props, serving)], capacity: 1, size: 'medium' }),
    note: snapshot.nodes.server?.state === 'congested' && { text: 'LIFO', tone: 'warning' },
    labelsAt: 'below',
  })
  return column([roomForControl('slow'), body], { anchor: 1 })
}

function scene(props: Props & Form): Scene<SheddingTrace> {
  const { lang, isTall, settings } = props
  const clients = column([
    node('critical', { name: `★ ${TEXTS.critical[lang]}`, labelsAt: 'above' }),
    node('sheddable', { name: TEXTS.sheddable[lang], labelsAt: 'below' }),
  ])
  const path = stretched({ x: 0.3, y: 1 }, row([clients, server(props)], { gap: 'link' }))
  const system = column([path, bins(props)], { align: 'end' })
  // A run that only has scripted requests has no load to trace.
  const parts = settings.requestRate > 0 ? [system, column([named('curve', curve(props)), trafficButtons])] : [system]
  return {
    content: isTall ? column(parts, { align: 'end' }) : row(parts, { gap: 'group', align: 'end' }),
    message: ({ message }) => (message.type === 'request' ? tokenOf(message) : { isMinor: true }),
    neverTurns: true,
  }
}

function describe({ folded, t, lang }: Props): string {
  const { waiting, bins } = folded.ledger
  const rates = ratesAt(folded, t)
  const totals = OUTCOMES.map((outcome) => `${BINS[outcome].title[lang]} ${bins[outcome].count}`).join(', ')
  const axes = (['offered', 'useful'] as const).map((axis) => `${AXES[axis][lang]} ${rates[axis]}/s`).join('. ')
  return `${axes}. ${TEXTS.waiting[lang]} ${waiting.size}, ${totals}.`
}

function readings({ folded: { ledger } }: Props): Reading[] {
  return [
    {
      ...countReading(ledger.bins.useful.count, {
        en: ['response was useful', 'responses were useful'],
        fr: ['réponse a été utile', 'réponses ont été utiles'],
      }),
      isHigherBetter: true,
    },
    countReading(ledger.bins.late.count, {
      en: ['response came too late', 'responses came too late'],
      fr: ['réponse est arrivée trop tard', 'réponses sont arrivées trop tard'],
    }),
    waitingRequests(ledger.waiting.size),
  ]
}

export const picture: Picture<History, SheddingSettings, SheddingTrace> = {
  fold: historyFold,
  scene,
  describe,
  readings,
  buttons,
}
