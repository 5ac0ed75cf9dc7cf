// The claims of a saga, and their assumptions. Their monitors are in the files beside this one.

import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { faultsAt } from '../../../sim/interventions/activeFaults.ts'
import type { SagaSettings } from '../parameters.ts'
import { explainDoubleEffect, explainEarlyCompensation, explainWrongOutcome } from './accounts.ts'
import { allOrCompensated, compensationsInReverse, noDoubleEffect } from './safety.ts'
import { sagaEnds } from './termination.ts'
import { explainUnfinishedSaga } from './unfinishedAccount.ts'

/** The highest request rate that the nodes sustain, given that each saga syncs their disks several times. */
const MAX_REQUEST_RATE = 200

function isSustainable({ requestRate }: SagaSettings, interventions: readonly Intervention[]): boolean {
  // A ramp reaches its peak at its end.
  const peaks = interventions.flatMap((one) => (one.kind === 'traffic' ? [one.from, (one.to ?? one.from + 1) - 1] : []))
  return peaks.every((t) => requestRate * faultsAt(interventions, t).traffic <= MAX_REQUEST_RATE)
}

const ATOMICITY_ASSUMPTIONS = {
  assumes: {
    en: 'The services deduplicate messages, the orchestrator logs its progress, and no disk is lost.',
    fr: 'Les services dédupliquent les messages, l’orchestrateur journalise sa progression et aucun disque n’est perdu.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  promised: ({ deduplication, progressLog }: SagaSettings, variant: string) =>
    deduplication && (variant !== 'orchestration' || progressLog),
}

export const claims: readonly Claim<SagaSettings>[] = [
  {
    id: 'all-or-compensated',
    title: { en: 'Semantic atomicity', fr: 'Atomicité sémantique' },
    kind: 'safety',
    sentence: {
      en: 'Once a saga has ended, either every step has taken effect exactly once, or every committed step has been compensated.',
      fr: 'Une fois la saga terminée, soit chaque étape a pris effet exactement une fois, soit toutes les étapes validées ont été compensées.',
    },
    failure: {
      en: 'A saga has ended, but the services’ data does not match the outcome that the client received.',
      fr: 'Une saga est terminée, mais les données des services ne correspondent pas au résultat annoncé au client.',
    },
    ...ATOMICITY_ASSUMPTIONS,
    explain: explainWrongOutcome,
    counterexample: 'charged-twice',
    monitor: allOrCompensated,
  },
  {
    id: 'compensations-in-reverse',
    title: { en: 'Reverse-order compensation', fr: 'Compensation en ordre inverse' },
    kind: 'safety',
    sentence: {
      en: 'Before a step is compensated, all the later steps that committed must have been compensated.',
      fr: 'Avant de compenser une étape, la saga doit avoir compensé toutes les étapes validées après elle.',
    },
    failure: {
      en: 'A step was compensated before a later step of the same saga had been undone.',
      fr: 'Une étape a été compensée alors qu’une étape ultérieure de la même saga n’était pas encore annulée.',
    },
    ...ATOMICITY_ASSUMPTIONS,
    explain: explainEarlyCompensation,
    counterexample: 'charged-twice',
    monitor: compensationsInReverse,
  },
  {
    id: 'no-double-effect',
    title: { en: 'At-most-once effect', fr: 'Effet au plus une fois' },
    kind: 'safety',
    sentence: {
      en: 'No step or compensation takes effect twice, even if its message is delivered several times.',
      fr: 'Aucune étape ni compensation ne prend effet deux fois, même si son message est reçu plusieurs fois.',
    },
    assumes: {
      en: 'Each service records the saga’s id in the same local transaction as the step. No disk is lost.',
      fr: 'Chaque service enregistre l’identifiant de la saga dans la même transaction locale que l’étape. Aucun disque n’est perdu.',
    },
    failure: {
      en: 'A service did not recognize a duplicate message, so it ran the same transaction twice.',
      fr: 'Un service n’a pas reconnu un message en double : il a exécuté deux fois la même transaction.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainDoubleEffect,
    counterexample: 'charged-twice',
    promised: ({ deduplication }) => deduplication,
    monitor: noDoubleEffect,
  },
  {
    id: 'saga-ends',
    title: { en: 'Termination', fr: 'Terminaison' },
    kind: 'liveness',
    sentence: {
      en: 'Once all faults are over, every saga completes, is compensated, or is handed to an operator.',
      fr: 'Une fois les pannes terminées, chaque saga finit par réussir, par être compensée ou par être confiée à un opérateur.',
    },
    assumes: {
      en: 'Crashed nodes restart with their disks intact, and traffic does not exceed 200 requests per second. Orchestration needs the progress log, and choreography needs the outbox.',
      fr: 'Les nœuds qui plantent redémarrent avec leur disque intact, et le trafic ne dépasse pas 200 requêtes par seconde. L’orchestration exige le journal de progression, et la chorégraphie exige l’outbox.',
    },
    failure: {
      en: 'All faults are over, but a saga is still unfinished.',
      fr: 'Il n’y a plus aucune panne, mais une saga reste inachevée.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainUnfinishedSaga,
    counterexample: 'lost-event',
    promised: (settings, variant, interventions) =>
      (variant === 'orchestration' ? settings.progressLog : settings.outbox) && isSustainable(settings, interventions),
    monitor: sagaEnds,
  },
]
