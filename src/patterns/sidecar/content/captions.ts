// Captions for a full volume, and for the order in which a pod's containers start and stop.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { NodeState, TraceEvent } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { SidecarSettings } from '../parameters.ts'
import { isTimeoutAt } from '../picture/history.ts'
import type { SidecarTrace } from '../protocol/trace.ts'

export function captions(settings: SidecarSettings): Captions {
  return combineCaptions(
    eventCaptions<SidecarTrace>((event) => volumeCaption(event, settings)),
    eventCaptions(callCaption),
    lifecycleCaptions(settings),
  )
}

function volumeCaption(event: TraceEvent<SidecarTrace>, { keepEveryLine }: SidecarSettings): Caption | null {
  if (event.type !== 'disk.failed' || event.node !== 'volume') return null
  return keepEveryLine
    ? { node: 'volume', once: 'full', says: ORDER_REJECTED }
    : { node: 'volume', once: 'full', says: LINE_DROPPED, explains: ['no-log-lost', 'logs-arrive'] }
}

function callCaption(event: TraceEvent<SidecarTrace>): Caption | null {
  if (isTimeoutAt('app', event)) return APP_TIMED_OUT
  if (isTimeoutAt('sidecar', event))
    return { node: 'sidecar', once: 'timeout', says: TIMED_OUT, explains: ['no-duplicate-order'] }
  if (event.type === 'message.dropped' && event.from === 'app' && event.to === 'sidecar') return CALL_LOST
  if (event.type !== 'message.sent') return null
  const { from: node, message } = event
  if (message.type === 'forbidden') return { node, says: FORBIDDEN }
  if (message.type !== 'request' || node !== 'sidecar') return null
  // The last digit of a call's attempt number is the sidecar's own attempt.
  const { attempt = 0 } = message
  return { node, ...(attempt % 10 === 1 ? FORWARDED : RETRIED) }
}

/** Null while the sidecar is not running. */
const sidecarState: TraceFold<string | null> = {
  start: null,
  next(state, event) {
    if (event.type === 'node.crashed' && event.node === 'sidecar') return null
    return event.type === 'node.state' && event.node === 'sidecar' ? event.state : state
  },
}

function lifecycleCaptions(settings: SidecarSettings): Captions {
  return captionsFromFold(sidecarState, (event, sidecar) => {
    if (event.type === 'intervention' && event.text.startsWith('crash pod ')) return { node: 'app', says: POD_CRASHED }
    if (event.type !== 'node.state') return null
    if (event.state === 'ready') return startCaption(event, settings, sidecar)
    return event.state === 'ended' && exitCaption(event, settings, sidecar === 'ended')
  })
}

function startCaption(
  { node, previous }: NodeState,
  { nativeSidecar, proxyStart }: SidecarSettings,
  sidecar: string | null,
): Caption | null {
  if (proxyStart === 0) return null
  if (node === 'sidecar' && previous === 'starting') return { node, says: nativeSidecar ? APP_MAY_START : SIDECAR_LATE }
  const isTooEarly = node === 'app' && !nativeSidecar && (sidecar === null || sidecar === 'starting')
  return isTooEarly ? { node, says: APP_TOO_EARLY, explains: ['requests-succeed'] } : null
}

function exitCaption(
  { node }: NodeState,
  { nativeSidecar }: SidecarSettings,
  hasSidecarExited: boolean,
): Caption | null {
  if (node === 'sidecar')
    return nativeSidecar
      ? { node, says: STOPPED_AFTER_APP }
      : { node, says: STOPPED_WITH_APP, explains: ['requests-succeed'] }
  const isLeftRunning = node === 'app' && !nativeSidecar && !hasSidecarExited
  return isLeftRunning ? { node, says: STILL_RUNNING, explains: ['job-completes'] } : null
}

const FORWARDED: Caption = {
  once: 'forwarded',
  says: {
    en: 'The app’s call leaves the pod through its sidecar.',
    fr: 'L’appel de l’application sort du pod par son sidecar.',
  },
}
const RETRIED: Caption = {
  once: 'retried',
  staysTrue: (_, event) => event.type !== 'operation.completed',
  says: {
    en: 'The call has failed, so the sidecar sends it again. The app is still waiting.',
    fr: 'L’appel a échoué, donc le sidecar le renvoie. L’application attend toujours.',
  },
}
const CALL_LOST: Caption = {
  once: 'lost',
  says: {
    en: 'The app’s only way out is its sidecar, so the call is lost. The app waits for its timeout.',
    fr: 'L’application ne peut sortir que par son sidecar : l’appel est perdu, et elle attend son timeout.',
  },
}
const APP_TIMED_OUT: Caption = {
  node: 'app',
  once: 'app timeout',
  says: {
    en: 'The app’s call times out without any response from its sidecar.',
    fr: 'L’appel de l’application expire sans aucune réponse de son sidecar.',
  },
}
const TIMED_OUT: LocalizedText = {
  en: 'The attempt has timed out. The proxy cannot tell whether the service has executed the order, so a retry may duplicate it.',
  fr: 'La tentative a expiré. Le proxy ignore si le service a exécuté la commande : une nouvelle tentative risque de la dupliquer.',
}
const POD_CRASHED: LocalizedText = {
  en: 'The pod crashes, so the app and its sidecar both go down and lose what they had in memory.',
  fr: 'Le pod plante : l’application et son sidecar tombent ensemble et perdent le contenu de leur mémoire.',
}
const ORDER_REJECTED: LocalizedText = {
  en: 'The shared volume is full. The app cannot write its log, so it rejects the order.',
  fr: 'Le volume partagé est plein. Faute de pouvoir écrire ses logs, l’application rejette la commande.',
}
const LINE_DROPPED: LocalizedText = {
  en: 'The shared volume is full, so the oldest log line is dropped before it has been shipped.',
  fr: 'Le volume partagé est plein : la ligne de log la plus ancienne est supprimée sans avoir été envoyée.',
}
const FORBIDDEN: LocalizedText = {
  en: 'This call bypassed the app’s sidecar and has no certificate, so it is rejected.',
  fr: 'Cet appel a contourné le sidecar de l’application et ne présente aucun certificat : il est rejeté.',
}
const APP_TOO_EARLY: LocalizedText = {
  en: 'The app starts without waiting for its sidecar, which cannot accept calls yet.',
  fr: 'L’application démarre sans attendre son sidecar, qui n’accepte pas encore les appels.',
}
const APP_MAY_START: LocalizedText = {
  en: 'The sidecar is ready, so the app can start and make its first calls.',
  fr: 'Le sidecar est prêt : l’application peut démarrer et lancer ses premiers appels.',
}
const SIDECAR_LATE: LocalizedText = {
  en: 'The sidecar is finally ready. Any call that the app made before now has failed.',
  fr: 'Le sidecar est enfin prêt. Jusqu’ici, l’application ne pouvait faire aboutir aucun appel.',
}
const STOPPED_AFTER_APP: LocalizedText = {
  en: 'The app has exited, so its sidecar is stopped and the pod terminates.',
  fr: 'L’application s’est terminée : son sidecar est arrêté à son tour, ce qui met fin au pod.',
}
const STOPPED_WITH_APP: LocalizedText = {
  en: 'The sidecar is stopped at the same time as the app, so any calls in progress fail.',
  fr: 'Le sidecar est arrêté en même temps que l’application, ce qui fait échouer les appels en cours.',
}
const STILL_RUNNING: LocalizedText = {
  en: 'The app has exited, but nothing stops its sidecar, so the pod keeps running.',
  fr: 'L’application s’est terminée, mais rien n’arrête son sidecar : le pod continue de tourner.',
}
