// The status: whether a snapshot can finish, and what the faults have cost for good. A transfer succeeds as soon as it
// leaves its bank, so the requests say little.

import { describeDuplicates } from '../../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import { counted } from '../../../text/sentences.ts'
import type { SnapshotSettings } from '../parameters.ts'
import { snapshotOf } from '../protocol/messages.ts'
import type { SnapshotTrace } from '../protocol/trace.ts'

interface Losses {
  readonly money: number
  /** The transfers that the network has copied, so that losing one message need not lose the money. */
  readonly copied: SortedMap<true>
  /** When a message or a bank's memory was last lost (µs). */
  readonly latest: number
}

type Now = Present<Losses, SnapshotTrace>

const SNAPSHOTS = { en: 'snapshots', fr: 'demandes de snapshot' }
const NO_CLOCK = { en: 'a snapshot does not use any clock', fr: 'un snapshot n’utilise aucune horloge' }

const lossesFold: TraceFold<Losses, SnapshotTrace> = {
  start: { money: 0, copied: SortedMap.EMPTY, latest: -1 },
  next(losses, event) {
    if (event.type === 'node.crashed') return { ...losses, latest: event.t }
    if (event.type === 'message.duplicated' && event.message.type === 'Transfer')
      return { ...losses, copied: losses.copied.set(event.message.transfer, true) }
    if (event.type !== 'message.dropped') return losses
    const { message } = event
    if (message.type !== 'Transfer') return { ...losses, latest: event.t }
    return losses.copied.has(message.transfer) ? losses : { ...losses, money: losses.money + message.amount }
  },
}

export function statusRules(settings: SnapshotSettings, variant: string): StatusRules<Losses, SnapshotTrace> {
  const usesMarkers = variant === 'chandyLamport'
  return {
    fold: lossesFold,
    examines: [...STRAINS, 'traffic', 'reorder', 'duplicate'],
    absorbs: absorbing({ skew: NO_CLOCK, drift: NO_CLOCK }),
    // A transfer only fails for lack of money.
    kindOf: ({ operation }) => (operation.type === 'snapshot' ? SNAPSHOTS : null),
    findLoss,
    status: (present) =>
      findFault(present, usesMarkers) ?? findLastSnapshot(present, settings) ?? describeMethod(settings, usesMarkers),
  }
}

function findFault(present: Now, usesMarkers: boolean): Ruling | undefined {
  const banks = membersOf(present, 'bank')
  const obstacle = findPeerObstacle(present, banks, { en: 'banks', fr: 'banques' })
  const rule = usesMarkers
    ? { en: 'A snapshot needs a marker on every channel.', fr: 'Un snapshot exige un marqueur sur chaque canal.' }
    : { en: 'A snapshot needs every bank’s balance.', fr: 'Un snapshot exige le solde de chaque banque.' }
  if (obstacle) {
    const level = banks.some(present.isRunning) ? 'partly-down' : 'stopped'
    const effect = usesMarkers
      ? { en: 'no new snapshot can finish', fr: 'aucun nouveau snapshot n’aboutit' }
      : undefined
    return explain({ level, cause: obstacle, effect }, rule)
  }
  const strain = findStrain(present, banks)
  const oneLoss = {
    en: 'One lost message blocks a snapshot forever.',
    fr: 'Un seul message perdu bloque un snapshot pour toujours.',
  }
  if (strain) return explain({ level: 'degraded', cause: strain.clause }, strain.lossPercent > 0 ? oneLoss : rule)
  const [duplicates] = present.faults.duplicates
  if (duplicates) {
    const { en, fr } = describeDuplicates(duplicates)
    return say(
      'degraded',
      `${en}, and a duplicated transfer creates money.`,
      `${fr}, et un virement dupliqué crée de l’argent.`,
    )
  }
  if (present.faults.reorders.length > 0)
    return say(
      'degraded',
      'Messages may overtake each other, so a snapshot may miss a transfer or count it twice.',
      'Des messages peuvent se doubler, donc un snapshot risque d’oublier un virement ou de le compter deux fois.',
    )
  return undefined
}

/** The messages of a paused bank wait in its inbox, so nothing is known to be stuck while there is one. */
function findStuck({ folded, faults, flights, openRequests }: Now): LocalizedText | undefined {
  if (folded.latest < 0 || faults.paused.length > 0) return undefined
  const moving = new Set([...flights.values()].map(({ message }) => snapshotOf(message)))
  const { length } = openRequests().filter(
    ({ id, operation, invoked }) => operation.type === 'snapshot' && invoked <= folded.latest && !moving.has(id),
  )
  if (length === 0) return undefined
  return counted(
    length,
    ['# snapshot is stuck', '# snapshots are stuck'],
    ['# snapshot est bloqué', '# snapshots sont bloqués'],
  )
}

function findLoss(present: Now): LocalizedText | undefined {
  const { money } = present.folded
  const stuck = findStuck(present)
  if (money === 0) return stuck
  const { en, fr } = formatAmount(money)
  return joinClauses([stuck, { en: `${en} was lost in transit`, fr: `${fr} ont été perdus en route` }])
}

/** Without traffic, no snapshot follows the ones that are stuck, so a repair brings nothing back. */
function findLastSnapshot(present: Now, { requestRate }: SnapshotSettings): Status | undefined {
  if (requestRate > 0 || !findStuck(present)) return undefined
  return say(
    'partly-down',
    'Nothing is resent, so only a new snapshot can finish.',
    'Rien n’est renvoyé, donc seul un nouveau snapshot peut aboutir.',
  )
}

function describeMethod({ recordChannels, markerFirst }: SnapshotSettings, usesMarkers: boolean): Status {
  if (!usesMarkers)
    return say(
      'working',
      'Snapshots finish, but polling can miss a transfer or count it twice.',
      'Les snapshots aboutissent, mais l’interrogation peut oublier un virement ou le compter deux fois.',
    )
  if (!recordChannels)
    return say(
      'degraded',
      'Snapshots finish, but they record no channel, so they miss any money in transit.',
      'Les snapshots aboutissent, mais sans enregistrer les canaux, donc sans l’argent en transit.',
    )
  if (!markerFirst)
    return say(
      'degraded',
      'Snapshots finish, but the markers leave late, so a transfer may be counted twice.',
      'Les snapshots aboutissent, mais les marqueurs partent en retard\u00a0: un virement risque d’être compté deux fois.',
    )
  return say(
    'working',
    'Markers can cross every channel, so a snapshot can finish while transfers go on.',
    'Les marqueurs passent sur tous les canaux, donc un snapshot peut aboutir sans arrêter les virements.',
  )
}
