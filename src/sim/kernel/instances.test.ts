import { expect, test } from 'vitest'
import { setup } from 'xstate'
import type { Model, Role } from '../model.ts'
import { effects } from '../node.ts'
import { createSimulation } from '../simulation.ts'
import { simulateLines, toyRun } from '../testing.ts'
import { toyModel, toySettings } from '../toyModel.ts'
import type { InstanceStep, TraceEvent } from '../trace.ts'
import { traceHash } from '../traceHash.ts'
import { traceLine } from '../traceText.ts'

const params: InstanceStep = { instance: 'a', kind: 'started', previous: null, state: 'open', transitions: [] }
const RECORD = { type: 'recordInstance', params } as const
const SAVE = [{ type: 'write', params: { key: 'a', value: 1 } }, { type: 'sync' }] as const

function modelWith(record: readonly (typeof RECORD)[]): Model {
  const machine = setup({ actions: effects }).createMachine({
    on: { note: { actions: record }, save: { actions: [...SAVE, ...record, ...SAVE] }, diskFull: { target: '.full' } },
    initial: 'open',
    states: { open: {}, full: {} },
  })
  const greeter: Role = { ...(toyModel.roles.greeter as Role), machine, show: () => ({}) }
  return { ...toyModel, roles: { ...toyModel.roles, greeter } }
}

const model = modelWith([RECORD])
const simulate = (lines: readonly string[], of = model) => simulateLines(lines, {}, 1000, 1, of)

/** Lists the time of each record, with that of its cause and that of its event, in ms. */
const timesIn = (trace: readonly TraceEvent[]) =>
  trace.flatMap((event) =>
    (event.instances ?? []).map(({ t, cause }) => ({
      at: t / 1000,
      causedAt: (trace[cause ?? -1]?.t ?? Number.NaN) / 1000,
      carriedAt: event.t / 1000,
    })),
  )

test('a record waits for the last sync of its step, so a crash before that leaves none', () => {
  expect(timesIn(simulate(['do n1 save at 10ms']))).toEqual([{ at: 12, causedAt: 10, carriedAt: 12 }])
  expect(timesIn(simulate(['do n1 save at 10ms', 'crash n1 at 11.5ms']))).toEqual([])
})

test('a node that survives a full disk has still taken its step', () => {
  expect(timesIn(simulate(['disk full n1 from 5ms', 'do n1 save at 10ms']))).toHaveLength(1)
})

const SLOW = ['slow n1 x4 from 5ms', 'do n1 note at 10ms']

test('a record of an instant without events goes on the next event, also after an edit', () => {
  const simulation = createSimulation(toyRun([...SLOW, 'crash n2 at 900ms']), model, toySettings)
  simulation.advance(500_000)
  expect(timesIn(simulation.trace)).toEqual([])
  simulation.advance(1_000_000)
  const [{ at = 0 } = {}] = timesIn(simulation.trace)
  expect(at).toBeGreaterThan(10)
  expect(timesIn(simulation.trace)).toEqual([{ at, causedAt: 10, carriedAt: 900 }])
  const edited = toyRun([...SLOW, 'crash n2 at 700ms'])
  simulation.edit(edited.interventions, edited.until)
  simulation.advance(edited.until)
  expect(timesIn(simulation.trace)).toEqual([{ at, causedAt: 10, carriedAt: 700 }])
})

test('records change neither the text of a trace nor its hash', () => {
  const lines = ['do n1 note at 1ms', 'do n1 save at 2ms', ...SLOW, 'crash n2 at 900ms']
  const [recorded, plain] = [simulate(lines), simulate(lines, modelWith([]))]
  expect(timesIn(recorded)).toHaveLength(3)
  expect(recorded.map(traceLine)).toEqual(plain.map(traceLine))
  expect(traceHash(recorded)).toBe(traceHash(plain))
})
