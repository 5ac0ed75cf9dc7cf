import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, times, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { IdempotenceSettings } from '../parameters.ts'
import type { IdempotenceTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<IdempotenceTrace>()

export const challenges: readonly Challenge<IdempotenceSettings>[] = [
  {
    id: 'pay-twice',
    title: { en: 'Cause a duplicate deposit', fr: 'Provoquez un dépôt en double' },
    task: {
      en: 'At 1 s, the client deposits €50 without an idempotency key. Make the network lose a message so that the deposit is made twice.',
      fr: 'À 1 s, le client dépose 50 € sans clé d’idempotence. Provoquez la perte d’un message pour que le dépôt soit effectué deux fois.',
    },
    hint: {
      en: 'The client retries whenever it gets no response, even if the service has already made the deposit.',
      fr: 'Le client réessaie chaque fois qu’il ne reçoit pas de réponse, même si le service a déjà effectué le dépôt.',
    },
    setup: {
      variant: 'together',
      parameters: { key: false, requestRate: 0 },
      untilMs: 5000,
      interventions: ['ask client add amount=50 at 1s'],
    },
    limits: { most: 1, kinds: LOSS },
    goal: violates('applied-once'),
  },
  {
    id: 'race-the-key',
    title: { en: 'Cause a race condition', fr: 'Provoquez une race condition' },
    task: {
      en: 'The service only stores the key after it has made the €50 deposit. Without losing a message or crashing a node, get the deposit made twice.',
      fr: 'Le service n’enregistre la clé qu’après avoir effectué le dépôt de 50 €. Sans perte de message ni crash, amenez-le à effectuer ce dépôt deux fois.',
    },
    hint: {
      en: 'From what moment can the service recognize a retry?',
      fr: 'À partir de quel moment le service peut-il reconnaître une nouvelle tentative ?',
    },
    secondHint: {
      en: 'If the service is slow enough, the retry arrives before the first attempt has stored its key.',
      fr: 'Si le service est assez lent, le retry arrive avant que la clé de la première tentative soit enregistrée.',
    },
    setup: {
      variant: 'keyLast',
      parameters: { requestRate: 0 },
      untilMs: 6000,
      interventions: ['ask client add amount=50 at 1s'],
    },
    limits: { most: 1, kinds: ['slow', 'slowCall'] },
    goal: violates('applied-once'),
  },
  {
    id: 'key-without-effect',
    title: { en: 'Leave a key stuck in progress', fr: 'Bloquez une clé à l’état « en cours »' },
    task: {
      en: 'The service stores the key as “in progress” before it makes the deposit. The client will retry twice. Make the service reject both retries, even though it is no longer processing the request.',
      fr: 'Le service enregistre la clé avec la mention « en cours » avant d’effectuer le dépôt. Le client réessaiera deux fois. Amenez le service à rejeter ces deux retries, alors qu’il ne traite plus la requête.',
    },
    hint: {
      en: 'What normally ends the key’s “in progress” state?',
      fr: 'Qu’est-ce qui met normalement fin à l’état « en cours » de la clé ?',
    },
    secondHint: {
      en: 'A crash interrupts the deposit, but the key stays on the disk. Remember to restart the service.',
      fr: 'Un crash interrompt le dépôt, mais la clé reste sur le disque. Pensez à redémarrer le service.',
    },
    setup: {
      variant: 'keyFirst',
      parameters: { requestRate: 0 },
      untilMs: 7000,
      interventions: ['ask client add amount=50 at 1s'],
    },
    limits: { most: 1, kinds: ['crash'] },
    goal: times(2, sends('conflict', 'service'), {
      en: 'the service rejects two retries as “in progress”',
      fr: 'le service rejette deux retries avec la réponse « en cours »',
    }),
  },
]
