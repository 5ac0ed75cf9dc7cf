// The status that the history gives to each record.

import { expect, test } from 'vitest'
import { simulateSituation } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import type { WalTrace } from '../protocol/trace.ts'
import { historyFold } from './history.ts'

/** The records with their status, and the number at risk, at this time (ms) in a situation. */
function at(ms: number, situation: string) {
  const trace = simulateSituation<WalTrace>(pattern, situation).trace.filter(({ t }) => t <= ms * 1000)
  const { entries, atRisk } = trace.reduce(historyFold.next, historyFold.start)
  const records = entries.values().map(({ change, status }) => (status === 'kept' ? change : `${change} ${status}`))
  return { records, atRisk: atRisk.size }
}

test('an acknowledged write is at risk until it is synced, and lost if recovery does not find it', () => {
  const changes = ['d=1', 'c=5', 'c=9', 'd=4', 'c=8', 'a=3', 'c=7', 'd=2', 'b=6']
  expect(at(199, 'saved-and-gone')).toEqual({ records: changes.slice(0, 4), atRisk: 4 })
  expect(at(369, 'saved-and-gone')).toEqual({ records: changes, atRisk: 5 })
  expect(at(500, 'saved-and-gone')).toEqual({ records: changes, atRisk: 5 })
  const lost = changes.slice(4).map((change) => `${change} lost`)
  expect(at(701, 'saved-and-gone')).toEqual({ records: [...changes.slice(0, 4), ...lost], atRisk: 0 })
})

test('a misread record shows the value that recovery read', () => {
  expect(at(500, 'silently-wrong').records).toEqual(['account=8000'])
  expect(at(1101, 'silently-wrong').records).toEqual(['account=8001 misread'])
  expect(at(500, 'zeros-for-data').records.at(-1)).toBe('b=6 torn')
  expect(at(701, 'zeros-for-data').records.at(-1)).toBe('b=\0 misread')
})
