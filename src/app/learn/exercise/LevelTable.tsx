// The result and the cost of each level of an exercise. A level unfolds into its requirements.
import { useState } from 'react'
import type { LoadedExercise } from '../../../exercises/exercise.ts'
import type { Check, CheckFailure } from '../../../runs/grading/answer.ts'
import type { CostMetric } from '../../../runs/grading/cost.ts'
import { type LevelResult, levelResults } from '../../../runs/grading/levelResults.ts'
import type { RequirementResult } from '../../../runs/grading/mark.ts'
import { Icon } from '../../../view/icons.tsx'
import { VerdictIcon } from '../../lab/claims/VerdictIcon.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useChecks } from './checkStore.ts'
import { previousCostOf } from './costHistory.ts'
import css from './LevelTable.module.css'
import { Reason, RequirementList } from './RequirementList.tsx'
import { watchCheck } from './showCheck.ts'
import { exerciseTexts } from './texts.ts'
import { useShownMetrics } from './useShownMetrics.ts'
import { WatchButton } from './WatchButton.tsx'

interface Props {
  readonly exercise: LoadedExercise
  readonly results: readonly RequirementResult[]
}

export function LevelTable({ exercise, results }: Props) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const checks = useChecks((state) => state.checks)
  const metrics = useShownMetrics()
  const levels = levelResults(exercise, checks)
  const firstFailed = levels.find(({ passed }) => !passed)
  const sharedFailures = results
    .filter(({ requirement }) => !requirement.level)
    .flatMap(({ requirement }) => checks.flatMap(({ broken }) => broken[requirement.id] ?? []))
  return (
    <table className={css.levels} aria-label={texts.levels}>
      <thead>
        <tr>
          <th scope="col">{texts.level}</th>
          {metrics.map(({ id, title }) => (
            <th key={id} scope="col">
              {text(title)}
            </th>
          ))}
          <td />
        </tr>
      </thead>
      {levels.map((level) => {
        const firstScene = exercise.scenes.find((scene) => scene.level === level.id)
        const check = checks.find(({ id }) => id === firstScene?.id)
        return (
          check && (
            <LevelRows
              key={level.id}
              exercise={exercise}
              level={level}
              metrics={metrics}
              check={check}
              results={results.filter(({ requirement }) => requirement.level === level.id)}
              sharedFailure={sharedFailures.find((failure) => failure.level === level.id)}
              startsOpen={level === firstFailed}
            />
          )
        )
      })}
    </table>
  )
}

interface LevelRowsProps extends Props {
  readonly level: LevelResult
  readonly metrics: readonly CostMetric[]
  /** The check in which the level's cost is measured. */
  readonly check: Check
  /** A run of this level that breaks a requirement common to all levels. */
  readonly sharedFailure: CheckFailure | undefined
  readonly startsOpen: boolean
}

function LevelRows({ exercise, level, metrics, check, results, sharedFailure, startsOpen }: LevelRowsProps) {
  const texts = useTexts(exerciseTexts)
  const title = useText()(level.title)
  const [isOpen, setOpen] = useState(startsOpen)
  const verdict = level.passed ? 'held' : 'violated'
  const previous = previousCostOf(exercise.id, check)
  return (
    <tbody>
      <tr>
        <th scope="row">
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <VerdictIcon kind={verdict} promised />
            <span className="visually-hidden">{texts.verdicts[verdict]}</span> <span>{title}</span>
            <Icon name={isOpen ? 'chevronUp' : 'chevronDown'} size={14} />
          </button>
        </th>
        {metrics.map(({ id, format }) => (
          <CostCell key={id} format={format} value={level.cost?.[id]} previous={previous?.[id]} />
        ))}
        <td>
          <WatchButton name={title} onClick={() => void watchCheck(check)} />
        </td>
      </tr>
      {isOpen && (
        <tr>
          <td colSpan={metrics.length + 2}>
            <RequirementList exercise={exercise} label={title} results={results}>
              {sharedFailure && results.every(({ failure }) => !failure) && (
                <li>
                  <VerdictIcon kind="violated" promised />
                  <div>
                    <Reason failure={sharedFailure} />
                    <p>{texts.sharedFailure}</p>
                  </div>
                </li>
              )}
            </RequirementList>
          </td>
        </tr>
      )}
    </tbody>
  )
}

interface CostCellProps extends Pick<CostMetric, 'format'> {
  readonly value: number | undefined
  readonly previous: number | undefined
}

function CostCell({ format, value, previous }: CostCellProps) {
  const { language } = useMessages()
  const texts = useTexts(exerciseTexts)
  if (value === undefined) return <td />
  const hasChanged = previous !== undefined && format(previous, language) !== format(value, language)
  return (
    <td data-improved={hasChanged && value < previous}>
      <span>{format(value, language)}</span>{' '}
      {hasChanged && <small>{texts.previously(format(previous, language))}</small>}
    </td>
  )
}
