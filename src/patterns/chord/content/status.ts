// The status: whether the nodes' successors form one true ring, and what that means for lookups.

import { describeFault } from '../../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, formatMs, type Outlook, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing, SECOND_RESPONSE } from '../../../pattern-parts/status/absorbed.ts'
import { membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findCutPair, findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinSentences, toSentence } from '../../../text/sentences.ts'
import { HARMLESS } from '../claims/monitors.ts'
import { misdirectedNodes, type RingView, ringFold, ringsOf } from '../claims/ringView.ts'
import type { ChordSettings } from '../parameters.ts'
import { nodeFields } from '../protocol/calls.ts'
import type { ChordTrace } from '../protocol/trace.ts'

/** `verdicts` says, for each of the latest lookups, whether it returned the wrong node. */
type Ring = RingView & { readonly verdicts: readonly boolean[] }
type Now = Present<Ring, ChordTrace>

const NODES = { en: 'nodes', fr: 'nœuds' }
const LOOKUPS = { en: 'lookups', fr: 'recherches' }
const COUNTED = 20

const fold: TraceFold<Ring, ChordTrace> = {
  start: { ...ringFold.start, verdicts: [] },
  next(before, event, id) {
    const ring = ringFold.next(before, event, id)
    if (ring === before) return before
    const isOver = ring.ended !== before.ended
    const verdicts = isOver ? [...before.verdicts, ring.ended?.status === 'wrong'].slice(-COUNTED) : before.verdicts
    return { ...ring, verdicts }
  },
}

export function statusRules(settings: ChordSettings): StatusRules<Ring, ChordTrace> {
  return {
    fold,
    examines: [...STRAINS, ...HARMLESS],
    absorbs: absorbing({
      drift: { en: 'that only lengthens its timeouts', fr: 'cela ne fait qu’allonger ses timeouts' },
      duplicate: SECOND_RESPONSE,
      traffic: {
        en: 'a node handles any number of lookups at once',
        fr: 'un nœud traite autant de recherches qu’il en reçoit',
      },
      skew: { en: 'no node reads the time of day', fr: 'aucun nœud ne lit l’heure' },
    }),
    kindOf: () => LOOKUPS,
    status: (present) => statusOf(present, settings),
  }
}

const runningIn = ({ folded, nodes, isRunning }: Now, state: string) =>
  folded.live.filter((node) => isRunning(node) && nodes[node]?.state === state)

function statusOf(present: Now, settings: ChordSettings): Ruling {
  const members = membersOf(present, 'node')
  const obstacle = findPeerObstacle(present, members, NODES)
  const strain = findStrain(present, members)
  const hindrance = strain ? describeStrain(strain, obstacle) : findDrift(present, obstacle)
  const cause = obstacle ?? hindrance
  const tell = (level: Outlook, then: LocalizedText) => {
    const { en, fr } = joinSentences([cause && toSentence(cause), toSentence(then)])
    return say(level, en, fr)
  }
  if (runningIn(present, 'member.linked').length === 0)
    return tell('stopped', {
      en: 'no running node has a successor, so every lookup fails',
      fr: 'aucun nœud en marche n’a de successeur, donc toutes les recherches échouent',
    })
  const broken = findBrokenRing(present)
  const timeout = formatMs(settings.timeout)
  if (hindrance) {
    const rule = {
      en: `after ${timeout.en} of silence, a node is presumed dead`,
      fr: `un nœud muet pendant ${timeout.fr} passe pour mort`,
    }
    return counting(hindrance, toSentence(describeWrongLookups(present) ?? broken ?? rule))
  }
  if (broken) return tell('partly-down', broken)
  const repair = findRepair(present, settings)
  if (repair) return tell(obstacle ? 'partly-down' : 'behind', repair)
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
  return withTrueRing(present)
}

/** A fast clock shortens its node's timeouts. */
function findDrift({ faults, isRunning }: Now, obstacle: LocalizedText | undefined): LocalizedText | undefined {
  const [node, rate = 1] = Object.entries(faults.drift).find(([id, rate]) => rate > 1 && isRunning(id)) ?? []
  return node ? joinClauses([obstacle, describeFault({ kind: 'drift', node, rate, from: 0 })]) : undefined
}

/** The marks count these as successes. */
function describeWrongLookups({ folded: { verdicts } }: Now): LocalizedText | undefined {
  const count = verdicts.filter(Boolean).length
  if (count === 0) return undefined
  return counted(
    count,
    ['# recent lookup found the wrong node', '# recent lookups found the wrong node'],
    ['# recherche récente a trouvé le mauvais nœud', '# recherches récentes ont trouvé le mauvais nœud'],
  )
}

/** The damage that stabilization does not repair. */
function findBrokenRing(present: Now): LocalizedText | undefined {
  const stranded = runningIn(present, 'member.stranded')
  if (stranded.length > 0)
    return counted(
      stranded.length,
      [
        `@${stranded[0]} has no successor left, so its lookups fail`,
        '# nodes have no successor left, so their lookups fail',
      ],
      [
        `@${stranded[0]} n’a plus de successeur\u00a0: ses recherches échouent`,
        '# nœuds n’ont plus de successeur\u00a0: leurs recherches échouent',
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

function withTrueRing({ nodes, folded: { live } }: Now): Ruling {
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
