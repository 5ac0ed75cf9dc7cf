// The status: whether orders enter the pipeline, and which stage holds them up.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { absorbingWithDisks } from '../../../pattern-parts/status/fullDisk.ts'
import { describeWithCuts, isBacklog, roundTripMs } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, describeOut, findNoReply, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { PipelineSettings } from '../parameters.ts'
import { type Orders, ordersFold } from '../picture/orders.ts'
import { queueFields } from '../protocol/queue.ts'
import { nextStage, queueBefore, STAGES, type Stage, stageOf } from '../protocol/stages.ts'
import type { PipelineTrace } from '../protocol/trace.ts'
import { STAGE_NAMES } from './names.ts'

/** `wipedAt` is when the store last crashed (µs). `dropped` counts the deliveries that never reached their worker. */
type Folded = { readonly orders: Orders; readonly wipedAt: number; readonly dropped: number }
type Now = Present<Folded, PipelineTrace>

const WORKERS = { en: 'workers', fr: 'workers' }
/** A queue can hold the orders of this many seconds by chance. */
const USUAL_BACKLOG_S = 2

const KEEPS_UP = {
  en: 'every stage has enough capacity to keep up',
  fr: 'la capacité de chaque étape reste suffisante',
}
const IGNORES_COPIES = {
  en: 'queues and workers ignore an order that they already hold',
  fr: 'les files et les workers ignorent une commande qu’ils détiennent déjà',
}

export function statusRules(settings: PipelineSettings): StatusRules<Folded, PipelineTrace> {
  return {
    fold: {
      start: { orders: ordersFold.start, wipedAt: -1, dropped: 0 },
      next: ({ orders, wipedAt, dropped }, event, id) => ({
        orders: ordersFold.next(orders, event, id),
        wipedAt: event.type === 'node.crashed' && event.node === 'store' ? event.t : wipedAt,
        dropped: dropped + Number(event.type === 'message.dropped' && event.message.type === 'order'),
      }),
    },
    examines: [...STRAINS, 'traffic', 'skew'],
    absorbs: absorbingWithDisks({
      slow: KEEPS_UP,
      delay: KEEPS_UP,
      traffic: KEEPS_UP,
      drift: ONLY_TIMEOUTS,
      ...(settings.keepUntilDone && { duplicate: IGNORES_COPIES }),
    }),
    findLoss: ({ folded }) => (settings.keepUntilDone ? undefined : findLoss(folded)),
    status: (present) =>
      findStop(present) ??
      findStuckOrder(present) ??
      findStrainedStage(present) ??
      findBottleneck(present, settings) ??
      describeFlow(present, settings),
  }
}

function findLoss({ orders, dropped }: Folded): LocalizedText | undefined {
  const count = orders.flow.interrupted.length + dropped
  if (count === 0) return undefined
  const { en, fr } = counted(
    count,
    ['# order is lost', '# orders are lost'],
    ['# commande est perdue', '# commandes sont perdues'],
  )
  return { en: `${en}, since queues delete on delivery`, fr: `${fr}, car les files suppriment ce qu’elles livrent` }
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

function describeBacklog(present: Now, stage: Stage): LocalizedText | undefined {
  const [count, queue] = [waitingFor(present, stage), queueBefore(stage)]
  const { en, fr } = counted(count, ['# order waits', '# orders wait'], ['# commande attend', '# commandes attendent'])
  return count > 0 ? { en: `${en} in @${queue}.`, fr: `${fr} dans @${queue}.` } : undefined
}

/** Ends a status with the backlog of a stage. */
function lateAt(present: Now, stage: Stage, en: string, fr: string): Ruling {
  const mechanism = describeBacklog(present, stage)
  return { ...say('behind', en, fr), ...(mechanism && { mechanism }) }
}

function findStop(present: Now): Ruling | undefined {
  const entry = findNoReply(present, 'client', queueBefore('address'))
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
function findStuckOrder(present: Now): Ruling | undefined {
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

function findStrainedStage(present: Now): Ruling | undefined {
  const backlog = describeBacklog(present, longestQueue(present))
  const entry = findStrain(present, ['client', queueBefore('address')])
  if (entry) return counting(describeWithCuts(present, entry), backlog)
  const strain = findStrain(present, Object.keys(present.nodes))
  if (!strain?.lossPercent) return undefined
  const effect = { en: 'orders wait for retries', fr: 'des commandes attendent un nouvel envoi' }
  return explain({ level: 'behind', cause: describeWithCuts(present, strain), effect }, backlog)
}

/** In orders per minute. A stateful worker sends the store two requests for each order. */
function capacityOf(present: Now, settings: PipelineSettings, stage: Stage): number {
  const { nodes, faults } = present
  const storeMs = nodes.store ? 2 * settings.storeTime * (faults.slow.store ?? 1) : 0
  const peers = [...peersOf(present, stage), ...(nodes.store ? ['store'] : [])]
  const orderMs = (id: string) =>
    peers.reduce(
      (sum, peer) => sum + roundTripMs(present, settings.latency, id, peer),
      storeMs + meanWorkMs(settings[`${stage}Time`], settings) * (faults.slow[id] ?? 1),
    )
  const usable = workersIn(present, stage).filter((id) => isUsable(present, id))
  return usable.reduce((sum, id) => sum + 60_000 / orderMs(id), 0)
}

function findBottleneck(present: Now, settings: PipelineSettings): Ruling | undefined {
  const arriving = 60 * settings.requestRate * trafficOf(present)
  const ofStore = present.nodes.store
    ? 60_000 / (2 * STAGES.length * settings.storeTime * (present.faults.slow.store ?? 1))
    : Infinity
  const capacities = STAGES.map((one) => capacityOf(present, settings, one))
  const stage = STAGES[capacities.indexOf(Math.min(...capacities))] as Stage
  const capacity = Math.min(ofStore, ...capacities)
  if (arriving <= capacity) return undefined
  const [handled, sent] = [Math.floor(capacity), Math.ceil(arriving)]
  const name = capacity === ofStore ? { en: '@store', fr: '@store' } : nameOf(stage)
  const [en, fr] = [
    `${name.en} handles only ${handled} of ${sent} orders a minute.`,
    `${name.fr} ne traite que ${handled} commandes par minute sur ${sent}.`,
  ]
  const workers = workersIn(present, stage)
  const missing = workers.filter((id) => !isUsable(present, id))
  const cause =
    missing.length > 0
      ? describeMissing(present, missing, workers.length, WORKERS)
      : findStrain(present, [...workers, ...peersOf(present, stage)])?.brief
  if (!cause) return lateAt(present, capacity === ofStore ? longestQueue(present) : stage, en, fr)
  return lateAt(present, stage, `${cause.en}, so ${en}`, `${cause.fr}, donc ${fr}`)
}

function describeFlow(present: Now, settings: PipelineSettings): Ruling {
  const workers = membersOf(present, 'worker')
  const missing = workers.filter((id) => !isUsable(present, id))
  const out = missing.length > 0 ? describeMissing(present, missing, workers.length, WORKERS) : undefined
  const stage = longestQueue(present)
  if (isBacklog(present, waitingFor(present, stage), Math.max(2, USUAL_BACKLOG_S * settings.requestRate))) {
    const strain = findStrain(present, Object.keys(present.nodes))
    const { en, fr } = nameOf(stage)
    const backlog = { en: `${en} has a backlog`, fr: `${fr} a du retard` }
    const both = joinClauses([strain && describeStrain(strain, out), backlog])
    return lateAt(present, stage, `${both.en}.`, `${both.fr}.`)
  }
  if (out && !settings.keepUntilDone && missing.some((id) => present.canSend(id, queueBefore(stageOf(id)))))
    return say(
      'behind',
      `${out.en}, and queues delete orders on delivery, so some may be lost.`,
      `${out.fr}, et les files suppriment les commandes dès leur livraison\u00a0: certaines risquent de se perdre.`,
    )
  if (out)
    return tolerating(out, { en: 'the remaining workers keep up', fr: 'les workers restants suivent la cadence' })
  return say(
    'working',
    'Every stage keeps up with the orders that arrive.',
    'Chaque étape suit la cadence des commandes.',
  )
}
