// The panel that explains a violation. It is beside the stage or, on a small screen, in a sheet below it.
import { useEffect, useId, useRef, useSyncExternalStore } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Headline } from '../../../session/playback/headlines.ts'
import { headlines, pauseAt } from '../../../session/playback/playback.ts'
import { selectApprovedRun } from '../../../session/programs/approval.ts'
import { programNotApproved } from '../../../session/programs/texts.ts'
import { useSession } from '../../../session/store.ts'
import type { Claim } from '../../../sim/claim.ts'
import { closeWhy, openWhy } from '../../display/why/whyActions.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { AppliedRemedy } from './AppliedRemedy.tsx'
import { useAppliedRemedy } from './applyRemedy.ts'
import { whyTexts } from './texts.ts'
import { ViolationExplanation } from './ViolationExplanation.tsx'
import css from './Why.module.css'

interface Props {
  readonly pattern: Pattern
  /** It may come from a link, and be the id of no claim. */
  readonly claimId: string
}

export function WhyPanel({ pattern, claimId }: Props) {
  const texts = useTexts(whyTexts)
  const text = useText()
  const compact = useCompact()
  const run = useSession(selectApprovedRun)
  const violations = useSyncExternalStore(useSession.subscribe, headlines)
  const violation = violations.find(({ claim }) => claim === claimId)
  const claim = pattern.claims.find(({ id }) => id === claimId)
  const heading = useRef<HTMLHeadingElement>(null)
  const headingId = useId()
  useSeekOnce(violation)
  const applied = useAppliedRemedy(claimId)
  const parts = useRef<HTMLDivElement>(null)
  // Applying a remedy, or undoing that, removes the button that had the focus.
  useEffect(() => {
    ;(heading.current ?? parts.current)?.focus({ preventScroll: true })
    parts.current?.parentElement?.scrollTo(0, 0)
  }, [applied])
  const plainTitle = applied ? texts.appliedTitle : texts.plainTitle
  const title = claim && violation ? texts[run?.design ? 'objectiveTitle' : 'title'](text(claim.title)) : plainTitle
  const content = (
    <div ref={parts} className={css.parts} tabIndex={-1}>
      {applied && <AppliedRemedy remedy={applied} isViolated={violation !== undefined} />}
      {violations.some((other) => other !== violation) && (
        <ViolationPicker pattern={pattern} violations={violations} chosen={violation} />
      )}
      {run && claim && violation ? (
        <ViolationExplanation
          key={claimId}
          title={title}
          run={run}
          pattern={pattern}
          claim={claim}
          violation={violation}
        />
      ) : (
        !applied && <NoViolation claim={claim} claimId={claimId} />
      )}
    </div>
  )
  if (compact)
    return (
      <Dialog title={title} showsStage onClose={closeWhy}>
        {content}
      </Dialog>
    )
  return (
    <aside className={css.panel} aria-labelledby={headingId}>
      <div className={css.header}>
        <h2 ref={heading} id={headingId} tabIndex={-1}>
          {title}
        </h2>
        <IconButton icon="close" size={16} title={texts.close} onClick={closeWhy} />
      </div>
      {content}
    </aside>
  )
}

/** Pauses at the violation as soon as it is known, if the explanation was opened for that. */
function useSeekOnce(violation: Headline | undefined): void {
  const shouldSeek = useSession(({ why }) => why?.shouldSeek)
  useEffect(() => {
    if (!violation || !shouldSeek) return
    pauseAt(violation.t)
    useSession.getState().showWhy({ claim: violation.claim, shouldSeek: false })
  }, [violation, shouldSeek])
}

interface PickerProps {
  readonly pattern: Pattern
  readonly violations: readonly Headline[]
  readonly chosen: Headline | undefined
}

function ViolationPicker({ pattern, violations, chosen }: PickerProps) {
  const texts = useTexts(whyTexts)
  const text = useText()
  const claims = violations.flatMap(({ claim }) => pattern.claims.filter(({ id }) => id === claim))
  return (
    <select
      className={controls.select}
      aria-label={texts.pick}
      value={chosen?.claim ?? ''}
      onChange={(event) => openWhy(event.target.value)}
    >
      {!chosen && (
        <option value="" disabled>
          {texts.pick}
        </option>
      )}
      {claims.map(({ id, title }) => (
        <option key={id} value={id}>
          {text(title)}
        </option>
      ))}
    </select>
  )
}

function NoViolation({ claim, claimId }: { readonly claim: Claim | undefined; readonly claimId: string }) {
  const texts = useTexts(whyTexts)
  const text = useText()
  const message = useSession(({ status, done, error }) => {
    if (!claim) return texts.unknownClaim(claimId)
    if (status === 'unapproved') return text(programNotApproved)
    if (error) return text(error)
    return done ? texts.notViolated(text(claim.title)) : texts.simulating
  })
  return <p role="status">{message}</p>
}
