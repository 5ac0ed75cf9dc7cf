import { expect, test } from 'vitest'
import type { Database, Design, Service } from '../design.ts'
import { requireDesign } from '../document/readDesign.ts'
import { writeDesign } from '../document/writeDesign.ts'
import { designOf } from '../testing.ts'
import { editComponent } from './changes.ts'
import { removeComponent } from './components.ts'
import { addFailover, setReplicas, setZones, startingAutoscale, switchFault } from './operations.ts'

const SHOP = designOf({
  components: [
    { id: 'users', kind: 'client' },
    { id: 'api', kind: 'service', replicas: 2, routes: { read: [{ call: 'db' }] } },
    { id: 'db', kind: 'database' },
  ],
  connections: [{ from: 'users', to: 'api' }],
})

/** Throws if the design is not valid. */
const reread = (design: Design) => requireDesign(writeDesign(design))
const apiOf = (design: Design) => reread(design).components[1] as Service
const withAutoscaler = (design: Design) =>
  editComponent(design, 'api', { autoscale: startingAutoscale(design, apiOf(design)) })

test('failover brings its standby, and goes with it', () => {
  const design = editComponent(addFailover(SHOP, SHOP.components[2] as Database), 'db', { lagMs: 100 })
  expect(reread(design).components[2]).toMatchObject({ replicas: 2, failover: { detectMs: 10_000 } })
  expect(reread(setReplicas(design, 'db', 1))).toEqual(SHOP)
})

test.each([
  [1, 6],
  [35, 4],
])('beside %i databases, an autoscaler starts with a maximum of %i', (databases, max) => {
  expect(apiOf(withAutoscaler(setReplicas(SHOP, 'db', databases))).autoscale?.max).toBe(max)
})

test.each([
  [5, 6],
  [6, 10],
  [37, 38],
  [38, undefined],
])('with %i replicas, a maximum of 6 becomes %s', (replicas, max) => {
  const api = apiOf(setReplicas(withAutoscaler(SHOP), 'api', replicas))
  expect([api.replicas, api.autoscale?.max]).toEqual([replicas, max])
})

test('zones bring their fault, and take it and their pins away', () => {
  const pinned = editComponent(editComponent(setZones(SHOP, 3), 'api', { zone: 'c' }), 'db', { zone: 'regional' })
  const inTwo = reread(setZones(pinned, 2))
  expect(inTwo.components.map((component) => Reflect.get(component, 'zone'))).toEqual([
    undefined,
    undefined,
    'regional',
  ])
  expect(inTwo.mustSurvive.faults).toContain('zone')
  expect(setZones(switchFault(pinned, 'zone', false), 2).mustSurvive.faults).not.toContain('zone')
  expect(reread(setZones(pinned, undefined))).toEqual(SHOP)
})

test('the rolling restart goes with the last service', () => {
  const design = removeComponent(switchFault(SHOP, 'rolling-restart', true), 'api')
  expect(reread(design).mustSurvive.faults).toEqual(SHOP.mustSurvive.faults)
})
