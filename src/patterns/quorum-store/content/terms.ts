import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'quorum-store', situation })

export const terms: readonly Term[] = [
  {
    id: 'leaderless-replication',
    name: { en: 'leaderless replication', fr: 'réplication sans leader' },
    definition: {
      en: 'Replication in which any replica can accept reads and writes, so no failover is needed when one of them fails.',
      fr: 'Réplication dans laquelle tout réplica accepte les lectures et les écritures, si bien qu’une panne ne nécessite aucun basculement.',
    },
    example: example('quorums-and-a-crash'),
  },
  {
    id: 'write-quorum',
    name: { en: 'write quorum', fr: 'quorum d’écriture' },
    definition: {
      en: 'The W replicas that must acknowledge a write before it succeeds.',
      fr: 'Les W réplicas qui doivent acquitter une écriture pour qu’elle réussisse.',
    },
    example: example('quorums-meet'),
  },
  {
    id: 'read-quorum',
    name: { en: 'read quorum', fr: 'quorum de lecture' },
    definition: {
      en: 'The R replicas that must respond to a read, which then returns the newest of their versions.',
      fr: 'Les R réplicas qui doivent répondre à une lecture, laquelle renvoie la plus récente de leurs versions.',
    },
    example: example('quorums-meet'),
  },
  {
    id: 'strict-quorum',
    name: { en: 'strict quorum', fr: 'quorum strict' },
    definition: {
      en: 'A quorum that counts only the N replicas assigned to the key.',
      fr: 'Quorum dans lequel seuls comptent les N réplicas attribués à la clé.',
    },
    example: example('a-node-is-away'),
  },
  {
    id: 'sloppy-quorum',
    name: { en: 'sloppy quorum', fr: 'sloppy quorum (quorum relâché)' },
    forms: ['quorum relâché'],
    definition: {
      en: 'A quorum in which other nodes may stand in for unreachable replicas, which keeps writes available but allows stale reads.',
      fr: 'Quorum dans lequel d’autres nœuds peuvent remplacer les réplicas injoignables : les écritures restent possibles, mais une lecture peut être obsolète.',
    },
    example: example('stands-in'),
  },
  {
    id: 'hint',
    name: { en: 'hint', fr: 'hint (écriture en attente de remise)' },
    definition: {
      en: 'A copy of a write that one node saves on behalf of an unreachable replica.',
      fr: 'Copie d’une écriture qu’un nœud conserve pour le compte d’un réplica injoignable.',
    },
    example: example('a-node-is-away'),
  },
  {
    id: 'hinted-handoff',
    name: { en: 'hinted handoff', fr: 'hinted handoff (remise différée des écritures)' },
    forms: ['transfert de responsabilité'],
    definition: {
      en: 'A mechanism in which another node saves the writes that a replica misses, and delivers them when the replica is reachable again.',
      fr: 'Mécanisme qui conserve sur un autre nœud les écritures manquées par un réplica, puis les lui remet quand il redevient joignable.',
    },
    example: example('a-node-is-away'),
  },
  {
    id: 'hint-window',
    name: { en: 'hint window', fr: 'fenêtre de création des hints' },
    definition: {
      en: 'The period after a replica goes down during which other nodes save hints for it.',
      fr: 'Période, à partir de la panne d’un réplica, pendant laquelle les autres nœuds créent des hints pour lui.',
    },
    example: example('window-exceeded'),
  },
  {
    id: 'read-repair',
    name: { en: 'read repair', fr: 'read repair (réparation à la lecture)' },
    forms: ['réparation à la lecture'],
    definition: {
      en: 'Sending the newest version of a key to the replicas that returned a stale version during a read.',
      fr: 'Envoi de la version la plus récente d’une clé aux réplicas qui ont renvoyé une version obsolète lors d’une lecture.',
    },
    example: example('read-repair'),
  },
  {
    id: 'preference-list',
    name: { en: 'preference list', fr: 'liste de préférence' },
    definition: {
      en: 'The nodes responsible for a key, in the order in which they follow that key on the hash ring.',
      fr: 'Les nœuds responsables d’une clé, dans l’ordre où ils la suivent sur l’anneau de hachage.',
    },
    example: example('fifty'),
  },
  {
    id: 'merkle-tree',
    name: { en: 'Merkle tree', fr: 'arbre de Merkle' },
    definition: {
      en: 'A tree of hashes in which each parent summarizes its children, so that two replicas can find their differences without exchanging all their data.',
      fr: 'Arbre d’empreintes où chaque parent résume ses enfants, ce qui permet à deux réplicas de localiser leurs différences sans échanger toutes leurs données.',
    },
    example: example('anti-entropy'),
  },
]
