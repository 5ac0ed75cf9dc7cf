// The sentence on a violation names its cause, and nothing that merely happened before it.
import { expect, test } from 'vitest'
import type { Pattern, Situation } from '../patterns/definePattern.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { situationRun } from '../patterns/preparedRuns.ts'
import { NOTE_TEXT_MAX } from '../runs/notes.ts'
import { attempt } from './attempt.ts'

test.each([
  ['leader-election', 'one-leader', /network is torn.*\. n\d takes the silence of n5 for a crash/],
  ['leader-election', 'one-leader-per-term', /n3 voted for n1 in term 1, but found no such vote on its disk/],
  ['two-phase-commit', 'atomic', /said yes to transfer t\d+ before it crashed, but that is not in its log/],
  ['partitioned-log', 'acked-not-lost', /With acks=1 .* acknowledged, and gone/],
  ['quorum-store', 'read-your-quorum', /R \+ W ≤ N \(1 \+ 1 ≤ 3\)/],
  ['retry', 'recovers', /The rush is over.* retries make answers late \(a metastable failure\)/],
  ['message-queue', 'one-at-a-time', /The lease of message 1 is over/],
  ['api-gateway', 'only-authenticated-pass', /^A call has no valid token/],
])('%s, %s: the counterexample is explained, briefly enough for a note', async (id, claim, cause) => {
  const pattern = (await loadPattern(id)) as Pattern
  const known = pattern.claims.find((one) => one.id === claim)?.counterexample
  const run = situationRun(pattern, pattern.situations.find((one) => one.id === known) as Situation)
  const { violation } = await attempt({ run, claim, allFaults: true, rules: [] })
  expect(violation?.why.en).toMatch(cause)
  expect(violation?.why.fr.length).toBeLessThanOrEqual(NOTE_TEXT_MAX)
})
