// What the lesson says about its figures and about the runs that its answers link to, and what “Show me” answers.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { peerFields } from '../protocol/peer.ts'
import type { GossipTrace } from '../protocol/trace.ts'

const roundsOf = ({ metrics }: RunInstant) => metrics.roundsUntilAllKnow ?? Number.POSITIVE_INFINITY
const versionOf = ({ nodes }: RunInstant, id: string) => peerFields.of(nodes[id]).news
const countIn = ({ nodes }: RunInstant, state: string) =>
  Object.values(nodes).filter((node) => node.state === state).length

const callsInFirstRound = ({ trace }: RunInstant) =>
  [...trace].filter(({ type, t }) => type === 'message.sent' && t === 1_000_000).length

/** Returns how many nodes each round has informed. A round lasts one second. */
function gainsByRound({ trace }: RunInstant): number[] {
  const gains: number[] = []
  for (const event of trace) {
    const round = Math.floor(event.t / 1_000_000)
    if (event.type === 'node.state' && event.state === 'informed') gains[round] = (gains[round] ?? 0) + 1
  }
  return gains.filter((_, round) => round > 0)
}

function isSShaped(now: RunInstant): boolean {
  const gains = gainsByRound(now)
  return Math.max(...gains) >= 10 && [...gains.slice(0, 2), ...gains.slice(-2)].every((gain) => gain <= 3)
}

export const figureChecks: FigureChecks = [
  [
    { says: 'until all twelve have it', holds: (end) => end.metrics.informed === 12 },
    {
      says: 'The other eleven still get the update',
      press: 'crash n1 at 2.9s',
      holds: (end) => countIn(end, 'crashed') === 1 && end.metrics.informed === 11,
    },
  ],
  [
    {
      says: 'rise slowly, then steeply, then level off',
      holds: (end) => isSShaped(end) && end.metrics.informed === 60,
    },
    {
      says: 'every node calls from the first round on',
      set: { variant: 'pull' },
      holds: (end, push) => callsInFirstRound(end) === 60 && roundsOf(end) > 7 && callsInFirstRound(push) === 1,
    },
    { says: 'which needs the fewest rounds', set: { variant: 'pushPull' }, holds: (end) => roundsOf(end) <= 7 },
  ],
  [
    { says: 'informs 25 nodes in six rounds', holds: (end) => roundsOf(end) === 6 },
    {
      says: 'take only three more rounds',
      set: { nodes: 200 },
      holds: (end, few) => roundsOf(end) === roundsOf(few) + 3,
    },
  ],
  [
    { says: 'catch up soon after it restarts', holds: (end) => versionOf(end, 'n7') === 1 },
    {
      says: 'so n7 stays empty',
      set: { variant: 'flooding' },
      holds: (end) => versionOf(end, 'n7') === 0 && end.metrics.informed === 39,
    },
  ],
  [
    {
      says: 'dies out while 12 of the 60 circles are still empty',
      holds: (end) => countIn(end, 'informed') === 0 && countIn(end, 'unaware') === 12,
    },
    {
      says: 'this run reaches every node, for more than twice as many messages',
      set: { stopAfter: 4 },
      holds: (end, once) =>
        countIn(end, 'unaware') === 0 && Number(end.metrics.messages) > 2 * Number(once.metrics.messages),
    },
  ],
  [
    {
      says: 'replace the good one everywhere',
      holds: (end) => Object.keys(end.nodes).every((id) => versionOf(end, id) === 2),
    },
  ],
]

export const answerChecks: AnswerChecks<GossipTrace> = [
  [
    {
      says: '16 messages, of which 4 are useful',
      holds: ({ metrics }) => metrics.messages === 16 && metrics.informed === 5,
    },
  ],
  [
    { says: 'flooding informs only four nodes', holds: (flooding) => flooding.metrics.informed === 4 },
    { says: 'push-pull informs all eight', holds: (_, gossip) => gossip.metrics.informed === 8 },
  ],
  [
    {
      says: 'Every node ends up with version 2',
      holds: ({ nodes }) => Object.values(nodes).every((node) => peerFields.of(node).news === 2),
    },
    {
      says: 'version 1 is never sent',
      holds: ({ trace }) => ![...trace].some((event) => event.type === 'message.sent' && event.message.news === 1),
    },
  ],
]

export const showMeChecks: ShowMeChecks = {
  'word-spreads': [
    {
      says: 'reaches the other 59 nodes without n30',
      holds: (end, unedited) =>
        end.nodes.n30?.status === 'crashed' &&
        Object.keys(end.nodes).filter(
          (id) => id !== 'n30' && Number(versionOf(end, id)) > Number(versionOf(unedited, id)),
        ).length === 59,
    },
  ],
  'one-knows': [
    { says: '13 rounds instead of 6', holds: (end, unedited) => roundsOf(end) === 13 && roundsOf(unedited) === 6 },
  ],
}

export const linkChecks: LinkChecks = {
  'Open a run as its first nodes give up': ({ nodes }) => nodes.n17?.state === 'tired',
}
