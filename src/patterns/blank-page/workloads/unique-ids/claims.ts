// What the clients of an id generator expect: an answer, and never the same one twice.
import { atMostOne } from '../../../../pattern-parts/claims/monitors.ts'
import { ALL_BUT_DISK_LOSS, exercisedBy } from '../../../../sim/claim.ts'
import type { OperationCompleted, TraceEvent } from '../../../../sim/trace.ts'
import { alwaysAnswered } from '../../claims/answered.ts'
import type { WorkloadClaim } from '../workload.ts'

export const ANSWER_MS = 500

export const receivesId = (event: TraceEvent): event is OperationCompleted =>
  event.type === 'operation.completed' && event.outcome === 'ok'

export const claims: readonly WorkloadClaim[] = [
  {
    id: 'ids-unique',
    kind: 'safety',
    title: { en: 'Ids are unique', fr: 'Les identifiants sont uniques' },
    sentence: {
      en: 'No two requests get the same id.',
      fr: 'Deux requêtes n’obtiennent jamais le même identifiant.',
    },
    assumes: { en: 'Disks keep their data.', fr: 'Les disques conservent leurs données.' },
    failure: { en: 'Two requests got the same id.', fr: 'Deux requêtes ont obtenu le même identifiant.' },
    hasNoNearMisses: true,
    tolerates: ALL_BUT_DISK_LOSS,
    promised: () => true,
    monitor: () =>
      exercisedBy(
        receivesId,
        atMostOne((event) => (receivesId(event) ? [String(event.value), String(event.id)] : null)),
      ),
  },
  alwaysAnswered('ids-answered', ANSWER_MS),
]
