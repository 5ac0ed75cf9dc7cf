// The status: how the root makes up for a missing or slow leaf, by needing fewer parts or by asking another leaf.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { clientTimeoutMs } from '../../../pattern-parts/roles/partialResults.ts'
import { behindFront, explainGaps, markPartial } from '../../../pattern-parts/status/gaps.ts'
import { serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import {
  describeDead,
  findTrouble,
  isFatal,
  ROUTE_FAULTS,
  type Trouble,
  worstOf,
} from '../../../pattern-parts/status/trouble.ts'
import { joinPhrases } from '../../../text/sentences.ts'
import type { ScatterGatherSettings } from '../parameters.ts'
import { leavesOf } from '../protocol/root.ts'
import type { ScatterGatherTrace } from '../protocol/trace.ts'

type Now = Present<unknown, ScatterGatherTrace>

const LEAVES = { en: 'leaves', fr: 'feuilles' }

export function statusRules(
  settings: ScatterGatherSettings,
  variant: string,
): StatusRules<unknown, ScatterGatherTrace> {
  const needed = variant === 'quorum' ? Math.min(settings.needed, settings.leaves) : settings.leaves
  return {
    examines: ROUTE_FAULTS,
    markOf: (request) => markPartial(request, needed),
    status: (present) => statusOf(present, settings, variant, needed),
  }
}

function statusOf(present: Now, settings: ScatterGatherSettings, variant: string, needed: number): Status {
  const { leaves: total, maxAttempts, deadline } = settings
  const route = { perSecond: settings.requestRate * trafficOf(present), settings }
  const stops = [{ id: 'root', events: total + 1 }]
  const front = findTrouble(present, { ...route, from: 'client', stops, timeoutMs: clientTimeoutMs(settings) })
  if (front && isFatal(front)) return explain(front)
  const leaves = leavesOf(settings).map((id) => ({
    id,
    trouble: findTrouble(present, { ...route, from: 'root', stops: [serverStop(id, settings)], timeoutMs: deadline }),
  }))
  const dead = leaves.filter(({ trouble }) => isFatal(trouble))
  const strained = leaves.filter(({ trouble }) => trouble && !isFatal(trouble))
  const strain = worstOf([front, ...strained.map(({ trouble }) => trouble)])
  const status = strain?.level ?? 'degraded'
  const isSpared = !front && total - dead.length - strained.length >= needed
  const cause =
    dead.length > 0
      ? describeDead(
          present,
          ['root'],
          dead.map(({ id }) => id),
          total,
          LEAVES,
        )
      : strain?.cause
  if (!cause) return withHealthyLeaves(settings, variant, needed)
  const enough = {
    en: `@root needs only the first ${needed} of ${total} parts.`,
    fr: `@root n’attend ${needed > 1 ? `que ${needed} parties` : 'qu’une partie'} sur ${total}.`,
  }
  if (isSpared) return explainWith({ level: 'working', cause }, enough)
  const waitMs = variant === 'hedged' ? settings.hedgingDelay : settings.partTimeout
  const isSilent = dead.some(({ trouble }) => trouble?.symptom !== 'failing')
  const asksAgain = maxAttempts > 1 && (waitMs < deadline || !isSilent)
  const wait = formatMs(waitMs)
  const again = {
    en: `@root asks another leaf for a part that takes over ${wait.en}.`,
    fr: `@root demande à une autre feuille toute partie qui tarde plus de ${wait.fr}.`,
  }
  if (total - dead.length >= needed) {
    if (dead.length > 0 && strain) return explain({ ...strain, cause: joinPhrases([cause, strain.cause]) })
    if (front || strain?.symptom !== 'slow') return explain(strain as Trouble)
    if (variant === 'hedged' && asksAgain) return explainWith({ level: status, cause }, again)
    return explainWith(
      { level: status, cause },
      {
        en: `@root needs ${needed} parts, so it has to wait.`,
        fr: `Il faut ${needed} ${needed > 1 ? 'parties' : 'partie'}, donc @root doit attendre.`,
      },
    )
  }
  if (dead.length === total || !asksAgain) return behindFront(explainGaps(cause, dead.length, total, settings), front)
  const atOnce = {
    en: '@root asks another leaf after each error.',
    fr: '@root s’adresse à une autre feuille après chaque erreur.',
  }
  // The other leaf can be dead too.
  const mayFail = settings.gaps === 'refused' && dead.length > 1
  const trouble = { level: mayFail ? null : status, cause }
  const attempts = isSilent ? Math.min(maxAttempts, deadline / waitMs) : maxAttempts
  if (dead.length < attempts) return explainWith(trouble, isSilent ? again : atOnce)
  const effect = mayFail
    ? { en: 'requests may fail', fr: 'des requêtes risquent d’échouer' }
    : { en: 'responses may lack parts', fr: 'des réponses risquent d’être incomplètes' }
  return explain(
    { ...trouble, effect },
    {
      en: 'A retry can go to one of those leaves too.',
      fr: 'Une nouvelle tentative peut aussi tomber sur l’une de ces feuilles.',
    },
  )
}

function withHealthyLeaves(
  { leaves, maxAttempts, hedgingDelay }: ScatterGatherSettings,
  variant: string,
  needed: number,
): Status {
  const [en, fr] = [`All ${leaves} leaves are working, and @root`, `Les ${leaves} feuilles fonctionnent, et @root`]
  if (needed < leaves)
    return say(
      'working',
      `${en} responds once ${needed} of them have answered.`,
      `${fr} répond dès qu’elle a ${needed} ${needed > 1 ? 'résultats' : 'résultat'}.`,
    )
  if (variant !== 'hedged' || maxAttempts === 1)
    return say('working', `${en} waits for the slowest.`, `${fr} attend la plus lente.`)
  const delay = formatMs(hedgingDelay)
  return say(
    'working',
    `${en} hedges any part that takes over ${delay.en}.`,
    `${fr} redemande ailleurs toute partie qui tarde plus de ${delay.fr}.`,
  )
}
