// The "Break it for me" dialog. It asks what to weaken, searches for faults that violate a claim, and then offers to
// play the counterexample.
import { useEffect, useMemo, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { DEFAULT_BUDGET } from '../../../search/search.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import type { Claim } from '../../../sim/claim.ts'
import type { Run } from '../../../sim/run.ts'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import { KnownViolation } from './KnownViolation.tsx'
import css from './Search.module.css'
import { SearchForm, type SearchOptions } from './SearchForm.tsx'
import { SearchProgress } from './SearchProgress.tsx'
import { listSearchPlans } from './searchPlans.ts'
import { searchTexts } from './texts.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  readonly claim: Claim
}

export function SearchDialog({ run, pattern, claim }: Props) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(searchTexts)
  const plans = useMemo(() => listSearchPlans(run, pattern, claim), [run, pattern, claim])
  const [options, setOptions] = useState<SearchOptions>({ plan: plans[0], budget: DEFAULT_BUDGET })
  const [isStarted, setStarted] = useState(false)
  // Pause playback to leave the CPU to the search.
  useEffect(() => usePlayback.getState().pause(), [])
  return (
    <Dialog title={m.claims.searchForViolation} onClose={closeDialog}>
      <div className={css.search}>
        {!isStarted && <p className={css.muted}>{texts.intro}</p>}
        <p className={css.claim}>
          <b>{text(claim.title)}</b>
          <span>{text(claim.sentence)}</span>
        </p>
        {isStarted ? (
          <SearchProgress pattern={pattern} claim={claim} options={options} onBack={() => setStarted(false)} />
        ) : (
          <>
            <SearchForm
              pattern={pattern}
              claim={claim}
              plans={plans}
              options={options}
              onChange={setOptions}
              onStart={() => setStarted(true)}
            />
            <KnownViolation pattern={pattern} claim={claim} />
          </>
        )}
      </div>
    </Dialog>
  )
}
