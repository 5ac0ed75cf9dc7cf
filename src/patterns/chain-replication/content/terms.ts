import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'chain-replication', situation })

export const terms: readonly Term[] = [
  {
    id: 'chain-replication',
    name: { en: 'chain replication', fr: 'réplication en chaîne (chain replication)' },
    definition: {
      en: 'Replication in which each write passes through all the servers in a fixed order, and is committed by the last one.',
      fr: 'Réplication dans laquelle chaque écriture traverse tous les serveurs dans un ordre fixe, le dernier se chargeant de la valider.',
    },
    example: example('down-the-chain'),
  },
  {
    id: 'chain-head',
    name: { en: 'head (chain replication)', fr: 'tête (réplication en chaîne)' },
    definition: {
      en: 'The first server of a chain, which receives the writes and decides their order.',
      fr: 'Premier serveur d’une chaîne, qui reçoit les écritures et décide de leur ordre.',
    },
    example: example('head-crash'),
  },
  {
    id: 'chain-tail',
    name: { en: 'tail (chain replication)', fr: 'queue (réplication en chaîne)' },
    definition: {
      en: 'The last server of a chain, which commits the writes and answers the reads.',
      fr: 'Dernier serveur d’une chaîne, qui valide les écritures et répond aux lectures.',
    },
    example: example('tail-crash'),
  },
  {
    id: 'dirty-version',
    name: { en: 'dirty version', fr: 'version sale (dirty)' },
    forms: ['dirty', 'sale'],
    definition: {
      en: 'A write that a server of a chain has stored, without knowing yet whether the tail has committed it.',
      fr: 'Écriture qu’un serveur d’une chaîne a enregistrée, sans savoir encore si la queue l’a validée.',
    },
    example: example('version-query'),
  },
  {
    id: 'clean-version',
    name: { en: 'clean version', fr: 'version propre (clean)' },
    forms: ['clean', 'propre'],
    definition: {
      en: 'A write that a server of a chain knows to be committed.',
      fr: 'Écriture dont un serveur d’une chaîne sait qu’elle est validée.',
    },
    example: example('down-the-chain'),
  },
  {
    id: 'craq',
    name: { en: 'CRAQ', fr: 'CRAQ' },
    definition: {
      en: 'Chain Replication with Apportioned Queries, in which every server answers reads, and consults the tail only if it has a dirty version.',
      fr: 'Variante de la réplication en chaîne où tous les serveurs répondent aux lectures, et ne consultent la queue que s’ils ont une version sale.',
    },
    example: example('version-query'),
  },
  {
    id: 'version-query',
    name: { en: 'version query', fr: 'requête de version (version query)' },
    definition: {
      en: 'In CRAQ, a message that asks the tail for the number of the last committed version.',
      fr: 'Dans CRAQ, message qui demande à la queue le numéro de la dernière version validée.',
    },
    example: example('version-query'),
  },
  {
    id: 'fail-stop',
    name: { en: 'fail-stop', fr: 'fail-stop (arrêt sur défaillance)' },
    definition: {
      en: 'A failure model in which a faulty server simply halts, and the others can reliably tell that it has.',
      fr: 'Modèle de panne dans lequel un serveur défaillant se contente de s’arrêter, ce que les autres détectent à coup sûr.',
    },
    example: example('removed-tail'),
  },
]
