// Each program really runs, so the line and the problem are those that the sandbox reports.
// @module-tag long
import { expect, test } from 'vitest'
import { findFirstFailure } from '../../tests/exercises/answers.ts'
import { simulate } from '../api/simulate.ts'
import { notCallable } from './problemTexts.ts'

const onPrepare = (body: string) =>
  `export default { memory: { votes: [], seen: new Set() }, on: {\n  PREPARE(node, { tx, work }) {\n    ${body}\n  },\n} }`

const explain = async (body: string) =>
  (await findFirstFailure({ exercise: 'commit-participant', program: onPrepare(body) }, 'commit'))?.why

test.each([
  ["node.balanceof('a')", '`node.balanceof` is not a function. Did you mean `node.balanceOf`?'],
  ['work.every(([account]) => node.balanceof(account) > 0)', 'Did you mean `node.balanceOf`?'],
  ["node.sned('coordinator', 'ACK', { tx })", '`node.sned` is not a function. Did you mean `node.send`?'],
  ['node.broadcast(tx)', '`node.broadcast` is not a function. The functions of `node` are `'],
  ['node.log(node.now())', '`node.now` is a value, not a function.'],
  ['node.votes()', '`node.votes` is a value, not a function.'],
  ['if (work.length() > 0) return', '`work.length` is a value, not a function.'],
  ['node.votes?.psuh(tx)', 'in the call `node.votes.psuh(…)`. Did you mean `node.votes.push`?'],
  ['node.log(Math.flor(tx))', 'Did you mean `Math.floor`?'],
  ['node.seen.push(tx)', 'in the call `node.seen.push(…)`. Check the spelling of the method, and the type'],
  ['node.log(...wrok)', '`wrok` is not defined. Did you mean `work`?'],
  ["balanceOf('a')", '`balanceOf` is not defined. Did you mean `node.balanceOf`?'],
  ['votes.push(tx)', 'If it belongs to the node’s memory, write `node.votes`.'],
  ['node.log(node.setings.decisionTimeout)', '`node.setings` does not exist. Did you mean `node.settings`?'],
  ['node.log(tx); const { decisionTimeout } = node.setings', 'Did you mean `node.settings`?'],
  ['node.vots.push(tx)', '`node.vots` does not exist. Did you mean `node.votes`?'],
  ["const value = 1; node.log({ type: 'put', value }, vaule)", 'Did you mean `value`?'],
  ["const value = 1; node.log({ type: 'put', value: vaule })", 'Did you mean `value`?'],
  ['const value = {}; value.value = vaule', 'Did you mean `value`?'],
  ['node.log({ amount: 1 }, amuont)', '`amuont` is not defined. Check its spelling.'],
  ['node.log({ amount: 1 }, node.amuont.size)', '`node.amuont` is `undefined`'],
  ['node.total = 1; node.log(totl)', 'Did you mean `node.total`?'],
  ['let a = len', '`len` is not defined. Check its spelling.'],
  ['const a = cost', '`cost` is not defined. Check its spelling.'],
  ['node.pending.push(tx)', '`node.pending` is `undefined`, so it has no `push`.'],
  ['node.votes[0].push(tx)', 'This line uses `.push` on a value that is `undefined`.'],
])('`%s` is told: %s', async (body, says) => {
  expect((await explain(body))?.en).toContain(says)
})

test('the suggestion exists in French', async () => {
  expect((await explain("node.balanceof('a')"))?.fr).toContain('Vouliez-vous dire `node.balanceOf`')
})

test('the trace keeps its released text', async () => {
  const program = onPrepare("node.balanceof('a')")
  const { limit } = await simulate({ pattern: 'two-phase-commit', exercise: 'commit-participant', program })
  expect(limit?.problem?.text).toEqual(notCallable)
})
