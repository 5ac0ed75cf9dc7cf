// What the lesson says about its figures, and about the runs that its answers link to.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { shownFor } from '../claims/fields.ts'
import { detectorFields } from '../protocol/detector.ts'
import { MONITOR } from '../protocol/messages.ts'
import type { HeartbeatTrace } from '../protocol/trace.ts'

/** Each list of dead servers that the monitor has had, such as `n2,n3`. Empty lists are left out. */
const verdictsOf = ({ trace }: RunInstant) =>
  [...trace].flatMap((event) => detectorFields.changedBy(event).dead?.join() || [])

const timeoutOf = ({ nodes }: RunInstant, id: string) => shownFor(nodes[MONITOR], 'patience', id) ?? 0
const detectionOf = ({ metrics }: RunInstant) => metrics.detectionMs ?? Number.NaN
const falsePositivesOf = ({ metrics }: RunInstant) => Number(metrics.falseSuspicions)

const countDelivered = ({ trace }: RunInstant<HeartbeatTrace>, type: HeartbeatTrace['message']['type']) =>
  [...trace].filter((event) => event.type === 'message.delivered' && event.message.type === type).length

export const figureChecks: FigureChecks<HeartbeatTrace> = [
  [
    {
      says: 'Each heartbeat refills the gauge',
      holds: (end) => countDelivered(end, 'heartbeat') >= 4 && verdictsOf(end).length === 0,
    },
    { says: 'the monitor declares the server dead', press: 'crash n2', holds: (end) => detectionOf(end) > 0 },
  ],
  [
    { says: 'declares both servers dead at the same instant', holds: (end) => verdictsOf(end)[0] === 'n2,n3' },
    {
      says: 'Server B is no longer declared dead, but the crash of Server A goes unnoticed for twice as long',
      set: { timeout: 5000 },
      holds: (end, short) => falsePositivesOf(end) === 0 && Math.round(detectionOf(end) / detectionOf(short)) === 2,
    },
  ],
  [
    { says: 'its gauge has grown long', holds: (end) => timeoutOf(end, 'n3') > 2 * timeoutOf(end, 'n4') },
    { says: 'detects the crash, and never declares Server B dead', holds: (end) => String(verdictsOf(end)) === 'n2' },
    {
      says: 'wrong about Server B and slower to detect the crash',
      set: { variant: 'fixed' },
      holds: (end, phi) => verdictsOf(end).includes('n3') && detectionOf(end) > detectionOf(phi),
    },
  ],
  [
    {
      says: 'go around the cut and keep its gauge filled',
      holds: (end) => countDelivered(end, 'pingReq') >= 6 && verdictsOf(end).length === 0,
    },
    { says: 'wrongly declared dead', set: { othersAsk: false }, holds: (end) => String(verdictsOf(end)) === 'n3' },
  ],
  [
    { says: 'declares all three servers dead', holds: (end) => verdictsOf(end)[0] === 'n2,n3,n4' },
    { says: 'there are no false positives', set: { doubtsItself: true }, holds: (end) => falsePositivesOf(end) === 0 },
  ],
  [
    {
      says: 'its heartbeats keep refilling the gauge',
      holds: (end) => end.nodes.n2?.state === 'stuck' && verdictsOf(end).length === 0,
    },
    { says: 'the monitor detects the failure', set: { beatsAsItWorks: true }, holds: (end) => detectionOf(end) > 0 },
  ],
]

export const answerChecks: AnswerChecks = [
  // The crashes come 1 ms after a heartbeat and 1 ms before the next.
  [
    {
      says: 'between 3.1 and 5.1 s',
      holds: (early, late) => early.metrics.detectionMs === 5099 && late.metrics.detectionMs === 3101,
    },
  ],
  [
    {
      says: 'it reaches the same verdict',
      holds: (crashed, slow) => Number(crashed.metrics.detectionMs) > 0 && slow.metrics.falseSuspicions === 1,
    },
  ],
  [
    { says: 'the outage causes no false positive', holds: (swim) => swim.metrics.falseSuspicions === 0 },
    { says: 'it declares the healthy server dead', holds: (_, phi) => phi.metrics.falseSuspicions === 1 },
  ],
]

export const showMeChecks: ShowMeChecks = {
  'dead-or-slow': [
    { says: 'Server C is alive', holds: ({ nodes }) => nodes.n4?.status === 'paused' },
    { says: 'after 2.5 s of silence', holds: (end) => timeoutOf(end, 'n4') === 2500 },
    { says: 'declares it dead, just like Server A', holds: (end) => verdictsOf(end).at(-1) === 'n2,n4' },
  ],
  'one-dies': [
    { says: 'Server B is still working', holds: ({ nodes }) => nodes.n3?.state === 'working' },
    { says: 'declares it dead too', holds: (end) => verdictsOf(end).at(-1) === 'n2,n3' },
  ],
}

export const linkChecks: LinkChecks = {
  'Open that run during the suspicion': (now) => String(openInstancesAt(now, 'n1', 'alive')) === 'n3: suspected',
}
