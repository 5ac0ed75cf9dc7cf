import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'crdt',
  family: 'replication',
  title: { en: 'Collaborative editing (CRDT)', fr: 'Édition collaborative (CRDT)' },
  summary: {
    en: 'Lets several people type into one text, even offline. Every character has a permanent id, so all copies merge to the same result.',
    fr: 'Permet d’écrire un texte à plusieurs, même hors ligne. Chaque caractère a un identifiant permanent, si bien que toutes les copies finissent identiques.',
  },
  synonyms: ['RGA', 'replicated growable array', 'sequence CRDT', 'Automerge', 'Yjs', 'local-first', 'coédition'],
  symptoms: [
    {
      says: {
        en: 'Two people edit a document and end up with different texts',
        fr: 'Deux personnes modifient un document et obtiennent des textes différents',
      },
      situation: 'shifted-index',
    },
    {
      says: {
        en: 'Typed characters vanish next to a deletion',
        fr: 'Des caractères disparaissent à côté d’une suppression',
      },
      situation: 'no-tombstones',
    },
  ],
}
