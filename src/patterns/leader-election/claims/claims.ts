// The claims of each variant, and the assumptions under which they are guaranteed.

import { explainSecondVote, explainTwoLeaders } from '../../../pattern-parts/raft/accounts.ts'
import { oneLeaderPerTerm } from '../../../pattern-parts/raft/oneLeaderPerTerm.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { ElectionSettings } from '../parameters.ts'
import { areTimeoutsReliable, isElectionGuaranteed } from '../protocol/timing.ts'
import { explainIncompleteLeader } from './accounts/incompleteLeader.ts'
import { explainMissingLeader } from './accounts/missingLeader.ts'
import { explainSplitBrain } from './accounts/splitBrain.ts'
import { leaderCompleteness } from './completeness.ts'
import { aLeaderEmerges } from './liveness.ts'
import { oneLeader, votesSurviveRestart } from './safety.ts'

export const claims: readonly Claim<ElectionSettings>[] = [
  {
    id: 'one-leader-per-term',
    title: { en: 'Election safety', fr: 'Sûreté de l’élection' },
    kind: 'safety',
    variants: ['raft'],
    sentence: {
      en: 'At most one leader is elected in each term.',
      fr: 'Il y a au plus un leader élu par mandat.',
    },
    assumes: {
      en: 'Each node saves its term, vote and log to a disk that does not lose them. The network, the clocks and the nodes may be arbitrarily slow or irregular.',
      fr: 'Chaque nœud enregistre son mandat, son vote et son journal sur un disque qui ne les perd pas. Aucune hypothèse n’est faite sur le réseau, les horloges ou la vitesse des nœuds.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'two-leaders-one-term',
    promised: (settings) => settings.votesOnDisk,
    monitor: () => oneLeaderPerTerm,
    explain: explainTwoLeaders,
  },
  {
    id: 'votes-survive-restart',
    title: { en: 'One vote per term', fr: 'Vote unique par mandat' },
    kind: 'safety',
    variants: ['raft'],
    sentence: {
      en: 'A node never votes for two candidates in the same term, even if it crashes and restarts in between.',
      fr: 'Un nœud ne vote jamais pour deux candidats dans le même mandat, même s’il plante et redémarre entre-temps.',
    },
    assumes: {
      en: 'Each node saves its term, vote and log to a disk that does not lose them.',
      fr: 'Chaque nœud enregistre son mandat, son vote et son journal sur un disque qui ne les perd pas.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'two-leaders-one-term',
    promised: (settings) => settings.votesOnDisk,
    monitor: () => votesSurviveRestart,
    explain: explainSecondVote,
  },
  {
    id: 'leader-completeness',
    title: { en: 'Leader completeness', fr: 'Complétude du leader' },
    kind: 'safety',
    variants: ['raft'],
    sentence: {
      en: 'Once a write has been confirmed to the client, every later leader has it in its log.',
      fr: 'Une écriture confirmée au client figure dans le journal de tous les leaders suivants.',
    },
    assumes: {
      en: 'Each node saves its term, vote and log to a disk that does not lose them. It also refuses to vote for a candidate whose log is behind its own. Timing does not matter.',
      fr: 'Chaque nœud enregistre son mandat, son vote et son journal sur un disque qui ne les perd pas. Il refuse aussi de voter pour un candidat dont le journal est en retard sur le sien. Les délais n’ont pas d’importance.',
    },
    failure: {
      en: 'A node is elected although its log lacks a write that was confirmed to the client.',
      fr: 'Un nœud est élu alors qu’une écriture confirmée au client manque dans son journal.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'stale-log-wins',
    promised: (settings) => settings.votesOnDisk && settings.upToDateOnly,
    monitor: () => leaderCompleteness,
    explain: explainIncompleteLeader,
  },
  {
    id: 'one-leader',
    title: { en: 'Leader uniqueness', fr: 'Unicité du leader' },
    kind: 'safety',
    variants: ['bully', 'ring'],
    sentence: {
      en: 'There is at most one leader at a time. When the leader changes, the old and new leaders may briefly coexist, for at most one heartbeat interval plus a round trip.',
      fr: 'Il y a au plus un leader à la fois. Quand le leader change, l’ancien et le nouveau peuvent coexister brièvement. Cela dure au plus un intervalle de heartbeat, augmenté d’un aller-retour.',
    },
    assumes: {
      en: 'The network is never partitioned and loses no messages. A node that stays silent beyond a timeout has really crashed.',
      fr: 'Le réseau ne subit ni partition ni perte de messages. Un nœud qui reste muet au-delà d’un timeout a réellement planté.',
    },
    tolerates: ['crash', 'restart', 'duplicate', 'skew', 'diskLose', 'diskCorrupt', 'diskFull', 'diskSlow', 'fail'],
    counterexample: 'split-brain',
    promised: areTimeoutsReliable,
    monitor: oneLeader,
    explain: explainSplitBrain,
  },
  {
    id: 'a-leader-emerges',
    title: { en: 'Election liveness', fr: 'Vivacité de l’élection' },
    kind: 'liveness',
    sentence: {
      en: 'Once the faults have ended, the nodes agree on a stable leader within a time that depends on their timeouts.',
      fr: 'Une fois les pannes terminées, les nœuds s’accordent sur un leader stable, dans un délai qui dépend de leurs timeouts.',
    },
    assumes: {
      en: 'Heartbeats are enabled, and messages arrive well within the timeouts. Raft also needs a majority of nodes that are running and connected. Its election timeouts must vary enough to make repeated split votes very unlikely.',
      fr: 'Les heartbeats sont activés, et les messages arrivent bien avant l’expiration des timeouts. Raft exige aussi qu’une majorité de nœuds fonctionnent et communiquent. Ses timeouts d’élection doivent varier assez pour qu’un partage des voix ait très peu de chances de se répéter.',
    },
    failure: {
      en: 'The nodes have had enough time for an election, but they still have no stable leader.',
      fr: 'Les nœuds ont eu le temps de mener une élection, mais ils n’ont toujours pas de leader stable.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'split-votes',
    promised: isElectionGuaranteed,
    monitor: aLeaderEmerges,
    explain: explainMissingLeader,
  },
]
