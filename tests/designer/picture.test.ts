// The picture of a running design: what it shows, and that it stays tidy however the user has placed the components.
import { range } from 'd3-array'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../src/designer/compileDesign.ts'
import { writeDesign } from '../../src/designer/document/writeDesign.ts'
import { pictureOf } from '../../src/designer/picture/picture.ts'
import { designOfTemplate } from '../../src/designer/templates/template.ts'
import { TEMPLATES } from '../../src/designer/templates/templates.ts'
import { designOf } from '../../src/designer/testing.ts'
import type { TestDesign } from '../../src/designer/testRuns.ts'
import { type Box, centreOf, ORIGIN } from '../../src/drawing/canvas/geometry.ts'
import { createComposer, type Drawing } from '../../src/drawing/compose.ts'
import type { Area } from '../../src/drawing/layout/fit.ts'
import type { Picture } from '../../src/drawing/picture.ts'
import { createMomentFactory, findDrawingProblems } from '../patterns/drawings.ts'
import { findGeometryProblems, STAGES } from '../patterns/geometry.ts'
import { covers } from '../patterns/outline.ts'
import { finalSample } from '../patterns/pictures.ts'

const [DESKTOP, , PHONE] = STAGES as [Area, Area, Area]
/** A queue's tube has all its places here, however wide the labels around it are. */
const WIDE: Area = { ...DESKTOP, width: 1500 }
const HALF_WIDTH: Area = { width: 560, height: 480, maxScale: 1 }

function play(written: TestDesign, interventions: string[] = [], untilMs = 4100) {
  const design = designOf(written)
  const picture: Picture<unknown> = pictureOf(writeDesign(design))
  const sample = finalSample(compileDesign(design), { interventions, untilMs })
  const moment = createMomentFactory(picture)(sample)
  const draw = (area = DESKTOP, highlighted: string[] = []) => createComposer(picture)({ ...moment, highlighted }, area)
  return { picture, sample, moment, draw, description: picture.describe(moment) }
}

const textsOf = ({ shapes }: Drawing) => shapes.flatMap(({ text }) => text?.content ?? [])
const shapesOf = ({ shapes }: Drawing, key: RegExp) => shapes.filter((shape) => key.test(shape.key))

/** A user decides how large a design is, and a queue takes its room from its link. */
const isAboutSize = (problem: string) => /is shrunk|px long|more than \d+ words/.test(problem)

const shop = (policies = {}): TestDesign => ({
  components: [
    { id: 'users', kind: 'client', rate: 40 },
    { id: 'api', name: 'API', kind: 'service', replicas: 3, workers: 99, routes: { read: [{ call: 'db' }] } },
    { id: 'db', kind: 'database', workers: 2, shape: 'fixed' },
  ],
  connections: [
    { from: 'users', to: 'api' },
    { from: 'api', to: 'db', ...policies },
  ],
  objectives: [{ kind: 'success', percent: 99, withinMs: 300 }],
})

describe('the figure', () => {
  test.each([
    ['timely responses', [], /^100%,.*,\d+\sms,p99 latency/],
    ['late responses', ['slow db x40 from 0s'], /^0%,.*,≥ 3\.\d\ss,p99 so far/],
    ['requests that hang', ['crash db at 0s'], /^0%,.*,≥ (4|3\.9)\ss,p99 so far/],
    ['refused calls', ['kill db at 0s'], /^0%,.*,\d+\sms,p99 with failures/],
  ])('with %s', (_, faults, figures) => expect(textsOf(play(shop(), faults).draw()).join()).toMatch(figures))

  test('counts a timeout as a wait', () => {
    const connections = [{ from: 'users', to: 'api', timeoutMs: 250 }]
    expect(play({ ...shop(), connections }, ['crash api-1 at 0s']).description).toMatch(/p99 latency: 250\sms/)
  })

  test('forgets the requests that hung long ago', () => {
    const { description } = play(shop(), ['crash db at 0s', 'restart db at 1s'], 7000)
    expect(description).toMatch(/p99 latency: \d+\sms .*failed: 0, still unanswered: 0/)
  })

  test('shows the objective that is being missed', () => {
    const objectives = [{ kind: 'success' }, { kind: 'success', route: 'read', withinMs: 5 }] as const
    expect(play({ ...shop(), objectives: [...objectives] }).description).toMatch(/^0% succeed in 5\sms \(read\)/)
  })
})

test('a slow database stands out, and its queue fills', () => {
  const drawing = play(shop(), ['slow db x20 from 0s']).draw(WIDE)
  expect(shapesOf(drawing, /^backlog db/).length).toBeGreaterThanOrEqual(5)
  expect(shapesOf(drawing, /body$/).flatMap(({ key, fill }) => (fill?.includes('warning') ? key : []))).toEqual([
    'node db/body',
  ])
})

describe('a message queue', () => {
  const orders = (worker = {}): TestDesign => ({
    components: [
      { id: 'users', kind: 'client', rate: 40 },
      { id: 'orders', kind: 'queue', maxDeliveries: 1, leaseMs: 500 },
      { id: 'packer', kind: 'worker', ...worker },
    ],
    connections: [
      { from: 'users', to: 'orders' },
      { from: 'orders', to: 'packer' },
    ],
    objectives: [{ kind: 'backlog', withinMs: 2000 }],
  })

  test('fills long before its capacity, and its delay replaces the share of successes', () => {
    const { draw, picture, sample } = play(orders({ workers: 1, timeMs: 400, shape: 'fixed' }))
    expect(shapesOf(draw(WIDE), /^backlog orders/).length).toBeGreaterThan(5)
    expect(textsOf(draw()).join()).toMatch(/4\ss,message delay/)
    expect(findDrawingProblems(picture, [sample]).filter((problem) => !isAboutSize(problem))).toEqual([])
    expect(textsOf(play(orders()).draw())).toContain('100%')
  })

  test('warns of a few messages only if they are overdue', () => {
    const textsWithin = (withinMs: number) => {
      const design = orders()
      const components = design.components.map((part) => (part.kind === 'client' ? { ...part, rate: 2 } : part))
      const { draw } = play({ ...design, components, objectives: [{ kind: 'backlog', withinMs }] }, [
        'crash packer at 0s',
      ])
      return textsOf(draw()).join()
    }
    expect(textsWithin(1000)).toContain('waiting')
    expect(textsWithin(20_000)).not.toContain('waiting')
  })

  test('counts its dead letters', () => {
    expect(play(orders({ errorPercent: 100 })).description).toMatch(/\. \d+ dead letters\./)
  })
})

test('a client shows its degraded responses', () => {
  const components: TestDesign['components'] = [
    { id: 'users', kind: 'client', rate: 10 },
    { id: 'api', kind: 'service', routes: { read: [{ call: 'db', optional: true }] } },
    { id: 'db', kind: 'database', errorPercent: 100 },
  ]
  expect(textsOf(play({ ...shop(), components }).draw())).toContain('100% degraded')
})

test('an open breaker has a sign, and is described', () => {
  const { draw, description } = play(shop({ timeoutMs: 100, breaker: {} }), ['crash db at 0s'])
  expect(shapesOf(draw(), /sign$/)).toMatchObject([{ key: 'link api db/sign', detail: 'circuit breaker open' }])
  expect(description).toContain('From API to db: circuit breaker open.')
})

test('the connection whose calls hold every worker has a sign, until they are answered', () => {
  const design = shop()
  const components = design.components.map((part) => (part.kind === 'service' ? { ...part, workers: 4 } : part))
  const signsUnder = (faults: string[]) => shapesOf(play({ ...design, components }, faults).draw(), /sign$/)
  const sign = { key: 'link api db/sign', detail: 'these calls tie up the workers' }
  expect(signsUnder(['crash db at 0s', 'restart db at 2s'])).toMatchObject([sign])
  expect(signsUnder(['pause db from 0s to 1s'])).toEqual([])
  expect(signsUnder(['slow api-1 x400 from 0s'])).toEqual([])
})

test('a stack shows the faults of single replicas, and its link is broken only when all of theirs are', () => {
  const partly = play(shop(), ['crash api-2 at 0s', 'cut api-1<->db from 0s'], 100).draw()
  expect(textsOf(partly)).toEqual(expect.arrayContaining(['API × 3', '1 of 3 down']))
  expect(shapesOf(partly, /tear$/)).toHaveLength(1)
  expect(shapesOf(partly, /api db\/line/)).toMatchObject([{ dashes: undefined }])
  const fully = play(
    shop(),
    [1, 2, 3].map((replica) => `cut api-${replica}<->db from 0s`),
    100,
  ).draw()
  expect(shapesOf(fully, /api db\/line/)).toMatchObject([{ dashes: expect.any(String) }])
})

test('a killed process is told from a crash', () => {
  const killed = ['kill db at 0s']
  expect(textsOf(play(shop(), killed, 100).draw())).toContain('killed')
  expect(textsOf(play(shop(), [...killed, 'restart db at 1ms', 'crash db at 2ms'], 100).draw())).toContain('crashed')
})

test('a violation marks the stack that holds its replica', () => {
  const { picture, moment } = play(shop(), ['kill api-2 at 0s'], 100)
  const violationMarks = [{ node: 'api-2', label: '12 failed', isWrong: true }]
  const drawing = createComposer(picture)({ ...moment, violationMarks }, DESKTOP)
  const box = drawing.places.get('api')?.box
  expect(shapesOf(drawing, /violation 0.*outline/)).toMatchObject([box && centreOf(box)])
  expect(textsOf(drawing)).toEqual(expect.arrayContaining(['12 failed', '1 of 3 down']))
})

test('a client shows the same rate whether or not it retries', () => {
  const rateWith = (policies: object) => {
    const connections = [{ from: 'users', to: 'api', timeoutMs: 50, ...policies }]
    return textsOf(play({ ...shop(), connections }, ['crash api-1 at 0s'], 1500).draw()).filter((text) =>
      text.endsWith('/s'),
    )
  }
  expect(rateWith({})).toHaveLength(1)
  expect(rateWith({ retry: { attempts: 3 } })).toEqual(rateWith({}))
})

test('more traffic makes more dots', () => {
  const dotsWith = (faults: string[]) =>
    play(shop(), faults)
      .draw()
      .messages.filter(({ hasLanded }) => hasLanded).length
  expect(dotsWith(['traffic x4 from 0s'])).toBeGreaterThan(dotsWith([]))
})

test.each(['api', 'api-2', 'api>db', 'success figure'])('a story can highlight %s', (id) => {
  expect(shapesOf(play(shop(), [], 100).draw(DESKTOP, [id]), /halo$/)).toHaveLength(1)
})

test('it keeps the arrangement of the layout, and turns it on a phone', () => {
  const { draw } = play({ ...shop(), layout: { users: [0, 0], api: [900, 0], db: [1100, -200] } }, [], 100)
  const direction = ({ places }: Drawing, ...ids: string[]) => {
    const [from = ORIGIN, to = ORIGIN] = ids.flatMap((id) => places.get(id)?.box ?? []).map(centreOf)
    return [Math.sign(to.x - from.x), Math.sign(to.y - from.y)]
  }
  expect(direction(draw(), 'users', 'api')).toEqual([1, 0])
  expect(direction(draw(), 'api', 'db')).toEqual([1, -1])
  expect(direction(draw({ ...DESKTOP, width: 380, height: 370 }), 'users', 'api')).toEqual([1, 0])
  expect(direction(draw(PHONE), 'users', 'api')).toEqual([0, 1])
})

test('a long name is shortened, so that it does not shrink the whole picture', () => {
  const name = 'Customer notification preferences and history'
  const { draw } = play({
    components: [
      { id: 'users', kind: 'client' },
      { id: 'api', kind: 'service', name },
    ],
    connections: [{ from: 'users', to: 'api' }],
  })
  expect(textsOf(draw(PHONE))).toContainEqual(expect.stringMatching(/^Customer.*…/))
})

test('an unfinished design is drawn', () => {
  const { picture, sample } = play({
    components: [
      { id: 'users', kind: 'client' },
      { id: 'mailer', kind: 'worker' },
    ],
  })
  expect(findDrawingProblems(picture, [sample])).toEqual([])
})

test.for(TEMPLATES)(
  'the template $title.en is tidy and legible, even in a traffic spike',
  { tags: ['long'] },
  (template) => {
    const { picture, sample, draw } = play(designOfTemplate(template, 'fr'), ['traffic x10 from 1s'], 2600)
    const problems = findDrawingProblems(picture, [{ ...sample, t: 0 }, sample])
    expect(problems.filter((problem) => !isAboutSize(problem))).toEqual([])
    expect(draw().fit.scale).toBeGreaterThanOrEqual(1)
    for (const area of [PHONE, HALF_WIDTH]) expect(draw(area).fit.scale).toBeGreaterThan(0.6)
  },
)

test('nothing touches among 20 components with long names, wherever they are put', { tags: ['long'] }, async () => {
  const services = range(19).map((index) => ({
    id: `s${index}`,
    name: `Customer notification preferences ${index}`,
    kind: 'service' as const,
    replicas: [12, 4, 5][index] ?? 1,
    routes: { read: [2 * index + 1, 2 * index + 2].filter((next) => next < 19).map((next) => ({ call: `s${next}` })) },
  }))
  const components = [{ id: 'users', kind: 'client' as const }, ...services]
  const positions = fc.array(fc.tuple(fc.nat(1200), fc.nat(800)), { maxLength: 20, size: 'max' })
  const isTidy = fc.property(positions, (points) => {
    const layout = Object.fromEntries(points.map((point, index) => [components[index]?.id, point]))
    const { draw } = play({ components, connections: [{ from: 'users', to: 's0' }], layout }, ['crash s1-1 at 0s'], 100)
    for (const area of [DESKTOP, PHONE])
      expect(findGeometryProblems(draw(area)).filter((problem) => !isAboutSize(problem))).toEqual([])
  })
  await fc.assert(isTidy, { numRuns: 10, examples: [[[]]], endOnFailure: true })
})

test.each([
  [undefined, 'From users to api: connections refused'],
  [{ perReplica: true, window: 1 }, 'From users to api: circuit breaker open for a replica'],
])('the connection to a killed replica says what happens with the breaker %j', (breaker, expected) => {
  const design: TestDesign = {
    components: [
      { id: 'users', kind: 'client' },
      { id: 'api', kind: 'service', replicas: 2 },
    ],
    connections: [{ from: 'users', to: 'api', breaker }],
  }
  expect(play(design, ['kill api-1 at 100ms'], 2000).description).toContain(expected)
})

describe('a real architecture', () => {
  const architecture = (zones?: number, more: Partial<TestDesign> = {}): TestDesign => ({
    ...(zones && { zones }),
    rollout: { drainMs: 1000 },
    components: [
      { id: 'users', kind: 'client', rate: 30, routes: { read: 3, write: 1 } },
      { id: 'cdn', name: 'CDN', kind: 'cdn', ttlMs: 500, staleIfErrorMs: 60_000 },
      { id: 'lb', name: 'Load balancer', kind: 'load-balancer' },
      {
        id: 'api',
        name: 'API',
        kind: 'service',
        replicas: 2,
        workers: 20,
        autoscale: { max: 6, startMs: 2000, periodMs: 2000, targetPercent: 60 },
        routes: { read: [{ call: 'db' }], write: [{ call: 'pay' }, { call: 'db' }] },
      },
      {
        id: 'db',
        name: 'Database',
        kind: 'database',
        replicas: zones ?? 2,
        failover: { detectMs: 1000, promoteMs: 3000 },
      },
      { id: 'pay', name: 'Payments', kind: 'third-party', rateLimit: 20 },
      ...(more.components ?? []),
    ],
    connections: [
      { from: 'users', to: 'cdn' },
      { from: 'cdn', to: 'lb', timeoutMs: 500 },
      { from: 'lb', to: 'api', timeoutMs: 400 },
      { from: 'api', to: 'db', timeoutMs: 100 },
      { from: 'api', to: 'pay' },
      ...(more.connections ?? []),
    ],
  })
  const textsAt = (...run: Parameters<typeof play>) => textsOf(play(...run).draw({ ...DESKTOP, width: 1440 }))
  const OUTAGE = ['crash zone-a at 1s', 'restart zone-a at 6s']

  test('puts each replica in its zone, and the other components outside', () => {
    const { shapes, places } = play(architecture(3), [], 100).draw()
    const regions = shapes.filter(({ key }) => /^zone-.*outline$/.test(key))
    const zonesAround = (id: string) =>
      regions.filter((region) => covers(region, centreOf(places.get(id)?.box as Box))).flatMap(({ parts }) => parts)
    expect(['api-1', 'api-5', 'db-2', 'db-3'].map(zonesAround)).toEqual([
      ['zone-a'],
      ['zone-b'],
      ['zone-b'],
      ['zone-c'],
    ])
    expect(['users', 'cdn', 'lb', 'pay'].flatMap(zonesAround)).toEqual([])
  })

  test('a zone is down only while it is struck as a whole', () => {
    expect(textsAt(architecture(2), OUTAGE, 1100)).toEqual(expect.arrayContaining(['Zone A is down', 'Zone B']))
    expect(textsAt(architecture(2), OUTAGE, 6100)).toContain('Zone A')
    expect(textsAt({ ...shop(), zones: 3 }, ['crash api-2 at 0s'], 100)).toContain('Zone B')
  })

  test.each([undefined, 2])('a standby counts down and takes the crown, with %s zones', (zones) => {
    const notesAt = (untilMs: number) => {
      const drawing = play(architecture(zones), ['crash db-1 at 1s'], untilMs).draw({ ...DESKTOP, width: 1440 })
      const notes = shapesOf(drawing, /^node db-.\/note/).map(({ text }) => text?.content)
      return [...notes, shapesOf(drawing, /crown$/).map(({ parts }) => parts.at(-1))]
    }
    expect(notesAt(900)).toEqual(['primary', 'standby', ['db-1']])
    expect(notesAt(3000)).toEqual(['crashed', 'takes over in 2 s', ['db-2']])
    expect(notesAt(5500)).toEqual(['crashed', 'primary', ['db-2']])
  })

  test('counts only the replicas that have been started', () => {
    const { description, draw } = play(architecture(), ['crash api-1 at 0s', 'crash api-6 at 0s'], 100)
    expect(description).toMatch(/API: 1 running, 1 of 2 down, \d+\/20 workers busy\./)
    expect(textsOf(draw({ ...DESKTOP, width: 1440 }))).toContain('API × 2')
    expect(textsAt(architecture(3), [], 100)).toContain('not running')
  })

  test('shows the replicas that start and those that drain', () => {
    const slow = ['slow api-1 x300 from 0s', 'slow api-2 x300 from 0s']
    expect(play(architecture(), slow, 4500).description).toMatch(/API: 2 running, .*\d more starting/)
    expect(textsAt(architecture(), ['do api-1 drain at 0s'], 500)).toContain('1 draining')
  })

  test('shows a third party and its rejections, and the hits and stale answers of a CDN', () => {
    expect(textsAt(architecture(), [], 1100).join()).toMatch(/CDN,\d+% hits.*Payments,third party/)
    expect(textsAt(architecture(), ['traffic x8 from 0s'], 2100).join()).toMatch(/Payments,rejects \d+\/s/)
    expect(textsAt(architecture(), ['kill lb at 1s'], 3100)).toContain('100% stale')
  })

  test('the control plane appears only with a fault, and its plan outlives it', () => {
    expect(textsAt(architecture(2), [], 100)).not.toContain('Control plane')
    expect(textsAt(architecture(2), ['cut control-plane--* from 0s'], 100)).toContain('Control plane')
    const { description } = play(architecture(2), ['crash db-1 at 0s', 'crash control-plane at 5s'], 5100)
    expect(description).toMatch(/Control plane: crashed.*Database 2 \(primary\)/)
  })

  const workers = (count: number): Partial<TestDesign> => ({
    components: [
      { id: 'orders', kind: 'queue', zone: 'regional' },
      ...range(count).map((index) => ({ id: `w${index}`, kind: 'worker' as const, replicas: 2 })),
    ],
    connections: [{ from: 'api', to: 'orders' }, ...range(count).map((index) => ({ from: 'orders', to: `w${index}` }))],
  })

  test('a design that is too large for regions keeps its stacks, and lists its zones', () => {
    const drawing = play(architecture(3, workers(5)), OUTAGE, 1100).draw()
    expect(drawing.places.get('w0-2')?.stack).toBe('w0')
    expect(textsOf(drawing)).toEqual(expect.arrayContaining(['Zone A is down', 'Zone B', 'Zone C']))
  })

  test.for([
    [undefined, 0],
    [2, 0],
    [3, 0],
    [3, 1],
    [2, 3],
    [3, 5],
  ] as const)('with %s zones and %s workers, it is tidy and nothing moves', { tags: ['long'] }, ([zones, count]) => {
    const faults = [zones ? 'crash zone-a at 1s' : 'crash db-1 at 1s', 'traffic x8 from 0s']
    const { picture, sample, draw } = play(architecture(zones, count > 0 ? workers(count) : {}), faults, 6000)
    const samples = [0, 1.5, 3, 6].map((seconds) => ({ ...sample, t: seconds * 1e6 }))
    expect(findDrawingProblems(picture, samples).filter((problem) => !isAboutSize(problem))).toEqual([])
    if (count === 0) for (const area of STAGES) expect(draw(area).fit.scale).toBeGreaterThan(0.75)
  })
})
