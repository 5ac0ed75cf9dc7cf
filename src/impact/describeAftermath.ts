// Tells in the past tense what became of the requests and of the service, in a stretch of a run that has faults and ends
// `working`. The status there would describe any healthy run. Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import type { Stretch } from '../runs/links/excerpt.ts'
import { startTime } from '../sim/intervention.ts'
import { partitionPoint } from '../sim/replay/partitionPoint.ts'
import type { Run } from '../sim/run.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { counted, inBoth, joinPhrases, joinSentences, toSentence } from '../text/sentences.ts'
import { faultsUntil } from './faults.ts'
import { slowAfter } from './kind.ts'
import { countFailures, type RequestSummary, summarizeRequests } from './requestSummary.ts'
import type { StatusHistory } from './status/statusHistory.ts'

const AND = { en: ', and ', fr: ', et ' }

/** Returns nothing for any other stretch, or if neither its marks nor its levels have anything to tell. */
export function describeAftermath(
  run: Run,
  pattern: Pattern,
  history: StatusHistory,
  { fromUs, toUs }: Stretch,
): LocalizedText | undefined {
  const faultTimes = faultsUntil(run, pattern, toUs).map(startTime)
  const [sinceUs, ...laterTimes] = new Set(faultTimes.filter((t) => t >= fromUs))
  if (sinceUs === undefined || history.statusAt(toUs)?.level !== 'working') return undefined
  // If requests also fail without a fault, as a rate limiter's do, their count does not tell what the faults did.
  const failsAnyway = countFailures(summarizeRequests(history.requests, 0, Math.min(...faultTimes) - 1).counts) > 0
  const recoveryUs = findRecovery(history, { fromUs: sinceUs, toUs })
  const requests = summarizeRequests(history.requests, fromUs, toUs)
  // Some requests are always on their way, but one that is overdue may never get a response.
  const hasOverdue = requests.longestWait > slowAfter(requests.slowest)
  const clauses = [
    failsAnyway ? undefined : describeRequests(requests, hasOverdue),
    recoveryUs === undefined ? undefined : describeRecovery(recoveryUs - sinceUs, laterTimes.length > 0),
  ].filter((clause) => clause !== undefined)
  if (clauses.length === 0) return undefined
  const past = toSentence(inBoth((lang) => clauses.map((clause) => clause[lang]).join(AND[lang])))
  return joinSentences([past, hasOverdue && describeWaiting(requests.counts.waiting)])
}

const describeWaiting = (count: number) =>
  counted(
    count,
    ['# request is still waiting.', '# requests are still waiting.'],
    ['# requête est encore en attente.', '# requêtes sont encore en attente.'],
  )

function describeRequests({ counts }: RequestSummary, hasOverdue: boolean): LocalizedText | undefined {
  const [failed, partial] = [counts.failed + counts.unknown, counts.partial]
  if (failed + partial > 0)
    return joinPhrases([
      failed > 0 &&
        counted(failed, ['# request failed', '# requests failed'], ['# requête a échoué', '# requêtes ont échoué']),
      partial > 0 &&
        counted(
          partial,
          ['# response was incomplete', '# responses were incomplete'],
          ['# réponse était incomplète', '# réponses étaient incomplètes'],
        ),
    ])
  if (counts.succeeded === 0 || hasOverdue) return undefined
  return { en: 'no request failed', fr: 'aucune requête n’a échoué' }
}

/** When the level returned to `working` after it was last `degraded` or `stopped`, if it was so in the stretch. */
function findRecovery({ changes, statusAt }: StatusHistory, { fromUs, toUs }: Stretch): number | undefined {
  const samples = changes.filter(({ t }) => t < toUs)
  const harm = samples.findLast(({ level }) => level === 'degraded' || level === 'stopped')
  if (!harm) return undefined
  const workingUs = samples.find(({ t, level }) => t > harm.t && level === 'working')?.t ?? toUs
  // A sample can be 100 ms late, which is as long as some outages.
  const t = harm.t + partitionPoint(workingUs - harm.t, (us) => statusAt(harm.t + us)?.level === 'working')
  return t > fromUs ? t : undefined
}

function describeRecovery(us: number, hasSeveralFaults: boolean): LocalizedText {
  const { en, fr } = formatDuration(us)
  return hasSeveralFaults
    ? {
        en: `service was back to normal ${en} after the first fault`,
        fr: `le service est revenu à la normale ${fr} après la première panne`,
      }
    : { en: `service was back to normal after ${en}`, fr: `le service est revenu à la normale au bout de ${fr}` }
}
