// Tests the breaker's statechart call by call, without a network. The expected behaviour comes from Resilience4j's
// documentation, CircuitBreakerStateMachine and CircuitBreakerMetrics.
import { describe, expect, it } from 'vitest'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { startMachine, stepMachine } from '../../../sim/machine/adapter.ts'
import type { MachineAction, StepResult } from '../../../sim/machine/step.ts'
import type { Settings } from '../../../sim/run.ts'
import type { BreakerSettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import { type BreakerContext, breakerFields, breakerMachine } from './breaker.ts'

/** Drives a breaker directly. For example, `play('SSF')` makes two calls that succeed and one that fails. */
function createDriver(variant: string, parameters: Settings = {}) {
  const settings = resolveSettings(pattern, variant, parameters) as BreakerSettings
  const nodes = [{ id: 'breaker', role: 'breaker' }]
  let now = 0
  let calls = 0
  let sent: unknown[] = []
  let timers: Record<string, number> = {}
  let step: StepResult = startMachine(breakerMachine, {
    id: 'breaker',
    role: 'breaker',
    settings,
    variant,
    nodes,
    disk: {},
    now,
    random: 0,
  })
  follow(step.actions)

  function follow(actions: readonly MachineAction[]): void {
    for (const action of actions) {
      if (action.type === 'timer') timers[action.id] = now + action.delayMs
      else if (action.type === 'cancel') delete timers[action.id]
      else if (action.type === 'effect' && action.name === 'send')
        sent.push((action.params as { message: unknown }).message)
    }
  }
  function deliver(event: { type: string; [field: string]: unknown }): void {
    step = stepMachine(breakerMachine, step.snapshot, { ...event, now: 0, elapsed: now, random: 0 })
    follow(step.actions)
  }
  const message = (type: string, call: number, from: string, rest = {}) =>
    deliver({ type, message: { type, call, ...rest }, from, id: 0, fail: false })

  const driver = {
    get state() {
      return step.snapshot.value
    },
    get shown() {
      return breakerFields.show(step.snapshot.context as BreakerContext)
    },
    get timers() {
      return Object.keys(timers)
    },
    /** Returns and clears the messages sent so far. */
    sent() {
      const taken = sent
      sent = []
      return taken
    },
    later(ms: number) {
      now += ms
    },
    request: () => message('request', ++calls, 'client'),
    requestAgain: () => message('request', calls, 'client'),
    response: (call: number) => message('response', call, 'service'),
    error: (call: number) => message('error', call, 'service', { why: 'error' }),
    timeout: (call: number) => deliver({ type: 'callTimeout', about: call }),
    operator: (action: 'forceOpen' | 'forceClose' | 'reset') => deliver({ type: action }),
    /** S: success, F: failure, L: success after a slow call's time, each call answered before the next begins. */
    play(results: string) {
      for (const result of results) {
        driver.request()
        if (result === 'L') now += settings.slowCallDurationThreshold + 1
        if (result === 'F') driver.error(calls)
        else driver.response(calls)
      }
    },
    /** Lets the wait in the open state pass. */
    wait() {
      now += settings.waitDurationInOpenState
      const timer = driver.timers.find((id) => id.includes('waitDurationInOpenState'))
      timers = {}
      deliver({ type: timer ?? 'no wait is running' })
    },
  }
  return driver
}

const small = { slidingWindowSize: 4, minimumNumberOfCalls: 4, permittedNumberOfCallsInHalfOpenState: 2 }

describe('rate: the closed breaker', () => {
  it.each([
    ['opens when the rate equals the threshold', small, 'SSFF', 'open'],
    ['stays closed below the threshold', small, 'SSSF', 'closed'],
    ['decides nothing below the minimum number of calls', { ...small, slidingWindowSize: 10 }, 'FFF', 'closed'],
    ['decides at the minimum number of calls', { ...small, slidingWindowSize: 10 }, 'FFFF', 'open'],
    ['takes a minimum above the window for the full window', { ...small, minimumNumberOfCalls: 100 }, 'FFFF', 'open'],
    ['forgets the oldest call of a full window', { ...small, failureRateThreshold: 75 }, 'FFSSFF', 'closed'],
    ['looks at the latest calls only', { ...small, failureRateThreshold: 75 }, 'FFSSFFF', 'open'],
    ['opens on a success, if that completes the minimum', small, 'FFSS', 'open'],
    ['opens when the slow call rate equals its threshold', { ...small, slowCallRateThreshold: 50 }, 'SSLL', 'open'],
    ['stays closed below the slow call rate threshold', { ...small, slowCallRateThreshold: 50 }, 'SSSL', 'closed'],
    ['does not add slow calls to failed ones', { ...small, slowCallRateThreshold: 50 }, 'SSLF', 'closed'],
  ])('%s', (_, parameters, results, state) => {
    const driver = createDriver('rate', parameters)
    driver.play(results)
    expect(driver.state).toBe(state)
  })

  it('counts a call as slow only when it took longer than the threshold', () => {
    const parameters = { ...small, slidingWindowSize: 1, slowCallDurationThreshold: 200, slowCallRateThreshold: 100 }
    const equal = createDriver('rate', parameters)
    const longer = createDriver('rate', parameters)
    for (const [driver, ms] of [[equal, 200] as const, [longer, 201] as const]) {
      driver.request()
      driver.later(ms)
      driver.response(1)
    }
    expect([equal.state, longer.state]).toEqual(['closed', 'open'])
  })

  it('shows a rate only from the minimum number of calls on', () => {
    const driver = createDriver('rate', { ...small, failureRateThreshold: 100 })
    driver.play('SFS')
    expect(driver.shown).toMatchObject({ calls: 3, failureRate: null })
    driver.play('S')
    expect(driver.shown).toMatchObject({ calls: 4, failureRate: 25, threshold: 100 })
  })
})

describe('rate: the open and the half-open breaker', () => {
  function opened(parameters: Settings = {}) {
    const driver = createDriver('rate', { ...small, ...parameters })
    driver.play('FFFF')
    driver.sent()
    return driver
  }

  it('rejects every call while open, with a fallback', () => {
    const driver = opened()
    driver.request()
    expect(driver.sent()).toEqual([{ type: 'rejected', call: 5, fallback: true }])
    expect(driver.shown.rejected).toBe(1)
  })

  it('turns half-open when the wait is over and sends as many probes as permitted, no more', () => {
    const driver = opened()
    driver.wait()
    for (let call = 5; call <= 7; call++) driver.request()
    expect(driver.state).toBe('halfOpen')
    expect(driver.sent()).toEqual([
      { type: 'probe', call: 5 },
      { type: 'probe', call: 6 },
      { type: 'rejected', call: 7, fallback: true },
    ])
  })

  it('does not permit another probe because one has been answered', () => {
    const driver = opened()
    driver.wait()
    driver.play('S')
    driver.request()
    driver.request()
    expect(driver.sent().filter((one) => (one as { type: string }).type === 'probe').length).toBe(2)
    expect(driver.state).toBe('halfOpen')
  })

  it.each([
    ['closes when the probes stay below the threshold', {}, 'SS', 'closed'],
    ['opens again when they reach it', {}, 'SF', 'open'],
    ['waits for all permitted probes, whatever the first ones gave', {}, 'F', 'halfOpen'],
    ['judges slowness too', { slowCallRateThreshold: 50 }, 'LS', 'open'],
    // Resilience4j's half-open window holds the permitted calls, and the minimum is min(minimumNumberOfCalls, size).
    ['judges at a minimum below the permitted calls', { minimumNumberOfCalls: 1, slidingWindowSize: 4 }, 'S', 'closed'],
  ])('%s', (_, parameters, results, state) => {
    const driver = opened(parameters)
    driver.wait()
    driver.play(results)
    expect(driver.state).toBe(state)
  })

  it('begins with empty metrics when it closes', () => {
    const driver = opened()
    driver.wait()
    driver.play('SS')
    expect(driver.shown).toMatchObject({ calls: 0, failureRate: null })
    driver.play('FFF')
    expect(driver.state).toBe('closed')
    driver.play('F')
    expect(driver.state).toBe('open')
  })

  it('begins with empty metrics and fresh permits in every half-open state', () => {
    const driver = opened()
    driver.wait()
    driver.play('SF')
    driver.wait()
    driver.play('SS')
    expect(driver.state).toBe('closed')
  })

  it('keeps showing while open why it opened', () => {
    expect(opened().shown).toMatchObject({ calls: 4, failureRate: 100 })
  })

  it('does not let a call from before it opened decide in the half-open state', () => {
    const driver = createDriver('rate', small)
    driver.request()
    driver.play('FFFF')
    driver.wait()
    driver.error(1)
    expect(driver.shown).toMatchObject({ calls: 0 })
    driver.play('SS')
    expect(driver.state).toBe('closed')
  })
})

describe('a call that times out', () => {
  it('counts as one failure; its late response is ignored', () => {
    const driver = createDriver('rate', { ...small, slowCallRateThreshold: 100, failureRateThreshold: 100 })
    driver.request()
    expect(driver.timers).toEqual(['callTimeout 1'])
    driver.later(1000)
    driver.timeout(1)
    driver.sent()
    driver.later(50)
    driver.response(1)
    expect(driver.shown).toMatchObject({ calls: 1, late: 1, inFlight: 0 })
    expect(driver.sent()).toEqual([])
  })

  it('is reported to the client', () => {
    const driver = createDriver('rate', small)
    driver.request()
    driver.sent()
    driver.timeout(1)
    expect(driver.sent()).toEqual([{ type: 'error', call: 1, why: 'timeout' }])
  })

  it('never times out after its response', () => {
    const driver = createDriver('rate', small)
    driver.play('S')
    expect(driver.timers).toEqual([])
    driver.timeout(1)
    expect(driver.shown).toMatchObject({ calls: 1 })
  })

  it('is one call, however often the network delivers its request', () => {
    const driver = createDriver('rate', small)
    driver.request()
    driver.requestAgain()
    expect(driver.sent()).toEqual([{ type: 'request', call: 1 }])
  })
})

describe('consecutive', () => {
  it.each([
    ['opens at the threshold', 'FFFFF', 'open'],
    ['stays closed one failure before it', 'FFFF', 'closed'],
    ['starts again at a success', 'FFFFSFFFF', 'closed'],
  ])('%s', (_, results, state) => {
    const driver = createDriver('consecutive')
    driver.play(results)
    expect(driver.state).toBe(state)
  })

  // Hystrix and opossum: one trial decides.
  it.each([
    ['S', 'closed'],
    ['F', 'open'],
  ])('lets one trial decide: %s', (result, state) => {
    const driver = createDriver('consecutive')
    driver.play('FFFFF')
    driver.wait()
    driver.play(result)
    expect(driver.state).toBe(state)
  })

  // gobreaker: with more permitted calls, any failure opens and all must succeed.
  it.each([
    ['SS', 'halfOpen'],
    ['SSS', 'closed'],
    ['SF', 'open'],
  ])('with three permitted calls: %s', (results, state) => {
    const driver = createDriver('consecutive', { permittedNumberOfCallsInHalfOpenState: 3 })
    driver.play('FFFFF')
    driver.wait()
    driver.play(results)
    expect(driver.state).toBe(state)
  })
})

describe('timed', () => {
  it('closes automatically when the wait is over, without a probe', () => {
    const driver = createDriver('timed')
    driver.play('FFFFF')
    expect(driver.state).toBe('open')
    driver.sent()
    driver.wait()
    expect(driver.state).toBe('closed')
    driver.request()
    expect(driver.sent()).toEqual([{ type: 'request', call: 6 }])
  })
})

describe('count', () => {
  it('opens at the threshold, however many calls succeed in between', () => {
    const driver = createDriver('count')
    driver.play('FSSSFSSSSFSSSFSSSS')
    expect(driver.state).toBe('closed')
    driver.play('F')
    expect(driver.state).toBe('open')
  })

  it('counts a failure for as long as the rolling window, not longer', () => {
    const inTime = createDriver('count')
    const tooLate = createDriver('count')
    for (const [driver, ms] of [[inTime, 9999] as const, [tooLate, 10_000] as const]) {
      driver.play('F')
      driver.later(ms)
      driver.play('FFFF')
    }
    expect([inTime.state, tooLate.state]).toEqual(['open', 'closed'])
  })
})

describe('adaptive', () => {
  const noise = 'SSSSSFSSSSSSFSSSSSSF'

  it('puts its threshold a margin above the usual failure rate', () => {
    const driver = createDriver('adaptive')
    driver.play(noise.repeat(5))
    expect(driver.state).toBe('closed')
    expect(driver.shown).toMatchObject({ baseline: 15, threshold: 40 })
  })

  it('opens at a rate that a fixed threshold would tolerate', () => {
    const adaptive = createDriver('adaptive')
    const fixed = createDriver('rate')
    for (const driver of [adaptive, fixed]) driver.play(`${'S'.repeat(100)}SFSFSFSFSFSFSFSF`)
    expect([adaptive.state, fixed.state]).toEqual(['open', 'closed'])
  })

  it('never lets its threshold rise above the ceiling', () => {
    const driver = createDriver('adaptive')
    driver.play('FFFFFFFFF')
    expect(driver.shown).toMatchObject({ baseline: 100, threshold: 80 })
    driver.play('F')
    expect(driver.state).toBe('open')
  })

  it('does not learn from probes', () => {
    const driver = createDriver('adaptive')
    driver.play('S'.repeat(100))
    driver.play('F'.repeat(20))
    expect(driver.state).toBe('open')
    const { baseline } = driver.shown
    driver.wait()
    driver.play('FF')
    expect(driver.shown.baseline).toBe(baseline)
  })
})

describe('manual', () => {
  it('never opens without an operator', () => {
    const driver = createDriver('manual')
    driver.play('F'.repeat(50))
    expect(driver.state).toBe('closed')
  })
})

describe('an operator', () => {
  it.each(pattern.variants.map(({ id }) => id))('forces a %s breaker open or closed, and resets it', (variant) => {
    const driver = createDriver(variant)
    driver.operator('forceOpen')
    driver.request()
    expect(driver.state).toBe('forcedOpen')
    expect(driver.sent()).toEqual([{ type: 'rejected', call: 1, fallback: true }])
    driver.operator('forceClose')
    driver.play('F'.repeat(30))
    expect(driver.state).toBe('forcedClosed')
    expect(driver.sent()).toContainEqual({ type: 'request', call: 31 })
    driver.operator('reset')
    expect(driver.state).toBe('closed')
  })

  it('clears the metrics of a closed breaker by a reset', () => {
    const driver = createDriver('rate', small)
    driver.play('FFF')
    driver.operator('reset')
    driver.play('FFF')
    expect(driver.state).toBe('closed')
  })

  it('cancels the wait by forcing an open breaker open', () => {
    const driver = createDriver('rate', small)
    driver.play('FFFF')
    driver.operator('forceOpen')
    expect(driver.timers.filter((id) => id.includes('waitDurationInOpenState'))).toEqual([])
  })
})

describe('a breaker that is switched off', () => {
  it('lets everything through and counts nothing', () => {
    const driver = createDriver('rate', { ...small, breaker: false })
    driver.play('FFFFFFFF')
    expect(driver.state).toBe('forcedClosed')
    expect(driver.shown).toMatchObject({ calls: 0, rejected: 0 })
  })
})
