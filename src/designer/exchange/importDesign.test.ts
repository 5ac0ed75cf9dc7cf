import { describe, expect, test } from 'vitest'
import type { Design } from '../design.ts'
import { confirmGuess } from '../document/guesses.ts'
import { whyUnfinished } from '../document/unfinished.ts'
import { writeDesign } from '../document/writeDesign.ts'
import { editComponent } from '../editing/changes.ts'
import { removeComponent } from '../editing/components.ts'
import { receivedRoutes } from '../editing/routes.ts'
import { ALL_KINDS } from '../kinds.ts'
import { openDesign } from '../openDesign.ts'
import { runDesign } from '../testRuns.ts'
import { isImportable } from './detectFormat.ts'
import { importDesign } from './importDesign.ts'
import { imported } from './testing.ts'

const chart = (body: string) => imported(`graph LR\n${body}`)

test.each([
  ['User --> Browser --> API', 'Browser > API', 'User: A client that calls no server'],
  ['User --> a --> User', 'User > a', 'a → User: Responses'],
  ['Browser --> GW --> Users', 'Browser > GW, GW > Users', 'Users: Imported as a service'],
  ['c --> a; User --> a --> b --> c', 'User > a, a > b, b > c', 'c → a: Requests or messages would go round'],
  ['User --> a --> LB --> a', 'User > a, a > LB', 'LB: A proxy that has no target'],
  ['User --> LB --> web1 & web2 --> DB', 'LB > web, User > LB, web > DB', 'web1, web2: Merged'],
  ['User --> a --> Redis', 'User > a, a > Redis', 'Redis: Imported as a database'],
  ['User --> a --> Valkey & b', 'User > a, a > Valkey, a > b', 'Valkey: Imported as a database'],
  ['User --> a --> Valkey & Redis', 'User > a, a > Redis, a > Valkey', 'Redis: Imported as a database'],
  [
    'User --> Nginx --> api-a & api-b --> Grafana',
    'Nginx > api, User > Nginx',
    'Nginx → api: A failed call is retried',
  ],
  ['User --> a --> Cache & Memcached --> DB', 'User > a, a > Cache, a > DB', 'a → Memcached: A read goes through only'],
  ['User --> a --> Monitoring', 'User > a', 'Monitoring: Monitoring'],
  ['User --> a --> b@{ shape: comment }', 'User > a', 'b: Annotations'],
  ['User --> j@{ shape: junction } --> a', 'User > a', 'j: Annotations'],
  ['User --> a; DB --> a', 'User > a, a > DB', 'DB → a: Reversed'],
  ['User --> DB --> c[(Copy)]', 'User > DB', 'DB → Copy: Databases and caches make no calls'],
  ['User --> a; a & Worker --> Redis', 'Redis > Worker, User > a, a > Redis', 'Redis: Imported as a queue'],
  ['User --> MQ --> DB', 'MQ > Worker (MQ), User > MQ, Worker (MQ) > DB', 'MQ → DB: A worker was added'],
  ['User --> a --> MQ --> a', 'User > a, a > MQ', 'MQ → a: Requests or messages would go round'],
  ['User --> MQ --> Worker --> MQ', 'MQ > Worker, User > MQ', 'Worker → MQ: What this worker publishes was dropped'],
  ['User --> MQ --> Worker --> d[Orders DLQ]', 'MQ > Worker, User > MQ', 'Orders DLQ: Each queue keeps its own'],
  ['User & b[Celery beat] --> MQ --> Worker', 'MQ > Worker, User > MQ', 'Celery beat: Schedulers'],
  ['User --> LB --> a["Web 1 (Node)"] & b["Web 2 (Node)"]', 'LB > Web (Node), User > LB', 'Web 2 (Node): Merged'],
  ['User --> a[Payments<br>Captures and refunds]', 'User > Payments', 'Payments: The name was shortened'],
])('%s is adapted, and the user is told', (body, expected, note) => {
  const { wiring, notes } = chart(body)
  expect(wiring.join(', ')).toBe(expected)
  expect(notes).toContain(note)
})

test.each([
  ['API --> DB', 'Users', 'requests to API'],
  ['User --> a & b', 'User (b)', 'requests to b'],
  ['User --> LB --> a & b', 'LB', 'forwards “read” and “write” to a; forwards “b” to b'],
  ['User --> a --> Cache --> DB', 'a', 'reads from DB (database) through Cache (cache)'],
  ['User --> a --> Acme', 'a', 'for “read” and “write”, calls Acme'],
])('%s is adapted, which the read-back shows without a note', (body, name, line) => {
  expect(chart(body)).toMatchObject({ lines: { [name]: expect.stringContaining(line) }, notes: '' })
})

test('a cache that points to a service fronts it, and the user is told', () => {
  expect(chart('User --> a --> Cache --> b')).toMatchObject({
    lines: { a: expect.stringContaining('reads from b through Cache (cache)') },
    notes: expect.stringMatching(/^Cache: Its callers read “b” through it[^\n]*$/),
  })
})

test('numbered workers behind a broker are one pool, and nothing publishes to its dead-letter queue', () => {
  const { kinds, wiring } = chart(`
    subgraph broker
      jobs[Jobs queue]
      dead[Dead letter queue]
    end
    subgraph pool
      w1[Worker 1 ffmpeg] & w2[Worker 2 ffmpeg] & wn[Worker N ffmpeg]
    end
    User --> API --> broker --> pool --> DB`)
  expect(kinds['Worker ffmpeg']).toBe('worker × 3')
  expect(wiring).toEqual(['API > Jobs queue', 'Jobs queue > Worker ffmpeg', 'User > API', 'Worker ffmpeg > DB'])
})

test.each([
  ['Worker 1 video', 'Worker 2 audio'],
  ['Shard 1 API', 'Shard 2 API'],
  ['Service 1 (Go)', 'Service 2 (Go)'],
])('“%s” and “%s” are not replicas', (first, second) => {
  expect(Object.keys(chart(`User --> API --> a["${first}"] & b["${second}"] --> DB`).kinds)).toEqual(
    expect.arrayContaining([first, second]),
  )
})

test.each([
  ['API --> p[(Orders primary)] & s[(Orders standby)]', { Orders: 'database × 2' }],
  ['API --> p[(MySQL)] -.-> a[(Replica 1)] & b[(Replica 2)]', { MySQL: 'database × 3' }],
  ['API --> p[("Base (primaire)")] & s[("Base (réplica)")]', { Base: 'database × 2' }],
  ['API --> DB & r[Read replicas × 2]', { DB: 'database × 3' }],
  ['API --> S3 --> r[(S3 replica)]', { S3: 'database × 2' }],
  ['API --> p[(Primary DB)] & a[(Replica DB 1)] & b[(Replica DB 2)]', { DB: 'database × 3' }],
  [
    'API --> a[(Shard 1 primary)] & b[(Shard 2 replica)]',
    { 'Shard 1 primary': 'database', 'Shard 2 replica': 'database' },
  ],
  ['API --> a[(Stock)] & b[(Prices)] & c[(Replica)]', { Stock: 'database', Prices: 'database', Replica: 'database' }],
  ['API --> a[(Stock)] & b[(Prices replica)]', { Stock: 'database', 'Prices replica': 'database' }],
])('in %s, a standby joins its primary if it is clear which that is', (body, databases) => {
  const { kinds, notes } = chart(`User --> ${body}`)
  expect(kinds).toEqual({ User: 'client', API: 'service', ...databases })
  expect(notes).toMatch(Object.keys(databases).length === 1 ? /^[^\n]*No failover[^\n]*$/ : /^$/)
})

test.each([
  ['Shard # primary', 'Shard # replica', 'Shard #'],
  ['Orders # primary', 'Orders # replica', 'Orders #'],
  ['shard#', 'shard#-replica1', 'shard#'],
])('each “%s” keeps its number and gets its own “%s”, with or without an arrow', (primary, standby, name) => {
  for (const link of ['-->', '&']) {
    const pairs = ['1', '2'].map((n) => `API --> p#[(${primary})] ${link} s#[(${standby})]`.replaceAll('#', n))
    expect(chart(`User --> API; ${pairs.join('; ')}`).kinds).toEqual({
      User: 'client',
      API: 'service',
      [name.replace('#', '1')]: 'database × 2',
      [name.replace('#', '2')]: 'database × 2',
    })
  }
})

test.each([
  ['Mailer', ['write']],
  ['x[SMTP relay] --> DB', ['write']],
  ['Notifications', ['write']],
  ['Stripe', ['write']],
  ['Pricing', ['read', 'write']],
])('%s is called for %j', (callee, routes) => {
  const { design } = chart(`User --> API --> ${callee}`)
  expect(receivedRoutes(design, design.components[2]?.id ?? '')).toEqual(routes)
})

test.each([
  ['Booking service', 'Booking service'],
  ['Booking service', 'Booking service 2'],
])('“%s” and “%s” give the same design as with a number each', (first, second) => {
  for (const caller of ['LB', 'API']) {
    const draw = (a: string, b: string) => chart(`User --> ${caller} --> a[${a}] & b[${b}] --> DB`)
    const { design, kinds, notes } = draw(first, second)
    expect(kinds['Booking service']).toBe('service × 2')
    expect(design).toEqual(draw('Booking service 1', 'Booking service 2').design)
    expect(notes).toContain(`${first}, ${second}: Merged`)
  }
})

test.each([
  'API --> q1[Mail queue] & q2[Video queue]; q1 --> a[Worker] --> DB; q2 --> b[Worker] --> DB',
  'GW --> Orders & Stock; Orders --> a[(Postgres)]; Stock --> b[(Postgres)]',
  'a[Load balancer] --> Web --> b[Load balancer] --> API',
  'API --> a[Stripe] & b[Stripe]',
  'API --> Bank & a[Bank A] & b[Bank B]',
])('a repeated name makes no replicas in %s', (body) => {
  expect(chart(`User --> ${body}`).notes).not.toContain('Merged')
})

test('numbered services and shards are not replicas', () => {
  expect(chart('User --> GW --> Service1 & Service2 --> Shard1 & Shard2').design.components).toHaveLength(6)
})

test.each(['API --> bank-a & bank-b', 'LB --> service-a & service-b', 'LB --> api-a & api-b; api-a --> DB'])(
  '%s has no replicas',
  (body) => {
    expect(chart(`User --> ${body}`).notes).not.toContain('Merged')
  },
)

test.each(['Mailer', 'Invoices & Mailer'])(
  'the loss of a worker misses an objective, with the workers %s',
  (workers) => {
    const { design } = chart(`User --> API --> Kafka --> ${workers}`)
    const { verdicts } = runDesign(writeDesign(design), { untilMs: 8000, interventions: ['crash mailer at 100ms'] })
    expect(Object.keys(verdicts).filter((id) => verdicts[id] === 'violated')).toEqual([
      expect.stringContaining('backlog'),
    ])
  },
)

test('the kind that the user chooses is kept', () => {
  const kinds = new Map([
    ['Stock', 'database'],
    ['Redis', 'cache'],
  ] as const)
  expect(imported('graph LR\nUser --> a --> Stock & b; b --> Redis', { kinds }).kinds).toMatchObject(
    Object.fromEntries(kinds),
  )
})

test('a large system is cut down to the limits, and a huge one is refused', () => {
  const chain = (length: number) => Array.from({ length }, (_, index) => `n${index}`).join(' --> ')
  const { kinds, notes } = chart(`User --> ${chain(20)}; n0[Web × 99]`)
  expect(kinds.Web).toBe('service × 21')
  expect(notes).toMatch(/^n19: A design has at most 20 components.*\nWeb: The number of replicas was reduced/)
  expect(imported(`graph LR\nUser --> ${chain(20)}`, { kept: ['n19'] }).notes).toMatch(/^n18: A design has at most/)
  expect(importDesign(`graph LR\n${chain(5000)}`, 'en').why?.en).toContain('too large')
})

describe('when the limit cuts a box', () => {
  const crowd = (size: number) =>
    `User --> ${Array.from({ length: size - 1 }, (_, index) => `n${index}`).join(' --> ')}`
  const cutFrom = (notes: string) => [...notes.matchAll(/^(.*): A design has at most 20/gm)].map(([, name]) => name)

  test.each([
    [19, 'Browser --> Console', ['Browser', 'Console']],
    [17, 'Browser --> CDN --> LB --> Console', ['Browser', 'CDN', 'LB', 'Console']],
    [19, 'n17 --> Gateway --> Stock & Prices', ['Gateway', 'Stock', 'Prices']],
    [18, 'n16 --> Gateway --> Stock & Prices', ['Prices']],
  ])('beside %i others, %s loses %j', (size, arrows, cut) => {
    const { design, notes } = chart(`${crowd(size)}; ${arrows}`)
    expect(cutFrom(notes)).toEqual(cut)
    expect(whyUnfinished(design)).toBeUndefined()
  })

  test.each([
    ['Browser --> LB --> Console', 'Browser', 'LB > Console'],
    ['n18 --> Kafka --> Worker', 'Worker', 'Kafka > Worker'],
  ])('in %s, keeping %s also keeps what it needs', (arrows, key, connection) => {
    const { design, kinds, wiring } = imported(`graph LR\n${crowd(20)}; ${arrows}`, { kept: [key] })
    expect(kinds).toHaveProperty(key)
    expect(wiring).toContain(connection)
    expect(whyUnfinished(design)).toBeUndefined()
  })
})

test('a fault script is not taken for an import', () => {
  expect(isImportable('# graph of services:\ncrash n1 at 2s', 'faults.txt')).toBe(false)
})

describe('guessed numbers', () => {
  const { design } = chart('User --> a[API × 3] --> DB')

  test('are all those that the file does not give', () => {
    expect(design.guessed?.['components.api']).toEqual({ workers: 16, queue: 100, timeMs: 10 })
    expect(design.guessed).toMatchObject({
      'components.user': { rate: 50 },
      'components.db': { replicas: 1 },
      'connections.api.db': { timeoutMs: design.connections[1]?.timeoutMs },
      'objectives.0': { percent: 99 },
      network: { latencyMs: 1 },
    })
  })

  test('lose their mark when they are edited, confirmed or removed', () => {
    const edited = editComponent(confirmGuess(design, 'components.api', 'queue'), 'api', { workers: 4 })
    const { guessed } = writeDesign(removeComponent(edited, 'db'))
    expect(guessed?.['components.api']).toEqual({ timeMs: 10 })
    expect(JSON.stringify(guessed)).not.toContain('db')
  })

  test('can be confirmed without restarting the simulation', () => {
    const opened = openDesign(writeDesign(design))
    if ('why' in opened) throw new Error(opened.why.en)
    const confirmed = opened.pattern.openDesign?.(writeDesign(confirmGuess(design, 'network', 'latencyMs')))
    expect(confirmed && 'pattern' in confirmed && confirmed.pattern).toBe(opened.pattern)
  })
})

test('behind a gateway, a route that publishes writes, and the others are said to be reads', () => {
  const { design, lines } = chart(
    'User --> Gateway --> auth & search & orders; auth --> DB; orders --> Kafka --> Worker',
  )
  expect(design.components[0]).toMatchObject({ writes: ['write', 'orders'] })
  expect(lines.User).toMatch(/“search” \(\d+%, read-only\)/)
})

test('the ids, and so the runs, do not depend on the language of the import', () => {
  const idsIn = (lang: 'en' | 'fr') => importDesign('graph LR\nAPI --> DB', lang).design?.components.map(({ id }) => id)
  expect(idsIn('fr')).toEqual(['users', 'api', 'db'])
  expect(idsIn('en')).toEqual(idsIn('fr'))
})

describe('a job queue', () => {
  test.each([
    'API -->|enqueue| q[Redis cache] -->|jobs| w[Celery worker]',
    'API --> q[Redis cache] --> w[Worker]',
    'API & w[Sidekiq] --> q[(Cache Redis)]',
    'API <--> q["Valkey<br>cache and queue"] <--> w[Worker]',
    'API -->|push job| q[Redis] --> w[Thumbnails]',
    'API -->|publish| q[Cache]; w[Alerts] -->|subscribe| q',
    'API --> q[Redis cache] --> w[Worker] & DB',
    'API & w[Worker] --> q[Redis] & Cache; w --> DB',
  ])('is found in a cache, in %s', (body) => {
    const { design, sourceKeys = [], notes } = importDesign(`graph LR\nUser --> API --> DB; ${body}`, 'en')
    const [queue, worker] = ['q', 'w'].map((key) => design?.components[sourceKeys.indexOf(key)])
    const targetsOf = (id?: string) => design?.connections.filter(({ from }) => from === id).map(({ to }) => to)
    expect([queue?.kind, worker?.kind]).toEqual(['queue', 'worker'])
    expect(targetsOf(queue?.id)).toEqual([worker?.id])
    expect(targetsOf('api')).toEqual(expect.arrayContaining(['db', queue?.id]))
    expect(targetsOf('api')).not.toContain(worker?.id)
    expect(notes.map(({ why }) => why.en).join()).not.toMatch(/after a miss|not interpreted/)
  })

  test.each([
    'API -->|read jobs| c[Redis cache]',
    'API -->|publish invalidations| c[Redis cache]',
    'API & w[Refresh worker] --> c[Redis cache]; w --> DB',
    'API & Worker --> c[Memcached]; Worker --> DB',
    'API --> MQ & c[Redis cache] --> Worker --> DB',
  ])('is not found in %s', (body) => {
    const { design, sourceKeys = [] } = importDesign(`graph LR\nUser --> API --> DB; ${body}`, 'en')
    expect(design?.components[sourceKeys.indexOf('c')]?.kind).toBe('cache')
    expect(design?.connections).not.toContainEqual(expect.objectContaining({ from: 'api', to: 'worker' }))
  })

  test('is said to be absent from the Redis of a worker that is drawn with a caller', () => {
    const { wiring, notes } = chart('User --> API --> Worker; API & Worker --> Redis & DB')
    expect(wiring).toContain('API > Worker')
    expect(notes).toContain('Redis: Assumed to hold no jobs')
  })

  test('is added where only an arrow’s label has it', () => {
    const { wiring, notes } = chart('User --> API -->|enqueue| Worker')
    expect(wiring).toEqual(['API > Queue (Worker)', 'Queue (Worker) > Worker', 'User > API'])
    expect(notes).toContain('Worker: A queue was added')
    expect(chart('User --> API --> Worker -->|publish| MQ').wiring).toContain('API > Worker')
  })
})

describe('CDNs and third parties', () => {
  test.each([
    ['User --> x[CloudFront] --> LB --> API', 'cdn'],
    ['x[Fastly] --> API', 'cdn'],
    ['User --> x[CDN] --> API & Web', 'gateway'],
    ['User --> x[CDN] --> S3', 'gateway'],
    ['User --> Web --> x[Akamai] --> API', 'service'],
    ['User --> x[CDN purge service] --> API', 'service'],
    ...[
      'Stripe',
      'PayPal API',
      'SMS gateway (Twilio)',
      'External tax service',
      'Banque externe',
      'OpenRouter',
      'OpenAI GPT-4o',
      'Google Maps API',
      'Auth0',
      'AWS SES',
      'Anthropic<br>Summaries',
    ].map((name) => [`User --> API --> x["${name}"]`, 'third-party']),
    ...['Stripe adapter', 'SendGrid service', 'External API connector', 'Payments'].map((name) => [
      `User --> API --> x[${name}]`,
      'service',
    ]),
    ['User --> API --> x[Bank]:::external', 'third-party'],
    ['User --> API --> x; subgraph s[Third-party APIs]; x[Shipping gateway]; end', 'third-party'],
    ['User --> API --> x; subgraph External network; x[Bank]; end', 'service'],
    ['User --> API --> Kafka --> x[SendGrid]', 'third-party'],
    ['User --> API --> x[Stripe × 2]', 'service'],
    ['User --> API --> x[Stripe] --> DB', 'service'],
    ['User --> GW --> x[External API]', 'service'],
    ['User --> API --> x[(External system)]', 'database'],
  ])('in %s, x is a %s', (body, kind) => {
    const { design, sourceKeys = [] } = importDesign(`graph LR\n${body}`, 'en')
    expect(design?.components[sourceKeys.indexOf('x')]?.kind).toBe(kind)
    expect(design?.connections.length).toBeGreaterThanOrEqual(body.split('-->').length - 1)
  })

  test.each([
    ['API --> Stripe -->|webhook| API', 'Stripe → API: A third party makes no calls'],
    ['API & User --> Stripe', 'User → Stripe: A client’s own calls'],
    ['API --> x[OpenRouter] --> Claude', 'Claude: Only a third party calls it'],
  ])('in %s, only the API’s call remains, and the user is told', (body, note) => {
    const { kinds, wiring, notes } = chart(`User --> API; ${body}`)
    expect(Object.values(kinds)).toEqual(['client', 'service', 'third-party'])
    expect(wiring).toHaveLength(2)
    expect(notes).toContain(note)
  })

  test('a container is a third party only if it is a mock', () => {
    const { kinds } = imported(`services:
  cdn: { image: nginx, ports: [80], depends_on: [api] }
  api: { build: ., depends_on: [stripe, twilio] }
  stripe: { image: stripe/stripe-mock }
  twilio: { build: ./twilio }`)
    expect(kinds).toMatchObject({ cdn: 'cdn', stripe: 'third-party', twilio: 'service' })
  })

  test('they meet the objective without a fault, and the CDN does not hide the loss of its origin', () => {
    const { design, notes } = chart('User --> CDN --> API --> Stripe')
    const verdictsOf = (tested: Design, ...interventions: string[]) =>
      Object.values(
        runDesign({ ...writeDesign(tested), objectives: [{ kind: 'success' }] }, { untilMs: 12_000, interventions })
          .verdicts,
      )
    const onlyReads = editComponent(design, 'user', { routes: { read: 1 }, writes: [], keys: 1 })
    expect(notes).toContain('CDN: The file does not say')
    expect(verdictsOf(design)).not.toContain('violated')
    expect(verdictsOf(onlyReads, 'crash api at 2s')).toContain('violated')
  })

  test('can be chosen by the user, even against the arrows', () => {
    const kinds = new Map([
      ['Edge', 'cdn'],
      ['b', 'third-party'],
    ] as const)
    const { wiring, notes } = imported('graph LR\nEdge --> API --> b[Bank × 2] --> API', { kinds })
    expect(wiring).toEqual(['API > Bank', 'Edge > API', 'Users > Edge'])
    expect(notes).toContain('Bank → API: A third party makes no calls')
  })
})

test('a stage that publishes to the queue that feeds it gets advice that works', () => {
  const notesOf = (arrows: string) => imported(`flowchart LR\nUser --> API --> Q[Queue] --> Cropper\n${arrows}`).notes
  const notes = notesOf('Cropper --> Q --> Mailer')
  expect(notes).toMatch(/^Cropper → Queue: .* give each stage its own queue/m)
  expect(notes).not.toContain('Connect it')
  const unfed = notesOf('Tagger --> Kafka --> Tagger')
  expect(unfed).toMatch(/^Tagger: .* Give each stage its own queue/m)
  expect(notesOf('Cropper --> M[Mail queue] --> Mailer')).toBe('')
  expect(notesOf('Q --> API')).not.toContain('each stage')
  expect(notesOf('DB[(Archive)]')).not.toContain('each stage')
})

test.each([
  ['Kafka --> Worker', []],
  ['API --> Kafka --> Worker', [undefined]],
  ['API --> Kafka --> Worker; SQS --> Consumer', ['kafka']],
])('with %s, only a queue that gets traffic has a backlog objective', (arrows, queues) => {
  const { objectives } = imported(`flowchart LR; Users --> API; ${arrows}`).design
  expect(objectives.filter((objective) => objective.kind === 'backlog').map(({ queue }) => queue)).toEqual(queues)
})

describe('a corrected kind', () => {
  const FILES = [
    'flowchart LR\nUser --> CDN --> Gateway --> API --> Kafka --> Billing --> DB\nBilling --> Kafka --> Packing\nAPI --> Redis --> DB\nAPI --> Stripe',
    'services:\n  front: { image: nginx, ports: [80], depends_on: [api] }\n  api: { build: ., depends_on: [db, redis] }\n  jobs: { build: ., command: sidekiq, depends_on: [redis] }\n  redis: { image: redis }\n  db: { image: postgres }',
  ]

  test('makes a queue’s consumer a service, behind a worker that delivers its messages', () => {
    const { kinds, wiring, notes } = imported('flowchart LR\nAPI --> Kafka --> Billing', {
      kinds: new Map([['Billing', 'service']]),
    })
    expect(kinds.Billing).toBe('service')
    expect(wiring).toEqual(expect.arrayContaining(['Kafka > Worker (Kafka)', 'Worker (Kafka) > Billing']))
    expect(notes).toBe('Kafka → Billing: A worker was added to deliver the messages.')
  })

  test.each(FILES)('holds for every component and kind, or a note says why not (%#)', { tags: 'long' }, (text) => {
    for (const key of importDesign(text, 'en').sourceKeys?.filter((one) => one !== null) ?? [])
      for (const kind of ALL_KINDS) {
        const { design, why, notes, sourceKeys = [] } = importDesign(text, 'en', { kinds: new Map([[key, kind]]) })
        const isExplained = why !== undefined || notes.some(({ subject }) => subject === key)
        if (!isExplained) expect.soft(design?.components[sourceKeys.indexOf(key)]?.kind, key).toBe(kind)
      }
  })
})

test.each([
  ['App 1', 'App 2'],
  ['API east', 'API west'],
])('%s and %s are not replicas if each uses a database of its own', (first, second) => {
  const { lines } = chart(`Users --> LB --> A[${first}] --> S1[(Shard 1)]\nLB --> B[${second}] --> S2[(Shard 2)]`)
  expect([lines[first], lines[second]]).toEqual([
    expect.stringMatching(/^(?!.*Shard 2).*queries Shard 1/),
    expect.stringMatching(/^(?!.*Shard 1).*queries Shard 2/),
  ])
})

test('two regions that each have replicas keep different names', () => {
  const { kinds } = chart(
    'Users --> LB --> A[API 1] & B[API 2] & C[API 3] & D[API 4]\nA & B --> E[(EU DB)]\nC & D --> U[(US DB)]',
  )
  expect([kinds['API 1'], kinds['API 3']]).toEqual(['service × 2', 'service × 2'])
})

test.each([
  ['share their database', 'A --> DB[(Orders)]\nB --> DB'],
  ['read from a standby', 'A --> DB[(Orders primary)]\nB --> R[(Orders replica)]'],
  ['have one arrow to it between them', 'A --> DB[(Orders)]'],
])('numbered boxes that %s are still replicas', (_, arrows) => {
  expect(chart(`Users --> LB --> A[App 1] & B[App 2]\n${arrows}`).kinds.App).toBe('service × 2')
})

test('reply arrows do not make a client of a box that is called', () => {
  const calls = 'U[Browser] --> A[Shop API] --> C[Billing Client] --> B[Billing Service]'
  const { kinds, lines } = chart(calls)
  expect(kinds['Billing Client']).toBe('service')
  expect(chart(`${calls}\nB --> C\nC --> A`)).toMatchObject({ kinds, lines })
})

test('a client that gets replies stays one, also beside another client', () => {
  const { kinds } = chart('M[Mobile] --> API\nW[Web client] --> API & Search\nAPI --> W & M')
  expect([kinds.Mobile, kinds['Web client']]).toEqual(['client', 'client'])
})
