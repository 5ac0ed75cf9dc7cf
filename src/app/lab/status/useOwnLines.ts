import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isFaultIn, isFaultOrRepairIn } from '../../../pattern-api/faultActions.ts'
import { narrateFault } from '../../../pattern-api/narrateFault.ts'
import { newInterventions } from '../../../session/edits.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { useSession } from '../../../session/store.ts'
import { startTime } from '../../../sim/intervention.ts'
import { groupDiskLosses } from '../../../sim/interventions/diskLoss.ts'
import { formatClockSeconds } from '../../../text/durations.ts'
import { capitalize } from '../../../text/grammar.ts'
import { useInterventionDescriber } from '../../display/narration/useInterventionDescriber.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { useTexts } from '../../ui/i18n/messages.ts'

/**
 * Tells the latest line that the user has added to the open run, requests aside, or returns null. It also counts the run's faults,
 * since the status depends on them all. A “what if?” has a list instead.
 */
export function useOwnLines(pattern: Pattern): string | null {
  const texts = useTexts(statusTexts)
  const describe = useInterventionDescriber()
  const { lang, nodes } = useWording()
  const run = useSession((session) => session.run)
  const past = useSession((session) => session.past)
  // An edit that leads to a situation brings that situation's lines, which are not the user's.
  const isSituation = useSession(({ origin }) => origin?.isEdited === false)
  const isWhatIf = useSession(({ opening }) => opening.whatIf !== undefined)
  if (!run || isSituation || isWhatIf) return null
  const own = groupDiskLosses(newInterventions(openedRunOf(run, past), run))
  const latest = own.findLast(({ main }) => main.kind !== 'ask')?.main
  if (!latest) return null
  const faultCount = groupDiskLosses(run.interventions).filter(({ main }) => isFaultIn(pattern, main)).length
  const name = isFaultOrRepairIn(pattern, latest)
    ? `${formatClockSeconds(startTime(latest))[lang]} · ${narrateFault(latest, pattern, nodes)[lang]}`
    : capitalize(describe(latest))
  return faultCount > 1 ? `${name} ${texts.faultsInAll(faultCount)}` : name
}
