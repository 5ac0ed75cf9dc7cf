import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'consensus',
    name: { en: 'consensus', fr: 'consensus' },
    definition: {
      en: 'The problem of getting several nodes to agree on a value, or on a sequence of values, despite crashes and lost messages.',
      fr: 'Problème qui consiste à mettre plusieurs nœuds d’accord sur une valeur, ou sur une suite de valeurs, malgré les pannes et les messages perdus.',
    },
    example: { pattern: 'consensus', situation: 'goes-on' },
  },
  {
    id: 'raft-log',
    name: { en: 'log (Raft)', fr: 'journal (Raft)' },
    definition: {
      en: 'A server’s numbered list of entries, each of which holds a command and the term in which a leader created it.',
      fr: 'Liste numérotée des entrées d’un serveur, dont chacune contient une commande et le mandat au cours duquel un leader l’a créée.',
    },
    example: { pattern: 'consensus', situation: 'goes-on' },
  },
  {
    id: 'replicated-state-machine',
    name: { en: 'replicated state machine', fr: 'machine à états répliquée' },
    forms: ['state machine', 'machine à états'],
    definition: {
      en: 'A deterministic program, such as a key-value store, whose copies on several servers stay identical because they apply the same commands in the same order.',
      fr: 'Programme déterministe, par exemple une base clé-valeur, dont les copies sur plusieurs serveurs restent identiques parce qu’elles appliquent les mêmes commandes dans le même ordre.',
    },
    example: { pattern: 'consensus', situation: 'goes-on' },
  },
  {
    id: 'log-replication',
    name: { en: 'log replication', fr: 'réplication du journal' },
    definition: {
      en: 'The process by which a Raft leader copies its log entries to the followers, and replaces any entries of theirs that conflict.',
      fr: 'Mécanisme par lequel un leader Raft copie les entrées de son journal sur les followers, et remplace chez eux toute entrée en conflit avec les siennes.',
    },
    example: { pattern: 'consensus', situation: 'figure-7' },
  },
  {
    id: 'append-entries',
    name: { en: 'AppendEntries', fr: 'AppendEntries' },
    definition: {
      en: 'The message with which a Raft leader sends log entries and its commit index to a follower; without entries, it serves as a heartbeat.',
      fr: 'Message par lequel un leader Raft envoie à un follower des entrées de journal et son commit index ; sans entrée, il sert de heartbeat.',
    },
    example: { pattern: 'consensus', situation: 'goes-on' },
  },
  {
    id: 'committed-entry',
    name: { en: 'committed entry', fr: 'entrée validée' },
    forms: ['committed', 'validée'],
    definition: {
      en: 'A log entry that every future leader is guaranteed to have, and that servers can therefore safely apply.',
      fr: 'Entrée de journal que tout futur leader possédera à coup sûr, et que les serveurs peuvent donc appliquer sans risque.',
    },
    example: { pattern: 'consensus', situation: 'cut-off' },
  },
  {
    id: 'commit-index',
    name: { en: 'commit index', fr: 'commit index' },
    definition: {
      en: 'The index of the last log entry that a server knows to be committed.',
      fr: 'Index de la dernière entrée de journal dont un serveur sait qu’elle est validée.',
    },
    example: { pattern: 'consensus', situation: 'goes-on' },
  },
  {
    id: 'election-restriction',
    name: { en: 'election restriction', fr: 'restriction d’élection' },
    definition: {
      en: 'The rule that a server refuses its vote if the candidate’s log ends in an earlier term than its own, or ends in the same term but is shorter.',
      fr: 'Règle selon laquelle un serveur refuse sa voix à un candidat dont le journal est moins à jour que le sien, en comparant le mandat de la dernière entrée, puis la longueur.',
    },
    example: { pattern: 'consensus', situation: 'figure-8-e' },
  },
  {
    id: 'raft-commit-rule',
    name: { en: 'commit rule (Raft)', fr: 'règle de validation (Raft)' },
    definition: {
      en: 'The rule that an entry stored on a majority is committed only if it is from the current term, or if a later entry is committed.',
      fr: 'Règle selon laquelle une majorité de copies ne suffit à valider une entrée que si celle-ci date du mandat en cours ; les entrées plus anciennes sont validées avec elle.',
    },
    example: { pattern: 'consensus', situation: 'counting-copies' },
  },
  {
    id: 'no-op-entry',
    name: { en: 'no-op entry', fr: 'entrée no-op (entrée vide)' },
    definition: {
      en: 'An empty entry that a new leader appends so that it can commit the entries from earlier terms without waiting for a request.',
      fr: 'Entrée vide qu’un nouveau leader ajoute pour pouvoir valider les entrées des mandats précédents sans attendre une requête.',
    },
    example: { pattern: 'consensus', situation: 'goes-on' },
  },
  {
    id: 'raft-log-compaction',
    name: { en: 'log compaction (Raft)', fr: 'compaction du journal (Raft)' },
    forms: ['snapshot'],
    definition: {
      en: 'Saving a snapshot, which is a copy of the state machine, so that the log entries that led to that state can be discarded.',
      fr: 'Enregistrement d’un snapshot, c’est-à-dire d’une copie de la machine à états, qui permet de supprimer les entrées de journal ayant conduit à cet état.',
    },
    example: { pattern: 'consensus', situation: 'far-behind' },
  },
  {
    id: 'raft-client-session',
    name: { en: 'client session (Raft)', fr: 'session client (Raft)' },
    definition: {
      en: 'A record of a client’s numbered requests and their responses, which lets the state machine apply a retried request only once.',
      fr: 'Relevé des requêtes numérotées d’un client et de leurs réponses, grâce auquel la machine à états n’applique qu’une fois une requête renvoyée.',
    },
    example: { pattern: 'consensus', situation: 'done-twice' },
  },
  {
    id: 'read-index',
    name: { en: 'ReadIndex', fr: 'ReadIndex' },
    definition: {
      en: 'A way to serve linearizable reads without a log entry: the leader notes its commit index, confirms its leadership with a majority, and reads once it has applied that index.',
      fr: 'Méthode de lecture linéarisable sans entrée de journal : le leader note son commit index, vérifie auprès d’une majorité qu’il est toujours leader, puis lit dès qu’il a appliqué cet index.',
    },
    example: { pattern: 'consensus', situation: 'stale-read' },
  },
  {
    id: 'membership-change',
    name: { en: 'membership change', fr: 'changement de configuration (membership change)' },
    forms: ['configuration'],
    definition: {
      en: 'Adding a server to, or removing one from, the configuration, which is the list of a cluster’s voting members.',
      fr: 'Ajout ou retrait d’un serveur dans la configuration, c’est-à-dire dans la liste des membres votants d’un cluster.',
    },
    example: { pattern: 'consensus', situation: 'one-comes-one-goes' },
  },
]
