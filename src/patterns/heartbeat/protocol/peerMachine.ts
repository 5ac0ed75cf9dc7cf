// The statechart of the monitor's opinion of one server. The monitor runs an instance of it for each.
import { setup } from 'xstate'
import { instanceChart } from '../../../pattern-parts/node/instances.ts'

/** Times are in ms, on the monitor's monotonic clock. */
export interface Silence {
  /** When the current silence began. In SWIM it is when the suspicion began, or null if there is none. */
  readonly since: number | null
  readonly timeoutMs: number
  /** SWIM: the earliest period whose acks count, and whether one has arrived. */
  readonly round: number
  readonly hasAcked: boolean
}

export type PeerEvent =
  | { readonly type: 'heartbeat' | 'periodOver' }
  | { readonly type: 'check'; readonly elapsed: number }
  | { readonly type: 'ack'; readonly round: number }

const declareDead = { guard: 'timedOut', target: 'dead' } as const
const clear = { guard: 'recentPing', target: 'alive' } as const

export const peerMachine = setup({
  types: {} as { context: Silence; input: Silence; events: PeerEvent },
  guards: {
    timedOut: ({ context: { since, timeoutMs }, event }) =>
      event.type === 'check' && since !== null && event.elapsed - since >= timeoutMs,
    noAck: ({ context }) => !context.hasAcked,
    recentPing: ({ context, event }) => event.type === 'ack' && event.round >= context.round,
  },
}).createMachine({
  id: 'peer',
  context: ({ input }) => input,
  initial: 'alive',
  states: {
    alive: {
      on: {
        heartbeat: {},
        check: declareDead,
        ack: { guard: 'recentPing' },
        periodOver: { guard: 'noAck', target: 'suspected' },
      },
    },
    suspected: { on: { ack: clear, check: declareDead } },
    // Simplified: SWIM no longer pings a dead member, which has to rejoin.
    dead: { on: { heartbeat: 'alive', ack: clear } },
  },
})

export const peerChart = instanceChart(peerMachine)
