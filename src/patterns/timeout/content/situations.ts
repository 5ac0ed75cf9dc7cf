// Ready-made runs for the lesson, and the counterexamples of the claims.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { TimeoutSettings } from '../parameters.ts'

/** One request a second, with no randomness in arrivals or delays. */
export const EXACT = { requestRate: 1, jitter: 0, arrivals: 'regular' } as const

const SLOW_ONCE = ['slow bank +2.2s for 1 call at 500ms']

export const situations: readonly SituationSpec<TimeoutSettings>[] = [
  {
    id: 'abandoned-call',
    title: { en: 'An abandoned call', fr: 'Un appel abandonné' },
    summary: {
      en: 'The bank is slow for one call. The client gives up after 1 s, but the servers keep working on that call, and the next one is stuck behind it.',
      fr: 'La banque est lente sur un appel. Le client abandonne au bout de 1 s, mais les serveurs continuent de traiter cet appel, et le suivant reste bloqué derrière lui.',
    },
    tryThis: {
      en: 'Switch to the “Deadline propagation” variant. Does the second call still time out?',
      fr: 'Passez à la variante « Propagation de la deadline ». Le second appel expire-t-il encore ?',
    },
    showMe: {
      variant: 'deadline',
      answeredAtMs: 2900,
      answer: {
        en: 'No. The servers cancel the first call at its deadline, so they are free for the second, which succeeds.',
        fr: 'Non. Les serveurs annulent le premier appel à sa deadline : ils sont libres pour le second, qui aboutit.',
      },
    },
    variant: 'fixed',
    parameters: { ...EXACT, requestRate: 0, latency: 80 },
    untilMs: 5000,
    interventions: ['slow bank +2.3s for 1 call at 0s', 'ask client request at 100ms', 'ask client request at 1.6s'],
    atMs: 90,
    point: {
      mainEventMs: 1100,
      madeAtMs: 2900,
      skippedMs: [1180],
      says: {
        en: 'The servers kept working on an abandoned call, so the next call timed out too.',
        fr: 'Les serveurs ont continué de traiter un appel abandonné, si bien que le suivant a expiré lui aussi.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Each call goes through the shop, the payment service and the bank, and returns before its timeout.',
      fr: 'Chaque appel traverse la boutique, le service de paiement et la banque, et revient avant son timeout.',
    },
    tryThis: {
      en: 'Slow down the bank. Do the servers stop working when the client gives up?',
      fr: 'Ralentissez la banque. Les serveurs cessent-ils de travailler quand le client abandonne ?',
    },
    yourTurn: { speed: 0.5 },
    parameters: { arrivals: 'regular', jitter: 0, latency: 120, workBank: 200 },
    untilMs: 30_000,
    atMs: 950,
    interventions: [],
  },
  {
    id: 'one-slow-answer',
    title: { en: 'One slow call, three timeouts', fr: 'Un appel lent, trois timeouts' },
    summary: {
      en: 'The bank is slow for one call. The client times out, but the servers keep working, so the next two calls time out as well.',
      fr: 'La banque est lente sur un appel. Le client abandonne, mais les serveurs continuent, si bien que les deux appels suivants expirent aussi.',
    },
    variant: 'fixed',
    parameters: EXACT,
    untilMs: 8000,
    interventions: SLOW_ONCE,
    atMs: 852,
  },
  {
    id: 'all-stop-together',
    title: { en: 'Cancelling at the deadline', fr: 'Annuler à la deadline' },
    summary: {
      en: 'The bank is slow for one call, but the deadline is propagated. Every server cancels that call, and the next one succeeds.',
      fr: 'La banque est lente sur un appel, mais la deadline est propagée. Tous les serveurs annulent cet appel, et le suivant aboutit.',
    },
    variant: 'deadline',
    parameters: EXACT,
    untilMs: 8000,
    interventions: SLOW_ONCE,
  },
  {
    id: 'no-time-to-recover',
    title: { en: 'A cascade of timeouts', fr: 'Des timeouts en cascade' },
    summary: {
      en: 'At two calls per second, the servers struggle to catch up after one slow call, and 10 calls time out.',
      fr: 'À deux appels par seconde, les serveurs peinent à rattraper le retard dû à un seul appel lent, et 10 appels expirent.',
    },
    variant: 'fixed',
    parameters: { ...EXACT, requestRate: 2 },
    untilMs: 15_000,
    interventions: SLOW_ONCE,
  },
  {
    id: 'waiting-for-ever',
    demonstrates: ['timeouts'],
    title: { en: 'Hanging without timeouts', fr: 'Blocage faute de timeout' },
    summary: {
      en: 'The bank is down for one second, and there are no timeouts. The lost call blocks the shop and the payment service, which have one worker each, so no call ever succeeds again.',
      fr: 'La banque tombe en panne une seconde, et il n’y a aucun timeout. L’appel perdu bloque l’unique worker de la boutique et celui du service de paiement : plus aucun appel n’aboutit.',
    },
    variant: 'fixed',
    parameters: { timeouts: false },
    untilMs: 15_000,
    interventions: ['crash bank at 2.1s', 'restart bank at 3.1s'],
  },
  {
    id: 'done-and-not-known',
    title: { en: 'Timed out, but executed', fr: 'Expiré, mais exécuté' },
    summary: {
      en: 'The bank takes 0.95 s and finishes in time, but its response arrives too late. The client times out on a payment that went through.',
      fr: 'La banque met 0,95 s et termine à temps, mais sa réponse arrive trop tard. Le client cesse d’attendre, alors que le paiement a bien eu lieu.',
    },
    variant: 'deadline',
    parameters: { ...EXACT, workBank: 950 },
    untilMs: 6000,
    interventions: [],
  },
]
