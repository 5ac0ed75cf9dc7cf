// The storage holds the ticket count. With `fencing`, it saves the highest token that it has seen and rejects lower
// ones (Kleppmann, How to do distributed locking, 2016).
// It also counts the sales of each term separately (a G-counter; Shapiro et al. 2011), so the next leader can repair a
// total that a stale leader has overwritten.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import type { SplitBrainSettings } from '../parameters.ts'
import { BEFORE_FIRST_TOKEN, type Read, type ReadResult, type Write, type Written } from './messages.ts'
import { send } from './trace.ts'

export type Ledger = {
  /** The token of the last accepted request. With fencing, that is the highest one. */
  readonly token: number
  readonly sold: number
  /** Sales by term. A term is named by its node, token and starting count, since a token can be issued twice. */
  readonly by: Readonly<Record<string, number>>
}

interface Storage {
  readonly settings: SplitBrainSettings
  readonly ledger: Ledger
}

export const LEDGER_KEY = 'kept'

export const ledgerRecords = diskRecords<Ledger>((key) => key === LEDGER_KEY)

export const sumOf = ({ by }: Pick<Ledger, 'by'>) => Object.values(by).reduce((sum, own) => sum + own, 0)

/** After a disk loss, the leader's count can exceed the sales that the storage still knows of. */
const countForgotten = (ledger: Ledger) => Math.max(0, sumOf(ledger) - ledger.sold)

const save = (ledger: Ledger, to: string, response: ReadResult | Written): HandlerResult<Storage> => ({
  update: { ledger },
  effects: [ledgerRecords.write(LEDGER_KEY, ledger), SYNC, send(to, response)],
})

/** Wraps a handler, so that a request with a stale token is rejected. */
function withFencing<Request extends Received<Read | Write>>(
  handle: (ledger: Ledger, request: Request) => HandlerResult<Storage>,
) {
  return ({ settings, ledger }: Storage, request: Request): HandlerResult<Storage> => {
    const { from, message } = request
    if (!settings.fencing || message.token >= ledger.token) return handle(ledger, request)
    const { call, sold } = message.type === 'write' ? message : { call: null, sold: null }
    return { effects: [send(from, { type: 'refused', token: ledger.token, call, was: message.token, sold })] }
  }
}

export const storageMachine = reducerMachine<Storage, Received<Read | Write>, SplitBrainSettings>({
  id: 'storage',
  start: ({ disk, settings }) => ({
    settings,
    ledger: ledgerRecords.read(LEDGER_KEY, disk[LEDGER_KEY]) ?? { token: BEFORE_FIRST_TOKEN, sold: 0, by: {} },
  }),
  on: {
    read: withFencing<Received<Read>>((ledger, { from, message: { token } }) => {
      const sold = sumOf(ledger)
      return save({ ...ledger, token, sold }, from, { type: 'told', token, sold })
    }),
    write: withFencing<Received<Write>>((ledger, { from, message: { call, token, sold, own } }) => {
      const response = { type: 'written', call, token, sold } as const
      const term = `${from} ${token} ${sold - own}`
      // A later write from the same leader has overtaken this one, and already includes it.
      if (own <= (ledger.by[term] ?? 0)) return { effects: [send(from, response)] }
      return save({ token, sold, by: { ...ledger.by, [term]: own } }, from, response)
    }),
  },
  states: {
    whole: { guard: 'allCounted', when: ({ ledger }) => countForgotten(ledger) === 0 },
    diverged: { guard: 'salesForgotten', when: ({ ledger }) => countForgotten(ledger) > 0 },
  },
})

export const storageFields = shownFields(({ ledger }: Pick<Storage, 'ledger'>) => ({
  token: ledger.token,
  sold: ledger.sold,
  forgotten: countForgotten(ledger),
}))
