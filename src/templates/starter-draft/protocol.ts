// A client requests tickets from a sequencer, which numbers them 1, 2, 3 and so on. Replace this with your protocol.
import { english } from '../../drafts/defineDraft.ts'
import type { SettingsOf } from '../../pattern-api/parameter.ts'
import { SYNC, type TimerFired, typedEffects, write } from '../../pattern-parts/node/effects.ts'
import { reducerMachine } from '../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../pattern-parts/node/shownFields.ts'
import { safeguard } from '../../pattern-parts/parameters.ts'
import type { Invoked, Received } from '../../sim/node.ts'

/** What users can change. A safeguard is on by default. For a quantity, use `number`, from the same file. */
export const parameters = [
  safeguard('syncFirst', {
    title: english('Sync before replying'),
    help: english('If off, a crash makes the sequencer forget the tickets that it has issued.'),
  }),
]
type Settings = SettingsOf<typeof parameters>

// The messages and the timers. Here `call` is the id of the client's operation.
type Request = { readonly type: 'request'; readonly call: number }
type Ticket = { readonly type: 'ticket'; readonly call: number; readonly number: number }
export type Message = Request | Ticket
type Timer = TimerFired<'timeout'>

// The last type is that of an operation's result.
const { send, startTimer, cancelTimer, complete } = typedEffects<Message, Timer, number>()

interface Client {
  readonly pending: readonly number[]
}

// A machine has a context, and one handler for each event that it receives. A handler changes nothing itself: it
// returns an object with the fields to `update`, and the `effects` to carry out, in order. A bare array is ignored.
export const clientMachine = reducerMachine<Client, Invoked | Received<Ticket> | Timer, Settings>({
  id: 'client',
  start: () => ({ pending: [] }),
  on: {
    // An operation begins, about once per second or when the user sends a request. It ends with `complete`.
    invoke: ({ pending }, { id: call }) => ({
      update: { pending: [...pending, call] },
      effects: [send('sequencer', { type: 'request', call }), startTimer(1000, 'timeout', call)],
    }),
    ticket: ({ pending }, { message: { call, number } }) => {
      if (!pending.includes(call)) return {}
      return {
        update: { pending: pending.filter((other) => other !== call) },
        effects: [cancelTimer('timeout', call), complete(call, 'ok', number)],
      }
    },
    timeout: ({ pending }, { about: call }) => ({
      update: { pending: pending.filter((other) => other !== call) },
      effects: [complete(call, 'unknown')],
    }),
  },
})

interface Sequencer {
  readonly settings: Settings
  readonly last: number
}

/** The part of the context that users see. */
export const sequencerFields = shownFields(({ last }: Sequencer) => ({ last }))

export const sequencerMachine = reducerMachine<Sequencer, Received<Request>, Settings>({
  id: 'sequencer',
  // This runs again after a restart, when only the disk is left. To begin with a timer or a message, add `onStart`,
  // which returns an array of effects, unlike a handler.
  start: ({ settings, disk }) => ({ settings, last: Number(disk.last ?? 0) }),
  on: {
    request: ({ settings, last }, { from, message: { call } }) => {
      const number = last + 1
      const save = write('last', number)
      const reply = send(from, { type: 'ticket', call, number })
      // A write survives a crash only once it has been synced.
      return { update: { last: number }, effects: settings.syncFirst ? [save, SYNC, reply] : [save, reply] }
    },
  },
})
