// The story: goodput collapses, a bounded queue preserves it, and a limit on the wait survives a slow server.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { SheddingSettings } from '../../parameters.ts'
import { criticalShed, goodputOf, hasLateResponse } from '../measurements.ts'
import { RISING, SLOW_SERVER, STEADY } from '../situations.ts'

const SHEDDING = { parameters: { ...STEADY, shedding: true } }
const SLOWED = { ...SLOW_SERVER, parameters: { ...SLOW_SERVER.parameters, shedding: true } }

export const busyButUseless: Walkthrough<SheddingSettings> = {
  id: 'busy-but-useless',
  title: { en: 'Why should a server refuse work?', fr: 'Pourquoi un serveur doit-il refuser du travail ?' },
  minutes: 3,
  shows: 'picture',
  run: { variant: 'bounded', parameters: { ...STEADY, shedding: false }, untilMs: 10_000, interventions: RISING },
  steps: [
    {
      id: 'below-capacity',
      fromMs: 190,
      until: 3000,
      speed: 0.5,
      leadIn: {
        en: '@server can handle 10 requests per second. Follow the dot on the graph as the traffic rises.',
        fr: '@server peut traiter 10 requêtes par seconde. Suivez le point sur le graphique pendant que le trafic monte.',
      },
      says: {
        en: 'A response is useful if it comes within the client’s **deadline** of 1 s. The rate of useful responses is the **goodput**. So far, it keeps up with the **offered load**, the rate at which the clients send requests.',
        fr: 'Une réponse est utile si elle arrive avant la **deadline** du client, fixée à 1 s. Le nombre de réponses utiles par seconde est le **débit utile**. Pour l’instant, il suit la **charge offerte**, c’est-à-dire tout ce qu’envoient les clients.',
      },
      short: {
        en: 'Below capacity, **goodput** keeps up with the **offered load**.',
        fr: 'Sous la capacité, le **débit utile** suit la **charge offerte**.',
      },
      parts: ['curve'],
      holds: [(instant) => goodputOf(instant) > 5 && !hasLateResponse(instant)],
      question: {
        premise: {
          en: 'A server can process 10 requests per second, in order of arrival. A response is useful only if it comes within the client’s deadline of 1 s, which the server does not know. The rate of useful responses is the goodput.',
          fr: 'Un serveur peut traiter 10 requêtes par seconde, dans l’ordre d’arrivée. Une réponse n’est utile que si elle arrive avant la deadline du client, fixée à 1 s, que le serveur ne connaît pas. Le nombre de réponses utiles par seconde est le débit utile.',
        },
        asks: {
          en: 'The load rises to 20 per second, and the server queues every request. What happens to the goodput?',
          fr: 'La charge monte à 20 par seconde, et le serveur met toutes les requêtes en file. Que devient le débit utile ?',
        },
        answers: [
          {
            says: { en: 'It stays at 10 per second', fr: 'Il reste à 10 par seconde' },
            why: {
              en: 'The server does finish 10 requests per second, but each has waited beyond its deadline.',
              fr: 'Le serveur termine bien 10 requêtes par seconde, mais chacune a attendu au-delà de sa deadline.',
            },
            right: (instant) => goodputOf(instant) === 10,
          },
          {
            says: { en: 'It falls to zero', fr: 'Il tombe à zéro' },
            why: {
              en: 'The queue keeps growing, so every request ends up waiting for more than a second.',
              fr: 'La file ne cesse de s’allonger, si bien que chaque requête finit par attendre plus d’une seconde.',
            },
            right: (instant) => goodputOf(instant) === 0,
          },
        ],
      },
    },
    {
      id: 'collapse',
      until: 9000,
      speed: 0.75,
      leadIn: {
        en: 'The ring around each waiting request shows the time left before its deadline.',
        fr: 'L’anneau de chaque requête en attente montre le temps qui reste avant sa deadline.',
      },
      says: {
        en: '@server is as busy as ever, but it only works on requests whose clients have given up. Its **throughput** is still 10 per second, and its goodput is zero.',
        fr: '@server travaille toujours autant, mais seulement sur des requêtes que les clients ont abandonnées. Son **débit** est encore de 10 par seconde, et son débit utile est nul.',
      },
      short: {
        en: '@server works flat out, but every response is late.',
        fr: '@server travaille sans relâche, mais toutes ses réponses sont tardives.',
      },
      parts: ['late'],
      holds: [(instant) => goodputOf(instant) === 0],
    },
    {
      id: 'bounded',
      run: SHEDDING,
      fromMs: 3000,
      until: 9000,
      speed: 0.75,
      leadIn: {
        en: 'Here is the same traffic, but the queue has only five places.',
        fr: 'Voici le même trafic, mais la file n’a que cinq places.',
      },
      says: {
        en: 'With **load shedding**, @server refuses what does not fit. No request waits for more than half a second, so the goodput stays at 10. But it refuses blindly: {critical} of the shed requests were critical ones, marked with a star.',
        fr: 'Avec le **délestage**, @server refuse ce qui ne tient pas dans la file. Aucune requête n’attend plus d’une demi-seconde, et le débit utile reste à 10. Mais il refuse à l’aveugle : {critical} des requêtes refusées étaient critiques (marquées d’une étoile).',
      },
      short: {
        en: '**Load shedding** keeps the wait short, so goodput stays at capacity.',
        fr: 'Le **délestage** limite l’attente, et le débit utile se maintient à la capacité.',
      },
      numbers: (instant) => ({ critical: criticalShed(instant) }),
      parts: ['shed'],
      holds: [(instant) => goodputOf(instant) === 10 && criticalShed(instant) > 1],
    },
    {
      id: 'priority',
      run: { ...SHEDDING, variant: 'priority' },
      fromMs: 4000,
      until: 9000,
      speed: 0.6,
      leadIn: {
        en: 'Now @server looks at the stars. Watch which requests it sheds.',
        fr: 'Cette fois, @server tient compte des étoiles. Observez les requêtes qu’il refuse.',
      },
      says: {
        en: 'Each request carries its **criticality**. When the queue is full, a critical request takes the place of a sheddable one. The goodput is the same, but no critical request has been refused.',
        fr: 'Chaque requête indique sa **criticité**. Quand la file est pleine, une requête critique prend la place d’une requête délestable. Le débit utile est le même, mais aucune requête critique n’a été refusée.',
      },
      short: {
        en: 'With priorities, the sheddable requests are refused first.',
        fr: 'Avec des priorités, les requêtes délestables sont refusées en premier.',
      },
      parts: ['shed'],
      holds: [(instant) => goodputOf(instant) === 10 && criticalShed(instant) === 0],
    },
    {
      id: 'slow-server',
      run: SLOWED,
      fromMs: 1500,
      until: 7000,
      speed: 0.75,
      leadIn: {
        en: 'The queue still has five places, but @server is about to become four times slower.',
        fr: 'La file a toujours cinq places, mais @server va devenir quatre fois plus lent.',
      },
      says: {
        en: 'Five places now mean a wait of 2 s, so the goodput collapses again. A limit on the queue’s length is only right for the service time that it was chosen for.',
        fr: 'Cinq places représentent maintenant 2 s d’attente, et le débit utile s’effondre de nouveau. Une limite de longueur ne vaut que pour le temps de service qui a servi à la choisir.',
      },
      short: {
        en: 'On a slower server, the same queue is too long.',
        fr: 'Sur un serveur plus lent, la même file est trop longue.',
      },
      parts: ['queue'],
      holds: [(instant) => goodputOf(instant) === 0],
    },
    {
      id: 'controlled-delay',
      run: { ...SLOWED, variant: 'codel' },
      fromMs: 1500,
      until: 7000,
      speed: 0.75,
      leadIn: {
        en: 'The same slowdown again. This time, @server limits how long a request may wait.',
        fr: 'Voici le même ralentissement. Cette fois, @server limite le temps d’attente de chaque requête.',
      },
      says: {
        en: '**Controlled delay** sheds any request that has waited too long, whatever the length of the queue. The capacity has dropped, but all that is left of it goes into useful responses.',
        fr: 'Le **délai contrôlé** refuse toute requête qui a trop attendu, quelle que soit la longueur de la file. La capacité a baissé, mais tout ce qu’il en reste produit des réponses utiles.',
      },
      short: {
        en: '**Controlled delay** limits the wait, so it adapts to a slower server.',
        fr: 'Le **délai contrôlé** limite l’attente, et s’adapte donc à un serveur plus lent.',
      },
      parts: ['curve'],
      holds: [(instant) => goodputOf(instant) >= 2 && !hasLateResponse(instant)],
    },
  ],
  limits: {
    en: 'Shedding adds no capacity: the refused requests still fail. Refusals are free here, but a real server pays a little for each, so enough traffic can still overwhelm it, especially if the clients retry.',
    fr: 'Le délestage n’ajoute aucune capacité : les requêtes refusées échouent bel et bien. Ici, un refus ne coûte rien, mais un vrai serveur paie un peu pour chacun. Un trafic assez fort peut donc encore le submerger, surtout si les clients réessaient.',
  },
}
