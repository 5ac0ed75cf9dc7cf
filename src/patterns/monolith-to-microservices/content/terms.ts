import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'monolith-to-microservices'

export const terms: readonly Term[] = [
  {
    id: 'monolith',
    name: { en: 'monolith', fr: 'monolithe' },
    forms: ['monolithic architecture', 'architecture monolithique'],
    definition: {
      en: 'An application whose modules all run in one process and are deployed together.',
      fr: 'Application dont tous les modules tournent dans un même processus et sont déployés ensemble.',
    },
    example: { pattern, situation: 'overloaded' },
  },
  {
    id: 'microservices',
    name: { en: 'microservices', fr: 'microservices' },
    definition: {
      en: 'Small services that each handle one business function, communicate over the network and can be deployed independently.',
      fr: 'Petits services qui assurent chacun une fonction métier, communiquent par le réseau et se déploient indépendamment.',
    },
    example: { pattern, situation: 'split' },
  },
  {
    id: 'strangler-fig',
    name: { en: 'strangler fig', fr: 'strangler fig (figuier étrangleur)' },
    forms: ['figuier étrangleur'],
    definition: {
      en: 'A migration in which a new system runs alongside the old one and takes over its features one at a time.',
      fr: 'Migration dans laquelle le nouveau système tourne à côté de l’ancien et reprend ses fonctionnalités une par une.',
    },
    example: { pattern, situation: 'one-owner' },
  },
  {
    id: 'canary-release',
    name: { en: 'canary release', fr: 'déploiement canari (canary release)' },
    definition: {
      en: 'Sending a small share of users to a new version first, and increasing that share as long as nothing goes wrong.',
      fr: 'Mise en service d’une nouvelle version pour une petite part des utilisateurs, que l’on augmente tant que tout se passe bien.',
    },
    example: { pattern, situation: 'same-users' },
  },
  {
    id: 'release-rollback',
    name: { en: 'rollback (release)', fr: 'rollback (déploiement)' },
    definition: {
      en: 'Sending traffic back to the previous version of a system, which does not undo what the new version wrote.',
      fr: 'Retour du trafic vers la version précédente d’un système, sans que les écritures de la nouvelle version soient annulées.',
    },
    example: { pattern, situation: 'rolled-back' },
  },
  {
    id: 'shadow-traffic',
    name: { en: 'shadow traffic', fr: 'trafic miroir (shadow traffic)' },
    forms: ['traffic mirroring'],
    definition: {
      en: 'A copy of real requests that is sent to a new version in order to test it, and whose responses users never see.',
      fr: 'Copie des requêtes réelles envoyée à une nouvelle version pour la tester, sans que les utilisateurs voient ses réponses.',
    },
    example: { pattern, situation: 'two-emails' },
  },
  {
    id: 'business-capability',
    name: { en: 'business capability', fr: 'capacité métier' },
    forms: ['capacités métier'],
    definition: {
      en: 'Something that a company does, such as billing or shipping, and a stable basis for the boundary of a service.',
      fr: 'Activité d’une entreprise, comme la facturation ou l’expédition, qui donne à un service une frontière stable.',
    },
    example: { pattern, section: 'where-to-cut' },
  },
  {
    id: 'bounded-context',
    name: { en: 'bounded context', fr: 'bounded context (contexte délimité)' },
    forms: ['contexte délimité', 'contexte borné'],
    definition: {
      en: 'In domain-driven design, the part of a system within which one model applies, and each of its words has one meaning.',
      fr: 'En domain-driven design, partie d’un système où s’applique un seul modèle, et où chacun de ses mots a un seul sens.',
    },
    example: { pattern, section: 'where-to-cut' },
  },
  {
    id: 'chatty-calls',
    name: { en: 'chatty calls', fr: 'appels bavards (chatty calls)' },
    forms: ['chatty services'],
    definition: {
      en: 'The many round trips that two services make for a single request, often because the boundary between them is misplaced.',
      fr: 'Nombreux allers-retours entre deux services pour une seule requête, souvent dus à une frontière mal placée.',
    },
    example: { pattern, section: 'where-to-cut' },
  },
]
