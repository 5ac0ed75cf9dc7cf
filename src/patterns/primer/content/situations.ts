// The runs that the lesson shows, and the counterexamples of the claims.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { PrimerSettings } from '../parameters.ts'

/** Nearly twice what one server can handle, and less than two can. */
export const RUSH = { requestRate: 18, arrivals: 'regular' } as const

/** The only requests are those of the script. A client retries once, and the database does not expect it. */
export const PURCHASES = { requestRate: 0, callTimeout: 700, maxAttempts: 2, deduplicate: false } as const

export const situations: readonly SituationSpec<PrimerSettings>[] = [
  {
    id: 'overloaded',
    title: { en: 'One server is not enough', fr: 'Un serveur ne suffit pas' },
    summary: {
      en: 'The server receives 18 requests per second and can handle 10, so its queue grows.',
      fr: 'Le serveur reçoit 18 requêtes par seconde et ne peut en traiter que 10 : sa file s’allonge.',
    },
    tryThis: {
      en: 'Lower the request rate. At what rate does the queue stop growing?',
      fr: 'Baissez le débit de requêtes. À partir de quel débit la file cesse-t-elle de s’allonger ?',
    },
    showMe: {
      parameters: { requestRate: 10 },
      answeredAtMs: 2000,
      answer: {
        en: 'At 10 requests per second. Each one takes 100 ms, so the server finishes it just as the next one arrives.',
        fr: 'À 10 requêtes par seconde. Chacune prend 100 ms : le serveur la termine juste à l’arrivée de la suivante.',
      },
    },
    variant: 'single',
    parameters: RUSH,
    untilMs: 4000,
    interventions: [],
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'A load balancer shares the requests among three servers.',
      fr: 'Un load balancer répartit les requêtes entre trois serveurs.',
    },
    tryThis: {
      en: 'Crash a server, then the load balancer. Which crash does the shop survive?',
      fr: 'Faites planter un serveur, puis le load balancer. Auquel de ces crashs la boutique survit-elle ?',
    },
    yourTurn: { speed: 0.3 },
    variant: 'balanced',
    parameters: { arrivals: 'regular', requestRate: 4, latency: 100, serviceTime: 200, serverTimeout: 600 },
    untilMs: 18_000,
    atMs: 240,
    interventions: [],
  },
  {
    id: 'only-server-crashes',
    title: { en: 'The only server crashes', fr: 'L’unique serveur plante' },
    summary: {
      en: 'Every request fails until the server restarts.',
      fr: 'Toutes les requêtes échouent jusqu’au redémarrage du serveur.',
    },
    variant: 'single',
    untilMs: 5000,
    interventions: ['crash s1 at 600ms', 'restart s1 at 3s'],
  },
  {
    id: 'one-of-three-crashes',
    title: { en: 'One server in three crashes', fr: 'Un serveur sur trois plante' },
    summary: {
      en: 'A few requests fail. Then the load balancer stops using @s2, and the other two servers keep up.',
      fr: 'Quelques requêtes échouent. Puis le load balancer cesse d’utiliser le @s2, et les deux autres suffisent.',
    },
    tryThis: {
      en: 'Pause a server. Can the load balancer tell a pause from a crash?',
      fr: 'Mettez un serveur en pause. Le load balancer distingue-t-il une pause d’un crash ?',
    },
    showMe: {
      standsAlone: true,
      interventions: ['pause s2 from 300ms to 3300ms'],
      answeredAtMs: 2000,
      answer: {
        en: 'No. It only sees that requests time out, so it stops using the paused server, as it would after a crash.',
        fr: 'Non. Il voit seulement des requêtes expirer, et cesse donc d’utiliser le serveur en pause, comme après un crash.',
      },
    },
    variant: 'balanced',
    parameters: RUSH,
    untilMs: 4000,
    interventions: ['crash s2 at 400ms'],
  },
  {
    id: 'undetected-crash',
    demonstrates: ['detectFailures'],
    harmOutlastsViolations: true,
    title: { en: 'A crash goes undetected', fr: 'Un crash passe inaperçu' },
    summary: {
      en: 'Without failure detection, the load balancer keeps sending requests to @s2 after its crash, and they all fail.',
      fr: 'Sans détection des pannes, le load balancer continue d’envoyer des requêtes au @s2 après son crash, et elles échouent toutes.',
    },
    variant: 'balanced',
    parameters: { ...RUSH, detectFailures: false },
    untilMs: 4000,
    interventions: ['crash s2 at 400ms'],
  },
  {
    id: 'lost-response',
    demonstrates: ['deduplicate'],
    title: { en: 'A response is lost', fr: 'Une réponse se perd' },
    summary: {
      en: 'The client gets no response and sends its request again, so the database sells it a second ticket.',
      fr: 'Sans réponse, le client renvoie sa requête, et la base lui vend un second billet.',
    },
    tryThis: {
      en: 'Turn on duplicate detection. Which ticket does the client get?',
      fr: 'Activez la détection des doublons. Quel billet le client reçoit-il ?',
    },
    showMe: {
      parameters: { deduplicate: true },
      answeredAtMs: 1300,
      answer: {
        en: 'Ticket 1. The database recognizes the repeated request, so it sells only one ticket, and 4 are left.',
        fr: 'Le billet 1. La base reconnaît la requête répétée : elle ne vend qu’un billet, et il en reste 4.',
      },
    },
    variant: 'database',
    parameters: PURCHASES,
    untilMs: 2000,
    interventions: ['ask client buy at 20ms', 'drop 100% on balancer->client from 400ms to 520ms'],
  },
  {
    id: 'replica-cut-off',
    title: { en: 'The replica is cut off', fr: 'Le réplica est isolé' },
    summary: {
      en: 'The replica misses a sale during a partition, so it gives the client an outdated count.',
      fr: 'Pendant une partition, le réplica manque une vente et donne au client un compte obsolète.',
    },
    tryThis: {
      en: 'Stop reading from the replica. How many tickets does the client see?',
      fr: 'Cessez de lire sur le réplica. Combien de billets le client voit-il ?',
    },
    showMe: {
      parameters: { readFromReplica: false },
      answeredAtMs: 1100,
      answer: {
        en: 'It sees 4, which is right, because the count now comes from the database that made the sale.',
        fr: 'Il en voit 4, ce qui est juste, car le compte vient désormais de la base qui a fait la vente.',
      },
    },
    variant: 'replicated',
    parameters: { requestRate: 0 },
    untilMs: 2000,
    interventions: [
      'partition db | replica at 20ms',
      'ask client buy at 40ms',
      'ask client browse at 540ms',
      'heal at 1300ms',
    ],
  },
]
