// What a program can and cannot do when it invents its own protocol.
import { expect, test } from 'vitest'
import { simulate } from '../../src/api/simulate.ts'
import { formatValue } from '../../src/sim/formatValue.ts'
import type { Json } from '../../src/sim/json.ts'

const SETUP = { pattern: 'blank-page', exercise: 'unique-ids', parameters: { nodes: 3, requestRate: 0 }, until: '2s' }

/** `body` is on line 3, and runs on n1 at 100 ms or so. `parts` is on line 1. */
const programOf = (body: string, handlers = 'Ping() {}', parts = '') =>
  `export default { ${parts} on: {\n  generate(node, request) {\n    ${body}\n  },\n  ${handlers}\n} }`

async function play(program: string, ...faults: string[]) {
  const result = await simulate({ ...SETUP, program, interventions: ['ask c1 generate at 100ms', ...faults] })
  const trace = [...result.trace]
  return {
    problem: result.limit?.problem,
    logs: trace.flatMap((event) => (event.type === 'note' ? event.text : [])),
    sent: trace.flatMap((event) => (event.type === 'message.sent' && event.from === 'n1' ? event.message : [])),
    outcomes: trace.filter((event) => event.type === 'operation.completed'),
    state: trace.filter((event) => event.type === 'node.state').findLast(({ node }) => node === 'n1')?.state,
    shown: trace.flatMap((event) => (event.type === 'node.context' && event.changes.shown) || []).at(-1),
  }
}

test('Maps and Sets arrive as they were sent, and are displayed as plain data', async () => {
  const body = "node.send('n2', 'Ping', { seen: new Map([[1, new Set([2, Infinity])]]) })"
  const { logs, sent } = await play(
    programOf(body, 'Ping(node, { from, seen }) { node.log(from, seen.get(1).has(Infinity)) }'),
  )
  expect(logs).toEqual(['n1 true'])
  expect(formatValue(sent[0]?.seen as Json)).toBe('1:[2,"Infinity"]')
})

test('nodes can use the names of the clients’ messages between themselves', async () => {
  const body = `if (node.id === 'n1') node.send('n2', 'generate', { ...request, hops: 1 })
    else node.send(request.from, 'reply', { request })`
  const { outcomes } = await play(
    programOf(body, "reply(node, { from, request }) { node.reply(request, from + '-' + request.hops) }"),
  )
  expect(outcomes).toMatchObject([{ outcome: 'ok', value: 'n2-1' }])
})

test('an own message may differ from a request only by its case', async () => {
  const program = "export default { start: (node) => node.send('n1', 'Generate'), on: { Generate() {} } }"
  expect((await play(program)).problem).toBeUndefined()
})

test('messages to oneself arrive in order after the handler, without the network, even if the state changes', async () => {
  const body = "for (const n of [1, 2]) node.send(node.id, 'Ping', { n }); node.log('sent')"
  const { logs, sent } = await play(
    programOf(body, "Ping(node, { from, n }) { node.state = 'at' + n; node.log(from, n) }"),
  )
  expect(logs).toEqual(['sent', 'n1 1', 'n1 2'])
  expect(sent).toEqual([])
})

test.each([
  ['survives a crash', [], 'true', 1],
  ['is lost with the disk', ['disk lose n1 at 350ms'], 'undefined', 1],
  [
    'is lost in a crash during its sync, and so is the next message',
    ['disk slow n1 x1000 from 0ms to 1s'],
    'undefined',
    0,
  ],
])('a record %s', async (_, faults, read, sentCount) => {
  const start = 'start(node) { if (node.restarted) node.log(node.disk.seen?.has(7)) },'
  const program = programOf("node.save('seen', new Set([7])); node.send('n2', 'Ping')", undefined, start)
  const { logs, sent } = await play(program, 'crash n1 at 300ms', 'restart n1 at 400ms', ...faults)
  expect(logs).toEqual([read])
  expect(sent).toHaveLength(sentCount)
})

test('the stage gets the state and the chosen fields, or else the first two', async () => {
  const memory = "memory: { state: 'leader', a: 1, b: new Set([2]), c: 3 },"
  const { state, shown } = await play(programOf('', '', memory))
  expect([state, shown]).toEqual(['leader', { a: 1, b: [2] }])
  expect((await play(programOf('', '', `${memory} show: ['c', 'later'],`))).shown).toEqual({ c: 3, later: null })
})

test.each(['crashed', 'constructor', { value: 1 }])('the state %j is only a field', async (value) => {
  const { state, shown } = await play(programOf(`node.state = ${JSON.stringify(value)}`))
  expect(state).not.toBe(String(value))
  expect(shown).toEqual({ state: value })
})

test.each([
  ["'leader'", []],
  ['{ n1: 1 }', ['tick']],
])('after `node.state = %s`, the earlier timers that fire are %j', async (state, fired) => {
  const program = programOf(
    `node.state = ${state}`,
    "tick(node) { if (node.id === 'n1') node.log('tick') }",
    "start: (node) => node.after(500, 'tick'),",
  )
  expect((await play(program)).logs).toEqual(fired)
})

test('an invariant sees real Sets, and is not misled by a node that is still syncing', async () => {
  const parts = 'memory: { seen: new Set() }, invariant: ([n1, n2]) => n1.seen.has(1) || !n2.seen.has(1),'
  const program = programOf(
    "node.seen.add(1); node.send('n2', 'Ping'); node.save('a', 1)",
    'Ping: (node) => node.seen.add(1)',
    parts,
  )
  const interventions = ['disk slow n1 x1000 from 0ms to 1s', 'ask c1 generate at 100ms']
  const { report, limit } = await simulate({ ...SETUP, program, interventions })
  expect(limit).toBeNull()
  expect(report.claims.at(-1)).toMatchObject({ id: 'invariant', verdict: 'held' })
})

test.for<readonly [body: string, says: string, line?: number]>([
  ["node.send('n2', 'Pnig')", 'has no handler'],
  ["node.send('n2', { type: 'Ping' })", 'not a valid message type'],
  ["node.send('n2', 'two words')", 'not a valid message type'],
  ["node.send('n2', 'leave')", 'reserved'],
  ["node.send('n2', 'invoke', { id: 1 })", 'reserved'],
  ["node.send('n2', 'constructor')", 'reserved'],
  ["node.send('n2', 'Ping', { ['__proto__']: 1 })", 'reserved'],
  ["node.send('n2', 'Ping', { type: 'write' })", 'field called `type`'],
  ["node.send('n2', 'Ping', { from: 3 })", 'would be lost'],
  ["node.send('n2', 'Ping', new Set([1]))", 'as an object'],
  ["node.send('n4', 'Ping')", '`n1`, `n2`, `n3`'],
  ["node.send('c1', 'callTimeout', { about: request.id })", 'cannot be sent'],
  ["node.reply({ ...request, client: 'c2' }, 1)", 'no link to `c2`'],
  ["node.complete(request.id, 'ok', 1)", 'no open operation'],
  ["node.save('__proto__', 1)", 'not a valid key'],
  ["let list; for (let n = 0; n < 40; n++) list = [list]; node.send('n2', 'Ping', { list })", 'nested too deeply'],
  ["node.send('n2', 'Ping', { text: 'x'.repeat(200000) })", '100 kB', 2],
  ["node.save(request.from, 'x'.repeat(60000)); node.send(node.id, 'generate')", 'disk has grown', 2],
  ["node.send(node.id, 'generate')", 'Message storm', 2],
  ["node.send(new Array(2000).fill('n2'), 'Ping')", 'Message storm', 2],
])('stops `%s`, and explains why', { tags: ['long'] }, async ([body, says, line = 3]) => {
  const { problem, outcomes } = await play(programOf(body))
  expect(problem).toMatchObject({ line, text: { en: expect.stringContaining(says) } })
  expect(outcomes).toEqual([])
})

test.for(["'total'", '() => []', "['a', 'b', 'c', 'd']", "['__proto__']", "['a.length']", "['disk']"])(
  'refuses `show: %s`',
  { tags: ['long'] },
  async (show) => {
    const { problem } = await play(programOf('', '', `show: ${show},`))
    expect(problem).toMatchObject({ line: 1, text: { en: expect.stringContaining('`show` must list') } })
  },
)
