import { expect, test } from 'vitest'
import type { PageStep } from '../../../impact/nextStep.ts'
import type { Run } from '../../../sim/run.ts'
import { type Circumstances, createStepFinder, NO_OFFER } from './stepFinder.ts'

const REPAIR = { kind: 'repair' } as PageStep
const SAFEGUARD = { kind: 'safeguard' } as PageStep
const STOPPED: Circumstances = { run: {} as Run, level: 'stopped', isViolated: false }

function setUp() {
  const jobs: { resolve(step: PageStep): void; reject(error: Error): void }[] = []
  const seen = { offer: NO_OFFER, closings: 0 }
  const finder = createStepFinder({
    runner: {
      run: () => new Promise((resolve, reject) => jobs.push({ resolve, reject })),
      close() {
        seen.closings += 1
      },
    },
    playhead: () => 0,
    publish(offer) {
      seen.offer = offer
    },
  })
  async function answer(index: number, step: PageStep | Error): Promise<void> {
    if (step instanceof Error) jobs[index]?.reject(step)
    else jobs[index]?.resolve(step)
    // Lets the finder's callback run.
    await Promise.resolve()
  }
  finder.follow(STOPPED)
  return { finder, jobs, seen, answer }
}

test('a level that comes back has its step without another search', async () => {
  const { finder, jobs, seen, answer } = setUp()
  await answer(0, REPAIR)
  finder.follow({ ...STOPPED, level: 'degraded' })
  expect(seen.offer.step).toBe(REPAIR)
  await answer(1, SAFEGUARD)
  finder.follow(STOPPED)
  expect(seen.offer.step).toBe(REPAIR)
  expect(jobs).toHaveLength(2)
})

test('a repair is no longer offered once the system works again', async () => {
  const { finder, seen, answer } = setUp()
  await answer(0, REPAIR)
  finder.follow({ ...STOPPED, level: 'working' })
  expect(seen.offer.step).toBeNull()
})

test('after an action, no earlier answer is shown, even one that was still being sought', async () => {
  const { finder, seen, answer } = setUp()
  await answer(0, REPAIR)
  finder.follow({ ...STOPPED, level: 'degraded' })
  finder.withdraw()
  finder.follow(STOPPED)
  await answer(1, REPAIR)
  expect(seen).toEqual({ offer: NO_OFFER, closings: 1 })
})

test('after a failure, it only asks again on request', async () => {
  const { finder, jobs, seen, answer } = setUp()
  await answer(0, new Error('The worker could not be loaded.'))
  finder.follow({ ...STOPPED, level: 'degraded' })
  expect([seen.offer.hasFailed, jobs.length]).toEqual([true, 1])
  finder.retry()
  await answer(1, REPAIR)
  expect(seen.offer).toEqual({ step: REPAIR, hasFailed: false })
})
