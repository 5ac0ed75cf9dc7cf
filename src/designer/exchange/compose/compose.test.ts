import { describe, expect, test } from 'vitest'
import { importFile } from '../../../runs/files/importFile.ts'
import { isRunFile } from '../../../runs/files/readRunFile.ts'
import { writeDesign } from '../../document/writeDesign.ts'
import { runDesign, successPercent } from '../../testRuns.ts'
import { importDesign } from '../importDesign.ts'
import { imported } from '../testing.ts'

const SHOP = `
name: shop
x-app: &app
  build: .
  image: shop-with-kafka
  environment:
    DATABASE_URL: postgres://sessions:s3cr3t@main:5432/front
services:
  front: { image: "nginx:1.27", ports: ["80:80"], links: ["api:upstream"] }
  api:
    <<: *app
    deploy: { replicas: "\${COUNT:-3}" }
    depends_on:
      sessions: { condition: service_healthy }
      events: { condition: service_started }
      schema: { condition: service_completed_successfully }
  mailer: { <<: *app, command: celery worker, depends_on: [events], scale: 2 }
  schema: *app
  data: { image: "registry.example.org:5000/postgres:17", container_name: main, ports: [5432] }
  sessions: { image: "redis@sha256:abc" }
  events: { image: "rabbitmq:4-management" }
  metrics: { image: prometheuscommunity/postgres-exporter, depends_on: [data] }
`

test('a Compose file gives a design whose requests succeed and reach every component', () => {
  const { design, kinds, wiring, notes } = imported(SHOP)
  expect(kinds).toEqual({
    Users: 'client',
    front: 'load-balancer',
    api: 'service × 3',
    mailer: 'worker × 2',
    data: 'database',
    sessions: 'cache',
    events: 'queue',
  })
  expect(wiring).toEqual([
    'Users > front',
    'api > data',
    'api > events',
    'api > sessions',
    'events > mailer',
    'front > api',
    'mailer > data',
  ])
  expect(notes).toMatch(/schema: Taken for a job.*\nmetrics: Monitoring/)
  const run = runDesign(writeDesign(design), { untilMs: 2000 })
  const reached = run.trace.flatMap((event) => (event.type === 'message.delivered' ? event.to.replace(/-\d$/, '') : []))
  expect(successPercent(run)).toBe(100)
  expect(new Set(reached)).toEqual(new Set(design.components.map(({ id }) => id)))
})

test('a Markdown fence and Windows line endings change nothing', () => {
  expect(imported(['Our stack:', '```yaml', ...SHOP.split('\n'), '```', 'Enjoy!'].join('\r\n'))).toEqual(imported(SHOP))
})

test('no value of the environment reaches the result, even in an error', () => {
  for (const text of [SHOP, SHOP.replace('postgres://', '"'), SHOP.replace('postgres://', '*')])
    expect(JSON.stringify(importDesign(text, 'en'))).not.toContain('s3cr3t')
})

test.each([
  ['DB_HOST=db', true],
  ['PEERS=other:1234,db:5432', true],
  ['SOURCE=jdbc:mysql://db/shop', true],
  ['DSN=Server=db;User=sa', true],
  ['DSN=root:pw@tcp(db:3306)/shop', true],
  [`DB_HOST=\${HOST:-db}`, true],
  [`DB_URL=\${URL-mysql://\${HOST:-db}:\${PORT:?}/shop}`, true],
  [`DB_HOST=\${HOST:+\${OTHER:-db}}`, false],
  [`DB_HOST=$\${HOST:-db}`, false],
  ['DB_NAME=db', false],
  ['DB_URL=mysql://db:1234@elsewhere/db', false],
  ['DB_HOST=db.example.org', false],
  ['ALLOWED_HOSTS=db', false],
])('%s names the service db: %s', (variable, isCalled) => {
  const { wiring, notes } = imported(`services:\n  api: { environment: ["${variable}"] }\n  db: { image: mysql }`)
  expect(wiring.includes('api > db')).toBe(isCalled)
  expect(notes.includes('db: No path leads here')).toBe(!isCalled)
})

test('a service inherits from the one that it extends, and Traefik reaches the services that have a rule', () => {
  const { wiring } = imported(`services:
  edge: { image: traefik }
  base: { depends_on: [db], scale: 0 }
  api: { extends: base, scale: 1, depends_on: [edge], labels: [traefik.http.routers.api.rule=Host] }
  db:`)
  expect(wiring).toEqual(['Users > edge', 'api > db', 'edge > api'])
})

test.each([
  ['', ['Users (copy) > copy', 'copy > db', 'copy > pdf']],
  ['ports: !reset []', ['copy > db', 'copy > pdf']],
  ['ports: !reset [81]', ['copy > db', 'copy > pdf']],
  ['<<: *private', ['copy > db', 'copy > pdf']],
  ['ports: !reset null, depends_on: !override [mail]', ['copy > mail', 'copy > pdf']],
  ['ports: !override [], environment: !reset {}', ['copy > db']],
  ['ports: !override [], environment: { PDF_URL: !reset null }', ['copy > db']],
  ['ports: !override [], environment: { PDF_URL: !override "http://mail" }', ['copy > db', 'copy > mail']],
  ['ports: !override [], depends_on: { db: !reset {}, mail: {} }', ['copy > mail', 'copy > pdf']],
])('!reset and !override drop what a service inherits, in {%s}', (fields, connections) => {
  const { wiring, kinds } = imported(`x-private: &private { ports: !reset [] }
services:
  web: { ports: [80], depends_on: [db], environment: ["PDF_URL=http://pdf"] }
  copy: { extends: web, ${fields} }
  db: !override { image: postgres }
  pdf:
  mail:
  gone: !reset null`)
  expect(wiring.filter((connection) => connection.includes('copy'))).toEqual(connections)
  expect(wiring).toEqual(expect.arrayContaining(['web > db', 'web > pdf']))
  expect(kinds).not.toHaveProperty('gone')
})

test('a cache stays in front of the database of a migration', () => {
  const { kinds, lines } = imported(`services:
  api: { build: ., ports: [80], depends_on: [migrate, kv] }
  migrate: { build: ., depends_on: [db, other-kv] }
  db: { image: postgres }
  kv: { image: redis }
  other-kv: { image: redis }`)
  expect(kinds).toMatchObject({ db: 'database', kv: 'cache' })
  expect(lines.api).toBe('for “read”, reads from db (database) through kv (cache); for “write”, queries db (database)')
})

test.each([
  ['image: shop, depends_on: [migrate]', ['web > db']],
  ['image: shop, depends_on: [seed]', ['web > db']],
  ['image: shop, depends_on: [migrate, kv]', ['web > db', 'web > kv']],
  ['image: blog, depends_on: [migrate]', []],
  ['image: shop, depends_on: [admin]', ['web > admin']],
  ['image: shop, depends_on: [admin, migrate]', ['web > admin']],
  ['image: shop, depends_on: [api, migrate]', ['web > api']],
  ['image: shop, depends_on: [pdf, migrate]', ['web > db', 'web > pdf']],
])('a service with {%s} uses the database of a job only if it names none, and shares its program', (fields, calls) => {
  const { wiring } = imported(`services:
  web: { ports: [80], ${fields} }
  admin: { image: shop, ports: [81], depends_on: [db] }
  api: { build: ./api, depends_on: [db] }
  pdf: { build: ./pdf }
  migrate: { image: shop, depends_on: [db] }
  seed: { image: shop, depends_on: [migrate] }
  db: { image: postgres }
  kv: { image: redis }`)
  expect(wiring.filter((line) => line.startsWith('web >'))).toEqual(calls)
})

test('what cannot be read is reported', () => {
  const { notes, design } = imported(`include: [more.yml]
services:
  api: { env_file: .env, extends: { file: base.yml, service: api }, depends_on: [db], scale: $COUNT }
  web: { image: $IMAGE, extends: absent, environment: [API_URL], external_links: [db] }`)
  for (const subject of [
    'include',
    'api.extends',
    'api.env_file',
    'api → db',
    'api.replicas',
    'web.image',
    'web.extends',
    'web.environment',
    'web.external_links',
  ])
    expect(notes).toContain(`${subject}: `)
  expect(design.guessed?.['components.api']?.replicas).toBe(1)
})

test.each([
  ['services:\n\tapi: {}', 'line 2. Indent with spaces'],
  ['services:\n  api: {}\n  api: {}', 'line 3. The same key'],
  ['services:\n  api: *missing', 'anchor'],
  ['services:\napi: {}', 'No service'],
  ['services:\n  api:\n  image: shop', '“image” is not a service'],
  ['apiVersion: v1\nkind: Service\n---\napiVersion: apps/v1\nkind: Deployment', 'Kubernetes manifest'],
  ['apiVersion: traefik.io/v1\nkind: IngressRoute\nspec:\n  services: []', 'Kubernetes manifest'],
  ['services:\n  grafana: {}', 'no component'],
])('%j is refused', (text, reason) => {
  expect(importDesign(text, 'en').why?.en).toContain(reason)
})

const compose = (...services: string[]) => `services:\n  ${services.join('\n  ')}`

test.each([
  [`deploy: { replicas: "\${COPIES:-2}" }`, ['COPIES (web)']],
  [`scale: "\${COPIES-\${FALLBACK:-2}}"`, ['COPIES (web)', 'FALLBACK (web)']],
  [`scale: "\${COPIES:-0}"`, ['COPIES (web)']],
  [`scale: "\${COPIES:-2}", deploy: { replicas: 4 }`, []],
  [`scale: "\${COPIES}"`, []],
  [`scale: "\${COPIES:-2}", profiles: [debug]`, []],
  [`scale: 2, ports: ["\${PORT:-80}:80"]`, []],
])('with %s, the variables whose default gives a number are %j', (fields, subjects) => {
  const { notes } = importDesign(compose(`web: { build: ., ${fields} }`, 'api: { image: example/api }'), 'en')
  const named = notes.filter(({ why }) => why.en.includes('docker compose config'))
  expect(named.map(({ subject }) => subject)).toEqual(subjects)
})

test.each([
  ['logs', 'timberio/vector:latest-debian', undefined],
  ['vector', 'ghcr.io/vectordotdev/vector', undefined],
  ['vector', 'pgvector/pgvector:pg17', 'database'],
  ['vector-db', 'example/vector', 'database'],
  ['vector', 'example/vector', 'service'],
])('only its image makes a log shipper of %s (%s)', (name, image, kind) => {
  const { kinds, notes } = imported(compose(`web: { build: ., links: [${name}] }`, `${name}: { image: "${image}" }`))
  expect(kinds[name]).toBe(kind)
  expect(notes.includes(`${name}: Monitoring`)).toBe(kind === undefined)
})

test('defaults are read inside other defaults', () => {
  const { kinds } = imported(
    compose(`api: { depends_on: [kv, db], scale: "\${A:-\${B:-3}}" }`, `kv: { image: "\${A:-\${B:-redis}}:7" }`, 'db:'),
  )
  expect(kinds).toMatchObject({ api: 'service × 3', kv: 'cache' })
})

test.each([
  ['flower-shop', 'build: .', true],
  ['shop', 'image: acme/flower-shop', true],
  ['pdf-exporter', 'build: .', true],
  ['lab-tests', 'build: .', true],
  ['account-setup', 'build: .', true],
  ['main', 'profiles: ["", full]', true],
  ['debug', 'profiles: [debug], ports: [81]', false],
  ['celery-flower', 'build: .', false],
  ['stats', 'image: oliver006/redis_exporter', false],
  ['traces', 'image: jaegertracing/all-in-one', false],
  ['e2e-tests', 'build: .', false],
  ['orders-migrations', 'build: .', false],
  ['report', 'deploy: { mode: replicated-job }', false],
  ['spare', 'scale: 0', false],
])('%s with %s is imported: %s, and can always be kept', (name, fields, isImported) => {
  const text = compose(`api: { depends_on: [${name}] }`, `${name}: { ${fields} }`)
  expect(name in imported(text).kinds).toBe(isImported)
  expect(importDesign(text, 'en').restorable).toEqual(isImported ? [] : [{ key: name, name }])
  expect(imported(text, { kept: [name] }).wiring).toContain(`api > ${name}`)
})

test.each([
  ['networks: [front]', 'networks: [back]', false],
  ['', 'networks: [back]', false],
  ['', 'network_mode: none', false],
  ['network_mode: "service:vpn"', '', false],
  ['network_mode: "service:vpn"', 'networks: [back]', true],
  ['networks: [front, back]', 'networks: { back: }', true],
  ['networks: [default]', '', true],
  ['network_mode: host', 'networks: [back]', true],
])('a service with {%s} reaches one with {%s}: %s', (from, to, isConnected) => {
  const { wiring, notes } = imported(
    compose(`api: { links: [db], ${from} }`, `db: { ${to} }`, 'vpn: { networks: [back] }'),
  )
  expect(wiring.includes('api > db')).toBe(isConnected)
  expect(notes.includes('api → db: The two services share no network')).toBe(!isConnected)
})

test.each([
  [true, '[traefik.enable=false, traefik.http.routers.a.rule=Host]', false],
  [true, '{ traefik.enable: false }', false],
  [false, '[traefik.http.routers.a.rule=Host]', false],
  [false, '{ traefik.enable: true }', true],
])('with exposedByDefault=%s, Traefik routes to %s: %s', (byDefault, labels, isRouted) => {
  const { wiring, notes } = imported(
    compose(
      `edge: { image: traefik, command: --providers.docker.exposedbydefault=${byDefault} }`,
      `api: { labels: ${labels} }`,
    ),
  )
  expect(wiring.includes('edge > api')).toBe(isRouted)
  expect(notes.includes('edge → api: Traefik is not enabled')).toBe(!isRouted)
})

test('a service that only a queue can reach consumes it', () => {
  const { wiring } = imported(compose('web: { ports: [80], links: [kafka] }', 'billing: { links: [kafka] }', 'kafka:'))
  expect(wiring).toEqual(['Users > web', 'kafka > billing', 'web > kafka'])
})

test('numbered services are replicas only if they run the same software', () => {
  const kindsWith = (build: string) =>
    imported(compose('lb: { links: [app1, app2] }', 'app1: { build: a }', `app2: { build: ${build} }`)).kinds
  expect(kindsWith('a').app).toBe('service × 2')
  expect(kindsWith('b')).toMatchObject({ app1: 'service', app2: 'service' })
})

test.each([
  ['nginx', 100],
  ['haproxy', 67],
])('behind %s, %i%% of requests succeed while one of three servers is silent', (image, percent) => {
  const { design } = imported(compose(`front: { image: ${image}, links: [api] }`, 'api: { scale: 3 }'))
  const run = runDesign(writeDesign(design), { untilMs: 4500, interventions: ['crash api-1 at 1ms'] })
  expect(Math.abs(successPercent(run, 0, 2000) - percent)).toBeLessThan(2)
})

test('a host is found whatever its case', () => {
  const { wiring } = imported(compose('api: { environment: [DB_HOST=DB, "URL=http://search:81"] }', 'db:', 'Search:'))
  expect(wiring).toEqual(['Users > api', 'api > Search', 'api > db'])
})

test.each([undefined, 2, '\t'])('a Compose file can be JSON, with the indentation %j', async (indentation) => {
  const file = { name: 'blog', services: { blog: { build: '.', links: ['posts'] }, posts: { image: 'mariadb' } } }
  const text = JSON.stringify(file, null, indentation)
  expect((await importFile(text, 'en', {})).design?.components.map(({ id }) => id)).toEqual(['users', 'blog', 'posts'])
  expect(isRunFile(text)).toBe(false)
})

test.each([
  '// The blog\n{ "services": { # } }',
  '{ // The blog\n  "services": { # } }',
  '{ "services": { // The blog\n  # } }',
  '{ /* The\n"blog" */ "services": { # } }',
])('the comment in %j is ignored', async (outline) => {
  const text = outline.replace('#', '"blog": { "environment": ["A=/*", "URL=http://posts/*/"] }, "posts": {}')
  const { design } = await importFile(text, 'en', {})
  expect(design?.connections.map(({ from, to }) => `${from} > ${to}`)).toEqual(['users > blog', 'blog > posts'])
  expect(isRunFile(text)).toBe(false)
})

test('in Markdown, another file with an `include` is not taken for a second Compose file', () => {
  const blocks = ['{ "strict": true, "include": ["src"] }', compose('web:')]
  expect(imported(blocks.map((block) => `\`\`\`\n${block}\n\`\`\``).join('\n')).wiring).toEqual(['Users > web'])
})

test.each([
  'include:\n  - shop/compose.yml',
  'name: shop\ninclude: [a.yml]\nservices:',
  '{"include":["a.yml"]}',
  '{"name":"shop","include":["a.yml"]}',
])('%j only includes other files, and the error says how to merge them', async (text) => {
  expect((await importFile(text, 'en', {})).why?.en).toContain('docker compose config')
  expect(isRunFile(text)).toBe(false)
})

test.each([
  ['store: { build: ., links: [pg] }', 'service', 'store: Imported as a service despite its name'],
  ['store: { image: acme/files, environment: [DB_HOST=pg] }', 'service', 'store: Imported as a service despite'],
  ['store: { image: acme/postgres-api, links: [pg] }', 'service', 'store: Imported as a service despite'],
  ['store: { build: ., links: [zookeeper] }', 'database', 'store: The image is not a known product'],
  ['store: { image: minio/minio, links: [pg] }', 'database', 'store → pg: Databases and caches make no calls'],
])('dependencies outrank a name, but not a product: %s', (store, kind, note) => {
  const { kinds, wiring, notes } = imported(
    compose('web: { links: [store] }', store, 'pg: { image: postgres }', 'zookeeper:'),
  )
  expect([kinds.store, wiring.includes('store > pg')]).toEqual([kind, kind === 'service'])
  expect(notes).toContain(note)
})

test.each(['bitnami/pgbouncer', 'proxysql/proxysql'])('a cache holds what is read through %s', (image) => {
  const { design, kinds, notes } = imported(
    compose(
      'app: { links: [auth, kv, pool] }',
      'auth:',
      'kv: { image: redis }',
      `pool: { image: ${image}, links: [db] }`,
      'db:',
    ),
  )
  expect(kinds).toMatchObject({ kv: 'cache', pool: 'load-balancer', db: 'database' })
  expect(design.components[1]).toMatchObject({ routes: { read: [{ call: 'auth' }, { call: 'pool', cache: 'kv' }] } })
  expect(notes).toContain('pool: A connection pooler')
  expect(successPercent(runDesign(writeDesign(design), { untilMs: 2000 }))).toBe(100)
})

test('Memcached stays a cache in front of a service, and a lone pooler stands for its database', () => {
  const kindsWith = (other: string) =>
    imported(compose(`app: { links: [kv, ${other}] }`, 'kv: { image: memcached }', `${other}:`)).kinds
  expect(kindsWith('prices').kv).toBe('cache')
  expect(kindsWith('pgbouncer')).toMatchObject({ kv: 'cache', pgbouncer: 'database' })
})

test.each([
  [['cron: { links: [edge] }'], ['edge']],
  [['site: { ports: [81], links: [edge] }'], ['edge', 'site']],
  [['pool: { image: pgbouncer, ports: [6432], links: [db] }'], ['edge']],
  [['tls: { image: caddy, ports: [443], links: [edge] }'], ['tls']],
])('beside a published gateway and %j, the clients call %j', (others, entrances) => {
  const { wiring } = imported(
    compose(
      'edge: { image: krakend, ports: [80], links: [api] }',
      'api: { ports: [3000], links: [db] }',
      'db:',
      ...others,
    ),
  )
  expect(wiring.flatMap((line) => /^Users.* > (.*)/.exec(line)?.[1] ?? [])).toEqual(entrances)
})

test('a replica that follows its primary is a standby of the same database', () => {
  const { kinds, wiring } = imported(
    compose(
      'api: { links: [main, pg-replica] }',
      'main: { image: postgres }',
      'pg-replica: { image: postgres, links: [main] }',
    ),
  )
  expect([kinds.main, wiring]).toEqual(['database × 2', ['Users > api', 'api > main']])
})

test('a note says that standbys get reads, although the pooler only names the primary', () => {
  const { notes } = imported(
    compose(
      'api: { links: [pgbouncer] }',
      'pgbouncer: { image: edoburu/pgbouncer, links: [pg-primary] }',
      'pg-primary: { image: postgres }',
      'pg-replica: { image: postgres, links: [pg-primary] }',
    ),
  )
  expect(notes).toContain('Reads go to all of them, even if the file only calls the primary')
})

describe('a worker', () => {
  const withQueue = (...services: string[]) =>
    imported(compose('mq: { image: rabbitmq }', 'jobs: { command: celery worker, depends_on: [mq] }', ...services))

  test('is not called by a service that only depends on it', () => {
    const { wiring, notes } = withQueue('web: { ports: [80], depends_on: [jobs, mq] }')
    expect(wiring).toEqual(['Users > web', 'mq > jobs', 'web > mq'])
    expect(notes).toContain('web → jobs: Depending on a worker only sets the order')
  })

  const APPLICATION = ['web: { build: ., depends_on: [db, kv] }', 'db: { image: postgres }', 'kv: { image: redis }']

  test.each([
    'command: python manage.py rqworker, depends_on: [web]',
    'command: php artisan horizon, depends_on: [web, kv]',
    'command: dramatiq shop.tasks, depends_on: [web, db]',
    'command: bundle exec sidekiq, env_file: .env',
    'command: celery worker, depends_on: [kv]',
  ])('shares the queue and the database of its application, and gets no users, with %s', (fields) => {
    const { wiring } = imported(compose(...APPLICATION, `jobs: { build: ., ${fields} }`))
    expect(wiring).toEqual(['Users > web', 'jobs > db', 'kv > jobs', 'web > db', 'web > kv'])
  })

  test.each([
    ['redis', 'sandbox', ''],
    ['redis', 'sandbox', ', depends_on: [sandbox]'],
    ['rabbitmq', 'sandbox', ''],
    ['redis', 'web', ''],
  ])('keeps its jobs in %s although %s has its address%s', (image, caller, fields) => {
    const address = (name: string) => (name === caller ? ', "JOBS_URL=http://jobs:7000"' : '')
    const text = compose(
      `web: { ports: [80], links: [db, kv], environment: [A=1${address('web')}] }`,
      `jobs: { command: worker, links: [db, kv]${fields} }`,
      `sandbox: { environment: [A=1${address('sandbox')}] }`,
      'db: { image: postgres }',
      `kv: { image: ${image} }`,
    )
    const { kinds, wiring, notes } = imported(text)
    expect(kinds).toMatchObject({ kv: 'queue', jobs: 'worker' })
    expect(wiring).toEqual(expect.arrayContaining(['web > kv', 'kv > jobs', 'jobs > db']))
    expect(notes).toContain(`${caller} → jobs: A worker is assumed to get all its work from its queue`)
  })

  test.each([
    ['image: shop:2', 'image: shop:2', true],
    ['build: ., image: shop', 'image: shop', true],
    ['build: .', 'build: { context: ./, dockerfile: Dockerfile }', true],
    ['build: ./shop/', 'build: shop', true],
    ['build: .', 'build: { context: ., dockerfile: Dockerfile.jobs }', false],
    ['build: ./shop', 'image: shop', false],
    ['build: ./web, image: acme/shop:web', 'build: ./mail, image: acme/shop:mail', false],
    ['build: ./web, image: shop', 'build: ./mail, image: shop', false],
    ['image: shop:1.4', 'image: shop:1.4-worker', true],
    ['build: .', 'build: { context: ./, dockerfile: ./Dockerfile }', true],
    [
      'build: { context: ., target: web }, image: shop:web',
      'build: { context: ., target: jobs }, image: shop:jobs',
      true,
    ],
    ['build: ., image: shop:web', 'build: ., image: shop:jobs', true],
    ['build: ., image: shop:latest', 'image: shop', true],
    ['build: ., image: shop:web', 'build: { context: ., dockerfile: Dockerfile.jobs }, image: shop:jobs', true],
    ['build: ., image: shop:web', 'build: { context: ., dockerfile: mail/Dockerfile }, image: shop:mail', false],
    ['build: ., image: shop', 'build: { context: ., dockerfile: docker/Dockerfile.jobs }, image: shop', true],
    ['build: ., image: shop', 'build: { dockerfile: docker/Dockerfile }, image: shop:latest', true],
    ['build: ., image: shop', 'build: { context: docker, dockerfile: Dockerfile.jobs }, image: shop', false],
    ['build: ., image: "shop:$TAG"', 'build: { dockerfile: jobs/Dockerfile }, image: "shop:$TAG"', true],
    ['build: ., image: "shop:$WEB"', 'build: { dockerfile: jobs/Dockerfile }, image: "shop:$JOBS"', false],
    ['build: { dockerfile_inline: FROM node }', 'build: { dockerfile_inline: FROM node }', true],
    ['build: { dockerfile_inline: FROM node }', 'build: { dockerfile_inline: FROM python }', false],
    ['build: .', 'build: { dockerfile_inline: FROM python }', false],
  ])('uses the database of an application with {%s}, if it has {%s}: %s', (web, jobs, isShared) => {
    const { wiring } = withQueue(
      `admin: { ${web} }`,
      `web: { ${web}, links: [db, mq] }`,
      `worker: { ${jobs}, links: [mq] }`,
      'db:',
    )
    expect(wiring.includes('worker > db')).toBe(isShared)
  })

  test.each([
    ['{ context: ./api }', '{ target: jobs }', true],
    ['./api', '{ target: jobs }', true],
    ['{ context: ./api, target: jobs }', './mail', false],
  ])('merges the build %s that it extends with its own, %s, key by key', (base, own, isShared) => {
    const { wiring } = withQueue(
      'web: { build: { context: ./api, target: prod }, image: shop, links: [db, mq] }',
      `base: { build: ${base}, image: shop, scale: 0 }`,
      `worker: { extends: base, build: ${own}, scale: 1, links: [mq] }`,
      'db:',
    )
    expect(wiring.includes('worker > db')).toBe(isShared)
  })

  test.each([
    ['node', ['worker × 2']],
    ['python', ['worker', 'worker']],
  ])('is a replica of another only with the same inline Dockerfile: %s', (image, expected) => {
    const text = compose(
      'web: { links: [mq] }',
      'mq: { image: rabbitmq }',
      'worker-1: { build: { dockerfile_inline: FROM node }, links: [mq] }',
      `worker-2: { build: { dockerfile_inline: FROM ${image} }, links: [mq] }`,
    )
    const { kinds } = imported(text)
    expect(Object.values(kinds).filter((kind) => String(kind).startsWith('worker'))).toEqual(expected)
  })

  test('shares the pooler of its application, and keeps a database of its own', () => {
    const linesWith = (links: string) =>
      withQueue(
        'web: { build: ., links: [pgbouncer, mq] }',
        `worker: { build: ., links: [${links}] }`,
        'pgbouncer: { links: [db] }',
        'db:',
      ).lines
    expect(linesWith('mq').worker).toMatch(/\), calls pgbouncer$/)
    expect(linesWith('mq, db').worker).toMatch(/\), queries db \(database\)$/)
  })

  test('is called again once the user makes it a service', () => {
    const text = compose(
      'web: { ports: [80], links: [kafka], environment: ["URL=http://worker"] }',
      'worker: { links: [kafka] }',
      'kafka:',
    )
    expect(imported(text).wiring).not.toContain('web > worker')
    expect(imported(text, { kinds: new Map([['worker', 'service']]) }).wiring).toContain('web > worker')
  })

  test('shares only the queue of an application with other code', () => {
    const { wiring } = imported(compose(...APPLICATION, 'mailworker: { build: ./mail, depends_on: [web] }'))
    expect(wiring).toEqual(['Users > web', 'kv > mailworker', 'web > db', 'web > kv'])
  })

  test('takes its jobs from a Redis that is called a cache only if there is no other', () => {
    const kindsWith = (...stores: string[]) =>
      imported(
        compose(
          `web: { build: ., depends_on: [db, ${stores}] }`,
          'worker: { build: ., depends_on: [web] }',
          'db: { image: postgres }',
          ...stores.map((store) => `${store}: { image: redis }`),
        ),
      ).kinds
    expect(kindsWith('cache')).toMatchObject({ cache: 'queue', worker: 'worker' })
    expect(kindsWith('cache', 'kv')).toMatchObject({ cache: 'cache', kv: 'queue', worker: 'worker' })
  })

  test.each(['db', 'web'])('has no traffic without a broker, when it depends on %s', (dependency) => {
    const { wiring, notes } = imported(
      compose(
        'web: { build: ./a, depends_on: [db] }',
        `worker: { depends_on: [${dependency}] }`,
        'db: { image: mysql }',
      ),
    )
    expect(wiring.filter((arrow) => arrow.startsWith('Users'))).toEqual(['Users > web'])
    expect(notes).toContain('worker: No path leads here')
  })

  test('is called by a service that has its address, or that has no broker', () => {
    expect(withQueue('web: { ports: [80], environment: { JOBS_URL: "http://jobs" } }').wiring).toContain('web > jobs')
    expect(imported(compose('web: { ports: [80], depends_on: [worker] }', 'worker:')).wiring).toContain('web > worker')
  })

  test.each(['beat-worker: { depends_on: [mq] }', 'clock: { command: celery -A shop beat, depends_on: [mq] }'])(
    'is the only consumer beside the scheduler %s',
    (scheduler) => {
      const { wiring, notes } = withQueue('web: { ports: [80], depends_on: [mq] }', scheduler)
      expect(wiring).toEqual(['Users > web', 'mq > jobs', 'web > mq'])
      expect(notes).toContain('Schedulers serve no user requests')
    },
  )
})

test('the settings of capacity and health that are not read are named', () => {
  const { notes } = imported(
    compose('web: { command: "gunicorn app --workers 4 --threads=2", healthcheck: { test: "curl -f localhost" } }'),
  )
  expect(notes).toContain('web --workers 4: This option is not read')
  expect(notes).toContain('web --threads=2: This option is not read')
  expect(notes).toContain('web.healthcheck: Compose marks')
})

test.each(['{ disable: true }', '{ test: ["NONE"] }'])('the disabled health check %s gets no note', (healthCheck) => {
  expect(imported(compose(`web: { image: app, healthcheck: ${healthCheck} }`)).notes).not.toContain('healthcheck')
})

describe('a service that is never restarted', () => {
  const importWith = (web: string, task: string) =>
    imported(compose(`web: { ports: [80], links: [mq], ${web} }`, `task: { links: [mq], ${task} }`, 'mq:'))

  test.each([
    ['', 'restart: "no"'],
    ['', 'restart: no'],
    ['depends_on: { task: { condition: service_completed_successfully } }', 'restart: no'],
    ['', 'deploy: { restart_policy: { condition: none } }'],
    ['', 'restart: "no", image: postgres, command: psql'],
  ])('is a one-off job, beside {%s} and with {%s}', (web, task) => {
    const { wiring, notes } = importWith(web, task)
    expect(wiring).toEqual(['Users > web', 'web > mq'])
    expect(notes).toContain('task: Taken for a job')
  })

  test.each([
    ['', 'ports: [81]'],
    ['', 'command: celery worker'],
    ['environment: [TASK_HOST=task]', ''],
    ['depends_on: [task]', ''],
    ['depends_on: { task: { condition: service_healthy } }', ''],
  ])('is kept, beside {%s} and with {%s}', (web, task) => {
    expect(importWith(web, `restart: "no", ${task}`).kinds).toHaveProperty('task')
  })

  test('is kept if all the other applications are like it', () => {
    const { wiring } = imported(
      compose('web: { restart: "no", links: [api] }', 'api: { restart: "no", links: [db] }', 'db:'),
    )
    expect(wiring).toEqual(['Users > web', 'api > db', 'web > api'])
  })
})

test.each([
  ['STRIPE_API_BASE', 'https://api.stripe.com', true],
  ['STRIPE_SECRET_KEY', 's3cr3t', true],
  ['TAXES', 'https://s3cr3t.example.org/v1', true],
  ['DATABASE_URL', 'postgres://shop:s3cr3t@db.example.org/shop', true],
  ['SMTP_HOST', 'mail.example.org', true],
  ['PEERS', 'db:5432,192.0.2.1:5432', true],
  ['SEARCH_URL', 'http://search:9200', true],
  ['STRIPE_API_BASE', 'http://db:12111', false],
  ['DATABASE_URL', 'postgres://shop:s3cr3t@DB/shop', false],
  ['DATABASE_URL', 'sqlite:///data/shop.db', false],
  ['SITE_URL', 'http://localhost:3000', false],
  ['HOST', '0.0.0.0', false],
  ['CORS_ORIGINS', 'https://shop.example.org', false],
  ['CACHE_BACKEND', 'memory', false],
  ['OPENS_AT', '08:30', false],
])('%s=%s is listed, without its value, as outside the file: %s', (variable, value, isListed) => {
  const { notes } = imported(compose(`api: { environment: { ${variable}: "${value}" } }`, 'db:'))
  expect(notes.includes(`api.${variable}: This setting seems to refer to something outside`)).toBe(isListed)
  expect(notes).not.toMatch(/s3cr3t|example\.org/)
})

test.each([
  [`wss://\${DOMAIN}/board`, false],
  [`postgres://shop:s3cr3t@\${DB_HOST}/board`, false],
  ['unix:///board', false],
  ['https://example.org//board', false],
  [`wss://\${DOMAIN:-board}/socket`, true],
  [`\${SCHEME}://board/socket`, true],
  ['//board/socket', true],
  ['dns:///board:50051', true],
  ['xds:///board', true],
  ['dns:board', true],
  ['dns:board:50051', true],
  ['dns://127.0.0.11:53/board:50051', true],
  ['dns://10.0.0.2/board', true],
  ['dns://board:50051', true],
  ['dns://board:53/orders', false],
  ['xds://control.example.org/board', true],
  ['subjectAltName=DNS:board', false],
])('the address %s names the service “board”: %s', (address, isNamed) => {
  const { wiring } = imported(compose(`portal: { ports: [80], environment: { LINK: "${address}" } }`, 'board:'))
  expect(wiring.includes('portal > board')).toBe(isNamed)
})

test('a path neither displaces a real call nor is taken for an outside host', () => {
  const { wiring, notes } = imported(
    compose(
      `portal: { ports: [80], environment: { BOARD: "wss://\${DOMAIN}/board", HELP: "https://\${DOMAIN}/help" } }`,
      'board: { environment: { PORTAL_URL: "http://portal" } }',
    ),
  )
  expect(wiring).toEqual(['Users > portal', 'board > portal'])
  expect(notes).not.toMatch(/→|outside/)
})

test('an outside address in a command is listed too', () => {
  expect(imported(compose('api: { command: "serve --rates https://example.org" }')).notes).toContain('api.command: ')
})

describe('settings that services share', () => {
  const SHARED = 'image: acme/desk, environment: [DB_HOST=db, CACHE_HOST=kv, APP_HOST=app, FRONT_HOST=front]'
  const wiringWith = (...services: string[]) =>
    imported(compose(`app: { ${SHARED} }`, 'db:', 'kv: { image: redis }', ...services)).wiring

  test.each([
    ['desk-nginx', 'depends_on: [app]'],
    ['desk-nginx', ''],
    ['desk-nginx', 'depends_on: [db, kv]'],
    ['desk-nginx', 'depends_on: [app, db, kv]'],
    ['front', 'command: /bin/start-nginx, depends_on: [app]'],
  ])('do not make the proxy %s with {%s} do more than forward', (name, fields) => {
    const wiring = wiringWith(`${name}: { ${SHARED}, ports: [80], ${fields} }`)
    expect(wiring).toEqual([`Users > ${name}`, 'app > db', 'app > kv', `${name} > app`])
  })

  test.each(['db', 'pgbouncer'])('lead a gateway to each service that it names, but not to %s', (store) => {
    const shared = `STOCK_URL=http://stock, DB_HOST=${store}`
    const { wiring, notes } = imported(
      compose(
        `edge: { image: nginx, ports: [80], environment: [CART_URL=http://cart, ${shared}] }`,
        `cart: { environment: [${shared}] }`,
        'stock:',
        'pgbouncer: { links: [db] }',
        'db:',
      ),
    )
    expect(wiring.filter((line) => line.startsWith('edge'))).toEqual(['edge > cart', 'edge > stock'])
    expect(notes).toContain(`edge → ${store}: A proxy is assumed only to forward`)
  })

  test('make no internal service public, unless the proxy depends on it', () => {
    const shared = 'environment: [PDF_URL=http://pdf]'
    const behind = (backends: string) =>
      imported(
        compose(
          `edge: { image: nginx, ports: [80], depends_on: [${backends}], ${shared} }`,
          `app: { ${shared} }`,
          'pdf:',
        ),
      )
    expect(behind('app').wiring).not.toContain('edge > pdf')
    expect(behind('app').notes).toContain('edge → pdf: This address was ignored')
    expect(behind('app, pdf').wiring).toContain('edge > pdf')
  })

  test('make no service public beside the one that is labelled for Traefik', () => {
    const shared = 'environment: [PDF_URL=http://pdf]'
    const { wiring, notes } = imported(
      compose(
        `edge: { image: traefik, ports: [80], ${shared} }`,
        `app: { labels: [traefik.enable=true], ${shared} }`,
        'pdf:',
      ),
    )
    expect(wiring.filter((line) => line.startsWith('edge'))).toEqual(['edge > app'])
    expect(notes).toContain('edge → pdf: This address was ignored')
  })

  test('get a note where the address of a caller is ignored', () => {
    const { notes } = imported(compose(`app: { ${SHARED} }`, `front: { ${SHARED}, command: nginx, links: [app] }`))
    expect(notes).toContain('app → front: This address was ignored')
  })

  test('do not make a worker call its application', () => {
    expect(wiringWith(`worker: { ${SHARED}, depends_on: [app] }`)).not.toContain('worker > app')
  })

  test('still lead a pooler to its database', () => {
    const text = compose(
      'app: { links: [pgbouncer], environment: [DB_HOST=db] }',
      'pgbouncer: { environment: [DB_HOST=db] }',
      'db:',
    )
    expect(imported(text).wiring).toContain('pgbouncer > db')
  })
})

test.each([
  ['wall: {}', 'site: { links: [db] }'],
  ['wall: { links: [auth] }', 'site: { links: [db] }'],
  ['wall: { links: [edge] }', 'site: { links: [db] }'],
  ['wall: { image: minio }', 'site: { links: [db] }'],
  ['wall: {}', 'site: { links: [auth] }'],
])('beside “%s”, reads and writes go to “%s”', (wall, site) => {
  const { lines } = imported(
    compose('edge: { image: nginx, ports: [80], links: [wall, site] }', wall, site, 'auth:', 'db:'),
  )
  expect(lines.edge).toMatch(/^forwards “read” and “write” to site; forwards “wall” to wall/)
})

test('a second cache adds no second read, and can be made a database', () => {
  const text = compose('shop: { links: [db, kv, pages] }', 'db:', 'kv: { image: redis }', 'pages: { image: memcached }')
  const { lines, notes } = imported(text)
  expect(lines.shop).toMatch(/^for “read”, reads from db \(database\) through pages \(cache\);/)
  expect(notes).toContain('shop → kv: A read goes through only one cache')
  expect(imported(text, { kinds: new Map([['kv', 'database']]) }).wiring).toContain('shop > kv')
})

test('the alias of a link names its service, only for the service that has the link', () => {
  const { wiring, notes } = imported(
    compose(
      'web: { links: ["db:Database", "db:search"], environment: [DB_HOST=database, SEARCH_HOST=search] }',
      'admin: { environment: [DB_HOST=database] }',
      'search:',
      'db:',
    ),
  )
  expect(wiring).toEqual(['Users > web', 'web > db'])
  expect(notes.match(/^.*(?=: This setting seems)/gm)).toEqual(['admin.DB_HOST'])
})

test('a name server is not taken for something outside the file that the service calls', () => {
  const { notes } = imported(
    compose('portal: { ports: [80], environment: { LINK: "dns://10.0.0.2:53/board" } }', 'board:'),
  )
  expect(notes).toBe('')
})

describe('a service registry', () => {
  const withRegistry = (name: string, dependencies = '[]') =>
    compose(
      `${name}: { build: ./registry, ports: [8761], depends_on: ${dependencies} }`,
      `loans: { build: ./loans, ports: [80], depends_on: [${name}, db] }`,
      'db: { image: postgres }',
    )

  test.each(['discovery', 'service-registry', 'service_registry'])(
    'called %s is skipped like discovery-server',
    (name) => {
      const [{ wiring, notes }, known] = [imported(withRegistry(name)), imported(withRegistry('discovery-server'))]
      expect(wiring).toEqual(['Users > loans', 'loans > db'])
      expect(notes).toBe(known.notes.replace('discovery-server', name))
      expect(imported(withRegistry(name), { kept: [name] }).wiring).toContain(`loans > ${name}`)
    },
  )

  test('is not assumed if the service has a store, or a longer name', () => {
    expect(imported(withRegistry('discovery', '[db]')).wiring).toContain('discovery > db')
    const withOutsideStore = compose(
      'web: { build: ./web, ports: [80], depends_on: [discovery] }',
      'discovery: { build: ./discovery, environment: { DATABASE_URL: "postgres://db.example.com/films" } }',
    )
    expect(imported(withOutsideStore).wiring).toContain('web > discovery')
    expect(imported(withRegistry('music-discovery')).wiring).toContain('loans > music-discovery')
  })
})

test('a queue without a worker gets a note, whose advice works', () => {
  const withConsumer = (name: string) =>
    compose(
      'mq: { image: rabbitmq }',
      'portal: { build: ./portal, ports: [80], depends_on: [mq] }',
      `${name}: { build: ./mail, ports: [81], depends_on: [mq] }`,
    )
  expect(imported(withConsumer('mail-service')).notes).toMatch(/^mq: No worker consumes this queue/)
  const corrected = imported(withConsumer('mail-service'), { kinds: new Map([['mail-service', 'worker']]) })
  const renamed = imported(withConsumer('mail-service-worker'))
  expect(corrected.wiring).toEqual(['Users > portal', 'mq > mail-service', 'portal > mq'])
  expect(renamed.wiring).toEqual(['Users > portal', 'mq > mail-service-worker', 'portal > mq'])
  expect(corrected.notes + renamed.notes).not.toContain('No worker')
})
