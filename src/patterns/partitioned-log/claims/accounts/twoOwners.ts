// What went wrong when two consumers of a group both act as the owner of a partition.

import { messagesOfType, required } from '../../../../pattern-parts/accounts/events.ts'
import { type Milestone, timelineOf } from '../../../../pattern-parts/accounts/timeline.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { Account, Violation } from '../../../../sim/violation.ts'
import { formatDuration } from '../../../../text/durations.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { LogSettings } from '../../parameters.ts'
import { CONTROLLER } from '../../protocol/config.ts'
import type { LogTrace } from '../../protocol/trace.ts'
import { actsAsOwner } from '../ownership.ts'

type LogViolation = Violation<LogSettings, LogTrace>

export function explainTwoOwners(violation: LogViolation): Account {
  const assignment = required(messagesOfType(violation.cited('message.sent'), 'ASSIGNMENT')[0])
  const event = required(violation.cited('message.sent').at(-1))
  const { message } = event
  const [node, partitions] =
    message.type === 'ASSIGNMENT' ? [event.to, Object.keys(message.offsets)] : required(actsAsOwner(event))
  const partition = required(partitions.find((one) => one in assignment.message.offsets))
  const owner = assignment.to
  const { did, says } = describeAct(message.type, node, partition)
  const former = messagesOfType(violation.all('message.sent'), 'ASSIGNMENT').findLast(
    (one) => one.to === node && one.t < assignment.t && partition in one.message.offsets,
  )
  const label = `partition ${partition}`
  const earlier = [
    former && {
      event: former,
      label,
      says: {
        en: `@controller assigns partition ${partition} to @${node}.`,
        fr: `@controller attribue la partition ${partition} à @${node}.`,
      },
    },
    findSilence(violation, node, assignment.t),
    {
      event: assignment,
      label,
      says: {
        en: `After a rebalance, @controller assigns partition ${partition} to @${owner}.`,
        fr: `Après un rebalance, @controller attribue la partition ${partition} à @${owner}.`,
      },
    },
  ]
  const timeline = timelineOf(violation, earlier, {
    event,
    node,
    label: { en: 'not the owner', fr: 'partition d’un autre' },
    says,
  })
  return {
    what: {
      en: `@${node} ${did.en}, although it was now assigned to @${owner}.`,
      fr: `@${node} ${did.fr}, alors qu’elle était désormais attribuée à @${owner}.`,
    },
    ...timeline,
    marks: [...timeline.marks.slice(0, 1), { node: owner, label: { en: 'new owner', fr: 'nouveau titulaire' } }],
    limit: message.type === 'WRITE' || message.type === 'FETCH' ? ZOMBIE : undefined,
  }
}

/** The last message that the controller received from the consumer, if a whole session then passed without another. */
function findSilence({ all, settings }: LogViolation, node: string, until: number): Milestone | undefined {
  const renewals = messagesOfType(all('message.delivered'), 'HEARTBEAT', 'JOIN_GROUP')
  const event = renewals.findLast(({ from, t }) => from === node && t < until)
  if (!event || until - event.t <= settings.sessionTimeout * US_PER_MS) return undefined
  const timeout = formatDuration(settings.sessionTimeout * US_PER_MS)
  const says = {
    en: `From here on, @controller receives no heartbeat from @${node} for more than the session timeout of ${timeout.en}.`,
    fr: `À partir de là, @controller ne reçoit aucun heartbeat de @${node} pendant plus de ${timeout.fr}, soit le timeout de session.`,
  }
  return { event, node: CONTROLLER, label: { en: 'silence begins', fr: 'début du silence' }, says }
}

function describeAct(type: LogTrace['message']['type'], node: string, partition: string) {
  const unaware = {
    en: `@${node} still believes that it owns the partition, and`,
    fr: `@${node} croit toujours détenir la partition, et`,
  }
  switch (type) {
    case 'WRITE':
      return {
        did: {
          en: `processed records from partition ${partition}`,
          fr: `a traité des messages de la partition ${partition}`,
        },
        says: { en: `${unaware.en} writes a batch to @db.`, fr: `${unaware.fr} écrit un lot dans @db.` },
      }
    case 'FETCH':
      return {
        did: {
          en: `requested records from partition ${partition}`,
          fr: `a demandé des messages de la partition ${partition}`,
        },
        says: { en: `${unaware.en} requests its next records.`, fr: `${unaware.fr} en demande les messages suivants.` },
      }
    case 'ASSIGNMENT':
      return {
        did: { en: `was also given partition ${partition}`, fr: `a aussi reçu la partition ${partition}` },
        says: {
          en: `@controller gives it to @${node} too, under the same generation number.`,
          fr: `@controller l’attribue aussi à @${node}, sous le même numéro de génération.`,
        },
      }
    default:
      return {
        did: {
          en: `committed an offset in partition ${partition}`,
          fr: `a validé un offset de la partition ${partition}`,
        },
        says: {
          en: `@controller still accepts a commit from @${node}.`,
          fr: `@controller accepte encore un commit de @${node}.`,
        },
      }
  }
}

const ZOMBIE: LocalizedText = {
  en: 'A consumer that is paused or cut off cannot know that it has been replaced. Kafka only rejects its commits, so processing must be idempotent.',
  fr: 'Un consommateur suspendu ou isolé ne peut pas savoir qu’il a été remplacé. Kafka ne rejette que ses commits : le traitement doit donc être idempotent.',
}
