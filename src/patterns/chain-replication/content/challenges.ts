import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, ends, inOrder, NETWORK, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { ChainSettings } from '../parameters.ts'
import type { ChainTrace } from '../protocol/trace.ts'
import { QUIET, read, write } from './situations.ts'

const { sends } = typedConditions<ChainTrace>()

export const challenges: readonly Challenge<ChainSettings>[] = [
  {
    id: 'commit-after-timeout',
    title: { en: 'Commit a write that timed out', fr: 'Faites valider une écriture expirée' },
    task: {
      en: '@writer sends one write at 1 s. Make it time out, and make the tail commit it afterwards.',
      fr: '@writer envoie une écriture à 1 s. Faites-la expirer, puis faites en sorte que la queue la valide quand même.',
    },
    hint: {
      en: 'The servers do not know that @writer stops waiting after 2.5 s.',
      fr: 'Les serveurs ignorent que @writer cesse d’attendre au bout de 2,5 s.',
    },
    setup: { variant: 'tail', parameters: QUIET, untilMs: 12_000, interventions: [write(1, 1000)] },
    limits: { most: 3, kinds: [...DELAY, 'crash'] },
    goal: inOrder(
      once(ends('unknown'), { en: 'the write times out', fr: 'l’écriture expire' }),
      once(sends('saved'), { en: 'the tail commits it', fr: 'la queue la valide' }),
    ),
  },
  {
    id: 'lose-a-write',
    title: { en: 'Lose an acknowledged write', fr: 'Perdez une écriture acquittée' },
    task: {
      en: 'The head acknowledges writes immediately, and @writer sends one at 1 s. Make another server take over as head without it.',
      fr: 'La tête acquitte les écritures immédiatement, et @writer en envoie une à 1 s. Faites en sorte qu’un autre serveur prenne la tête sans elle.',
    },
    hint: {
      en: 'A message that is already on its way survives the crash of its sender.',
      fr: 'Un message déjà en route survit au crash de son expéditeur.',
    },
    setup: {
      variant: 'tail',
      parameters: { ...QUIET, replyFromTail: false },
      untilMs: 8000,
      interventions: [write(1, 1000)],
    },
    limits: { most: 2, kinds: [...NETWORK, 'crash'] },
    goal: violates('durability'),
  },
  {
    id: 'fool-craq',
    title: { en: 'Get a stale read from CRAQ', fr: 'Obtenez de CRAQ une lecture périmée' },
    task: {
      en: 'Both safeguards are on. @writer writes at 1 s and 5 s, and @reader reads from @s2 at 7 s. Violate linearizability with one network fault.',
      fr: 'Les deux protections sont activées. @writer écrit à 1 s et à 5 s, et @reader interroge @s2 à 7 s. Violez la linéarisabilité avec une seule panne de réseau.',
    },
    hint: {
      en: 'A clean server answers alone. Could it be clean, and still miss a committed write?',
      fr: 'Un serveur sans version sale répond seul. Peut-il malgré tout lui manquer une écriture validée ?',
    },
    secondHint: {
      en: 'Make @master believe that @s2 has crashed.',
      fr: 'Faites croire à @master que @s2 a planté.',
    },
    setup: {
      variant: 'craq',
      parameters: QUIET,
      untilMs: 9000,
      interventions: [write(1, 1000), write(2, 5000), read('s2', 7000)],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('linearizable'),
  },
]
