// What the clients of a register expect. Linearizability implies fresh reads; the weaker claim tells a register that
// loses writes from one that only misorders concurrent operations.
import { ALL_BUT_DISK_LOSS } from '../../../../sim/claim.ts'
import type { AccessOf } from '../../../../sim/history/calls.ts'
import { linearizabilityMonitor } from '../../../../sim/history/linearizable.ts'
import { noStaleReads } from '../../../../sim/history/staleReads.ts'
import type { Intervention } from '../../../../sim/intervention.ts'
import { sparesClients } from '../../claims/sparesClients.ts'
import type { WorkloadClaim } from '../workload.ts'
import { ANSWER_MS, majorityAnswers } from './availability.ts'

const LATENCY_MAX_MS = 50

const accessOf: AccessOf = ({ type, value = null }, result) =>
  type === 'write'
    ? { kind: 'write', key: 'register', value }
    : { kind: 'read', key: 'register', values: result === null ? [] : [result] }

const keepsRequestsInOrder = (faults: readonly Intervention[]) =>
  sparesClients(faults.filter(({ kind }) => kind === 'duplicate' || kind === 'reorder'))

const SAFETY: Pick<WorkloadClaim, 'kind' | 'assumes' | 'hasNoNearMisses' | 'tolerates' | 'promised'> = {
  kind: 'safety',
  assumes: {
    en: 'Disks keep their data, and clients’ requests are neither duplicated nor reordered.',
    fr: 'Les disques conservent leurs données, et les requêtes des clients ne sont ni dupliquées ni réordonnées.',
  },
  hasNoNearMisses: true,
  tolerates: ALL_BUT_DISK_LOSS,
  promised: (_settings, _variant, faults) => keepsRequestsInOrder(faults),
}

export const claims: readonly WorkloadClaim[] = [
  {
    ...SAFETY,
    id: 'register-fresh',
    title: { en: 'No stale reads', fr: 'Aucune lecture périmée' },
    sentence: {
      en: 'A read that starts after a write is acknowledged returns its value, or that of a concurrent or later write.',
      fr: 'Une lecture lancée après l’acquittement d’une écriture renvoie sa valeur, ou celle d’une écriture concurrente ou ultérieure.',
    },
    failure: {
      en: 'A read missed a write that had been acknowledged before the read started.',
      fr: 'Une lecture a manqué une écriture qui avait été acquittée avant qu’elle ne commence.',
    },
    monitor: () => noStaleReads(accessOf),
  },
  {
    ...SAFETY,
    id: 'register-linearizable',
    title: { en: 'The register is linearizable', fr: 'Le registre est linéarisable' },
    sentence: {
      en: 'Each operation seems to take effect at one instant between its request and its reply.',
      fr: 'Chaque opération semble prendre effet à un instant précis, entre sa requête et sa réponse.',
    },
    failure: {
      en: 'A single copy could not have given these replies: a read went back to an older value, or returned one that nobody wrote.',
      fr: 'Une copie unique n’aurait pas pu donner ces réponses : une lecture est revenue à une valeur plus ancienne, ou a renvoyé une valeur que personne n’a écrite.',
    },
    monitor: () => linearizabilityMonitor(accessOf),
  },
  {
    id: 'register-answered',
    kind: 'liveness',
    title: { en: 'A majority keeps answering', fr: 'Une majorité continue de répondre' },
    sentence: {
      en: `A node in a connected majority answers within ${ANSWER_MS / 1000} s, once messages and disks behave normally. A crash, a restart or a change of partition excuses the requests in progress.`,
      fr: `Un nœud d’une majorité connectée répond en ${ANSWER_MS / 1000} s au plus, dès que messages et disques se comportent normalement. Un crash, un redémarrage ou un changement de partition le dispense des requêtes en cours.`,
    },
    assumes: {
      en: `Latency and jitter add up to at most ${LATENCY_MAX_MS} ms, disks work, and clients’ requests are neither duplicated nor reordered.`,
      fr: `La latence et la gigue totalisent au plus ${LATENCY_MAX_MS} ms, les disques fonctionnent, et les requêtes des clients ne sont ni dupliquées ni réordonnées.`,
    },
    failure: {
      en: `A node left a request unanswered for ${ANSWER_MS / 1000} s, although it could reach a majority of the nodes.`,
      fr: `Un nœud a laissé une requête sans réponse pendant ${ANSWER_MS / 1000} s, alors qu’il pouvait joindre une majorité des nœuds.`,
    },
    hasNoNearMisses: true,
    tolerates: ALL_BUT_DISK_LOSS.filter((kind) => kind !== 'diskFull'),
    promised: ({ latency, jitter }, _, faults) => latency + jitter <= LATENCY_MAX_MS && keepsRequestsInOrder(faults),
    monitor: ({ nodes }) => majorityAnswers(nodes),
  },
]
