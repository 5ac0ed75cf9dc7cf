// Each call holds one of the shop's slots, in the colour of its service, until it is answered. A bulkhead is a wall
// between the slots of the two services.

import { range } from 'd3-array'
import {
  boxAround,
  centreOf,
  countReading,
  type Form,
  fan,
  figure,
  flow,
  type Link,
  lengthIn,
  messageColour,
  named,
  node,
  ORIGIN,
  type Part,
  type Picture,
  padBox,
  pool,
  queue,
  type Reading,
  roundedPath,
  type Scene,
  type SceneProps,
  SPACE,
  sizeOf,
  stretched,
  type Token,
} from '../../../drawing/kit.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { BulkheadSettings } from '../parameters.ts'
import { hasBulkheads, poolLimits, SERVICES, type Service } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'
import { type Permits, permitsFold } from './permits.ts'
import { countCalls } from './poolUsage.ts'

type Props = SceneProps<Permits, BulkheadSettings, BulkheadTrace>

const TEXTS = {
  permits: { en: 'permits', fr: 'permis' },
  threads: { en: 'threads', fr: 'threads' },
  rejected: (count: number) => ({ en: 'rejected', fr: pluralize('fr', count, 'rejet', 'rejets') }),
  inProgress: { en: 'in progress', fr: 'en cours' },
  waiting: { en: 'waiting', fr: 'en attente' },
}

/** The same as in the charts. */
const SHAPES = { a: 'request', b: 'vote' } as const

const WALL = 6

const unitOf = ({ variant, lang }: Props) => TEXTS[variant === 'threadPool' ? 'threads' : 'permits'][lang]

/** The services that use each pool. */
const poolsOf = ({ settings, variant }: Props): readonly (readonly Service[])[] =>
  hasBulkheads(settings, variant) ? SERVICES.map((service) => [service]) : [SERVICES]

/** The slots of one pool, behind its queue if it has one. A shared pool has the shape of two bulkheads without their wall. */
function compartment(props: Props & Form, services: readonly Service[]): Part {
  const { settings, variant, folded } = props
  const { maxSize: capacity, queueSize } = poolLimits(settings, variant)
  const running: Token[] = []
  const waiting: Token[] = []
  for (const { id, service, slot } of folded.calls.values().filter(({ service }) => services.includes(service))) {
    const token = { key: `call ${id}`, shape: SHAPES[service] }
    if (slot === undefined) waiting.push(token)
    else running[slot] = token
  }
  const perService = Math.ceil(capacity / services.length)
  const length = Math.min(5, perService)
  const size = perService <= 3 ? 52 : perService <= 5 ? 32 : 16
  // Each slot is placed separately, because large diamonds need more room between them than a pool leaves.
  const slotAt = (index: number) => pool({ tokens: [running[index]], capacity: 1, size: lengthIn(props, size) })
  const gap = perService <= 5 ? 'group' : 'box'
  const lineFrom = (first: number) => flow(range(first, Math.min(capacity, first + length)).map(slotAt), { gap })
  const slots = fan(range(0, capacity, length).map(lineFrom), { gap })
  const tube = queueSize > 0 && queue({ tokens: waiting, capacity: queueSize, places: 5 })
  return named(`pool-${services.join('')}`, flow([tube, slots], { gap: 'box' }))
}

/** The inside of the shop. The wall runs along the flow, from one side of it to the other. */
function hull(compartments: readonly Part[]): Part {
  return (context) => {
    const { extent, draw } = fan(compartments, { gap: 'apart' })({ ...context, spread: ORIGIN })
    const size = sizeOf(padBox(extent, lengthIn(context, 2 * SPACE.box)))
    const centre = centreOf(extent)
    const path = roundedPath(context.isTall ? { ...size, width: WALL } : { ...size, height: WALL }, 0)
    return {
      extent: boxAround(ORIGIN, size),
      draw(at, canvas) {
        draw({ x: at.x - centre.x, y: at.y - centre.y }, canvas)
        if (compartments.length > 1) canvas.add('wall', { layer: 'mark', ...at, path, fill: 'var(--ink-soft)' })
      },
    }
  }
}

function shop(props: Props & Form): Part {
  const { settings, variant, folded } = props
  const pools = poolsOf(props)
  const total = pools.length * poolLimits(settings, variant).maxSize
  const { running } = countCalls(folded.usage, SERVICES)
  return node('app', {
    symbol: hull(pools.map((services) => compartment(props, services))),
    note: { text: `${running}/${total} ${unitOf(props)}`, short: `${running}/${total}` },
    tone: running === total ? 'bad' : 'calm',
  })
}

function service({ snapshot, folded, lang }: Props, id: Service): Part {
  const { working = 0 } = serverFields.of(snapshot.nodes[id])
  const hasAbandonedWork = working > countCalls(folded.usage, [id]).running
  const text = `${working} ${TEXTS.inProgress[lang]}`
  return node(id, {
    tone: 'calm',
    kind: id === 'a' ? 'payments' : undefined,
    note: hasAbandonedWork && { text, tone: 'warning' },
    faultNote: hasAbandonedWork && snapshot.nodes[id]?.status === 'up' ? text : undefined,
  })
}

/** Rejections are counted where they arrive, each on its service's side of the wall. */
function client({ folded, lang, nameOf }: Props): Part {
  const [a, b] = SERVICES.map((id) => {
    const { rejected } = folded.usage[id]
    const name = `${TEXTS.rejected(folded.usage[id].rejected)[lang]} (${nameOf(id)})`
    const tone = rejected > 0 ? 'bad' : undefined
    return figure(`outcomes-${id}`, {
      value: String(rejected),
      name,
      longestName: `${TEXTS.rejected(2)[lang]} (${nameOf(id)})`,
      tone,
      align: 'middle',
    })
  })
  return fan([a, node('client'), b], { anchor: 1 })
}

function scene(props: Props & Form): Scene<BulkheadTrace> {
  const { settings, variant } = props
  const links = SERVICES.map(
    (id): Link => ({
      a: 'app',
      b: id,
      from: hasBulkheads(settings, variant) ? `pool-${id}` : 'app',
      colour: messageColour(SHAPES[id]),
    }),
  )
  const services = fan(SERVICES.map((id) => service(props, id)))
  return {
    content: flow([client(props), shop(props), stretched({ x: 2, y: 2.5 }, services)]),
    links: [{ a: 'client', b: 'app' }, ...links],
    message: ({ message, from, to }) => {
      // A call keeps its slot while the shop's own request travels, so the two have different keys.
      const key = `${from === 'client' || to === 'client' ? 'call' : 'job'} ${message.call}`
      return message.type === 'request' && (message.to ?? to) === 'b' ? { key, shape: SHAPES.b } : { key }
    },
  }
}

function describe(props: Props): string {
  const { settings, variant, folded, lang, nameOf } = props
  const { maxSize } = poolLimits(settings, variant)
  const sentences = SERVICES.map((id) => {
    const { running, waiting } = countCalls(folded.usage, [id])
    const calls = `${running}/${maxSize} ${unitOf(props)}, ${waiting} ${TEXTS.waiting[lang]}`
    return `${nameOf(id)}, ${calls}, ${folded.usage[id].rejected} ${TEXTS.rejected(folded.usage[id].rejected)[lang]}.`
  })
  return sentences.join(' ')
}

function readings({ folded, nameOf }: Props): Reading[] {
  return SERVICES.map((id) =>
    countReading(folded.usage[id].rejected, {
      en: [`request for ${nameOf(id)} has been rejected`, `requests for ${nameOf(id)} have been rejected`],
      fr: [`requête pour ${nameOf(id)} a été rejetée`, `requêtes pour ${nameOf(id)} ont été rejetées`],
    }),
  )
}

export const picture: Picture<Permits, BulkheadSettings, BulkheadTrace> = {
  fold: (settings, variant) => permitsFold(hasBulkheads(settings, variant)),
  scene,
  describe,
  readings,
}
