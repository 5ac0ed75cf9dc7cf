// Raft's guarantees: the five properties of the paper's figure 3, and linearizability and availability for its clients.

import { explainTwoLeaders } from '../../../pattern-parts/raft/accounts.ts'
import { oneLeaderPerTerm } from '../../../pattern-parts/raft/oneLeaderPerTerm.ts'
import { DEFAULT_KEY } from '../../../pattern-parts/raft/stateMachine.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { AccessOf } from '../../../sim/history/calls.ts'
import { linearizabilityMonitor } from '../../../sim/history/linearizable.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { ConsensusSettings } from '../parameters.ts'
import type { ConsensusTrace } from '../protocol/trace.ts'
import { explainNonLinearizable, explainUnservedRequest } from './accounts/clients.ts'
import {
  explainDivergentStates,
  explainIncompleteLeader,
  explainMismatch,
  explainShortenedLog,
} from './accounts/logs.ts'
import type { ConsensusViolation } from './accounts/sightings.ts'
import { changesMembers, isAvailabilityGuaranteed, requestsSucceed } from './liveness.ts'
import { leaderAppendOnly, leaderCompleteness, logMatching, stateMachineSafety } from './safety.ts'

const DISKS = {
  en: 'Servers never lose data that they have synced to disk. Message delays and clocks do not matter.',
  fr: 'Les serveurs ne perdent jamais les données qu’ils ont synchronisées sur disque. Les délais du réseau et les horloges n’ont pas d’importance.',
}

const OVERLAPPING_MAJORITIES = {
  en: `${DISKS.en} If the membership changes, each leader starts its term with a no-op entry.`,
  fr: `${DISKS.fr} Si la configuration change, chaque leader commence son mandat par une entrée no-op.`,
}

const COMMIT_RULE = {
  en: `${OVERLAPPING_MAJORITIES.en} The current-term commit rule is on.`,
  fr: `${OVERLAPPING_MAJORITIES.fr} La règle de validation est active.`,
}

/** Treats each key as a register, and a deletion as a write of null. */
const accessOf: AccessOf<ConsensusTrace> = (
  { type, key: requestedKey = DEFAULT_KEY, value: written = null },
  value,
) => {
  const key = String(requestedKey)
  if (type === 'get') return { kind: 'read', key, values: value === null ? [] : [value] }
  return { kind: 'write', key, value: type === 'delete' ? null : written }
}

/** Membership changes are only safe if each leader first commits a no-op entry. */
const majoritiesOverlap = (settings: ConsensusSettings, interventions: readonly Intervention[]) =>
  settings.leaderNoop || !interventions.some(changesMembers)

const commitsSafely = (settings: ConsensusSettings, interventions: readonly Intervention[]) =>
  settings.commitOnlyOwnTerm && majoritiesOverlap(settings, interventions)

export const claims: readonly Claim<ConsensusSettings>[] = [
  {
    id: 'election-safety',
    kind: 'safety',
    title: { en: 'Election safety', fr: 'Sûreté de l’élection' },
    sentence: {
      en: 'At most one leader is elected in a term.',
      fr: 'Au plus un leader est élu par mandat.',
    },
    assumes: OVERLAPPING_MAJORITIES,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'lost-disk',
    promised: (settings, _, interventions) => majoritiesOverlap(settings, interventions),
    monitor: () => oneLeaderPerTerm,
    explain: explainTwoLeaders,
  },
  {
    id: 'leader-append-only',
    kind: 'safety',
    title: { en: 'Leader append-only', fr: 'Journal du leader en ajout seul' },
    sentence: {
      en: 'A leader never overwrites or deletes entries in its own log. It only appends new ones.',
      fr: 'Un leader n’écrase ni ne supprime jamais les entrées de son propre journal. Il ne fait qu’en ajouter.',
    },
    assumes: DISKS,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'begins-anew',
    promised: () => true,
    monitor: () => leaderAppendOnly,
    explain: explainShortenedLog,
  },
  {
    id: 'log-matching',
    kind: 'safety',
    title: { en: 'Log matching', fr: 'Concordance des journaux' },
    sentence: {
      en: 'If two logs contain an entry with the same index and term, they are identical up to and including that entry.',
      fr: 'Si deux journaux contiennent une entrée de même index et de même mandat, ils sont identiques jusqu’à cette entrée incluse.',
    },
    assumes: OVERLAPPING_MAJORITIES,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'lost-disk',
    promised: (settings, _, interventions) => majoritiesOverlap(settings, interventions),
    monitor: () => logMatching,
    explain: explainMismatch,
  },
  {
    id: 'leader-completeness',
    kind: 'safety',
    title: { en: 'Leader completeness', fr: 'Complétude du leader' },
    sentence: {
      en: 'Once an entry is committed, it is in the log of every leader of a later term.',
      fr: 'Une fois validée, une entrée figure dans le journal de tous les leaders des mandats suivants.',
    },
    assumes: COMMIT_RULE,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'counting-copies',
    promised: (settings, _, interventions) => commitsSafely(settings, interventions),
    monitor: () => leaderCompleteness,
    explain: explainIncompleteLeader,
  },
  {
    id: 'state-machine-safety',
    kind: 'safety',
    title: { en: 'State machine safety', fr: 'Sûreté de la machine à états' },
    sentence: {
      en: 'No two servers ever apply different entries at the same log index.',
      fr: 'Deux serveurs n’appliquent jamais des entrées différentes pour un même index du journal.',
    },
    assumes: COMMIT_RULE,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'counting-copies',
    promised: (settings, _, interventions) => commitsSafely(settings, interventions),
    monitor: () => stateMachineSafety,
    explain: explainDivergentStates,
  },
  {
    id: 'linearizable',
    kind: 'safety',
    title: { en: 'Linearizability', fr: 'Linéarisabilité' },
    sentence: {
      en: 'The cluster behaves like a single server: each request takes effect once, at some instant between its start and its response.',
      fr: 'Le cluster se comporte comme un serveur unique : chaque requête prend effet une seule fois, à un instant situé entre son envoi et sa réponse.',
    },
    assumes: {
      en: `${COMMIT_RULE.en} Client sessions are on, and reads are not served locally.`,
      fr: `${COMMIT_RULE.fr} Les sessions client sont actives, et les lectures ne sont pas locales.`,
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'stale-read',
    promised: (settings, _, interventions) =>
      commitsSafely(settings, interventions) && settings.sessions && settings.reads !== 'memory',
    monitor: () => linearizabilityMonitor(accessOf),
    explain: (violation: ConsensusViolation) => explainNonLinearizable(violation, accessOf),
  },
  {
    id: 'requests-succeed',
    kind: 'liveness',
    title: { en: 'Availability with a majority', fr: 'Disponibilité avec une majorité' },
    sentence: {
      en: 'While a majority of the members is up and connected, every request from a client that can reach them succeeds. After a fault, the cluster is first given time to elect a leader.',
      fr: 'Tant qu’une majorité des membres fonctionne et communique, toute requête d’un client qui peut les joindre aboutit. Après une panne, le cluster dispose d’abord d’un délai pour élire un leader.',
    },
    assumes: {
      en: 'Heartbeats, the no-op entry and the commit rule are on, and disks keep their data. The minimum and maximum election timeouts are far apart. Both are much longer than a heartbeat interval plus a round trip. Neither exceeds the request timeout, and neither exceeds about 4.5 s. Clients send at most 100 requests per second. If the membership changes, Pre-Vote or CheckQuorum is on. If reads are served locally during a partition, CheckQuorum is on.',
      fr: 'Les heartbeats, l’entrée no-op et la règle de validation sont actifs, et les disques conservent leurs données. Les timeouts d’élection minimal et maximal sont assez éloignés l’un de l’autre. Tous deux sont bien plus longs qu’un intervalle de heartbeat suivi d’un aller-retour. Ils ne dépassent ni le timeout des requêtes, ni 4,5 s environ. Les clients envoient au plus 100 requêtes par seconde. Si la configuration change, Pre-Vote ou CheckQuorum est activé. Si les lectures sont locales pendant une partition, CheckQuorum est activé.',
    },
    failure: {
      en: 'A majority of the servers is up and connected, but a client has given up on a request without getting a result.',
      fr: 'Une majorité des serveurs fonctionne et communique, mais un client a abandonné une requête sans en obtenir le résultat.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'slow-network',
    promised: (settings, _, interventions) =>
      commitsSafely(settings, interventions) && isAvailabilityGuaranteed(settings, interventions),
    monitor: requestsSucceed,
    explain: explainUnservedRequest,
  },
]
