import { COMPONENTS_MAX } from '../../document/limits.ts'
import * as texts from '../importTexts.ts'
import { mayHoldJobs, namesThirdParty } from '../sketch/guessKind.ts'
import { adapted, arrowBetween, arrowName, type Box, cluesOf, skipped, sourcesOf, targetsOf } from '../sketch/sketch.ts'
import { convert, is, isCallable, isDatabaseProxy, type Rule } from './rule.ts'

/** In `Kafka → Postgres Sink → Postgres`, the sink is named after the store that it writes to. A queue with a consumer is none. */
export const findSink: Rule = (box, sketch) => {
  if (!box.isKindOnlyMentioned || is('service', 'worker')(box)) return null
  const isQueue = (source: Box) => source.kind === 'queue' || (source.kind === 'cache' && source.hasJobArrow)
  const isStore = (target: Box) => is('cache', 'database')(target) || isDatabaseProxy(sketch, target)
  const [sources, targets] = [sourcesOf(sketch, box), targetsOf(sketch, box)]
  if (box.kind === 'queue' && targets.some(is('service', 'worker'))) return null
  const isSink = sources.length > 0 && sources.every(isQueue) && targets.some(isStore)
  return isSink ? convert(box, 'worker', texts.sinkAsWorker) : null
}

/** A container that has a worker's address, such as its sidecar, does not stop it from consuming a broker that is fed. */
export const skipCallsToWorker: Rule = (box, sketch) => {
  if (box.kind !== 'worker' || box.software === undefined) return null
  const isBroker = (store: Box) => store.kind === 'queue' || (store.kind === 'cache' && mayHoldJobs(cluesOf(store)))
  const brokers = targetsOf(sketch, box).filter(isBroker)
  if (!brokers.some((broker) => sourcesOf(sketch, broker).some(isCallable))) return null
  const callers = sourcesOf(sketch, box).filter((source) => !isBroker(source))
  return {
    removed: callers.map((caller) => arrowBetween(caller, box)),
    notes: callers.map((caller) => skipped(arrowName(caller, box), texts.callToWorker)),
  }
}

/** A worker without a queue takes its jobs from the Redis that it uses, as with Celery or Sidekiq. */
export const settleBroker: Rule = (box, sketch) => {
  if (box.kind !== 'cache' || box.isKindChosen) return null
  const isCalledCache = /cache/i.test(box.name)
  const lacksQueue = (worker: Box) => ![...sourcesOf(sketch, worker), ...targetsOf(sketch, worker)].some(is('queue'))
  const isCalled = (worker: Box) => sourcesOf(sketch, worker).some((source) => source !== box)
  // What is called a cache is the last place to look for jobs, and the worker may only be there to fill it.
  const isOnlyBroker = (worker: Box) =>
    mayHoldJobs(cluesOf(box)) &&
    !/warm|refresh|invalidat/i.test(worker.name) &&
    !targetsOf(sketch, worker).some((other) => other.kind === 'cache' && !/cache/i.test(other.name))
  const callers = sourcesOf(sketch, box)
  const workers = [...callers.filter((caller) => !isCalledCache || isOnlyBroker(caller)), ...targetsOf(sketch, box)]
    .filter(is('worker'))
    .filter(lacksQueue)
  if (!box.hasJobArrow && workers.every(isCalled))
    return workers.length > 0 ? { notes: [adapted(box.name, texts.holdsNoJobs)] } : null
  // An arrow to a database belongs to its other use, as a cache.
  const databases = targetsOf(sketch, box).filter(is('database'))
  return {
    boxes: [{ ...box, kind: 'queue' }],
    removed: databases.map((database) => arrowBetween(box, database)),
    added: callers.flatMap((caller) => databases.map((database) => arrowBetween(caller, database))),
    notes: [adapted(box.name, texts.cacheAsQueue)],
  }
}

/** In `API -->|enqueue| Worker`, the queue is only implied. */
export const addQueue: Rule = (box, sketch) => {
  const producers = sourcesOf(sketch, box)
  if (box.kind !== 'worker' || !box.hasJobArrow || producers.length === 0 || !producers.every(is('service')))
    return null
  const queue: Box = { key: `${box.key}\nqueue`, name: `Queue (${box.name})`, kind: 'queue' }
  return {
    boxes: [queue, box],
    removed: producers.map((producer) => arrowBetween(producer, box)),
    added: [...producers.map((producer) => arrowBetween(producer, queue)), arrowBetween(queue, box)],
    notes: [adapted(box.name, texts.addedQueue)],
  }
}

/** A Compose file does not say who consumes a queue. A service that no request can reach is taken to do so. */
export const findConsumer: Rule = (box, sketch) => {
  const getsRequests = (other: Box) => other.isPublic !== false || sourcesOf(sketch, other).length > 0
  if (box.kind !== 'service' || getsRequests(box) || /beat|cron|schedul|producer|publish/i.test(box.name)) return null
  const queue = targetsOf(sketch, box).find(is('queue'))
  return queue && sourcesOf(sketch, queue).some(getsRequests) ? convert(box, 'worker', texts.serviceAsWorker) : null
}

/** A worker that only points to a queue takes its messages from it. If the queue also points to it, the arrow publishes. */
export const pullFromQueue: Rule = (box, sketch) => {
  const queue = targetsOf(sketch, box).find(is('queue'))
  if (box.kind !== 'worker' || !queue || sourcesOf(sketch, box).some((source) => source !== queue)) return null
  if (sourcesOf(sketch, box).includes(queue))
    return { removed: [arrowBetween(box, queue)], notes: [skipped(arrowName(box, queue), texts.republishing)] }
  return {
    removed: [arrowBetween(box, queue)],
    added: [arrowBetween(queue, box)],
    notes: [adapted(arrowName(box, queue), texts.pulledFromQueue)],
  }
}

/** A service that only a queue feeds gives up publishing to it, since it would have no work left if it gave up consuming. */
export const skipRepublishing: Rule = (box, sketch) => {
  const queue = targetsOf(sketch, box).find((one) => one.kind === 'queue' && sourcesOf(sketch, box).includes(one))
  const isOnlyFedByQueue = (one: Box) => {
    const sources = sourcesOf(sketch, one)
    return sources.length === 1 && sources[0] === queue
  }
  if (box.kind !== 'service' || !queue || !isOnlyFedByQueue(box)) return null
  if (sourcesOf(sketch, queue).every(isOnlyFedByQueue)) return null
  return { removed: [arrowBetween(box, queue)], notes: [skipped(arrowName(box, queue), texts.republishing)] }
}

export const settleWorker: Rule = (box, sketch) => {
  const sources = sourcesOf(sketch, box)
  const isConsumer = sources.length === 1 && sources.every(is('queue'))
  const isProducer = targetsOf(sketch, box).some((target) => sources.includes(target))
  const isOwn = !box.isOutside && !namesThirdParty(box.name)
  if (box.kind === 'service' && isConsumer && isProducer) return { boxes: [{ ...box, isStage: true }] }
  if (box.kind === 'service' && isConsumer && isOwn && !box.isKindChosen) return { boxes: [{ ...box, kind: 'worker' }] }
  if (box.kind !== 'worker' || isConsumer) return null
  return convert({ ...box, isBackground: sources.length === 0 && !box.isPublic }, 'service', texts.workerAsService)
}

/** A design's queue has no topics, so a service that both publishes to it and consumes from it would never stop. */
export const skipEchoes: Rule = (box, sketch) => {
  if (box.kind !== 'queue') return null
  const producers = targetsOf(sketch, box).filter(
    (target) => isCallable(target) && sourcesOf(sketch, box).includes(target),
  )
  return {
    removed: producers.map((producer) => arrowBetween(box, producer)),
    notes: producers.map((producer) => skipped(arrowName(box, producer), texts.cycle)),
  }
}

/** A queue delivers only to workers. */
export const addConsumers: Rule = (box, sketch) => {
  const targets = targetsOf(sketch, box).filter(isCallable)
  if (box.kind !== 'queue' || targets.length === 0) return null
  const worker: Box = { key: `${box.key}\nworker`, name: `Worker (${box.name})`, kind: 'worker' }
  return {
    boxes: [box, worker],
    removed: targets.map((target) => arrowBetween(box, target)),
    added: [arrowBetween(box, worker), ...targets.map((target) => arrowBetween(worker, target))],
    notes: targets.map((target) => adapted(arrowName(box, target), texts.addedWorker)),
  }
}

/** The workers of one queue compete for its messages, so a mailer would seem to cover for a dead invoicing worker. */
export const splitQueue: Rule = (box, sketch) => {
  const others = targetsOf(sketch, box).filter(is('worker')).slice(1)
  if (box.kind !== 'queue' || others.length === 0) return null
  if (sketch.boxes.length + others.length > COMPONENTS_MAX) return { notes: [adapted(box.name, texts.sharedQueue)] }
  const queueOf = (worker: Box) => ({
    ...box,
    key: `${box.key}\n\n${worker.key}`,
    name: `${box.name} (${worker.name})`,
  })
  return {
    boxes: [box, ...others.map(queueOf)],
    removed: others.map((worker) => arrowBetween(box, worker)),
    added: others.flatMap((worker) => [
      ...sourcesOf(sketch, box).map((producer) => arrowBetween(producer, queueOf(worker))),
      arrowBetween(queueOf(worker), worker),
    ]),
    notes: [adapted(box.name, texts.queuePerWorker)],
  }
}
