import type { Challenge } from '../../../pattern-api/challenge.ts'
import { happens, once, onlySettings } from '../../../pattern-parts/goals.ts'
import type { IdempotenceSettings } from '../parameters.ts'

export const tasks: readonly Challenge<IdempotenceSettings>[] = [
  {
    id: 'survive-the-crash',
    title: { en: 'When should the idempotency key be stored?', fr: 'Quand faut-il enregistrer la clé d’idempotence ?' },
    task: {
      en: 'The balance is €100. The service crashes in the middle of a €50 deposit, which is then applied twice. Make the client receive a balance of €150. Then explain what goes wrong in each of the other variants.',
      fr: 'Le solde est de 100 €. Le service plante pendant un dépôt de 50 €, qui est alors appliqué deux fois. Faites en sorte que le client reçoive un solde de 150 €. Expliquez ensuite le défaut de chacune des autres variantes.',
    },
    hint: {
      en: 'A crash can fall between any two separate writes.',
      fr: 'Un crash peut toujours survenir entre deux écritures distinctes.',
    },
    setup: {
      variant: 'keyLast',
      parameters: { requestRate: 0, jitter: 0 },
      seed: 1,
      untilMs: 5000,
      interventions: ['ask client add amount=50 at 1s', 'crash service at 1335ms', 'restart service at 1.8s'],
    },
    limits: onlySettings('variant'),
    goal: once(
      happens('operation.completed', ({ outcome, value }) => outcome === 'ok' && value === 150),
      { en: 'the client receives a balance of €150', fr: 'le client reçoit un solde de 150 €' },
    ),
  },
]
