// The panel of an exercise: the editor, and beside or below it the task, the checks, the debugger, the reference and the output.
import { useMemo, useRef } from 'react'
import { type AnyExercise, isGraded, setupOf } from '../../../exercises/exercise.ts'
import { problemOf } from '../../../runs/grading/describeStop.ts'
import { PROGRAM_TOO_LONG } from '../../../runs/reading/exerciseDraft.ts'
import { useSession } from '../../../session/store.ts'
import { PROGRAM_LENGTH_MAX } from '../../../sim/limits.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useProgramError } from '../../ui/notices/useProgramError.ts'
import { useAnswer, useShownProgram } from './answerStore.ts'
import { RunCost } from './blankPage/RunCost.tsx'
import { WorkloadBar } from './blankPage/WorkloadBar.tsx'
import { useChecks } from './checkStore.ts'
import { DraftBanner } from './DraftBanner.tsx'
import { DebugTab } from './debug/DebugTab.tsx'
import { useDebugger } from './debug/useDebugger.ts'
import css from './Exercise.module.css'
import { ExerciseTabs } from './ExerciseTabs.tsx'
import { ExerciseToolbar } from './ExerciseToolbar.tsx'
import { CodeEditor, type EditorHandle } from './editor/CodeEditor.tsx'
import { exerciseTexts } from './texts.ts'
import { useAreTabsBeside } from './useExerciseLayout.ts'

interface Props {
  readonly exercise: AnyExercise
  readonly run: Run
}

export function ExercisePanel({ exercise, run }: Props) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const editor = useRef<EditorHandle>(null)
  const { draft, revision, isOwn } = useAnswer()
  const { template, contract } = setupOf(exercise, run.variant)
  const program = run.program ?? ''
  const source = useShownProgram(run)
  const error = useProgramError()
  const areTabsBeside = useAreTabsBeside()
  const limit = useSession((session) => session.limit)
  const pattern = useSession((session) => session.pattern)
  const problemOfRun = useMemo(
    () => (limit && pattern ? problemOf(limit, { program }, pattern) : undefined),
    [limit, program, pattern],
  )
  const problemOfChecks = useChecks(({ checks }) => checks.find(({ failure }) => failure?.problem)?.failure?.problem)
  // A problem's line number only applies to the text that was run.
  const problem = source === program ? (problemOfRun ?? problemOfChecks) : undefined
  const alert = source.length > PROGRAM_LENGTH_MAX ? PROGRAM_TOO_LONG : error
  const errorLine = source === program ? problemOfRun?.line : undefined
  const debug = useDebugger(exercise.id, source)
  const goToLine = (line: number) => editor.current?.goToLine(line)
  return (
    <div className={css.panel} data-tabs-beside={areTabsBeside}>
      <div className={css.code}>
        <ExerciseToolbar exercise={exercise} template={text(template)} source={source} />
        {!isGraded(exercise) && <WorkloadBar exercise={exercise} run={run} />}
        <DraftBanner program={program} template={text(template)} />
        <CodeEditor
          ref={editor}
          id={exercise.id}
          contract={contract}
          source={source}
          problem={problem}
          handled={debug.handled}
          draft={draft}
          revision={revision}
          readOnly={!isOwn}
        />
        <div role="status">
          {alert && (
            <p className={css.error}>
              <Icon name="warning" size={16} />
              <span>
                <TextWithCode text={text(alert)} />{' '}
                {errorLine !== undefined && (
                  <button type="button" className={controls.link} onClick={() => goToLine(errorLine)}>
                    {texts.goToLine(errorLine)}
                  </button>
                )}
              </span>
            </p>
          )}
        </div>
        {!isGraded(exercise) && <RunCost />}
      </div>
      <ExerciseTabs
        exercise={exercise}
        run={run}
        isBeside={areTabsBeside}
        debugTab={<DebugTab {...debug} onGoToLine={goToLine} />}
      />
    </div>
  )
}
