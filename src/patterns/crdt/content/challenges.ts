import type { Challenge } from '../../../pattern-api/challenge.ts'
import { happens, NETWORK, once, violates } from '../../../pattern-parts/goals.ts'
import type { CrdtSettings } from '../parameters.ts'
import { editorFields } from '../protocol/editor.ts'
import { insert, QUIET } from './situations.ts'

export const challenges: readonly Challenge<CrdtSettings>[] = [
  {
    id: 'make-texts-diverge',
    title: { en: 'Make the texts diverge', fr: 'Faites diverger les textes' },
    task: {
      en: 'Edits are applied by index. @e1 types “h” at 1 s, and @e2 adds an “s” at the end at 3 s. Make two editors show different texts with the same edits.',
      fr: 'Les modifications s’appliquent par indice. @e1 tape « h » à 1 s, et @e2 ajoute un « s » final à 3 s. Obtenez deux textes différents avec les mêmes modifications.',
    },
    hint: {
      en: 'An index is only wrong if its author had not seen an earlier edit.',
      fr: 'Un indice n’est faux que si son auteur n’avait pas vu une modification antérieure.',
    },
    setup: {
      variant: 'byIndex',
      parameters: QUIET,
      untilMs: 12_000,
      interventions: [insert('e1', 'h', 1, 1000), insert('e2', 's', 4, 3000)],
    },
    limits: { most: 3, kinds: NETWORK },
    goal: violates('strong-convergence'),
  },
  {
    id: 'lose-a-letter',
    title: { en: 'Lose a letter', fr: 'Perdez une lettre' },
    task: {
      en: 'Early edits are not held back. @e1 types “s” at 1 s, and @e2 types “up” after it at 3 s. Make an editor lose an edit.',
      fr: 'Les modifications en avance ne sont pas retenues. @e1 tape « s » à 1 s, et @e2 tape « up » à la suite à 3 s. Faites perdre une modification à un éditeur.',
    },
    hint: {
      en: 'In which order must the two updates reach @e3?',
      fr: 'Dans quel ordre les deux mises à jour doivent-elles parvenir à @e3 ?',
    },
    secondHint: {
      en: 'With anti-entropy, @e2 can pass on the “s” too.',
      fr: 'Grâce à l’anti-entropie, @e2 peut aussi transmettre le « s ».',
    },
    setup: {
      variant: 'rga',
      parameters: { ...QUIET, holdBack: false },
      untilMs: 10_000,
      interventions: [insert('e1', 's', 3, 1000), insert('e2', 'up', 4, 3000)],
    },
    limits: { most: 2, kinds: NETWORK },
    goal: violates('no-lost-edit'),
  },
  {
    id: 'interleave',
    title: { en: 'Interleave two words', fr: 'Entrelacez deux mots' },
    task: {
      en: 'Every safeguard is on. @e1 writes “ab” backwards at the start of the text, then @e2 does the same with “xy”. With one fault, make an editor show “xaybcat”.',
      fr: 'Toutes les protections sont activées. @e1 écrit « ab » à reculons au début du texte, puis @e2 fait de même avec « xy ». Avec une seule panne, faites afficher « xaybcat ».',
    },
    hint: {
      en: 'All four letters have the same anchor, so only their ids decide their order.',
      fr: 'Les quatre lettres ont la même ancre : seuls leurs identifiants décident de leur ordre.',
    },
    secondHint: {
      en: 'The counter of @e2 depends on what has reached that editor by 3 s.',
      fr: 'Le compteur de @e2 dépend de ce que cet éditeur a reçu avant 3 s.',
    },
    setup: {
      variant: 'rga',
      parameters: QUIET,
      untilMs: 12_000,
      interventions: [
        insert('e1', 'b', 0, 1000),
        insert('e1', 'a', 0, 2000),
        insert('e2', 'y', 0, 3000),
        insert('e2', 'x', 0, 4000),
      ],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: once(
      happens('node.context', (event) => editorFields.changedBy(event).text === 'xaybcat'),
      { en: 'an editor shows “xaybcat”', fr: 'un éditeur affiche « xaybcat »' },
    ),
  },
]
