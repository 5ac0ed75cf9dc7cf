// What happened in the chosen cell: its objectives, and what went wrong.
import type { Design } from '../../../designer/design.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { CaseResult } from '../../../weakPoints/cases/table.ts'
import { shownOutages, shownViolations, shownWarnings, withWarnings } from '../../../weakPoints/report/findings.ts'
import { explainUntested } from '../../../weakPoints/report/neverTested.ts'
import { growingBacklogs } from '../../../weakPoints/warnings/growingBacklogs.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import type { Cell } from './cells.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { weakPointsTexts } from './texts.ts'
import { useCellTitle } from './useCellTitle.ts'
import css from './WeakPoints.module.css'

interface Props {
  readonly design: Design
  readonly pattern: Pattern
  readonly cell: Cell
  readonly result: CaseResult
}

export function CellReport({ design, pattern, cell, result }: Props) {
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const { limits } = useMessages()
  const title = useCellTitle(design)(cell)
  const { verdicts, collapse, sameWithoutFault, limit } = result
  const { reasons, isUnexplained } = explainUntested(design, result)
  const shown = shownViolations(result)
  const isUntested = !limit && shown.length === 0 && isUnexplained
  // A tick from the short run would contradict the longer one that is played.
  const hasMiss = shown.length > 0 || Boolean(result.pileUp?.miss)
  const objectives = pattern.claims.flatMap(({ id, title }) => {
    const verdict = verdicts[id]
    return verdict && !sameWithoutFault.includes(id) && !(hasMiss && verdict === 'held') ? [{ id, title, verdict }] : []
  })
  const outages = shownOutages(result).map((outage) => <p key={outage.text.en}>{text(outage.text)}</p>)
  const warnings = shownWarnings(result).map((warning) => (
    <p key={warning.kind} className={css.warning}>
      <StatusIcon status="unfinished" />
      <span>{text(warning.text)}</span>
    </p>
  ))
  const isBacklogGrowing = !cell.fault && growingBacklogs(design).length > 0
  return (
    <section className={css.section} aria-label={title}>
      <h3>{title}</h3>
      <ul className={css.objectives}>
        {objectives.map((objective) => (
          <li key={objective.id}>
            <span role="img" aria-label={t.verdicts[objective.verdict]}>
              <StatusIcon status={objective.verdict} />
            </span>
            <span>{text(objective.title)}</span>
          </li>
        ))}
      </ul>
      {withWarnings(result, outages, warnings)}
      {shown.map(({ objective, cause }) => (
        <p key={objective}>{text(cause.summary)}</p>
      ))}
      {collapse && <p className={css.note}>{text(collapse)}</p>}
      {limit && <p>{t.stopped(limits[limit])}</p>}
      {[...new Set(reasons.map(text))].map((reason) => (
        <p key={reason}>{reason}</p>
      ))}
      {isUntested && <p>{isBacklogGrowing ? t.tooShort : t.untested}</p>}
      {sameWithoutFault.length > 0 && <p className={css.note}>{t.sameWithoutFault}</p>}
      {Object.keys(verdicts).length === 0 && <p>{t.needsFault}</p>}
    </section>
  )
}
