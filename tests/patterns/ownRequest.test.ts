// The user's request is followed in every lab that has a request button. What leads to which response is worked out
// here backwards from each response, apart from the code that follows the request forwards.
import { group } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { describeOutcome, nameRequest } from '../../src/app/lab/ownRequest/describeOutcome.ts'
import { createRequestFollower } from '../../src/app/lab/ownRequest/followRequest.ts'
import { findOfferedRequest } from '../../src/app/lab/requests/offeredRequest.ts'
import type { Pattern, Situation } from '../../src/pattern-api/definePattern.ts'
import { yourTurnOf } from '../../src/pattern-api/initialRuns.ts'
import { type RunSpec, simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../src/pattern-parts/views/folds.ts'
import { ringFold } from '../../src/patterns/chord/claims/ringView.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { primer, registry } from '../../src/patterns/registry.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import { createWording } from '../../src/sim/interventions/wording/wording.ts'
import { advanceSnapshot, initialSnapshot } from '../../src/sim/replay/runSnapshot.ts'
import { createTraceBuffer } from '../../src/sim/replay/traceBuffer.ts'
import { isSending, type TraceEvent } from '../../src/sim/trace.ts'
import { formatDuration } from '../../src/text/durations.ts'
import type { Language } from '../../src/text/localizedText.ts'

const PRESS_MS = 2537
const UNTIL_MS = 12_000

/** Presses the button, and plays on. Returns null if the lab has no button. */
function press(pattern: Pattern, spec: Omit<RunSpec, 'untilMs'>) {
  const { run, settings, trace: before } = simulateSpec(pattern, { ...spec, untilMs: PRESS_MS })
  const topology = pattern.topology(settings, run.variant, run.seed)
  const snapshot = advanceSnapshot(initialSnapshot(topology.nodes.map(({ id }) => id)), before, before.length)
  const line = findOfferedRequest(pattern, run, topology)?.press(snapshot, run.until).request
  if (!line) return null
  const interventions = [...(spec.interventions ?? []), printIntervention(line)]
  const { trace } = simulateSpec(pattern, { ...spec, interventions, untilMs: UNTIL_MS })
  const followed = createRequestFollower(line)(createTraceBuffer(trace))
  const context = { pattern, variant: run.variant, rules: pattern.impact?.(settings, run.variant) }
  function lineAt(t: number, lang: Language = 'en'): string {
    const wording = createWording(pattern, topology, lang)
    return `${line && nameRequest(line, wording)}: ${describeOutcome(followed, t, context, wording)}`
  }
  return { line, settings, topology, trace, followed, lineAt }
}

/** Returns the id of the event from which each one follows. */
function listParents(trace: readonly TraceEvent[]): (number | undefined)[] {
  const departures = new Map<number, number>()
  const timers = new Map<string, { readonly id: number; readonly due: number }[]>()
  return trace.map((event, id) => {
    if (isSending(event)) departures.set(event.id, id)
    if (event.type === 'message.delivered') return departures.get(event.id)
    if (event.type === 'message.duplicated') return trace[departures.get(event.of) ?? id]?.cause
    if (event.type !== 'timer.set' && event.type !== 'timer.fired') return event.cause
    const set = timers.get(`${event.node} ${event.timer}`) ?? []
    timers.set(`${event.node} ${event.timer}`, set)
    if (event.type === 'timer.set') {
      set.push({ id, due: event.due })
      return event.cause
    }
    const onTime = set.findIndex(({ due }) => due === event.t)
    const index = onTime >= 0 ? onTime : set.findLastIndex(({ due }) => due < event.t)
    return index >= 0 ? set.splice(index, 1)[0]?.id : undefined
  })
}

/** Returns the messages that lead to each request's response, latest first, by the request's id. */
function listWays(trace: readonly TraceEvent[]): Map<number, number[]> {
  const parents = listParents(trace)
  const ways = new Map<number, number[]>()
  for (const [end, response] of trace.entries()) {
    if (response.type !== 'operation.completed') continue
    const way: number[] = []
    for (let id = parents[end]; id !== undefined; id = parents[id]) {
      const event = trace[id] as TraceEvent
      if (isSending(event)) way.push(event.id)
    }
    ways.set(response.id, way)
  }
  return ways
}

const OUTCOME_WORDS = {
  ok: /: (succeeded|accepted|acknowledged|partial response|failed) |: sent$/,
  fail: /: (failed |rejected by |.+ from |not sent)/,
  unknown: /: (timed out|outcome unknown) /,
}

function expectFollowed(pattern: Pattern, spec: Omit<RunSpec, 'untilMs'>, isHealthy: boolean): void {
  const pressed = press(pattern, spec)
  if (!pressed) return void expect(pattern.operations).toEqual({})
  const { line, trace, followed, lineAt } = pressed
  const where = `${spec.variant}: ${spec.interventions?.join('; ')}`
  const startId = trace.findIndex(({ type, t }) => type === 'operation.invoked' && t === line.at)
  const start = trace[startId]
  if (start?.type !== 'operation.invoked') return void expect(lineAt(line.at), where).toMatch(/: not sent$/)
  const end = trace.filter((event) => event.type === 'operation.completed').find(({ id }) => id === start.id)

  const ways = listWays(trace)
  const own = ways.get(start.id) ?? []
  const others = new Set([...ways].flatMap(([id, way]) => (id === start.id ? [] : way)))
  const marked = [...followed.messages.keys()]
  expect(
    marked.filter((id) => others.has(id) && !own.includes(id)),
    where,
  ).toEqual([])

  const first = trace.filter(isSending).filter(({ cause }) => cause === startId)
  if (isHealthy && first.length > 0) expect(marked, where).not.toEqual([])
  const response = trace[end?.cause ?? -1]
  if (response?.type === 'message.delivered') expect(marked, where).toContain(response.id)

  const lastWaiting = (end?.t ?? Number.POSITIVE_INFINITY) - 1
  if (lastWaiting >= line.at) expect(lineAt(lastWaiting), where).toMatch(/: waiting$/)
  if (!end) return
  expect(lineAt(end.t), where).toMatch(OUTCOME_WORDS[end.outcome])
  const { family, id } = pattern.card
  const canLoseWrites = family === 'replication' || id === 'write-ahead-log' || id === 'split-brain'
  if (end.outcome === 'ok' && !lineAt(end.t).includes('declined'))
    expect(lineAt(end.t).includes(': acknowledged '), where).toBe(canLoseWrites && line.operation !== 'get')
  if (end.t > line.at && !lineAt(end.t).endsWith('not sent'))
    expect(lineAt(end.t), where).toContain(` after ${formatDuration(end.t - line.at).en}`)
  for (const lang of ['en', 'fr'] as const) expect(lineAt(end.t, lang), where).not.toMatch(/undefined|null|NaN|@|\[/)
}

/** Faults on the node that the request goes to first, and on every link. */
function listFaults(pattern: Pattern, situation: Situation): string[] {
  const pressed = press(pattern, situation)
  if (!pressed) return []
  const { line, followed, topology } = pressed
  const node = [...followed.messages.values()][0]?.[0]?.to ?? topology.nodes.find(({ id }) => id !== line.client)?.id
  return [
    `slow ${node} x5 from 1s`,
    `pause ${node} from 2s to 4s`,
    `crash ${node} at 2600ms`,
    'drop 30% on * from 1s',
    'duplicate 50% on * from 1s',
    'traffic x4 from 1s to 5s',
  ]
}

describe.each([...registry, primer])('$id', ({ load }) => {
  test('the halo keeps to the request and the line is true, healthy and under faults', { tags: 'long' }, async () => {
    const pattern = (await load()).default
    const situation = yourTurnOf(pattern) as Situation
    expectFollowed(pattern, situation, true)
    for (const fault of listFaults(pattern, situation))
      expectFollowed(pattern, { ...situation, interventions: [...situation.interventions, fault] }, false)
  })
})

test.each([
  [
    'chord',
    [],
    /^Look up a key \(54\): succeeded after \d+ ms \(owner: n56\)$/,
    /^Chercher une clé \(54\): succès après .*n56\)$/,
  ],
  ['distributed-cache', [], /: succeeded after \d+ ms \(price: €\d+\)$/, /\(prix\s: \d+\s€\)$/],
  ['message-queue', [], /^Send a message: accepted after/, /: requête acceptée après/],
  ['stream-windows', [], /^Send an event.*: sent$/, /: requête envoyée$/],
  ['leader-follower', [], /: acknowledged after/, /: écriture acquittée après/],
  ['split-brain', [], /: acknowledged after .* \(ticket: \d+\)$/, /: écriture acquittée après .*\(billet/],
  [
    'circuit-breaker',
    ['do breaker forceOpen at 1s'],
    /: rejected by the breaker after 2 ms$/,
    /: rejet par le disjoncteur après 2\sms$/,
  ],
  [
    'circuit-breaker',
    ['fail 100% at service from 2500ms'],
    /: error from the service after/,
    /: erreur du service après/,
  ],
  ['circuit-breaker', ['crash breaker at 2500ms'], /: failed after .* \(timeout\)$/, /: échec après .* \(timeout\)$/],
  [
    'api-gateway',
    ['crash products at 2s', 'crash orders at 2s', 'crash users at 2s'],
    /: 50\d from the gateway after/,
    /: erreur 50\d de la passerelle après/,
  ],
  ['retry', ['crash service at 1s'], /: timed out after/, /: timeout après/],
  ['retry', ['crash client at 2600ms'], /: outcome unknown after 63 ms$/, /: issue inconnue après/],
  ['retry', ['crash client at 1s'], /: not sent$/, /: requête non envoyée$/],
])('the line of %s with %j', async (id, interventions, en, fr) => {
  const pattern = (await loadPattern(id)) as Pattern
  const pressed = press(pattern, { ...yourTurnOf(pattern), interventions })
  expect(pressed?.lineAt(Number.POSITIVE_INFINITY)).toMatch(en)
  expect(pressed?.lineAt(Number.POSITIVE_INFINITY, 'fr')).toMatch(fr)
})

test('a saga names the service that refused it, and not one whose compensation was retried', async () => {
  const pattern = (await loadPattern('saga')) as Pattern
  const interventions = ['do payment refuseNext at 2s', 'fail 100% at stock from 2850ms to 3200ms']
  const pressed = press(pattern, { ...yourTurnOf(pattern), parameters: { requestRate: 0 }, interventions })
  expect(pressed?.trace.filter(isSending).map(({ message }) => message.type)).toContain('error')
  expect(pressed?.lineAt(Number.POSITIVE_INFINITY)).toMatch(
    /: refusal from the Payment service after .* \(compensated\)$/,
  )
})

test.each([
  ['cap', 'ask a withdraw amount=5000 at 1s'],
  ['consistency-models', 'ask ann withdraw x=5000 at 1s'],
])('in %s, a withdrawal that is declined is not acknowledged', async (id, line) => {
  const pattern = (await loadPattern(id)) as Pattern
  const { trace } = simulateSpec(pattern, { parameters: { requestRate: 0 }, interventions: [line], untilMs: 5000 })
  const completed = trace.find((event) => event.type === 'operation.completed') ?? expect.fail('No response.')
  const request = { ...completed, operation: { type: 'withdraw' }, invoked: 0, completed }
  expect([completed.outcome, pattern.acknowledgesWrite?.(request)]).toEqual(['ok', false])
})

test('a trace that arrives in batches, and is then forked, gives what it gives at once', async () => {
  const pattern = (await loadPattern('chord')) as Pattern
  const healthy = press(pattern, { ...yourTurnOf(pattern), interventions: [] })
  const cut = press(pattern, { ...yourTurnOf(pattern), interventions: ['drop 100% on * from 2700ms'] })
  if (!healthy || !cut) throw new Error('Chord has a request button.')
  const follow = createRequestFollower(healthy.line)
  const buffer = createTraceBuffer()
  for (const batch of group(healthy.trace, ({ t }) => t).values()) {
    buffer.append(batch)
    follow(buffer)
  }
  expect(follow(buffer).messages).toEqual(healthy.followed.messages)

  const fork = cut.trace.findIndex(({ t }) => t >= 2_700_000)
  buffer.truncate(fork)
  buffer.append(cut.trace.slice(fork))
  expect(follow(buffer).operation).toEqual(cut.followed.operation)
  expect(cut.followed.operation).not.toEqual(healthy.followed.operation)
})

test.each(['chord', 'scatter-gather', 'api-composition', 'saga'])(
  'amid the traffic of %s, the captions tell the request, even if they have told others before',
  async (id) => {
    const pattern = (await loadPattern(id)) as Pattern
    const situation = yourTurnOf(pattern) as Situation
    const { trace = [], followed, settings = {} } = press(pattern, situation) ?? {}
    const { start, next } = pattern.captions(settings, situation.variant)
    const told: TraceEvent[] = []
    trace.reduce((state, event, index) => next(state, event, () => told.push(event), index), start)
    const { invoked = 0, completed, id: own } = followed?.operation ?? {}
    const meanwhile = told.filter(({ t }) => t >= invoked && t <= (completed?.t ?? 0))
    const isOwn = (event: TraceEvent) =>
      'message' in event ? followed?.messages.has(event.id) : 'client' in event && event.id === own
    expect(meanwhile).not.toEqual([])
    expect(meanwhile.filter((event) => !isOwn(event))).toEqual([])
  },
)

test('Chord’s picture stays on the lookup until a moment after it has ended', async () => {
  const pattern = (await loadPattern('chord')) as Pattern
  const { trace = [], followed } =
    press(pattern, { ...yourTurnOf(pattern), interventions: ['traffic x4 from 1s'] }) ?? {}
  const { id, completed } = followed?.operation ?? {}
  const shownAt = (us: number) =>
    foldTrace(
      ringFold,
      trace.filter(({ t }) => t <= us),
    ).latest?.id
  const endUs = completed?.t ?? 0
  expect([endUs - 1, endUs + 1_900_000].map(shownAt)).toEqual([id, id])
  expect(shownAt(endUs + 4_000_000)).not.toBe(id)
})

test('Chord’s captions leave a scripted lookup once the picture has moved on to the user’s', async () => {
  const pattern = (await loadPattern('chord')) as Pattern
  const interventions = ['ask n8 lookup key=54 at 100ms', 'ask n1 lookup key=59 at 101ms']
  const { trace, settings, run } = simulateSpec(pattern, {
    parameters: { requestRate: 0 },
    interventions,
    untilMs: 3000,
  })
  const { start, next } = pattern.captions(settings, run.variant)
  const keys: (string | undefined)[] = []
  trace.reduce(
    (state, event, id) => next(state, event, ({ says }) => keys.push(/key (\d+)/.exec(says.en)?.[1]), id),
    start,
  )
  expect(keys).toEqual(['54', '59', '59'])
})
