// The claims about a snapshot, and their assumptions.

import type { Claim } from '../../../sim/claim.ts'
import { isNetworkFastEnough, type SnapshotSettings } from '../parameters.ts'
import { explainInconsistentCut, explainUnfinishedSnapshot, explainWrongTotal } from './accounts.ts'
import { conservation, consistentCut, termination } from './monitors.ts'

/** The paper's channels are reliable and FIFO (§2), and it does not consider crashes. Only the timing is arbitrary. */
const TIMING_FAULTS = ['pause', 'slow', 'delay', 'delayMessage', 'skew', 'drift', 'diskSlow'] as const

const RELIABLE = {
  en: 'No bank crashes, and each channel delivers every message exactly once and in order.',
  fr: 'Aucune banque ne plante, et chaque canal livre tous les messages, une seule fois et dans l’ordre.',
}

export const claims: readonly Claim<SnapshotSettings>[] = [
  {
    id: 'conservation',
    kind: 'safety',
    title: { en: 'Conservation of money', fr: 'Conservation de l’argent' },
    sentence: {
      en: 'In every snapshot, the balances and the transfers in transit add up to the money that the banks started with.',
      fr: 'Dans chaque snapshot, la somme des soldes et des virements en transit est égale au total de départ.',
    },
    assumes: {
      en: `The banks use the Chandy-Lamport algorithm, record their channels and send their markers immediately. ${RELIABLE.en}`,
      fr: `Les banques appliquent l’algorithme de Chandy-Lamport, enregistrent leurs canaux et envoient leurs marqueurs immédiatement. ${RELIABLE.fr}`,
    },
    tolerates: TIMING_FAULTS,
    counterexample: 'balances-only',
    promised: (settings, variant) => variant === 'chandyLamport' && settings.markerFirst && settings.recordChannels,
    monitor: conservation,
    explain: explainWrongTotal,
  },
  {
    id: 'consistent-cut',
    kind: 'safety',
    title: { en: 'Consistent cut', fr: 'Coupe cohérente' },
    sentence: {
      en: 'If a snapshot shows that a transfer was received, it also shows that the transfer was sent.',
      fr: 'Si un snapshot indique qu’un virement a été reçu, il indique aussi que ce virement a été envoyé.',
    },
    assumes: {
      en: `The banks use the Chandy-Lamport algorithm and send their markers immediately. ${RELIABLE.en}`,
      fr: `Les banques appliquent l’algorithme de Chandy-Lamport et envoient leurs marqueurs immédiatement. ${RELIABLE.fr}`,
    },
    tolerates: TIMING_FAULTS,
    counterexample: 'late-markers',
    promised: (settings, variant) => variant === 'chandyLamport' && settings.markerFirst,
    monitor: () => consistentCut,
    explain: explainInconsistentCut,
  },
  {
    id: 'termination',
    kind: 'liveness',
    title: { en: 'Termination', fr: 'Terminaison' },
    sentence: {
      en: 'Every snapshot finishes within 2 s of starting or, if a fault delays it, within 2 s of the end of that fault.',
      fr: 'Tout snapshot se termine au plus tard 2 s après son lancement ou, si une panne le retarde, 2 s après la fin de cette panne.',
    },
    assumes: {
      en: `${RELIABLE.en} When there is no fault, a message takes at most 500 ms.`,
      fr: `${RELIABLE.fr} En l’absence de panne, un message met au plus 500 ms à arriver.`,
    },
    tolerates: TIMING_FAULTS,
    counterexample: 'lost-marker',
    promised: isNetworkFastEnough,
    monitor: () => termination,
    explain: explainUnfinishedSnapshot,
  },
]
