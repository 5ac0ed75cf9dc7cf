// A monitored server. It sends heartbeats or, in SWIM, responds to pings. A stuck server does no work, but its heartbeats
// continue if they come from a separate thread.

import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { between } from '../../../sim/random.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { type Ack, MONITOR, type Ping, type PingReq } from './messages.ts'
import { type BeatTimer, send, startTimer } from './trace.ts'

interface Server {
  readonly id: string
  readonly settings: HeartbeatSettings
  readonly isStuck: boolean
  /** The delay before the first heartbeat, or null in SWIM, which has no heartbeats. */
  readonly firstBeatMs: number | null
}

type ServerEvent = Received<Ping | PingReq | Ack> | BeatTimer | Signal<'getStuck'>

const isSilent = ({ isStuck, settings }: Server) => isStuck && settings.beatsAsItWorks

export const serverMachine = reducerMachine<Server, ServerEvent, HeartbeatSettings>({
  id: 'node',
  start: ({ id, settings, variant, restarted, random }) => {
    const { interval } = settings
    // Servers start out of phase, unless the run has no jitter. A restarted server sends a heartbeat immediately.
    const firstBeatMs = restarted ? 0 : settings.jitter === 0 ? interval : between(random, 1, interval)
    return { id, settings, isStuck: false, firstBeatMs: variant === 'swim' ? null : firstBeatMs }
  },
  onStart: ({ firstBeatMs }) => (firstBeatMs === null ? [] : [startTimer(firstBeatMs, 'beat')]),
  on: {
    beat: (server) => ({
      effects: isSilent(server)
        ? []
        : [send(MONITOR, { type: 'heartbeat' }), startTimer(server.settings.interval, 'beat')],
    }),
    getStuck: () => ({ update: { isStuck: true } }),
    ping: (server, { from, message }) => ({
      effects: isSilent(server) ? [] : [send(from, { type: 'ack', about: server.id, round: message.round })],
    }),
    pingReq: (server, { message: { about, round } }) => ({
      effects: isSilent(server) ? [] : [send(about, { type: 'ping', round })],
    }),
    // Relays the result of an indirect probe.
    ack: (server, { message }) => ({ effects: isSilent(server) ? [] : [send(MONITOR, message)] }),
  },
  states: {
    working: { guard: 'isWorking', when: ({ isStuck }) => !isStuck },
    stuck: { guard: 'isStuck', when: ({ isStuck }) => isStuck },
  },
})
