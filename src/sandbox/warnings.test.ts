// Most cases use the token bucket's contract, whose settings are `rate` and `burst`.
import { expect, test } from 'vitest'
import { readAnswer } from '../../tests/exercises/answers.ts'
import { workloadContract } from '../exercises/common/workloadContract.ts'
import type { LoadedExercise } from '../exercises/exercise.ts'
import { exerciseCards, loadExercise } from '../exercises/registry.ts'
import { findWarnings } from './warnings.ts'

const { contract } = (await loadExercise('token-bucket')) as LoadedExercise

const inHandler = (body: string) => `export default { memory: { seen: {} }, on: { request(node) { ${body} } } }`

const listNames = (code: string) => findWarnings(code, contract).map(({ from, to }) => code.slice(from, to))

test('reports module variables that would be forgotten, unknown settings and unknown messages', () => {
  const body = "let local = node.settings.rate + node.settings.size\nnode.send(pick(1, 'a'), 'refused', { a: 'b' })"
  const code = `let count = 0\r\nconst seen = new Set()\rconst LIMITS = { max: 3 }\n${inHandler(body)}`
  const found = findWarnings(code, contract)
  expect(found.map(({ line, from, to, severity }) => `${line} ${severity} ${code.slice(from, to)}`)).toEqual([
    '1 warning count',
    '2 warning seen',
    '4 error size',
    '5 error refused',
  ])
  expect(found[2]?.text.en).toContain('`rate`, `burst`')
})

test('reports fields of `node` that are never given a value', () => {
  const known = 'node.last = node.elapsed; node.queue ??= []; node.log(node.last, node.queue, node.seen, node.tokens)'
  const code = inHandler(
    `${known}; node.save('a', node.disk.a); node.count += 1; if (node.lats === node.setings.rate) return`,
  )
  expect(listNames(code)).toEqual(['count', 'lats', 'setings'])
})

test('suggests the field or the function that was meant', () => {
  const [field, method] = findWarnings(inHandler('node.log(node.sean); node.Random()'), contract)
  expect(field?.text.en).toBe('`node.sean` is never given a value. Did you mean `node.seen`?')
  expect(method?.text.en).toBe('`node.Random` is not a function. Did you mean `node.random`?')
})

test.each([
  "node.settings['brust']",
  'node.settings?.brust',
  'const { rate, brust } = node.settings',
  'const { brust: size, ...others }: Settings = node.settings as Settings',
  'const config = node.settings; node.log(config.rate, config.brust)',
  'const { settings } = node; const { brust } = settings',
  'const { settings: config } = node; node.log(config.brust)',
  'const { settings: { brust } } = node',
  'const size = ({ settings }) => settings.brust',
])('finds the misspelt setting in `%s`', (body) => {
  expect(listNames(inHandler(body))).toEqual(['brust'])
})

test.each([
  '{ const s = node.settings }; const s = []; node.log(s.length)',
  'const s = node.settings; node.others.map((s) => s.length)',
  'const { burst: size } = node.settings; node.log(size.toFixed())',
  '// node.settings.brust\n',
])('reports nothing in `%s`', (body) => {
  expect(listNames(inHandler(body))).toEqual([])
})

test.each(['', 'export default { on: { request(node) { node.send(', '['.repeat(20_000)])(
  'accepts code that does not parse: case %#',
  { tags: 'long' },
  (code) => expect(listNames(code)).toEqual([]),
)

test.each([
  ["on: { Ping(node) { node.send(to, 'Ping', { from: node.id }); node.send(to, 'Pnig') } }", ['Pnig']],
  ["on: { ...handlers, Ping(node) { node.send(to, 'Pong'); node.send(to, 'join') } }", ['join']],
  ["on: { Ping(node, { from }) { node.send(to, 'Ping', { type: 1, from, entry: { type: 1 } }) } }", ['type', 'from']],
  ["memory: { total: 0 }, show: ['total', 'totl'], invariant: (nodes) => true", ['totl']],
  ['on: { invariant(nodes) {} }', ['invariant']],
])('with an open contract, `%s` has the mistakes %j', (parts, expected) => {
  const code = `export default { ${parts} }`
  expect(findWarnings(code, { ...contract, isOpen: true }).map(({ from, to }) => code.slice(from, to))).toEqual(
    expected,
  )
})

const warnAboutHandler = (handler: string) =>
  findWarnings(`export default { memory: { values: [] }, on: { ${handler} } }`, workloadContract('broadcast'))

test.each([
  'read(node, request) { return node.values }',
  'read: (node) => ({ values: node.values })',
  "'read': function (node) { if (node.values) return [...node.values.keys()]; return [] }",
  'read(node: Node): number[] { return node.values as number[]; }',
  'read: (node) => Array.from(node.values)',
  'read: (node) => node.id + node.values[0]++',
  'read(node, request) { return node.values.reduce((a, b) => a + b, 0) }',
  "broadcast(node, request) { node.values.push(request.value); return 'ok' }",
])('says to reply instead of returning in `%s`', (handler) => {
  expect(warnAboutHandler(handler)).toMatchObject([
    { severity: 'warning', text: { en: expect.stringContaining('call `node.reply') } },
  ])
})

test.each([
  'read(node, request) { return node.reply(request, node.values) }',
  'read(node, request) { node.reply(request, node.values); return true }',
  'read(node, request) { helper(node, request); return true }',
  'read(node, request) { return helper(node, request) }',
  'read(node, { id }) { return id > 1 ? helper(node, id) : null }',
  'read: (node, { id }) => node.values.push(id)',
  'read: (node, request) => (node.last = request)',
  'read: (node, { id }) => (node.last ??= id)',
  'read(node) { if (node.values) return; return undefined }',
  'read(node) { return /* later */ }',
  'read(node) { node.values.map((value) => { return value }) }',
  'read: helper',
  'tick(node) { return node.values }',
])('sees no returned reply in `%s`', (handler) => {
  expect(warnAboutHandler(handler)).toEqual([])
})

test.each(exerciseCards)('reports nothing in the templates and the solutions of $id', async ({ id }) => {
  const exercise = (await loadExercise(id)) as LoadedExercise
  for (const code of [exercise.template.en, exercise.template.fr, readAnswer(id), readAnswer(id, 'alternative.ts')])
    expect(findWarnings(code, exercise.contract)).toEqual([])
})
