import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

const SYNCED = 'The fsync has finished, so the write is on disk and the database acknowledges it.'
const TORN = 'The database crashes during an fsync and leaves a torn write, which it had not acknowledged.'
const SAFE = 'The database crashes, but every acknowledged write is on disk.'
const CORRUPT = 'Recovery finds a corrupt record, so the database refuses to open.'

test.each([
  [
    'saved-and-gone',
    [
      'The database calls fsync every 200 ms. This time, it flushes 4 writes that it had already acknowledged.',
      'The database crashes after acknowledging 5 writes that had not reached the disk.',
      'The database has replayed its log, but has lost 5 writes that it had acknowledged.',
    ],
  ],
  [
    'half-a-record',
    [SYNCED, TORN, 'The database has replayed 8 writes from its log. No acknowledged write is missing.'],
  ],
  [
    'tear-becomes-damage',
    [SYNCED, TORN, 'The database has replayed 8 writes from its log. No acknowledged write is missing.', SAFE, CORRUPT],
  ],
  [
    'zeros-for-data',
    [SYNCED, TORN, 'Recovery has accepted a bad record, so the table holds a value that nobody wrote.'],
  ],
  [
    'counted-twice',
    [
      SYNCED,
      'A checkpoint saves the table up to record 4, so older log segments can be deleted.',
      SAFE,
      'Recovery has replayed writes that the checkpoint already included, so they count twice.',
    ],
  ],
  [
    'disk-full',
    [
      'The disk on the database is full, so writes fail.',
      'The disk cannot store the write, so the database stops rather than acknowledge it.',
      'The disk on the database is back to normal after 700 ms, but the database is still down.',
      'The database has replayed 12 writes from its log. No acknowledged write is missing.',
    ],
  ],
])('%s', (id, captions) => {
  expect(captionsOf(pattern, situationSpec(pattern, id))).toEqual(captions)
})

test('a single write is described in the singular', () => {
  const spec = {
    variant: 'background',
    parameters: { jitter: 0, requestRate: 0 },
    untilMs: 500,
    interventions: [
      'ask client put a=1 at 100ms',
      'ask client put a=2 at 250ms',
      'crash store at 300ms',
      'restart store at 400ms',
    ],
  }
  expect(captionsOf(pattern, spec)).toMatchInlineSnapshot(`
    [
      "The database calls fsync every 200 ms. This time, it flushes 1 write that it had already acknowledged.",
      "The database crashes after acknowledging 1 write that had not reached the disk.",
      "The database has replayed its log, but has lost 1 write that it had acknowledged.",
    ]
  `)
  expect(captionsOf(pattern, spec, 'fr').slice(1)).toMatchInlineSnapshot(`
    [
      "La base plante après avoir acquitté 1 écriture que le disque n’a pas encore reçue.",
      "La base a rejoué son journal, mais elle a perdu 1 écriture malgré l’acquittement.",
    ]
  `)
})
