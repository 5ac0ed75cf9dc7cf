// Says what a remedy gains, what it costs and where it falls short, from the runs that tested it.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Metrics } from '../../pattern-api/metrics.ts'
import type { Measure } from '../../pattern-api/remedy.ts'
import type { Claim } from '../../sim/claim.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatClockSeconds, formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatNumber } from '../../text/numbers.ts'
import { NNBSP } from '../../text/punctuation.ts'
import { inBoth, joinPhrases, joinSentences } from '../../text/sentences.ts'
import type { Change } from './changes.ts'
import { quote } from './texts.ts'

export interface Figures {
  readonly metrics: Metrics
  readonly messages: number
}

/** One run, without and with a change. */
interface Trial {
  readonly before: Figures
  readonly after: Figures
  /** True if that run has only the needed faults. */
  readonly isReduced: boolean
  /** False if the change leaves nothing that could violate the claim. */
  readonly isTested: boolean
  /** How the blocked work finishes, if that is all that the run shows. */
  readonly unblocking: LocalizedText | undefined
}

const SUCCESSES: Measure = {
  metric: 'ok',
  name: { en: 'the number of successful requests', fr: 'le nombre de requêtes réussies' },
  isHigherBetter: true,
}
const LATENCY: Measure = { metric: 'latencyP50Ms', name: { en: 'p50 latency', fr: 'la latence p50' } }

/** A smaller difference is noise, since any change of settings shifts the random delays. */
const NOTICEABLE_RATIO = 1.1
const NOTICEABLE_MS = 2
const NOTICEABLE_SUCCESS_RATIO = 1.05

/** Says how a figure moves, if it noticeably gets better or worse, as asked. */
function describeShift(measure: Measure, { before, after }: Trial, way: 'better' | 'worse'): LocalizedText | undefined {
  const { metric, name, isHigherBetter = false } = measure
  const [from, to] = [before.metrics[metric], after.metrics[metric]]
  if (typeof from !== 'number' || typeof to !== 'number') return undefined
  const rises = isHigherBetter === (way === 'better')
  const [low, high] = rises ? [from, to] : [to, from]
  const ratio = measure === SUCCESSES ? NOTICEABLE_SUCCESS_RATIO : NOTICEABLE_RATIO
  const [start, end] = [formatFigure(metric, from), formatFigure(metric, to)]
  if (high <= low * ratio + (metric.endsWith('Ms') ? NOTICEABLE_MS : 0) || start.en === end.en) return undefined
  return {
    en: `${name.en} ${rises ? 'rises' : 'falls'} from ${start.en} to ${end.en}`,
    fr: `${name.fr} ${rises ? 'monte' : 'tombe'} de ${start.fr} à ${end.fr}`,
  }
}

function formatFigure(metric: string, value: number): LocalizedText {
  if (metric.endsWith('Ms')) return formatDuration(value * US_PER_MS)
  const { en, fr } = inBoth((lang) => formatNumber(Math.round(value), lang))
  return metric.endsWith('Percent') ? { en: `${en}%`, fr: `${fr}${NNBSP}%` } : { en, fr }
}

function inTestedRun({ isReduced }: Trial, { en, fr }: LocalizedText): LocalizedText {
  return isReduced
    ? { en: `Without the other faults, ${en}.`, fr: `Sans les autres pannes, ${fr}.` }
    : { en: `In this run, ${en}.`, fr: `Dans cette exécution, ${fr}.` }
}

export function describeGain({ improves }: Change, { title }: Claim, trial: Trial): LocalizedText {
  if (trial.unblocking) return inTestedRun(trial, trial.unblocking)
  const own = improves.flatMap((measure) => describeShift(measure, trial, 'better') ?? [])
  const shifts = own.length > 0 ? own : [describeShift(SUCCESSES, trial, 'better')]
  const { en, fr } = quote(title)
  const verdict = trial.isTested
    ? { en: `${en} then holds`, fr: `la propriété ${fr} est alors respectée` }
    : { en: `${en} is then not violated`, fr: `la propriété ${fr} n’est alors pas violée` }
  if (!shifts.some(Boolean)) return inTestedRun(trial, verdict)
  const figures = joinPhrases(shifts)
  return inTestedRun(trial, { en: `${figures.en}, and ${verdict.en}`, fr: `${figures.fr}, et ${verdict.fr}` })
}

const NO_MEASURED_COST: LocalizedText = {
  en: 'We measured no cost in this run.',
  fr: 'Aucun coût n’a été mesuré dans cette exécution.',
}

export function describeCost({ costs, refusesWrongRequests }: Change, trial: Trial): LocalizedText {
  const measured = [
    refusesWrongRequests ? undefined : describeShift(SUCCESSES, trial, 'worse'),
    describeShift(LATENCY, trial, 'worse'),
    describeExtraMessages(trial),
  ]
  if (measured.some(Boolean)) return joinSentences([...costs, inTestedRun(trial, joinPhrases(measured))])
  return costs.length > 0 ? joinSentences(costs) : NO_MEASURED_COST
}

function describeExtraMessages({ before, after }: Trial): LocalizedText | undefined {
  // More messages are no cost if they only serve the requests that now succeed.
  const extraWork = Math.max(1, (after.metrics.ok ?? 0) / Math.max(1, before.metrics.ok ?? 0))
  if (after.messages <= before.messages * extraWork * NOTICEABLE_RATIO) return undefined
  return {
    en: `the nodes send ${after.messages} messages instead of ${before.messages}`,
    fr: `les nœuds envoient ${after.messages} messages au lieu de ${before.messages}`,
  }
}

interface Verdicts {
  readonly guaranteed: boolean
  /** True if the claim is guaranteed under the needed faults. */
  readonly guaranteedAlone: boolean
  /** In µs. */
  readonly stillViolatedAt: number | null
  readonly violates: readonly string[]
}

export function describeCaveats(verdicts: Verdicts, { claims }: Pattern): LocalizedText[] {
  const titles = claims.filter(({ id }) => verdicts.violates.includes(id)).map(({ title }) => quote(title))
  const { en, fr } = joinPhrases(titles)
  const tradeOff = { en: `The run then violates ${en} instead.`, fr: `L’exécution viole alors ${fr}.` }
  return [...(verdicts.guaranteed ? [] : [describeShortfall(verdicts)]), ...(titles.length > 0 ? [tradeOff] : [])]
}

function describeShortfall({ guaranteedAlone, stillViolatedAt }: Verdicts): LocalizedText {
  if (stillViolatedAt !== null) {
    const { en, fr } = formatClockSeconds(stillViolatedAt)
    return {
      en: `With all the faults of this run, the claim is still violated, at ${en}.`,
      fr: `Avec toutes les pannes de cette exécution, la propriété est tout de même violée, à ${fr}.`,
    }
  }
  return guaranteedAlone
    ? {
        en: 'It works in this run, but the guarantee does not cover the run’s other faults.',
        fr: 'Cela suffit dans cette exécution, mais la garantie ne couvre pas ses autres pannes.',
      }
    : {
        en: 'It works in this run, but does not guarantee the claim.',
        fr: 'Cela suffit dans cette exécution, sans garantir la propriété.',
      }
}
