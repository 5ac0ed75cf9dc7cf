// The roles: each one’s machine, and the titles of its states, fields and messages.

import { defineRole, operatorOnly, type Role } from '../../../pattern-api/role.ts'
import { merge } from '../../../sim/merge.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { brokerMachine } from '../protocol/broker/broker.ts'
import { brokerFields } from '../protocol/broker/fields.ts'
import { consumerFields, consumerMachine } from '../protocol/consumer/consumer.ts'
import { databaseFields, databaseMachine } from '../protocol/consumer/database.ts'
import { controllerMachine } from '../protocol/controller/controller.ts'
import { clusterFields, groupFields } from '../protocol/controller/fields.ts'
import { producerFields, producerMachine } from '../protocol/producer/producer.ts'
import { GROUP_NAMES, groupInstances } from './groupChart.ts'
import { groupName } from './names.ts'

const PARTITIONS_MAX = 24

/** Fields that exist once for each partition. */
function perPartition(): Record<string, LocalizedText> {
  const titles: Record<string, LocalizedText> = {}
  for (let partition = 0; partition < PARTITIONS_MAX; partition++) {
    titles[`log${partition}`] = { en: `Partition ${partition}: log`, fr: `Partition ${partition} : journal` }
    titles[`role${partition}`] = { en: `Partition ${partition}: role`, fr: `Partition ${partition} : rôle` }
    titles[`part${partition}`] = {
      en: `Partition ${partition}: leader and ISR`,
      fr: `Partition ${partition} : leader et ISR`,
    }
    for (const group of ['g1', 'g2', 'g3'])
      titles[`${group}.${partition}`] = {
        en: `${groupName(group).en}: offset in partition ${partition}`,
        fr: `${groupName(group).fr} : offset dans la partition ${partition}`,
      }
  }
  return titles
}

/** The states in which a consumer has an assignment, even an empty one. */
const MEMBER = ['member.fetching', 'member.committing', 'member.processing', 'member.saving']

const producer = defineRole({
  title: { en: 'Producer', fr: 'Producteur' },
  kind: 'app',
  machine: producerMachine,
  client: true,
  show: producerFields.show,
  states: {
    idle: { title: { en: 'idle', fr: 'au repos' }, tone: 'neutral' },
    sending: { title: { en: 'sending', fr: 'envoie' }, tone: 'calm' },
  },
  arrows: () => ({
    'idle -> sending': { en: 'has a record to send', fr: 'a un message à envoyer' },
    'sending -> idle': { en: 'no record is pending', fr: 'plus aucun message en attente' },
  }),
  fields: {
    held: { en: 'Records waiting for a retry', fr: 'Messages en attente d’un renvoi' },
    failed: { en: 'Failed records', fr: 'Messages en échec' },
    ...perPartition(),
  },
  labels: [{ field: 'held', title: { en: 'retrying', fr: 'à renvoyer' }, states: ['sending'] }],
  messages: {
    PRODUCE: {
      title: {
        en: 'The producer sends a batch of records to the leader of a partition.',
        fr: 'Le producteur envoie un lot de messages au leader d’une partition.',
      },
      tone: 'request',
    },
    METADATA: {
      title: {
        en: 'A client asks which broker leads each partition.',
        fr: 'Un client demande quel broker est le leader de chaque partition.',
      },
      tone: 'request',
    },
  },
})

const broker = defineRole({
  title: { en: 'Broker', fr: 'Broker' },
  kind: 'broker',
  machine: brokerMachine,
  usesDisk: true,
  losesDisk: true,
  clock: 'timeOfDay',
  show: brokerFields.show,
  states: {
    booting: { title: { en: 'starting', fr: 'démarre' }, tone: 'neutral' },
    registering: { title: { en: 'registering', fr: 's’enregistre' }, tone: 'waiting' },
    serving: { title: { en: 'serving', fr: 'en service' }, tone: 'calm' },
  },
  arrows: () => ({
    'booting -> serving': { en: 'first start', fr: 'premier démarrage' },
    'booting -> registering': { en: 'restart', fr: 'redémarrage' },
    'registering -> serving': {
      en: 'the controller sends leaders and ISRs',
      fr: 'le contrôleur envoie les leaders et les ISR',
    },
  }),
  fields: { ...perPartition() },
  messages: {
    PRODUCE_ACK: {
      title: {
        en: 'The leader acknowledges a batch and gives its offset, or rejects it.',
        fr: 'Le leader acquitte un lot en indiquant son offset, ou le rejette.',
      },
      tone: 'answer',
    },
    FETCH: {
      title: {
        en: 'A consumer or a follower requests the records from a given offset onwards.',
        fr: 'Un consommateur ou un follower demande les messages à partir d’un offset donné.',
      },
      tone: 'probe',
    },
    FETCH_RESPONSE: {
      title: {
        en: 'The leader returns records and its high watermark.',
        fr: 'Le leader renvoie des messages et son high watermark.',
      },
      tone: 'answer',
    },
    METADATA_RESPONSE: {
      title: {
        en: 'A broker lists the leader of each partition.',
        fr: 'Un broker indique le leader de chaque partition.',
      },
      tone: 'news',
    },
    ALTER_PARTITION: {
      title: {
        en: 'A leader asks the controller to change the set of in-sync replicas.',
        fr: 'Un leader demande au contrôleur de modifier la liste des réplicas synchronisés.',
      },
      tone: 'vote',
    },
    HEARTBEAT: {
      title: {
        en: 'A broker or a consumer tells the controller that it is alive.',
        fr: 'Un broker ou un consommateur signale au contrôleur qu’il est en vie.',
      },
      tone: 'probe',
    },
  },
})

const controller = defineRole({
  title: { en: 'Controller', fr: 'Contrôleur' },
  kind: 'coordinator',
  machine: controllerMachine,
  instances: groupInstances,
  usesDisk: true,
  actions: { electPreferred: { en: 'Elect preferred leaders', fr: 'Élire les leaders préférés' } },
  show: (context) => merge(clusterFields.show(context), groupFields.show(context)),
  states: { active: { title: { en: 'active', fr: 'actif' }, tone: 'calm' } },
  fields: {
    brokers: { en: 'Live brokers', fr: 'Brokers en service' },
    ...GROUP_NAMES,
    ...perPartition(),
  },
  messages: {
    LEADER_AND_ISR: {
      title: {
        en: 'The controller announces each partition’s leader and in-sync replicas.',
        fr: 'Le contrôleur annonce le leader et les réplicas synchronisés de chaque partition.',
      },
      tone: 'command',
    },
    HEARTBEAT_RESPONSE: {
      title: {
        en: 'The controller confirms a consumer’s membership, or tells it to rejoin its group.',
        fr: 'Le contrôleur confirme au consommateur qu’il est membre du groupe, ou lui demande de le rejoindre de nouveau.',
      },
      tone: 'news',
    },
    ASSIGNMENT: {
      title: {
        en: 'The controller gives a consumer its partitions and their committed offsets.',
        fr: 'Le contrôleur transmet à un consommateur ses partitions et leurs offsets validés.',
      },
      tone: 'command',
    },
    OFFSET_COMMIT_RESPONSE: {
      title: {
        en: 'The controller accepts or rejects an offset commit.',
        fr: 'Le contrôleur accepte ou rejette un commit d’offset.',
      },
      tone: 'answer',
    },
  },
})

const consumer = defineRole({
  title: { en: 'Consumer', fr: 'Consommateur' },
  kind: 'worker',
  work: 'light',
  machine: consumerMachine,
  possible: ({ commit }, _, lines) => ({
    ...operatorOnly(lines, 'leave', 'join'),
    mustCommitFirst: commit === 'before',
    canProcess: commit !== 'before',
  }),
  actions: {
    leave: { en: 'Leave the group', fr: 'Quitter le groupe' },
    join: { en: 'Join the group', fr: 'Rejoindre le groupe' },
  },
  show: consumerFields.show,
  states: {
    joining: { title: { en: 'joining its group', fr: 'rejoint son groupe' }, tone: 'trying' },
    member: { title: { en: 'in its group', fr: 'dans son groupe' }, tone: 'neutral' },
    'member.fetching': { title: { en: 'waiting for records', fr: 'attend des messages' }, tone: 'calm' },
    'member.committing': { title: { en: 'committing', fr: 'valide son offset' }, tone: 'waiting' },
    'member.processing': { title: { en: 'processing', fr: 'traite' }, tone: 'good' },
    'member.saving': { title: { en: 'writing', fr: 'écrit en base' }, tone: 'waiting' },
    away: { title: { en: 'out of its group', fr: 'hors du groupe' }, tone: 'neutral' },
  },
  arrows: () => ({
    'joining -> member': { en: 'is assigned its partitions', fr: 'reçoit ses partitions' },
    'joining -> away': { en: 'is told to leave', fr: 'part sur demande' },
    'member -> away': { en: 'is told to leave', fr: 'part sur demande' },
    'away -> joining': { en: 'is told to join', fr: 'revient sur demande' },
    'member.fetching -> joining': {
      en: 'learns of a rebalance, or its eviction',
      fr: 'apprend un rebalance, ou son exclusion',
    },
    'member.fetching -> member.processing': { en: 'has a batch', fr: 'a reçu un lot' },
    'member.fetching -> member.committing': { en: 'has a batch', fr: 'a reçu un lot' },
    'member.committing -> member.fetching': { en: 'the commit is rejected', fr: 'le commit est rejeté' },
    'member.committing -> member.processing': { en: 'the offset is committed', fr: 'l’offset est validé' },
    'member.processing -> member.saving': { en: 'the batch is processed', fr: 'le lot est traité' },
    'member.saving -> member.fetching': { en: 'the database acknowledges', fr: 'la base acquitte' },
  }),
  fields: {
    group: { en: 'Group', fr: 'Groupe' },
    generation: { en: 'Generation', fr: 'Génération' },
    assigned: { en: 'Assigned partitions', fr: 'Partitions attribuées' },
    at: { en: 'Next offset, by partition', fr: 'Prochain offset, par partition' },
    ...perPartition(),
  },
  labels: [
    {
      field: 'assigned',
      title: { en: 'partitions', fr: 'partitions' },
      one: { en: 'partition', fr: 'partition' },
      none: { en: 'no partition', fr: 'aucune partition' },
      states: MEMBER,
    },
  ],
  messages: {
    JOIN_GROUP: {
      title: {
        en: 'A consumer asks to join its group and to be assigned partitions.',
        fr: 'Un consommateur demande à rejoindre son groupe et à recevoir des partitions.',
      },
      tone: 'vote',
    },
    LEAVE_GROUP: {
      title: { en: 'A consumer leaves its group.', fr: 'Un consommateur quitte son groupe.' },
      tone: 'vote',
    },
    OFFSET_COMMIT: {
      title: {
        en: 'A consumer saves the offset at which its group should resume.',
        fr: 'Un consommateur enregistre l’offset auquel son groupe devra reprendre.',
      },
      tone: 'news',
    },
    WRITE: {
      title: {
        en: 'A consumer writes a processed batch to the database.',
        fr: 'Un consommateur écrit dans la base un lot qu’il a traité.',
      },
      tone: 'request',
    },
  },
})

const database = defineRole({
  title: { en: 'Database', fr: 'Base de données' },
  kind: 'database',
  machine: databaseMachine,
  usesDisk: true,
  clock: 'none',
  answersErrors: true,
  show: databaseFields.show,
  states: { serving: { title: { en: 'serving', fr: 'en service' }, tone: 'calm' } },
  fields: { g1: { en: 'Group A', fr: 'Groupe A' }, g2: { en: 'Group B', fr: 'Groupe B' }, ...perPartition() },
  messages: {
    WRITE_ACK: {
      title: { en: 'The database confirms or rejects a write.', fr: 'La base confirme ou rejette une écriture.' },
      tone: 'answer',
    },
  },
})

export const roles: Readonly<Record<string, Role>> = { producer, broker, controller, consumer, database }
