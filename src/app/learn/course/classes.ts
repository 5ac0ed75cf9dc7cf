// Three complete classes of 90 minutes. A story's time includes its votes, and an activity's includes its discussion.
// Students can read the notes, so they give no solution. They name parts, because a teacher's copy may reorder them.
import type { Plan, StoryPart } from '../../../runs/plans/plan.ts'
import { activity } from './activities.ts'
import { practice } from './practiceParts.ts'

/** `stories` are those of the other plans, which give each story its title. */
export function buildClasses(stories: readonly StoryPart[]): readonly Plan[] {
  function story(path: `${string}/${string}`, minutes: number): StoryPart {
    const found = stories.find(({ pattern, id }) => `${pattern}/${id}` === path)
    if (!found) throw new Error(`The story ${path} is in no plan.`)
    return { ...found, minutes }
  }

  return [
    {
      id: 'resilience-class',
      title: { en: 'Containing a failure', fr: 'Contenir une panne' },
      objectives: {
        en: [
          'Explain how one slow service causes a cascading failure.',
          'Tune retries and a circuit breaker, and say what each setting costs.',
          'Protect a system with a timeout, a bulkhead or a fallback.',
        ].join('\n'),
        fr: [
          'Expliquer comment un service lent provoque une panne en cascade.',
          'Régler des retries et un circuit breaker, et dire ce que coûte chaque réglage.',
          'Protéger un système par un timeout, un bulkhead ou un mode dégradé.',
        ].join('\n'),
      },
      notes: {
        en: 'Students need to know what a request and a thread are. They work in pairs, on a phone or a laptop; the challenge “Slow suggestions” is easier on a laptop. Take a vote before each answer. If time runs short, students can practise “Which calls does the breaker let through?” at home, with nothing to hand in.',
        fr: 'Prérequis : les notions de requête et de thread. Les étudiants travaillent en binôme, sur téléphone ou sur ordinateur ; le défi « Suggestions lentes » est plus commode sur ordinateur. Faites voter avant chaque réponse. Si le temps manque, l’entraînement « Quels appels le disjoncteur laisse-t-il passer ? » peut se faire à la maison, sans rien à rendre.',
      },
      parts: [
        {
          ...story('circuit-breaker/ten-threads', 6),
          notes: {
            en: 'Ask first: which is worse for its callers, a service that is down or one that is slow?',
            fr: 'Demandez d’abord ce qui est pire pour les appelants : un service arrêté, ou un service lent ?',
          },
        },
        {
          ...activity('bulkhead/sink-the-neighbour', 8),
          notes: {
            en: 'This is their first challenge. Move the pointer to show the fault tools. Unlike in the story, “Slow” is not enough here, even at ×10: ask which fault would hold the permits for longer.',
            fr: 'C’est leur premier défi. Bougez la souris pour montrer les outils de panne. Contrairement à l’histoire, « Lenteur » ne suffit pas ici, même à ×10 : demandez quelle panne retiendrait les permis plus longtemps.',
          },
        },
        story('timeout/working-for-nobody', 7),
        story('retry/endless-rush', 6),
        {
          ...activity('retry/calm-the-storm', 12),
          notes: {
            en: 'Ask which setting each pair changed. Then ask which solutions help if you do not control the clients.',
            fr: 'Demandez quel réglage chaque binôme a modifié, puis quelles solutions restent possibles si l’on ne maîtrise pas les clients.',
          },
        },
        story('circuit-breaker/when-a-service-fails', 5),
        {
          ...activity('circuit-breaker/close-sooner', 6),
          notes: {
            en: 'Collect the values on the board, and ask why nobody would always choose the smallest.',
            fr: 'Notez les valeurs au tableau, et demandez pourquoi on ne choisit pas toujours la plus petite.',
          },
        },
        practice('circuit-breaker/calls', 12),
        story('bulkhead/ship-that-does-not-sink', 6),
        {
          ...activity('design/slow-recommendations', 22),
          notes: {
            en: 'Keep the last five minutes to compare two different repairs. Collect the solution links, with two sentences of explanation.',
            fr: 'Gardez cinq minutes pour comparer deux réparations différentes. Ramassez les liens des solutions, avec deux phrases d’explication.',
          },
        },
      ],
    },
    {
      id: 'messaging-class',
      title: { en: 'Decoupling with message queues', fr: 'Découpler avec des files de messages' },
      objectives: {
        en: [
          'Choose between synchronous, asynchronous and batch processing.',
          'Explain duplicates and consumer lag, and reduce both.',
          'Split a synchronous system with a queue, and compare before and after.',
        ].join('\n'),
        fr: [
          'Choisir entre traitement synchrone, asynchrone et par lots.',
          'Expliquer les doublons et le lag des consommateurs, et les réduire.',
          'Découper un système synchrone avec une file, et comparer avant et après.',
        ].join('\n'),
      },
      notes: {
        en: 'Students need to know what an API and a database are. They work in pairs, on a phone or a laptop; the challenge “Flash sale” is easier on a laptop. Take a vote before each answer. If time runs short, students can practise “Where does the consumer resume?” at home, with nothing to hand in.',
        fr: 'Prérequis : les notions d’API et de base de données. Les étudiants travaillent en binôme, sur téléphone ou sur ordinateur ; le défi « Vente flash » est plus commode sur ordinateur. Faites voter avant chaque réponse. Si le temps manque, l’entraînement « Où le consommateur reprend-il ? » peut se faire à la maison, sans rien à rendre.',
      },
      parts: [
        {
          ...story('async-messaging/when-is-an-order-taken', 7),
          notes: {
            en: 'Ask first: when a shop says “order received”, what has really been done?',
            fr: 'Demandez d’abord : quand une boutique affiche « commande reçue », qu’a-t-elle réellement fait ?',
          },
        },
        {
          ...activity('async-messaging/backlog', 7),
          notes: {
            en: 'This is their first challenge. Move the pointer to show the fault tools. On their own screens, students add a fault and then play their attempt.',
            fr: 'C’est leur premier défi. Bougez la souris pour montrer les outils de panne. Sur leur écran, les étudiants ajoutent une panne, puis lancent leur essai.',
          },
        },
        story('message-queue/one-payment-two-workers', 7),
        {
          ...activity('message-queue/charge-once', 7),
          notes: {
            en: 'Ask whether either solution rules out every duplicate. This leads to idempotence.',
            fr: 'Demandez si l’une des deux solutions exclut tout doublon. Cela amène la notion d’idempotence.',
          },
        },
        story('partitioned-log/three-words-first', 5),
        story('partitioned-log/one-consumer-too-many', 6),
        {
          ...activity('partitioned-log/catch-up', 7),
          notes: {
            en: 'Ask what the producers would have seen if they wrote to the database themselves.',
            fr: 'Demandez ce que les producteurs auraient subi s’ils écrivaient eux-mêmes dans la base.',
          },
        },
        practice('partitioned-log/offsets', 12),
        story('partitioned-log/acknowledged-and-lost', 6),
        {
          ...activity('design/flash-sale', 26),
          notes: {
            en: 'Allow 15 minutes to split the system, and 5 for “Compare before and after”, on the students’ screens: what does a response now promise? Collect the solution links. In the last 6, each pair sketches where queues would go in a system that they know, such as course enrolment.',
            fr: 'Prévoyez 15 minutes pour découper le système, et 5 pour « Comparer avant et après », sur l’écran des étudiants : que promet désormais une réponse ? Ramassez les liens des solutions. Pendant les 6 dernières, chaque binôme dessine où placer des files dans un système qu’il connaît, comme l’inscription aux cours.',
          },
        },
      ],
    },
    {
      id: 'microservices-class',
      title: { en: 'From a monolith to microservices', fr: 'Du monolithe aux microservices' },
      objectives: {
        en: [
          'Weigh a monolith against microservices that each own a database.',
          'Say what a gateway, API composition and a saga solve, and how each fails.',
          'Remove a single point of failure from a design.',
        ].join('\n'),
        fr: [
          'Comparer un monolithe à des microservices ayant chacun leur base.',
          'Dire à quoi servent une gateway, la composition d’API et une saga, et comment elles échouent.',
          'Éliminer un point unique de défaillance d’une architecture.',
        ].join('\n'),
      },
      notes: {
        en: 'Students need to know what an API and a transaction are. They work in pairs, on a phone or a laptop; the challenge “Lose a server” is easier on a laptop. Take a vote before each answer. If time runs short, students can practise “Which compensations run?” at home, with nothing to hand in.',
        fr: 'Prérequis : les notions d’API et de transaction. Les étudiants travaillent en binôme, sur téléphone ou sur ordinateur ; le défi « Un serveur en moins » est plus commode sur ordinateur. Faites voter avant chaque réponse. Si le temps manque, l’entraînement « Quelles compensations sont exécutées ? » peut se faire à la maison, sans rien à rendre.',
      },
      parts: [
        {
          ...story('monolith-to-microservices/shop-that-grew', 8),
          notes: {
            en: 'List on the board what students expect from microservices. Return to the list at the end.',
            fr: 'Notez au tableau ce que les étudiants attendent des microservices. Reprenez cette liste à la fin.',
          },
        },
        {
          ...activity('monolith-to-microservices/single-point', 6),
          notes: {
            en: 'This is their first challenge. Move the pointer to show the fault tools, and have each pair predict the node before they try.',
            fr: 'C’est leur premier défi. Bougez la souris pour montrer les outils de panne, et demandez à chaque binôme de désigner un nœud avant d’essayer.',
          },
        },
        story('database-per-service/nobody-can-order', 6),
        {
          ...activity('database-per-service/schema-change', 6),
          notes: {
            en: 'Ask what separate databases make harder. API composition answers for queries, and the saga for transactions.',
            fr: 'Demandez ce que des bases séparées rendent plus difficile. La composition d’API y répond pour les requêtes, et la saga pour les transactions.',
          },
        },
        story('api-gateway/one-door', 7),
        story('api-composition/one-part-is-missing', 7),
        activity('api-composition/hidden-gap', 7),
        story('saga/last-step-first', 5),
        practice('saga/compensations', 12),
        story('load-balancing/who-serves-now', 7),
        {
          ...activity('design/lose-a-server', 19),
          notes: {
            en: 'Collect the solution links. End with the list on the board: which expectations held, and at what cost?',
            fr: 'Ramassez les liens des solutions. Terminez par la liste du tableau : quelles attentes se sont vérifiées, et à quel prix ?',
          },
        },
      ],
    },
  ]
}
