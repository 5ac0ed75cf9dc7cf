// The status: whether orders enter the pipeline, and which stage holds them up.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { describeMissing, describeOut, findObstacle, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { PipelineSettings } from '../parameters.ts'
import { type Orders, ordersFold } from '../picture/orders.ts'
import { queueFields } from '../protocol/queue.ts'
import { nextStage, queueBefore, resendMs, STAGES, type Stage, stageOf } from '../protocol/stages.ts'
import type { PipelineTrace } from '../protocol/trace.ts'
import { STAGE_NAMES } from './names.ts'

/** `wipedAt` is when the store last crashed (µs). */
type Folded = { readonly orders: Orders; readonly wipedAt: number }
type Now = Present<Folded, PipelineTrace>

const WORKERS = { en: 'workers', fr: 'workers' }
/** A queue can hold the orders of this many seconds by chance. */
const USUAL_BACKLOG_S = 2

export function statusRules(settings: PipelineSettings): StatusRules<Folded, PipelineTrace> {
  return {
    fold: {
      start: { orders: ordersFold.start, wipedAt: -1 },
      next: ({ orders, wipedAt }, event, id) => ({
        orders: ordersFold.next(orders, event, id),
        wipedAt: event.type === 'node.crashed' && event.node === 'store' ? event.t : wipedAt,
      }),
    },
    examines: [...STRAINS, 'traffic', 'skew'],
    status: (present) =>
      findStop(present) ??
      findStuckOrder(present) ??
      findBottleneck(present, settings) ??
      describeFlow(present, settings),
  }
}

const nameOf = (stage: Stage) => ({ en: `the ${STAGE_NAMES[stage].en} stage`, fr: `l’étape ${STAGE_NAMES[stage].fr}` })
const workersIn = (present: Now, stage: Stage) => membersOf(present, 'worker').filter((id) => stageOf(id) === stage)
const waitingFor = ({ nodes }: Now, stage: Stage) => queueFields.of(nodes[queueBefore(stage)]).waiting ?? 0

/** The nodes that a worker needs in order to finish an order. */
function peersOf({ nodes }: Now, stage: Stage): string[] {
  const next = nextStage(stage)
  return [queueBefore(stage), ...(next ? [queueBefore(next)] : []), ...(nodes.store ? ['store'] : [])]
}

const isUsable = (present: Now, worker: string) =>
  peersOf(present, stageOf(worker)).every((peer) => present.canTalk(worker, peer))

/** Ends a status with the backlog of a stage. */
function lateAt(present: Now, stage: Stage, en: string, fr: string): Status {
  const count = waitingFor(present, stage)
  if (count === 0) return say('behind', en, fr)
  const orders = counted(count, ['# order waits', '# orders wait'], ['# commande attend', '# commandes attendent'])
  return say(
    'behind',
    `${en} ${orders.en} in @${queueBefore(stage)}.`,
    `${fr} ${orders.fr} dans @${queueBefore(stage)}.`,
  )
}

function findStop(present: Now): Status | undefined {
  const entry = findObstacle(present, 'client', queueBefore('address'))
  if (entry)
    return say('stopped', `${entry.en}, so no order is accepted.`, `${entry.fr}, donc aucune commande n’est acceptée.`)
  const stage = STAGES.find((one) => !workersIn(present, one).some((id) => isUsable(present, id)))
  if (!stage) return undefined
  const [cause, name] = [explainHalt(present, stage), nameOf(stage)]
  return lateAt(
    present,
    stage,
    `${cause.en}, so no order gets past ${name.en}.`,
    `${cause.fr}, donc aucune commande ne franchit ${name.fr}.`,
  )
}

function explainHalt(present: Now, stage: Stage): LocalizedText {
  const workers = workersIn(present, stage)
  if (workers.length === 0) return { en: 'a stage has no worker left', fr: 'une étape n’a plus de worker' }
  const running = workers.filter(present.isRunning)
  const peers = peersOf(present, stage)
  const lost = peers.filter((peer) => !running.some((id) => present.canTalk(id, peer)))
  const peer = lost.find((id) => !present.isRunning(id)) ?? (lost.length < peers.length && lost[0])
  return peer ? describeOut(present, peer) : describeMissing(present, workers, workers.length, WORKERS)
}

/** Each worker that takes such an order waits for it, so it can end up blocking its whole stage. */
function findStuckOrder(present: Now): Status | undefined {
  const { flow, locked } = present.folded.orders
  const absent = Object.entries(flow.orderOf).flatMap(([worker, call]) =>
    present.canTalk(worker, 'store') ? [] : { worker, call },
  )
  const { worker } = [...flow.interrupted, ...absent].find(({ call }) => locked.includes(call)) ?? {}
  if (worker)
    return lateAt(
      present,
      stageOf(worker),
      `An order stays locked by @${worker}, and blocks each worker that takes it.`,
      `Une commande reste verrouillée par @${worker}, et bloque chaque worker qui la prend.`,
    )
  if ((flow.inProgress.first()?.value.t ?? Infinity) > present.folded.wipedAt) return undefined
  return lateAt(
    present,
    longestQueue(present),
    '@store lost its data when it crashed, so workers may wait for it forever.',
    '@store a perdu ses données dans son crash\u00a0: des workers risquent de les attendre sans fin.',
  )
}

const longestQueue = (present: Now) =>
  STAGES.reduce((a, b) => (waitingFor(present, b) > waitingFor(present, a) ? b : a))

/** In orders per minute. A stateful worker sends the store two requests for each order. */
function capacityOf(present: Now, settings: PipelineSettings, stage: Stage): number {
  const { nodes, faults } = present
  const storeMs = nodes.store ? 2 * (settings.storeTime * (faults.slow.store ?? 1) + 2 * settings.latency) : 0
  const tripsMs = storeMs + (nextStage(stage) ? 4 : 2) * settings.latency
  const usable = workersIn(present, stage).filter((id) => isUsable(present, id))
  return usable.reduce(
    (sum, id) => sum + 60_000 / (meanWorkMs(settings[`${stage}Time`], settings) * (faults.slow[id] ?? 1) + tripsMs),
    0,
  )
}

function findBottleneck(present: Now, settings: PipelineSettings): Status | undefined {
  const arriving = 60 * settings.requestRate * trafficOf(present)
  const ofStore = present.nodes.store
    ? 60_000 / (2 * STAGES.length * settings.storeTime * (present.faults.slow.store ?? 1))
    : Infinity
  const stage = STAGES.reduce((a, b) => (capacityOf(present, settings, b) < capacityOf(present, settings, a) ? b : a))
  const capacity = Math.min(ofStore, capacityOf(present, settings, stage))
  if (arriving <= capacity) return undefined
  const [handled, sent] = [Math.floor(capacity), Math.ceil(arriving)]
  const name = capacity === ofStore ? { en: '@store', fr: '@store' } : nameOf(stage)
  const [en, fr] = [
    `${name.en} handles only ${handled} of ${sent} orders a minute.`,
    `${name.fr} ne traite que ${handled} commandes par minute sur ${sent}.`,
  ]
  const workers = workersIn(present, stage)
  const missing = workers.filter((id) => !isUsable(present, id))
  const cause = missing.length > 0 && describeMissing(present, missing, workers.length, WORKERS)
  if (!cause) return lateAt(present, capacity === ofStore ? longestQueue(present) : stage, en, fr)
  return lateAt(present, stage, `${cause.en}, so ${en}`, `${cause.fr}, donc ${fr}`)
}

function describeFlow(present: Now, settings: PipelineSettings): Status {
  const workers = membersOf(present, 'worker')
  const missing = workers.filter((id) => !isUsable(present, id))
  const out = missing.length > 0 ? describeMissing(present, missing, workers.length, WORKERS) : undefined
  const stage = longestQueue(present)
  const entry = findStrain(present, ['client', queueBefore('address')])
  if (entry) return strainStatus(entry, 2 * (settings.latency + entry.delayMs) > resendMs(settings), out)
  const strain = findStrain(present, Object.keys(present.nodes))
  const cause = out ?? strain?.clause
  if (strain && cause)
    return lateAt(
      present,
      stage,
      `${cause.en}, so orders can take longer to get through.`,
      `${cause.fr}, donc les commandes peuvent mettre plus de temps à passer.`,
    )
  if (waitingFor(present, stage) > Math.max(2, USUAL_BACKLOG_S * settings.requestRate)) {
    const { en, fr } = nameOf(stage)
    return lateAt(present, stage, `${en} has a backlog.`, `${fr} a du retard.`)
  }
  if (out && !settings.keepUntilDone && missing.some((id) => present.canSend(id, queueBefore(stageOf(id)))))
    return say(
      'behind',
      `${out.en}, and queues delete orders on delivery, so some may be lost.`,
      `${out.fr}, et les files suppriment les commandes dès leur livraison\u00a0: certaines risquent de se perdre.`,
    )
  const { interrupted } = present.folded.orders.flow
  if (!settings.keepUntilDone && interrupted.length > 0) {
    const lost = counted(interrupted.length, ['# order', '# orders'], ['# commande', '# commandes'])
    return say(
      'working',
      `Crashed workers have lost ${lost.en}, since queues delete orders on delivery.`,
      `Les crashs ont fait perdre ${lost.fr}, car les files suppriment les commandes dès leur livraison.`,
    )
  }
  return out
    ? say(
        'working',
        `${out.en}, but the remaining workers keep up.`,
        `${out.fr}, mais les workers restants suivent la cadence.`,
      )
    : say('working', 'Every stage keeps up with the orders that arrive.', 'Chaque étape suit la cadence des commandes.')
}
