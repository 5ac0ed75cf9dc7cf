import { expect, test } from 'vitest'
import type { Model } from '../../model.ts'
import type { Operation } from '../../trace.ts'
import { describeOperation } from './describeOperation.ts'
import { createWording } from './wording.ts'

const operations: Model['operations'] = {
  put: { arguments: 'assignment', title: { en: 'Write', fr: 'Écrire' } },
  get: { arguments: 'named', title: { en: 'Read', fr: 'Lire' } },
  order: {
    arguments: 'named',
    title: { en: 'Order', fr: 'Commander' },
    labels: {
      hold: { en: 'for {value} ms', fr: 'pendant {value} ms' },
      'hold=0': { en: 'immediately', fr: 'sans délai' },
    },
  },
}
const nodes = [{ id: 'n3', role: 'bank', name: { en: 'Bank C', fr: 'Banque C' } }]

test.each<[string, Operation, string, string]>([
  ['a node by its name', { type: 'get', key: 'x', by: 'n3' }, 'Read, key x, via Bank C', 'Lire, clé x, via Banque C'],
  ['a key that looks like a node as typed', { type: 'get', key: 'n3' }, 'Read, key n3', 'Lire, clé n3'],
  ['an assignment as typed', { type: 'put', key: 'to', value: 'n3' }, 'Write, to=n3', 'Écrire, to=n3'],
  ['a value of several words in quotes', { type: 'get', key: 'a b' }, 'Read, key "a b"', 'Lire, clé "a b"'],
  ['an identifier made of digits without quotes', { type: 'get', key: '108' }, 'Read, key 108', 'Lire, clé 108'],
  ['an assigned string of digits in quotes', { type: 'put', key: 'x', value: '7' }, 'Write, x="7"', 'Écrire, x="7"'],
  ['a value inside its label', { type: 'order', hold: 5 }, 'Order, for 5 ms', 'Commander, pendant 5 ms'],
  ['a value that has its own label', { type: 'order', hold: 0 }, 'Order, immediately', 'Commander, sans délai'],
  ['an unknown argument', { type: 'get', constructor: 1 }, 'Read, constructor=1', 'Lire, constructor=1'],
  ['an unknown node', { type: 'get', by: 'n9' }, 'Read, by=n9', 'Lire, by=n9'],
  ['an unknown operation', { type: 'scan', keys: [1, 2] }, 'scan, keys="[1,2]"', 'scan, keys="[1,2]"'],
])('shows %s', (_, operation, english, french) => {
  const describeIn = (lang: 'en' | 'fr') => describeOperation(operation, createWording({ operations }, { nodes }, lang))
  expect([describeIn('en'), describeIn('fr')]).toEqual([english, french])
})
