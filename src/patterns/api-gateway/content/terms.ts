import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'reverse-proxy',
    name: { en: 'reverse proxy', fr: 'reverse proxy (proxy inverse)' },
    forms: ['proxy inverse'],
    definition: {
      en: 'A server that receives requests on behalf of other servers, forwards them and relays the responses.',
      fr: 'Serveur qui reçoit des requêtes pour le compte d’autres serveurs, les leur transmet et relaie leurs réponses.',
    },
    example: { pattern: 'api-gateway', situation: 'greedy-bot' },
  },
  {
    id: 'filter-chain',
    name: { en: 'filter chain', fr: 'chaîne de filtres' },
    definition: {
      en: 'A sequence of processing steps, each of which can pass a request on, reject it or respond to it.',
      fr: 'Suite d’étapes de traitement dont chacune peut laisser passer une requête, la rejeter ou y répondre.',
    },
    example: { pattern: 'api-gateway', situation: 'greedy-bot' },
  },
  {
    id: 'authentication',
    name: { en: 'authentication', fr: 'authentification' },
    definition: {
      en: 'Verifying who sent a request, usually by checking a signed token or an API key.',
      fr: 'Vérification de l’identité de l’émetteur d’une requête, en général à l’aide d’un jeton signé ou d’une clé d’API.',
    },
    example: { pattern: 'api-gateway', situation: 'open-door' },
  },
  {
    id: 'request-routing',
    name: { en: 'routing (API gateway)', fr: 'routage (API gateway)' },
    forms: ['request routing', 'routage des requêtes'],
    definition: {
      en: 'Choosing the service that should handle a request, usually from the request’s path.',
      fr: 'Choix du service qui doit traiter une requête, en général d’après le chemin de celle-ci.',
    },
    example: { pattern: 'api-gateway', situation: 'greedy-bot' },
  },
  {
    id: 'protocol-translation',
    name: { en: 'protocol translation', fr: 'conversion de protocole' },
    definition: {
      en: 'Converting requests and responses between the client’s protocol and the service’s, for example between HTTP and gRPC.',
      fr: 'Conversion des requêtes et des réponses entre le protocole du client et celui du service, par exemple entre HTTP et gRPC.',
    },
    example: { pattern: 'api-gateway', situation: 'two-protocols' },
  },
  {
    id: 'bad-gateway',
    name: { en: '502 Bad Gateway', fr: '502 Bad Gateway' },
    definition: {
      en: 'The HTTP status that a gateway returns when it has received an invalid response from a service.',
      fr: 'Code HTTP que renvoie une passerelle quand elle a reçu d’un service une réponse invalide.',
    },
    example: { pattern: 'api-gateway', situation: 'two-protocols' },
  },
  {
    id: 'service-unavailable',
    name: { en: '503 Service Unavailable', fr: '503 Service Unavailable' },
    definition: {
      en: 'The HTTP status that means that a request cannot be handled right now, for example because of an overload.',
      fr: 'Code HTTP indiquant qu’une requête ne peut pas être traitée pour le moment, par exemple à cause d’une surcharge.',
    },
    example: { pattern: 'api-gateway', situation: 'service-fails' },
  },
  {
    id: 'gateway-timeout',
    name: { en: '504 Gateway Timeout', fr: '504 Gateway Timeout' },
    definition: {
      en: 'The HTTP status that a gateway returns when a service has not responded in time, although the service may still complete the request.',
      fr: 'Code HTTP que renvoie une passerelle quand un service n’a pas répondu à temps, même si celui-ci peut encore mener la requête à bien.',
    },
    example: { pattern: 'api-gateway', situation: 'order-without-answer' },
  },
]
