import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import { INITIAL_BALANCE, type SnapshotSettings } from '../parameters.ts'
import { resultIn, type SnapshotTrace } from '../protocol/trace.ts'
import { QUIET } from './situations.ts'

const { happens } = typedConditions<SnapshotTrace>()

const BANKS = 3

const setupWith = (variant: string, ...transfers: readonly string[]) => ({
  variant,
  parameters: QUIET,
  untilMs: 6000,
  interventions: ['ask n2 snapshot at 1s', ...transfers],
})

const findsTooLittle = happens('operation.completed', (event) => {
  const result = resultIn(event)
  return result !== null && result.total < BANKS * INITIAL_BALANCE
})

export const challenges: readonly Challenge<SnapshotSettings>[] = [
  {
    id: 'block-a-snapshot',
    title: { en: 'Block a snapshot', fr: 'Bloquez un snapshot' },
    task: {
      en: '@n2 starts a snapshot at 1 s. Use one brief fault to prevent that snapshot from ever finishing.',
      fr: '@n2 lance un snapshot à 1 s. Provoquez une seule panne, de courte durée, pour qu’il ne se termine jamais.',
    },
    hint: {
      en: 'What does a bank wait for before it finishes its part of the snapshot?',
      fr: 'Qu’attend une banque pour terminer sa part du travail ?',
    },
    secondHint: {
      en: 'Each bank waits for a marker from every other bank, and markers are never resent. If you cut a link, restore it afterwards, because the fault must be brief.',
      fr: 'Chaque banque attend un marqueur de chacune des autres, et un marqueur perdu n’est jamais retransmis. Si vous coupez un lien, rétablissez-le ensuite, car la panne doit être brève.',
    },
    setup: setupWith('chandyLamport'),
    limits: { most: 1, kinds: ['dropMessage', 'cut'] },
    goal: violates('termination'),
  },
  {
    id: 'count-it-twice',
    title: { en: 'Get a transfer counted twice', fr: 'Faites compter un virement deux fois' },
    task: {
      en: '@n2 asks the other banks for their balances at 1 s. At 1.3 s, @n3 sends €25 to @n1. Delay one message, or slow down one link, so that this money is counted twice.',
      fr: 'À 1 s, @n2 demande leur solde aux autres banques. À 1,3 s, @n3 envoie 25 € à @n1. Retardez un seul message, ou ralentissez un seul lien, pour que cet argent soit compté deux fois.',
    },
    hint: {
      en: 'The banks need not report at the same instant. Where is the money when each one reports?',
      fr: 'Les banques ne répondent pas forcément au même instant. Où se trouve l’argent quand chacune répond ?',
    },
    secondHint: {
      en: '@n3 must report its balance before it sends the money. @n1 must receive the money before it reports its own balance.',
      fr: '@n3 doit communiquer son solde avant d’envoyer l’argent. @n1, elle, doit recevoir l’argent avant de communiquer son solde.',
    },
    setup: setupWith('naive', 'ask n3 transfer to=n1 amount=25 at 1.3s'),
    limits: { most: 1, kinds: DELAY },
    goal: violates('consistent-cut'),
  },
  {
    id: 'hide-a-transfer',
    title: { en: 'Make a snapshot miss a transfer', fr: 'Faites disparaître un virement du snapshot' },
    task: {
      en: '@n2 starts a snapshot at 1 s. At 1.1 s, @n3 sends €25 to @n1. Make the snapshot miss this money, without losing any message.',
      fr: '@n2 lance un snapshot à 1 s. À 1,1 s, @n3 envoie 25 € à @n1. Faites en sorte que le snapshot oublie cet argent, sans qu’aucun message ne se perde.',
    },
    hint: {
      en: 'When a marker arrives, what does a bank assume about the messages that were sent before it?',
      fr: 'Quand un marqueur arrive, que suppose la banque au sujet des messages envoyés avant lui ?',
    },
    secondHint: {
      en: 'The marker from @n3 must overtake the transfer. Delaying the transfer is not enough, because the marker would wait behind it. Use a fault that reorders messages.',
      fr: 'Le marqueur de @n3 doit dépasser le virement. Retarder le virement ne suffit pas, car le marqueur attendrait derrière lui. Il faut une panne qui change l’ordre des messages.',
    },
    setup: setupWith('chandyLamport', 'ask n3 transfer to=n1 amount=25 at 1.1s'),
    limits: { most: 2, kinds: ['reorder', ...DELAY] },
    goal: once(findsTooLittle, {
      en: 'the snapshot adds up to less than €300',
      fr: 'le snapshot totalise moins de 300 €',
    }),
  },
]
