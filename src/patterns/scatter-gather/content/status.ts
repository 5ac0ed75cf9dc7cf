// The status: how the root makes up for a missing or slow leaf, by needing fewer parts or by asking another leaf.

import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { clientTimeoutMs } from '../../../pattern-parts/roles/partialResults.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { explainGaps, markPartial } from '../../../pattern-parts/status/gaps.ts'
import { diagnoseOpenRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeDead, diagnoseRoute, isFatal, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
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
    absorbs: absorbedByCalls(['client', 'root']),
    markOf: (request) => markPartial(request, needed),
    status: (present) => statusOf(present, settings, variant, needed),
  }
}

function statusOf(present: Now, settings: ScatterGatherSettings, variant: string, needed: number): Ruling {
  const { leaves: total, maxAttempts, deadline } = settings
  const route = { perSecond: settings.requestRate * trafficOf(present), settings }
  const stops = [{ id: 'root', events: total + 1 }]
  const front = { ...route, from: 'client', stops, timeoutMs: clientTimeoutMs(settings) }
  const atFront = diagnoseRoute(present, front)
  if (atFront && isFatal(atFront)) return explain(atFront)
  const leaves = leavesOf(settings)
  const calls = leaves.map((id) => ({ ...route, from: 'root', stops: [serverStop(id, settings)], timeoutMs: deadline }))
  const dead = leaves.filter((id) => findFatalFault(present, ['root', id]))
  const out = dead.length > 0 ? describeDead(present, ['root'], dead, total, LEAVES) : undefined
  const hindrance = diagnoseOpenRoutes(present, [front, ...calls], out)
  const cause = hindrance?.cause ?? out
  if (!cause) return withHealthyLeaves(settings, variant, needed)
  const countHindered = () => calls.filter((call) => diagnoseOpenRoutes(present, [call])).length
  if (needed < total && !atFront && total - dead.length - countHindered() >= needed) {
    const enough = {
      en: `@root needs only the first ${needed} of ${total} parts.`,
      fr: `@root n’attend ${needed > 1 ? `que ${needed} parties` : 'qu’une partie'} sur ${total}.`,
    }
    return explain({ level: 'working', cause }, enough)
  }
  const waitMs = variant === 'hedged' ? settings.hedgingDelay : settings.partTimeout
  const isSilent = dead.some((id) => !present.canTalk('root', id)) || !leaves.some((id) => present.faults.fail[id])
  const asksAgain = maxAttempts > 1 && (waitMs < deadline || !isSilent)
  const hasGaps = total - dead.length < needed && (dead.length === total || !asksAgain)
  const gaps = out && hasGaps && explainGaps(out, dead.length, total, settings)
  if (gaps && (gaps.level === 'stopped' || !hindrance)) return gaps
  const retry = isSilent ? describeHedging(waitMs) : AFTER_ERRORS
  if (hindrance) {
    if (atFront) return explain(hindrance)
    if (hindrance.isLossy || variant === 'hedged') return explain(hindrance, asksAgain ? retry : undefined)
    return explain(hindrance, {
      en: `@root needs ${needed} parts, so it waits.`,
      fr: `Il faut ${needed} ${needed > 1 ? 'parties' : 'partie'}, donc @root doit attendre.`,
    })
  }
  const attempts = isSilent ? Math.min(maxAttempts, deadline / waitMs) : maxAttempts
  if (dead.length < attempts) return explainWith({ level: 'degraded', cause }, retry)
  return counting(cause, {
    en: 'A retry can go to a missing leaf too.',
    fr: 'Une nouvelle tentative peut aussi tomber sur une feuille hors service.',
  })
}

const AFTER_ERRORS = {
  en: '@root asks another leaf after each error.',
  fr: '@root s’adresse à une autre feuille après chaque erreur.',
}

function describeHedging(waitMs: number): LocalizedText {
  const { en, fr } = formatMs(waitMs)
  return {
    en: `@root asks another leaf for a part that takes over ${en}.`,
    fr: `@root demande à une autre feuille tout résultat partiel qui met plus de ${fr} à arriver.`,
  }
}

function withHealthyLeaves(
  { leaves, maxAttempts, hedgingDelay }: ScatterGatherSettings,
  variant: string,
  needed: number,
): Ruling {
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
    `${fr} redemande ailleurs tout résultat partiel qui met plus de ${delay.fr} à arriver.`,
  )
}
