// The claims of Chord: stabilization repairs the ring, and lookups on a repaired ring are correct.

import type { Claim } from '../../../sim/claim.ts'
import type { ChordSettings } from '../parameters.ts'
import { convergenceMonitor } from './convergence.ts'
import { explainWrongOwner } from './lookupAccount.ts'
import { HARMLESS, lookupMonitor, meetsAssumptions, REPAIR_S, SLOWEST } from './monitors.ts'
import { explainUnrepairedRing } from './ringAccount.ts'

const assumptions = {
  assumes: {
    en: `Stabilization runs at least every ${SLOWEST.stabilizeInterval} ms. No message is lost, the timeout is at most ${SLOWEST.timeout} ms, and every live node responds in time. Every successor list contains a live node. With lists of r successors, at least r + 1 of the initial nodes never crash or leave. The bootstrap node, through which other nodes join, stays up.`,
    fr: `La stabilisation a lieu au moins toutes les ${SLOWEST.stabilizeInterval} ms. Aucun message ne se perd, le timeout ne dépasse pas ${SLOWEST.timeout} ms, et tout nœud actif répond à temps. Chaque liste de successeurs contient un nœud actif. Avec des listes de r successeurs, au moins r + 1 des nœuds initiaux restent toujours actifs. Le nœud d’amorçage, par lequel les autres rejoignent l’anneau, reste disponible.`,
  },
  tolerates: ['crash', 'duplicate', ...HARMLESS],
  promised: meetsAssumptions,
  candidates: ['stabilize', 'longer-list'],
} as const

export const claims: readonly Claim<ChordSettings>[] = [
  {
    id: 'lookup-correct',
    kind: 'safety',
    title: { en: 'Lookup correctness', fr: 'Exactitude des recherches' },
    sentence: {
      en: `After ${REPAIR_S} s without a join, departure or crash, no lookup returns the wrong owner. The right owner is the first live node at or after the key’s position. A lookup that fails without a result does not violate this claim.`,
      fr: `Après ${REPAIR_S} s sans arrivée, départ ni crash, aucune recherche ne se trompe de responsable. Le bon responsable est le premier nœud actif rencontré en partant de la clé, dans le sens horaire. Une recherche qui échoue sans résultat ne viole pas cette propriété.`,
    },
    ...assumptions,
    counterexample: 'join-without-stabilization',
    monitor: () => lookupMonitor,
    explain: explainWrongOwner,
  },
  {
    id: 'ring-converges',
    kind: 'liveness',
    title: { en: 'Ring convergence', fr: 'Convergence de l’anneau' },
    sentence: {
      en: `Within ${REPAIR_S} s of the last fault, join or departure, the live nodes form a single ring, in identifier order: each node’s successor is the next live node.`,
      fr: `Au plus tard ${REPAIR_S} s après le dernier incident (panne, arrivée ou départ), les nœuds actifs forment un seul anneau, dans l’ordre des identifiants : chacun a pour successeur le nœud actif suivant.`,
    },
    ...assumptions,
    counterexample: 'two-rings',
    monitor: convergenceMonitor,
    explain: explainUnrepairedRing,
  },
]
