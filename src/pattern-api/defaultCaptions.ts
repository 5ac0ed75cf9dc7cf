// The captions that every pattern gets: faults and their ends, nodes that join or leave, and violated claims. A caption
// from the pattern at the same instant takes precedence, except that a crash never hides the damage to a disk.
import type { Claim } from '../sim/claim.ts'
import { parseLine } from '../sim/interventions/syntax/parse.ts'
import {
  describeFaultEnd,
  describeFaultStart,
  endingOf,
  hasCaption,
} from '../sim/interventions/wording/describeFault.ts'
import type { NodeSpec } from '../sim/model.ts'
import type { TraceEvent } from '../sim/trace.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { mention } from '../text/mentions.ts'
import { type Caption, type Captions, liftCaption } from './caption.ts'
import { describeViolation } from './describeViolation.ts'

interface CaptionState {
  readonly patternState: unknown
  /** The time of the pattern's last caption, in µs; -1 before the first. */
  readonly lastCaptionAt: number
  /** The `once` keys of the captions already emitted. A later caption with the same key is skipped. */
  readonly usedKeys: ReadonlySet<string>
  /** The last caption, if it is the pattern's. */
  readonly latest: Caption | undefined
  /** True once a later caption of its kind, with other words, has been skipped. */
  readonly isRepeated: boolean
  /** When each fault began, in µs. The key is the node id for a crash or pause, or else the text of an intervention. */
  readonly since: Readonly<Record<string, number>>
  /** The latest damage to a disk. */
  readonly damage: { readonly node: string; readonly t: number } | null
  /** The node that has just restarted, until it has shown its fields. */
  readonly restart: { readonly node: string; readonly t: number } | null
  /** The ids of crashed nodes. */
  readonly down: readonly string[]
  /** For each active fault, the sentence that will announce its end. Faults on the same thing have the same one. */
  readonly endings: readonly string[]
}

interface Subjects {
  readonly claims: readonly Claim[]
  readonly nodes: readonly NodeSpec[]
}

export function withDefaultCaptions(patternCaptions: Captions | undefined, subjects: Subjects): Captions<CaptionState> {
  const start: CaptionState = {
    patternState: patternCaptions?.start,
    lastCaptionAt: -1,
    usedKeys: new Set(),
    latest: undefined,
    isRepeated: false,
    since: {},
    damage: null,
    restart: null,
    down: [],
    endings: [],
  }
  const next: Captions<CaptionState>['next'] = (before, event, emit, id, emitRaw) => {
    const isPartOfDamage =
      event.type === 'node.crashed' && before.damage?.node === event.node && before.damage.t === event.t
    const damage =
      event.type === 'disk.lost' || event.type === 'disk.corrupted' ? { node: event.node, t: event.t } : before.damage
    const isPartOfRestart =
      event.type === 'node.context' && before.restart?.node === event.node && before.restart.t === event.t
    const restart = event.type === 'node.restarted' ? event : isPartOfRestart ? null : before.restart
    let { patternState: state, lastCaptionAt, usedKeys, latest, isRepeated, since, down, endings } = before
    if (patternCaptions) {
      state = patternCaptions.next(
        state,
        event,
        (caption) => {
          // A crash ends its node's operations, which the pattern would blame on a timeout.
          if (event.type === 'operation.completed' && down.includes(event.client)) return
          if (isPartOfDamage || (isPartOfRestart && !caption.isAboutRestart)) return
          emitRaw?.(caption)
          const { once, series, says } = caption
          const isSameSeries = series !== undefined && series === latest?.series
          if (isSameSeries || (once !== undefined && usedKeys.has(once))) {
            const isSameKind = isSameSeries || once === latest?.once
            isRepeated ||= isSameKind && event.t > lastCaptionAt && says.en !== latest?.says.en
            return
          }
          latest = caption
          isRepeated = false
          if (once !== undefined) usedKeys = new Set([...usedKeys, once])
          lastCaptionAt = event.t
          emit({ ...liftCaption(caption, ({ patternState }) => patternState), isRepeated: (later) => later.isRepeated })
        },
        id,
      )
    }
    const defaultCaption = defaultCaptionFor(event, before, subjects)
    if (defaultCaption && !isPartOfDamage && lastCaptionAt !== event.t) {
      latest = undefined
      emit(defaultCaption)
    }
    since = nextSince(since, event)
    down = nextDown(down, event)
    endings = nextEndings(endings, event)
    const isUnchanged =
      state === before.patternState &&
      lastCaptionAt === before.lastCaptionAt &&
      usedKeys === before.usedKeys &&
      latest === before.latest &&
      isRepeated === before.isRepeated &&
      since === before.since &&
      damage === before.damage &&
      restart === before.restart &&
      down === before.down &&
      endings === before.endings
    return isUnchanged
      ? before
      : { patternState: state, lastCaptionAt, usedKeys, latest, isRepeated, since, damage, restart, down, endings }
  }
  return { start, next }
}

function nextSince(since: CaptionState['since'], event: TraceEvent): CaptionState['since'] {
  switch (event.type) {
    case 'node.crashed':
    case 'node.paused':
      return { ...since, [event.node]: event.t }
    case 'intervention':
      return { ...since, [event.text]: event.t }
    default:
      return since
  }
}

function nextDown(down: CaptionState['down'], event: TraceEvent): CaptionState['down'] {
  if (event.type === 'node.crashed') return [...down, event.node]
  return event.type === 'node.restarted' ? down.filter((node) => node !== event.node) : down
}

function nextEndings(endings: CaptionState['endings'], event: TraceEvent): CaptionState['endings'] {
  if (event.type !== 'intervention' && event.type !== 'intervention.ended') return endings
  const parsed = parseLine(event.text)
  const ending = parsed.ok && hasCaption(parsed.intervention) ? endingOf(parsed.intervention) : undefined
  if (ending === undefined) return endings
  return event.type === 'intervention' ? [...endings, ending] : endings.toSpliced(endings.indexOf(ending), 1)
}

/** Faults that get no caption while their node is crashed. */
const NO_EFFECT_WHILE_DOWN = ['slow', 'slowCall', 'fail']

function defaultCaptionFor(event: TraceEvent, state: CaptionState, { claims, nodes }: Subjects): Caption | null {
  const { since, down, endings } = state
  const elapsedSince = (key: string) => formatDuration(event.t - (since[key] ?? event.t))
  switch (event.type) {
    case 'intervention':
    case 'intervention.ended': {
      const parsed = parseLine(event.text)
      if (!parsed.ok || !hasCaption(parsed.intervention)) return null
      const { intervention } = parsed
      if (
        'node' in intervention &&
        NO_EFFECT_WHILE_DOWN.includes(intervention.kind) &&
        down.includes(intervention.node)
      )
        return null
      const isStart = event.type === 'intervention'
      // Nothing is back to normal while another fault on it lasts.
      const ending = endingOf(intervention)
      if (!isStart && endings.filter((other) => other === ending).length > 1) return null
      const says = isStart
        ? describeFaultStart(intervention, nodes)
        : describeFaultEnd(intervention, elapsedSince(event.text))
      return says && { says: isStart ? says : withNodeStillDown(says, down.at(-1)) }
    }
    case 'claim.violated': {
      const claim = claims.find(({ id }) => id === event.claim)
      return claim ? { says: describeViolation(claim) } : null
    }
    case 'node.crashed':
    case 'node.restarted':
    case 'node.paused':
    case 'node.resumed':
    case 'node.joined':
    case 'node.away': {
      const { node } = event
      const says = describeLifecycleEvent(mention(node), event, elapsedSince(node))
      return says && { node, says }
    }
    default:
      return null
  }
}

/** Keeps the end of one fault from sounding as if all were well. */
function withNodeStillDown(says: LocalizedText, node: string | undefined): LocalizedText {
  if (node === undefined) return says
  return {
    en: `${says.en.slice(0, -1)}, but ${mention(node)} is still down.`,
    fr: `${says.fr.slice(0, -1)}, mais ${mention(node)} est toujours en panne.`,
  }
}

function describeLifecycleEvent(node: string, event: TraceEvent, elapsed: LocalizedText): LocalizedText | null {
  switch (event.type) {
    case 'node.crashed':
      // A kill has the caption of its intervention.
      if (event.reason === 'killed') return null
      if (event.reason === 'disk full')
        return {
          en: `${node} cannot write to its full disk, so it stops.`,
          fr: `${node} ne peut pas écrire sur son disque plein, et s’arrête.`,
        }
      return {
        en: `${node} crashes and loses everything that is not on disk.`,
        fr: `${node} plante et perd tout ce qui n’est pas sur disque.`,
      }
    case 'node.restarted':
      return { en: `${node} restarts after ${elapsed.en}.`, fr: `${node} redémarre au bout de ${elapsed.fr}.` }
    case 'node.paused':
      return {
        en: `${node} is paused, so it stops processing messages and timers.`,
        fr: `${node} est en pause et ne traite plus ni messages ni temporisateurs.`,
      }
    case 'node.resumed':
      return {
        en: `${node} resumes after ${elapsed.en}, unaware that it was paused.`,
        fr: `${node} reprend au bout de ${elapsed.fr}, sans avoir remarqué la pause.`,
      }
    case 'node.joined':
      return { en: `${node} joins the system.`, fr: `${node} rejoint le système.` }
    case 'node.away':
      // At time 0 the event means that the node is not a member yet, not that it has left.
      return event.t === 0 ? null : { en: `${node} leaves the system.`, fr: `${node} quitte le système.` }
    default:
      return null
  }
}
