// A node that restarts shows its state and its fields again, which a caption must not take for news.
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { captionsOf, situationSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { startTime } from '../../src/sim/intervention.ts'
import { parseLine } from '../../src/sim/interventions/syntax/parse.ts'
import { US_PER_MS } from '../../src/sim/time.ts'

/** The caption that is on screen at the restart, in a situation that stops at the crash. */
async function captionAtRestart(id: string, situation: string, node: string, crashMs: number, restartMs: number) {
  const pattern = (await loadPattern(id)) as Pattern
  const spec = situationSpec(pattern, situation)
  const earlier = (spec.interventions ?? []).filter((line) => {
    const parsed = parseLine(line)
    return parsed.ok && startTime(parsed.intervention) < crashMs * US_PER_MS
  })
  const interventions = [...earlier, `crash ${node} at ${crashMs}ms`, `restart ${node} at ${restartMs}ms`]
  return captionsOf(pattern, { ...spec, interventions, untilMs: restartMs }).at(-1)
}

test.each([
  ['service-registry', 'your-turn', 'registry', 4001, 5001],
  ['service-registry', 'one-dies', 'client', 22_501, 35_001],
  ['monolith-to-microservices', 'moving-over', 'gateway', 641, 801],
  ['peer-to-peer', 'word-spreads', 'n1', 9001, 14_001],
  ['saga', 'needs-human', 'orchestrator', 1801, 2801],
  ['partitioned-log', 'group-falls-behind', 'controller', 9001, 14_001],
  ['message-versioning', 'missing-field', 'c1', 3601, 5601],
  ['sidecar', 'proxy-too-late', 'app', 5401, 8401],
])('in %s, %s, the restart of %s is only a restart', { tags: 'long' }, async (...restart) => {
  expect(await captionAtRestart(...restart)).toMatch(/ restarts after [\d.]+\sm?s\.$/)
})

test.each([
  ['write-ahead-log', 'log-and-replay', 'store', 201, 251, 'has replayed 2 writes from its log'],
  ['crdt', 'two-letters', 'e1', 12_001, 15_001, 'rebuilds “chats” from the edits on disk'],
  ['sidecar', 'proxy-too-late', 'app', 101, 201, 'starts without waiting for its sidecar'],
])('in %s, %s, the restart of %s has its own caption', async (id, situation, node, crashMs, restartMs, words) => {
  expect(await captionAtRestart(id, situation, node, crashMs, restartMs)).toContain(words)
})
