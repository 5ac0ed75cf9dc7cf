// The monitor of a server that never stops responding, and so sends more messages with every request that it has served.
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { type ProgramTrace, sending } from '../../raft-election/trace.ts'
import { requestKey } from './store.ts'

/** One from the sessions when the copy arrives, and one when its entry is applied. */
const RESPONSES_PER_COPY = 2

/** By `requestKey`. */
type Counts = PersistentMap<number>

interface Traffic {
  readonly copies: Counts
  /** By server, since it last restarted or changed state. It may then go through its log again. */
  readonly responses: Readonly<Record<string, Counts>>
}

const isResponse = sending('response')

const countOf = (client: string, id: number, counts: Counts = EMPTY) => lookUp(counts, requestKey(client, id)) ?? 0

const increment = (client: string, id: number, counts: Counts = EMPTY) =>
  put(counts, requestKey(client, id), countOf(client, id, counts) + 1)

const trafficFold: TraceFold<Traffic, ProgramTrace> = {
  start: { copies: EMPTY, responses: {} },
  next: (traffic, event) => {
    const { copies, responses } = traffic
    if (event.type === 'node.state') return { copies, responses: withoutKey(responses, event.node) }
    if (event.type === 'message.delivered' && event.message.type === 'request')
      return { copies: increment(event.from, event.message.id, copies), responses }
    if (!isResponse(event)) return traffic
    return {
      copies,
      responses: withKey(responses, event.from, increment(event.to, event.message.id, responses[event.from])),
    }
  },
}

export const limitsResponses = ruleMonitor(
  trafficFold,
  isResponse,
  ({ from, to, message }, { copies, responses }) =>
    countOf(to, message.id, responses[from]) < RESPONSES_PER_COPY * countOf(to, message.id, copies),
)
