// Beside a violation, the card names the level `working` only once a repair has followed that violation.
import { expect, test } from 'vitest'
import { isOutageOver, isRepaired } from '../../../src/app/display/status/isRepaired.ts'
import { cardLevel, cardSentence, shownLevel } from '../../../src/app/display/status/shownLevel.ts'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import type { Status } from '../../../src/pattern-api/status.ts'
import { simulateSpec, situationSpec } from '../../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import { createRecording } from '../../../src/sim/replay/recording.ts'
import { US_PER_S } from '../../../src/sim/time.ts'

/** `situation` is written `PATTERN/ID`, and gets the `added` lines. It must have a violation by `seconds`. */
async function cardOf(situation: string, added: readonly string[], seconds: number) {
  const [patternId = '', id = ''] = situation.split('/')
  const pattern = (await loadPattern(patternId)) as Pattern
  const spec = situationSpec(pattern, id)
  const interventions = [...(spec.interventions ?? []), ...added]
  const { run, trace, settings } = simulateSpec(pattern, { ...spec, interventions, untilMs: 20_000 })
  const t = seconds * US_PER_S
  const topology = pattern.topology(settings, run.variant, run.seed)
  const recording = createRecording(
    topology.nodes.map((node) => node.id),
    trace.length,
  )
  recording.append(0, trace)
  const { history, violated } = createObserver(run, pattern)(run, t)
  expect(violated).not.toEqual([])
  const status = history.statusAt(t) as Status
  const frame = { t, snapshot: recording.snapshotAt(t) }
  const violation = {
    says: '',
    isRepaired: isRepaired(run, pattern, topology, frame),
    isOutageOver: isOutageOver(run, pattern, topology, frame, history.changes),
  }
  return { status, name: cardLevel(status, violation, 'en')?.name, says: cardSentence(status, violation, 'en') }
}

const CAP = 'cap/your-turn'
/** Its delay causes a violation, and then ends. */
const ELECTION = 'leader-election/slow-is-not-dead'
const OUTAGE = ['crash a at 1s', 'restart a at 4s']

test.each([
  ['a restart', OUTAGE],
  ['a heal', ['partition a | b at 1s', 'heal at 4s']],
  ['the end of a pause', ['pause a from 1s to 4s']],
  ['a restart, before a fault that is still to come', [...OUTAGE, 'crash b at 9s']],
])('the card says “Working again” after %s, and a clip does not', async (_, lines) => {
  const { status, name, says } = await cardOf(CAP, lines, 8)
  expect([name, says]).toEqual(['Working again', status.says.en])
  expect(shownLevel(status, true)).toBeNull()
})

test.each([
  ['a run that has had no fault', 'logical-clocks/lamport-timestamps', []],
  ['another fault that is still in force', ELECTION, ['pause n1 from 1.5s']],
  ['a fault that will end later', ELECTION, ['pause n1 from 1.5s to 12s']],
  ['another node that is still down', ELECTION, ['crash n1 at 3s']],
  ['a clock that stays wrong', ELECTION, ['skew n1 +5ms at 3s']],
])('a working system has no level beside %s, and its sentence is about now', async (_, situation, lines) => {
  const { status, name, says } = await cardOf(situation, lines, 8)
  expect([status.level, name, says]).toEqual(['working', undefined, `Now: ${status.says.en}`])
})

test.each([
  [
    'a violation that a restart causes',
    'distributed-cache/time-saved',
    ['crash cache at 815ms', 'restart cache at 1.53s'],
  ],
  ['a violation that follows the fault’s end', 'retry/ordered-twice', []],
  ['a second violation that follows the repair', 'consistency-models/long-fork', ['heal at 2.2s']],
  ['a later fault that has no duration', 'retry/ordered-twice', ['skew service +5ms at 4s', 'skew service -5ms at 4s']],
])('once an outage is over, the card has no level beside %s, but says that it works', async (_, situation, lines) => {
  const { status, name, says } = await cardOf(situation, lines, 8)
  expect([name, says]).toEqual([undefined, `Now: The system works again. ${status.says.en}`])
})

test('a system that has lost work keeps its level after the repair', async () => {
  expect((await cardOf('leader-follower/left-behind', [], 8)).name).toBe('Degraded')
})

test('the violation’s line has the time of the first, except in a clip', () => {
  const { violation } = statusTexts.en
  expect(violation('1 claim violated', 1, 'A', '2 s')).toBe('1 claim violated at 2 s: “A”')
  expect(violation('2 claims violated', 2, 'A', '2 s')).toBe('2 claims violated, starting with “A” at 2 s')
  expect(violation('1 claim violated', 1, 'A')).toBe('1 claim violated: “A”')
  expect(violation('2 claims violated', 2, 'A')).toBe('2 claims violated, starting with “A”')
})
