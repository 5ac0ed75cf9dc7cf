import { expect, test } from 'vitest'
import { crash, tableOf } from '../../tests/tools/weakPoints.ts'
import { listAssumptions } from './assumptions.ts'
import { shownOutages } from './findings.ts'
import { judgeCase } from './table.ts'
import { describeHarm } from './tableTexts.ts'

const accounts = (database: object, objectives: object[]) =>
  tableOf({
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 12, routes: { read: 1, write: 1 } },
      { id: 'db', kind: 'database', replicas: 2, failover: { detectMs: 4000, promoteMs: 1000 }, ...database },
    ],
    connections: [{ from: 'users', to: 'db', timeoutMs: 300 }],
    objectives,
  })

test('the assumptions say that a failover loses writes only if its standby lags', async () => {
  const assumptionsOf = async (database: object) =>
    listAssumptions((await accounts(database, [{ kind: 'no-lost-write' }])).design)[1]?.en
  expect(await assumptionsOf({ lagMs: 2 })).toContain('a failover loses the writes')
  expect(await assumptionsOf({})).not.toContain('loses')
})

test('a tolerated outage of the writes does not introduce a miss of the reads', async () => {
  const table = await accounts({ lagMs: 2 }, [
    { kind: 'success', route: 'read' },
    { kind: 'success', route: 'write', maxOutageMs: 8000 },
  ])
  const result = await judgeCase(table, crash('db'))
  expect([result.outage?.route, result.violations.map(({ objective }) => objective)]).toEqual([
    'write',
    ['success-read'],
  ])
  expect(shownOutages(result)).toEqual([])
})

test('a share of all the routes says “all”, and a count of their misses does not', async () => {
  const table = await accounts({}, [{ kind: 'success' }])
  const [violation] = (await judgeCase(table, crash('db'))).violations
  if (!violation) throw new Error('The crash must cost requests.')
  const { severity } = violation
  const routeOf = (missed: number, value: number) => {
    const requests = { missed }
    const finding = { violation: { ...violation, severity: { ...severity, value, requests } }, outage: null }
    return describeHarm(table.design, finding).notes.route?.en
  }
  expect([routeOf(30, 50), routeOf(1, 98)]).toEqual(['all', undefined])
})
