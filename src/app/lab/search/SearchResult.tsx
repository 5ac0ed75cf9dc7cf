// Shows a counterexample: its interventions, why they violate the claim, and buttons to play or share the run.

import { useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import type { Violation } from '../../../search/attempt.ts'
import { describeViolationCause, toPresentableRun } from '../../../search/result.ts'
import type { Claim } from '../../../sim/claim.ts'
import { describeInterventionWithTime } from '../../../sim/interventions/wording/describe.ts'
import { createWording } from '../../../sim/interventions/wording/wording.ts'
import { Icon } from '../../../view/icons.tsx'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { WhyButton } from '../../display/why/WhyButton.tsx'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { describeMissingGuarantee } from '../claims/unmetAssumption.ts'
import { sharedUrl } from '../share/sharedUrl.ts'
import { shareTexts } from '../share/texts.ts'
import { useLink } from '../share/useLink.ts'
import css from './Search.module.css'
import { explainViolation, showViolation } from './showViolation.ts'
import { searchTexts } from './texts.ts'

interface Props {
  readonly violation: Violation
  readonly pattern: Pattern
  readonly claim: Claim
}

export function SearchResult({ violation, pattern, claim }: Props) {
  const m = useMessages()
  const texts = useTexts(searchTexts)
  const { language } = m
  const { variant, parameters, seed } = violation.run
  const topology = pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed)
  const wording = createWording(pattern, topology, language)
  const explanation = formatCaption(violation.why, language)
  const run = useMemo(() => toPresentableRun(violation, pattern, explanation), [violation, pattern, explanation])
  const link = useLink(run, pattern)
  const cause =
    (violation.isProgramError ? undefined : describeMissingGuarantee(violation, pattern, claim, language)) ??
    describeViolationCause(violation, pattern, claim)[language]
  const show = (skip: boolean) => void showViolation(run, claim.id, violation.at, skip)
  return (
    <>
      {run.interventions.length > 0 && (
        <div>
          <h3>{texts.steps}</h3>
          <ol className={css.interventions} aria-label={texts.steps}>
            {run.interventions.map((intervention, index) => (
              <li key={index}>{describeInterventionWithTime(intervention, wording)}</li>
            ))}
          </ol>
        </div>
      )}
      <div>
        <h3>{texts.whatHappens(violation.at)}</h3>
        <div className={css.explanation}>
          <p>{explanation}</p>
          <p className={css.muted}>{cause}</p>
        </div>
      </div>
      <div className={css.row}>
        <button type="button" className={controls.primary} onClick={() => show(false)}>
          <Icon name="play" size={16} />
          {texts.play}
        </button>
        <button type="button" className={controls.button} onClick={() => show(true)}>
          {texts.skip}
        </button>
        {!violation.isProgramError && (
          <WhyButton claim={claim.id} onExplain={() => void explainViolation(run, claim.id, violation.at)} />
        )}
        <CopyButton
          text={link ? sharedUrl(link.url, m.language) : ''}
          title={shareTexts[m.language].share.copyLink}
          disabled={!link}
        />
      </div>
    </>
  )
}
