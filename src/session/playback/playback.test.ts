// Tests playback: speed, stepping, seeking, waiting for the simulation, and notifying views of new frames.
import { describe, expect, test } from 'vitest'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import type { Run } from '../../sim/run.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import { createTestSession } from '../testing/testSession.ts'

const baseRun: Run = defaultRun(toyPattern)

async function openSession(run: Run = baseRun, playing = false) {
  const load = async (id: string) => (id === 'toy' ? toyPattern : null)
  const testSession = createTestSession(createFakeWorkers(load), load)
  await testSession.useSession.getState().open(run, { playing, speed: 1 })
  await testSession.settle()
  return { ...testSession, session: testSession.useSession.getState, playback: testSession.usePlayback.getState }
}

describe('playing', () => {
  test('advances with wall-clock time at the chosen speed', async () => {
    const { playback, playhead, frame, frames } = await openSession()
    playback().setSpeed(0.5)
    playback().play()
    frame(100)
    frame(100)

    expect(playhead()).toBe(100_000)
    expect(frames.current()).toMatchObject({ t: 100_000, speed: 0.5, playing: true })
    playback().pause()
    frame(100)
    expect(playhead()).toBe(100_000)
  })

  test('does not advance while no view is subscribed to frames', async () => {
    const { playhead, frame, frames, removeFrameListener } = await openSession(baseRun, true)
    removeFrameListener()
    const before = playhead()
    for (let i = 0; i < 3; i++) frame(100)
    expect(playhead()).toBe(before)
    frames.subscribe(() => {})
    frame(100)
    expect(playhead()).toBe(before + 100_000)
  })

  test('stays at a round time until every hold is released, even if it is told to play', async () => {
    const { playback, playhead, frame } = await openSession(baseRun, true)
    frame(123)
    const releaseFirst = playback().hold()
    const releaseSecond = playback().hold()
    playback().play()
    frame(100)
    releaseFirst()
    frame(100)
    expect(playhead()).toBe(130_000)

    releaseSecond()
    frame(100)
    expect(playhead()).toBe(230_000)
  })

  test('stops at the end, and restarts from the beginning when played again', async () => {
    const { playback, playhead, frame, pendingFrameCount } = await openSession()
    playback().setSpeed(100)
    playback().play()
    for (let i = 0; i < 10; i++) frame(100)

    expect(playback()).toMatchObject({ playing: false, playheadUs: baseRun.until })
    expect(pendingFrameCount()).toBe(0)
    playback().toggle()
    expect(playback()).toMatchObject({ playing: true, playheadUs: 0 })
    frame(1)
    expect(playhead()).toBe(100_000)
  })

  test.each([0.01, 'auto'] as const)('at speed %s, speeds up to reach a stop in the time allowed', async (speed) => {
    const { playback, playhead, frame } = await openSession()
    playback().setSpeed(speed)
    playback().playTo(1_000_000, 0.45)
    for (let i = 0; i < 4; i++) frame(100)
    expect(playhead()).toBeLessThan(1_000_000)
    frame(100)
    expect(playback()).toMatchObject({ playing: false, playheadUs: 1_000_000 })
  })

  test('stays at the end when paused again there', async () => {
    const { playback, frame } = await openSession()
    playback().setSpeed(100)
    playback().play()
    for (let i = 0; i < 10; i++) frame(100)

    playback().pause()
    expect(playback()).toMatchObject({ playing: false, playheadUs: baseRun.until })
  })

  test('does not run ahead of the simulation', async () => {
    const load = async () => toyPattern
    const workers = createFakeWorkers(load, 6)
    const { useSession, usePlayback, playhead, frame, settle } = createTestSession(workers, load)
    await useSession.getState().open({ ...baseRun, until: 60_000_000 }, { speed: 100 })
    // The worker receives the pattern to preload and the run, and sends one batch.
    for (const phase of ['in', 'in', 'out'] as const) {
      workers.step(phase)
      await null
    }
    for (let i = 0; i < 5; i++) frame(200)

    const { frontier } = useSession.getState()
    expect(frontier).toBeGreaterThan(0)
    expect(frontier).toBeLessThan(60_000_000)
    expect(playhead()).toBe(frontier)
    expect(usePlayback.getState().playing).toBe(true)
    await settle()
    frame(50)
    expect(playhead()).toBeCloseTo(frontier + 5_000_000)
  })

  test('does not jump back while an edited run is resimulated up to the playhead', async () => {
    const { session, playback, playhead, frame, settle } = await openSession({ ...baseRun, until: 60_000_000 })
    playback().seek(30_000_000)
    playback().play()
    session().addInterventions({ kind: 'crash', node: 'n1', at: 1_000_000 })
    frame(100)
    expect(playhead()).toBeGreaterThanOrEqual(30_000_000)
    await settle()
    frame(100)
    expect(playhead()).toBeGreaterThanOrEqual(30_100_000)
  })

  test('stays where it was sent if a fault is added beyond what the waiting frames show', async () => {
    const load = async () => toyPattern
    const workers = createFakeWorkers(load, 6)
    const { useSession, usePlayback, playhead, frames, settle } = createTestSession(workers, load)
    await useSession.getState().open({ ...baseRun, until: 60_000_000 }, { playing: false })
    for (const phase of ['in', 'in', 'out'] as const) {
      workers.step(phase)
      await null
    }
    usePlayback.getState().pause()
    usePlayback.getState().seek(50_000_000)
    expect(frames.current().t).toBeLessThan(40_000_000)
    useSession.getState().addInterventions({ kind: 'crash', node: 'n1', at: 40_000_000 })
    await settle()

    expect(playhead()).toBe(50_000_000)
  })

  test('ends where a limit stopped the run', async () => {
    const { playback, frame } = await openSession({
      ...baseRun,
      interventions: [{ kind: 'do', node: 'n1', action: 'loop', at: 500_000 }],
    })
    playback().play()
    for (let i = 0; i < 10; i++) frame(100)

    expect(playback()).toMatchObject({ playing: false, playheadUs: 500_000 })
  })

  test('does not catch up on the time that the tab was hidden', async () => {
    const { playback, playhead, frame } = await openSession()
    playback().play()
    frame(60_000)

    expect(playhead()).toBe(250_000)
  })
})

describe('the speed', () => {
  test('moves through the presets from 0.01 to 100', async () => {
    const { playback } = await openSession()
    const speedsUp = Array.from({ length: 8 }, () => {
      playback().faster()
      return playback().speed
    })
    expect(speedsUp).toEqual([2, 5, 10, 20, 50, 100, 100, 100])
    playback().setSpeed(0.03)
    const speedsDown = Array.from({ length: 3 }, () => {
      playback().slower()
      return playback().speed
    })
    expect(speedsDown).toEqual([0.02, 0.01, 0.01])
    playback().setSpeed(0.03)
    playback().faster()
    expect(playback().speed).toBe(0.05)
    playback().setSpeed(1e9)
    expect(playback().speed).toBe(100)
  })
})

describe('stepping', () => {
  test('visits each visible event, forwards and backwards', async () => {
    const { playback, playhead, recording } = await openSession({
      ...baseRun,
      until: 400_000,
      interventions: [{ kind: 'crash', node: 'n1', at: 150_000 }],
    })
    const steps = [playhead()]
    for (;;) {
      playback().stepEvent(1)
      if (playhead() === steps.at(-1)) break
      steps.push(playhead())
    }

    const hidden = /^(timer|disk|node\.context)/
    const times = new Set([...recording().events].flatMap(({ type, t }) => (hidden.test(type) ? [] : [t])))
    expect(steps).toEqual([...times].sort((a, b) => a - b))
    expect(steps).toContain(150_000)
    expect(steps.length).toBeGreaterThan(5)
    for (const step of steps.toReversed().slice(1)) {
      playback().stepEvent(-1)
      expect(playhead()).toBe(step)
    }
    playback().stepEvent(-1)
    expect(playhead()).toBe(0)
  })

  test('pauses playback when stepping by event, and stays within the run when stepping by second', async () => {
    const { playback, playhead } = await openSession(baseRun, true)
    playback().stepEvent(1)
    expect(playback().playing).toBe(false)
    playback().seek(500_000)
    playback().stepSecond(1)
    expect(playhead()).toBe(1_500_000)
    playback().stepSecond(1)
    playback().stepSecond(1)
    expect(playhead()).toBe(baseRun.until)
    playback().seekToStart()
    playback().stepSecond(-1)
    expect(playhead()).toBe(0)
    playback().seekToEnd()
    expect(playhead()).toBe(baseRun.until)
  })
})

describe('the current frame', () => {
  test('shows a crash in the first animation frame after the worker has responded', async () => {
    const { session, playback, frames, frame, workers } = await openSession()
    playback().seek(1_000_000)
    session().addInterventions({ kind: 'crash', node: 'n2', at: 1_000_000 })
    frame()
    const statuses: unknown[] = []
    frames.subscribe(() => statuses.push(frames.current().snapshot.nodes.n2?.status))
    await workers.settle()
    frame()
    expect(statuses).toEqual(['crashed'])
  })

  test('holds the snapshot and faults at the playhead, and is the same object until they change', async () => {
    const { session, playback, frames, recording, settle } = await openSession()
    session().addInterventions(
      { kind: 'crash', node: 'n1', at: 1_000_000 },
      { kind: 'pause', node: 'n2', from: 500_000, to: 1_500_000 },
    )
    await settle()
    playback().seek(999_999)
    expect(frames.current().snapshot.nodes.n1?.status).toBe('up')
    const { faults } = frames.current()
    expect(faults.paused).toEqual(['n2'])
    playback().seek(1_000_000)
    expect(frames.current().snapshot.nodes.n1?.status).toBe('crashed')
    expect(frames.current()).toBe(frames.current())
    playback().seek(1_499_999)
    expect(frames.current().faults.paused).toEqual(['n2'])
    playback().seek(1_500_000)
    expect(frames.current().faults.paused).toEqual([])

    const sent = [...recording().events].find(({ type }) => type === 'message.sent')
    if (sent?.type !== 'message.sent') throw new Error('no message')
    expect(frames.current().outcomeOf(sent.id)).toEqual({ t: sent.due, reason: null })
  })

  test('is sent to listeners once per animation frame, and only if it changed', async () => {
    const { session, playback, frames, frame, settle } = await openSession()
    playback().pause()
    let notifications = 0
    const unsubscribe = frames.subscribe(() => {
      notifications += 1
    })
    for (const t of [1, 2, 3]) playback().seek(t)
    expect(notifications).toBe(0)
    frame()
    expect(notifications).toBe(1)
    frame()
    expect(notifications).toBe(1)
    session().addInterventions({ kind: 'crash', node: 'n1', at: 3 })
    await settle()
    frame()
    expect(notifications).toBe(2)
    unsubscribe()
    playback().seek(7)
    frame()
    expect(notifications).toBe(2)
  })

  test('is sent again when the trace grows, since the outcome of messages in flight may now be known', async () => {
    const { session, playback, frames, frame, settle } = await openSession({ ...baseRun, until: 105_000 })
    playback().seekToEnd()
    frame()
    const [flight] = frames.current().snapshot.flights.values()
    expect(frames.current().outcomeOf(flight?.id ?? 0)).toBeUndefined()
    let notifications = 0
    frames.subscribe(() => {
      notifications += 1
    })
    session().setUntil(200_000)
    await settle()
    frame()

    expect(notifications).toBe(1)
    expect(frames.current().outcomeOf(flight?.id ?? 0)).toEqual({ t: flight?.due, reason: null })
  })

  test('updates the playhead in the store at most ten times a second, including the final position', async () => {
    const { playback, usePlayback, frame } = await openSession()
    const published: number[] = []
    usePlayback.subscribe(({ playheadUs }, before) => {
      if (playheadUs !== before.playheadUs) published.push(playheadUs)
    })
    playback().play()
    for (let i = 0; i < 100; i++) frame(10)
    expect(published.length).toBeGreaterThanOrEqual(9)
    expect(published.length).toBeLessThanOrEqual(10)
    playback().pause()
    expect(playback().playheadUs).toBe(1_000_000)

    published.length = 0
    for (let i = 0; i < 30; i++) {
      playback().seek(i * 1000)
      frame(10)
    }
    for (let i = 0; i < 20; i++) frame(10)
    expect(published.length).toBeLessThanOrEqual(5)
    expect(published.at(-1)).toBe(29_000)
  })

  test('has its playhead moved back to the new end when the run is shortened', async () => {
    const { session, playback, playhead, settle } = await openSession()
    playback().seek(2_900_000)
    session().setUntil(1_000_000)
    await settle()

    expect(playhead()).toBe(1_000_000)
  })
})
