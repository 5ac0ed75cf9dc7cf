// Why a claim was violated, in the words of the pattern's own captions: nothing is written for the search alone.
import type { Caption, Captions } from '../patterns/caption.ts'
import { noLongerHolds } from '../patterns/common/captions.ts'
import type { Claim } from '../sim/claim.ts'
import type { Text } from '../sim/run.ts'
import type { ClaimViolated, TraceEvent } from '../sim/trace.ts'

/** The last two captions of the moments that prove the violation, or else the last before it; then the verdict. */
export function whyViolated(
  claim: Claim,
  violation: ClaimViolated,
  trace: readonly TraceEvent[],
  captions: Captions,
): Text {
  const verdict = noLongerHolds(claim)
  const moments = new Set([violation.t, ...violation.evidence.map((id) => trace[id]?.t)])
  const told: { readonly t: number; readonly says: Text }[] = []
  let state = captions.start
  for (const [id, event] of trace.entries()) {
    const say = ({ says }: Caption) => {
      if (says.en !== verdict.en) told.push({ t: event.t, says })
    }
    state = captions.next(state, event, say, id)
  }
  const proving = told.filter(({ t }) => moments.has(t)).slice(-2)
  const sentences = [...(proving.length > 0 ? proving : told.slice(-1)).map(({ says }) => says), verdict]
  return { en: sentences.map(({ en }) => en).join(' '), fr: sentences.map(({ fr }) => fr).join(' ') }
}
