// The shop's two modules look the same inside the monolith and in their own services. Each is a bar whose length is its
// share of the work on a page, and the request in progress moves along it. During a migration, it is four blocks instead,
// one for each quarter of the users, which move out of the monolith.
import {
  boxAround,
  type Canvas,
  circlePath,
  column,
  DASHES,
  drawBox,
  drawIcon,
  drawToken,
  EMPTY_COLOUR,
  FADED,
  flow,
  lengthIn,
  moveBox,
  NODE_ICONS,
  named,
  note,
  ORIGIN,
  OUTLINE,
  type Part,
  type Point,
  RADIUS,
  roundedPath,
  type SceneProps,
  SPACE,
  seriesColour,
  type Token,
} from '../../../drawing/kit.ts'
import { type Job, loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import type { ShopSettings } from '../parameters.ts'
import { hasReplicas, pageWorkMs } from '../protocol/architectures.ts'
import { SHARE_KEY, shareRecords } from '../protocol/facade.ts'
import { type ShopTrace, timers } from '../protocol/trace.ts'
import type { Activity } from './activity.ts'

export type Props = SceneProps<Activity, ShopSettings, ShopTrace>

const MODULES = {
  users: {
    name: { en: 'Users', fr: 'Utilisateurs' },
    colour: seriesColour(2),
    icon: NODE_ICONS.client,
    time: 'userTime',
  },
  products: {
    name: { en: 'Products', fr: 'Produits' },
    colour: seriesColour(4),
    icon: NODE_ICONS.warehouse,
    time: 'productTime',
  },
} as const

type ModuleId = keyof typeof MODULES

/** The length of both bars together, in px. Replicas that stand side by side have narrow ones. */
const LENGTH = { normal: 200, narrow: 46 }
const BLOCKS = 4

/** The percentage of users that the gateway sends to the services. A crashed gateway has it on its disk. */
export function migratedShare({ snapshot: { nodes }, settings }: Props): number {
  return shareRecords.read(SHARE_KEY, nodes.gateway?.disk[SHARE_KEY]?.value) ?? settings.movedShare
}

const isOrder = ({ folded }: Props, call: number) => folded.consistency.open.get(call)?.isOrder === true

export function tokenOf(props: Props, { call }: Job): Token {
  return { key: `call ${call}`, shape: isOrder(props, call) ? 'command' : 'request' }
}

/** Returns how far (0 to 1) a server's request has gone through one of its modules, or null if it is not in that one. */
function progressIn(props: Props, server: string, module: ModuleId): number | null {
  const { snapshot, folded, settings, t } = props
  const [job] = loadOf(folded.jobs, server).running
  const work = timers.running(snapshot.nodes[server], 'done')
  if (!job || !work) return null
  const progress = Math.min(1, (t - work.set) / (work.due - work.set))
  if (server !== 'shop') return progress
  const handover = isOrder(props, job.call) ? 1 : settings.userTime / pageWorkMs(settings)
  if (module === 'users') return progress <= handover ? progress / handover : null
  return progress > handover ? (progress - handover) / (1 - handover) : null
}

/** Draws the request that a module is working on, on its way from `start` over `length` px. */
function drawRequest(
  canvas: Canvas,
  props: Props,
  server: string,
  module: ModuleId,
  start: Point,
  length: number,
): void {
  const [job] = loadOf(props.folded.jobs, server).running
  const progress = progressIn(props, server, module)
  if (!job || progress === null) return
  const at = { x: start.x + progress * length, y: start.y }
  const track = `${server} ${module}`
  canvas.add('halo', { layer: 'mark', ...at, path: circlePath(8), fill: 'var(--surface)', track })
  drawToken(canvas, at, tokenOf(props, job), { size: 12, track })
}

function bar(props: Props, server: string, module: ModuleId): Part {
  const { snapshot, settings, variant, lang } = props
  const { name, colour, icon, time } = MODULES[module]
  const opacity = snapshot.nodes[server]?.status === 'crashed' ? FADED : 1
  return (context) => {
    const length = context.isTall && hasReplicas(variant) ? LENGTH.narrow : lengthIn(context, LENGTH.normal)
    const height = lengthIn(context, hasReplicas(variant) ? 28 : 40)
    const width = Math.max(height, Math.round((length * settings[time]) / pageWorkMs(settings)))
    const extent = boxAround(ORIGIN, { width, height })
    return {
      extent,
      draw(at, canvas) {
        const detail = `${name[lang]} · ${settings[time]}\u202fms`
        const start = { x: at.x - (width - height) / 2, y: at.y }
        drawBox(canvas, 'bar', moveBox(extent, at), { radius: RADIUS.cell, fill: colour, opacity, detail })
        drawIcon(canvas, 'icon', start, icon, { size: 0.7 * height, colour: 'var(--surface)' })
        drawRequest(canvas, props, server, module, start, width - height)
      },
    }
  }
}

/** A block that has moved out leaves a dashed hole in the monolith. */
function blocks(props: Props, server: string, module: ModuleId): Part {
  const { name, colour, icon } = MODULES[module]
  const share = migratedShare(props) / 100
  // Neither side looks empty while it has users.
  const moved = (share < 0.5 ? Math.ceil : Math.floor)(BLOCKS * share)
  const isMonolith = server === 'shop'
  const count = isMonolith ? BLOCKS - moved : moved
  const isFaded = props.snapshot.nodes[server]?.status === 'crashed'
  const look = { shape: 'cell', colour, icon, isFaded, detail: name[props.lang] } as const
  const hole = isMonolith ? { stroke: colour, strokeWidth: OUTLINE.normal, dashes: DASHES } : { fill: EMPTY_COLOUR }
  return (context) => {
    const size = lengthIn(context, 40)
    const pitch = size + SPACE.text
    const path = roundedPath({ width: size - 2, height: size - 2 }, RADIUS.cell)
    return {
      extent: boxAround(ORIGIN, { width: BLOCKS * pitch - SPACE.text, height: size }),
      draw({ x, y }, canvas) {
        const pointAt = (place: number) => ({ x: x + (place - (BLOCKS - 1) / 2) * pitch, y })
        for (let place = 0; place < BLOCKS; place++) {
          const key = `block ${module} ${isMonolith ? BLOCKS - 1 - place : place}`
          if (place < count) drawToken(canvas, pointAt(place), { ...look, key }, { size })
          else canvas.add(`hole ${place}`, { layer: 'box', ...pointAt(place), path, ...hole })
        }
        drawRequest(canvas, props, server, module, pointAt(0), Math.max(0, count - 1) * pitch)
      },
    }
  }
}

/** A service is named after its only module, so only the monolith's modules have labels. */
export function modulesOf(props: Props, server: string): Part {
  const shapeOf = (module: ModuleId) =>
    named('modules', (props.variant === 'migration' ? blocks : bar)(props, server, module))
  if (server !== 'shop') return shapeOf(server === 'users' ? 'users' : 'products')
  const labelled = (module: ModuleId) => flow([shapeOf(module), note(MODULES[module].name[props.lang])], { gap: 'box' })
  return column([labelled('users'), labelled('products')], { align: 'start' })
}
