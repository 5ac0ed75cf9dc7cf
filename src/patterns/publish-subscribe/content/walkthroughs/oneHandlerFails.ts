// A story about an event bus: how it isolates services from each other's failures, compared with direct calls.
import type { Instant, RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { PubSubSettings } from '../../parameters.ts'
import { handledFields } from '../../protocol/directCalls.ts'
import { publishAt, SLOW_NETWORK } from './runs.ts'

const received = ({ nodes }: RunInstant, id: string) => handledFields.of(nodes[id]).got ?? 0
const withDirectCalls = (now: Instant): RunInstant => now.twin ?? now

const signUps = (...timesMs: readonly number[]) => publishAt('users', timesMs)

/** The email service is down during five sign-ups. */
const EMAIL_OUTAGE = {
  parameters: { ...SLOW_NETWORK, callTimeout: 900 },
  interventions: [
    'do gift join at 100ms',
    'crash email at 1.4s',
    ...signUps(1500, 2500, 3500, 4500, 5500),
    'restart email at 6.6s',
  ],
}

export const oneHandlerFails: Walkthrough<PubSubSettings> = {
  id: 'one-handler-fails',
  title: { en: 'When one subscriber fails', fr: 'Quand un abonné tombe en panne' },
  minutes: 4,
  run: {
    variant: 'bus',
    parameters: SLOW_NETWORK,
    untilMs: 12_000,
    interventions: [...signUps(1500, 2500), 'do gift join at 3.5s', ...signUps(4800, 5800)],
  },
  shows: 'picture',
  steps: [
    {
      id: 'event-bus',
      fromMs: 1450,
      until: 3450,
      speed: 0.3,
      leadIn: {
        en: 'Two people sign up on a website. Follow each sign-up from @users.',
        fr: 'Deux personnes s’inscrivent sur un site. Suivez chaque inscription à partir de @users.',
      },
      says: {
        en: 'Whenever someone signs up, @users publishes a numbered event on an **event bus**. Two services subscribe to these events. @email sends a welcome message, and @analytics counts the new users.',
        fr: 'À chaque inscription, @users publie un événement numéroté sur un **bus d’événements**. Deux services y sont abonnés. @email envoie un message de bienvenue, et @analytics compte les nouveaux utilisateurs.',
      },
      short: {
        en: 'The **event bus** delivers each sign-up event to two services.',
        fr: 'Le **bus d’événements** transmet chaque inscription à deux services.',
      },
      hides: ['gift', 'queues'],
      holds: [(now) => received(now, 'email') === 2 && received(now, 'analytics') === 2],
    },
    {
      id: 'loose-coupling',
      until: 6750,
      speed: 0.4,
      leadIn: {
        en: 'A third service is deployed. Watch which node it contacts.',
        fr: 'Un troisième service est déployé. Regardez à quel nœud il s’adresse.',
      },
      says: {
        en: 'We now want to send new users a gift. @gift simply subscribes to the bus, and receives every event from number 3 on. @users doesn’t have to change, because it doesn’t know its subscribers. This is **loose coupling**.',
        fr: 'Nous voulons maintenant offrir un cadeau aux nouveaux inscrits. Il suffit que @gift s’abonne au bus : il reçoit tous les événements à partir du n° 3. @users reste inchangé, puisqu’il ne connaît pas ses abonnés. C’est le **couplage faible**.',
      },
      short: {
        en: 'Thanks to **loose coupling**, we can add a subscriber without changing the publisher.',
        fr: 'Grâce au **couplage faible**, on ajoute un abonné sans modifier l’éditeur.',
      },
      nodes: ['gift'],
      hides: ['queues'],
      holds: [(now) => received(now, 'gift') === 2],
      advice: {
        en: 'Write the three calls on the board, one below the other. Ask what happens to the last two if the first throws an exception.',
        fr: 'Écrivez les trois appels au tableau, l’un sous l’autre. Demandez ce que deviennent les deux derniers si le premier lève une exception.',
      },
      question: {
        premise: {
          en: 'Whenever someone signs up, @users publishes an event on a bus, for three services: Email, Analytics and Gifts. The alternative is plain sequential code, in which a failed call raises an exception that nothing catches.',
          fr: 'À chaque inscription, @users publie un événement sur un bus, pour trois services : E-mail, Statistiques et Cadeaux. L’autre solution est un simple code séquentiel, où un appel qui échoue lève une exception que rien n’intercepte.',
        },
        asks: {
          en: 'Without a bus, @users would call the three services in turn, starting with @[email]. While @[email] is down, five people sign up. How many sign-ups reach @[analytics]?',
          fr: 'Sans bus, @users appellerait les trois autres tour à tour, @[email] en premier. Si @[email] manque cinq inscriptions, combien parviennent à @analytics ?',
        },
        answers: [
          {
            says: { en: 'All five', fr: 'Les cinq' },
            why: {
              en: '@analytics is healthy, but @users gives up before calling it.',
              fr: '@analytics fonctionne, mais @users abandonne avant de l’appeler.',
            },
            right: (now) => received(withDirectCalls(now), 'analytics') === 5,
          },
          {
            says: { en: 'All but the first', fr: 'Toutes sauf la première' },
            why: {
              en: '@users doesn’t learn from the first failure. It calls @email first every time.',
              fr: '@users ne tient pas compte du premier échec. Il commence chaque fois par appeler @email.',
            },
            right: (now) => received(withDirectCalls(now), 'analytics') === 4,
          },
          {
            says: { en: 'None', fr: 'Aucune' },
            why: {
              en: 'The first call fails every time, so the next two are never made.',
              fr: 'Le premier appel échoue à chaque fois, si bien que les deux suivants n’ont jamais lieu.',
            },
            right: (now) => received(withDirectCalls(now), 'analytics') === 0,
          },
        ],
      },
    },
    {
      id: 'isolated-failure',
      run: EMAIL_OUTAGE,
      twin: { variant: 'inTurn' },
      fromMs: 1350,
      until: 6550,
      speed: 0.55,
      leadIn: {
        en: '@email crashes in both systems. Compare the rows of @analytics.',
        fr: '@email plante dans les deux systèmes. Comparez les rangées de @analytics.',
      },
      says: {
        en: '@email is down. With direct calls, @users stops when the call to @email fails, so no service gets the events. With the bus, each service has its own queue, and @analytics still receives all {events} events.',
        fr: '@email est en panne. Avec des appels directs, @users s’arrête au premier échec : aucun service ne reçoit les événements. Avec le bus, chaque service a sa propre file, et @analytics reçoit bien les {events} événements.',
      },
      short: {
        en: 'With a bus, the failure of one service doesn’t affect the others.',
        fr: 'Avec un bus, la panne d’un service n’affecte pas les autres.',
      },
      numbers: (now) => ({ events: received(now, 'analytics') }),
      holds: [(now) => received(now, 'analytics') === 5, (now) => received(withDirectCalls(now), 'analytics') === 0],
    },
    {
      id: 'catching-up',
      run: EMAIL_OUTAGE,
      twin: { variant: 'inTurn' },
      until: 7700,
      speed: 0.2,
      leadIn: {
        en: '@email restarts in both systems. Watch its row.',
        fr: '@email redémarre dans les deux systèmes. Observez sa rangée.',
      },
      says: {
        en: '@email has restarted. The bus delivers the {events} events from its queue, so the welcome emails are only late. With direct calls, nothing stored these events, and the emails are never sent.',
        fr: '@email a redémarré. Le bus lui livre les {events} événements de sa file : les messages de bienvenue partent simplement en retard. Avec des appels directs, ces événements n’ont été conservés nulle part, et les messages ne partiront jamais.',
      },
      short: {
        en: 'The bus has kept the events, so @email catches up after its restart.',
        fr: 'Le bus a gardé les événements : @email rattrape son retard.',
      },
      numbers: (now) => ({ events: received(now, 'email') }),
      nodes: ['email'],
      holds: [(now) => received(now, 'email') === 5, (now) => received(withDirectCalls(now), 'email') === 0],
      question: {
        premise: {
          en: 'An event bus delivers each sign-up to @email, with at-least-once delivery. That service sends a welcome email when it receives an event, and keeps no record of it.',
          fr: 'Un bus d’événements livre chaque inscription à @email, avec une livraison au moins une fois. Ce service envoie un message de bienvenue quand il reçoit un événement, et n’en garde aucune trace.',
        },
        asks: {
          en: 'A service confirms each event with an **acknowledgement** (ack). Suppose @email welcomes a new user, but its ack is lost. How many emails does that user get?',
          fr: 'Un service confirme chaque événement par un **acquittement** (ack). Supposons que @email écrive à un nouvel inscrit, mais que son ack se perde. Combien d’e-mails l’utilisateur reçoit-il ?',
        },
        answers: [
          {
            says: { en: 'Two', fr: 'Deux' },
            why: {
              en: 'The bus resends any event that was not acknowledged.',
              fr: 'Le bus renvoie tout événement qui n’a pas été acquitté.',
            },
            right: ({ metrics }) => metrics.repeated === 1,
          },
          {
            says: { en: 'One', fr: 'Un seul' },
            why: {
              en: 'The bus resends the event, and @email doesn’t check whether it has already processed it.',
              fr: 'Le bus renvoie l’événement, et @email ne vérifie pas s’il l’a déjà traité.',
            },
            right: ({ metrics }) => metrics.repeated === 0,
          },
        ],
      },
    },
    {
      id: 'duplicate-event',
      run: {
        interventions: ['do gift join at 100ms', ...signUps(1500, 2500), 'drop 100% on email->bus from 3.05s to 3.45s'],
      },
      fromMs: 2450,
      until: ({ metrics }) => metrics.repeated === 1,
      speed: 0.55,
      leadIn: {
        en: 'The small grey squares are the acks. Watch the one from @email, and then its queue.',
        fr: 'Les petits carrés gris sont les acks. Suivez celui de @email, puis observez sa file.',
      },
      says: {
        en: 'The ack for event 2 is lost, so the bus delivers that event again and the user gets two emails. To avoid this, @email should remember which events it has processed and skip duplicates. It would then be **idempotent**.',
        fr: 'L’ack de l’événement 2 s’est perdu : le bus livre de nouveau cet événement, et l’utilisateur reçoit deux e-mails. Pour l’éviter, @email devrait mémoriser les événements déjà traités et écarter les doublons. Il serait alors **idempotent**.',
      },
      short: {
        en: 'An event can arrive twice, so subscribers must be **idempotent**.',
        fr: 'Un événement peut arriver deux fois : chaque abonné doit être **idempotent**.',
      },
      nodes: ['email'],
    },
  ],
  limits: {
    en: 'An event bus makes a system harder to follow. No single piece of code shows everything that a sign-up triggers. And if no service subscribes to an event, the bus drops it without reporting an error.',
    fr: 'Un bus d’événements rend le système plus difficile à suivre. Aucune portion de code ne montre à elle seule tout ce qu’une inscription déclenche. Et si aucun service n’est abonné à un événement, le bus le supprime sans signaler d’erreur.',
  },
}
