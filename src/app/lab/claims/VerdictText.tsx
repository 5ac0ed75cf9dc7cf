// States a claim's status in a few words. A violation is a button that moves the playhead there and shows its evidence.

import { openSide, type Side } from '../../../session/side.ts'
import controls from '../../ui/components/controls.module.css'
import { goToViolation } from './goToViolation.ts'
import { useClaimTexts } from './useClaimTexts.ts'
import type { ClaimVerdict } from './useVerdicts.ts'

interface Props extends ClaimVerdict {
  /** The run that the verdict belongs to. Defaults to the open run. */
  readonly side?: Side
}

export function VerdictText({ claim, promised, status: { kind, since, evidence }, side = openSide }: Props) {
  const texts = useClaimTexts()
  switch (kind) {
    case 'held':
      return <span>{promised ? texts.holds : texts.notViolated}</span>
    case 'pending':
      return <span>{texts.pendingSince(since)}</span>
    case 'undecided':
      return <span>{texts.undecidedSince(since)}</span>
    case 'notExercised':
    case 'stillBroken':
    case 'tooEarly':
    case 'suspended':
      return <span>{texts[kind]}</span>
    case 'violated':
      return (
        <button
          type="button"
          className={controls.link}
          title={texts.goToViolation}
          onClick={() => goToViolation(claim.id, since, evidence, side)}
        >
          {texts.violatedAt(since)}
        </button>
      )
  }
}
