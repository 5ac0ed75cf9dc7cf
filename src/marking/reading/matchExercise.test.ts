import { expect, test } from 'vitest'
import { matchExercise } from './matchExercise.ts'

const BROADCAST = 'blank-page/broadcast'
const GOSSIP = 'peer-to-peer/gossip'
const LOG = 'consensus/raft-log'
const STORE = 'consensus/raft-store'

test.each([
  ['RaftLog (2).js', [LOG, STORE], true, 'raft-log', undefined],
  ['raft.js', [LOG, STORE], true, undefined, undefined],
  ['raft-log-and-raft-store.js', [LOG, STORE], true, undefined, undefined],
  ['gossip-broadcast.js', [GOSSIP], true, 'gossip', undefined],
  ['gossip-broadcast.js', null, true, undefined, undefined],
  ['blank-page.js', [BROADCAST], true, 'broadcast', undefined],
  ['broadcast.js', [GOSSIP], true, 'gossip', 'program-fails'],
  ['raft-election.js', [LOG], true, 'raft-log', 'program-fails'],
  ['raft-election.js', [LOG], false, 'raft-election', 'unattempted'],
  ['raft-election.js', [LOG, STORE], true, 'raft-election', 'unattempted'],
])('%s, for the homework %j (only program: %s), answers %s', (file, assigned, isOnlyProgram, id, when) => {
  const { card, doubt } = matchExercise(file, { assigned, isOnlyProgram })
  expect([card?.id, doubt?.when]).toEqual([id, when])
})
