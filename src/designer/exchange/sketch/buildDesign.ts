// Builds a design from a sketch with the canvas's own edits, so that it gets the same defaults, routes and steps.
import type { Component, Connection, Design } from '../../design.ts'
import { componentPlace, markGuesses } from '../../document/guesses.ts'
import * as schema from '../../document/schema.ts'
import { clientsOf, kindOf } from '../../document/wiring.ts'
import { editComponent, editConnection } from '../../editing/changes.ts'
import { checkEdit, type EditResult } from '../../editing/checkEdit.ts'
import { addComponent } from '../../editing/components.ts'
import { emptyDesign } from '../../editing/emptyDesign.ts'
import { watchNewBacklog } from '../../editing/objectives.ts'
import { reaches } from '../../editing/reach.ts'
import { is, isProxy } from '../adapt/rule.ts'
import * as texts from '../importTexts.ts'
import { applyAccess } from './applyAccess.ts'
import { cacheOf, connectArrow, connectExportedCache } from './connectArrow.ts'
import { namesSender } from './guessKind.ts'
import { callOnWritesOnly, withPublishingAsWrites, withWritesPastCaches } from './guessRoutes.ts'
import { adapted, arrowName, type Box, cluesOf, type ImportNote, type Sketch, skipped, targetsOf } from './sketch.ts'

/** Requests per second, shared among the clients. The default capacities can serve it. */
const TOTAL_RATE = 50

/** A port at the end of a name, as in "PostgreSQL Port: 5432" or "API (:8080)". It is no part of an id. */
const PORT = /(?<=\S)[\s(,]*(?:\b(?:ports?|https?|grpc|tcp|udp) ?:? ?|:)\d{2,5}\)?$/i

/** The components are in the order of the boxes. */
export function buildDesign(sketch: Sketch): EditResult & { readonly notes: readonly ImportNote[] } {
  const notes = [
    ...sketch.notes,
    ...sketch.boxes.filter(isForeignCdn).map(({ name }) => adapted(name, texts.cdnCachesNothing)),
  ]
  if (!sketch.boxes.some(({ kind }) => kind === 'client')) return { why: texts.nothingToImport, notes }
  let design = withComponents(sketch)
  const idOf = (box: Box) => design.components[sketch.boxes.indexOf(box)]?.id ?? ''
  const arrows = sketch.boxes.flatMap((from) => targetsOf(sketch, from).map((to) => ({ from, to })))
  /** The services that a cache points to, each with that cache. */
  const fronted = new Map<Box, Box>()
  function addArrow({ from, to }: (typeof arrows)[number]): void {
    const origins = originsOf(sketch, from, to)
    const result =
      to.isExact && origins.length > 0
        ? connectExportedCache(design, idOf(from), idOf(to), origins.map(idOf))
        : connectArrow(design, from, idOf(from), idOf(to), origins.map(idOf))
    if ('why' in result) {
      notes.push(skipped(arrowName(from, to), result.why))
      return
    }
    const policies = nginxPolicies(from, to)
    if (policies) notes.push(adapted(arrowName(from, to), texts.nextServer))
    design = editConnection(watchNewBacklog(result.design, design), idOf(from), idOf(to), policies ?? {})
    for (const origin of to.isExact ? [] : origins)
      if (cacheOf(design, idOf(from), idOf(origin)) !== idOf(to))
        notes.push(skipped(`${arrowName(from, to)} → ${origin.name}`, texts.secondOrigin))
      else if (is('service', 'third-party')(origin)) fronted.set(origin, to)
  }
  // Caches come last, when it is known which of their caller's targets leads to a database. Redis may be a store too.
  const hasOrigins = (from: Box, to: Box) => originsOf(sketch, from, to).length > 0
  const rank = ({ from, to }: (typeof arrows)[number]) =>
    to.kind !== 'cache' ? 0 : hasOrigins(from, to) ? 1 : /cache/i.test(cluesOf(to)) ? 2 : 3
  const ranked = arrows.toSorted((a, b) => rank(a) - rank(b))
  // A change of routes may move a cache, so a caller whose caches have origins gets them once its routes are settled.
  const late = ranked.filter(
    ({ from, to }) => to.kind === 'cache' && targetsOf(sketch, from).some((one) => hasOrigins(from, one)),
  )
  for (const arrow of ranked) if (!late.includes(arrow)) addArrow(arrow)
  // A name suggests that only writes call a service, unless its arrows say that it is read.
  const isRead = ({ key, access = 'write' }: Box) =>
    access !== 'write' || sketch.boxes.some(({ origins }) => origins?.includes(key))
  const senders = sketch.boxes.filter(
    (box) => !box.isExact && box.kind === 'service' && namesSender(cluesOf(box)) && !isRead(box),
  )
  design = withPublishingAsWrites(design)
  for (const box of sketch.boxes) {
    const applied = box.access ? applyAccess(design, idOf(box), box.access) : design
    if (!applied) notes.push(skipped(box.name, texts.methodsNotApplied))
    design = applied ?? design
  }
  design = withWritesPastCaches(design, sketch.boxes.filter(({ access }) => access === 'read').map(idOf))
  design = senders.map(idOf).reduce(callOnWritesOnly, design)
  for (const arrow of late) addArrow(arrow)
  for (const [service, cache] of fronted) notes.push(adapted(cache.name, texts.cacheBeforeService(service.name)))
  design = withoutIdleBacklogs(design)
  notes.push(...unreachedNotes(design, sketch.boxes.filter(({ isStage }) => isStage).map(idOf)))
  for (const box of sketch.boxes)
    if (!box.isExact && lacksWorker(design, idOf(box)))
      notes.push({ kind: 'unconsumed', subject: box.name, why: texts.unconsumed })
  const counted = sketch.boxes.filter(({ replicas }) => replicas).map((box) => componentPlace(idOf(box)))
  return { ...checkEdit(markGuesses(design, (place, field) => field === 'replicas' && counted.includes(place))), notes }
}

/**
 * After an error or a timeout, nginx immediately tries the next server (`proxy_next_upstream`). The timeout and the
 * limit on attempts are guesses, which fit in a client's timeout.
 */
function nginxPolicies(from: Box, { replicas = 1 }: Box): Partial<Connection> | undefined {
  if (!from.isNginx || !isProxy(from) || replicas === 1) return undefined
  return { timeoutMs: 1000, retry: schema.retry.parse({ attempts: Math.min(replicas, 3), backoffMs: 0 }) }
}

function withComponents({ name, boxes }: Sketch): Design {
  const rate = Math.ceil(TOTAL_RATE / boxes.filter(({ kind }) => kind === 'client').length)
  const empty: Design = { ...emptyDesign(), ...(name && { name }), components: [] }
  return boxes.reduce((current, box) => {
    const { design, id } = addComponent(current, box.kind, box.id ?? box.name.replace(PORT, ''))
    return editComponent(design, id, { name: box.name, ...(box.kind === 'client' ? { rate } : settingsOf(box)) })
  }, empty)
}

/** A CDN that cached every read would hide its origin's faults, and other people's files do not say what it caches. */
const isForeignCdn = ({ kind, isExact }: Box): boolean => kind === 'cdn' && !isExact

function settingsOf(box: Box): Partial<Component> {
  const replicas = box.kind === 'third-party' ? 1 : (box.replicas ?? 1)
  return isForeignCdn(box) ? { replicas, ttlMs: 1, warm: false } : { replicas }
}

const hasTraffic = (design: Design, id: string): boolean =>
  clientsOf(design).some((client) => reaches(design, client.id, id, 'calls-and-messages'))

const lacksWorker = (design: Design, id: string): boolean =>
  kindOf(design, id) === 'queue' && hasTraffic(design, id) && !design.connections.some(({ from }) => from === id)

/** No run could test the backlog of a queue without traffic, so `weak-points` would fail on an objective that nobody wrote. */
function withoutIdleBacklogs(design: Design): Design {
  const busy = design.components.filter(({ id, kind }) => kind === 'queue' && hasTraffic(design, id))
  const objectives = design.objectives.filter(
    (objective) => objective.kind !== 'backlog' || busy.some(({ id }) => id === (objective.queue ?? id)),
  )
  return { ...design, objectives }
}

function unreachedNotes(design: Design, stages: readonly string[]): ImportNote[] {
  return design.components
    .filter(({ id }) => !hasTraffic(design, id))
    .map(({ id, name = id }) => ({
      kind: 'unreached',
      subject: name,
      why: stages.includes(id) ? texts.unreachedStage : texts.unreached,
    }))
}

function originsOf(sketch: Sketch, caller: Box, { origins = [] }: Box): Box[] {
  return sketch.boxes.filter((box) => origins.includes(box.key) && targetsOf(sketch, caller).includes(box))
}
