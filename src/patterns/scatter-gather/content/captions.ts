// Captions for the moments that determine a response's latency: the fan-out, a hedge or a retry, and the last part.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions } from '../../../pattern-parts/views/folds.ts'
import { aboutHeldRequest } from '../../../pattern-parts/views/heldRequest.ts'
import { isMissing, type TrackedRequest } from '../../../pattern-parts/views/trackedRequest.ts'
import { parseLine } from '../../../sim/interventions/syntax/parse.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { Outcome, TraceEvent } from '../../../sim/trace.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import { type RequestStats, requestStats } from '../picture/requestStats.ts'
import type { ScatterGatherTrace } from '../protocol/trace.ts'

export function captions(settings: ScatterGatherSettings, variant: string): Captions {
  const all = combineCaptions(requestCaptions(settings, variant), stragglerCaptions(settings))
  return aboutHeldRequest<ScatterGatherTrace>(all, settings, ({ call }) => call)
}

interface StragglerState {
  readonly stats: RequestStats
  /** The node that an intervention is slowing down, if any. */
  readonly slowed: string | null
}

function nextSlowed(slowed: string | null, event: TraceEvent<ScatterGatherTrace>): string | null {
  if (event.type === 'intervention.ended') return null
  const line = event.type === 'intervention' ? parseLine(event.text) : null
  return line?.ok && line.intervention.kind === 'slow' ? line.intervention.node : slowed
}

function stragglerFold(settings: ScatterGatherSettings): TraceFold<StragglerState, ScatterGatherTrace> {
  const { start, next } = requestStats(settings)
  return {
    start: { stats: start, slowed: null },
    next(before, event, id) {
      const stats = next(before.stats, event, id)
      const slowed = nextSlowed(before.slowed, event)
      return stats === before.stats && slowed === before.slowed ? before : { stats, slowed }
    },
  }
}

/** Points at the last empty slot, if its leaf has been slowed down. Otherwise the wait is too short to mention. */
function stragglerCaptions(settings: ScatterGatherSettings): Captions {
  return captionsFromFold(stragglerFold(settings), (event, before, { stats: { tracked }, slowed }) => {
    const isResult = event.type === 'message.delivered' && tracked !== before.stats.tracked
    const missing = isResult && tracked?.assembledAt === null ? tracked.parts.filter(isMissing) : []
    if (missing.length !== 1 || missing[0]?.sentTo.join() !== slowed) return null
    return {
      node: 'root',
      once: 'last slot',
      staysTrue: ({ stats }) => stats.tracked?.since === tracked?.since && stats.tracked?.assembledAt === null,
      says: { en: `The root is still waiting for @${slowed}.`, fr: `La racine attend encore @${slowed}.` },
    }
  })
}

function requestCaptions(settings: ScatterGatherSettings, variant: string): Captions {
  return captionsFromFold(requestStats(settings), (event, before, { tracked }) => {
    if (!tracked || tracked === before.tracked) return null
    if (event.type === 'operation.completed') return responseCaption(tracked, event.outcome, event.t)
    if (event.type !== 'message.sent' || event.message.type !== 'part') return null
    const { part, attempt } = event.message
    if (attempt > 1) return extraCallCaption(tracked, Number(part), event.to, event.t)
    return { node: 'root', once: 'scattered', says: describeFanOut(tracked.parts.length, variant) }
  })
}

function describeFanOut(count: number, variant: string): LocalizedText {
  const until = {
    all: { en: 'waits for them all', fr: 'les attend toutes' },
    quorum: { en: 'will respond once it has enough parts', fr: 'répondra dès qu’elle aura assez de parties' },
    hedged: { en: 'will hedge any call that is late', fr: 'doublera tout appel en retard' },
  }[variant]
  return {
    en: `The root calls ${count} leaves in parallel, and ${until?.en}.`,
    fr: `La racine appelle ${count} feuilles en parallèle, et ${until?.fr}.`,
  }
}

function extraCallCaption({ parts, since, lastErrorAt }: TrackedRequest, part: number, to: string, t: number): Caption {
  const first = parts[part - 1]?.sentTo.at(-2) ?? ''
  if (lastErrorAt === t)
    return {
      node: 'root',
      once: 'failed',
      says: {
        en: `@${first} has returned an error, so the root requests its part from @${to}.`,
        fr: `@${first} a renvoyé une erreur : la racine demande donc sa partie à @${to}.`,
      },
    }
  const late = formatDuration(t - since)
  return {
    node: 'root',
    once: 'late',
    says: {
      en: `@${first} has not responded after ${late.en}, so the root also requests its part from @${to}.`,
      fr: `@${first} n’a pas répondu après ${late.fr} : la racine demande aussi sa partie à @${to}.`,
    },
  }
}

function responseCaption(request: TrackedRequest, outcome: Outcome, t: number): Caption | null {
  if (outcome === 'unknown') return null
  return request.parts.some(isMissing) ? incompleteCaption(request, outcome, t) : slowestPartCaption(request, t)
}

function incompleteCaption({ parts, since }: TrackedRequest, outcome: Outcome, t: number): Caption {
  const arrived = parts.filter((part) => !isMissing(part)).length
  const after = formatDuration(t - since)
  if (outcome === 'fail' && arrived === 0)
    return {
      node: 'root',
      once: 'empty',
      says: {
        en: `No leaf has delivered its part, so the client receives an error after ${after.en}.`,
        fr: `Aucune feuille n’a fourni sa partie : le client reçoit une erreur après ${after.fr}.`,
      },
    }
  return {
    node: 'root',
    once: `${outcome} with gaps`,
    ...(outcome === 'fail' && { explains: ['answers-in-time'] }),
    says:
      outcome === 'fail'
        ? {
            en: `After ${after.en}, the root has ${arrived} of ${parts.length} parts. Partial results are not allowed, so the client receives an error.`,
            fr: `Après ${after.fr}, la racine a ${arrived} parties sur ${parts.length}. Les résultats partiels étant interdits, le client reçoit une erreur.`,
          }
        : {
            en: `After ${after.en}, the client receives a partial result with ${arrived} of ${parts.length} parts.`,
            fr: `Après ${after.fr}, le client reçoit un résultat partiel, avec ${arrived} parties sur ${parts.length}.`,
          },
  }
}

/** A leaf is reported as a straggler if the response took this many times longer than the other parts. */
const STRAGGLER_FACTOR = 3

function slowestPartCaption({ parts, since }: TrackedRequest, t: number): Caption | null {
  const after = formatDuration(t - since)
  const [last, before] = [...parts].sort((a, b) => Number(b.arrivedAt) - Number(a.arrivedAt))
  if (!last || !before || t - since < STRAGGLER_FACTOR * (Number(before.arrivedAt) - since)) return null
  const others = formatDuration(Number(before.arrivedAt) - since)
  const wasOvertaken = last.sentTo[0] !== last.responder
  return {
    node: 'root',
    once: wasOvertaken ? 'overtaken' : 'waited',
    says: wasOvertaken
      ? {
          en: `@${last.responder} responded before @${last.sentTo[0]}, so the response is complete after ${after.en}.`,
          fr: `@${last.responder} a devancé @${last.sentTo[0]} : la réponse est complète après ${after.fr}.`,
        }
      : {
          en: `The other parts arrived within ${others.en}, but waiting for @${last.responder} made the response take ${after.en}.`,
          fr: `Les autres parties sont arrivées en ${others.fr}, mais il a fallu attendre @${last.responder} : la réponse a pris ${after.fr}.`,
        },
  }
}
