import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { ConsistencySettings } from '../parameters.ts'
import { bank, SCRIPTED } from './situations.ts'

export const challenges: readonly Challenge<ConsistencySettings>[] = [
  {
    id: 'effect-before-cause',
    title: { en: 'Show an effect before its cause', fr: 'Montrez un effet avant sa cause' },
    task: {
      en: 'The store is eventually consistent. @dan writes x. @cleo reads x and then writes y. Finally, @ann reads both keys. Make her read violate causal consistency.',
      fr: 'Le stockage est cohérent à terme. @dan écrit x. @cleo lit x, puis écrit y. Enfin, @ann lit les deux clés. Faites en sorte que sa lecture viole la cohérence causale.',
    },
    hint: {
      en: 'Which write depends on the other? Do they travel by the same path?',
      fr: 'Quelle écriture dépend de l’autre ? Suivent-elles le même chemin ?',
    },
    secondHint: {
      en: '@ann must see y without x. Let x reach @cleo, but keep it from reaching @ann.',
      fr: '@ann doit voir y sans x. Laissez x parvenir à @cleo, mais pas à @ann.',
    },
    setup: {
      variant: 'eventual',
      parameters: SCRIPTED,
      untilMs: 4000,
      interventions: ['ask dan put x=1 at 1s', 'ask cleo get at 1500ms', 'ask cleo put y=2 at 2s', 'ask ann get at 3s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('causal'),
  },
  {
    id: 'overdraw',
    title: { en: 'Overdraw the accounts', fr: 'Mettez les comptes à découvert' },
    task: {
      en: 'Two accounts hold €100 in total, under snapshot isolation. @ben withdraws €80 at 1 s, and @cleo tries to do the same at 2 s. Make both withdrawals succeed.',
      fr: 'Deux comptes contiennent 100 € au total, en snapshot isolation. @ben retire 80 € à 1 s, et @cleo tente d’en faire autant à 2 s. Faites réussir les deux retraits.',
    },
    hint: {
      en: 'Each transaction checks the total in its own snapshot. When would both see €100?',
      fr: 'Chaque transaction vérifie le total dans sa propre vue des données. Dans quel cas verraient-elles toutes les deux 100 € ?',
    },
    secondHint: {
      en: 'Every transaction goes through @ann’s replica, the primary. Delay @ben’s write until @cleo has read the balances.',
      fr: 'Toutes les transactions passent par le primaire, chez @ann. Retardez l’écriture de @ben jusqu’à ce que @cleo ait lu les soldes.',
    },
    setup: bank('snapshot', ['ask ben withdraw x=80 at 1s', 'ask cleo withdraw y=80 at 2s']),
    limits: { most: 1, kinds: DELAY },
    goal: violates('serializable'),
  },
  {
    id: 'fork-by-delay',
    title: { en: 'Cause a long fork with delays', fr: 'Provoquez un long fork avec des retards' },
    task: {
      en: 'The store is causally consistent. @ann writes x at 1 s, and @cleo writes y at 2 s. At 3 s, @ben and @dan both read. Make one of them see only x, and the other only y.',
      fr: 'Le stockage assure la cohérence causale. @ann écrit x à 1 s, et @cleo écrit y à 2 s. À 3 s, @ben et @dan lisent. Faites en sorte que l’un voie seulement x, et l’autre seulement y.',
    },
    hint: {
      en: 'Causal consistency only orders writes if one depends on the other. Does y depend on x?',
      fr: 'La cohérence causale n’ordonne deux écritures que si l’une dépend de l’autre. L’écriture de y dépend-elle de celle de x ?',
    },
    secondHint: {
      en: 'If x reaches @cleo before she writes y, then y depends on x, and no replica will show y without x. You must therefore also delay the message that carries x to @cleo.',
      fr: 'Si x parvient à @cleo avant qu’elle écrive y, alors y dépend de x, et aucun réplica ne montrera y sans x. Retardez donc aussi l’arrivée de x chez @cleo.',
    },
    setup: {
      variant: 'causal',
      parameters: SCRIPTED,
      untilMs: 4000,
      interventions: ['ask ann put x=1 at 1s', 'ask cleo put y=2 at 2s', 'ask ben get at 3s', 'ask dan get at 3s'],
    },
    limits: { most: 3, kinds: DELAY },
    goal: violates('snapshotIsolation'),
  },
]
