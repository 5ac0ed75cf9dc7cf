import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'api-composition',
  family: 'edge',
  title: { en: 'API composition', fr: 'Composition d’API' },
  summary: {
    en: 'Builds one response from the data of several services, with sequential, parallel or batched calls.',
    fr: 'Construit une seule réponse à partir des données de plusieurs services, par des appels séquentiels, parallèles ou par lots.',
  },
  synonyms: [
    'API composer',
    'query across services',
    'distributed join',
    'GraphQL',
    'federation',
    'N+1',
    'waterfall',
    'partial response',
    'page is slow',
    'composeur',
    'jointure distribuée',
    'requête sur plusieurs services',
    'fédération',
    'réponse partielle',
    'appels en cascade',
  ],
  symptoms: [
    {
      says: {
        en: 'One service is down and the whole page fails',
        fr: 'Un seul service est en panne et toute la page échoue',
      },
      situation: 'all-or-nothing',
    },
    {
      says: { en: 'The app is only slow on phones', fr: 'L’application n’est lente que sur mobile' },
      situation: 'composed-on-the-phone',
    },
    {
      says: {
        en: 'One page shows two versions of the same data',
        fr: 'Une page affiche deux versions de la même donnée',
      },
      situation: 'two-names-on-one-page',
    },
  ],
  parts: [
    {
      id: 'aggregator',
      title: { en: 'Aggregator', fr: 'Agrégateur' },
      summary: {
        en: 'Collects related responses and combines them into one result, such as the lowest price.',
        fr: 'Collecte des réponses liées entre elles et en tire un seul résultat, par exemple le prix le plus bas.',
      },
      synonyms: [
        'aggregation',
        'best offer',
        'price comparison',
        'Enterprise Integration Patterns',
        'Apache Camel',
        'Spring Integration',
        'agrégation',
        'comparateur de prix',
        'meilleure offre',
        'aggrégateur',
      ],
      says: { en: 'The cheapest offer was not chosen', fr: 'L’offre la moins chère n’a pas été choisie' },
      situation: 'the-lowest-price',
    },
  ],
}
