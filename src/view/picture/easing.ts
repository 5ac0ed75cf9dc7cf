// Eases the changes between consecutive frames of a picture. A shape that has jumped glides to its new position, a new
// one fades in, and one that is gone fades out. Whatever follows the playhead stays exactly where the frame puts it.
// A thing is in one place at a time: once it is seen to arrive, the trail that stood for it is no longer shown.
import { easeCubicOut, easeExpIn } from 'd3-ease'
import type { Shape } from '../../drawing/canvas/canvas.ts'
import { addPoints, ORIGIN, type Point } from '../../drawing/canvas/geometry.ts'
import { bodyKeyOf, tokenKeyOf } from '../../drawing/canvas/token.ts'
import { createRoute, type Route } from '../../drawing/links/route.ts'
import { findArrivals } from './arrivals.ts'

const EASE_MS = 200
/** A long way takes longer, by this many ms per px, so that the eye can follow. */
const MS_PER_PX = 0.7
const MAX_GLIDE_MS = 480

/** How far a shape was from its target when it began to glide. */
interface Glide {
  /** Its way, relative to its target. */
  readonly offsets: Route
  readonly turn: number
  readonly scale: number
  readonly startMs: number
  readonly durationMs: number
  /** True on the way from a link to its place. */
  readonly isLanding: boolean
}

interface Tracked {
  readonly target: Shape
  readonly shown: Shape
  readonly glide: Glide | null
  readonly appearedMs: number
  readonly vanishedMs?: number
}

/**
 * Returns a function that gives the shapes to paint at a wall-clock time. If `eases` is false, as for a paused or
 * exported image, they are exactly the frame's own.
 */
export function createEasing(): (shapes: readonly Shape[], nowMs: number, eases: boolean) => readonly Shape[] {
  let tracked = new Map<string, Tracked>()
  /** The heads of the trails that their own token has replaced. */
  let overtaken = new Set<string>()

  return (shapes, nowMs, eases) => {
    const before = tracked
    const startsAfresh = !eases || before.size === 0
    tracked = new Map()
    if (startsAfresh) {
      for (const shape of shapes) tracked.set(shape.key, settle(shape))
      return shapes
    }
    const heads = shapes.filter(({ echo }) => echo)
    overtaken = new Set(heads.map(({ key }) => key).filter((key) => overtaken.has(key)))
    const running = heads.filter(({ key }) => !overtaken.has(key))
    const arrivals = findArrivals(running, shapes)
    for (const shape of shapes) {
      const way = arrivals.size > 0 ? arrivals.get(tokenKeyOf(shape))?.way : undefined
      const old = before.get(shape.key)
      const isNew = old === undefined || old.vanishedMs !== undefined
      tracked.set(shape.key, way && isNew ? enter(shape, way, nowMs) : follow(old, shape, nowMs, way))
    }
    for (const [token, arrival] of arrivals)
      if (isMoving(tracked.get(bodyKeyOf(token)))) for (const key of arrival.heads) overtaken.add(key)
    for (const old of before.values()) {
      const fading = tracked.has(old.target.key) ? null : fadeOut(old, nowMs)
      if (fading) tracked.set(old.target.key, fading)
    }
    const eased: Shape[] = []
    for (const { shown } of tracked.values()) {
      const body = shown.tailOf === undefined ? shown.key : bodyKeyOf(shown.tailOf)
      if (overtaken.has(body)) continue
      eased.push(shown.tailOf === undefined ? shown : fadeTail(shown, tracked.get(body)?.glide ?? null, nowMs))
    }
    const landing = [...tracked].filter(([, { glide, vanishedMs }]) => glide?.isLanding && vanishedMs === undefined)
    return landing.length > 0 ? passBehind(eased, new Set(landing.map(([key]) => key))) : eased
  }
}

/** A token that is landing passes behind the others, or it would seem to overwrite them. `landing` has the keys of its shapes. */
function passBehind(shapes: readonly Shape[], landing: ReadonlySet<string>): Shape[] {
  const isLanding = (shape: Shape) =>
    shape.layer !== 'link' && landing.has(shape.key) && landing.has(bodyKeyOf(tokenKeyOf(shape)))
  const behind = shapes.filter(isLanding).map((shape): Shape => ({ ...shape, layer: 'box' }))
  return [...shapes.filter((shape) => !isLanding(shape)), ...behind]
}

function settle(shape: Shape): Tracked {
  return { target: shape, shown: shape, glide: null, appearedMs: Number.NEGATIVE_INFINITY }
}

/** A token that has been at rest all along is not the one that its trail brings, which is then a second copy. */
function isMoving(token: Tracked | undefined): boolean {
  return token !== undefined && (token.glide !== null || token.target.track !== undefined)
}

/** A tail appears as its token catches up with it. */
function fadeTail(tail: Shape, glide: Glide | null, nowMs: number): Shape {
  if (!glide) return tail
  return { ...tail, opacity: (tail.opacity ?? 1) * easeExpIn(progressOf(glide.startMs, glide.durationMs, nowMs)) }
}

/** A new token sets off from the head of its trail, instead of fading in. */
function enter(target: Shape, [start = ORIGIN, ...way]: readonly Point[], nowMs: number): Tracked {
  const shown = { ...target, ...addPoints(target, start) }
  return { ...settle(target), shown, glide: startGlide(shown, target, nowMs, way, true) }
}

function follow(old: Tracked | undefined, target: Shape, nowMs: number, way: readonly Point[] = []): Tracked {
  if (old && old.shown === old.target && !hasJumped(old.target, target)) return settle(target)
  const appearedMs = old?.appearedMs ?? (target.track === undefined ? nowMs : Number.NEGATIVE_INFINITY)
  const isLanding =
    target.track === undefined && (way.length > 0 || old?.target.track !== undefined || !!old?.glide?.isLanding)
  const glide =
    old && hasJumped(old.target, target) ? startGlide(old.shown, target, nowMs, way, isLanding) : (old?.glide ?? null)
  const rest = glide ? 1 - progressOf(glide.startMs, glide.durationMs, nowMs) : 0
  const presence = progressOf(appearedMs, EASE_MS, nowMs)
  if (rest === 0 && presence === 1) return { target, shown: target, glide: null, appearedMs }
  const shown = {
    ...target,
    ...addPoints(target, glide?.offsets.pointAt(1 - rest) ?? ORIGIN),
    turn: (target.turn ?? 0) + rest * (glide?.turn ?? 0),
    scale: (target.scale ?? 1) + rest * (glide?.scale ?? 0),
    opacity: (target.opacity ?? 1) * presence,
  }
  return { target, shown, glide, appearedMs }
}

function hasJumped(before: Shape, after: Shape): boolean {
  if (before.track !== after.track) return true
  return after.track === undefined && (before.x !== after.x || before.y !== after.y || before.turn !== after.turn)
}

function startGlide(from: Shape, to: Shape, startMs: number, way: readonly Point[], isLanding: boolean): Glide {
  const offsets = createRoute([{ x: from.x - to.x, y: from.y - to.y }, ...way, ORIGIN])
  return {
    offsets,
    turn: (from.turn ?? 0) - (to.turn ?? 0),
    scale: (from.scale ?? 1) - (to.scale ?? 1),
    startMs,
    isLanding,
    durationMs: Math.min(MAX_GLIDE_MS, EASE_MS + MS_PER_PX * offsets.length),
  }
}

function fadeOut(old: Tracked, nowMs: number): Tracked | null {
  const { target, shown, vanishedMs = nowMs } = old
  const presence = 1 - progressOf(vanishedMs, EASE_MS, nowMs)
  // A tail would stay behind, and seem to belong to whatever its token has become.
  if (presence === 0 || target.tailOf !== undefined || target.echo) return null
  const opacity = Math.min(shown.opacity ?? 1, (target.opacity ?? 1) * presence)
  return { ...old, shown: { ...shown, opacity }, vanishedMs }
}

function progressOf(startMs: number, durationMs: number, nowMs: number): number {
  return easeCubicOut(Math.min(1, (nowMs - startMs) / durationMs))
}
