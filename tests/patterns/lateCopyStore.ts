// A draft with a classic bug: its store applies each write that it receives, so a late copy undoes a newer write.
import { defineDraft, english } from '../../src/drafts/defineDraft.ts'
import { defineRole } from '../../src/pattern-api/role.ts'
import { complete, SYNC, send, write } from '../../src/pattern-parts/node/effects.ts'
import { reducerMachine } from '../../src/pattern-parts/node/reducerMachine.ts'
import { number } from '../../src/pattern-parts/parameters.ts'
import { inColumns } from '../../src/pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS } from '../../src/sim/claim.ts'
import { noStaleReads } from '../../src/sim/history/staleReads.ts'
import type { Invoked, Received } from '../../src/sim/node.ts'
import { pick } from '../../src/sim/random.ts'
import type { Untyped } from '../../src/sim/trace.ts'

type Request = { readonly type: 'put' | 'get'; readonly call: number }
type Reply = { readonly type: 'reply'; readonly call: number; readonly value: number }

const client = reducerMachine<{ readonly pending: readonly number[] }, Invoked | Received<Reply>>({
  id: 'client',
  start: () => ({ pending: [] }),
  on: {
    invoke: ({ pending }, { id: call, operation }) => ({
      update: { pending: [...pending, call] },
      effects: [send('store', { ...operation, call })],
    }),
    reply: ({ pending }, { message: { call, value } }) => ({
      update: { pending: pending.filter((other) => other !== call) },
      effects: pending.includes(call) ? [complete(call, 'ok', value)] : [],
    }),
  },
})

const store = reducerMachine<
  { readonly value: number },
  Received<Request & { type: 'put'; value: number }> | Received<Request & { type: 'get' }>
>({
  id: 'store',
  start: ({ disk }) => ({ value: Number(disk.value ?? 0) }),
  on: {
    put: (_, { from, message: { call, value } }) => ({
      update: { value },
      effects: [write('value', value), SYNC, send(from, { type: 'reply', call, value })],
    }),
    get: ({ value }, { from, message: { call } }) => ({ effects: [send(from, { type: 'reply', call, value })] }),
  },
})

const clientIds = (count: number) => ['c1', 'c2'].slice(0, count)

export default defineDraft({
  id: 'late-copy-store',
  title: english('Store'),
  parameters: [number('clients', null, [1, 2], 2, { title: english('Clients'), help: english('Clients') })],
  roles: {
    client: defineRole({ title: english('Client'), machine: client, client: true }),
    store: defineRole({ title: english('Store'), machine: store }),
  },
  topology: (settings) => inColumns(settings, { client: clientIds(settings.clients), store: ['store'] }),
  workload: ({ clients }) => ({
    next: (random, count) => ({
      client: pick(random, clientIds(clients)),
      operation: { type: count % 2 === 0 ? 'put' : 'get', value: count + 1 },
    }),
  }),
  claim: {
    id: 'no-stale-reads',
    kind: 'safety',
    title: english('No stale reads'),
    sentence: english('A read sees the last acknowledged write.'),
    assumes: english('The disk keeps its data.'),
    tolerates: ALL_BUT_DISK_LOSS,
    promised: () => true,
    monitor: () =>
      noStaleReads<Untyped>((operation, value) =>
        operation.type === 'put'
          ? { kind: 'write', key: 'x', value: Number(operation.value) }
          : { kind: 'read', key: 'x', values: value ? [value] : [] },
      ),
  },
  situation: {
    id: 'lost-disk',
    title: english('A lost disk'),
    summary: english('The store loses its disk.'),
    parameters: { requestRate: 2 },
    interventions: ['disk lose store at 3s', 'crash store at 3s', 'restart store at 3.1s'],
    untilMs: 10_000,
  },
})
