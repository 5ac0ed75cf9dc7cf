// The status: whether the service can be reached, and whether a znode that its client cannot delete blocks the queue.

import { counting, explain, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing, ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { roundTripMs } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { combineFolds, sinceLatestAction } from '../../../pattern-parts/status/statusFolds.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { LockSettings } from '../parameters.ts'
import { clientFields, isHolding, isSessionOf } from '../protocol/client.ts'
import { serviceFields, type Znode } from '../protocol/service.ts'
import { CLIENTS, type LockTrace, SERVICE } from '../protocol/trace.ts'
import { handoversFold } from './handovers.ts'

const NOUN = { en: 'clients', fr: 'clients' }

/** The clients whose connection has gone silent. They only notice when it times out. */
const silencedFold: TraceFold<readonly string[], LockTrace> = {
  start: [],
  next(clients, event) {
    if (event.type === 'node.crashed' && event.node === SERVICE) return CLIENTS
    if (event.type === 'node.state' && event.state === 'connecting') return clients.filter((id) => id !== event.node)
    if (event.type === 'message.delivered' && event.message.type === 'Connected')
      return clients.filter((id) => id !== event.to)
    if (event.type !== 'message.dropped' || !('index' in event.message)) return clients
    return [...new Set([...clients, event.from === SERVICE ? event.to : event.from])]
  },
}

const fold = combineFolds({ silenced: silencedFold, handovers: sinceLatestAction(handoversFold) })

type Now = Present<typeof fold.start, LockTrace>

export function statusRules(settings: LockSettings): StatusRules<typeof fold.start, LockTrace> {
  return {
    fold,
    examines: STRAINS,
    absorbs: absorbing({
      duplicate: {
        en: 'a connection numbers its messages, and ignores a copy',
        fr: 'une connexion numérote ses messages, et ignore les copies',
      },
      skew: ONLY_TIMEOUTS,
      drift: ONLY_TIMEOUTS,
    }),
    // The service never turns a request down. Only its own client does, if it is busy or is told to release the lock.
    markOf: ({ completed }) => (completed.outcome === 'fail' ? 'refused' : undefined),
    // A request for the lock takes as long as the queue, whatever the faults.
    kindOf: () => null,
    status: (present) => findStop(present, settings) ?? findDelay(present, settings) ?? withMovingQueue(present),
  }
}

const znodesOf = ({ nodes }: Now) => serviceFields.of(nodes[SERVICE]).znodes ?? []

/** Says why the process that created the znode cannot delete it, if so. */
function findAbsence(present: Now, { client, guid }: Znode): LocalizedText | undefined {
  if (!present.canSend(client, SERVICE)) return describeOut(present, client)
  if (isSessionOf(guid, clientFields.of(present.nodes[client]).session ?? '')) return undefined
  return { en: `@${client} has restarted`, fr: `@${client} a redémarré` }
}

/** Beyond a third of the timeout, each connection ends before its first reply. Beyond two thirds, the session may expire. */
function keepsReconnecting(present: Now, client: string, { latency, sessionTimeout }: LockSettings): boolean {
  const thirds = (3 * roundTripMs(present, latency, client, SERVICE)) / sessionTimeout
  const sent = [...present.flights.values()].filter(({ from }) => from === client)
  const isDeleting = sent.some(({ message }) => message.type === 'Delete')
  const isCycling = ['connecting', 'listing'].includes(present.nodes[client]?.state ?? '')
  return thirds > 1 && thirds < 2 && isCycling && !isDeleting && present.faults.drops.length === 0
}

/** A new request goes behind every znode, so any one that stays for ever stops them all. */
function findStop(present: Now, settings: LockSettings): Status | undefined {
  const { nodes, flights, canSend, canTalk } = present
  if (!CLIENTS.some((client) => canTalk(client, SERVICE))) {
    const { en, fr } = describeOut(present, SERVICE)
    return say(
      'stopped',
      `${en}, so no client can take or release the lock.`,
      `${fr}, donc aucun client ne peut prendre ni libérer le verrou.`,
    )
  }
  for (const znode of znodesOf(present)) {
    const { client, owner } = znode
    const absence = findAbsence(present, znode)
    if (absence && owner === null)
      return say(
        'stopped',
        `${absence.en}, and its znode is not ephemeral, so it stays and blocks the queue.`,
        `${absence.fr}, et son znode n’est pas éphémère\u00a0: il reste en place et bloque la file.`,
      )
    if (absence || isHolding(nodes[client]?.state) || nodes[client]?.state === 'releasing') continue
    const isDeaf = !canSend(SERVICE, client)
    const [en, fr] = isDeaf
      ? ['gets no replies', 'ne reçoit aucune réponse']
      : ['keeps reconnecting', 'se reconnecte sans cesse']
    if (isDeaf || keepsReconnecting(present, client, settings))
      return say(
        'stopped',
        `@${client} ${en}, but its messages keep its session alive, so its znode blocks the queue.`,
        `@${client} ${fr}, mais ses messages maintiennent sa session\u00a0: son znode bloque la file.`,
      )
  }
  const [first] = znodesOf(present)
  if (settings.recheck || !first || nodes[first.client]?.state !== 'waiting' || findAbsence(present, first))
    return undefined
  const isNotified = [...flights.values()].some(
    ({ to, message }) => to === first.client && message.type === 'WatchEvent',
  )
  if (isNotified || present.folded.silenced.includes(first.client)) return undefined
  // A client that reconnects lists the queue again.
  return say(
    findStrain(present, [SERVICE, first.client]) ? null : 'stopped',
    `@${first.client} is first in the queue, but still waits for a notification about a znode that is gone.`,
    `@${first.client} est en tête de file, mais attend encore une notification sur un znode qui a disparu.`,
  )
}

function findDelay(present: Now, settings: LockSettings): Ruling | undefined {
  const { nodes, folded, canTalk, isRunning } = present
  const strain = findStrain(present, [SERVICE, ...CLIENTS])
  const level = strain ? null : 'degraded'
  const holders = CLIENTS.filter((client) => isHolding(nodes[client]?.state))
  if (holders.length > 1)
    return say(
      level,
      `${holders.length} clients believe that they hold the lock, because an expired session has gone unnoticed.`,
      `${holders.length} clients croient détenir le verrou, car l’expiration d’une session est passée inaperçue.`,
    )
  const [absence] = znodesOf(present).flatMap((znode) => findAbsence(present, znode) ?? [])
  const timeout = formatMs(settings.sessionTimeout)
  if (absence)
    return say(
      level,
      `${absence.en}. Its znode holds up those behind it until its session expires, after ${timeout.en} of silence.`,
      `${absence.fr}. Son znode retient les suivants jusqu’à l’expiration de sa session, après ${timeout.fr} de silence.`,
    )
  const missing = CLIENTS.filter((client) => !canTalk(client, SERVICE))
  const out = missing.length > 0 && describeMissing(present, missing, CLIENTS.length, NOUN)
  if (strain?.lossPercent === 0 && folded.handovers.latestDuration > 0) {
    const { en, fr } = formatDuration(Number(folded.handovers.latestDuration.toPrecision(2)))
    const mechanism = {
      en: `The lock last took ${en} to change hands.`,
      fr: `Le dernier passage du verrou a pris ${fr}.`,
    }
    return counting(describeStrain(strain, out), mechanism)
  }
  const offline = CLIENTS.filter(
    (id) => isRunning(id) && (folded.silenced.includes(id) || nodes[id]?.state === 'connecting'),
  )
  if (strain?.lossPercent && !out && offline.length > 0) {
    const effect = counted(
      offline.length,
      ['# client is stalled until it reconnects', '# clients are stalled until they reconnect'],
      ['# client est bloqué jusqu’à sa reconnexion', '# clients sont bloqués jusqu’à leur reconnexion'],
    )
    return explain({ level: null, cause: strain.clause, effect })
  }
  if (strain) {
    const rule =
      strain.lossPercent > 0
        ? {
            en: 'One loss stalls a client until it reconnects.',
            fr: 'Une seule perte bloque un client jusqu’à sa reconnexion.',
          }
        : { en: 'Each handover waits for several messages.', fr: 'Chaque passage du verrou attend plusieurs messages.' }
    return counting(describeStrain(strain, out), rule)
  }
  // A client whose requests still arrive may create a znode that it never hears of.
  const mayBlock = missing.some((client) => present.canSend(client, SERVICE))
  if (missing.some((client) => nodes[client]?.status !== 'crashed') && out)
    return say(
      mayBlock ? null : 'partly-down',
      `${out.en}, so only the others can take the lock.`,
      `${out.fr}, donc seuls les autres peuvent prendre le verrou.`,
    )
  if (offline.length === 0) return undefined
  const { en, fr } = counted(offline.length, ['# client has', '# clients have'], ['# client doit', '# clients doivent'])
  return say(
    'degraded',
    `@zk is running, but ${en} yet to connect to it.`,
    `@zk est en marche, mais ${fr} encore s’y connecter.`,
  )
}

function withMovingQueue(present: Now): Status {
  const down = CLIENTS.filter((client) => !present.isRunning(client))
  if (down.length > 0) {
    const { en, fr } = describeMissing(present, down, CLIENTS.length, NOUN)
    return say(
      'working',
      `${en}, but no znode is left behind, so the others can take the lock.`,
      `${fr}, mais aucun znode abandonné n’empêche les autres de prendre le verrou.`,
    )
  }
  const { length } = znodesOf(present)
  if (length === 0)
    return say('working', 'The lock is free, and its queue is empty.', 'Le verrou est libre, et sa file est vide.')
  const { en, fr } = counted(length, ['# znode', '# znodes'], ['# znode', '# znodes'])
  return say(
    'working',
    `The clients get the lock in the order of the queue, which has ${en}.`,
    `Les clients obtiennent le verrou dans l’ordre de la file, qui compte ${fr}.`,
  )
}
