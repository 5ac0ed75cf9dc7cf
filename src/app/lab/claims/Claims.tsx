// The list of claims, each with its status at the playhead. A title unfolds into what the claim means and assumes.

import { useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText } from '../../ui/i18n/messages.ts'
import { openSearch, useUiStore } from '../../ui/state/uiStore.ts'
import css from './Claims.module.css'
import { Evidence } from './Evidence.tsx'
import { type ClaimProps, StatusLines } from './StatusLines.tsx'
import { useClaimTexts } from './useClaimTexts.ts'
import { type ClaimVerdict, summarizeVerdicts, useVerdicts } from './useVerdicts.ts'
import { VerdictIcon } from './VerdictIcon.tsx'

export function Claims({ pattern }: { readonly pattern: Pattern }) {
  const texts = useClaimTexts()
  const verdicts = useVerdicts(pattern)
  if (verdicts.length === 0) return <p className={css.help}>{texts.none}</p>
  return (
    <>
      <p className={css.help}>{texts.help}</p>
      {[...new Set(verdicts.map(({ claim }) => claim.group))].map((group) => {
        const list = { pattern, verdicts: verdicts.filter(({ claim }) => claim.group === group) }
        return group ? <ClaimGroup key={group.en} title={group} {...list} /> : <ClaimList key="" {...list} />
      })}
    </>
  )
}

interface ListProps {
  readonly pattern: Pattern
  readonly verdicts: readonly ClaimVerdict[]
}

/** It unfolds when one of its claims is violated. */
function ClaimGroup({ title, ...list }: ListProps & { readonly title: LocalizedText }) {
  const texts = useClaimTexts()
  const text = useText()
  const { kind, count } = summarizeVerdicts(list.verdicts)
  return (
    <details className={css.group} open={kind === 'violated'}>
      <summary>
        <span>{text(title)}</span> <small data-verdict={kind}>{texts.chip[kind](count)}</small>
      </summary>
      <ClaimList {...list} />
    </details>
  )
}

function ClaimList({ pattern, verdicts }: ListProps) {
  return (
    <ul className={css.claims}>
      {verdicts.map((verdict) => (
        <ClaimItem key={verdict.claim.id} pattern={pattern} {...verdict} />
      ))}
    </ul>
  )
}

function ClaimItem(props: ClaimProps) {
  const { pattern, claim, promised, status } = props
  const text = useText()
  const [isOpen, setOpen] = useState(false)
  const run = useSession((session) => session.run)
  const isSelected = useUiStore(({ violation }) => violation?.run === run && violation?.claim === claim.id)
  return (
    <li className={css.claim} data-verdict={status.kind}>
      <VerdictIcon kind={status.kind} promised={promised} />
      <div className={css.body}>
        <div>
          <button type="button" className={css.title} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <span>{text(claim.title)}</span>
            <Icon name={isOpen ? 'chevronUp' : 'chevronDown'} size={16} />
          </button>
          <StatusLines {...props} detailed={isOpen} />
        </div>
        {status.kind === 'violated' && (isOpen || isSelected) && <Evidence pattern={pattern} ids={status.evidence} />}
        {isOpen && <Definition claim={claim} />}
      </div>
    </li>
  )
}

function Definition({ claim }: Pick<ClaimProps, 'claim'>) {
  const texts = useClaimTexts()
  const text = useText()
  // The search would solve a challenge for the learner.
  const canSearch = useSession(({ run }) => run?.challenge === undefined)
  return (
    <>
      <p className={css.definition}>
        <b>{texts.kind[claim.kind]}</b> <span>{text(claim.sentence)}</span>
      </p>
      <p className={css.definition}>
        <b>{texts.assumptions}</b> <span>{text(claim.assumes)}</span>
      </p>
      {canSearch && (
        <button type="button" className={`${controls.button} ${css.search}`} onClick={() => openSearch(claim.id)}>
          <Icon name="search" size={16} />
          {texts.searchForViolation}
        </button>
      )}
    </>
  )
}
