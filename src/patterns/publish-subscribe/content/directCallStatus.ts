// The status without a bus: a sign-up needs a response from every handler in turn.

import { explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling } from '../../../pattern-api/status.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { type Route, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { diagnoseRoute, isFatal, worstOf } from '../../../pattern-parts/status/trouble.ts'
import { mentionAll } from '../../../text/mentions.ts'
import type { PubSubSettings } from '../parameters.ts'
import { HANDLERS } from './topology.ts'

const IN_TURN = {
  en: 'Each sign-up waits for every handler in turn.',
  fr: 'Chaque inscription attend tous les services, l’un après l’autre.',
}

export function directCallStatus(present: Present, settings: PubSubSettings): Ruling {
  const routes = HANDLERS.map(
    (id): Route => ({
      from: 'users',
      stops: [{ id, workMs: settings.handleTime, workers: 1 }],
      perSecond: settings.requestRate * trafficOf(present),
      timeoutMs: settings.callTimeout,
      settings,
    }),
  )
  const troubles = routes.map((route) => diagnoseRoute(present, route))
  const fatal = troubles.find(isFatal)
  if (fatal?.symptom === 'tooSlow') return explain(fatal, IN_TURN)
  if (fatal) {
    const later = HANDLERS.slice(troubles.indexOf(fatal) + 1)
    const { en, fr } = mentionAll(later)
    const effect =
      later.length > 0
        ? { en: `every sign-up fails before it reaches ${en}`, fr: `chaque inscription échoue avant d’atteindre ${fr}` }
        : { en: 'every sign-up fails at its last step', fr: 'chaque inscription échoue à sa dernière étape' }
    return explain({ ...fatal, effect })
  }
  const trouble = worstOf(troubles)
  if (trouble) return explain(trouble, IN_TURN)
  const twice = {
    en: 'a handler processes some sign-ups twice',
    fr: 'un service traite certaines inscriptions deux fois',
  }
  const duplicates = findRepeats(
    present,
    HANDLERS.map((id) => ['users', id]),
    twice,
  )
  if (duplicates) return duplicates
  return say(
    'working',
    `@users calls its ${HANDLERS.length} handlers in turn, and they all respond.`,
    `@users appelle les ${HANDLERS.length} services l’un après l’autre, et tous répondent.`,
  )
}
