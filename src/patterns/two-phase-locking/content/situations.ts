// Ready-made runs. By default, a message takes 50 ms, and a transaction works for 300 ms between its two locks.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { LockingSettings } from '../parameters.ts'

export const transfer = (client: string, from: string, to: string, atMs: number): string =>
  `ask ${client} transfer from=${from} to=${to} at ${atMs}ms`

/** Each client locks one site, and then needs the next one. */
export const inACircle = (annMs: number, benMs: number, cleoMs: number): string[] => [
  transfer('ann', 'a', 'b', annMs),
  transfer('ben', 'b', 'c', benMs),
  transfer('cleo', 'c', 'a', cleoMs),
]

export const QUIET = { requestRate: 0 }
export const TWO_CLIENTS = { ...QUIET, clients: 2 }
export const CYCLE = inACircle(100, 250, 400)
export const SAME_ACCOUNT = [transfer('ann', 'a', 'b', 100), transfer('ben', 'a', 'c', 280)]
const OPPOSITE_ORDERS = [transfer('ann', 'a', 'b', 100), transfer('ben', 'b', 'a', 280)]

export const situations: readonly SituationSpec<LockingSettings>[] = [
  {
    id: 'cycle-across-sites',
    title: { en: 'A deadlock across three sites', fr: 'Un interblocage sur trois sites' },
    summary: {
      en: 'Three transfers each lock one account, and then need the next. A probe follows their waits around the cycle.',
      fr: 'Trois virements verrouillent chacun un compte, puis demandent le suivant. Une sonde suit leurs attentes le long du cycle.',
    },
    tryThis: {
      en: 'Switch to the “Wound-wait” variant. Does the cycle still close?',
      fr: 'Passez à la variante « Wound-wait ». Le cycle se ferme-t-il encore ?',
    },
    showMe: {
      variant: 'woundWait',
      answeredAtMs: 2000,
      answer: {
        en: 'No. T1 is older, so it wounds T2 instead of waiting for it. All three commit, but T2 was aborted without being deadlocked.',
        fr: 'Non. T1, plus ancienne, blesse T2 au lieu de l’attendre. Les trois sont validées, mais T2 a été annulée sans être en interblocage.',
      },
    },
    point: {
      mainEventMs: 850,
      madeAtMs: 1660,
      skippedMs: [550, 1500],
      says: {
        en: 'No site could see the cycle, but a probe found it. The youngest transaction, T3, was aborted, so T2 and T1 could commit.',
        fr: 'Aucun site ne voyait le cycle, mais une sonde l’a trouvé. La plus jeune transaction, T3, a été annulée : T2 et T1 ont pu être validées.',
      },
    },
    parameters: QUIET,
    atMs: 90,
    untilMs: 4000,
    interventions: CYCLE,
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Ann and Ben transfer money between three accounts. A site aborts any transaction that waits too long for its lock.',
      fr: 'Ann et Ben font des virements entre trois comptes. Un site annule toute transaction qui attend trop longtemps son verrou.',
    },
    tryThis: {
      en: 'Pause a client while it holds a lock. Which transaction is aborted, and was there a deadlock?',
      fr: 'Mettez un client en pause pendant qu’il détient un verrou. Quelle transaction est annulée, et y avait-il un interblocage ?',
    },
    yourTurn: { speed: 0.4 },
    variant: 'timeout',
    parameters: { clients: 2, arrivals: 'regular', latency: 70, workTime: 500, lockTimeout: 800 },
    atMs: 990,
    untilMs: 36_000,
    interventions: [],
  },
  {
    id: 'lost-update',
    demonstrates: ['holdLocks'],
    title: { en: 'A lock released too early', fr: 'Un verrou libéré trop tôt' },
    summary: {
      en: 'Two transfers each take €10 from @a. The first releases its lock after reading, so both start from €100.',
      fr: 'Deux virements retirent chacun 10 € sur @a. Le premier libère son verrou après la lecture : tous deux partent donc de 100 €.',
    },
    parameters: { ...TWO_CLIENTS, holdLocks: false },
    untilMs: 2000,
    interventions: SAME_ACCOUNT,
  },
  {
    id: 'deadlock',
    demonstrates: ['handleDeadlocks'],
    title: { en: 'A deadlock that never ends', fr: 'Un interblocage sans fin' },
    summary: {
      en: 'Deadlock handling is off, so three transactions wait for each other forever.',
      fr: 'Les interblocages ne sont pas traités : trois transactions s’attendent indéfiniment.',
    },
    parameters: { ...QUIET, handleDeadlocks: false },
    untilMs: 15_000,
    interventions: CYCLE,
  },
  {
    id: 'opposite-orders',
    title: { en: 'Two transfers in opposite directions', fr: 'Deux virements en sens inverse' },
    summary: {
      en: 'T1 locks @a and then @b, and T2 does the opposite. Wait-die aborts T2 when it would close the cycle.',
      fr: 'T1 verrouille @a puis @b, et T2 fait l’inverse. Wait-die annule T2 au moment où elle fermerait le cycle.',
    },
    variant: 'waitDie',
    parameters: TWO_CLIENTS,
    untilMs: 3000,
    interventions: OPPOSITE_ORDERS,
  },
  {
    id: 'wounded-holder',
    title: { en: 'The older transaction goes first', fr: 'La plus ancienne passe d’abord' },
    summary: {
      en: 'T1 needs the lock that the younger T2 holds. Wound-wait aborts T2 before any cycle can form.',
      fr: 'T1 demande le verrou que détient T2, plus jeune. Wound-wait annule T2 avant qu’un cycle puisse se former.',
    },
    variant: 'woundWait',
    parameters: TWO_CLIENTS,
    untilMs: 3000,
    interventions: OPPOSITE_ORDERS,
  },
  {
    id: 'paused-holder',
    title: { en: 'A timeout without a deadlock', fr: 'Un timeout sans interblocage' },
    summary: {
      en: '@ann is paused while T1 holds a lock. T2 times out, although it only had to wait.',
      fr: '@ann est en pause pendant que T1 détient un verrou. T2 est annulée par timeout, alors qu’il lui suffisait d’attendre.',
    },
    variant: 'timeout',
    parameters: TWO_CLIENTS,
    untilMs: 3000,
    interventions: [...SAME_ACCOUNT, 'pause ann from 400ms to 1500ms'],
  },
  {
    id: 'phantom-deadlock',
    demonstrates: ['confirmCycles'],
    title: { en: 'A phantom deadlock', fr: 'Un interblocage fantôme' },
    summary: {
      en: '@ben cancels T2 just after passing on a probe. The probe still reports a cycle, and T3 is aborted for nothing.',
      fr: '@ben abandonne T2 juste après avoir transmis une sonde. Celle-ci signale quand même un cycle, et T3 est annulée pour rien.',
    },
    parameters: { ...QUIET, confirmCycles: false },
    untilMs: 2000,
    interventions: [...inACircle(100, 125, 275), 'do ben cancel at 630ms'],
  },
  {
    id: 'starvation',
    demonstrates: ['keepTimestamp'],
    title: { en: 'Always the youngest', fr: 'Toujours la plus jeune' },
    summary: {
      en: 'T2 takes a new timestamp at each retry, so each new transfer of @ann is older, and wounds it.',
      fr: 'T2 prend une nouvelle estampille à chaque relance : chaque nouveau virement de @ann est donc plus ancien, et la blesse.',
    },
    variant: 'woundWait',
    parameters: { ...TWO_CLIENTS, keepTimestamp: false },
    untilMs: 10_500,
    interventions: [
      ...OPPOSITE_ORDERS,
      ...Array.from({ length: 17 }, (_, index) => transfer('ann', 'a', 'b', 600 * (index + 1))),
    ],
  },
  {
    id: 'crashed-holder',
    title: { en: 'A client crashes with a lock', fr: 'Un client plante avec un verrou' },
    summary: {
      en: '@ann crashes while T1 holds a lock. T2 waits until @ann has restarted and told @a that T1 did not commit.',
      fr: '@ann plante pendant que T1 détient un verrou. T2 attend que @ann redémarre et réponde à @a que T1 n’a pas été validée.',
    },
    parameters: TWO_CLIENTS,
    untilMs: 5500,
    interventions: [...SAME_ACCOUNT, 'crash ann at 400ms', 'restart ann at 3500ms'],
  },
]
