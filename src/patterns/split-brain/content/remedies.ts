// The changes of settings that can prevent a violation, best first.
import type { Measure, Remedy } from '../../../pattern-api/remedy.ts'
import type { SplitBrainSettings } from '../parameters.ts'

const STALE_WRITES: Measure = {
  metric: 'staleWritesTaken',
  name: { en: 'the number of stale writes that are accepted', fr: 'le nombre d’écritures obsolètes acceptées' },
}

export const remedies: readonly Remedy<SplitBrainSettings>[] = [
  {
    id: 'fencing',
    title: { en: 'Make the storage check fencing tokens', fr: 'Faire vérifier les fencing tokens par le stockage' },
    refusesWrongRequests: true,
    improves: [STALE_WRITES],
    cost: {
      en: 'The storage must save the highest token, and a former leader’s pending sales fail.',
      fr: 'Le stockage doit enregistrer le plus grand jeton, et les ventes en cours d’un ancien leader échouent.',
    },
    parameters: { fencing: true },
  },
]
