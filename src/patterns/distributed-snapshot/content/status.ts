// The status: whether a snapshot can finish, and what the faults have cost for good. A transfer succeeds as soon as it
// leaves its bank, so the requests say little.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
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
  return {
    fold: lossesFold,
    examines: [...STRAINS, 'traffic', 'skew', 'drift', 'reorder', 'duplicate'],
    status(present) {
      const usesMarkers = variant === 'chandyLamport'
      const status =
        findFault(present, usesMarkers) ?? findStuck(present, settings) ?? describeMethod(settings, usesMarkers)
      if (present.folded.money === 0) return status
      const { en, fr } = formatAmount(present.folded.money)
      return { ...status, says: { en: `${status.says.en} ${en} is lost.`, fr: `${status.says.fr} ${fr} sont perdus.` } }
    },
  }
}

function findFault(present: Now, usesMarkers: boolean): Status | undefined {
  const banks = membersOf(present, 'bank')
  const obstacle = findPeerObstacle(present, banks, { en: 'banks', fr: 'banques' })
  if (obstacle) {
    const status = banks.some(present.isRunning) ? 'partly-down' : 'stopped'
    return usesMarkers
      ? say(
          status,
          `${obstacle.en}, so no new snapshot can finish: it needs a marker on every channel.`,
          `${obstacle.fr}, donc aucun nouveau snapshot n’aboutit\u00a0: il faut un marqueur sur chaque canal.`,
        )
      : say(
          status,
          `${obstacle.en}, and a snapshot needs the balance of every bank.`,
          `${obstacle.fr}, et un snapshot a besoin du solde de chaque banque.`,
        )
  }
  const strain = findStrain(present, banks)
  if (strain?.lossPercent)
    return say(
      'degraded',
      `${strain.clause.en}, and one lost message blocks a snapshot forever.`,
      `${strain.clause.fr}, et un seul message perdu bloque un snapshot pour toujours.`,
    )
  if (present.faults.duplicates.length > 0)
    return say(
      'degraded',
      'Messages may arrive twice, and a duplicated transfer creates money.',
      'Des messages peuvent arriver deux fois, et un virement dupliqué crée de l’argent.',
    )
  if (present.faults.reorders.length > 0)
    return say(
      'degraded',
      'Messages may overtake each other, so a snapshot may miss a transfer or count it twice.',
      'Des messages peuvent se doubler, donc un snapshot risque d’oublier un virement ou de le compter deux fois.',
    )
  return (
    strain &&
    say(
      'degraded',
      `${strain.clause.en}, so snapshots can take longer.`,
      `${strain.clause.fr}, donc les snapshots peuvent prendre plus de temps.`,
    )
  )
}

function findStuck({ folded, flights, openRequests }: Now, { requestRate }: SnapshotSettings): Status | undefined {
  const moving = new Set([...flights.values()].map(({ message }) => snapshotOf(message)))
  const stuck = openRequests().filter(
    ({ id, operation, invoked }) => operation.type === 'snapshot' && invoked <= folded.latest && !moving.has(id),
  )
  if (stuck.length === 0) return undefined
  const { en, fr } = counted(
    stuck.length,
    ['# snapshot is', '# snapshots are'],
    ['# snapshot est bloqué', '# snapshots sont bloqués'],
  )
  // Without traffic, no snapshot follows the ones that are stuck, so a repair brings nothing back.
  return say(
    requestRate > 0 ? 'working' : 'partly-down',
    `${en} stuck for good, since nothing is resent. A new one can finish.`,
    `${fr} pour de bon, car rien n’est renvoyé. Un nouveau peut aboutir.`,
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
