import { expect, test } from 'vitest'
import { crash, tableOf } from '../../../tests/tools/weakPoints.ts'
import { judgeCase } from '../cases/judgeCase.ts'
import { listAssumptions } from './assumptions.ts'
import { shownOutages } from './findings.ts'
import { formatCell } from './reportParts.ts'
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

test('beside a tolerated outage of the writes, the cell gives the outage of the reads, and not their worst window', async () => {
  const table = await accounts({ lagMs: 2 }, [
    { kind: 'success', route: 'read' },
    { kind: 'success', route: 'write', maxOutageMs: 8000 },
  ])
  const result = await judgeCase(table, crash('db'))
  expect([result.outage?.route, result.violations.map(({ objective }) => objective)]).toEqual([
    'write',
    ['success-read'],
  ])
  expect(shownOutages(result).map(({ route }) => route)).toEqual(['read'])
  expect(formatCell(table.design, result, 'en')).toMatch(/^✗ read \d+% for \d\ss$/)
})

test('without an outage, a fault’s misses are counted, and only the share of normal operation says “all”', async () => {
  const table = await accounts({}, [{ kind: 'success' }])
  const [violation] = (await judgeCase(table, crash('db'))).violations
  if (!violation) throw new Error('The crash must cost requests.')
  const { severity } = violation
  const cellOf = (missed: number, value: number, needsFault: boolean) => {
    const requests = { missed }
    const finding = {
      violation: { ...violation, needsFault, severity: { ...severity, value, requests } },
      outage: null,
    }
    const { notes, short } = describeHarm(table.design, finding)
    return [notes.route?.en, short.en]
  }
  expect(cellOf(30, 50, true)).toEqual([undefined, '30 misses'])
  expect(cellOf(30, 50, false)).toEqual(['all', '50%'])
  expect(cellOf(1, 98, false)).toEqual([undefined, '1 miss'])
})

test.each([
  [['write'], undefined, '✗ write 0%', /^All “write” requests fail/],
  [
    ['write', 'read'],
    undefined,
    '✗ all 3#%',
    /^6\d% of all requests fail or are late during the fault, including all “/,
  ],
  [['write', 'read'], 'write', '✗ all 3#%', /including all “write” requests/],
])('if %j need the database, and the objective counts %s, its cell says “%s”', async (needs, route, cell, sentence) => {
  const table = await tableOf({
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 30, routes: { read: 1, write: 1, ping: 1 } },
      { id: 'api', kind: 'service', routes: Object.fromEntries(needs.map((name) => [name, [{ call: 'db' }]])) },
      { id: 'db', kind: 'database' },
    ],
    connections: [
      { from: 'users', to: 'api', timeoutMs: 500 },
      { from: 'api', to: 'db', timeoutMs: 100 },
    ],
    objectives: [{ kind: 'success', route }],
  })
  const result = await judgeCase(table, crash('db'))
  expect(formatCell(table.design, result, 'en').replace(/(?<=\d)\d/, '#')).toBe(cell)
  expect(result.outage?.text.en).toMatch(sentence)
})
