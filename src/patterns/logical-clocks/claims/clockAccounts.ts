// What went wrong in a violation of a clock condition: two events whose timestamps contradict their causal order.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { type ClockSettings, nodesOf } from '../parameters.ts'
import { formatTimestamp, isSmaller } from '../protocol/timestamps.ts'
import {
  breaksClockCondition,
  breaksConverse,
  type ClockEvent,
  eventName,
  findEarlier,
  happenedBefore,
  historyFold,
  type PairTest,
} from './history.ts'

type ClockViolation = Violation<ClockSettings>

/** An event, with the words for it. */
interface Named extends ClockEvent {
  readonly name: string
  readonly node: string
  readonly stamp: string
}

function nameEvent({ settings, variant }: ClockViolation, event: ClockEvent): Named {
  const node = required(nodesOf(settings)[event.lane])
  return { ...event, name: eventName(event), node, stamp: formatTimestamp(event.timestamp, variant) }
}

/** The two events in the order in which they were recorded, and the receipt through which the second knows of the first. */
function findPair(violation: ClockViolation, violates: PairTest) {
  const history = violation.fold(historyFold(violation.settings, violation.variant))
  const later = required(history.latest)
  const earlier = required(findEarlier(history, later, violates))
  const ownEvents = earlier.lane === later.lane ? [] : required(history.lanes[later.lane]).values()
  const receipt = ownEvents.find((event) => happenedBefore(earlier, event))
  return {
    earlier: nameEvent(violation, earlier),
    later: nameEvent(violation, later),
    receipt: receipt && nameEvent(violation, receipt),
  }
}

export function explainClockCondition(violation: ClockViolation): Account {
  const pair = findPair(violation, breaksClockCondition)
  const { earlier: a, later: b } = pair
  return accountOf(violation, pair, {
    en: `Event ${a.name} on @${a.node} happened before ${b.name} on @${b.node}, but its timestamp, ${a.stamp}, was not smaller than ${b.stamp}.`,
    fr: `L’événement ${a.name} de @${a.node} précède causalement ${b.name} sur @${b.node}, mais son estampille, ${a.stamp}, n’était pas inférieure à ${b.stamp}.`,
  })
}

export function explainFalseOrder(violation: ClockViolation): Account {
  const pair = findPair(violation, breaksConverse)
  const { earlier, later } = pair
  const [a, b] = isSmaller(later.timestamp, earlier.timestamp) ? [later, earlier] : [earlier, later]
  const truth = happenedBefore(b, a)
    ? { en: `${b.name} happened before ${a.name}`, fr: `${b.name} précède causalement ${a.name}` }
    : { en: 'the two events were concurrent', fr: 'les deux événements étaient concurrents' }
  return accountOf(violation, pair, {
    en: `Event ${a.name} on @${a.node} got a smaller timestamp than ${b.name} on @${b.node} (${a.stamp} < ${b.stamp}), although ${truth.en}.`,
    fr: `L’événement ${a.name} de @${a.node} a reçu une estampille inférieure à celle de ${b.name} sur @${b.node} (${a.stamp} < ${b.stamp}), alors que ${truth.fr}.`,
  })
}

const DISK_LOSS = {
  en: 'A logical clock must never go back, so it assumes that the disk keeps its value across a restart.',
  fr: 'Une horloge logique ne doit jamais reculer : elle suppose donc que le disque conserve sa valeur après un redémarrage.',
}

function accountOf(
  violation: ClockViolation,
  { earlier, later, receipt }: ReturnType<typeof findPair>,
  what: LocalizedText,
): Account {
  const stepOf = ({ id }: Named, says: LocalizedText): AccountStep => ({
    event: required(violation.all('disk.written').find(({ cause }) => cause === id)),
    says,
  })
  const stamped = (event: Named, rest = { en: '', fr: '' }) =>
    stepOf(event, {
      en: `@${event.node} gives event ${event.name} the timestamp ${event.stamp}${rest.en}.`,
      fr: `@${event.node} donne l’estampille ${event.stamp} à l’événement ${event.name}${rest.fr}.`,
    })
  const unaware = { en: `, without having heard of ${earlier.name}`, fr: `, sans rien savoir de ${earlier.name}` }
  const send = receipt?.send && nameEvent(violation, receipt.send)
  const link = receipt && send && { receipt, send }
  const merge =
    violation.settings.mergeOnReceive === false
      ? { en: '. It does not merge that timestamp', fr: '. Il ne fusionne pas cette estampille' }
      : { en: '', fr: '' }
  const received =
    link &&
    stepOf(link.receipt, {
      en: `@${later.node} learns of ${earlier.name} through a message stamped ${link.send.stamp}${merge.en}, and its own clock then reads ${link.receipt.stamp}.`,
      fr: `@${later.node} apprend l’existence de ${earlier.name} par un message estampillé ${link.send.stamp}${merge.fr}, et sa propre horloge indique alors ${link.receipt.stamp}.`,
    })
  const points = [earlier, later].map((event) => ({
    node: event.node,
    t: event.t,
    label: `${event.name} = ${event.stamp}`,
    isWrong: event === later,
  }))
  return {
    what,
    marks: points
      .toReversed()
      .slice(0, earlier.lane === later.lane ? 1 : 2)
      .map(({ t: _, ...mark }) => mark),
    steps: [
      stamped(earlier),
      ...(received ? [received] : []),
      stamped(later, happenedBefore(earlier, later) ? undefined : unaware),
    ],
    diagram: {
      kind: 'lanes',
      points,
      arrows: link
        ? [{ from: link.send.node, to: later.node, sentAt: link.send.t, arrivedAt: link.receipt.t, label: '' }]
        : [],
    },
    limit: hasDamagedDisk(violation) ? DISK_LOSS : undefined,
  }
}
