import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'two-phase-commit',
    name: { en: 'two-phase commit (2PC)', fr: 'validation en deux phases (2PC)' },
    forms: ['2PC'],
    definition: {
      en: 'A protocol in which a coordinator collects a vote from every participant, and commits the transaction only if all of them vote yes.',
      fr: 'Protocole dans lequel un coordinateur recueille le vote de chaque participant, et ne valide la transaction que si tous votent oui.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-commit' },
  },
  {
    id: 'atomic-commit',
    name: { en: 'atomic commit', fr: 'validation atomique (atomic commit)' },
    definition: {
      en: 'The guarantee that either all the nodes in a transaction commit it, or all of them abort it.',
      fr: 'Garantie que les nœuds d’une transaction la valident tous, ou l’annulent tous.',
    },
    example: { pattern: 'two-phase-commit', situation: 'three-endings' },
  },
  {
    id: 'participant',
    name: { en: 'participant (2PC)', fr: 'participant (2PC)' },
    definition: {
      en: 'A node that holds part of the data of a distributed transaction, and votes on whether it can commit.',
      fr: 'Nœud qui détient une partie des données d’une transaction distribuée, et qui vote pour ou contre sa validation.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-commit' },
  },
  {
    id: 'transaction-commit',
    name: { en: 'commit (transaction)', fr: 'commit (validation d’une transaction)' },
    definition: {
      en: 'Making the changes of a transaction permanent.',
      fr: 'Opération qui rend définitives les modifications d’une transaction.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-commit' },
  },
  {
    id: 'transaction-abort',
    name: { en: 'abort (transaction)', fr: 'abort (annulation d’une transaction)' },
    definition: {
      en: 'Discarding the changes of a transaction, which is also called a rollback.',
      fr: 'Opération qui abandonne les modifications d’une transaction, aussi appelée rollback.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-abort' },
  },
  {
    id: 'prepare-phase',
    name: { en: 'prepare phase', fr: 'phase de préparation' },
    definition: {
      en: 'The first phase of two-phase commit, in which each participant votes on whether it can commit.',
      fr: 'Première phase du 2PC, pendant laquelle chaque participant indique par un vote s’il peut valider.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-commit' },
  },
  {
    id: 'commit-phase',
    name: { en: 'commit phase', fr: 'phase de validation' },
    definition: {
      en: 'The second phase of two-phase commit, in which the coordinator announces its decision and the participants apply it.',
      fr: 'Seconde phase du 2PC, pendant laquelle le coordinateur annonce sa décision et les participants l’appliquent.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-commit' },
  },
  {
    id: 'commit-point',
    name: { en: 'commit point', fr: 'point de validation (commit point)' },
    definition: {
      en: 'The moment at which the decision to commit reaches the coordinator’s disk, after which the transaction can no longer abort.',
      fr: 'Instant où la décision de valider est écrite sur le disque du coordinateur, et après lequel la transaction ne peut plus être annulée.',
    },
    example: { pattern: 'two-phase-commit', situation: 'log-remembers' },
  },
  {
    id: 'in-doubt',
    name: { en: 'in doubt', fr: 'incertitude (in doubt)' },
    forms: ['incertain', 'incertaine'],
    definition: {
      en: 'The state of a participant that has voted yes but does not know the decision, and so can neither commit nor abort.',
      fr: 'État d’un participant qui a voté oui mais ignore la décision, et qui ne peut donc ni valider ni annuler.',
    },
    example: { pattern: 'two-phase-commit', situation: 'blocked-for-good' },
  },
  {
    id: 'blocking-protocol',
    name: { en: 'blocking protocol', fr: 'protocole bloquant' },
    definition: {
      en: 'A protocol in which the failure of one node can force healthy nodes to wait until it recovers.',
      fr: 'Protocole dans lequel la panne d’un nœud peut obliger des nœuds sains à attendre son retour.',
    },
    example: { pattern: 'two-phase-commit', situation: 'blocked-for-good' },
  },
  {
    id: 'cooperative-termination',
    name: { en: 'cooperative termination', fr: 'terminaison coopérative' },
    definition: {
      en: 'An extension of two-phase commit in which a participant that is in doubt asks the other participants for the decision.',
      fr: 'Extension du 2PC dans laquelle un participant dans l’incertitude demande la décision aux autres participants.',
    },
    example: { pattern: 'two-phase-commit', situation: 'another-knows' },
  },
  {
    id: 'presumed-abort',
    name: { en: 'presumed abort', fr: 'présomption d’annulation (presumed abort)' },
    definition: {
      en: 'A variant of two-phase commit that treats any unknown transaction as aborted, so that aborts need not be forced to disk or acknowledged.',
      fr: 'Variante du 2PC qui considère toute transaction inconnue comme annulée, ce qui dispense de forcer les annulations sur disque et de les acquitter.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-abort-presumed' },
  },
]
