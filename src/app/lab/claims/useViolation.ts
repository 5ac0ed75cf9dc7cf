import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import type { Language } from '../../../text/localizedText.ts'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import { isOutageOver, isRepaired } from '../../display/status/isRepaired.ts'
import type { ShownViolation } from '../../display/status/shownLevel.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { MESSAGES, useMessages } from '../../ui/i18n/messages.ts'
import { objectiveTexts } from './objectiveTexts.ts'
import { type ClaimVerdict, useVerdicts } from './useVerdicts.ts'

/** Describes the violations at the playhead. */
export function useViolation(pattern: Pattern): ShownViolation | undefined {
  const { language, format } = useMessages()
  const run = useSession((session) => session.run)
  const topology = useSession((session) => session.topology)
  const says = describeViolation(run, useVerdicts(pattern), language, format.seconds)
  const repaired = useAtPlayhead(
    (frame) => run !== null && topology !== null && isRepaired(run, pattern, topology, frame),
  )
  const outageOver = useAtPlayhead(
    (frame) =>
      Boolean(says) &&
      run !== null &&
      topology !== null &&
      isOutageOver(run, pattern, topology, frame, statusHistory()?.changes ?? []),
  )
  return says ? { says, isRepaired: repaired, isOutageOver: outageOver } : undefined
}

/** Counts the claims that are violated and names the first, or returns undefined if there is none. A clip gives no time. */
export function describeViolation(
  run: Run | null,
  verdicts: readonly ClaimVerdict[],
  language: Language,
  formatTime?: (us: number) => string,
) {
  const summary = countViolations(run, verdicts, language)
  const violated = verdicts.filter(({ status }) => status.kind === 'violated')
  const [first] = violated.sort((a, b) => a.status.since - b.status.since)
  if (!summary || !first) return undefined
  const time = formatTime?.(first.status.since)
  return statusTexts[language].violation(summary, violated.length, first.claim.title[language], time)
}

export function countViolations(run: Run | null, verdicts: readonly ClaimVerdict[], language: Language) {
  const { chip } = run?.design ? objectiveTexts[language] : MESSAGES[language].claims
  const count = verdicts.filter(({ status }) => status.kind === 'violated').length
  return count > 0 ? chip.violated(count) : undefined
}
