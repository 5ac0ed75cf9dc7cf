// Programs that the sandbox must stop, each with the problem that the learner should see. They all answer the
// token-bucket exercise. The same list is run in Node and in each browser.

export interface HostileProgram {
  readonly name: string
  readonly program: string
  readonly kind: string
  readonly line?: number
  /** A part of the English message. */
  readonly says?: string
}

/** The body runs when the first request arrives, and is on line 3. The handler begins on line 2. */
export function onRequest(body: string): string {
  return `export default { on: {\n  request(node, { call }) {\n    ${body}\n  },\n  tick(node) { node.after(0, 'tick') },\n} }`
}

const inHandler = (name: string, body: string, kind: string, says?: string, line = 3): HostileProgram => ({
  name,
  program: onRequest(body),
  kind,
  line,
  ...(says && { says }),
})

/** The body is on line 3, and the invariant begins on line 2. */
const inInvariant = (...[name, body, ...problem]: Parameters<typeof inHandler>): HostileProgram => ({
  ...inHandler(`${name} in an invariant`, body, ...problem),
  program: `export default {\n  invariant(nodes) {\n    ${body}\n  },\n}`,
})

export const hostilePrograms: readonly HostileProgram[] = [
  inHandler('an endless loop', 'while (true) { call += 1 }', 'steps', 'node.after'),
  inHandler('an endless loop that catches errors', 'for (;;) { try { while (true) { call++ } } catch {} }', 'steps'),
  inHandler('a regular expression that backtracks', "/(a+)+b/.test('a'.repeat(50))", 'steps'),
  { name: 'an endless loop at the top level', program: 'let n = 0\nwhile (true) n++', kind: 'steps', line: 2 },
  inHandler('runaway allocation', 'const all = []; for (;;) all.push(new Array(100000).fill(call))', 'memory'),
  inHandler('a string that doubles', "let text = 'x'; for (;;) text = [text, text].join('')", 'memory'),
  inHandler('a huge buffer', 'new ArrayBuffer(200e6)', 'memory'),
  inHandler('a huge memory', "node.text = 'x'.repeat(200000)", 'memory', '100 kB', 2),
  inHandler('endless recursion', 'const recurse = (n) => recurse(n + 1) + 1; recurse(0)', 'stack'),
  inHandler('deeply nested JSON', "JSON.parse('['.repeat(100000))", 'stack'),
  inHandler('deeply nested memory', 'for (let n = 0; n < 40; n++) node.list = [node.list]', 'stack', undefined, 2),
  inHandler('endless logging', "for (;;) node.log('hello')", 'output'),
  inHandler('a timer storm', "node.after(0, 'tick')", 'storm', undefined, 5),
  inHandler('an unknown message', "node.send('client', 'hello', { call })", 'message', '`rejected`'),
  inHandler('a missing field', "node.send('client', 'rejected', { call })", 'type', '`rejected.retryAfter`'),
  inHandler('a field that is NaN', "node.send('client', 'rejected', { call, retryAfter: 0 / 0 })", 'type', '`NaN`'),
  inHandler('a misspelt field', "node.send('service', 'request', { cal: call })", 'message', '`{ call }`'),
  inHandler('fields that are not an object', "node.send('service', 'request', call)", 'message', 'as an object'),
  inHandler('an unknown recipient', "node.send('server', 'request', { call })", 'recipient', '`service`'),
  inHandler('a message to itself', "node.send(node.id, 'request', { call })", 'recipient', 'itself'),
  inHandler('an undefined delay', "node.after(node.settings.timeout, 'tick')", 'timer', '`undefined`'),
  inHandler('a timer without a handler', "node.after(10, 'tock')", 'timer', '`tock(node) { … }`'),
  inHandler('a record without a name', 'node.save(call, 1)', 'record', 'name in quotes'),
  inHandler('a record named like a built-in property', "node.save('__proto__', {})", 'record'),
  inHandler('a huge disk', "node.save('text ' + call, 'x'.repeat(60000))", 'memory', 'disk', 2),
  inHandler(
    'a deeply nested record',
    "let list; for (let n = 0; n < 100; n++) list = [list]; node.save('list', { $set: [], list })",
    'stack',
  ),
  inHandler('an unknown operation', "node.complete(call, 'ok')", 'operation'),
  inHandler('a displayed field of the wrong type', "node.tokens = 'many'", 'type', '`node.tokens`', 2),
  inHandler('a function in memory', 'node.callback = () => call', 'notData', '`callback`', 2),
  inHandler('a cycle in memory', 'node.loop = {}; node.loop.loop = node.loop', 'notData', 'itself', 2),
  inHandler('an assignment to the API', 'node.now = 0', 'readOnly', '`node.now`'),
  inHandler('the clock', 'Date.now()', 'unavailable', '`node.elapsed`'),
  inHandler('the performance clock', 'performance.now()', 'unavailable', '`node.elapsed`'),
  inHandler('Math.random', 'Math.random()', 'unavailable', '`node.random()`'),
  inHandler('setTimeout', 'setTimeout(() => {}, 10)', 'unavailable', '`node.after(ms, name)`'),
  inHandler('the network', "fetch('./')", 'unavailable', '`node.send'),
  inHandler('storage', "localStorage.getItem('key')", 'unavailable', '`node.save'),
  inHandler('the host, through a constructor', "node.send.constructor('return process')()", 'unavailable', 'sandbox'),
  inHandler('an undefined variable', 'tokens -= 1', 'exception', '`node.tokens`'),
  inHandler('a property of undefined', 'node.calls.push(call)', 'exception', '`.push`'),
  inHandler(
    'a destructuring of undefined',
    'node.log(call); const { rate } = node.setings',
    'exception',
    'destructure',
  ),
  inHandler('a thrown string', "throw 'oops'", 'exception', 'oops', 2),
  {
    name: 'an import',
    program: "import fs from 'node:fs'\nexport default { start() { fs.x } }",
    kind: 'unavailable',
    line: 1,
  },
  { name: 'an async handler', program: 'export default { on: {\n async request() {} } }', kind: 'async', line: 2 },
  { name: 'a syntax error', program: 'export default {\n  on: {{ }\n}', kind: 'syntax', line: 2 },
  { name: 'smart quotes', program: '\nconst to = ‘client’', kind: 'syntax', line: 2, says: 'typographic' },
  { name: 'deeply nested source', program: `${'['.repeat(20_000)}${']'.repeat(20_000)}`, kind: 'syntax' },
  { name: 'an empty file', program: '', kind: 'shape', says: 'export default' },
  {
    name: 'a handler outside `on`',
    program: 'export default {\n request() {} }',
    kind: 'shape',
    line: 2,
    says: 'inside `on`',
  },
  {
    name: 'a misspelt handler',
    program: 'export default { on: {\n Request() {} } }',
    kind: 'shape',
    line: 2,
    says: '`request`',
  },
  inInvariant('an endless loop', 'while (true) { nodes.at(0) }', 'steps'),
  inInvariant('runaway allocation', 'for (;;) nodes.push(new Array(100000).fill(1))', 'memory'),
  inInvariant('endless recursion', 'const recurse = (n) => recurse(n + 1) + 1; recurse(0)', 'stack'),
  inInvariant('Math.random', 'return Math.random() < 1', 'unavailable'),
  inInvariant('a message', "nodes[0].send('service', 'request', { call: 1 })", 'exception', 'not a function'),
  inInvariant('an exception', 'return nodes[1].tokens > 0', 'exception', '`.tokens`'),
  inInvariant('a missing return', 'nodes.length > 0', 'type', 'returned `undefined`', 2),
  {
    name: 'an invariant that is not a function',
    program: 'export default {\n invariant: true }',
    kind: 'shape',
    line: 2,
  },
  { name: '`show` with a fixed picture', program: "export default {\n show: ['tokens'] }", kind: 'shape', line: 2 },
  { name: 'tampering with arrays', program: onRequest("Array.prototype.join = () => '{'"), kind: 'tampered' },
]
