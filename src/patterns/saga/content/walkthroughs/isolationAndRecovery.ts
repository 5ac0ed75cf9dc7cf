// A story about the limits of a saga: a dirty read, a compensation that keeps failing, and an orchestrator crash.

import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { type SagaSettings, SCRIPTED } from '../../parameters.ts'
import { readerFields } from '../../protocol/reader.ts'
import type { SagaTrace } from '../../protocol/trace.ts'
import { firstCommandAfterRestart } from './measurements.ts'

const reader = ({ nodes }: Instant) => readerFields.of(nodes.reader)
const isStuck = ({ nodes }: Instant) => nodes.orchestrator?.state === 'waitingForHuman'
const errors = ({ metrics }: Instant) => ({ errors: Number(metrics.technicalErrors) })

const READER = ['reader']

export const isolationAndRecovery: Walkthrough<SagaSettings, SagaTrace> = {
  id: 'half-done',
  title: { en: 'Can others see a half-finished saga?', fr: 'Peut-on voir une saga inachevée ?' },
  minutes: 4,
  run: {
    variant: 'orchestration',
    // A “what if?” keeps the example, where a choreography would default to another.
    parameters: { ...SCRIPTED, example: 'order' },
    untilMs: 4000,
    interventions: [
      'do payment refuseNext at 10ms',
      'ask client order at 20ms',
      'ask reader read at 275ms',
      'fail 100% at stock from 340ms to 2500ms',
      'do orchestrator resolve at 2600ms',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'partly-committed',
      fromMs: 19,
      until: 270,
      speed: 0.034,
      leadIn: {
        en: 'A client places an order. Watch the line under the services.',
        fr: 'Un client passe une commande. Observez la ligne sous les services.',
      },
      says: {
        en: 'This **saga** places an order in four steps, which the **orchestrator** starts one after another. Two steps have committed so far: the order has been created, and the items have been reserved. The payment is still running.',
        fr: 'Cette **saga** traite une commande en quatre étapes, que l’**orchestrateur** lance l’une après l’autre. Deux étapes sont déjà validées : la commande est créée et les articles sont réservés. Le paiement est encore en cours.',
      },
      short: {
        en: 'Two of the saga’s four steps have committed.',
        fr: 'Deux des quatre étapes de la saga sont validées.',
      },
      holds: [({ metrics }) => metrics.stepsDone === 2],
      advice: {
        en: 'Ask whether anyone has seen an item sell out and then come back a minute later. Another customer’s unfinished order may have been holding it.',
        fr: 'Demandez si quelqu’un a déjà vu un article épuisé redevenir disponible une minute plus tard. La commande inachevée d’un autre client le retenait peut-être.',
      },
      question: {
        asks: {
          en: 'Another user, the reader, now queries all four services about this order. What does the reader see?',
          fr: 'Un autre utilisateur, le lecteur, interroge maintenant les quatre services sur cette commande. Que voit-il ?',
        },
        answers: [
          {
            says: { en: 'Nothing of this order yet', fr: 'Rien de cette commande pour l’instant' },
            why: {
              en: 'A database only hides changes that have not committed. These two steps have committed, so they are visible.',
              fr: 'Une base ne masque que les modifications non validées. Ces deux étapes sont validées, donc visibles.',
            },
            right: (now) => reader(now).reading === 0 && reader(now).halfDone === null,
          },
          {
            says: { en: 'No reply until the saga ends', fr: 'Pas de réponse avant la fin de la saga' },
            why: {
              en: 'The read would only wait if the data were locked, and a saga holds no locks between its steps.',
              fr: 'La lecture n’attendrait que si les données étaient verrouillées. Or une saga ne garde aucun verrou entre ses étapes.',
            },
            right: (now) => reader(now).reading === 1,
          },
          {
            says: { en: 'The order and the reservation', fr: 'La commande et la réservation' },
            why: {
              en: 'Each service returns what it has committed, without waiting for the other services.',
              fr: 'Chaque service renvoie ce qu’il a validé, sans attendre les autres.',
            },
            right: (now) => reader(now).halfDone === 1,
          },
        ],
      },
    },
    {
      id: 'dirty-read',
      until: (now) => reader(now).halfDone === 1,
      speed: 0.012,
      leadIn: {
        en: 'The reader queries the four services. Watch what comes back.',
        fr: 'Le lecteur interroge les quatre services. Regardez ce qui lui revient.',
      },
      says: {
        en: 'The reader sees an order and a reservation, but no payment. This is a **dirty read**, because those two steps may still be undone. Unlike a database transaction, a saga provides no **isolation**: other users can see its intermediate states.',
        fr: 'Le lecteur voit une commande et une réservation, mais aucun paiement. C’est une **lecture sale** (dirty read), car ces deux étapes peuvent encore être annulées. Contrairement à une transaction classique, une saga n’offre pas d’**isolation** : ses états intermédiaires sont visibles de tous.',
      },
      short: {
        en: 'The reader sees an unfinished saga. This is a **dirty read**.',
        fr: 'Le lecteur voit une saga inachevée : c’est une **lecture sale**.',
      },
    },
    {
      id: 'compensation-fails',
      until: 700,
      leadIn: {
        en: 'The payment is about to end. Follow the order.',
        fr: 'Le paiement va se terminer. Suivez la commande.',
      },
      says: {
        en: 'The payment is rejected, so the orchestrator starts a **compensating transaction** to release the items. But @stock is faulty, so the first {errors} attempts fail.',
        fr: 'Le paiement est refusé : l’orchestrateur lance donc une **transaction de compensation** pour libérer les articles. Mais @stock est défaillant, et les {errors} premières tentatives se soldent par une erreur.',
      },
      short: {
        en: 'The items must be released, but @stock returns errors.',
        fr: 'Il faut libérer les articles, mais @stock renvoie des erreurs.',
      },
      numbers: errors,
      hides: READER,
      advice: {
        en: 'If a student suggests giving up, ask who would release the items. Only the orchestrator knows that the reservation is no longer needed.',
        fr: 'Si un étudiant propose d’abandonner, demandez-lui qui libérerait les articles. Seul l’orchestrateur sait que la réservation est devenue inutile.',
      },
      question: {
        premise: {
          en: 'In a saga, an order was created and its items were reserved, but the payment was rejected. The orchestrator must have the items released, and only then cancel the order. @stock is faulty, and the first {errors} attempts to release them have failed.',
          fr: 'Dans une saga, une commande a été créée et ses articles réservés, mais le paiement a été refusé. L’orchestrateur doit faire libérer les articles, et seulement ensuite annuler la commande. @stock est défaillant, et les {errors} premières tentatives de libération ont échoué.',
        },
        asks: {
          en: 'Endless retries would hide a bug, so the orchestrator makes at most four attempts. What should it do if they all fail?',
          fr: 'Réessayer sans fin masquerait un bug : l’orchestrateur se limite donc à quatre tentatives. Que doit-il faire si toutes échouent ?',
        },
        answers: [
          {
            says: { en: 'Stop and leave the saga open', fr: 'S’arrêter et laisser la saga ouverte' },
            why: {
              en: 'The saga can neither complete nor be compensated until someone repairs @stock.',
              fr: 'La saga ne peut ni réussir ni être compensée tant que personne n’a réparé @stock.',
            },
            right: isStuck,
          },
          {
            says: { en: 'End the saga and report a failure', fr: 'Clore la saga et signaler un échec' },
            why: {
              en: 'The client would believe that everything was undone, while the order and the reservation still exist.',
              fr: 'Le client croirait que tout est annulé, alors que la commande et la réservation existent toujours.',
            },
            right: ({ nodes }) => nodes.client?.state === 'idle',
          },
          {
            says: { en: 'Skip to the next compensation', fr: 'Passer à la compensation suivante' },
            why: {
              en: 'The items would then stay reserved forever, and nobody else could buy them.',
              fr: 'Les articles resteraient alors réservés indéfiniment, et plus personne ne pourrait les acheter.',
            },
            right: ({ metrics }) => metrics.compensated === 1,
          },
        ],
      },
    },
    {
      id: 'stuck',
      fromMs: 940,
      until: isStuck,
      leadIn: {
        en: 'Count the attempts above the orchestrator.',
        fr: 'Comptez les tentatives au-dessus de l’orchestrateur.',
      },
      says: {
        en: 'After {errors} failed attempts, the orchestrator stops retrying and alerts an operator. It marks the saga as stuck rather than dropping it, because the items still have to be released.',
        fr: 'Après {errors} tentatives infructueuses, l’orchestrateur cesse de réessayer et alerte un opérateur. Il marque la saga comme bloquée au lieu de l’abandonner, car il reste à libérer les articles.',
      },
      short: {
        en: 'After {errors} failed attempts, the saga is stuck and waits for an operator.',
        fr: 'Après {errors} échecs, la saga est bloquée et attend un opérateur.',
      },
      numbers: errors,
      hides: READER,
    },
    {
      id: 'operator-resumes',
      fromMs: 2595,
      until: ({ nodes }) => nodes.client?.state === 'idle',
      speed: 0.032,
      leadIn: {
        en: 'An operator has stepped in. Watch the way back.',
        fr: 'Un opérateur est intervenu. Observez le chemin du retour.',
      },
      says: {
        en: 'The operator has repaired @stock and resumed the saga. The fifth attempt releases the items, and then the order is cancelled. The reservation that the reader saw no longer exists.',
        fr: 'L’opérateur a réparé @stock et relancé la saga. La cinquième tentative libère les articles, puis la commande est annulée. La réservation que le lecteur avait vue n’existe plus.',
      },
      short: {
        en: 'The operator resumes the saga, and both compensations succeed.',
        fr: 'L’opérateur relance la saga, et les deux compensations aboutissent.',
      },
      holds: [({ metrics }) => metrics.compensated === 1 && metrics.technicalErrors === 4],
      question: {
        premise: {
          en: 'In a saga, an order was created and its items were reserved, but the card was rejected. The orchestrator compensates in reverse order. It asks @stock to release the items, waits for the reply, and then has the order cancelled.',
          fr: 'Dans une saga, une commande a été créée et ses articles réservés, mais la carte a été refusée. L’orchestrateur compense dans l’ordre inverse. Il demande à @stock de libérer les articles, attend la réponse, puis fait annuler la commande.',
        },
        asks: {
          en: 'The orchestrator notes each command on disk before sending it. Suppose it crashes while the items are being released. What does it ask for after its restart?',
          fr: 'L’orchestrateur note chaque requête sur disque avant de l’envoyer. Supposons qu’il plante pendant la libération des articles. Que demande-t-il à son redémarrage ?',
        },
        answers: [
          {
            says: { en: 'To cancel the order', fr: 'D’annuler la commande' },
            why: {
              en: 'The reply was lost in the crash, so the orchestrator can’t know whether the items were released.',
              fr: 'La réponse s’est perdue dans le crash : l’orchestrateur ne peut pas savoir si les articles ont été libérés.',
            },
            right: (now) => firstCommandAfterRestart(now) === 'compensate order',
          },
          {
            says: { en: 'To release the items', fr: 'De libérer les articles' },
            why: {
              en: 'It repeats the last command that it noted. @stock recognizes the duplicate and simply replies.',
              fr: 'Il renvoie la dernière requête qu’il a notée. @stock reconnaît le doublon et se contente de répondre.',
            },
            right: (now) => firstCommandAfterRestart(now) === 'compensate stock',
          },
          {
            says: { en: 'To charge the card', fr: 'De débiter la carte' },
            why: {
              en: 'Its disk says that the saga is being compensated. A rejection is final, so it is not retried.',
              fr: 'Son disque indique que la saga est en cours de compensation. Un refus est définitif : on ne réessaie pas.',
            },
            right: (now) => firstCommandAfterRestart(now) === 'execute payment',
          },
        ],
      },
    },
    {
      id: 'progress-log',
      run: {
        parameters: { ...SCRIPTED, readShare: 0, example: 'order' },
        interventions: [
          'do payment refuseNext at 10ms',
          'ask client order at 20ms',
          'crash orchestrator at 380ms',
          'restart orchestrator at 1500ms',
        ],
      },
      twin: { parameters: { progressLog: false } },
      fromMs: 345,
      until: 1700,
      leadIn: {
        en: 'Only one of these orchestrators writes to disk. Watch what is left inside each one when it crashes.',
        fr: 'Un seul de ces orchestrateurs écrit sur disque. Regardez ce qui reste dans chacun après le crash.',
      },
      says: {
        en: 'In both runs, the orchestrator crashed during the compensation and restarted. With a **progress log** on disk, it resumed the saga and cancelled the order. Without the log, it forgot the saga, so the order is never cancelled.',
        fr: 'Dans les deux exécutions, l’orchestrateur a planté pendant la compensation, puis redémarré. Avec un **journal de progression** sur disque, il a repris la saga et annulé la commande. Sans journal, il a oublié la saga : la commande ne sera jamais annulée.',
      },
      short: {
        en: 'After a crash, the orchestrator needs its **progress log** to finish the saga.',
        fr: 'Après un crash, l’orchestrateur a besoin de son **journal de progression** pour finir la saga.',
      },
      holds: [({ twin }) => twin?.metrics.unfinished === 1, ({ twin }) => twin?.nodes.client?.state === 'waiting'],
    },
  ],
  limits: {
    en: 'A compensation repairs the data, but someone may already have acted on a dirty read. If that matters, mark the order as “pending” until the saga ends, so that readers know not to rely on it. This marker is called a **semantic lock**.',
    fr: 'Une compensation répare les données, mais quelqu’un a peut-être déjà agi sur la foi d’une lecture sale. Si c’est gênant, marquez la commande « en attente » jusqu’à la fin de la saga, pour que les lecteurs ne s’y fient pas. Ce marqueur s’appelle un **verrou sémantique**.',
  },
}
