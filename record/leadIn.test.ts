import { expect, test } from 'vitest'
import { splitLeadIn } from './leadIn.ts'

test.each([
  ['en', 'The leader is about to crash. Watch the replies.', 'Watch the replies.'],
  ['en', 'A is about to crash with the lock, so watch its ring.', 'Watch its ring.'],
  ['en', 'Follow the event of 4.8 s, then watch the line.', 'Follow the event of 4.8 s, then watch the line.'],
  ['en', 'Watch the queue. The server is about to slow down.', ''],
  ['fr', 'Le leader va tomber en panne\u00a0: suivez-le.', 'Suivez-le.'],
  ['fr', 'Chez Ann, le réseau va être coupé.', ''],
] as const)('in %s, “%s” leaves “%s” on screen while its step plays', (lang, text, instruction) => {
  expect(splitLeadIn(text, lang)).toEqual({ instruction, announcedShare: 1 - instruction.length / text.length })
})
