// At every instant of runs with random faults, the values that a chart shows agree with the trace's own account.
// @module-tag long
import { assert, expect, test } from 'vitest'
import { changeAt, indexInstances, listUnfinished, valuesAt } from '../../src/app/lab/inspector/indexes/instances.ts'
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { serviceFields } from '../../src/patterns/idempotence/protocol/service.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { queueFields } from '../../src/patterns/message-queue/protocol/queue.ts'
import { acceptorFields } from '../../src/patterns/paxos/protocol/acceptor.ts'
import { replicaFields } from '../../src/patterns/quorum-store/protocol/fields.ts'
import { coordinatorFields } from '../../src/patterns/two-phase-commit/protocol/coordinator.ts'
import { RANDOM_KINDS, randomInterventions } from '../../src/sim/check/randomInterventions.ts'
import { statechartOf } from '../../src/sim/machine/statechart.ts'
import { randomStream } from '../../src/sim/random.ts'
import { type DiskSnapshot, diskAfterCrash, foldDisk } from '../../src/sim/replay/diskSnapshot.ts'
import type { NodeSnapshot } from '../../src/sim/replay/nodeSnapshot.ts'
import { createTraceBuffer } from '../../src/sim/replay/traceBuffer.ts'
import type { Run, Settings } from '../../src/sim/run.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import type { InstanceId, InstanceValues, TraceEvent } from '../../src/sim/trace.ts'
import { findTakenArrows } from '../../src/view/statechart/arrows.ts'
import { chartOfRun } from '../../src/view/statechart/chartOfRun.ts'
import { sampleSize } from '../tools/level.ts'
import { findInstanceProblems } from './instances.ts'
import { findTextProblems } from './shape/texts.ts'

const RUNS = sampleSize(6, 60)
const UNTIL_US = 4 * US_PER_S

/** A node that is up, at the end of an instant. */
interface Instant {
  readonly node: NodeSnapshot
  /** What the chart shows of each unfinished instance. */
  readonly shown: ReadonlyMap<InstanceId, InstanceValues | undefined>
  /** What the node has written and still remembers, even if its disk has since been wiped. */
  readonly written: DiskSnapshot
}

/** Returns pairs of what the chart shows and what the trace says. */
type Comparison = (instant: Instant) => (readonly [unknown, unknown])[]

const CASES: readonly (readonly [pattern: string, role: string, Settings, Comparison])[] = [
  ['paxos', 'acceptor', { requestRate: 3 }, ({ node, shown }) => [[shown.get(1), acceptorFields.of(node)]]],
  [
    'two-phase-commit',
    'coordinator',
    {},
    ({ node, shown }) =>
      (coordinatorFields.of(node).transactions ?? []).map(({ tx, state, participants, votes, unacknowledged }) => {
        const awaited = state === 'waiting' ? participants.filter((id) => !votes.includes(id)) : unacknowledged
        return [shown.get(Number(tx.slice(1))), { participants, votes, awaited, isDecided: state !== 'waiting' }]
      }),
  ],
  [
    'idempotence',
    'service',
    { requestRate: 5 },
    ({ node, shown }) =>
      (serviceFields.of(node).keys ?? []).map((entry) => {
        const [key = ''] = entry.split(' ')
        return [`${key} → ${shown.get(key)?.answer ?? '…'}`, entry]
      }),
  ],
  [
    'message-queue',
    'queue',
    { visibilityTimeout: 300 },
    ({ node, shown, written }) => {
      const { waiting = [], handedOut = {} } = queueFields.of(node)
      const stored = Object.values(written).map(({ value }) => value) as ({ id: number; received: number } | null)[]
      return [...waiting, ...Object.keys(handedOut).map(Number)].map((id) => [
        shown.get(id),
        { holder: handedOut[id] ?? null, received: stored.find((message) => message?.id === id)?.received },
      ])
    },
  ],
  [
    'quorum-store',
    'replica',
    { readRepair: 'blocking' },
    ({ node, shown }) => {
      const numberOf = (id: InstanceId) => Number(String(id).split(' ')[1])
      const latest = [...shown.keys()].sort((a, b) => numberOf(a) - numberOf(b)).at(-1)
      const progress = replicaFields.of(node).coordinates?.split(' ')[1]
      if (latest === undefined && progress === undefined) return []
      const { replies, needed } = shown.get(latest ?? '') ?? {}
      return [[`${Math.min(Number(replies), Number(needed))}/${needed}`, progress]]
    },
  ],
]

function drawRun(pattern: Pattern, parameters: Settings, seed: number): Run {
  const variant = pattern.variants[seed % pattern.variants.length]?.id ?? ''
  const topology = pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed)
  const window = { fromUs: US_PER_S / 2, toUs: UNTIL_US - US_PER_S }
  const interventions = randomInterventions(randomStream(seed, 'values'), topology, pattern, RANDOM_KINDS, window, 6)
  return { ...defaultRun(pattern, variant), parameters, seed, until: UNTIL_US, interventions }
}

/** Yields each instant at which the node is up, and its fields or its instances change. */
function* instantsOf(id: string, trace: readonly TraceEvent[], index: ReturnType<ReturnType<typeof indexInstances>>) {
  const context = {}
  let written: DiskSnapshot = {}
  let isUp = true
  let hasChanged = false
  for (const [position, event] of trace.entries()) {
    const isOwn = 'node' in event && event.node === id
    if (isOwn && event.type === 'node.context') Object.assign(context, event.changes)
    if (isOwn && event.type !== 'disk.lost')
      written = event.type === 'node.crashed' ? diskAfterCrash(written) : foldDisk(written, event)
    if (isOwn && (event.type === 'node.crashed' || event.type === 'node.restarted'))
      isUp = event.type !== 'node.crashed'
    hasChanged ||= (isOwn && event.type === 'node.context') || event.instances?.some(({ node }) => node === id) === true
    const { t } = event
    if (trace[position + 1]?.t === t) continue
    if (isUp && hasChanged) {
      const shown = listUnfinished(index, t).map((instance) => {
        const change = changeAt(index.changes.get(instance), t)
        return [instance, change && valuesAt(change, t)] as const
      })
      yield { t, node: { context } as NodeSnapshot, shown: new Map(shown), written }
    }
    hasChanged = false
  }
}

test.each(CASES)('%s: the values of the %s’s instances are true', async (id, role, parameters, compare) => {
  const pattern = await loadPattern(id)
  const instances = pattern?.roles[role]?.instances
  assert(pattern && instances)
  let compared = 0
  for (let seed = 1; seed <= RUNS; seed++) {
    const run = drawRun(pattern, parameters, seed)
    const settings = resolveSettings(pattern, run.variant, parameters)
    const { advance, trace, topology } = createSimulation(run, pattern, settings)
    advance(run.until)
    const command = formatRunCommand(run)
    expect(findInstanceProblems({ trace }), command).toEqual([])
    const { chart } = chartOfRun(statechartOf(instances.machine), instances, settings, run)
    for (const node of topology.nodes.filter((spec) => spec.role === role)) {
      const index = indexInstances(node.id, chart)(createTraceBuffer([...trace]))
      for (const { values } of index.all) {
        const phrases = (values && instances.describeValues?.(values, { nameOf: String })) ?? []
        expect(phrases.length).toBeLessThanOrEqual(3)
        expect(findTextProblems(phrases, 'describeValues')).toEqual([])
      }
      for (const instant of instantsOf(node.id, trace, index))
        for (const [shown, actual] of compare(instant)) {
          expect(shown, `${node.id} at ${instant.t} µs of ${command}`).toEqual(actual)
          compared++
        }
    }
  }
  expect(compared).toBeGreaterThan(5 * RUNS)
})

test('an acceptor’s chart stops at a higher promise, at a refusal and at a promise that reports its value', async () => {
  const pattern = await loadPattern('paxos')
  const instances = pattern?.roles.acceptor?.instances
  assert(pattern && instances)
  const interventions = ['ask p1 propose at 100ms', 'ask p2 propose at 110ms', 'ask p2 propose at 500ms']
  const { run, settings, trace } = simulateSpec(pattern, { parameters: { jitter: 0 }, interventions, untilMs: 1000 })
  const { chart, content } = chartOfRun(statechartOf(instances.machine), instances, settings, run)
  const stops = indexInstances(
    'a1',
    chart,
  )(createTraceBuffer([...trace])).all.flatMap(({ transitions, values }) =>
    findTakenArrows(chart, transitions, new Set()).map(({ id }) => [content.arrows?.[id]?.en, values?.promised]),
  )
  expect(stops.slice(0, 5)).toEqual([
    ['Prepare: promises to refuse lower ballots', 11],
    ['higher Prepare: raises its promise', 12],
    ['lower ballot: refuses', 12],
    ['Accept: accepts the value', 12],
    ['higher Prepare: promises, and reports its value', expect.any(Number)],
  ])
})
