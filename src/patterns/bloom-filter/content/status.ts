// The status: which lookups the filter can answer alone, and what becomes of those that need the store.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { findTrouble, isFatal, ROUTE_FAULTS, type Trouble } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { counted } from '../../../text/sentences.ts'
import { type Lookups, lookupsFold, ratesOf } from '../claims/lookups.ts'
import type { BloomSettings } from '../parameters.ts'
import { type Counts, mightContain } from '../protocol/bits.ts'
import { filterFields } from '../protocol/filter.ts'
import type { BloomTrace } from '../protocol/trace.ts'

type Now = Present<Lookups, BloomTrace>

export function statusRules(settings: BloomSettings, variant: string): StatusRules<Lookups, BloomTrace> {
  return {
    fold: lookupsFold(settings),
    examines: ROUTE_FAULTS,
    status: (present) => statusOf(present, settings, variant === 'spamList'),
  }
}

function statusOf(present: Now, settings: BloomSettings, isBlocklist: boolean): Status {
  const { isLoading } = present.folded
  const perSecond = settings.requestRate * trafficOf(present)
  const route: Route = {
    from: 'client',
    stops: [{ id: 'filter' }],
    perSecond,
    timeoutMs: settings.callTimeout,
    settings,
  }
  const atFilter = findTrouble(present, route)
  if (atFilter && isFatal(atFilter)) return explain(atFilter)
  // Half of the lookups are for stored keys.
  const passing = isBlocklist ? 0 : (1 + ratesOf(present.folded, settings).expected / 100) / 2
  const store = { ...serverStop('store', settings), perSecond: perSecond * (isLoading ? 1 : passing) }
  const atStore = findTrouble(present, { ...route, stops: [...route.stops, store] })
  if (atStore && isFatal(atStore)) return withoutStore(present, atStore, isBlocklist)
  if (atFilter) return explain(atFilter)
  if (isLoading)
    return say(
      'degraded',
      '@filter is rebuilding its bits from the stored keys. Meanwhile, every lookup goes to @store.',
      '@filter reconstruit ses bits à partir des clés stockées. En attendant, @store reçoit toutes les recherches.',
    )
  if (!atStore || isBlocklist) return withBits(present, settings, isBlocklist)
  return explainWith(atStore, {
    en: 'Only the lookups that @filter lets through are affected.',
    fr: 'Seules les recherches que @filter laisse passer en pâtissent.',
  })
}

const countsOf = ({ nodes }: Now): Counts =>
  [...(filterFields.of(nodes.filter).bits ?? '')].map((digit) => Number.parseInt(digit, 16))

function withoutStore(present: Now, { symptom, cause }: Trouble, isBlocklist: boolean): Status {
  const { en, fr } = cause
  // A list of keys that comes late still rebuilds the filter.
  if (present.folded.isLoading)
    return say(
      symptom === 'broken' || symptom === 'failing' ? 'stopped' : null,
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

function withBits(present: Now, settings: BloomSettings, isBlocklist: boolean): Status {
  const { names, removing } = present.folded
  const counts = countsOf(present)
  const isLost = (key: string) => !mightContain(counts, key, settings.hashes) && !Object.values(removing).includes(key)
  const lost = settings.safeRemoval ? 0 : names.filter(isLost).length
  if (lost > 0) {
    const { en, fr } = counted(lost, ['# stored key', '# stored keys'], ['# clé stockée', '# clés stockées'])
    return say(
      'partly-down',
      `A removal has cleared shared bits, so @filter wrongly rules out ${en}.`,
      `Une suppression a effacé des bits partagés, donc @filter écarte à tort ${fr}.`,
    )
  }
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
