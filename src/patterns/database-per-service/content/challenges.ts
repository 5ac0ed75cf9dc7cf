import type { Challenge } from '../../../pattern-api/challenge.ts'
import { ends, inOrder, LOSS, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { DatabaseSettings } from '../parameters.ts'
import type { DatabaseTrace } from '../protocol/trace.ts'
import { couplingPrediction } from './prediction.ts'

const { sends } = typedConditions<DatabaseTrace>()

export const challenges: readonly Challenge<DatabaseSettings>[] = [
  {
    id: 'schema-change',
    title: { en: 'Break a service with a migration', fr: 'Cassez un service avec une migration' },
    task: {
      en: 'Three services share one database. Make an order or a payment fail, without breaking any node or link.',
      fr: 'Trois services partagent une base. Faites échouer une commande ou un paiement, sans mettre en panne ni nœud ni lien.',
    },
    hint: {
      en: 'Several services read the same tables. Select the database and look at its actions.',
      fr: 'Plusieurs services lisent les mêmes tables. Sélectionnez la base et regardez ses actions.',
    },
    prediction: couplingPrediction,
    setup: { variant: 'shared', parameters: { requestRate: 6 }, untilMs: 4000 },
    limits: { most: 1, kinds: ['do'] },
    goal: violates('others-unharmed'),
  },
  {
    id: 'noisy-neighbour',
    title: { en: 'Be a noisy neighbour', fr: 'Jouez les voisins bruyants' },
    task: {
      en: 'The shared database has two connections. Without injecting any fault, send two requests that cause an order or a payment to time out.',
      fr: 'La base partagée a deux connexions. Sans injecter de panne, envoyez deux requêtes qui provoquent le timeout d’une commande ou d’un paiement.',
    },
    hint: {
      en: 'Which kind of request holds a connection for several seconds?',
      fr: 'Quel type de requête occupe une connexion pendant plusieurs secondes ?',
    },
    setup: { variant: 'shared', parameters: { workers: 2, requestRate: 6 }, untilMs: 6000 },
    limits: { most: 2, kinds: ['ask'] },
    goal: violates('others-unharmed'),
  },
  {
    id: 'bought-not-paid',
    title: { en: 'Buy without paying', fr: 'Achetez sans payer' },
    task: {
      en: 'Each service has its own database. A customer makes a purchase at 1 s. Make it fail so that the order is stored, but the payment is not.',
      fr: 'Chaque service a sa propre base. Un client fait un achat à 1 s. Faites-le échouer de sorte que la commande soit enregistrée, mais pas le paiement.',
    },
    hint: {
      en: 'No transaction covers both databases. Which database does the purchase write to first?',
      fr: 'Aucune transaction ne couvre les deux bases. Dans laquelle écrit-on en premier ?',
    },
    setup: {
      variant: 'perService',
      parameters: { requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask orders buy at 1s'],
    },
    limits: { most: 1, kinds: LOSS },
    goal: inOrder(
      once(sends('rows', 'ordersDb'), { en: 'the order is stored', fr: 'la commande est enregistrée' }),
      once(ends('fail', 'unknown'), { en: 'the purchase fails or times out', fr: 'l’achat échoue ou expire' }),
    ),
    avoid: {
      when: sends('rows', 'paymentsDb'),
      says: { en: 'the payment is stored', fr: 'le paiement est enregistré' },
    },
  },
]
