// The mark, the requirements that the answer meets, the result of each check, and what to do next once they all pass.
import { type ReactNode, useMemo } from 'react'
import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import { listChecks } from '../../../exercises/checks.ts'
import type { LoadedExercise } from '../../../exercises/exercise.ts'
import { exerciseCards } from '../../../exercises/registry.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Check, CheckFailure } from '../../../runs/grading/answer.ts'
import { type Cap, describeCap } from '../../../runs/grading/cap.ts'
import { TOO_SLOW_TO_JUDGE } from '../../../runs/grading/gradeResult.ts'
import { type Marking, markChecks } from '../../../runs/grading/mark.ts'
import { mayBeSymptom } from '../../../runs/grading/shownFailure.ts'
import { useSession } from '../../../session/store.ts'
import { PROGRAM_LENGTH_MAX } from '../../../sim/limits.ts'
import type { Run } from '../../../sim/run.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Icon } from '../../../view/icons.tsx'
import { VerdictIcon } from '../../lab/claims/VerdictIcon.tsx'
import { useLink } from '../../lab/share/useLink.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { NextPart } from '../course/NextPart.tsx'
import { useShownProgram } from './answerStore.ts'
import css from './Checklist.module.css'
import { hasPassed, restartChecks, useChecks } from './checkStore.ts'
import { LevelTable } from './LevelTable.tsx'
import { openExercise } from './openExercise.ts'
import { Reason, RequirementList } from './RequirementList.tsx'
import { showFailure, useShownFailure, watchCheck } from './showCheck.ts'
import { exerciseTexts } from './texts.ts'
import { WatchButton } from './WatchButton.tsx'

interface ExerciseProps {
  readonly exercise: LoadedExercise
}

const toPercent = ({ mark }: Marking) => Math.round(100 * mark)

/** Returns null until all the checks have run. */
function useMarking(exercise: LoadedExercise): Marking | null {
  const { status, checks } = useChecks()
  return status === 'graded' ? markChecks(exercise, checks) : null
}

/** The badge of the Checks tab. */
export function CheckScore({ exercise }: ExerciseProps) {
  const texts = useTexts(exerciseTexts)
  const state = useChecks()
  const marking = useMarking(exercise)
  if (state.status === 'grading') return <span className={css.score}>…</span>
  if (!marking) return null
  return (
    <span className={css.score} data-outcome={hasPassed(state) ? 'passed' : 'failed'}>
      {hasPassed(state) && <Icon name="check" size={14} />}
      <span>{texts.percent(toPercent(marking))}</span>
    </span>
  )
}

/** Announces the result and the failure on the stage to screen readers, whichever tab is open. */
export function CheckAnnouncement({ exercise }: ExerciseProps) {
  const texts = useTexts(exerciseTexts)
  const marking = useMarking(exercise)
  const text = useText()
  const { why } = useShownFailure()
  return (
    <>
      <p className="visually-hidden" role="status">
        {marking && texts.mark(toPercent(marking))}
      </p>
      <p className="visually-hidden" role="status">
        {why && <TextWithCode text={text(why)} />}
      </p>
    </>
  )
}

export function Checklist({ exercise, run }: ExerciseProps & { readonly run: Run }) {
  const texts = useTexts(exerciseTexts)
  const state = useChecks()
  const pattern = useSession((session) => session.pattern)
  const marking = useMarking(exercise)
  const plannedChecks = useMemo(() => listChecks(exercise), [exercise])
  const checkList = (
    <ol aria-label={texts.eachCheck}>
      {plannedChecks.map(({ id, title }, index) => (
        <CheckItem key={id} exercise={exercise} title={title} check={state.checks[index]} />
      ))}
    </ol>
  )
  if (!marking)
    return (
      <div className={css.checklist}>
        <Progress total={plannedChecks.length} />
        {checkList}
      </div>
    )
  // The requirement that the program runs without error earns no points, so it is listed only when it costs some.
  const results = marking.requirements.filter(({ requirement, met }) => requirement.points > 0 || !met)
  const handIn = pattern && <HandIn pattern={pattern} run={run} />
  return (
    <div className={css.checklist}>
      {hasPassed(state) ? (
        <Success run={run}>{handIn}</Success>
      ) : (
        <div className={css.mark}>
          <h3>
            <span>{texts.mark(toPercent(marking))}</span> {marking.cap && <small>{texts.capped}</small>}
          </h3>
          {handIn}
        </div>
      )}
      <RequirementList
        exercise={exercise}
        label={texts.requirements}
        results={results.filter(({ requirement }) => !requirement.level)}
      />
      {results.some(({ requirement }) => requirement.level) && <LevelTable exercise={exercise} results={results} />}
      {marking.cap && <CapNotice cap={marking.cap} />}
      <details>
        <summary>{texts.eachCheck}</summary>
        {checkList}
      </details>
    </div>
  )
}

function Progress({ total }: { readonly total: number }) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const { status, checks } = useChecks()
  const error = useSession((session) => session.error)
  if (status === 'waiting') return <p className={css.progress}>{error ? text(error) : texts.checksWaiting}</p>
  if (status === 'grading')
    return (
      <p className={css.progress}>
        <span>{texts.checking(Math.min(checks.length + 1, total), total)}</span>
        <progress aria-label={texts.tabs.checks} max={total} value={checks.length} />
      </p>
    )
  return (
    <p className={css.progress}>
      <span>{status === 'tooSlow' ? text(TOO_SLOW_TO_JUDGE) : texts.checksNotLoaded}</span>
      <button type="button" className={controls.link} onClick={restartChecks}>
        {m.page.retry}
      </button>
    </p>
  )
}

interface CheckItemProps extends ExerciseProps {
  readonly title: LocalizedText
  readonly check: Check | undefined
}

function CheckItem({ exercise, title, check }: CheckItemProps) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const failure = check?.failure
  // Once the checks have ended, the requirements give the reasons. Until then, a later check may find a symptom's cause.
  const hidesReason = useChecks(
    ({ status, checks }) =>
      status === 'graded' ||
      (status === 'grading' && mayBeSymptom(exercise, failure)) ||
      checks.find((one) => one.failure && one.failure.claim === failure?.claim) !== check,
  )
  const verdict = failure ? 'violated' : check ? 'held' : 'pending'
  return (
    <li>
      <VerdictIcon kind={verdict} promised />
      <div>
        <p className={css.title}>
          <span className="visually-hidden">{texts.verdicts[verdict]}</span> <span>{text(title)}</span>
        </p>
        {failure && <Reason failure={failure} says={hidesReason ? null : failure.why} />}
      </div>
      {check && !failure && <WatchButton name={text(title)} onClick={() => void watchCheck(check)} />}
    </li>
  )
}

/** A partial mark counts too, so any answer that has a mark can be handed in. The editor may be ahead of the run. */
function HandIn({ pattern, run }: { readonly pattern: Pattern; readonly run: Run }) {
  const texts = useTexts(exerciseTexts)
  const program = useShownProgram(run)
  const link = useLink(
    useMemo(() => ({ ...run, program }), [run, program]),
    pattern,
  )
  return (
    <>
      <CopyButton
        text={link?.url ?? ''}
        title={texts.copyLink}
        disabled={!link || program.length > PROGRAM_LENGTH_MAX}
      />
      {link?.tooLong && <p className={css.tooLong}>{texts.linkTooLong}</p>}
    </>
  )
}

function Success({ run, children }: { readonly run: Run; readonly children: ReactNode }) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const next = exerciseCards[exerciseCards.findIndex(({ id }) => id === run.exercise) + 1] ?? BLANK_PAGE
  return (
    <div className={css.success}>
      <h3>{texts.allPassed}</h3>
      {children}
      <NextPart run={run} className={controls.primary}>
        <button type="button" className={controls.primary} onClick={() => void openExercise(next)}>
          <span>{texts.next(text(next.title))}</span>
          <Icon name="arrowRight" size={16} />
        </button>
      </NextPart>
    </div>
  )
}

/** Says why the mark is lower than the sum of the points, and offers the run that breaks the central guarantee. */
function CapNotice({ cap }: { readonly cap: Cap<CheckFailure> }) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  return (
    <p className={css.cap}>
      <span>{text(describeCap(cap))}</span>{' '}
      <button type="button" className={controls.link} onClick={() => void showFailure(cap.failure)}>
        {texts.showFailure}
      </button>
    </p>
  )
}
