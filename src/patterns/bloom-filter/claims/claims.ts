// The one guarantee of a Bloom filter: a negative answer is always right.

import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { BloomSettings } from '../parameters.ts'
import type { BloomTrace } from '../protocol/trace.ts'
import { explainFalseNegative } from './accounts.ts'
import { type Lookups, lookupsFold, verdictIn } from './lookups.ts'

export const claims: readonly Claim<BloomSettings>[] = [
  {
    id: 'no-false-negative',
    kind: 'safety',
    title: { en: 'No false negatives', fr: 'Absence de faux négatifs' },
    sentence: {
      en: 'The filter never reports a key as absent if that key was added and has not been removed.',
      fr: 'Le filtre ne déclare jamais absente une clé qui a été ajoutée et n’a pas été supprimée.',
    },
    assumes: {
      en: 'Removing a key never clears a bit that another key needs.',
      fr: 'La suppression d’une clé n’efface jamais un bit dont une autre clé a besoin.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'removed-by-its-bits',
    promised: ({ safeRemoval }) => safeRemoval,
    monitor: (settings) => {
      const { start, next } = lookupsFold(settings)
      return exercisedBy(
        (event, { state }) => verdictIn(event, state)?.isStored === true,
        safetyMonitor<Lookups, BloomTrace>(start, (lookups, event, id, violate) => {
          const verdict = verdictIn(event, lookups)
          if (verdict?.isNegative && verdict.isStored) violate(id)
          return next(lookups, event, id)
        }),
      )
    },
    explain: explainFalseNegative,
  },
]
