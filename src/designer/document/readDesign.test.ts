import { describe, expect, test } from 'vitest'
import * as z from 'zod'
import defaults from '../../../tests/compat/design-defaults-1.json' with { type: 'json' }
import { EXAMPLE_DESIGNS, exampleDesign } from '../../../tests/tools/exampleDesigns.ts'
import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import { scaleDown } from '../scaling/scaleDown.ts'
import { designOf } from '../testing.ts'
import { readDesign, requireDesign } from './readDesign.ts'
import { designSchema, type WrittenDesign } from './schema.ts'
import { writeDesign } from './writeDesign.ts'

const users = { id: 'users', kind: 'client' } as const
const api = { id: 'api', kind: 'service' } as const
const db = { id: 'db', kind: 'database' } as const
const jobs = { id: 'jobs', kind: 'queue' } as const
const usersToApi = { from: 'users', to: 'api' }

/** Every kind of component, step, policy and objective, with only the fields that have no default. */
const smallest: WrittenDesign = {
  faultlineDesign: 1,
  components: [
    users,
    { id: 'edge', kind: 'gateway' },
    { id: 'balancer', kind: 'load-balancer', healthCheck: {} },
    { ...api, routes: { read: [{ parallel: [{ call: 'db', cache: 'cache' }] }], write: [{ publish: 'jobs' }] } },
    { id: 'cache', kind: 'cache' },
    db,
    jobs,
    { id: 'mailer', kind: 'worker' },
  ],
  connections: [
    { from: 'users', to: 'edge', retry: {}, breaker: {}, rateLimit: { rate: 2.5 } },
    { from: 'edge', to: 'balancer' },
    { from: 'balancer', to: 'api' },
    { from: 'jobs', to: 'mailer' },
  ],
}

describe('a valid design', () => {
  test('gets the defaults of format 1, which never change', () => {
    const objectives = ['recovery', 'backlog', 'no-duplicate-write', 'no-lost-message'].map((kind) => ({ kind }))
    const frozen = {
      ...requireDesign(smallest),
      otherObjectives: requireDesign({ ...smallest, objectives }).objectives,
    }
    expect(frozen).toEqual(defaults)
  })

  test('keeps every value that is written', () => {
    const written = {
      faultlineDesign: 1,
      network: { latencyMs: 1, jitterMs: 0 },
      components: [
        { id: 'users', kind: 'client', rate: 200, keys: 1000, routes: { read: 100 } },
        {
          id: 'api',
          kind: 'service',
          replicas: 3,
          workers: 16,
          timeMs: 5,
          routes: { read: [{ call: 'db', cache: 'cache' }] },
        },
        { id: 'cache', kind: 'cache', ttlMs: 30000, warm: true },
        { id: 'db', kind: 'database', workers: 2, timeMs: 25, queue: 200 },
      ],
      connections: [
        { from: 'users', to: 'api', timeoutMs: 2000 },
        { from: 'api', to: 'cache', timeoutMs: 50 },
        { from: 'api', to: 'db', timeoutMs: 400, retry: { attempts: 1 }, bulkhead: 8 },
      ],
      objectives: [{ kind: 'success', percent: 99, withinMs: 300 }],
      layout: { users: [0, 0] },
    }
    expect(requireDesign(written)).toMatchObject(written)
  })

  test.each([...EXAMPLE_DESIGNS.map(exampleDesign), requireDesign(smallest)])(
    'is the same after being written back (%#)',
    (design) => {
      const written = writeDesign(design)
      expect(requireDesign(written)).toEqual(design)
      expect(JSON.stringify(writeDesign(requireDesign(design)))).toBe(JSON.stringify(written))
    },
  )

  test.each([
    ...EXAMPLE_DESIGNS.map(exampleDesign),
    requireDesign({ ...smallest, name: '30', layout: { db: [-1, 2] } }),
  ])('is the same with its numbers and booleans in quotation marks (%#)', (design) => {
    const quoted = JSON.stringify(design, (key, value) =>
      key !== 'faultlineDesign' && ['number', 'boolean'].includes(typeof value) ? String(value) : value,
    )
    expect(requireDesign(JSON.parse(quoted))).toEqual(design)
  })

  test.each([null, ''])('has no name where that is %j', (name) => {
    const components = smallest.components.map((component) => ({ ...component, name }))
    expect(requireDesign({ ...smallest, name, components })).toEqual(requireDesign(smallest))
  })

  test('is scaled down in the same way with numbers in quotation marks', () => {
    const scaled = (rate: unknown, workers: unknown) =>
      scaleDown({
        ...base,
        components: [
          { ...users, rate },
          { ...api, workers },
        ],
      })
    expect(scaled(4000, 64)).toMatchObject({ design: { components: [{ rate: 1000 }, { workers: 16 }] } })
    expect(scaled('4000', '64')).toEqual(scaled(4000, 64))
  })

  test('is written without its defaults and implied connections', () => {
    const components = [{ ...users, routes: { read: 1 } }, { ...api, routes: { read: [{ call: 'db' }] } }, db]
    const design = designOf({ components, connections: [{ from: 'api', to: 'db' }, usersToApi], objectives: [] })
    expect(writeDesign(design)).toEqual({ faultlineDesign: 1, components, connections: [usersToApi], objectives: [] })
  })

  test.each([true, false])('is written with an optional switch only if it is on (%s)', (isOn) => {
    const read = [{ call: 'db', cache: 'cache', lateFill: isOn, essential: isOn }]
    const design = designOf({
      components: [users, { ...api, cancelsAbandoned: isOn, routes: { read } }, db, { id: 'cache', kind: 'cache' }],
      connections: [{ ...usersToApi, breaker: { perReplica: isOn } }],
    })
    const written = JSON.stringify(writeDesign(design))
    for (const field of ['lateFill', 'essential', 'cancelsAbandoned', 'perReplica'])
      expect(written.includes(field), field).toBe(isOn)
  })

  test('may send some messages round a queue again', () => {
    const worker = { id: 'mailer', kind: 'worker' as const, steps: [{ publish: 'jobs', percent: 50 }] }
    const connections = [
      { from: 'users', to: 'jobs' },
      { from: 'jobs', to: 'mailer' },
    ]
    expect(designOf({ components: [users, jobs, worker], connections }).connections).toHaveLength(3)
  })

  test.each(['orders-db', 'on-call', 'at-home', 'node-a', 'the-db', 'x4', 'message', 'a_b-1'])(
    'can have the id %s, which fault lines can name',
    (id) => {
      designOf({ components: [users, { ...api, id }], connections: [{ from: 'users', to: id }] })
      expect(parseLine(`partition users,${id} | ${id} at 1s`)).toMatchObject({
        intervention: { groups: [['users', id], [id]] },
      })
      expect(parseLine(`drop 5% on ${id}--users from 1s`)).toMatchObject({
        intervention: { link: { a: id, b: 'users' } },
      })
    },
  )
})

test('the published schema is generated from the validator', async () => {
  const schema = z.toJSONSchema(designSchema, { io: 'input' })
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot('../../../public/design.schema.json')
})

const base = { faultlineDesign: 1, components: [users, api], connections: [usersToApi] }
const withApi = (fields: object, ...others: object[]) => ({
  ...base,
  components: [users, { ...api, ...fields }, ...others],
})
const withUsers = (fields: object) => ({ ...base, components: [{ ...users, ...fields }, api] })
const withSteps = (steps: unknown[], ...others: object[]) => withApi({ routes: { read: steps } }, db, ...others)
const withPolicy = (policy: object) => ({ ...base, connections: [{ ...usersToApi, ...policy }] })
const connected = (design: object, ...connections: object[]) => ({
  ...design,
  connections: [usersToApi, ...connections],
})
const listOf = <T>(length: number, item: (index: number) => T) => Array.from({ length }, (_, index) => item(index))

/** A chain of services, each of which calls the next one `calls` times. */
function chain(length: number, calls: number, policy = {}) {
  const steps = (index: number) => (index + 1 < length ? listOf(calls, () => ({ call: `s${index + 1}` })) : [])
  return {
    faultlineDesign: 1,
    components: [
      users,
      ...listOf(length, (index) => ({ id: `s${index}`, kind: 'service', routes: { read: steps(index) } })),
    ],
    connections: listOf(length, (index) => ({
      from: index === 0 ? 'users' : `s${index - 1}`,
      to: `s${index}`,
      ...policy,
    })),
  }
}

const MISTAKES: readonly (readonly [document: unknown, where: string, message: string])[] = [
  [null, '', 'version of its format'],
  [{ ...base, faultlineDesign: '1' }, '', 'Write "faultlineDesign": 1'],
  [{ faultlineDesign: 2, regions: [] }, '', 'uses format 2'],
  [{ faultlineDesign: 1, component: [] }, '', 'no field “component”. Did you mean “components”?'],
  [
    withApi({ replica: 2 }),
    'components[1]',
    'components[1] (api): There is no field “replica”. Did you mean “replicas”?',
  ],
  [withApi({ kind: 'servise' }), 'components[1].kind', 'Did you mean “service”?'],
  [withApi({ kind: undefined }), 'components[1].kind', 'required. Choose from: client, cdn, gateway'],
  [withApi({ id: undefined }), 'components[1].id', 'required'],
  [withApi({ workers: '4 each' }), 'components[1].workers', 'Replace “4 each” with a number'],
  [withApi({ workers: '0' }), 'components[1].workers', 'at least 1, not 0'],
  [withApi({ queue: '' }), 'components[1].queue', 'with a number'],
  [withUsers({ rate: '1,000' }), 'components[0].rate', 'with a number'],
  [withUsers({ rate: null }), 'components[0].rate', 'is empty. It needs a number'],
  [withPolicy({ retry: null }), 'connections[0].retry', 'is empty. It needs an object in braces, such as'],
  [withApi({ shape: null }), 'components[1].shape', 'is empty. Choose from: fixed'],
  [withApi({ kind: null }), 'components[1].kind', 'is empty. Choose from: client'],
  [withApi({ workers: 1.5 }), 'components[1].workers', 'Replace “1.5” with a whole number'],
  [withSteps([{ call: 'db', lateFill: true }]), 'components[1].routes.read[0].lateFill', 'without “cache”'],
  [withSteps([{ call: 'db', essential: true, optional: true }]), 'components[1].routes.read[0]', 'both essential and'],
  [
    withSteps([{ parallel: [{ call: 'db', essential: true }], optional: true }]),
    'components[1].routes.read[0].parallel[0]',
    'both essential and',
  ],
  [withPolicy({ bulkheadWaitMs: 100 }), 'connections[0].bulkheadWaitMs', 'without “bulkhead”'],
  [withApi({ workers: 0 }), 'components[1].workers', 'at least 1, not 0'],
  [withApi({ timeMs: Number.POSITIVE_INFINITY }), 'components[1].timeMs', 'Replace “Infinity”'],
  [withApi({ shape: 'fixd' }), 'components[1].shape', 'Did you mean “fixed”?'],
  [withApi({ name: 'Orders\u001b[2J' }), 'components[1].name', 'control character'],
  [withApi({ id: 'ordersDb' }), 'components[1].id', 'Did you mean “orders-db”?'],
  [withApi({ id: '__proto__' }), 'components[1].id', 'not a valid id'],
  [withApi({ id: 'constructor' }), 'components[1].id', 'reserved'],
  [withApi({ id: 'from' }), 'components[1].id', 'reserved'],
  [withApi({ id: 'users' }), 'components[1].id', 'already has the id “users”'],
  [withApi({ replicas: 2 }, { ...db, id: 'api-2' }), 'components[2].id', 'both use the id “api-2”'],
  [
    withUsers({ routes: JSON.parse('{"read": 1, "__proto__": 1}') }),
    'components[0].routes',
    '“__proto__” is a reserved',
  ],
  [withUsers({ routes: { toString: 1 } }), 'components[0].routes', 'reserved'],
  [withUsers({ routes: { '/my/cart': 1 } }), 'components[0].routes', 'Did you mean “my-cart”?'],
  [withUsers({ routes: { read: 0 } }), 'components[0].routes', 'share above 0'],
  [withUsers({ writes: ['raed'] }), 'components[0].writes[0]', 'Did you mean “read”?'],
  [withSteps([{ call: 'bd' }]), 'components[1].routes.read[0].call', 'Did you mean “db”?'],
  [withSteps([{ cal: 'db' }]), 'components[1].routes.read[0]', 'Did you mean “call”?'],
  [withSteps(['db']), 'components[1].routes.read[0]', 'such as {"call": "db"}'],
  [withSteps([{ call: 'db', optinal: true }]), 'components[1].routes.read[0]', 'Did you mean “optional”?'],
  [withSteps([{ call: 'db', publish: 'db' }]), 'components[1].routes.read[0]', 'no field “publish”'],
  [
    withSteps([{ parallel: [{ call: 'db', percent: 101 }] }]),
    'components[1].routes.read[0].parallel[0].percent',
    'at most 100',
  ],
  [
    withSteps([{ parallel: [{ parallel: [] }] }]),
    'components[1].routes.read[0].parallel[0]',
    'one of the fields call, publish,',
  ],
  [withSteps([{ call: 'jobs' }], jobs), 'components[1].routes.read[0].call', 'with “publish”'],
  [withSteps([{ call: 'db', cache: 'db' }]), 'components[1].routes.read[0].cache', 'needs a cache'],
  [withSteps([{ call: 'db', coalesce: true }]), 'components[1].routes.read[0].coalesce', 'Add a “cache”'],
  [withSteps([{ call: 'api' }]), 'components[1].routes.read[0].call', 'api → api form a cycle'],
  [
    withSteps([{ call: 'b' }], { ...api, id: 'b', routes: { read: [{ call: 'api' }] } }),
    'components[3].routes.read[0].call',
    'api → b → api form a cycle',
  ],
  [
    withPolicy({ timeout: 50 }),
    'connections[0]',
    '(users → api): There is no field “timeout”. Did you mean “timeoutMs”?',
  ],
  [withPolicy({ retry: 3 }), 'connections[0].retry', 'an object in braces, such as {"attempts": 3}'],
  [withPolicy({ retries: 3 }), 'connections[0]', 'Did you mean “retry”?'],
  [withPolicy({ retry: { maxRetries: 3 } }), 'connections[0].retry', 'Did you mean “attempts”?'],
  [withApi({ retries: 3 }), 'components[1]', '“retry”, which belongs to an item of "connections"'],
  [withPolicy({ timeoutMs: '2s' }), 'connections[0].timeoutMs', 'with 2000, a number of milliseconds'],
  [withApi({ timeMs: '1.5 min' }), 'components[1].timeMs', 'with 90000,'],
  [withApi({ timeMs: 'fast' }), 'components[1].timeMs', 'milliseconds, such as 2000 for 2 s'],
  [withApi({ kind: 'postgres' }), 'components[1].kind', 'Did you mean “database”?'],
  [withApi({ kind: 'redis' }), 'components[1].kind', 'Did you mean “cache”?'],
  [withPolicy({ to: 'apu' }), 'connections[0].to', 'Did you mean “api”?'],
  [
    withPolicy({ breaker: { window: 5, minimumCalls: 6 } }),
    'connections[0].breaker.minimumCalls',
    'cannot exceed “window”',
  ],
  [connected(base, usersToApi), 'connections[1]', 'already listed'],
  [connected(base, { from: 'api', to: 'users' }), 'connections[1].to', '“users” is a client'],
  [connected(withApi({}, db), { from: 'db', to: 'api' }), 'connections[1]', 'makes no calls'],
  [connected(withApi({}, db), { from: 'users', to: 'db' }), 'components[0]', 'only one outgoing connection'],
  [{ ...base, components: [api] }, 'components', 'Add a client'],
  [
    connected(withApi({}, jobs, { id: 'w', kind: 'worker' }), { from: 'jobs', to: 'w', timeoutMs: 5 }),
    'connections[1].timeoutMs',
    '“leaseMs”',
  ],
  [
    connected(withApi({ kind: 'gateway' }, db, jobs), { from: 'api', to: 'db' }, { from: 'api', to: 'jobs' }),
    'components[1]',
    'the target of each route',
  ],
  [
    {
      ...base,
      components: [{ ...users, routes: { raed: 1 } }, { id: 'api', kind: 'gateway', routes: { read: 'db' } }, db],
    },
    'components[1].routes',
    'route “raed”, which it receives from “users”. Did you mean “read”?',
  ],
  [{ ...base, objectives: [{ kind: 'success', client: 'api' }] }, 'objectives[0].client', 'needs a client'],
  [{ ...base, objectives: [{ kind: 'success', route: 'reed' }] }, 'objectives[0].route', 'Did you mean “read”?'],
  [{ ...base, objectives: [{ kind: 'backlog' }] }, 'objectives[0]', 'about a queue'],
  [
    { ...base, objectives: [{ kind: 'success' }, { kind: 'success', percent: 99 }] },
    'objectives[1]',
    'already in the list',
  ],
  [{ ...base, mustSurvive: { components: ['apo'] } }, 'mustSurvive.components[0]', 'Did you mean “api”?'],
  [{ ...base, layout: { apo: [0, 0] } }, 'layout', 'Did you mean “api”?'],
  [chain(20, 1), 'components', 'at most 20 items'],
  [withApi({ replicas: 40 }), 'components', '41 nodes'],
  [
    {
      ...base,
      components: [
        { ...users, rate: 600 },
        { ...users, id: 'bots', rate: 401 },
      ],
    },
    'components',
    '1001 requests per second',
  ],
  [withSteps(listOf(201, () => ({ call: 'db' }))), 'components', '201 steps'],
  [
    withUsers({ routes: Object.fromEntries(listOf(51, (index) => [`r${index}`, 1])) }),
    'components',
    '50 different routes',
  ],
  [chain(19, 10), 'components[0].routes.read', 'more than 100 calls'],
  [chain(7, 1, { retry: {} }), 'connections', 'more than 1000 attempts'],
  [
    connected(withSteps([{ publish: 'jobs' }], jobs, { id: 'w', kind: 'worker', steps: [{ publish: 'jobs' }] }), {
      from: 'jobs',
      to: 'w',
    }),
    'components[0].routes.read',
    'endless loop',
  ],
  [{ ...base, components: listOf(100_000, () => ({})) }, '', 'too large'],
  [{ ...base, name: listOf(10_000, () => 0).reduce<unknown>((inner) => [inner], []) }, 'name[0]', 'nested too deeply'],
]

test.each(MISTAKES.map(([document, where, message]) => ({ document, where, message })))(
  'refuses $where: $message',
  ({ document, where, message }) => {
    const result = readDesign(document)
    expect(result).toMatchObject({
      where,
      why: { en: expect.stringContaining(message), fr: expect.stringContaining(where) },
    })
    if ('why' in result) expect(result.why.fr).not.toContain(message)
  },
)

test.each([0, 1, 2])('says so when connection %i of a chain is written backwards', (reversed) => {
  const components = [
    { id: 'users', kind: 'client' },
    { id: 'lb', kind: 'load-balancer' },
    { id: 'api', kind: 'service', routes: { read: [{ publish: 'orders' }] } },
    { id: 'orders', kind: 'queue' },
    { id: 'packer', kind: 'worker' },
  ]
  const connections = [
    { from: 'users', to: 'lb' },
    { from: 'lb', to: 'api' },
    { from: 'orders', to: 'packer' },
  ].map(({ from, to }, index) => (index === reversed ? { from: to, to: from } : { from, to }))
  expect(readDesign({ faultlineDesign: 1, components, connections })).toMatchObject({
    why: { en: expect.stringMatching(new RegExp(`^connections.${reversed}.* seems to be reversed`)) },
  })
})
