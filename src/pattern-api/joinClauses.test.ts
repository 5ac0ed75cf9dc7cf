import { expect, test } from 'vitest'
import { joinClauses } from './joinClauses.ts'

const down = { en: '@a is down', fr: '@a est en panne' }
const slow = { en: '@b is slow', fr: '@b tourne au ralenti' }
const lossy = { en: 'the links of @c lose messages', fr: 'les liens de @c perdent des messages' }

test('clauses that were already joined make one list', () => {
  expect(joinClauses([down, joinClauses([slow, false, lossy])])).toEqual({
    en: '@a is down, @b is slow, and the links of @c lose messages',
    fr: '@a est en panne, @b tourne au ralenti, et les liens de @c perdent des messages',
  })
})

test('a subject is not repeated', () => {
  expect(joinClauses([lossy, { en: 'the links of @c are slow', fr: 'les liens de @c sont lents' }])).toEqual({
    en: 'the links of @c lose messages and are slow',
    fr: 'les liens de @c perdent des messages et sont lents',
  })
})
