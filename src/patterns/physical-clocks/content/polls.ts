// What the status remembers besides the readings: jumps that no reading shows yet, and polls that led to no sample.
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { clientFields } from '../protocol/client.ts'
import { SERVER } from '../protocol/trace.ts'

/** The node whose clock has jumped since its last reading. */
export const jumpFold: TraceFold<string | null> = {
  start: null,
  next(jumped, event) {
    const [kind, node = null] = event.type === 'intervention' ? event.text.split(' ') : []
    if (kind === 'skew') return node === SERVER ? jumped : node
    return event.type === 'node.context' && event.node === jumped ? null : jumped
  },
}

interface Polls {
  /** By client, since its last sample. */
  readonly unanswered: Readonly<Record<string, number>>
  /** True once one of these polls has led to a sample. */
  readonly hasSample: boolean
}

export const pollsFold: TraceFold<Polls> = {
  start: { unanswered: {}, hasSample: false },
  next(polls, event) {
    const { unanswered } = polls
    if (event.type === 'message.sent' && event.to === SERVER)
      return { ...polls, unanswered: withKey(unanswered, event.from, (unanswered[event.from] ?? 0) + 1) }
    if (event.type !== 'node.context' || !clientFields.changedBy(event).t1 || !unanswered[event.node]) return polls
    return { unanswered: withKey(unanswered, event.node, 0), hasSample: true }
  },
}
