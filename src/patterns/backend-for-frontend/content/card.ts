import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'backend-for-frontend',
  family: 'edge',
  title: { en: 'Backend for frontend', fr: 'Backend for frontend (BFF)' },
  summary: {
    en: 'Gives each type of client its own backend, which returns exactly the data that the client displays, in a single response.',
    fr: 'Dédie à chaque type de client un backend, qui lui renvoie en une seule réponse exactement les données qu’il affiche.',
  },
  synonyms: [
    'BFF',
    'backends for frontends',
    'mobile backend',
    'over-fetching',
    'GraphQL',
    'Apollo',
    'payload size',
    'round trips',
    'slow phone network',
    'experience API',
    'backend pour frontend',
    'backend mobile',
    'trop de données',
    'allers-retours',
    'un backend par écran',
  ],
  symptoms: [
    {
      says: {
        en: 'The app is fast on desktop but slow on mobile',
        fr: 'L’application est rapide sur ordinateur, mais lente sur mobile',
      },
      situation: 'everything-for-everybody',
    },
    {
      says: {
        en: 'The app and the website show different prices',
        fr: 'L’application et le site affichent des prix différents',
      },
      situation: 'two-prices',
    },
    {
      says: {
        en: 'One missing value leaves the whole page blank',
        fr: 'Une seule valeur manque, et toute la page reste vide',
      },
      situation: 'one-field-takes-all',
    },
  ],
}
