import { expect, test } from 'vitest'
import type { Client, Design } from '../design.ts'
import { allVisits } from '../document/traffic.ts'
import { designWarnings } from '../document/warnings.ts'
import { findComponent } from '../document/wiring.ts'
import { designOfTemplate } from '../templates/template.ts'
import { TEMPLATES } from '../templates/templates.ts'
import { designOf } from '../testing.ts'
import { editComponent, editConnection, findConnection } from './changes.ts'
import { checkEdit, type EditResult } from './checkEdit.ts'
import { addClientRoute, setRouteWrites } from './clientRoutes.ts'
import { addComponent, removeComponent } from './components.ts'
import { connect, disconnect } from './connections.ts'
import { emptyDesign } from './emptyDesign.ts'
import { newObjectives, watchNewBacklog } from './objectives.ts'
import { renameRoute } from './routes.ts'

const KINDS = {
  admins: 'client',
  cdn: 'cdn',
  gate: 'gateway',
  lb: 'load-balancer',
  api: 'service',
  search: 'service',
  cache: 'cache',
  db: 'database',
  jobs: 'queue',
  mails: 'queue',
  packer: 'worker',
  bank: 'third-party',
} as const

function accepted(result: EditResult): Design {
  if ('why' in result) throw new Error(result.why.en)
  return result.design
}

/** Draws lines such as `api>db`, and first adds the components that they name. Display names are in capitals. */
function draw(lines: string, start = emptyDesign()): Design {
  const missing = Object.entries(KINDS).filter(([id]) => lines.includes(id) && !findComponent(start, id))
  const placed = missing.reduce(
    (design, [id, kind]) => addComponent(design, kind, id.toUpperCase(), [0, 0]).design,
    start,
  )
  return lines
    .split(' ')
    .reduce((design, line) => accepted(connect(design, ...(line.split('>') as [string, string]))), placed)
}

const trafficOf = (design: Design) =>
  allVisits(design)
    .map(({ from, to, route }) => `${from}>${to} ${route}`)
    .sort()
const linesOf = ({ connections }: Design) => connections.map(({ from, to }) => `${from}>${to}`).join(' ')

function ordersOf(lines: readonly string[]): string[] {
  if (lines.length === 1) return [...lines]
  return lines.flatMap((line, index) => ordersOf(lines.toSpliced(index, 1)).map((rest) => `${line} ${rest}`))
}

test('a shop reads through its cache and publishes its writes', () => {
  expect(findComponent(draw('users>api api>cache api>db api>jobs'), 'api')).toMatchObject({
    routes: { read: [{ call: 'db', cache: 'cache' }], write: [{ call: 'db' }, { publish: 'jobs' }] },
  })
})

test.each([
  'users>api api>cache api>db api>search',
  'users>api api>cache cache>db',
  'users>api api>jobs jobs>packer packer>db',
  'users>gate gate>lb lb>api api>db',
  'users>cdn cdn>lb lb>api api>bank',
])('%s gives the same traffic, and no warning, in any order', { tags: 'long' }, (lines) => {
  const expected = trafficOf(draw(lines))
  for (const order of ordersOf(lines.split(' '))) {
    const design = draw(order)
    expect(trafficOf(design), order).toEqual(expected)
    expect(designWarnings(design), order).toEqual([])
  }
})

test('every service behind a gateway receives requests, in any order', () => {
  for (const order of ordersOf(['users>gate', 'gate>api', 'gate>search', 'search>db']))
    expect(designWarnings(draw(order)), order).toEqual([])
})

test('a cache moves in front of a database that is connected later', () => {
  expect(findComponent(draw('api>search api>cache api>db'), 'api')).toHaveProperty('routes.read.1.cache', 'cache')
})

test.each([
  ['api>users db>api cache>api', 'users>api api>cache api>db'],
  ['packer>jobs packer>mails', 'jobs>packer packer>mails'],
  ['api>db search>lb cache>db', 'api>cache api>db search>lb'],
  ['users>api users>lb', 'users>lb lb>api'],
  ['users>api gate>api users>gate', 'users>gate gate>api'],
  ['users>gate gate>api gate>lb lb>api', 'users>gate gate>lb lb>api'],
  ['users>api users>cdn', 'users>cdn cdn>api'],
  ['users>api api>cdn cdn>users', 'users>cdn cdn>api'],
  ['users>cdn cdn>api cdn>lb', 'users>cdn cdn>lb lb>api'],
  ['jobs>packer bank>packer', 'jobs>packer packer>bank'],
  ['api>search lb>search api>lb', 'lb>search api>lb'],
])('%s means %s', (drawn, meant) => {
  expect(linesOf(draw(drawn))).toBe(meant)
})

test('inserting a load balancer keeps the policies and the clients’ traffic', () => {
  const before = editConnection(draw('users>gate gate>api'), 'gate', 'api', { bulkhead: 3 })
  for (const lines of ['gate>lb lb>api', 'lb>api gate>lb']) {
    const after = draw(lines, before)
    expect(findConnection(after, 'gate', 'lb')?.bulkhead).toBe(3)
    expect(after.components[0]).toEqual(before.components[0])
  }
})

test.each([
  ['users>api users>search', '“Users” already sends its requests to “API”'],
  ['lb>api lb>search', 'add replicas'],
  ['api>search search>api', 'from “API” to “SEARCH”'],
  ['api>cache api>db cache>db', 'already go through “CACHE”'],
  ['api>packer', 'Put a queue between'],
  ['jobs>api', 'Only a worker'],
  ['jobs>packer mails>packer', 'already takes its messages from “JOBS”'],
  ['users>db users>cdn', '“DB” cannot be the origin of “CDN”'],
  ['users>cdn users>gate', 'Only a client can call “CDN”'],
  ['cdn>api cdn>search', '“API” is already the origin'],
  ['cache>db', 'Connect a service to “CACHE”'],
])('%s is refused with advice', (lines, advice) => {
  expect(() => draw(lines)).toThrow(advice)
})

test('a new timeout leaves a slow target time to respond', () => {
  const slow = editComponent(draw('search>db'), 'db', { timeMs: 400 })
  expect(findConnection(draw('api>db', slow), 'api', 'db')?.timeoutMs).toBeGreaterThanOrEqual(4000)
})

test.each(['gate>search', 'api>cache', 'api>jobs', 'api>search', 'api>bank'])(
  'removing the target of %s restores the design',
  (line) => {
    const before = draw('users>gate gate>api api>db')
    expect(accepted(checkEdit(removeComponent(draw(line, before), line.split('>')[1] as string)))).toEqual(before)
  },
)

test.each(TEMPLATES)('disconnecting and reconnecting a client changes nothing behind it ($title.en)', (template) => {
  const design = designOf(designOfTemplate(template, 'en'))
  for (const { from, to } of design.connections)
    if (findComponent(design, from)?.kind === 'client')
      expect(accepted(connect(disconnect(design, from, to), from, to)).components).toEqual(design.components)
})

test('an objective goes with its subject', () => {
  const design = draw('users>api api>db api>jobs')
  const demanding = { ...design, objectives: newObjectives(design) }
  const { objectives } = removeComponent(removeComponent(demanding, 'jobs'), 'db')
  expect(objectives.map(({ kind }) => kind)).toEqual(['success', 'recovery'])
})

test('a third party is only called by the routes that write, which can be checked for duplicates', () => {
  const design = draw('users>api api>bank')
  expect(trafficOf(design)).toEqual(['api>bank write', 'users>api read', 'users>api write'])
  expect(newObjectives(design).map(({ kind }) => kind)).toEqual(['success', 'recovery', 'no-duplicate-write'])
})

test('the last client cannot be removed', () => {
  expect(checkEdit(removeComponent(emptyDesign(), 'users'))).toHaveProperty(
    'why.en',
    expect.stringMatching(/^A design needs/),
  )
})

test.each(['api', 'cdn'])('a second client of %s sends the routes that the system has', (id) => {
  const shop = renameRoute(renameRoute(draw('users>cdn cdn>api api>db'), 'read', 'browse'), 'write', 'pay')
  expect(findComponent(draw(`admins>${id}`, shop), 'admins')).toMatchObject({
    routes: { browse: 1, pay: 1 },
    writes: ['pay'],
  })
})

test('a new route does what the others do, and skips the cache once it writes', () => {
  const usersOf = (design: Design) => design.components[0] as Client
  const shop = draw('users>api api>db api>cache')
  const added = addClientRoute(shop, usersOf(shop))
  expect(trafficOf(added)).toContain('api>cache route')
  expect(trafficOf(setRouteWrites(added, usersOf(added), 'route', true))).not.toContain('api>cache route')
})

test.each([
  ['Base de données', 'base-de-donnees'],
  ['API 1', 'api1'],
  ['Users', 'users2'],
  ['Control plane', 'control-plane2'],
  ['constructor', 'service'],
  ['商店', 'service'],
])('a component named %s gets the id %s', (name, id) => {
  expect(addComponent(emptyDesign(), 'service', name).id).toBe(id)
})

test.each([
  [100, 1000],
  [137, 1500],
  [420, 4000],
])('a call to a service that takes %d ms gets the round timeout of %d ms', (timeMs, timeoutMs) => {
  const { design, id } = addComponent(draw('users>api'), 'service', 'Search')
  expect(findConnection(draw('api>search', editComponent(design, id, { timeMs })), 'api', id)).toMatchObject({
    timeoutMs,
  })
})

test('a queue’s first worker brings one backlog objective, which stays away once it is removed', () => {
  const kindsAfter = (line: string, before: Design) =>
    watchNewBacklog(draw(line, before), before).objectives.map(({ kind }) => kind)
  const start = draw('users>api api>jobs')
  const wired = draw('jobs>packer', start)
  expect(kindsAfter('packer>jobs', start)).toEqual(['success', 'backlog'])
  expect(kindsAfter('jobs>packer', disconnect(watchNewBacklog(wired, start), 'jobs', 'packer'))).toHaveLength(2)
  expect(kindsAfter('jobs>second', addComponent(wired, 'worker', 'Second').design)).toEqual(['success'])
})
