// The status: which lookups the filter can answer alone, and what becomes of those that need the store.

import { explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { diagnoseOpenRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { WRITES } from '../../../pattern-parts/status/requestKinds.ts'
import { findFatalFault, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { diagnoseRoute, isFatal, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { type Lookups, lookupsFold, ratesOf } from '../claims/lookups.ts'
import type { BloomSettings } from '../parameters.ts'
import { type Counts, mightContain } from '../protocol/bits.ts'
import { filterFields } from '../protocol/filter.ts'
import type { BloomTrace } from '../protocol/trace.ts'

type Now = Present<Lookups, BloomTrace>

const LOOKUPS = { en: 'lookups', fr: 'recherches' }
const OWN_BITS = {
  en: '@filter answers lookups from its own bits',
  fr: '@filter répond aux recherches avec ses seuls bits',
}
const NO_WRITES = { en: 'lookups write nothing to it', fr: 'les recherches n’y écrivent rien' }
const PASSING = {
  en: 'Keys that @filter rules out are unaffected.',
  fr: 'Les clés que @filter écarte ne sont pas touchées.',
}

export function statusRules(settings: BloomSettings, variant: string): StatusRules<Lookups, BloomTrace> {
  return {
    fold: lookupsFold(settings),
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(['client'], [], { ...offRoute(OWN_BITS), diskFull: NO_WRITES, diskSlow: NO_WRITES }),
    findLoss: (present) => findFalseNegatives(present, settings),
    kindOf: ({ operation }) => (operation.type === 'get' ? LOOKUPS : WRITES),
    status: (present) => statusOf(present, settings, variant === 'spamList'),
  }
}

function statusOf(present: Now, settings: BloomSettings, isBlocklist: boolean): Ruling {
  const { isLoading } = present.folded
  const perSecond = settings.requestRate * trafficOf(present)
  const route: Route = {
    from: 'client',
    stops: [{ id: 'filter' }],
    perSecond,
    timeoutMs: settings.callTimeout,
    settings,
  }
  const atFilter = diagnoseRoute(present, route)
  if (atFilter && isFatal(atFilter)) return explain(atFilter)
  // Half of the lookups are for stored keys.
  const passing = isBlocklist ? 0 : (1 + ratesOf(present.folded, settings).expected / 100) / 2
  const store = { ...serverStop('store', settings), perSecond: perSecond * (isLoading ? 1 : passing) }
  const noStore = findFatalFault(present, ['filter', 'store'])
  const outage = noStore && withoutStore(present, noStore, isBlocklist)
  if (outage?.level === 'stopped') return outage
  const routes = isBlocklist && !isLoading ? [route] : [route, { ...route, stops: [...route.stops, store] }]
  const hindrance = diagnoseOpenRoutes(present, routes, noStore)
  if (hindrance) return explain(hindrance, atFilter || isLoading ? undefined : PASSING)
  if (outage) return outage
  if (isLoading)
    return say(
      'degraded',
      '@filter is rebuilding its bits from the stored keys. Meanwhile, every lookup goes to @store.',
      '@filter reconstruit ses bits à partir des clés stockées. En attendant, @store reçoit toutes les recherches.',
    )
  return withBits(present, settings, isBlocklist)
}

const countsOf = ({ nodes }: Now): Counts =>
  [...(filterFields.of(nodes.filter).bits ?? '')].map((digit) => Number.parseInt(digit, 16))

function withoutStore(present: Now, { en, fr }: LocalizedText, isBlocklist: boolean): Ruling {
  if (present.folded.isLoading)
    return say(
      'stopped',
      `${en}. @filter needs the stored keys to rebuild its bits, so lookups fail.`,
      `${fr}. @filter a besoin des clés stockées pour reconstruire ses bits, donc les recherches échouent.`,
    )
  if (isBlocklist)
    return say(
      'partly-down',
      `${en}. @filter answers lookups from its own bits, but additions fail.`,
      `${fr}. @filter répond aux recherches avec ses seuls bits, mais les ajouts échouent.`,
    )
  if (!countsOf(present).includes(0))
    return say(
      'stopped',
      `${en}, and @filter is too full to rule out any key, so lookups fail.`,
      `${fr}, et @filter est trop plein pour écarter une seule clé, donc les recherches échouent.`,
    )
  return say(
    'partly-down',
    `${en}, so a lookup succeeds only if @filter can rule out its key.`,
    `${fr}, donc une recherche n’aboutit que si @filter peut écarter sa clé.`,
  )
}

function findFalseNegatives(present: Now, { safeRemoval, hashes }: BloomSettings): LocalizedText | undefined {
  const { names, removing, isLoading } = present.folded
  if (safeRemoval || isLoading || !present.isRunning('filter')) return undefined
  const counts = countsOf(present)
  const lost = names.filter((key) => !mightContain(counts, key, hashes) && !Object.values(removing).includes(key))
  if (lost.length === 0) return undefined
  const { en, fr } = counted(lost.length, ['# stored key', '# stored keys'], ['# clé stockée', '# clés stockées'])
  return {
    en: `since a removal, @filter wrongly rules out ${en}`,
    fr: `depuis une suppression, @filter écarte à tort ${fr}`,
  }
}

function withBits(present: Now, settings: BloomSettings, isBlocklist: boolean): Ruling {
  const { names } = present.folded
  const keys = counted(names.length, ['# key', '# keys'], ['# clé', '# clés'])
  const percent = Math.round(ratesOf(present.folded, settings).expected)
  const rate =
    percent < 1
      ? { en: 'under 1%', fr: `moins de ${frenchPercent(1)}` }
      : { en: `about ${percent}%`, fr: `environ ${frenchPercent(percent)}` }
  const fate = isBlocklist
    ? { en: 'be blocked by mistake', fr: 'd’être bloquées à tort' }
    : { en: 'reach @store in vain', fr: 'd’atteindre @store pour rien' }
  return say(
    'working',
    `@filter holds ${keys.en} in ${settings.bits} bits, so ${rate.en} of absent keys are expected to ${fate.en}.`,
    `@filter contient ${keys.fr} dans ${settings.bits} bits\u00a0: ${rate.fr} des clés absentes risquent ${fate.fr}.`,
  )
}
