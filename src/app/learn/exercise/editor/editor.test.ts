// What the editor completes, with the token bucket's contract, and which code it takes to be half typed.
import { CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import { javascript } from '@codemirror/lang-javascript'
import { ensureSyntaxTree } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import { describeContract } from '../../../../exercises/describeContract.ts'
import { contract } from '../../../../exercises/token-bucket/contract.ts'
import { completeFrom } from './completion.ts'
import { hasSyntaxError } from './diagnostics.ts'

/** CodeMirror stops parsing after a few milliseconds, so the parse is finished explicitly. */
function parse(doc: string): EditorState {
  const state = EditorState.create({ doc, extensions: javascript({ typescript: true }) })
  ensureSyntaxTree(state, doc.length, Number.POSITIVE_INFINITY)
  return state.update({}).state
}

/** Returns the completions at the `|` in the code. */
function complete(code: string, isOpen?: true): readonly string[] {
  const context = new CompletionContext(parse(code.replace('|', '')), code.indexOf('|'), false)
  const reference = describeContract({ ...contract, ...(isOpen && { isOpen }) })
  const result = completeFrom(reference, 'en', isOpen)(context) as CompletionResult | null
  return result?.options.map(({ label }) => label) ?? []
}

const inHandler = (body: string) => `export default { memory: { seen: {} }, on: { request(node) { ${body} } } }`

test.each([
  [inHandler('node.settings.|'), ['rate', 'burst']],
  [inHandler("node.send('client', '|')"), ['request', 'response', 'error', 'rejected']],
  [inHandler("node.send('client', 'rejected', { call, r| })"), ['call', 'retryAfter']],
  ['export default { on: { response(node, { c| }) {} } }', ['from', 'call']],
  ['export default { on: {\n  request(node) {},\n  r|\n} }', ['request', 'response', 'error']],
  ['export default { on: {},\n  i|\n}', ['invariant']],
  [inHandler('\n r|'), []],
  [inHandler("node.send('client', 'rejected', {|})"), []],
])('completes %s', (code, expected) => {
  expect(complete(code)).toEqual(expected)
})

test('completes the API and the program’s own fields after `node.`, but not the word being typed', () => {
  const labels = complete(inHandler('node.count = 1; node.sen|'))
  expect(labels).toEqual(expect.arrayContaining(['send', 'tokens', 'settings', 'seen', 'count']))
  expect(labels).not.toContain('sen')
})

const GOSSIP = "node.send(node.others, 'Gossip', { seen, round: 1 }); node.save('log', []);"

test.each([
  ['export default { on: {},\n  s|\n}', ['show', 'invariant']],
  ["export default { memory: { seen: {}, total: 0 }, show: ['total', '|'] }", ['seen', 'total']],
  [inHandler(`${GOSSIP} node.send(to, 'Go|')`), ['request', 'response', 'error', 'rejected', 'Gossip']],
  [inHandler(`${GOSSIP} node.send(to, 'Gossip', { s| })`), ['seen', 'round']],
  [inHandler(`${GOSSIP} node.disk.|`), ['log']],
  [inHandler(`${GOSSIP} }, Gossip(node, { s| }) {`), ['from', 'seen', 'round']],
])('with an open contract, completes %s', (code, expected) => {
  expect(complete(code, true)).toEqual(expected)
})

test('a missing brace is a syntax error, but a brace that the parser has yet to reach is not', () => {
  // A new editor parses only the start of a long text.
  const doc = inHandler(GOSSIP.repeat(100))
  expect(hasSyntaxError(EditorState.create({ doc, extensions: javascript({ typescript: true }) }))).toBe(false)
  expect(hasSyntaxError(parse(doc))).toBe(false)
  expect(hasSyntaxError(parse(doc.slice(0, -1)))).toBe(true)
})
