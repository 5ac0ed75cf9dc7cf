// The status: whether the nodes' successors form one true ring, and what that means for lookups.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findCutPair, findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { formatMs, type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinSentences, toSentence } from '../../../text/sentences.ts'
import { HARMLESS } from '../claims/monitors.ts'
import { misdirectedNodes, type RingView, ringFold, ringsOf } from '../claims/ringView.ts'
import type { ChordSettings } from '../parameters.ts'
import { nodeFields } from '../protocol/calls.ts'
import type { ChordTrace } from '../protocol/trace.ts'

type Now = Present<RingView, ChordTrace>

const NODES = { en: 'nodes', fr: 'nœuds' }

export function statusRules(settings: ChordSettings): StatusRules<RingView, ChordTrace> {
  return { fold: ringFold, examines: [...STRAINS, ...HARMLESS, 'duplicate'], status: (now) => statusOf(now, settings) }
}

const runningIn = ({ folded, nodes, isRunning }: Now, state: string) =>
  folded.live.filter((node) => isRunning(node) && nodes[node]?.state === state)

function statusOf(present: Now, settings: ChordSettings): Status {
  const members = membersOf(present, 'node')
  const obstacle = findPeerObstacle(present, members, NODES)
  const strain = findStrain(present, members)
  const cause = obstacle ?? strain?.clause
  const tell = (status: Outlook, then: LocalizedText) => {
    const { en, fr } = joinSentences([cause && toSentence(cause), toSentence(then)])
    return say(status, en, fr)
  }
  if (runningIn(present, 'member.linked').length === 0)
    return tell('stopped', {
      en: 'no running node has a successor, so every lookup fails',
      fr: 'aucun nœud en marche n’a de successeur, donc toutes les recherches échouent',
    })
  const isNearTimeout = 2 * (maxLatencyMs(settings) + (strain?.delayMs ?? 0)) >= settings.timeout
  const broken = findBrokenRing(present)
  if (broken) return tell(isNearTimeout ? null : 'partly-down', broken)
  const repair = findRepair(present, settings)
  const impaired = obstacle ? 'partly-down' : 'behind'
  if (repair) return tell(isNearTimeout ? null : impaired, repair)
  const timeout = formatMs(settings.timeout)
  if (isNearTimeout || strain?.lossPercent)
    return tell(isNearTimeout ? null : impaired, {
      en: `a node that does not reply within ${timeout.en} is presumed dead, so lookups may go wrong`,
      fr: `un nœud muet pendant ${timeout.fr} passe pour mort, ce qui peut fausser les recherches`,
    })
  if (findCutPair(present, members) || !present.folded.live.every(present.isRunning))
    return tell('partly-down', {
      en: `a lookup waits ${timeout.en} for a silent node, and then looks for a way around it`,
      fr: `une recherche attend un nœud muet pendant ${timeout.fr}, puis tente de le contourner`,
    })
  if (obstacle)
    return tell('partly-down', {
      en: 'the ring has closed around the gap, but no lookup can start on a node that is down',
      fr: 'l’anneau s’est refermé, mais aucune recherche ne peut partir d’un nœud en panne',
    })
  return strain ? strainStatus(strain, false) : withTrueRing(present)
}

/** The damage that stabilization does not repair. */
function findBrokenRing(present: Now): LocalizedText | undefined {
  const stranded = runningIn(present, 'member.stranded')
  if (stranded.length > 0)
    return counted(
      stranded.length,
      [
        `@${stranded[0]} has no successor left, so its lookups fail until it restarts`,
        '# nodes have no successor left, so their lookups fail until they restart',
      ],
      [
        `@${stranded[0]} n’a plus de successeur\u00a0: ses recherches échouent jusqu’à son redémarrage`,
        '# nœuds n’ont plus de successeur\u00a0: leurs recherches échouent jusqu’à leur redémarrage',
      ],
    )
  const rings = ringsOf(present.folded).length
  if (rings < 2) return undefined
  return {
    en: `the nodes form ${rings} separate rings, so lookups may return the wrong node`,
    fr: `les nœuds forment ${rings} anneaux distincts, ce qui peut fausser les recherches`,
  }
}

function findRepair(present: Now, { stabilize }: ChordSettings): LocalizedText | undefined {
  const [joining] = runningIn(present, 'joining')
  if (joining)
    return {
      en: `@${joining} is looking for its successor, and refuses lookups until it has joined the ring`,
      fr: `@${joining} cherche son successeur, et refuse les recherches avant d’avoir rejoint l’anneau`,
    }
  const wrong = misdirectedNodes(present.folded)
  if (wrong.length === 0) return undefined
  const { en, fr } = counted(wrong.length, [`@${wrong[0]} has`, '# nodes have'], [`@${wrong[0]} a`, '# nœuds ont'])
  return stabilize
    ? {
        en: `${en} the wrong successor, so lookups may go wrong. Stabilization tries to repair the ring`,
        fr: `${fr} un mauvais successeur, ce qui peut fausser les recherches. La stabilisation tente de réparer l’anneau`,
      }
    : {
        en: `${en} the wrong successor, and stabilization is off, so lookups may go wrong`,
        fr: `${fr} un mauvais successeur, et la stabilisation est désactivée\u00a0: les recherches peuvent se tromper`,
      }
}

function withTrueRing({ nodes, folded: { live } }: Now): Status {
  const fingers = live.flatMap((node) => nodeFields.of(nodes[node]).fingers ?? [])
  const stale = fingers.filter((finger) => finger !== null && !live.includes(finger)).length
  if (stale === 0)
    return say(
      'working',
      `All ${live.length} nodes know their true successor, so a lookup finds the owner of its key.`,
      `Les ${live.length} nœuds connaissent leur vrai successeur, donc une recherche trouve le nœud qui détient sa clé.`,
    )
  const { en, fr } = counted(stale, ['# finger points', '# fingers point'], ['# raccourci mène', '# raccourcis mènent'])
  return say(
    'degraded',
    `The ring is whole, but ${en} to a node that has left, which slows some lookups.`,
    `L’anneau est intact, mais ${fr} à un nœud parti, ce qui ralentit certaines recherches.`,
  )
}
