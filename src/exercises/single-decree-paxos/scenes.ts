// Each ballot that matters is started by a request, so its timing does not depend on a program's backoff. After a
// request, the Prepare arrives in about 11 ms, the promises in 22, the Accept in 32 and the acceptances in 43.
// The scenes about progress outlast the deadline of `termination`. The others stop early.
import type { PaxosSettings } from '../../patterns/paxos/parameters.ts'
import type { PaxosTrace } from '../../patterns/paxos/protocol/trace.ts'
import type { AimedFault, Exercise } from '../exercise.ts'
import { TERMINATION_MS } from './claims.ts'
import { sentBy } from './sending.ts'

const ask = (proposer: string, value: string, atMs: number) => `ask ${proposer} propose value=${value} at ${atMs}ms`

const reboot = (node: string, atMs: number) => [`crash ${node} at ${atMs}ms`, `restart ${node} at ${atMs + 5}ms`]

const cut = (proposer: string, acceptors: readonly string[], fromMs: number, toMs: number) =>
  acceptors.map((acceptor) => `cut ${proposer}->${acceptor} from ${fromMs}ms to ${toMs}ms`)

/** Crashes p1 sooner after a Prepare than a disk can sync, then gives it a new request. */
const crashAfterPrepare = (value: string, skippedBallots = 0): AimedFault<PaxosTrace> => ({
  linesFor(event, { trace, after }) {
    const isPrepare = sentBy('p1', 'Prepare')
    if (!isPrepare(event)) return undefined
    const ballots = new Set(trace.filter(isPrepare).map(({ message }) => message.ballot))
    if (ballots.size <= skippedBallots) return undefined
    return [`crash p1 at ${after(0.5)}`, `restart p1 at ${after(30)}`, `ask p1 propose value=${value} at ${after(40)}`]
  },
})

const P1_PROPOSES = ask('p1', 'A', 10)
/** a1 has to be among the first to promise, because a program may send its Accept only to those. */
const ONLY_A1_ACCEPTS = [...cut('p1', ['a3'], 0, 100), ...cut('p1', ['a2'], 27, 100)]
const LONG_MS = TERMINATION_MS + 3000

export const scenes: Exercise<PaxosSettings>['scenes'] = [
  {
    id: 'one-value',
    title: { en: 'Chooses a value, and keeps it', fr: 'Choisit une valeur, et la conserve' },
    parameters: { jitter: 2 },
    untilMs: 400,
    interventions: [P1_PROPOSES, ask('p2', 'B', 220)],
  },
  {
    id: 'highest-value',
    title: { en: 'Adopts the value of the highest ballot', fr: 'Adopte la valeur du scrutin le plus élevé' },
    // Only a1 accepts C, and only a2 accepts A. p3 receives their reports in one order, then in the other.
    parameters: { proposers: 3 },
    untilMs: 400,
    interventions: [
      ask('p1', 'C', 10),
      ...ONLY_A1_ACCEPTS,
      'crash p1 at 60ms',
      ...cut('p2', ['a1'], 0, 400),
      ask('p2', 'A', 60),
      ...cut('p2', ['a3'], 77, 400),
      'crash p2 at 110ms',
      ...cut('p3', ['a3'], 0, 400),
      ask('p3', 'B', 110),
      ...cut('p3', ['a1', 'a2'], 127, 160),
      ...reboot('p3', 150),
      'delay +5ms on a1->p3 from 160ms to 400ms',
      ask('p3', 'B', 170),
    ],
  },
  {
    id: 'late-promise',
    title: { en: 'Keeps its value once phase 2 has begun', fr: 'Garde sa valeur une fois la phase 2 commencée' },
    // Only a1 accepts A, and its report reaches p2 after those of a majority.
    untilMs: 400,
    interventions: [
      P1_PROPOSES,
      ...ONLY_A1_ACCEPTS,
      'crash p1 at 60ms',
      'delay +12ms on a1->p2 from 0ms to 400ms',
      ask('p2', 'B', 60),
    ],
  },
  {
    id: 'overtaken',
    title: { en: 'Rejects a ballot below its promise', fr: 'Refuse un scrutin inférieur à sa promesse' },
    // The Prepare of p3 comes between the two phases of p1, and before the Prepare of p2.
    parameters: { proposers: 3 },
    untilMs: 100,
    interventions: [P1_PROPOSES, ask('p3', 'C', 20), ask('p2', 'B', 25)],
  },
  {
    id: 'late-accept',
    title: { en: 'Treats an acceptance as a promise', fr: 'Traite une acceptation comme une promesse' },
    // a1 and a2 miss the Prepare of p2 but get its Accept. The older Accept of p1 comes later, once a2 has restarted.
    parameters: { acceptors: 5 },
    untilMs: 140,
    interventions: [
      P1_PROPOSES,
      'delay +50ms on p1->* from 27ms to 50ms',
      'delay +25ms on p1->a2 from 27ms to 50ms',
      ...cut('p2', ['a1', 'a2'], 0, 55),
      ask('p2', 'B', 40),
      ...reboot('a2', 103),
    ],
  },
  {
    id: 'duplicates',
    title: { en: 'Needs a majority of distinct acceptors', fr: 'Exige une majorité d’accepteurs distincts' },
    // Only half of the acceptors take part in phase 2 of p1, and in phase 1 of p2.
    parameters: { acceptors: 4 },
    untilMs: 150,
    interventions: [
      'duplicate 100% on *->p1 from 0ms to 150ms',
      'duplicate 100% on *->p2 from 0ms to 150ms',
      P1_PROPOSES,
      ...cut('p1', ['a4'], 0, 150),
      ...cut('p1', ['a3'], 27, 150),
      ...cut('p2', ['a1', 'a2'], 0, 150),
      ask('p2', 'B', 70),
    ],
  },
  {
    id: 'stale-responses',
    title: { en: 'Ignores responses to an earlier ballot', fr: 'Ignore les réponses à un scrutin précédent' },
    // In its second ballot, p1 receives an old promise from a3 during phase 1, and an old Accepted from a1 during phase 2.
    parameters: { proposers: 1 },
    untilMs: 250,
    interventions: [
      P1_PROPOSES,
      'delay +100ms on a3->p1 from 0ms to 30ms',
      ...cut('p1', ['a2', 'a3'], 27, 100),
      'delay +115ms on a1->p1 from 38ms to 60ms',
      ...reboot('p1', 70),
      ask('p1', 'A', 120),
      ...cut('p1', ['a1'], 100, 250),
      'delay +15ms on a3->p1 from 120ms to 250ms',
    ],
  },
  {
    id: 'late-rejection',
    title: { en: 'Returns its result only once', fr: 'Ne renvoie son résultat qu’une fois' },
    // Only a3 has promised a higher ballot, and its rejections reach p1 after the value is chosen.
    untilMs: 700,
    interventions: [
      ...cut('p2', ['a1', 'a2'], 0, 700),
      ask('p2', 'B', 5),
      'crash p2 at 40ms',
      P1_PROPOSES,
      'delay +50ms on a3->p1 from 0ms to 100ms',
    ],
  },
  {
    id: 'acceptor-restarts',
    title: { en: 'Remembers promises and values after a crash', fr: 'Retrouve promesses et valeurs après un crash' },
    // a1 restarts after accepting A. a2 restarts between its promise to p3 and the lower Prepare of p2.
    parameters: { proposers: 3 },
    untilMs: 220,
    interventions: [
      P1_PROPOSES,
      ...reboot('a1', 60),
      ask('p3', 'C', 70),
      'crash p3 at 88ms',
      ...reboot('a2', 100),
      ask('p2', 'B', 110),
      'restart p3 at 130ms',
      ask('p3', 'C', 140),
    ],
  },
  {
    id: 'zero',
    title: { en: 'Treats 0 like any other value', fr: 'Traite 0 comme toute autre valeur' },
    // The acceptors restart, so the value also has to come back from their disks.
    seeds: 1,
    untilMs: 220,
    interventions: [ask('p1', '0', 10), ...['a1', 'a2', 'a3'].flatMap((id) => reboot(id, 80)), ask('p2', 'B', 110)],
  },
  {
    id: 'fresh-ballots',
    title: { en: 'Never reuses a ballot, even after a crash', fr: 'Ne réutilise aucun scrutin, même après un crash' },
    // No response gets through, so each proposer runs through its numbers. p1 crashes in a first attempt, then in a retry.
    parameters: { proposers: 3, acceptors: 1 },
    untilMs: 1400,
    interventions: ['cut a1->* from 0ms to 1400ms', P1_PROPOSES, ask('p2', 'B', 5), ask('p3', 'C', 5)],
    aimedFaults: [crashAfterPrepare('D'), crashAfterPrepare('E', 2)],
  },
  {
    id: 'lost-messages',
    title: { en: 'Retries until a majority responds', fr: 'Réessaie jusqu’à obtenir une majorité' },
    // Only a1 takes part in phase 2 of p1 and in phase 1 of p2, and then it crashes. The retries must count afresh.
    untilMs: LONG_MS,
    interventions: [
      P1_PROPOSES,
      ...ONLY_A1_ACCEPTS,
      ...cut('p2', ['a2', 'a3'], 0, 500),
      ask('p2', 'B', 60),
      ask('p1', 'C', 70),
      'crash a1 at 100ms',
      'delay +5ms on a3->* from 100ms to 1500ms',
      ask('p1', 'D', 2000),
    ],
  },
  {
    id: 'long-outage',
    title: { en: 'Outlasts a long outage', fr: 'Surmonte une longue coupure' },
    parameters: { proposers: 1, acceptors: 1, timeout: 300 },
    untilMs: 6000 + LONG_MS,
    interventions: [P1_PROPOSES, ...cut('p1', ['a1'], 27, 6000)],
  },
  {
    id: 'duel',
    title: { en: 'Ends a duel on a slow network', fr: 'Met fin à un duel sur un réseau lent' },
    // Each Prepare arrives just before the previous proposer's Accept. Short, equal waits keep it that way.
    parameters: { proposers: 3, latency: 60, timeout: 300 },
    untilMs: LONG_MS,
    interventions: [P1_PROPOSES, ask('p2', 'B', 126), ask('p3', 'C', 242)],
  },
]
