import type { Card } from '../../../pattern-api/definePattern.ts'

/** The catalogue does not list the blank page, so it needs no search terms, and its family is never shown. */
export const card: Card = {
  id: 'blank-page',
  family: 'coordination',
  title: { en: 'Blank page', fr: 'Page blanche' },
  summary: {
    en: 'Write your own protocol, and test it against what its clients see.',
    fr: 'Écrivez votre propre protocole, et testez-le d’après ce que voient ses clients.',
  },
  synonyms: [],
  symptoms: [],
}
