import { expect, test } from 'vitest'
import { splitAtClauses, toSubtitles } from './subtitles.ts'
import { formatVtt } from './vtt.ts'

test.each([
  ['Never. Each error empties the cache, so the overload goes on.'],
  ['The reader sees an order, but no payment.', 'Those two steps may still be undone, so this read is dirty.'],
  ['This is a retry storm:', 'the service works flat out on attempts that clients have already abandoned.'],
  ['With a lease, one reader loads the price,', 'and the others, who are many, wait for it to be stored.'],
  ['The saga can neither complete nor be compensated', 'until someone repairs the Stock service.'],
  ['The first proposer obtained the promise', 'from Acceptor 1 during the previous round last night.'],
  ['Chaque transfert conserve le verrou déjà obtenu', 'pendant que son second compte reste verrouillé.'],
  ['Le client réécrit le mot «\u202fchat.\u202f»', 'Son voisin, qui ne le sait pas encore, supprime une lettre.'],
])('cuts “%s” from the rest', (...parts) => {
  expect(splitAtClauses(parts.join(' '), 84)).toEqual(parts)
})

test('the subtitles of a text share the time that it is on screen', () => {
  const texts = [
    {
      startSeconds: 1,
      text: 'This saga has now been stuck. It waits for an operator, who has to repair the Stock service.',
    },
    { startSeconds: 10.1, text: '' },
    { startSeconds: 12, text: 'Watch the way back.' },
  ]
  expect(formatVtt(toSubtitles(texts, 15), 15).trim().split('\n\n')).toEqual([
    'WEBVTT',
    '00:00:01.000 --> 00:00:03.900\nThis saga has now been stuck.',
    '00:00:03.900 --> 00:00:10.100\nIt waits for an operator, who has to repair the Stock service.',
    '00:00:12.000 --> 00:00:15.000\nWatch the way back.',
  ])
})

test('a film that is cut in the middle of a line keeps the times of its subtitles', () => {
  const texts = [
    {
      startSeconds: 0,
      text: 'This saga has now been stuck. It waits for an operator, who has to repair the Stock service.',
    },
    { startSeconds: 9.1, text: '' },
  ]
  expect(formatVtt(toSubtitles(texts, 2), 2)).toBe(
    'WEBVTT\n\n00:00:00.000 --> 00:00:02.000\nThis saga has now been stuck.\n',
  )
})
