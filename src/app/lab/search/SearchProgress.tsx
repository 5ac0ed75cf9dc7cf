// The second step of a search: runs it, shows its progress, and then its result.
import { useEffect, useMemo, useRef, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import {
  describeSearchCoverage,
  describeSearchOutcome,
  hasStatecharts,
  PROGRAM_TOO_SLOW,
} from '../../../search/result.ts'
import type { Claim } from '../../../sim/claim.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { KnownViolation } from './KnownViolation.tsx'
import css from './Search.module.css'
import type { SearchOptions } from './SearchForm.tsx'
import { SearchResult } from './SearchResult.tsx'
import { searchTexts } from './texts.ts'
import { useSearch } from './useSearch.ts'

interface Props {
  readonly pattern: Pattern
  readonly claim: Claim
  readonly options: SearchOptions
  onBack(): void
}

export function SearchProgress({ pattern, claim, options: { plan, budget }, onBack }: Props) {
  const { format } = useMessages()
  const text = useText()
  const texts = useTexts(searchTexts)
  const [shard, setShard] = useState(1)
  const request = useMemo(() => ({ target: plan.target, budget, shard }), [plan, budget, shard])
  const { status, progress, stop } = useSearch(request)
  const { counterexample, tried } = progress
  const isRunning = status === 'running'
  // The button that started the search is gone, so the focus moves to the message that replaces it.
  const message = useRef<HTMLParagraphElement>(null)
  useEffect(() => message.current?.focus(), [])
  const outcome = tried > 0 ? text(describeSearchOutcome(progress, pattern)) : ''
  const statusTexts = {
    running: counterexample ? texts.shrinking : texts.searching,
    done: outcome,
    stopped: `${texts.stopped} ${outcome}`,
    tooSlow: `${text(PROGRAM_TOO_SLOW)} ${outcome}`,
    failed: texts.failed,
  }
  return (
    <>
      <p ref={message} role="status" tabIndex={-1} className={css.status}>
        {statusTexts[status]}
      </p>
      {isRunning && (
        <label className={css.muted}>
          {/* The bar is indeterminate while the search shrinks a counterexample. */}
          <progress max={budget} value={counterexample ? undefined : tried} />
          <span>{texts.tried(format.number(tried), format.number(budget))}</span>
        </label>
      )}
      {!isRunning && counterexample && <SearchResult violation={counterexample} pattern={pattern} claim={claim} />}
      <div className={`${css.row} ${css.footer}`}>
        <button type="button" className={controls.button} onClick={isRunning ? stop : () => setShard(shard + 1)}>
          {isRunning ? texts.stop : texts.again}
        </button>
        <button type="button" className={controls.button} onClick={onBack}>
          {texts.back}
        </button>
      </div>
      {!isRunning && tried > 0 && hasStatecharts(plan.target.run) && (
        <p className={css.muted}>{`${text(describeSearchCoverage(progress, pattern))} ${texts.seeCoverage}`}</p>
      )}
      {!isRunning && !counterexample && <KnownViolation pattern={pattern} claim={claim} />}
    </>
  )
}
