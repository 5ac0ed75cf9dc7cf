import { attemptRun } from '../../../designer/challenges/attemptRun.ts'
import { findDesignChallenge } from '../../../designer/challenges/registry.ts'
import { openDesign } from '../../../designer/openDesign.ts'
import { withValidInterventions } from '../../../runs/scripts/validInterventions.ts'
import { withDesign } from '../../../runs/subjects/designOfRun.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { SavedDesign } from '../saved/savedDesign.ts'
import { openInBuilder } from '../state/currentDesign.ts'

/** Opens a saved design in its challenge. Resolves to the reason if it is refused. */
export async function resumeAttempt({
  id,
  challenge: challengeId,
  design,
}: SavedDesign): Promise<LocalizedText | null> {
  const challenge = findDesignChallenge(challengeId)
  const opened = openDesign(design)
  if (!challenge || 'why' in opened) return openInBuilder(design)
  const run = withDesign(attemptRun(challenge), opened.design, opened.pattern)
  // The learner may have removed the component that the faults hit.
  const valid = withValidInterventions(run, opened.pattern)
  const [problem] = await useSession.getState().open(valid, { playing: false, savedDesignId: id })
  return problem?.why ?? null
}
