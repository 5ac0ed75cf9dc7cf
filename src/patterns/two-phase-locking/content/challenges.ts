import type { Challenge, Condition } from '../../../pattern-api/challenge.ts'
import { DELAY, once, violates } from '../../../pattern-parts/goals.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type Graph, graphFold, waitsOnCycles } from '../claims/waits.ts'
import type { LockingSettings } from '../parameters.ts'
import type { LockingTrace } from '../protocol/trace.ts'
import { inACircle, QUIET, TWO_CLIENTS, transfer } from './situations.ts'

const closesCycle =
  (before: Graph): Condition =>
  (event) => {
    const graph = graphFold.next(before, event as TraceEvent<LockingTrace>, 0)
    return waitsOnCycles(graph.waits).length > 0 ? 'met' : closesCycle(graph)
  }

export const challenges: readonly Challenge<LockingSettings>[] = [
  {
    id: 'cause-a-deadlock',
    title: { en: 'Cause a deadlock', fr: 'Provoquez un interblocage' },
    task: {
      en: 'At 1 s, @ann transfers money from @a to @b. At 2 s, @ben does the opposite. With one pause or delay, make them wait for each other.',
      fr: 'À 1 s, @ann fait un virement de @a vers @b. À 2 s, @ben fait l’inverse. Avec une seule pause ou un seul retard, faites en sorte qu’ils s’attendent l’un l’autre.',
    },
    hint: {
      en: 'Each transaction must get its first lock before the other requests it.',
      fr: 'Chaque transaction doit obtenir son premier verrou avant que l’autre ne le demande.',
    },
    secondHint: {
      en: 'Pause @ann once T1 holds its first lock, and resume after T2 has taken its own.',
      fr: 'Mettez @ann en pause dès que T1 détient son premier verrou, et reprenez quand T2 a obtenu le sien.',
    },
    setup: {
      variant: 'edgeChasing',
      parameters: TWO_CLIENTS,
      untilMs: 6000,
      interventions: [transfer('ann', 'a', 'b', 1000), transfer('ben', 'b', 'a', 2000)],
    },
    limits: { most: 1, kinds: ['pause', ...DELAY] },
    goal: once(closesCycle(graphFold.start), { en: 'the waits form a cycle', fr: 'les attentes forment un cycle' }),
  },
  {
    id: 'forget-a-lock',
    title: { en: 'Lose an update', fr: 'Perdez une mise à jour' },
    task: {
      en: 'Two transfers take money from @a, at 1 s and at 2 s, and both hold their locks until commit. With one crash and a restart, make them read the same balance and commit.',
      fr: 'Deux virements débitent @a, à 1 s et à 2 s, et gardent leurs verrous jusqu’au commit. Avec un crash et un redémarrage, faites-les lire le même solde, puis valider.',
    },
    hint: {
      en: 'Which node remembers who holds a lock, and where?',
      fr: 'Quel nœud retient qui détient un verrou, et où ?',
    },
    secondHint: {
      en: 'Crash @a after it has granted its lock to T1, and restart it before T2 asks.',
      fr: 'Faites planter @a après l’accord de son verrou à T1, et redémarrez-le avant la demande de T2.',
    },
    setup: {
      variant: 'edgeChasing',
      parameters: { ...TWO_CLIENTS, workTime: 1500 },
      untilMs: 7000,
      interventions: [transfer('ann', 'a', 'b', 1000), transfer('ben', 'a', 'c', 2000)],
    },
    limits: { most: 1, kinds: ['crash'] },
    goal: violates('serializable'),
  },
  {
    id: 'raise-a-phantom',
    title: { en: 'Cause a phantom deadlock', fr: 'Provoquez un interblocage fantôme' },
    task: {
      en: 'Three transfers are heading for a deadlock, and probes make only one lap. Cancel one transaction so that the cycle never closes, but a probe still reports it.',
      fr: 'Trois virements vont s’interbloquer, et les sondes ne font qu’un tour. Abandonnez une transaction pour que le cycle ne se ferme jamais, mais qu’une sonde le signale quand même.',
    },
    hint: {
      en: 'A probe does not notice that a wait has ended behind it.',
      fr: 'Une sonde ne remarque pas qu’une attente a pris fin derrière elle.',
    },
    secondHint: {
      en: 'Cancel T2 just after @ben has passed on the probe of T1, and before @cleo requests a second lock.',
      fr: 'Abandonnez T2 juste après que @ben a transmis la sonde de T1, et avant que @cleo ne demande son second verrou.',
    },
    setup: {
      variant: 'edgeChasing',
      parameters: { ...QUIET, confirmCycles: false, latency: 200, workTime: 600 },
      untilMs: 6000,
      interventions: inACircle(1000, 1100, 1750),
    },
    limits: { most: 1, kinds: ['do'] },
    goal: violates('victims-deadlocked'),
  },
]
