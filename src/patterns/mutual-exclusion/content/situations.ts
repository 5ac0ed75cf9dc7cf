// Ready-made runs. The card opens the first.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { MutexSettings } from '../parameters.ts'

/** Only scripted requests, and messages that are slow enough to follow. */
export const SCRIPTED = { requestRate: 0, latency: 100, holdTime: 300 }

const script = (untilMs: number, ...interventions: string[]) => ({ parameters: SCRIPTED, untilMs, interventions })

export const TWO_REQUESTS = script(2000, 'ask n3 enter at 300ms', 'ask n2 enter at 450ms')
export const TIE = script(2000, 'ask n2 enter at 300ms', 'ask n4 enter at 300ms')
export const IDLE_CRASH = script(10_000, 'crash n5 at 200ms', 'ask n3 enter at 300ms')

export const situations: readonly SituationSpec<MutexSettings>[] = [
  {
    id: 'two-requests',
    title: { en: 'Collecting permissions', fr: 'La collecte des permissions' },
    summary: {
      en: 'A peer enters the critical section once all the others have replied. The one that is inside replies only when it leaves.',
      fr: 'Un pair entre en section critique quand tous les autres lui ont répondu. Celui qui s’y trouve ne répond qu’à sa sortie.',
    },
    tryThis: {
      en: '@n1 is about to ask. Crash @n5, which wants nothing. Can @n1 still enter?',
      fr: '@n1 va demander à entrer. Faites planter @n5, qui ne demande rien. @n1 peut-il encore entrer ?',
    },
    showMe: {
      interventions: ['crash n5 at 1s'],
      fromMs: 1000,
      answeredAtMs: 2000,
      answer: {
        en: 'No. The critical section is empty, but @n1 lacks the permission of @n5, and cannot tell a crash from a deferred reply.',
        fr: 'Non. La section critique est vide, mais il manque à @n1 la permission de @n5, et rien ne distingue un crash d’une réponse différée.',
      },
    },
    ...TWO_REQUESTS,
    interventions: [
      ...TWO_REQUESTS.interventions,
      ...['n1', 'n4', 'n3', 'n2', 'n1', 'n4'].map((node, index) => `ask ${node} enter at ${1500 + 1000 * index}ms`),
    ],
    atMs: 290,
    untilMs: 10_000,
    point: {
      mainEventMs: 500,
      madeAtMs: 1000,
      skippedMs: [450],
      says: {
        en: 'Each peer needed four permissions. @n3 kept its reply until it had left, so @n2 could not enter sooner.',
        fr: 'Il fallait quatre permissions à chaque pair. @n3 a gardé sa réponse jusqu’à sa sortie : @n2 ne pouvait donc pas entrer plus tôt.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Five peers take turns in the critical section.',
      fr: 'Cinq pairs entrent à tour de rôle en section critique.',
    },
    tryThis: {
      en: 'Crash a peer that wants nothing. Can the others still enter?',
      fr: 'Faites planter un pair qui ne demande rien. Les autres peuvent-ils encore entrer ?',
    },
    yourTurn: { speed: 0.4 },
    parameters: { requestRate: 2, latency: 100, holdTime: 200 },
    untilMs: 24_000,
    atMs: 250,
    interventions: [],
  },
  {
    id: 'tie',
    title: { en: 'Two requests at once', fr: 'Deux requêtes simultanées' },
    summary: {
      en: 'The requests of @n2 and @n4 have the same timestamp, so the lower id goes first.',
      fr: 'Les requêtes de @n2 et de @n4 ont la même estampille : le plus petit identifiant passe en premier.',
    },
    ...TIE,
  },
  {
    id: 'no-tie-break',
    demonstrates: ['tieBreak'],
    title: { en: 'A tie that nobody breaks', fr: 'Une égalité non départagée' },
    summary: {
      en: 'Neither request is earlier than the other, so @n2 and @n4 both reply, and both enter.',
      fr: 'Aucune requête n’est plus ancienne que l’autre : @n2 et @n4 se répondent, et entrent tous les deux.',
    },
    ...TIE,
    parameters: { ...SCRIPTED, tieBreak: false },
  },
  {
    id: 'lamport-queue',
    title: { en: 'Lamport’s algorithm', fr: 'L’algorithme de Lamport' },
    summary: {
      en: 'Every request is acknowledged immediately, and every exit is announced to all. Each entry costs 12 messages.',
      fr: 'Chaque requête est acquittée aussitôt, et chaque sortie est annoncée à tous. Une entrée coûte 12 messages.',
    },
    variant: 'lamport',
    ...TWO_REQUESTS,
  },
  {
    id: 'central-server',
    title: { en: 'A central server', fr: 'Un serveur central' },
    summary: {
      en: 'Each entry costs only three messages, but a handover has to go through @server.',
      fr: 'Une entrée ne coûte que trois messages, mais chaque passage de relais transite par @server.',
    },
    variant: 'central',
    ...TWO_REQUESTS,
  },
  {
    id: 'overtaken',
    title: { en: 'Overtaken on the ring', fr: 'Dépassé sur l’anneau' },
    summary: {
      en: '@n5 asks to enter, then tells @n3, which asks too. The token reaches @n3 first.',
      fr: '@n5 demande à entrer, puis en prévient @n3, qui demande à son tour. Le jeton atteint d’abord @n3.',
    },
    variant: 'tokenRing',
    ...script(2000, 'ask n5 enter at 450ms', 'ask n5 tell to=n3 at 500ms', 'ask n3 enter at 650ms'),
  },
  {
    id: 'idle-peer-crashes',
    title: { en: 'An idle peer crashes', fr: 'Crash d’un pair inactif' },
    summary: {
      en: '@n5 wanted nothing, but @n3 cannot enter without its permission.',
      fr: '@n5 ne demandait rien, mais @n3 ne peut pas entrer sans sa permission.',
    },
    ...IDLE_CRASH,
  },
  {
    id: 'lost-request',
    title: { en: 'A lost request', fr: 'Une requête perdue' },
    summary: {
      en: 'The request of @n2 never reaches @n4. When @n4 asks again, each of them is first in its own queue.',
      fr: 'La requête de @n2 n’atteint jamais @n4. Quand @n4 redemande à entrer, chacun des deux est en tête de sa propre file.',
    },
    variant: 'lamport',
    ...script(
      4500,
      'ask n4 enter at 100ms',
      'cut n2->n4 from 400ms to 570ms',
      'ask n2 enter at 450ms',
      'ask n4 enter at 650ms',
    ),
  },
  {
    id: 'never-resent',
    demonstrates: ['resend'],
    title: { en: 'A request that is never resent', fr: 'Une requête jamais renvoyée' },
    summary: {
      en: 'The request of @n2 to @n4 is lost, and @n2 does not send it again. It waits forever for that reply, although the critical section is free.',
      fr: 'La requête de @n2 à @n4 se perd, et @n2 ne la renvoie pas. Il attend indéfiniment cette réponse, alors que la section critique est libre.',
    },
    ...script(8000, 'cut n2->n4 from 400ms to 570ms', 'ask n2 enter at 450ms'),
    parameters: { ...SCRIPTED, resend: false },
  },
  {
    id: 'server-restarts',
    title: { en: 'The server restarts', fr: 'Redémarrage du serveur' },
    summary: {
      en: '@server forgets that @n3 is inside, and grants the next request.',
      fr: '@server oublie que @n3 est en section critique, et accorde la requête suivante.',
    },
    variant: 'central',
    ...script(4000, 'ask n3 enter at 300ms', 'crash server at 700ms', 'restart server at 1s', 'ask n2 enter at 1200ms'),
    parameters: { ...SCRIPTED, holdTime: 1500 },
  },
  {
    id: 'two-tokens',
    title: { en: 'Two tokens', fr: 'Deux jetons' },
    summary: {
      en: '@n3 is paused in the critical section. @n1 takes the token for lost and creates another, with which @n2 enters.',
      fr: '@n3 est en pause en section critique. @n1 croit le jeton perdu et en crée un autre, avec lequel @n2 entre.',
    },
    variant: 'tokenRing',
    ...script(5000, 'ask n3 enter at 150ms', 'pause n3 from 300ms to 3500ms', 'ask n2 enter at 1s'),
    parameters: { ...SCRIPTED, regenerate: true },
  },
]
