// The nodes that run the protocol, what it guarantees, and a run in which that guarantee fails.
import { defineDraft, english } from '../../drafts/defineDraft.ts'
import { defineRole } from '../../pattern-api/role.ts'
import { inColumns } from '../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, safetyMonitor } from '../../sim/claim.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import { clientMachine, type Message, parameters, sequencerFields, sequencerMachine } from './protocol.ts'

interface Trace extends TraceTypes {
  readonly message: Message
}

/** The last ticket issued, and the id of the event that sent it. */
interface Issued {
  readonly number: number
  readonly eventId: number
}

// The monitor sees every event of the run (src/sim/trace.ts lists them), and returns what it must remember.
const monitor = safetyMonitor<Issued, Trace>({ number: 0, eventId: 0 }, (last, event, eventId, reportViolation) => {
  if (event.type !== 'message.sent' || event.message.type !== 'ticket') return last
  // The reported events are the evidence, which the page shows under “Why?”.
  if (event.message.number <= last.number) reportViolation(last.eventId, eventId)
  return { number: event.message.number, eventId }
})

export default defineDraft({
  id: 'starter-draft',
  title: english('Starter draft'),
  parameters,
  roles: {
    // Only a role with `client: true` receives `invoke`. A protocol without requests needs no such role.
    client: defineRole({ title: english('Client'), machine: clientMachine, client: true }),
    sequencer: defineRole({
      title: english('Sequencer'),
      machine: sequencerMachine,
      show: sequencerFields.show,
      // The inspector lists every shown field. These are also drawn under the node.
      labels: [{ field: 'last', title: english('last ticket') }],
    }),
  },
  // The ids of each role's nodes. A node is linked to those of the neighbouring columns, and can send only to them.
  topology: (settings) => inColumns(settings, { client: ['client'], sequencer: ['sequencer'] }),
  claim: {
    id: 'increasing-tickets',
    kind: 'safety',
    title: english('Increasing tickets'),
    sentence: english('Each ticket has a higher number than the one before it.'),
    failure: english('A ticket was issued with a number that had already been used.'),
    assumes: english('The sequencer syncs before it replies, and its disk keeps its data.'),
    // The same assumptions, for the random runs: which faults they may have, and which settings.
    // A narrower list would be ['drop', 'duplicate', 'delay', 'reorder', 'partition', 'crash', 'pause'].
    tolerates: ALL_BUT_DISK_LOSS,
    promised: ({ syncFirst }) => syncFirst,
    monitor: () => monitor,
  },
  situation: {
    id: 'forgotten-ticket',
    title: english('A forgotten ticket'),
    summary: english('The sequencer crashes before its counter is on disk, and starts again from 1.'),
    parameters: { syncFirst: false },
    // Others are 'disk lose sequencer at 2s' and 'partition client | sequencer at 2s'. docs/faults.md lists them all.
    interventions: ['crash sequencer at 3s', 'restart sequencer at 4s'],
    untilMs: 10_000,
  },
})
