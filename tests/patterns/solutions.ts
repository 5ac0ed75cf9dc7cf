// One known solution of each challenge. They stand among the tests so that the built page does not give them away.
import type { Challenge } from '../../src/patterns/challenge.ts'
import type { Pattern } from '../../src/patterns/definePattern.ts'
import { challengeRun } from '../../src/patterns/preparedRuns.ts'
import type { Run } from '../../src/sim/run.ts'

/** The challenge's starting run with these lines added: by default, those of its known solution. */
export function solutionRun(
  pattern: Pattern,
  challenge: Challenge,
  lines: readonly string[] = solutions[pattern.card.id]?.[challenge.id] ?? [],
): Run {
  const interventions = [...(challenge.setup.interventions ?? []), ...lines]
  return challengeRun(pattern, { ...challenge, setup: { ...challenge.setup, interventions } })
}

/** The lines to add, by pattern and challenge. */
export const solutions: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'monolith-to-microservices': {
    'single-point': ['crash users at 500ms'],
    'cold-cache': ['delay +1500ms on shop->cache from 0s'],
    'half-written': ['cut gateway--users from 0s to 4s'],
  },
  'write-ahead-log': {
    'saved-then-gone': ['crash store at 1500ms', 'restart store at 2500ms'],
    'replayed-twice': ['crash store at 2500ms', 'restart store at 3s'],
    'torn-record': ['disk slow store x50 from 0s', 'crash store at 1460ms', 'restart store at 2s'],
  },
  'two-phase-commit': {
    'all-yes-yet-abort': ['delay +500ms on p2->coordinator from 0s'],
    'block-them-all': ['crash coordinator at 700ms'],
    'half-a-transfer': [
      'cut coordinator->p2 from 750ms to 1200ms',
      'crash coordinator at 1s',
      'restart coordinator at 1500ms',
    ],
  },
  timeout: {
    'work-for-nobody': ['slow bank +2s at 1s'],
    'one-slow-call': ['drop message 4'],
    'beat-the-deadline': ['delay +900ms on payment->bank from 1s'],
  },
  'split-brain': {
    'two-writers': ['partition n1 | n2,n3 at 1s'],
    'sleep-through-the-lease': ['pause n1 from 1400ms to 8s'],
    'same-token-twice': ['crash lock at 1s', 'disk lose lock at 1500ms', 'restart lock at 5750ms'],
  },
  sidecar: {
    'logs-stop-the-shop': ['crash collector at 0s'],
    'lose-a-line': ['traffic x20 from 1s to 2500ms'],
    'nine-for-one': ['fail 100% at service from 0s'],
  },
  sharding: {
    'key-in-transit': ['do shard5 join at 1s'],
    'find-the-hot-shard': ['crash shard2 at 0s'],
    'stall-the-move': ['pause coordinator from 1030ms'],
  },
  'service-registry': {
    'unseen-newcomer': ['crash registry at 3500ms'],
    'strike-out-the-living': ['partition registry | s1,s2,s3 at 2s'],
    'preserve-the-dead': ['crash s2 at 4s', 'crash s3 at 4s'],
  },
  'scatter-gather': {
    'one-straggler': ['slow w3 +1s at 1s'],
    'double-the-work': ['delay +50ms on * from 0s'],
    'beat-the-hedge': ['crash w1 at 0s', 'crash w5 at 0s'],
  },
  saga: {
    'step-done-twice': ['cut payment->orchestrator from 1s to 1500ms'],
    'call-a-human': ['do delivery refuseNext at 0s', 'fail 100% at stock from 1400ms'],
    'committed-never-told': ['crash product at 1090ms', 'restart product at 2s'],
  },
  retry: {
    'done-twice': ['slow service +1s at 1s'],
    'twice-despite-the-key': [
      'cut service->client from 1s to 1500ms',
      'crash service at 1300ms',
      'restart service at 1500ms',
    ],
    metastable: ['pause service from 1s to 4s'],
  },
  'rate-limiter': {
    'polite-but-refused': ['pause limiter from 1s to 4s'],
    'across-the-boundary': ['traffic x10 from 1700ms to 2300ms'],
    'beat-the-log': ['drift limiter 2 from 0s'],
  },
  'quorum-store': {
    'stale-read': ['partition r1 | r2 | r3 at 500ms'],
    'lost-with-all-copies': ['skew client +5s at 0s'],
    'quorums-that-miss': ['partition client,r1,r2,r3 | client2,r4,r5 at 500ms'],
  },
  'publish-subscribe': {
    'one-handler-stops-all': ['crash email at 1s'],
    'at-least-twice': ['cut sub1->broker from 2s to 2300ms'],
    'exactly-never': ['cut broker--sub2 from 2s to 6s', 'crash broker at 5s', 'restart broker at 5500ms'],
  },
  pipeline: {
    'move-the-bottleneck': ['slow invoice1 x15 from 0s'],
    'priced-twice': ['slow price2 +2s at 1050ms'],
    'stuck-in-the-store': ['crash price2 at 1200ms'],
  },
  'peer-to-peer': {
    'slow-the-rumour': ['cut n1--* from 0s to 8s'],
    'miss-the-flood': ['crash n5 at 0s', 'restart n5 at 3s'],
    'rumour-dies': ['cut n8--* from 0s to 24s'],
  },
  'multi-leader': {
    'apart-for-good': ['drop message 4'],
    'silent-loser': ['cut lyon--oslo from 0s to 4s'],
    'earlier-wins': ['skew lyon +5s at 0s'],
  },
  'message-versioning': {
    'wrong-order': ['do p1 upgrade at 1s'],
    'right-order-still-fails': ['cut topic--c1 from 1s to 4500ms'],
    'two-steps-apart': ['do c1 upgrade at 1s', 'do c1 upgrade at 2s'],
  },
  'message-queue': {
    'gone-with-the-consumer': ['crash c1 at 2s'],
    'two-on-one': ['slow c1 x10 from 0s'],
    'innocent-dead-letter': ['delay +4s on queue->* from 900ms'],
  },
  'load-balancing': {
    'two-balancers': ['cut balancer--balancer2 from 1s'],
    'healthy-but-useless': ['cut s2--db from 0s'],
    'all-out-at-once': ['pause db from 1s'],
  },
  'leader-follower': {
    'miss-your-own-write': ['delay +1500ms on leader->f1 from 500ms'],
    'time-runs-backwards': ['cut leader--f2 from 1s'],
    'semi-sync-gives-up': ['partition leader | f1,f2 at 1s', 'crash leader at 5s'],
  },
  idempotence: {
    'pay-twice': ['cut service->client from 1s to 2s'],
    'race-the-key': ['slow service +2s at 0s'],
    'key-without-effect': ['crash service at 1150ms', 'restart service at 1800ms'],
  },
  heartbeat: {
    'alive-but-accused': ['delay +2s on n2->n1 from 2500ms'],
    'blame-the-watcher': ['pause n1 from 2s to 6s'],
    'fool-swim': ['cut n3->* from 1s'],
  },
  'distributed-cache': {
    stampede: ['slow db x30 from 1s'],
    'stale-despite-leases': ['cut app1->cache from 2s to 2500ms'],
    'late-set': ['delay +500ms on db->app1 from 1s to 1200ms'],
  },
  'database-per-service': {
    'schema-change': ['do db renameColumn at 1s'],
    'noisy-neighbour': ['ask reports report at 1s', 'ask reports report at 1500ms'],
    'bought-not-paid': ['cut orders--payments from 0s'],
  },
  'data-sync': {
    'make-a-conflict': ['cut phone--server from 500ms to 5s'],
    undeletable: ['skew phone +5s at 0s'],
    'back-from-the-dead': ['crash tablet at 2s', 'restart tablet at 10s'],
  },
  cqrs: {
    'count-twice': ['crash projector at 3000ms', 'restart projector at 3200ms'],
    'hole-in-the-projection': ['cut store--broker from 1s to 3s'],
    oversell: ['pause commands from 900ms to 1500ms'],
  },
  consensus: {
    'deaf-server': ['cut *->s3 from 1s'],
    'deposed-leader-reads': ['partition s1,client2 | s2,s3,client at 1s'],
    'lose-a-commit': [
      'partition s1,s2 | s3 at 500ms',
      'crash s2 at 1500ms',
      'disk lose s2 at 1600ms',
      'partition s1 | s2,s3 at 1700ms',
      'restart s2 at 1800ms',
    ],
  },
  cap: {
    'spend-it-twice': ['partition a | b at 1s'],
    'late-is-enough': ['delay +2s on a->b from 1s'],
    'majority-forgets': [
      'partition a,b | c at 0s',
      'crash b at 2s',
      'disk lose b at 2500ms',
      'partition a | b,c at 3s',
      'restart b at 4s',
    ],
  },
  bulkhead: {
    'sink-the-neighbour': ['pause b from 500ms'],
    'refused-with-room': ['cut b->app from 500ms'],
    'over-the-wall': ['slow b x60 from 500ms'],
  },
  'bloom-filter': {
    'false-positive': [
      'ask client add key=ada at 1s',
      'ask client add key=emma at 2s',
      'ask client add key=will at 3s',
    ],
    'shared-bit': ['ask client remove key=emma at 3s'],
    'counted-down-twice': ['duplicate 100% on client->filter from 2500ms to 3500ms'],
  },
  'backend-for-frontend': {
    'two-prices': ['do bffWeb changePrice at 1s'],
    'three-empty-screens': ['pause prices from 0s'],
    'chatty-screen': ['delay +500ms on web--backend from 0s'],
  },
  'async-messaging': {
    backlog: ['pause db from 1s'],
    'gone-by-night': ['crash queue at 5s', 'restart queue at 6s'],
    'before-the-queue': ['cut shop--queue from 0s', 'crash shop at 2s'],
  },
  'api-gateway': {
    'order-behind-an-error': ['slow orders +2s at 0s'],
    'twice-the-allowance': ['traffic x8 from 1s to 2s'],
    'forgotten-count': ['crash gateway at 400ms', 'restart gateway at 450ms'],
  },
  'api-composition': {
    'hidden-gap': ['slow delivery +1s at 1s'],
    'small-delays-add-up': ['delay +50ms on * from 0s'],
    'two-names': ['delay +500ms on composer->customer from 0s'],
  },
  'circuit-breaker': {
    'open-though-well': ['delay +1200ms on service->breaker from 500ms'],
    'under-the-radar': ['fail 45% at service from 0s'],
    'unlucky-probes': ['slow service +2s at 2500ms', 'slow service +2s at 5500ms'],
  },
  'consistency-models': {
    'effect-before-cause': ['cut dan->ann from 0s'],
    overdraw: ['delay +1s on ben->ann from 1500ms'],
    'fork-by-delay': [
      'delay +3s on ann->cleo from 0s',
      'delay +3s on ann->dan from 0s',
      'delay +3s on cleo->ben from 0s',
    ],
  },
  'partitioned-log': {
    'two-owners': ['cut c1--controller from 1s'],
    'lose-a-record': ['partition p1,p2,b1 | b2,b3,controller at 1s'],
    'lose-with-acks-all': ['crash b3 at 1s', 'crash b1 at 5s', 'crash b2 at 5s', 'restart b3 at 6s'],
  },
  'leader-election': {
    'two-leaders': ['partition n1,n2 | n3,n4,n5 at 1s'],
    'tenth-term': ['cut n5--* from 0s to 3s'],
    'twice-in-one-term': ['cut n1--* from 1s', 'crash n2 at 1200ms', 'restart n2 at 1400ms', 'cut n1--n3 from 0s'],
  },
}
