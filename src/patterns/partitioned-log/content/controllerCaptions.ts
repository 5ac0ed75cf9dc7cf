// Captions for the controller's decisions: a broker's session expires, or a group rebalances.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LogSettings } from '../parameters.ts'
import { CONTROLLER, groupsOf } from '../protocol/config.ts'
import { clusterFields, groupFields, stableGenerationIn } from '../protocol/controller/fields.ts'
import { groupLetter } from './names.ts'

interface Sessions {
  /** When the controller last received a message from each broker (µs). */
  readonly lastSeenAt: Readonly<Record<string, number>>
  /** The brokers that it considers alive. */
  readonly alive: readonly string[]
}

const sessionsFold: TraceFold<Sessions> = {
  start: { lastSeenAt: {}, alive: [] },
  next(sessions, event) {
    if (event.type === 'message.delivered' && event.to === CONTROLLER)
      return { ...sessions, lastSeenAt: { ...sessions.lastSeenAt, [event.from]: event.t } }
    const { brokers } = clusterFields.changedBy(event)
    return brokers ? { ...sessions, alive: brokers } : sessions
  },
}

export function controllerCaptions(settings: LogSettings): Captions {
  const groups = groupsOf(settings)
  return captionsFromFold(sessionsFold, (event, before, after) => {
    if (event.type !== 'node.context' || event.node !== CONTROLLER) return null
    const fenced = before.alive.find((id) => !after.alive.includes(id))
    if (fenced !== undefined) return sessionExpired(fenced, event.t - (before.lastSeenAt[fenced] ?? 0))
    // The first generation is only the group's start.
    const group = groups.find((id) => (stableGenerationIn(groupFields.changedBy(event), id) ?? 0) > 1)
    return group === undefined ? null : rebalanced(group)
  })
}

function sessionExpired(broker: string, silenceUs: number): Caption {
  const { en, fr } = formatDuration(silenceUs)
  const says = {
    en: `@${broker} has sent no heartbeat for ${en}, so the controller considers it dead.`,
    fr: `Sans heartbeat de @${broker} depuis ${fr}, le contrôleur le considère comme en panne.`,
  }
  return { node: CONTROLLER, says }
}

function rebalanced(group: string): Caption {
  const says = {
    en: `The members of Group ${groupLetter(group)} have changed, so a rebalance reassigns its partitions.`,
    fr: `Les membres du groupe ${groupLetter(group)} ont changé : un rebalance réattribue ses partitions.`,
  }
  return { node: CONTROLLER, says }
}
