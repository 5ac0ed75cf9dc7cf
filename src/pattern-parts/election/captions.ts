// What the captions of every election algorithm share: a leader crashes, and a node times out.

import type { Caption } from '../../pattern-api/caption.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { withKey } from '../node/records.ts'

export interface Elector<T extends TraceTypes> {
  readonly state: string
  /** When the node last received a leader's message, restarted, or stopped being the leader, in µs. */
  readonly leaderSeenAt: number
  /** The timer that caused the node's latest step, or null if a message did. */
  readonly lastTimer: T['timer'] | null
  readonly lastSender: string
}

/** By node. */
export type Electors<T extends TraceTypes> = Readonly<Record<string, Elector<T>>>

const NEW_ELECTOR = { state: '', leaderSeenAt: 0, lastTimer: null, lastSender: '' }

export const electorOf = <T extends TraceTypes>(electors: Electors<T>, node: string): Elector<T> =>
  electors[node] ?? NEW_ELECTOR

/** `leaderMessages` lists the types of message that only a leader sends. */
export function electorsFold<T extends TraceTypes>(
  leaderMessages: readonly T['message']['type'][],
): TraceFold<Electors<T>, T> {
  function next(electors: Electors<T>, event: TraceEvent<T>): Electors<T> {
    const update = (node: string, changes: Partial<Elector<T>>) =>
      withKey(electors, node, { ...electorOf(electors, node), ...changes })
    switch (event.type) {
      case 'message.delivered': {
        const seen = leaderMessages.includes(event.message.type) && { leaderSeenAt: event.t }
        return update(event.to, { lastTimer: null, lastSender: event.from, ...seen })
      }
      case 'timer.fired':
        return update(event.node, { lastTimer: event.timer })
      case 'node.state': {
        const isReset = event.previous === 'crashed' || event.previous === 'leader'
        return update(event.node, { state: event.state, ...(isReset && { leaderSeenAt: event.t }) })
      }
      case 'node.crashed':
        return update(event.node, { state: 'crashed' })
      default:
        return electors
    }
  }
  return { start: {}, next }
}

/** Returns null unless the node was the only leader. */
export function leaderCrashCaption(node: string, before: Electors<TraceTypes>): Caption | null {
  const leaders = Object.keys(before).filter((id) => before[id]?.state === 'leader')
  if (leaders.length !== 1 || leaders[0] !== node) return null
  const says = {
    en: `The leader, @${node}, crashes. The cluster has no leader until it elects a new one.`,
    fr: `Le leader, @${node}, plante. Le cluster reste sans leader jusqu’à la prochaine élection.`,
  }
  return { node, says }
}

/** Several nodes often time out before one of them wins. The first one stands for them all. */
export const CAMPAIGN_SERIES = 'campaign'

/** `reaction` ends the sentence: "it starts an election." */
export function timeoutCaption(node: string, silenceUs: number, reaction: LocalizedText): Caption {
  const silence = formatDuration(silenceUs)
  const says = {
    en: `@${node} has not heard from a leader for ${silence.en}, so ${reaction.en}`,
    fr: `@${node} est sans nouvelles d’un leader depuis ${silence.fr} : ${reaction.fr}`,
  }
  return { node, says, series: CAMPAIGN_SERIES }
}
