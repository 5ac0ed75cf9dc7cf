import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'backend-for-frontend',
    name: { en: 'backend for frontend (BFF)', fr: 'backend for frontend (BFF)' },
    forms: ['BFF', 'backends for frontends'],
    definition: {
      en: 'A backend dedicated to one type of client, which gathers data from other services and returns just what that client needs.',
      fr: 'Backend dédié à un type de client, qui rassemble les données d’autres services et ne renvoie que ce dont ce client a besoin.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'made-for-the-screen' },
  },
  {
    id: 'general-purpose-api',
    name: { en: 'general-purpose API', fr: 'API généraliste' },
    forms: ['general-purpose backend', 'backend généraliste'],
    definition: {
      en: 'An API that offers the same resources to every type of client, whatever each one displays.',
      fr: 'API qui propose les mêmes ressources à tous les types de client, sans tenir compte de ce qu’ils affichent.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'everything-for-everybody' },
  },
  {
    id: 'over-fetching',
    name: { en: 'over-fetching', fr: 'over-fetching (données superflues)' },
    definition: {
      en: 'Downloading more data than the client needs, because the API cannot return less.',
      fr: 'Téléchargement de données dont le client n’a pas besoin, parce que l’API ne sait pas en renvoyer moins.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'everything-for-everybody' },
  },
  {
    id: 'under-fetching',
    name: { en: 'under-fetching', fr: 'under-fetching (données incomplètes)' },
    definition: {
      en: 'Receiving too little data in one response, so that the client has to make further requests.',
      fr: 'Réception d’une réponse incomplète, qui oblige le client à envoyer d’autres requêtes.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'everything-for-everybody' },
  },
  {
    id: 'payload',
    name: { en: 'payload', fr: 'payload (charge utile)' },
    forms: ['charge utile'],
    definition: {
      en: 'The data that a message carries, as opposed to its headers.',
      fr: 'Données que transporte un message, par opposition à ses en-têtes.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'made-for-the-screen' },
  },
  {
    id: 'bandwidth',
    name: { en: 'bandwidth', fr: 'bande passante' },
    definition: {
      en: 'The amount of data that a network link can carry per second.',
      fr: 'Quantité de données qu’un lien réseau peut transporter par seconde.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'everything-for-everybody' },
  },
  {
    id: 'business-logic',
    name: { en: 'business logic', fr: 'logique métier' },
    forms: ['business rule', 'règle métier'],
    definition: {
      en: 'The code that implements the rules of the business, such as how a price is calculated.',
      fr: 'Code qui applique les règles propres à l’activité, par exemple le calcul d’un prix.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'two-prices' },
  },
  {
    id: 'nullable-field',
    name: { en: 'nullable field', fr: 'champ nullable' },
    forms: ['nullable'],
    definition: {
      en: 'A field that is allowed to have no value, so that a response is still valid without it.',
      fr: 'Champ qui peut ne pas avoir de valeur, si bien qu’une réponse reste valide sans lui.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'one-field-takes-all' },
  },
  {
    id: 'api-versioning',
    name: { en: 'API versioning', fr: 'versioning d’API (gestion des versions)' },
    definition: {
      en: 'Supporting several versions of an API at once, so that old clients keep working as it evolves.',
      fr: 'Prise en charge simultanée de plusieurs versions d’une API, pour que les anciens clients continuent de fonctionner quand elle évolue.',
    },
    example: { pattern: 'backend-for-frontend', situation: 'old-apps' },
  },
]
