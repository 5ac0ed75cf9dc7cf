// The acceptor of "Paxos Made Simple". It applies one rule to every request, so it is a reducer.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import type { PaxosSettings } from '../parameters.ts'
import { type Accept, type LastAccepted, LEARNER, type Prepare } from './messages.ts'
import { send } from './trace.ts'

export type AcceptorState = { readonly promised: number } & LastAccepted
type Request = Received<Prepare | Accept>

interface Acceptor {
  readonly isPersistent: boolean
  readonly state: AcceptorState
}

export const BLANK: AcceptorState = { promised: 0, acceptedBallot: 0, acceptedValue: null }

export const acceptorFields = shownFields(({ state }: Acceptor) => state)

export const STATE_KEY = 'state'
export const stateRecord = diskRecords<AcceptorState>((key) => key === STATE_KEY)

/**
 * Rejects a ballot below the promised one (§2.2). Otherwise, the new state reaches the disk before the response leaves
 * (§2.5). Two details differ from the paper's summary of the phases:
 * - An Accept raises the promise too, because it also goes to acceptors that missed the Prepare. Without this, a late
 *   Accept for a lower ballot could overwrite the accepted proposal.
 * - A duplicate Prepare gets another promise instead of being ignored.
 */
function respond(
  { isPersistent, state: { promised } }: Acceptor,
  { from, message: { ballot } }: Request,
  accepted: LastAccepted,
  response: Effect,
): HandlerResult<Acceptor> {
  if (ballot < promised) return { effects: [send(from, { type: 'Nack', ballot, promised })] }
  const state = { ...accepted, promised: ballot }
  return {
    update: { state },
    effects: isPersistent ? [stateRecord.write(STATE_KEY, state), SYNC, response] : [response],
  }
}

export const acceptorMachine = reducerMachine<Acceptor, Request, PaxosSettings>({
  id: 'acceptor',
  start: ({ settings, disk }) => ({
    isPersistent: settings.persistAcceptor,
    state: stateRecord.read(STATE_KEY, disk[STATE_KEY]) ?? BLANK,
  }),
  on: {
    // Phase 1b (§2.2): promise, and report the last accepted proposal.
    Prepare: (context, request) => {
      const { promised: _, ...accepted } = context.state
      const promise = send(request.from, { type: 'Promise', ballot: request.message.ballot, ...accepted })
      return respond(context, request, accepted, promise)
    },
    // Phase 2b (§2.2): accept, and notify the learner too (§2.3).
    Accept: (context, request) => {
      const { ballot, value } = request.message
      const notification = send([request.from, LEARNER], { type: 'Accepted', ballot, value })
      return respond(context, request, { acceptedBallot: ballot, acceptedValue: value }, notification)
    },
  },
  states: {
    idle: { guard: 'noPromise', when: ({ state }) => state.promised === 0 },
    promised: { guard: 'promiseOnly', when: ({ state }) => state.promised > 0 && state.acceptedBallot === 0 },
    accepted: { guard: 'hasValue', when: ({ state }) => state.acceptedBallot > 0 },
  },
})
