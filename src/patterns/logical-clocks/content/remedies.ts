// The changes of settings that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { ClockSettings } from '../parameters.ts'

export const remedies: readonly Remedy<ClockSettings>[] = [
  {
    id: 'merge',
    title: { en: 'Merge the timestamps that arrive', fr: 'Fusionner les estampilles reçues' },
    cost: {
      en: 'Every message must carry its sender’s clock.',
      fr: 'Chaque message doit transporter l’horloge de son émetteur.',
    },
    parameters: { mergeOnReceive: true },
  },
  {
    id: 'lamport',
    title: { en: 'Use Lamport clocks', fr: 'Utiliser des horloges de Lamport' },
    cost: { en: 'A timestamp no longer tells the time of day.', fr: 'Une estampille n’indique plus l’heure.' },
    variant: 'lamport',
  },
  {
    id: 'vector',
    title: { en: 'Use vector clocks', fr: 'Utiliser des horloges vectorielles' },
    cost: { en: 'Each timestamp needs one counter per node.', fr: 'Chaque estampille demande un compteur par nœud.' },
    variant: 'vector',
  },
  {
    id: 'holdBack',
    title: { en: 'Hold messages back until their turn', fr: 'Retenir chaque message jusqu’à son tour' },
    cost: {
      en: 'A late message delays all those that must follow it.',
      fr: 'Un message en retard retarde tous ceux qui doivent le suivre.',
    },
    parameters: { holdBack: true },
  },
  {
    id: 'causal',
    title: { en: 'Use causal broadcast', fr: 'Utiliser la diffusion causale' },
    cost: {
      en: 'Nodes may deliver concurrent messages in different orders.',
      fr: 'Les nœuds peuvent livrer des messages concurrents dans des ordres différents.',
    },
    variant: 'causalBroadcast',
  },
  {
    id: 'totalOrder',
    title: { en: 'Use total order broadcast', fr: 'Utiliser la diffusion totalement ordonnée' },
    cost: {
      en: 'Each delivery waits for an acknowledgement from every node, so one crash stops the group.',
      fr: 'Chaque livraison attend l’acquittement de tous les nœuds : un seul crash bloque donc le groupe.',
    },
    variant: 'totalOrderBroadcast',
  },
]
