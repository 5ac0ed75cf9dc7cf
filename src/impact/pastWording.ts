// Tells what a run's faults have done, for the command line and the library. Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn } from '../pattern-api/faultActions.ts'
import { narrateFault, narrateFaultEnd } from '../pattern-api/narrateFault.ts'
import { isServing, type Status } from '../pattern-api/status.ts'
import { categoryOf } from '../sim/interventionCategory.ts'
import { isActive } from '../sim/interventions/activeFaults.ts'
import { type Boundary, boundariesOf } from '../sim/interventions/boundaries.ts'
import { endingOf } from '../sim/interventions/wording/describeFault.ts'
import type { NodeSpec } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'
import { formatDuration } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { counted, joinPhrases, joinSentences } from '../text/sentences.ts'
import type { Difference } from './comparer.ts'
import type { ImpactKind } from './kind.ts'
import { countAll, type RequestSummary } from './requestSummary.ts'

/** What the status at the end does not tell. */
function describeKind(kind: ImpactKind, status: Status): LocalizedText | undefined {
  if (kind === 'untouched')
    return { en: 'The faults changed no message.', fr: 'Les pannes n’ont changé aucun message.' }
  if (kind !== 'interrupted') return undefined
  return isServing(status)
    ? { en: 'Service was interrupted, and is back.', fr: 'Le service a été interrompu, puis il a repris.' }
    : { en: 'Service was interrupted.', fr: 'Le service a été interrompu.' }
}

/** The requests since the first fault, beside those of the healthy run, and whether service is back. */
export function describePast(kind: ImpactKind, { run, healthy }: Difference): LocalizedText {
  const past = describeKind(kind, run.status)
  if (countAll(run.requests.counts) + countAll(healthy.requests.counts) === 0) return joinSentences([past])
  const [actual, usual] = [describeRequests(run.requests), describeRequests(healthy.requests)]
  return joinSentences([
    past,
    { en: `Since the first fault, ${actual.en}.`, fr: `Depuis la première panne, ${actual.fr}.` },
    kind !== 'untouched' && { en: `Without the faults, ${usual.en}.`, fr: `Sans les pannes, ${usual.fr}.` },
  ])
}

function describeRequests(requests: RequestSummary): LocalizedText {
  const { counts } = requests
  if (countAll(counts) === 0) return { en: 'no request was sent', fr: 'aucune requête n’est partie' }
  const { succeeded, partial, waiting } = counts
  const { en, fr } = describeLatency(requests)
  const failures = counts.failed + counts.unknown
  return joinPhrases([
    succeeded === 0
      ? { en: 'no request succeeded', fr: 'aucune requête n’a abouti' }
      : counted(
          succeeded,
          [`# request succeeded${en}`, `# requests succeeded${en}`],
          [`# requête a abouti${fr}`, `# requêtes ont abouti${fr}`],
        ),
    partial > 0 &&
      counted(
        partial,
        ['# got a partial response', '# got partial responses'],
        ['# a eu une réponse partielle', '# ont eu une réponse partielle'],
      ),
    failures > 0 && counted(failures, ['# failed', '# failed'], ['# a échoué', '# ont échoué']),
    waiting > 0 && counted(waiting, ['# is waiting', '# are waiting'], ['# est en attente', '# sont en attente']),
  ])
}

/** Returns the latencies in parentheses. A request that never leaves its node takes no time. */
function describeLatency({ fastest, median, slowest }: RequestSummary): LocalizedText {
  if (slowest === 0) return { en: '', fr: '' }
  const [least, usual, most] = [formatDuration(fastest), formatDuration(median), formatDuration(slowest)]
  if (least.en === most.en) return { en: ` (in ${most.en})`, fr: ` (en ${most.fr})` }
  return usual.en === most.en
    ? { en: ` (in ${least.en} to ${most.en})`, fr: ` (entre ${least.fr} et ${most.fr})` }
    : { en: ` (median ${usual.en}, slowest ${most.en})`, fr: ` (médiane ${usual.fr}, maximum ${most.fr})` }
}

/** The latest start or end of a fault by `t`, in sentences. Null until there are two such instants. */
export function describeLatestAction(
  run: Run,
  pattern: Pattern,
  nodes: readonly NodeSpec[],
  t: number,
): LocalizedText | null {
  const lines = run.interventions.filter((line) => isFaultIn(pattern, line) || categoryOf(line) === 'repair')
  // Of several faults on the same thing, only the last to end brings it back to normal.
  const isOutlasted = ({ at, edge, intervention }: Boundary) =>
    edge === 'end' && lines.some((line) => isActive(line, at, lines) && endingOf(line) === endingOf(intervention))
  const actions = boundariesOf(lines).filter((boundary) => boundary.at <= t && !isOutlasted(boundary))
  const latest = actions.filter(({ at }) => at === actions.at(-1)?.at)
  if (latest.length === actions.length) return null
  return joinSentences(
    latest.map(({ at, edge, intervention }) =>
      edge === 'start' ? narrateFault(intervention, pattern, nodes) : narrateFaultEnd(intervention, at, nodes),
    ),
  )
}
