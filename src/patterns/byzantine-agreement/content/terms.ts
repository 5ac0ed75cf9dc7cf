import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'byzantine-agreement'

export const terms: readonly Term[] = [
  {
    id: 'byzantine-fault',
    name: { en: 'Byzantine fault', fr: 'panne byzantine' },
    forms: ['Byzantine failure', 'arbitrary failure', 'faute byzantine', 'panne arbitraire'],
    definition: {
      en: 'A fault in which a node may do anything, including sending false or conflicting messages, instead of merely stopping.',
      fr: 'Panne dans laquelle un nœud peut faire n’importe quoi, y compris envoyer des messages faux ou contradictoires, au lieu de simplement s’arrêter.',
    },
    example: { pattern, situation: 'lying-lieutenant' },
  },
  {
    id: 'equivocation',
    name: { en: 'equivocation', fr: 'double discours (equivocation)' },
    definition: {
      en: 'Sending conflicting messages to different nodes, where the protocol requires the same message for all.',
      fr: 'Envoi de messages contradictoires à des nœuds différents, là où le protocole exige le même message pour tous.',
    },
    example: { pattern, situation: 'no-relay' },
  },
  {
    id: 'oral-message',
    name: { en: 'oral message', fr: 'message oral' },
    forms: ['messages oraux'],
    definition: {
      en: 'An unsigned message, whose receiver knows who sent it but cannot prove to anyone else what it said.',
      fr: 'Message non signé, dont le destinataire connaît l’expéditeur sans pouvoir prouver son contenu à un tiers.',
    },
    example: { pattern, situation: 'three-generals' },
  },
  {
    id: 'pbft',
    name: {
      en: 'PBFT (Practical Byzantine Fault Tolerance)',
      fr: 'PBFT (Practical Byzantine Fault Tolerance, tolérance aux pannes byzantines)',
    },
    definition: {
      en: 'A replication protocol in which 3f + 1 replicas stay consistent, whatever the network delays, as long as at most f of them are faulty.',
      fr: 'Protocole de réplication dans lequel 3f + 1 réplicas restent cohérents, quels que soient les délais du réseau, tant que f d’entre eux au plus sont défaillants.',
    },
    example: { pattern, situation: 'pbft-liar' },
  },
  {
    id: 'byzantine-quorum',
    name: { en: 'Byzantine quorum', fr: 'quorum byzantin' },
    definition: {
      en: 'A group of 2f + 1 nodes out of 3f + 1, large enough that any two such groups share a correct node.',
      fr: 'Groupe de 2f + 1 nœuds sur 3f + 1, assez grand pour que deux de ces groupes aient toujours un nœud correct en commun.',
    },
    example: { pattern, situation: 'majority-quorum' },
  },
  {
    id: 'view-change',
    name: { en: 'view change', fr: 'changement de vue (view change)' },
    definition: {
      en: 'In PBFT, the procedure by which the replicas replace a primary that makes no progress, without undoing any decision.',
      fr: 'Dans PBFT, procédure par laquelle les réplicas remplacent un primaire qui ne progresse plus, sans revenir sur aucune décision.',
    },
    example: { pattern, situation: 'pbft-blocked' },
  },
]
