// The reasons given by the patterns of agreement, failure detection and time, in cases that their snapshots do not reach.
// @module-tag long

import { expect, test } from 'vitest'
import { readInput } from '../../src/api/simulate.ts'
import { createComparer } from '../../src/impact/comparer.ts'
import { impactAt } from '../../src/impact/impact.ts'
import type { ImpactKind } from '../../src/pattern-api/impact.ts'

/** `name` is a pattern and its variant, and `lines` are separated by semicolons. */
type Case = readonly [
  name: string,
  lines: string,
  kind: ImpactKind,
  says: string,
  parameters?: Readonly<Record<string, number | boolean>>,
]

const CASES: readonly Case[] = [
  [
    'leader-election raft',
    'crash n1 at 1s; crash n3 at 1s; crash n5 at 1s',
    'down',
    'Only 2 of 5 nodes are running, and an election needs 3 votes',
  ],
  ['leader-election raft', 'crash n1 at 2s', 'unnoticed', 'split the vote', { randomizedTimeouts: false }],
  ['leader-election bully', 'crash n5 at 2s', 'slower', 'as the highest-ranked node left'],
  ['consensus raft', 'partition s2 | s1,s3,s4,s5,client,client2 at 2s', 'unnoticed', 'entries behind'],
  [
    'consensus raft',
    'do s5 leave at 1s; do s4 leave at 2s; crash s2 at 4s; crash s3 at 4s',
    'down',
    'Only 1 of 3 servers is running',
  ],
  ['leader-election raft', 'cut *->n1 from 3s', 'down', 'no election starts, because its heartbeats still arrive'],
  [
    'leader-election raft',
    'cut *->n1 from 3s to 6s',
    'interrupted',
    'During the outage, every link to n1 was cut, .* no election started, because its heartbeats still arrived',
  ],
  [
    'consensus raft',
    'cut s1--s3 from 3s; cut s1--s4 from 3s; crash s5 at 3s',
    'down',
    'without the vote of s2, which its heartbeats still reach',
    { checkQuorum: false },
  ],
  [
    'consensus raft',
    'partition s1,s2 | s3,s4,s5,s6 | s7 at 3s',
    'slower',
    'A partition left the leader, s1, without a majority',
    { nodes: 7 },
  ],
  [
    'consensus raft',
    'drop 10% on * from 2s to 7s; slow s3 x2 from 4s to 9s',
    'slower',
    'Every link dropped 10% of messages, and a lost message was only sent again after a timeout',
  ],
  ['consensus raft', 'crash client2 at 3s', 'partly-down', 'Client 2 is down, .*a stopped client'],
  ['paxos singleDecree', 'crash a1 at 1s', 'untouched', 'No value has been proposed yet'],
  ['paxos singleDecree', 'crash a1 at 1s; crash a2 at 1s; ask p1 propose at 2s', 'down', 'a ballot needs 2'],
  [
    'paxos singleDecree',
    'crash a3 at 50ms; ask p1 propose value=A at 100ms; ask p2 propose value=B at 1s',
    'unnoticed',
    '[Tt]wo values were chosen, A and B',
    { adoptValue: false },
  ],
  ['coordination-service predecessor', 'partition c3 | zk,c1,c2,c4,c5 at 5s', 'some-failed', 'reach ZooKeeper'],
  ['byzantine-agreement oral', 'do g4 lie at 2s', 'unnoticed', '2 of 3 matching votes are enough'],
  ['byzantine-agreement pbft', 'crash g1 at 2s', 'down', 'no view change'],
  ['heartbeat fixed', 'pause n1 from 3s to 8s', 'interrupted', 'did not count its own pause'],
  [
    'byzantine-agreement oral',
    'crash g1 at 2s',
    'some-failed',
    '(?<!and )\\b\\d+ decisions have been made without an order',
  ],
  [
    'heartbeat fixed',
    'pause n2 from 2s; crash n3 at 5s',
    'some-failed',
    'Server A dead.* detected the crash of Server B',
  ],
  ['heartbeat swim', 'cut n1--n2 from 3s', 'unnoticed', 'indirect probes'],
  ['peer-to-peer flooding', 'crash n7 at 0.1s; restart n7 at 3s', 'behind', 'never sends an update again'],
  ['logical-clocks totalOrderBroadcast', 'crash n3 at 2s', 'behind', 'waiting for an acknowledgement from n3'],
  [
    'logical-clocks causalBroadcast',
    'crash n2 at 2.46s; restart n2 at 5.662s',
    'behind',
    'will never reach n2.*n2 restarted with its clock at zero',
  ],
  [
    'physical-clocks ntp',
    'crash server at 1s; skew server +500ms at 7s',
    'behind',
    'The time server is down, so Client . has drifted',
  ],
  [
    'two-phase-commit presumed-nothing',
    'ask client transfer at 2s; crash coordinator at 2050ms; restart coordinator at 6s',
    'interrupted',
    'until transfer t\\d+ (aborted|committed).*could neither commit nor abort',
  ],
  ['two-phase-commit presumed-nothing', 'ask client transfer at 2s; crash coordinator at 2050ms', 'down', 'in doubt'],
  [
    'logical-clocks causalBroadcast',
    'crash n1 at 1s; pause n3 from 3s; restart n1 at 4s',
    'behind',
    'n3 is paused.*Others were lost to another fault',
  ],
  ['split-brain manual', 'crash n1 at 2s', 'down', 'only an operator'],
]

async function describeImpact([name, lines, , , parameters = {}]: Case, at?: number): Promise<string> {
  const [id = '', variant = ''] = name.split(' ')
  const { run, pattern } = await readInput({ pattern: id, variant, parameters, interventions: lines.split('; ') })
  const impact = impactAt(createComparer(run, pattern), run, at ?? run.until)
  return `${impact?.kind}: ${impact?.summary.en} ${impact?.why?.en}`
}

for (const row of CASES) {
  const [name, lines, kind, says] = row
  test(`${name}: ${lines}`, async () => expect(await describeImpact(row)).toMatch(new RegExp(`^${kind}: .*${says}`)))
}

test('a crashed client’s znode is blamed as soon as it is first in the queue', async () => {
  const lines = 'ask c1 lock at 1s; ask c2 lock at 1200ms; crash c1 at 1800ms'
  const says = 'only deletes an ephemeral znode after 6 s of silence'
  expect(await describeImpact(['coordination-service predecessor', lines, 'down', says], 4_500_000)).toContain(says)
})
