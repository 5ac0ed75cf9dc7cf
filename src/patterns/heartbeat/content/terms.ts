import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'failure-detector',
    name: { en: 'failure detector', fr: 'détecteur de pannes' },
    forms: ['détecteur de défaillances'],
    definition: {
      en: 'The component that decides, from the messages that it receives, which nodes have probably failed.',
      fr: 'Composant qui détermine, d’après les messages qu’il reçoit, quels nœuds sont probablement en panne.',
    },
    example: { pattern: 'heartbeat', situation: 'one-dies' },
  },
  {
    id: 'detection-time',
    name: { en: 'detection time', fr: 'temps de détection' },
    definition: {
      en: 'The time between a failure and the moment when the failure detector reports it.',
      fr: 'Temps écoulé entre une panne et le moment où le détecteur la signale.',
    },
    example: { pattern: 'heartbeat', situation: 'one-dies' },
  },
  {
    id: 'completeness',
    name: { en: 'completeness', fr: 'complétude' },
    definition: {
      en: 'The property that a failure detector eventually reports every node that has failed.',
      fr: 'Propriété d’un détecteur de pannes qui finit par signaler tout nœud en panne.',
    },
    example: { pattern: 'heartbeat', situation: 'beats-but-does-nothing' },
  },
  {
    id: 'accuracy',
    name: { en: 'accuracy', fr: 'exactitude (accuracy)' },
    definition: {
      en: 'The property that a failure detector never reports a healthy node as failed.',
      fr: 'Propriété d’un détecteur de pannes qui ne signale jamais un nœud sain comme étant en panne.',
    },
    example: { pattern: 'heartbeat', situation: 'slow-line' },
  },
  {
    id: 'phi-accrual',
    name: { en: 'phi accrual', fr: 'phi accrual' },
    definition: {
      en: 'A failure detector that learns the timing of each node’s heartbeats, and reports a node once its silence becomes too improbable.',
      fr: 'Détecteur de pannes qui apprend le rythme des heartbeats de chaque nœud, et signale un nœud dès que son silence devient trop improbable.',
    },
    example: { pattern: 'heartbeat', situation: 'learned-rhythm' },
  },
  {
    id: 'swim',
    name: { en: 'SWIM', fr: 'SWIM' },
    definition: {
      en: 'A protocol in which nodes ping each other to detect failures, and ask other nodes to confirm before they suspect one.',
      fr: 'Protocole dans lequel les nœuds détectent les pannes en s’envoyant des pings, et demandent confirmation à d’autres nœuds avant d’en suspecter un.',
    },
    example: { pattern: 'heartbeat', situation: 'one-bad-line' },
  },
  {
    id: 'indirect-probe',
    name: { en: 'indirect probe (ping-req)', fr: 'sondage indirect (ping-req)' },
    definition: {
      en: 'A ping that one node sends on behalf of another, whose own ping got no response.',
      fr: 'Ping qu’un nœud envoie pour le compte d’un autre, dont le propre ping est resté sans réponse.',
    },
    example: { pattern: 'heartbeat', situation: 'one-bad-line' },
  },
  {
    id: 'suspicion',
    name: { en: 'suspicion (SWIM)', fr: 'suspicion (SWIM)' },
    definition: {
      en: 'A grace period in which an unresponsive node can still prove that it is alive before it is declared dead.',
      fr: 'Délai de grâce pendant lequel un nœud qui ne répond pas peut encore prouver qu’il est vivant, avant d’être déclaré mort.',
    },
    example: { pattern: 'heartbeat', situation: 'nobody-else-asks' },
  },
  {
    id: 'perfect-failure-detector',
    name: { en: 'perfect failure detector', fr: 'détecteur de pannes parfait' },
    forms: ['détecteur parfait'],
    definition: {
      en: 'A failure detector that eventually suspects every crashed node, and never suspects a node before it crashes.',
      fr: 'Détecteur de pannes qui finit par suspecter tout nœud en panne, et ne suspecte jamais un nœud avant sa panne.',
    },
    example: { pattern: 'heartbeat', section: 'perfect-and-eventually-perfect-detectors' },
  },
  {
    id: 'eventually-perfect-failure-detector',
    name: { en: 'eventually perfect failure detector', fr: 'détecteur de pannes ultimement parfait' },
    forms: ['détecteur ultimement parfait', 'détecteur inéluctablement parfait', 'détecteur finalement parfait'],
    definition: {
      en: 'A failure detector that eventually suspects every crashed node and, from some unknown moment on, no healthy one.',
      fr: 'Détecteur de pannes qui finit par suspecter tout nœud en panne et, à partir d’un instant inconnu, ne suspecte plus aucun nœud sain.',
    },
    example: { pattern: 'heartbeat', section: 'perfect-and-eventually-perfect-detectors' },
  },
]
