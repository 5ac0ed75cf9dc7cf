import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'cap-theorem',
    name: { en: 'CAP theorem', fr: 'théorème CAP' },
    forms: ['CAP'],
    definition: {
      en: 'The result that a replicated system cannot guarantee both consistency and availability during a network partition.',
      fr: 'Résultat selon lequel un système répliqué ne peut pas garantir à la fois la cohérence et la disponibilité pendant une partition réseau.',
    },
    example: { pattern: 'cap', situation: 'only-one-goes-on' },
  },
  {
    id: 'cap-consistency',
    name: { en: 'consistency (CAP)', fr: 'cohérence (CAP)' },
    definition: {
      en: 'The guarantee that all replicas respond as if there were a single, up-to-date copy of the data.',
      fr: 'Garantie que tous les réplicas répondent comme s’il n’existait qu’une seule copie des données, toujours à jour.',
    },
    example: { pattern: 'cap', situation: 'both-go-on' },
  },
  {
    id: 'partition-tolerance',
    name: { en: 'partition tolerance', fr: 'tolérance au partitionnement' },
    definition: {
      en: 'A system’s ability to keep its guarantees even if the network loses any number of messages.',
      fr: 'Capacité d’un système à tenir ses garanties même si le réseau perd un nombre quelconque de messages.',
    },
    example: { pattern: 'cap', situation: 'three-of-five' },
  },
  {
    id: 'replica-reconciliation',
    name: { en: 'reconciliation (replicas)', fr: 'réconciliation (réplicas)' },
    definition: {
      en: 'Merging the writes that replicas accepted while they could not communicate.',
      fr: 'Fusion des écritures que des réplicas ont acceptées pendant qu’ils ne pouvaient pas communiquer.',
    },
    example: { pattern: 'cap', situation: 'both-go-on' },
  },
  {
    id: 'pacelc',
    name: { en: 'PACELC', fr: 'PACELC' },
    definition: {
      en: 'The rule that a system trades availability against consistency during a partition, and latency against consistency the rest of the time.',
      fr: 'Règle selon laquelle un système arbitre entre disponibilité et cohérence pendant une partition, et entre latence et cohérence le reste du temps.',
    },
    example: { pattern: 'cap', situation: 'quick-without-a-cut' },
  },
]
