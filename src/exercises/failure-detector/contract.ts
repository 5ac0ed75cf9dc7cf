import { idsOf } from '../../pattern-parts/topologies.ts'
import type { HeartbeatTrace } from '../../patterns/heartbeat/protocol/trace.ts'
import type { Display, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

/** The picture drains each server's gauge from `since`, over the timeout in `patience`. */
function display({ input, display: { fields }, previous, handler, event, elapsed }: StepSummary): Display {
  const servers = idsOf(input.nodes, 'node')
  const dead = [...new Set(fields.dead as readonly string[])]
  const since = previous?.fields.since as readonly number[] | undefined
  const isHeard = (server: string) => handler === 'heartbeat' && event.from === server
  return {
    state: dead.length > 0 ? 'accusing' : 'trusting',
    fields: {
      dead,
      since: servers.map((server, index) => (isHeard(server) ? undefined : since?.[index]) ?? Math.round(elapsed)),
      patience: servers.map(() => Number(input.settings.timeout)),
    },
  }
}

export const contract = defineContract<HeartbeatTrace>()({
  role: 'watcher',
  others: ['node'],
  fields: {
    dead: {
      type: { listOf: 'node' },
      help: {
        en: 'The ids of the servers that the monitor considers dead, in any order.',
        fr: 'Les identifiants des serveurs que le moniteur considère comme morts, dans un ordre quelconque.',
      },
    },
  },
  settings: {
    timeout: {
      type: 'integer',
      help: {
        en: 'How long a server must be silent to be declared dead, in ms.',
        fr: 'La durée de silence au bout de laquelle un serveur est déclaré mort, en ms.',
      },
    },
  },
  receives: {
    heartbeat: {
      help: {
        en: 'A server reports that it is still running.',
        fr: 'Un serveur signale qu’il fonctionne toujours.',
      },
      fields: {},
    },
  },
  sends: {},
  timers: {
    silence: {
      en: 'The server `about` has been silent for the whole timeout.',
      fr: 'Le serveur `about` est resté silencieux pendant tout le timeout.',
    },
  },
  display,
})
