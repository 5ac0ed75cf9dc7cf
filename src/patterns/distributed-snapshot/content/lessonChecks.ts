// What the lesson says about its figures, and about the runs that its answers link to.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { bankFields } from '../protocol/bank.ts'
import type { SnapshotTrace } from '../protocol/trace.ts'
import { isFinished, isViolated, recordedBy, resultOf, totalOf } from './walkthroughs/measurements.ts'

export const figureChecks: FigureChecks<SnapshotTrace> = [
  [
    { says: 'the €20 transfer: it goes missing from the total', holds: (end) => totalOf(end) === 280 },
    {
      says: 'the gap grows to €60',
      press: 'ask n3 transfer to=n1 amount=40 at 330ms',
      holds: (end) => totalOf(end) === 240,
    },
  ],
  [
    {
      says: 'the €30 leaves after the cut and arrives before it',
      holds: (end) => isViolated(end, 'consistent-cut') && totalOf(end) === 330,
    },
    {
      says: 'Bank C now records its balance before the money arrives, and the total is right',
      set: { variant: 'chandyLamport' },
      holds: (end) => recordedBy(end, 'n3') === 100 && totalOf(end) === 300,
    },
  ],
  [
    {
      says: 'The €30 is ahead of a marker, so it is recorded as in transit',
      holds: (end) => resultOf(end)?.channels['n2->n3']?.[0] === 30 && totalOf(end) === 300,
    },
    { says: 'the snapshot is €30 short', set: { recordChannels: false }, holds: (end) => totalOf(end) === 270 },
  ],
  [
    { says: 'A €10 transfer leaves ahead of them, and is counted twice', holds: (end) => totalOf(end) === 310 },
    { says: 'it is counted once', set: { markerFirst: true }, holds: (end) => totalOf(end) === 300 },
  ],
  [
    {
      says: 'All six markers arrive, and the snapshot finishes',
      holds: (end) => end.metrics.markers === 6 && isFinished(end),
    },
    {
      says: 'Bank C keeps recording one channel forever',
      press: 'drop 100% on n2->n3 from 390ms to 450ms',
      holds: (end) => String(bankFields.of(end.nodes.n3).openChannels) === 'n2' && !isFinished(end),
    },
  ],
]

/** The last answer links to a run of the logical clocks pattern, which this one cannot import. */
const clockFields = shownFields(({ timestamps }: { readonly timestamps: number[][] }) => ({ timestamps }))

export const answerChecks: AnswerChecks<SnapshotTrace> = [
  [
    { says: '€110 for A, €70 for B', holds: (end) => String(resultOf(end)?.balances) === '110,70' },
    {
      says: '€20 on the channel from B to A, and nothing on the other',
      holds: (end) => JSON.stringify(resultOf(end)?.channels) === '{"n2->n1":[20]}',
    },
  ],
  [
    { says: 'the cut is inconsistent', holds: (end) => isViolated(end, 'consistent-cut') },
    {
      says: 'C also records €100, and the total is €300',
      holds: (end) => recordedBy(end, 'n3') === 100 && totalOf(end) === 300,
    },
  ],
  [
    {
      says: '20 markers and 200 ms',
      holds: ({ metrics, trace }) => {
        const lastClosed = [...trace].findLast((event) => bankFields.changedBy(event).openChannels !== undefined)
        // The snapshot starts at 100 ms.
        return metrics.markers === 20 && lastClosed?.t === 300_000
      },
    },
  ],
  [
    {
      says: '1,0] for a, 2,0] for b, 0,1] for c and 2,2] for d',
      holds: ({ nodes }) =>
        JSON.stringify([nodes.n1, nodes.n2].map((node) => clockFields.of(node).timestamps)) ===
        '[[[1,0],[2,0]],[[0,1],[2,2]]]',
    },
  ],
]

export const linkChecks: LinkChecks<SnapshotTrace> = {
  'Open that run while all three banks are recording': ({ nodes }) =>
    ['n1', 'n2', 'n3'].every((id) => nodes[id]?.state === 'recording'),
  'the €30 that is counted twice': (end) => isViolated(end, 'consistent-cut') && totalOf(end) === 330,
}

export const showMeChecks: ShowMeChecks<SnapshotTrace> = {
  'banks-keep-working': [
    { says: 'only to €270', holds: (end) => totalOf(end) === 270 },
    {
      says: 'the €30 that was on its way from Bank B to Bank C',
      holds: (_, unedited) => String(resultOf(unedited)?.channels['n2->n3']) === '30',
    },
  ],
}
