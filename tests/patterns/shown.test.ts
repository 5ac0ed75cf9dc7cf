// What was shown has happened: no gesture changes an event that is on screen, and nothing is shown or concluded of an
// instant that has not been simulated. The page's own stores get random actions, while its workers are held back at random.
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { challengeRun } from '../../src/pattern-api/initialRuns.ts'
import { registry } from '../../src/patterns/registry.ts'
import { fullTrace } from '../../src/runs/report/fullTrace.ts'
import { divergenceTime } from '../../src/session/branches/runDiff.ts'
import { frames, headlines, usePlayback } from '../../src/session/playback/playback.ts'
import { stepToOpen } from '../../src/session/runsToOpen.ts'
import type { Side } from '../../src/session/side.ts'
import { useSession } from '../../src/session/store.ts'
import { type Intervention, startTime } from '../../src/sim/intervention.ts'
import { isActive } from '../../src/sim/interventions/activeFaults.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import type { Run } from '../../src/sim/run.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'
import type { ClientListeners } from '../../src/worker/client.ts'
import type { FakeWorkers } from '../../src/worker/fakeWorkers.ts'
import { sample, sampleSize } from '../tools/level.ts'
import { GESTURES, MOVES, REWRITES, shownSides } from './shown/userActions.ts'

const page = vi.hoisted(() => {
  const state = { workers: [] as FakeWorkers[], paints: [] as (() => void)[], wallMs: 0 }
  vi.stubGlobal('requestAnimationFrame', (paint: () => void) => state.paints.push(paint))
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  vi.spyOn(performance, 'now').mockImplementation(() => state.wallMs)
  return state
})

vi.mock('../../src/session/navigation/router.ts', () => ({ isEmbedded: false }))
vi.mock('../../src/worker/client.ts', async (importOriginal) => {
  const original = await importOriginal<typeof import('../../src/worker/client.ts')>()
  const { createFakeWorkers } = await import('../../src/worker/fakeWorkers.ts')
  const { loadPattern } = await import('../../src/patterns/loadPattern.ts')
  return {
    ...original,
    createSimulationClient(listeners: ClientListeners) {
      // A slow worker, whose slices are short.
      const workers = createFakeWorkers(loadPattern, 50)
      page.workers.push(workers)
      return original.createSimulationClient(listeners, workers)
    },
  }
})

// Playback only advances while a view is listening.
frames.subscribe(() => {})

function paint(ms: number): void {
  page.wallMs += ms
  for (const callback of page.paints.splice(0)) callback()
}

async function settle(): Promise<void> {
  for (const workers of page.workers) await workers.settle()
  // The first frame publishes the trace, and the second shows it.
  paint(0)
  paint(0)
}

/** Lets a worker send up to `count` batches. */
async function release(count: number, workers: FakeWorkers | undefined): Promise<void> {
  for (let batch = 0; batch < count; batch++)
    for (const queue of ['in', 'slice', 'out'] as const) await workers?.step(queue)
}

/** Opens a situation, a challenge, or a “what if?” at a story's last step. */
async function open(pattern: Pattern, n: number): Promise<void> {
  const session = useSession.getState()
  const { situations, challenges = [], walkthroughs = [] } = pattern
  const openers = [
    ...situations.slice(0, 3).map((situation) => () => session.openSituation(pattern, situation)),
    ...challenges.slice(0, 1).map((challenge) => () => session.open(challengeRun(pattern, challenge))),
    ...walkthroughs.slice(0, 1).map(({ id, steps }) => () => {
      const stepRef = { id, step: steps.length - 1 }
      const { run, options } = stepToOpen(pattern, stepRef)
      return session.open(run, { comparison: options.comparison, whatIf: { stepRef, violatedInStory: [] } })
    }),
  ]
  session.showStartPage()
  await openers[n % openers.length]?.()
  usePlayback.getState().pause()
}

/** Leaves out what is not on screen: causes, reasons, deadlines, and the end of a fault, which its start also prints. */
function describeEvent(event: TraceEvent): string {
  const text = event.type === 'note' ? event.text : undefined
  const unseen = { untested: undefined, instances: undefined, cause: undefined, reason: undefined, due: undefined }
  return JSON.stringify({ ...event, ...unseen, text })
}

/** Returns what happens up to `t` (µs) in a trace: its events, and the steps of its statecharts' instances. */
function describePast(trace: Iterable<TraceEvent>, t: number) {
  const past = { events: [] as string[], steps: [] as string[] }
  for (const event of trace) {
    for (const { cause: _, ...record } of event.instances ?? [])
      if (record.t <= t) past.steps.push(JSON.stringify(record))
    if (event.t > t) break
    past.events.push(describeEvent(event))
  }
  return past
}

/** Returns what `shown` has and the side's run lacks by `t` (µs). A later gesture can reorder an instant, which nobody sees. */
function findUndone(shown: ReturnType<typeof describePast>, side: Side, t: number): string[] {
  const { events, steps } = describePast(trueTraceOf(side), t)
  const kept = new Set([...events, ...steps])
  return [...shown.events, ...shown.steps].filter((happened) => !kept.has(happened))
}

const traces = new WeakMap<Run, Iterable<TraceEvent>>()

/** The trace of the side's run, from a simulation of its own. */
function trueTraceOf({ useStore }: Side): Iterable<TraceEvent> {
  const { run, pattern } = useStore.getState()
  if (!run || !pattern) return []
  if (!traces.has(run)) traces.set(run, [...fullTrace(run, pattern)])
  return traces.get(run) ?? []
}

function expectOnlySimulatedTime(): void {
  for (const side of shownSides()) {
    const { t, events, snapshot } = side.frames.current()
    // Before the first batch there is no trace, and just after an edit the former one stays.
    if (side.useStore.getState().outdated) continue
    const shown = [...events].slice(0, snapshot.index).map(describeEvent)
    expect(shown, `the frame at ${t}`).toEqual(describePast(trueTraceOf(side), t).events)
  }
  if (usePlayback.getState().concluded !== 'end') return
  const [side] = shownSides()
  const { run, limit } = useSession.getState()
  const violations = [...(side ? trueTraceOf(side) : [])].filter(({ type }) => type === 'claim.violated')
  expect(frames.current().t, 'the time of the ending').toBe(limit?.t ?? run?.until)
  expect(headlines(), 'the violations of the ending').toHaveLength(violations.length)
}

function isActiveFrom(t: number, fault: Intervention, { interventions }: Run): boolean {
  return startTime(fault) === t && interventions.includes(fault) && isActive(fault, t, interventions)
}

/** Makes a gesture, and checks that what each side showed is still in its run. */
function expectKeptBy(gesture: () => void): void {
  const { run: before, comparison } = useSession.getState()
  const { t } = frames.current()
  const shown = shownSides().map((side) => {
    const frame = side.frames.current()
    const past = describePast(frame.events, frame.t)
    // After a setting or an undo, the screen shows another run for a moment.
    return { side, t: frame.t, past, isOfRun: findUndone(past, side, frame.t).length === 0 }
  })
  gesture()
  const { run, limit } = useSession.getState()
  if (!before || !run || run === before || useSession.getState().comparison !== comparison) return
  // A repair cancels a fault of the same instant, and a run that cannot grow takes a gesture at its last instant.
  const isCancelled = before.interventions.some(
    (fault) => isActiveFrom(t, fault, before) && !isActiveFrom(t, fault, run),
  )
  const isLastInstant = t === (limit?.t ?? (run.challenge === undefined ? undefined : run.until))
  if (isCancelled || isLastInstant || run.variant !== before.variant) return
  const script = run.interventions.map(printIntervention).join('; ')
  for (const { side, t: shownUs, past } of shown.filter(({ isOfRun }) => isOfRun))
    expect(findUndone(past, side, shownUs), `undone at ${shownUs} in: ${script}`).toEqual([])
}

/** True if the open run first differs from `before` a microsecond after `t` (µs). */
function actsJustAfter(t: number, before: Run | null): boolean {
  const { run } = useSession.getState()
  return run !== null && before !== null && divergenceTime(before, run) === t + 1
}

const WAITS = ['settle', 'settle', 'release', 'release', 'paint']
const KINDS = [...Object.keys({ ...GESTURES, ...MOVES, ...REWRITES }), 'tool', 'tool', 'step', 'step', 'step', ...WAITS]
const choice = fc.noBias(fc.nat(0xffff))
const actions = fc.array(fc.tuple(fc.noBias(fc.constantFrom(...KINDS)), choice), { maxLength: 40, size: 'max' })

async function play(list: readonly (readonly [string, number])[]): Promise<void> {
  let isRewriting = false
  for (const [kind, n] of list) {
    const { run, outdated, origin } = useSession.getState()
    const { t } = frames.current()
    const gesture = GESTURES[kind]
    isRewriting = kind in REWRITES || (isRewriting && outdated)
    if (gesture) expectKeptBy(() => gesture(n))
    else if (kind === 'settle') await settle()
    else if (kind === 'release') await release(1 + (n % 3), page.workers[(n >> 2) % shownSides().length])
    else (MOVES[kind] ?? REWRITES[kind])?.(n)
    if (gesture && Number.isInteger(t) && actsJustAfter(t, run) && !isRewriting && !outdated) {
      await settle()
      expect(frames.current().t, 'the playhead moves with the gesture').toBeGreaterThan(t)
    }
    paint(kind === 'paint' ? 100 : 16)
    // A gesture that answers a situation's question is replayed, and so is one that swaps the runs of a pair.
    const { origin: newOrigin, run: newRun } = useSession.getState()
    const isReplayed =
      newOrigin?.shown !== origin?.shown || newRun?.variant !== run?.variant || newOrigin?.situation.yourTurn?.repeats
    if ((gesture || WAITS.includes(kind)) && !isReplayed && !isRewriting)
      expect(frames.current().t, `the picture jumps back after “${kind}”`).toBeGreaterThanOrEqual(t)
    expectOnlySimulatedTime()
  }
}

const FIRST = ['two-phase-commit', 'message-queue', 'leader-election', 'circuit-breaker']
const patterns = registry.toSorted((a, b) => Number(FIRST.includes(b.id)) - Number(FIRST.includes(a.id)))

test.each(sample(patterns, FIRST.length))('in $id, what was shown has happened', async ({ load }) => {
  const pattern = (await load()).default
  const property = fc.property(choice, fc.boolean(), actions, async (start, isSimulated, list) => {
    await open(pattern, start)
    await (isSimulated ? settle() : release(2, page.workers[0]))
    await play(list)
  })
  await fc.assert(property, { numRuns: sampleSize(8, 20) })
})
