// The tabs beside or below the editor. Below it, they can be folded away to enlarge the editor.
import type { ReactNode } from 'react'
import { type AnyExercise, isGraded, setupOf } from '../../../exercises/exercise.ts'
import type { Run } from '../../../sim/run.ts'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { Tabs } from '../../ui/components/Tabs.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { WorkloadTask } from './blankPage/WorkloadTask.tsx'
import { CheckAnnouncement, Checklist, CheckScore } from './Checklist.tsx'
import css from './Exercise.module.css'
import { Output } from './Output.tsx'
import { Reference } from './Reference.tsx'
import { Task } from './Task.tsx'
import { TAB_IDS, useOpenTab, useTabState } from './tabState.ts'
import { exerciseTexts } from './texts.ts'

interface Props {
  readonly exercise: AnyExercise
  readonly run: Run
  readonly isBeside: boolean
  readonly debugTab: ReactNode
}

export function ExerciseTabs({ exercise, run, isBeside, debugTab }: Props) {
  const texts = useTexts(exerciseTexts)
  const tab = useOpenTab(exercise.id)
  const isFolded = useTabState((state) => state.isFolded) && !isBeside
  const hasChecks = isGraded(exercise)
  const setup = setupOf(exercise, run.variant)
  const tabs = TAB_IDS.filter((id) => id !== 'checks' || hasChecks).map((id) => ({
    id,
    title: texts.tabs[id],
    badge: id === 'checks' && hasChecks && <CheckScore exercise={exercise} />,
  }))
  return (
    <div className={css.tabs} data-folded={isFolded} data-active={tab}>
      {!isBeside && (
        <IconButton
          icon="chevronDown"
          size={18}
          className={css.fold}
          title={texts.enlargeEditor}
          aria-pressed={isFolded}
          onClick={() => useTabState.setState({ isFolded: !isFolded })}
        />
      )}
      <Tabs
        label={texts.tabs.label}
        tabs={tabs}
        active={tab}
        onChange={(next) => useTabState.setState({ exercise: exercise.id, tab: next, isFolded: false })}
      >
        {tab === 'task' && (hasChecks ? <Task exercise={exercise} /> : <WorkloadTask workload={setup} />)}
        {tab === 'checks' && hasChecks && <Checklist exercise={exercise} run={run} />}
        {tab === 'debug' && !isFolded && debugTab}
        {tab === 'reference' && <Reference contract={setup.contract} />}
        {tab === 'output' && <Output />}
      </Tabs>
      {hasChecks && <CheckAnnouncement exercise={exercise} />}
    </div>
  )
}
