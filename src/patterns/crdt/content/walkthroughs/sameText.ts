// The story: indexes shift, anchors do not, ids break ties, and tombstones keep deleted anchors.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { CrdtSettings } from '../../parameters.ts'
import { shows } from '../measurements.ts'
import { DELETED_ANCHOR, QUIET, TWO_LETTERS, TWO_WORDS } from '../situations.ts'

const OFFLINE = { variant: 'rga', interventions: TWO_WORDS }

export const sameText: Walkthrough<CrdtSettings> = {
  id: 'same-text',
  title: { en: 'How can several people type into one text?', fr: 'Comment écrire un même texte à plusieurs ?' },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'byIndex', parameters: QUIET, untilMs: 4000, interventions: TWO_LETTERS },
  steps: [
    {
      id: 'two-edits',
      fromMs: 40,
      until: 300,
      leadIn: {
        en: 'Three people each have a copy of the word “cat”. Watch @e2, then @e1.',
        fr: 'Trois personnes ont chacune une copie du mot « cat ». Observez @e2, puis @e1.',
      },
      says: {
        en: 'An editor shows a keystroke immediately, and tells the others afterwards. @e2 sends “insert s at index 3”, counting from 0. Before that arrives, @e1 types an “h” at index 1.',
        fr: 'Un éditeur affiche chaque frappe immédiatement, puis prévient les autres. @e2 envoie « insérer s à l’indice 3 », en comptant à partir de 0. Avant que ce message arrive, @e1 tape un « h » à l’indice 1.',
      },
      short: {
        en: '@e2 types “s” at index 3, while @e1 types “h” at index 1.',
        fr: '@e2 tape « s » à l’indice 3, pendant que @e1 tape « h » à l’indice 1.',
      },
      holds: [shows('chat', 'cats', 'cat')],
      question: {
        premise: {
          en: '@e1 and @e2 edit the text “cat”. Each editor shows a keystroke immediately, and applies the others’ edits exactly as they were sent. @e2 sends “insert s at index 3”, counting from 0. Before that arrives, @e1 types an “h” at index 1.',
          fr: '@e1 et @e2 modifient le texte « cat ». Chaque éditeur affiche une frappe immédiatement, et applique les modifications des autres telles qu’elles ont été envoyées. @e2 envoie « insérer s à l’indice 3 », en comptant à partir de 0. Avant que ce message arrive, @e1 tape un « h » à l’indice 1.',
        },
        asks: { en: 'What will @e1 see once the “s” arrives?', fr: 'Que verra @e1 après l’arrivée du « s » ?' },
        answers: [
          {
            says: { en: '“chats”', fr: '« chats »' },
            why: {
              en: 'That is what @e2 meant, but the message only says “index 3”.',
              fr: 'C’est ce que voulait @e2, mais le message dit seulement « indice 3 ».',
            },
            right: false,
          },
          {
            says: { en: '“chast”', fr: '« chast »' },
            why: {
              en: 'The “h” has pushed the “t” to index 3, so the “s” goes in front of it.',
              fr: 'Le « h » a repoussé le « t » à l’indice 3 : le « s » se place donc devant lui.',
            },
            right: shows('chast', 'chats', 'chats'),
          },
          {
            says: { en: '“cats”', fr: '« cats »' },
            why: {
              en: 'The message carries one letter, not the whole text, so it overwrites nothing.',
              fr: 'Le message transporte une lettre, et non le texte entier : il n’écrase rien.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'divergence',
      until: 900,
      leadIn: { en: 'Follow the “s” into the top row.', fr: 'Suivez le « s » jusqu’à la rangée du haut.' },
      says: {
        en: 'All three editors have applied the same two edits, yet @e1 has a different text, and no later message will repair it. An index only makes sense in the text that its author saw.',
        fr: 'Les trois éditeurs ont appliqué les deux mêmes modifications. Pourtant, @e1 a un autre texte, et aucun message ne viendra le corriger. Un indice n’a de sens que dans le texte que voyait son auteur.',
      },
      short: {
        en: 'The same edits have given different texts, because an index shifted.',
        fr: 'Les mêmes modifications ont donné des textes différents, car un indice s’est décalé.',
      },
      nodes: ['e1'],
      holds: [shows('chast', 'chats', 'chats')],
    },
    {
      id: 'anchors',
      run: { variant: 'rga' },
      fromMs: 40,
      until: 1000,
      leadIn: {
        en: 'Here are the same keystrokes, but each character now has an id under it. Watch the hooks.',
        fr: 'Voici les mêmes frappes, mais chaque caractère porte maintenant un identifiant. Observez les crochets.',
      },
      says: {
        en: 'In **RGA**, every character has an id that never changes. An edit names its **anchor**, the character that it was typed after. The “s” hooks onto the “t” wherever that has moved, so everyone reads “chats”.',
        fr: 'Dans **RGA**, chaque caractère a un identifiant qui ne change jamais. Une modification désigne son **ancre**, le caractère après lequel elle a été tapée. Le « s » s’accroche au « t », où qu’il soit passé, et tout le monde lit « chats ».',
      },
      short: {
        en: 'In **RGA**, a letter hooks onto its **anchor**, wherever that has moved.',
        fr: 'Dans **RGA**, une lettre s’accroche à son **ancre**, où qu’elle soit passée.',
      },
      holds: [shows('chats')],
    },
    {
      id: 'same-anchor',
      run: OFFLINE,
      fromMs: 90,
      until: 1500,
      leadIn: {
        en: 'In a new run, a partition cuts @e1 off. Watch both sides go on typing.',
        fr: 'Dans une nouvelle exécution, une partition isole @e1. Observez ce qui s’écrit de chaque côté.',
      },
      says: {
        en: 'Both words hang from the same anchor, the “t”. An id is a counter followed by its author’s initial, so the “n” is 4A and the “f” is 4B. The network is about to heal.',
        fr: 'Les deux mots sont accrochés à la même ancre, le « t ». Un identifiant se compose d’un compteur et de l’initiale de l’auteur : le « n » porte 4A, et le « f » 4B. Le réseau va être rétabli.',
      },
      short: {
        en: '@e1 typed “nip” and @e2 typed “fish”, both after the “t”.',
        fr: '@e1 a tapé « nip » et @e2 « fish », tous deux après le « t ».',
      },
      holds: [shows('catnip', 'catfish', 'catfish')],
      question: {
        premise: {
          en: '@e1 and @e2 edit “cat” with the RGA algorithm, which anchors each character to the one that it was typed after. During a network partition, @e1 adds “nip” at the end, and @e2 then adds “fish” at the same place. The network is about to heal.',
          fr: '@e1 et @e2 modifient « cat » avec l’algorithme RGA, qui ancre chaque caractère à celui après lequel il a été tapé. Pendant une partition réseau, @e1 ajoute « nip » à la fin, puis @e2 ajoute « fish » au même endroit. Le réseau va être rétabli.',
        },
        asks: { en: 'What will the merged text contain?', fr: 'Que contiendra le texte fusionné ?' },
        answers: [
          {
            says: { en: 'Both words, one after the other', fr: 'Les deux mots, l’un après l’autre' },
            why: {
              en: 'Only the first letters compete for the “t”. Each of the others follows its own anchor.',
              fr: 'Seules les premières lettres se disputent le « t ». Chacune des autres suit sa propre ancre.',
            },
            right: shows('catfishnip'),
          },
          {
            says: { en: 'Only the word that was typed last', fr: 'Seulement le dernier mot tapé' },
            why: {
              en: 'That would be last write wins. RGA keeps every insertion.',
              fr: 'Ce serait la règle last write wins. RGA conserve toutes les insertions.',
            },
            right: false,
          },
          {
            says: { en: 'The letters of both words, alternating', fr: 'Les lettres des deux mots, en alternance' },
            why: {
              en: 'The text is not sorted by id. Ids only order the letters that share an anchor.',
              fr: 'Le texte n’est pas trié par identifiant. Les identifiants ne départagent que les lettres qui ont la même ancre.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'merge',
      run: OFFLINE,
      fromMs: 1950,
      until: 3600,
      leadIn: {
        en: 'The editors compare what they have, and send each other the rest. Watch where “nip” stops.',
        fr: 'Les éditeurs comparent ce qu’ils ont, et s’envoient le reste. Regardez où « nip » s’arrête.',
      },
      says: {
        en: 'A new letter starts at its anchor and slides past every larger id. 4B beats 4A, so “fish” comes first in every copy. A **CRDT** guarantees that the copies agree, not that the result makes sense.',
        fr: 'Une nouvelle lettre part de son ancre, et glisse derrière tous les identifiants supérieurs au sien. 4B l’emporte sur 4A : « fish » vient donc en premier partout. Un **CRDT** garantit que les copies concordent, pas que le résultat a un sens.',
      },
      short: {
        en: 'A letter slides past larger ids, so every copy picks the same order.',
        fr: 'Une lettre glisse derrière les identifiants supérieurs : l’ordre est le même partout.',
      },
      holds: [shows('catfishnip')],
    },
    {
      id: 'tombstone',
      run: { variant: 'rga', interventions: DELETED_ANCHOR },
      fromMs: 40,
      until: 1000,
      leadIn: {
        en: 'Back to “cat”. @e1 deletes the “a” just as @e2 types after it. Watch that “a”.',
        fr: 'Revenons à « cat ». @e1 supprime le « a » au moment où @e2 écrit juste après. Observez ce « a ».',
      },
      says: {
        en: 'The deleted “a” stays in the list as a **tombstone**, which is hidden from the text. The “o” can still hook onto it, and everyone reads “cot”.',
        fr: 'Le « a » supprimé reste dans la liste sous la forme d’un **tombstone**, absent du texte affiché. Le « o » peut encore s’y accrocher, et tout le monde lit « cot ».',
      },
      short: {
        en: 'A deleted letter stays as a **tombstone**, so it can still be an anchor.',
        fr: 'Une lettre supprimée laisse un **tombstone**, qui peut encore servir d’ancre.',
      },
      holds: [shows('cot')],
    },
  ],
  limits: {
    en: 'Copies with the same edits always agree, without a server and without waiting. In return, every character carries an id, and tombstones pile up. The merged text can also be one that nobody intended, so a person still has to read it.',
    fr: 'Des copies qui ont les mêmes modifications concordent toujours, sans serveur et sans attente. En contrepartie, chaque caractère porte un identifiant, et les tombstones s’accumulent. Le texte fusionné peut aussi ne correspondre à l’intention de personne : il faut encore le relire.',
  },
}
