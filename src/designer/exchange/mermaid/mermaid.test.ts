import { describe, expect, test } from 'vitest'
import { requireDesign } from '../../document/readDesign.ts'
import { clientsOf, findComponent } from '../../document/wiring.ts'
import { receivedRoutes } from '../../editing/routes.ts'
import { designOfTemplate } from '../../templates/template.ts'
import { TEMPLATES } from '../../templates/templates.ts'
import { designOf } from '../../testing.ts'
import { importDesign } from '../importDesign.ts'
import { sinkAsWorker } from '../importTexts.ts'
import { imported, outlineOf } from '../testing.ts'
import { writeMermaid } from './writeMermaid.ts'

const chart = (body: string) => imported(`flowchart LR\n${body}`)

describe('reading', () => {
  test.each([
    ...['[Shop]', '(Shop)', '([Shop])', '[[Shop]]', '((Shop))', '(((Shop)))', '>Shop]', '{Shop}', '{{Shop}}'],
    ...['[/Shop/]', '[\\Shop\\]', '[/Shop\\]', '[\\Shop/]', '["Shop"]:::big', '["`**Shop**`"]', '[<b>Shop</b>]'],
    ...[
      '(-Shop-)',
      '[|borders:tb|Shop]',
      '[&#83hop]',
      '@{ "label": "Shop" }',
      '@{\n label: |\n  Shop\n shape: rect\n}',
    ],
    ...['[fa:fa-cart Shop]', '[S#104;&#x6f;p]', '@{ shape: rect, label: "Shop" }'],
  ])('the node a%s', (shape) => {
    expect(chart(`User --> a${shape} --> b[/Stock DB/]`)).toMatchObject({
      wiring: ['Shop > Stock DB', 'User > Shop'],
      notes: '',
    })
  })

  test.each(['-->', '---', '---->', '-.->', '-..-', '==>', '===', '<-->', ' --o ', ' x--x ', ' e1@--> ', '\n  --> '])(
    'the link %j',
    (link) => {
      expect(chart(`User${link}my-shop`)).toMatchObject({ wiring: ['User > my-shop'], notes: '' })
    },
  )

  test.each([
    ['-->|a; b|', 'a; b'],
    ['--> |"2 retries"| ', '2 retries'],
    ['-- a-b -->', 'a-b'],
    ['-- "a --> b" -->', 'a --> b'],
    ['-. v1.2 .->', 'v1.2'],
    ...['-- a\nb -->', '== a\nb ==>', '-. a\nb .->', '-->|a\nb|'].map((link) => [link, 'a b']),
    ['== a ==>', 'a'],
  ])('the link %j, whose label is reported', (link, label) => {
    expect(chart(`User${link}shop`)).toMatchObject({
      wiring: ['User > shop'],
      notes: `${label}: Such arrow labels are not interpreted.`,
    })
  })

  test.each(['flow@{ "animate": true }', 'flow@{ width: 2, curve: step }', 'L_User_shop_0@{ animation: slow }'])(
    '%s styles a link, and adds no component',
    (style) => {
      expect(chart(`User flow@==> shop\n${style}`).kinds).toEqual({ User: 'client', shop: 'service' })
    },
  )

  test('chains, groups and invisible links', () => {
    expect(chart('User --> a --> b & c --> d; b ~~~ c').wiring).toEqual([
      'User > a',
      'a > b',
      'a > c',
      'b > d',
      'c > d',
    ])
  })

  test('a link without a direction leads away from the users', () => {
    expect(chart('DB --- API <--> User')).toMatchObject({ wiring: ['API > DB', 'User > API'], notes: '' })
  })

  test('front matter, comments and styles add no component', () => {
    const { design, wiring, notes } = imported(`\uFEFF---\r\ntitle: 'Shop: v2'\r\n---\r\n%%{init: {
      "theme": "dark" }}%%
      graph TD;
      %% User --> Old
      User --> endpoint["100%% (a; b)"] %% the entrance
      classDef big fill:#f9f,stroke:#333; endpoint --> classes
      click User "https://example.org/a;b"
      accTitle: A shop`)
    expect([design.name, wiring]).toEqual(['Shop: v2', ['100%% (a; b) > classes', 'User > 100%% (a; b)']])
    expect(notes).not.toContain('not understood')
  })

  test('an arrow to a subgraph leads to its entrance', () => {
    const { wiring, notes } = chart(`User --> back
      subgraph back [Back end]
        direction TB
        subgraph "Inner part"
          a --> b
        end
      end`)
    expect(wiring).toEqual(['User > a', 'a > b'])
    expect(notes).toContain('Back end: The arrows of a subgraph')
  })

  test('a Markdown file offers each flowchart, and an unknown line is reported with its number in the file', () => {
    const blocks = ['sequenceDiagram\nA->>B: hi', 'graph LR\nUser --> a', 'graph LR\nb -> c\nd[open\nUser --> e[Shop]']
    const markdown = `# Title\n${blocks.map((block) => `\`\`\`mermaid\n${block}\n\`\`\``).join('\n')}`
    expect(importDesign(markdown, 'en').flowchartLines).toEqual([7, 11])
    expect(imported(markdown, { flowchartIndex: 1 })).toMatchObject({
      wiring: ['User > Shop'],
      notes: 'b -> c: Line 12 was not understood.\nd[open: Line 13 was not understood.',
    })
  })

  test('a bracket that is left open does not swallow the next node', () => {
    expect(chart('a[Shop\nb[Stock]\nUser --> b')).toMatchObject({
      wiring: ['User > Stock'],
      notes: 'a[Shop: Line 2 was not understood.',
    })
  })

  test.each([
    ['[(Users)]', 'database'],
    ['@{ shape: cyl }', 'database'],
    ['@{ shape: datastore }', 'database'],
    ['@{ shape: stored-data }', 'database'],
    ['[Base de données]', 'database'],
    ['[Orders<br>PostgreSQL]', 'database'],
    ['[(Redis)]', 'cache'],
    ['[Redis queue]', 'queue'],
    ['[User profiles]', 'service'],
    ['[Storage API]', 'service'],
    ['[Writer<br>Kafka producer]', 'service'],
  ])('x%s is a %s', (shape, kind) => {
    expect(chart(`Browser --> API --> DB & x${shape}`).design.components.at(-1)?.kind).toBe(kind)
  })

  test('other diagrams are refused', () => {
    expect(importDesign('sequenceDiagram\nA->>B: hi', 'en').why?.en).toContain('neither a Mermaid flowchart')
  })
})

describe('an exported flowchart', () => {
  test.each(TEMPLATES)('of the template $id reads back with the same names, kinds and wiring', (template) => {
    const design = requireDesign(designOfTemplate(template, 'fr'))
    expect(imported(writeMermaid(design, 'fr'))).toMatchObject({ ...outlineOf(design), notes: '' })
  })

  test.each([
    ...['Say "hi"', 'a[0] (b) {c}', '<b>x</b><br>', '=1+1', '%%{init}%%', 'end', '@id', '**x** _y_', '```', 'a --> b'],
    ...['#35; &amp;', 'a\\nb', 'fa:fa-user', 'API × 3', 'API x3', ' a  b ', 'Redis 😀', 'direction LR'],
  ])('keeps the name %j as text', (name) => {
    const design = designOf({
      name,
      components: [
        { id: 'class', kind: 'client' },
        { id: 'end', kind: 'service', name },
      ],
      connections: [{ from: 'class', to: 'end' }],
    })
    const text = writeMermaid(design, 'en')
    expect(text).toMatch(/^ {2}End\["(?:[\p{L}\d ()/-]|#\d+;)+"\]/mu)
    expect(text).not.toMatch(/<|`|%%\{/)
    expect(imported(text)).toMatchObject({ ...outlineOf(design), design: { name } })
  })

  test('keeps a CDN and a third party, whatever their names', () => {
    const design = designOf({
      components: [
        { id: 'users', kind: 'client' },
        { id: 'edge', kind: 'cdn', replicas: 2 },
        { id: 'api', kind: 'service', routes: { read: [{ call: 'db' }] } },
        { id: 'db', kind: 'third-party' },
      ],
      connections: [
        { from: 'users', to: 'edge' },
        { from: 'edge', to: 'api' },
      ],
    })
    expect(imported(writeMermaid(design, 'en'))).toMatchObject({ ...outlineOf(design), notes: '' })
  })

  test('keeps a call that bypasses a load balancer', () => {
    const { design, wiring } = chart('User --> Web --> LB --> API; Web --> API')
    expect(wiring).toEqual(['LB > API', 'User > Web', 'Web > API', 'Web > LB'])
    expect(imported(writeMermaid(design, 'en')).wiring).toEqual(wiring)
  })
})

test('an arrow that consumes from a queue makes a worker, and the import says so', () => {
  const { kinds, wiring, notes } = chart('User --> API -->|reads and writes| Kafka\nMailer -->|consumes| Kafka')
  expect(kinds).toMatchObject({ Mailer: 'worker' })
  expect(wiring).toEqual(['API > Kafka', 'Kafka > Mailer', 'User > API'])
  expect(notes).toContain('Mailer → Kafka: Reversed')
  expect(notes).not.toContain('consumes')
})

test('a cache warmer is not a cache', () => {
  expect(chart('User --> API --> Redis\nb[Cache warmer] --> Redis').kinds['Cache warmer']).toBe('service')
})

describe('HTTP methods on arrows', () => {
  const gateway = (first: string, second: string) =>
    chart(`Users --> Gateway
      Gateway -->|${first} /search| Search --> Index[(Index)]
      Gateway -->|${second} /book| Booking --> MySQL & Redis`)

  test('decide which routes write', () => {
    const { design, lines, notes } = gateway('GET', 'POST')
    const [users, booking] = ['users', 'booking'].map((id) => findComponent(design, id))
    expect(users).toHaveProperty('routes', { read: 80, booking: 50 })
    expect(users).toHaveProperty('writes', ['booking'])
    expect(booking).toMatchObject({ routes: { booking: [{ call: 'mysql', cache: 'redis' }, { call: 'mysql' }] } })
    expect(booking).not.toHaveProperty('routes.booking.1.cache')
    expect(lines.Users).toContain('“booking” (38%, writing)')
    expect(notes).toBe('')
  })

  test.each([
    ['POST', ['write', 'booking']],
    ['GET, PUT', ['read', 'write', 'booking']],
  ])('%s leaves the routes %j', (methods, routes) => {
    const { design } = gateway(methods, 'GET')
    expect(Object.keys(clientsOf(design)[0]?.routes ?? {})).toEqual(routes)
    expect(clientsOf(design)[0]?.writes).toEqual(['write'])
  })

  test('between two services, only decide that call', () => {
    const [users, orders] = chart('Users --> Orders -->|GET /stock| Stock').design.components
    expect(users).toHaveProperty('writes', ['write'])
    expect(orders).toMatchObject({ routes: { write: [{ call: 'stock', write: false }] } })
  })

  test.each([
    ['SELECT, UPDATE, DELETE', 'x[(Orders)]'],
    ['SELECT, DELETE', 'Orders'],
    ['DELETE', 'x[(Orders)]'],
    ['GET, SET', 'Redis & MySQL'],
  ])('are not seen in the commands %s to %s', (label, target) => {
    const { design, notes } = chart(`Users --> API -->|${label}| ${target}`)
    expect(design).toEqual(chart(`Users --> API --> ${target}`).design)
    expect(notes).toContain(`${label}: Such arrow labels`)
    expect(notes).not.toContain('HTTP')
  })

  test('apply to the end that is called, on a link without a direction', () => {
    const { design, notes } = chart('API <-->|GET| User')
    expect(clientsOf(design)[0]?.writes).toEqual([])
    expect(notes).toBe('')
  })

  test.each([
    ['GET', ['read', 'write']],
    ['GET, POST', ['read', 'write']],
    ['POST', ['write']],
  ])('outrank a name: with %s, a notification service is called for %j', (methods, routes) => {
    const { design } = chart(`Users --> API -->|${methods} /inbox| Notifications`)
    expect(receivedRoutes(design, 'notifications')).toEqual(routes)
  })

  test('are named when they cannot be applied', () => {
    expect(chart('Users --> Web --> Gateway -->|GET /a| Stock').notes).toContain('Stock: The HTTP methods')
    expect(chart('Users -->|GET /a| Web\nAdmin --> Web').notes).toContain('GET /a: Such arrow labels')
  })
})

test('a port is no part of an id', () => {
  const { design } = chart(
    'User --> a[Shop<br/>HTTP: 8080] --> b[(PostgreSQL<br/>Port: 5432)] & c[Route 53] & d[Auth:9000]',
  )
  expect(design.components.map(({ id }) => id)).toEqual(['user', 'shop', 'postgresql', 'route53', 'auth'])
})

test('a service registry is skipped, unless it has a store', () => {
  expect(chart('API --> R[Service Registry]\nAPI --> DB').wiring).toEqual(['API > DB', 'Users > API'])
  expect(chart('API --> R[Discovery] --> DB').wiring).toContain('API > Discovery')
})

describe('a service that publishes to the queue that it consumes', () => {
  const LOOP = 'Kafka --> Invoicing --> Kafka\nInvoicing --> DB'

  test('keeps consuming if nothing else calls it, and gets no users', () => {
    const { wiring, kinds, notes } = chart(`API --> Kafka\n${LOOP}`)
    expect(wiring).toEqual(['API > Kafka', 'Invoicing > DB', 'Kafka > Invoicing', 'Users > API'])
    expect(kinds.Invoicing).toBe('worker')
    expect(notes).toMatch(/^Invoicing → Kafka: What this worker publishes was dropped/)
  })

  test('still publishes to another queue', () => {
    const { wiring } = chart(`API --> Kafka\nInvoicing --> SQS --> Archiver\n${LOOP}`)
    expect(wiring).toEqual(expect.arrayContaining(['Kafka > Invoicing', 'Invoicing > SQS']))
  })

  test.each([
    ['something else calls it', 'API --> Kafka\nAPI --> Invoicing'],
    ['no other publisher remains', ''],
    ['the other publishers are like it', 'Kafka --> Shipping --> Kafka'],
  ])('keeps publishing if %s', (_, rest) => {
    const { wiring, notes } = chart(`${LOOP}\n${rest}`)
    expect(wiring).toContain('Invoicing > Kafka')
    expect(notes).toContain('Kafka → Invoicing: Requests or messages would go round in a cycle.')
  })
})

describe('a name server', () => {
  const BEHIND = 'LB[Load balancer] --> API --> DB[(Postgres)]'
  const { design: direct } = chart(`Users --> ${BEHIND}`)

  test.each([
    'Route 53',
    'Amazon Route53',
    'DNS',
    'Cloudflare DNS',
    '"DNS (latency routing)"',
    'CoreDNS<br/>port 53',
    'Name servers',
    'Serveur DNS',
  ])('such as %s is passed through, with a note', (label) => {
    const { design, notes } = chart(`Users --> N[${label}] --> ${BEHIND}`)
    expect(design).toEqual(direct)
    expect(notes).toMatch(/^[^:]+: A name server only gives an address.*call what it points to\.$/)
  })

  test.each([
    ['a lookup beside the request', 'Users --> DNS\nUsers --> LB'],
    ['a lookup and its answer', 'Users --> DNS --> Users\nUsers --> LB'],
    ['an answer and a target', 'Users --> DNS --> Users & LB'],
    ['two in a row', 'Users --> R[DNS resolver] --> N[Route 53] --> LB'],
    ['one that nothing calls', 'DNS --> LB'],
  ])('gets no traffic in %s', (_, start) => {
    const { wiring, notes } = chart(`${start}\n${BEHIND}`)
    expect(wiring).toEqual(['API > Postgres', 'Load balancer > API', 'Users > Load balancer'])
    expect(notes.split('\n').filter((note) => !note.includes('A name server'))).toEqual([])
  })

  test('leads each caller to each target', () => {
    expect(chart('Users --> API --> DNS --> Stock & Billing').wiring).toEqual([
      'API > Billing',
      'API > Stock',
      'Users > API',
    ])
  })

  test('does not take an HTTP method away unannounced', () => {
    expect(chart('Users -->|GET /| DNS --> API').notes).toContain('Users → DNS: Such arrow labels')
  })

  test.each([
    ['its name says more', 'Users --> N[DNS API] --> Billing', 'DNS API'],
    ['it may carry requests', 'Users --> N[DNS and CDN] --> API', 'DNS and CDN'],
    ['it has a store', 'Users --> DNS --> Z[(Zones)]', 'DNS'],
    ['a service calls it, and it leads nowhere', 'Users --> API --> N[Route 53]', 'Route 53'],
    ['the file states its kind', 'Users --> DNS:::faultline-service --> API', 'DNS'],
  ])('stays if %s', (_, text, name) => {
    expect(chart(text).kinds).toHaveProperty([name])
  })

  test('can be kept', () => {
    expect(imported('flowchart LR\nUsers --> DNS --> API', { kept: ['DNS'] }).wiring).toEqual([
      'DNS > API',
      'Users > DNS',
    ])
  })
})

describe('a box between a queue and a store', () => {
  const between = (box: string, rest = '') => `Users --> API --> Kafka --> ${box} --> S[(Archive)]\n${rest}`

  test.each([
    'Postgres Sink',
    'Sink Postgres',
    'S3 uploader',
    'DB writer',
    'Write to DB',
    'Cache updater',
    'Kafka Connect',
  ])('is a worker if it is called %s', (name) => {
    const { kinds, wiring, notes } = chart(between(`W[${name}]`))
    expect(kinds[name]).toBe('worker')
    expect(wiring).toEqual(['API > Kafka', `Kafka > ${name}`, `${name} > Archive`, 'Users > API'].sort())
    expect(notes).toBe(`${name}: ${sinkAsWorker.en}`)
  })

  test.each([
    ['with replicas', between('W[Postgres Sink × 3]'), 'worker × 3'],
    ['behind a Redis that holds jobs', 'Users --> API -->|jobs| Redis --> W[Postgres Sink] --> S[(Archive)]', 'worker'],
    ['before a cache', 'Users --> API --> Kafka --> W[Postgres Sink] --> Redis & S[(Archive)]', 'worker'],
    ['before a pooler', 'Users --> API --> Kafka --> W[Postgres Sink] --> PgBouncer --> S[(Archive)]', 'worker'],
  ])('is a worker %s', (_, text, kind) => {
    const { kinds, notes } = chart(text)
    expect(kinds['Postgres Sink']).toBe(kind)
    expect(notes).not.toContain('No path leads here')
  })

  test.each([
    ['its shape says what it is', between('W[(Postgres Sink)]'), 'Postgres Sink'],
    ['its name ends with what it is', between('W[Orders DB]'), 'Orders DB'],
    ['its name is only a product', between('W[Amazon RDS cluster]'), 'Amazon RDS cluster'],
    ['a service queries it', between('W[Postgres Sink]', 'API --> W'), 'Postgres Sink'],
    ['it points to no store', 'Users --> API --> Kafka --> W[Postgres Sink]', 'Postgres Sink'],
  ])('stays a database if %s', (_, text, name) => {
    expect(chart(text).kinds[name]).toBe('database')
  })

  test.each(['Worker', 'Billing'])('stays a queue if %s consumes it', (consumer) => {
    const { kinds } = chart(between('W[SQS orders]', `W --> ${consumer}`))
    expect([kinds['SQS orders'], kinds[consumer]]).toEqual(['queue', 'worker'])
  })

  test('has the kind that the user chooses', () => {
    const { kinds } = imported(`flowchart LR\n${between('W[Postgres Sink]')}`, { kinds: new Map([['W', 'database']]) })
    expect(kinds['Postgres Sink']).toBe('database')
  })
})
