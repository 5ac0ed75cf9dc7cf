// What happened in the chosen cell: its objectives, what went wrong and how, and the measurements folded away.
import { useLayoutEffect, useMemo } from 'react'
import type { Design } from '../../../designer/design.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { lastEndUs } from '../../../search/weakPoints/faults.ts'
import { worstViolation } from '../../../search/weakPoints/ranking.ts'
import type { CaseResult } from '../../../search/weakPoints/table.ts'
import { idsWith } from '../../../search/weakPoints/weakPoints.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { Steps } from '../../lab/why/Steps.tsx'
import why from '../../lab/why/Why.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import type { Cell } from './cells.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { weakPointsTexts } from './texts.ts'
import { useCellTitle } from './useCellTitle.ts'
import css from './WeakPoints.module.css'

interface Props {
  readonly design: Design
  readonly pattern: Pattern
  readonly seed: number
  readonly cell: Cell
  readonly result: CaseResult
  /** True if the design misses an objective in normal operation, or will in time. */
  readonly isUnsound: boolean
  /** True if the stage shows this cell's run. */
  readonly isPlayed: boolean
}

export function CellReport({ design, pattern, seed, cell, result, isUnsound, isPlayed }: Props) {
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const { limits } = useMessages()
  const title = useCellTitle(design)(cell)
  const { verdicts, violations, collapse, outage, limit } = result
  const worst = worstViolation(result)
  const steps = useMemo(
    () => worst?.cause.steps.map((step) => ({ ...step, at: Math.round(step.at * US_PER_MS) })) ?? [],
    [worst],
  )
  const lastStep = steps.at(-1)
  const showsSteps = isPlayed && lastStep !== undefined
  useLayoutEffect(() => {
    useUiStore.setState({ isRunExplained: showsSteps })
    return () => useUiStore.setState({ isRunExplained: false })
  }, [showsSteps])
  const isUntested = !limit && idsWith('untested', result).length > 0
  const objectives = pattern.claims.flatMap(({ id, title }) => {
    const verdict = verdicts[id]
    return verdict && !(worst && verdict === 'held') ? [{ id, title, verdict }] : []
  })
  return (
    <section className={css.section} aria-label={title}>
      <h3>{title}</h3>
      <ul className={css.objectives}>
        {objectives.map((objective) => (
          <li key={objective.id}>
            <span role="img" aria-label={t.verdicts[objective.verdict]}>
              <StatusIcon status={objective.verdict} />
            </span>
            {text(objective.title)}
          </li>
        ))}
      </ul>
      {outage && <p>{text(outage.text)}</p>}
      {worst && <p>{text(worst.cause.summary)}</p>}
      {collapse && <p className={css.note}>{text(collapse)}</p>}
      {showsSteps && (
        <div className={why.parts}>
          <Steps key={cell.id} explanation={{ steps, faults: [], faultsNote: null }} endUs={lastStep.at} />
        </div>
      )}
      {limit && <p>{t.stopped(limits[limit])}</p>}
      {isUntested && !worst && <p>{isUnsound ? t.tooShort : t.untested}</p>}
      {objectives.length === 0 && <p>{t.needsFault}</p>}
      <details className={css.details}>
        <summary>{t.details}</summary>
        {violations.map(({ objective, cause }) => (
          <p key={objective}>
            <b>{objectives.filter(({ id }) => id === objective).map((missed) => text(missed.title))}</b>
            <br />
            {text(cause.text)}
          </p>
        ))}
        {isUntested && !isUnsound && <p>{t.trafficNeeded}</p>}
        {cell.fault && <p>{t.method(seed, lastEndUs(cell.interventions))}</p>}
      </details>
    </section>
  )
}
