import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'replication-log',
    name: { en: 'replication log', fr: 'journal de réplication' },
    definition: {
      en: 'The ordered list of writes that a leader records and sends to its followers.',
      fr: 'Liste ordonnée des écritures qu’un leader enregistre et envoie à ses followers.',
    },
    example: { pattern: 'leader-follower', situation: 'try-it-yourself' },
  },
  {
    id: 'asynchronous-replication',
    name: { en: 'asynchronous replication', fr: 'réplication asynchrone' },
    definition: {
      en: 'Replication in which a write is acknowledged before any other replica has it, so that a failover can lose it.',
      fr: 'Réplication dans laquelle une écriture est acquittée avant d’atteindre un autre réplica, si bien qu’un failover peut la faire perdre.',
    },
    example: { pattern: 'leader-follower', situation: 'saved-and-gone' },
  },
  {
    id: 'synchronous-replication',
    name: { en: 'synchronous replication', fr: 'réplication synchrone' },
    definition: {
      en: 'Replication in which the leader acknowledges a write only after one or more followers have confirmed it.',
      fr: 'Réplication dans laquelle le leader n’acquitte une écriture qu’après sa confirmation par un ou plusieurs followers.',
    },
    example: { pattern: 'leader-follower', situation: 'waited-for-one' },
  },
  {
    id: 'semi-synchronous-replication',
    name: { en: 'semi-synchronous replication', fr: 'réplication semi-synchrone' },
    definition: {
      en: 'Replication in which the leader waits for a follower to confirm each write, but falls back to asynchronous replication after a timeout (MySQL’s meaning).',
      fr: 'Réplication dans laquelle le leader attend qu’un follower confirme chaque écriture, mais repasse en asynchrone après un timeout (au sens de MySQL).',
    },
    example: { pattern: 'leader-follower', situation: 'waited-long-enough' },
  },
  {
    id: 'replication-lag',
    name: { en: 'replication lag', fr: 'retard de réplication (replication lag)' },
    definition: {
      en: 'How far a replica is behind the leader, measured in time or in log entries.',
      fr: 'Retard d’un réplica sur le leader, mesuré en temps ou en entrées du journal.',
    },
    example: { pattern: 'leader-follower', situation: 'where-is-my-comment' },
  },
  {
    id: 'monotonic-reads',
    name: { en: 'monotonic reads', fr: 'lectures monotones (monotonic reads)' },
    definition: {
      en: 'The guarantee that a client that has read a value never reads an older one afterwards.',
      fr: 'Garantie qu’un client qui a lu une valeur n’en lit jamais une plus ancienne par la suite.',
    },
    example: { pattern: 'leader-follower', situation: 'back-in-time' },
  },
  {
    id: 'epoch',
    name: { en: 'epoch', fr: 'époque (epoch)' },
    definition: {
      en: 'A numbered period with at most one leader; the number grows with each change of leader, so that nodes can ignore an old leader.',
      fr: 'Période numérotée qui compte au plus un leader ; le numéro augmente à chaque changement de leader, ce qui permet d’ignorer un ancien leader.',
    },
    example: { pattern: 'leader-follower', situation: 'forty-three-seconds' },
  },
]
