import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'causal-consistency',
    name: { en: 'causal consistency', fr: 'cohérence causale' },
    forms: ['causally consistent'],
    definition: {
      en: 'The guarantee that anyone who sees a write also sees every write that its author had seen.',
      fr: 'Garantie que quiconque voit une écriture voit aussi toutes celles que son auteur avait vues.',
    },
    example: { pattern: 'consistency-models', situation: 'held-back' },
  },
  {
    id: 'isolation-level',
    name: { en: 'isolation level', fr: 'niveau d’isolation' },
    forms: ['niveaux d’isolation'],
    definition: {
      en: 'A database setting that determines which anomalies can occur when transactions overlap.',
      fr: 'Réglage d’une base de données qui détermine quelles anomalies sont possibles quand des transactions se chevauchent.',
    },
    example: { pattern: 'consistency-models', situation: 'lost-update' },
  },
  {
    id: 'snapshot-isolation',
    name: { en: 'snapshot isolation', fr: 'snapshot isolation (isolation par instantané)' },
    forms: ['isolation par instantané'],
    definition: {
      en: 'An isolation level at which a transaction reads the data as it was at one instant, and is aborted if the data that it wants to write has changed since then.',
      fr: 'Niveau d’isolation où une transaction lit les données telles qu’elles étaient à un instant donné, et est annulée si celles qu’elle veut écrire ont changé entre-temps.',
    },
    example: { pattern: 'consistency-models', situation: 'write-skew' },
  },
  {
    id: 'serializability',
    name: { en: 'serializability', fr: 'sérialisabilité' },
    forms: ['serializable', 'sérialisable'],
    definition: {
      en: 'The guarantee that transactions give the same results as if they had run one at a time, in some order.',
      fr: 'Garantie que les transactions donnent les mêmes résultats que si elles s’étaient exécutées une par une, dans un certain ordre.',
    },
    example: { pattern: 'consistency-models', situation: 'one-must-abort' },
  },
  {
    id: 'lost-update',
    name: { en: 'lost update', fr: 'mise à jour perdue (lost update)' },
    forms: ['mises à jour perdues'],
    definition: {
      en: 'A confirmed write that is overwritten by another write whose author never saw it.',
      fr: 'Écriture confirmée, puis écrasée par une autre dont l’auteur ne l’avait pas vue.',
    },
    example: { pattern: 'consistency-models', situation: 'lost-update' },
  },
  {
    id: 'write-skew',
    name: { en: 'write skew', fr: 'write skew (anomalie d’écritures croisées)' },
    forms: ['écriture biaisée'],
    definition: {
      en: 'An anomaly in which two transactions each check a rule and then change different data, so that together they break the rule.',
      fr: 'Anomalie où deux transactions vérifient chacune une règle, puis modifient des données différentes, si bien qu’ensemble elles violent cette règle.',
    },
    example: { pattern: 'consistency-models', situation: 'write-skew' },
  },
  {
    id: 'long-fork',
    name: { en: 'long fork', fr: 'long fork' },
    definition: {
      en: 'An anomaly in which two readers see two independent writes in opposite orders.',
      fr: 'Anomalie où deux lecteurs voient deux écritures indépendantes dans des ordres opposés.',
    },
    example: { pattern: 'consistency-models', situation: 'long-fork' },
  },
  {
    id: 'history',
    name: { en: 'history (of operations)', fr: 'historique (des opérations)' },
    definition: {
      en: 'The list of the operations that clients made in a run, with their results and the times at which they started and ended.',
      fr: 'Liste des opérations effectuées par les clients au cours d’une exécution, avec leur résultat, leur début et leur fin.',
    },
    example: { pattern: 'consistency-models', situation: 'stale-read' },
  },
  {
    id: 'sequential-consistency',
    name: { en: 'sequential consistency', fr: 'cohérence séquentielle' },
    forms: ['sequentially consistent'],
    definition: {
      en: 'The guarantee that all operations appear to run in one order, which keeps each client’s own order but may ignore real time.',
      fr: 'Garantie que toutes les opérations semblent s’exécuter dans un ordre unique, qui respecte l’ordre de chaque client, mais pas forcément le temps réel.',
    },
    example: { pattern: 'consistency-models', situation: 'old-value' },
  },
  {
    id: 'strict-consistency',
    name: { en: 'strict consistency', fr: 'cohérence stricte' },
    definition: {
      en: 'The ideal model in which every operation is instantaneous, and a read returns the latest write in absolute time.',
      fr: 'Modèle idéal dans lequel chaque opération est instantanée, et où une lecture renvoie la dernière écriture selon un temps absolu.',
    },
    example: { pattern: 'consistency-models', situation: 'old-value' },
  },
  {
    id: 'fifo-consistency',
    name: { en: 'FIFO consistency', fr: 'cohérence FIFO' },
    forms: ['PRAM consistency', 'cohérence PRAM', 'PRAM'],
    definition: {
      en: 'A model in which everyone sees each client’s writes in the order they were made, but may see those of different clients in different orders.',
      fr: 'Modèle où tout le monde voit les écritures de chaque client dans l’ordre où il les a faites, mais pas forcément celles de clients différents dans le même ordre.',
    },
    example: { pattern: 'consistency-models', section: 'fifo-consistency' },
  },
]
