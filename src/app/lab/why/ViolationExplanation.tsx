// The three parts of an explanation. What went wrong is shown immediately, and the rest once it has been tested.

import { useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { findLessonId, lessonLink } from '../../../runs/links/lessonLink.ts'
import { explain, hasRemedies } from '../../../runs/why/explanation.ts'
import type { Headline } from '../../../session/playback/headlines.ts'
import { recording, useSession } from '../../../session/store.ts'
import type { Claim } from '../../../sim/claim.ts'
import { startTime } from '../../../sim/intervention.ts'
import type { Run } from '../../../sim/run.ts'
import type { ClaimViolated } from '../../../sim/trace.ts'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { Evidence } from '../claims/Evidence.tsx'
import { ClipButton } from '../exports/clip/ClipButton.tsx'
import type { ScriptWriter } from '../exports/clip/script.ts'
import { PageLink } from '../share/PageLink.tsx'
import { Remedies } from './Remedies.tsx'
import { Steps } from './Steps.tsx'
import { whyTexts } from './texts.ts'
import { useFindings } from './useFindings.ts'
import { ViolationDiagram } from './ViolationDiagram.tsx'
import css from './Why.module.css'

interface Props {
  readonly title: string
  readonly run: Run
  readonly pattern: Pattern
  readonly claim: Claim
  readonly violation: Headline
}

export function ViolationExplanation({ title, run, pattern, claim, violation }: Props) {
  const { language } = useMessages()
  const texts = useTexts(whyTexts)
  const compact = useCompact()
  const topology = useSession((session) => session.topology)
  const { findings, retry } = useFindings(run, violation)
  const { account, t, index } = violation
  const explanation = useMemo(() => explain(run, pattern, account, findings), [run, pattern, account, findings])
  const { what, diagram, remedies, remediesNote } = explanation
  // The remedies name the weakness that a challenge asks for, and the lesson shows how to exploit it.
  const isUnsolved = useUiStore(({ solvedRun }) => run.challenge !== undefined && solvedRun !== run)
  const isOnWeakPoints = useUiStore(({ designTab }) => designTab === 'weakPoints')
  const { evidence = [] } = (recording().events.at(index) as ClaimViolated | undefined) ?? {}
  const lessonId = run.program === undefined && !isUnsolved ? findLessonId(run.pattern) : undefined
  // The needed faults go among the steps, which would move if they were shown before.
  const showsSteps = findings || retry || run.interventions.every((line) => line.kind === 'ask' || startTime(line) > t)
  // On a small screen, the headline just above the sheet has the sentence, and the steps must be in view.
  const isBelowHeadline = useSession(({ comparison }) => !comparison || comparison.pair !== undefined) && compact
  const drawing = diagram && topology && <ViolationDiagram diagram={diagram} topology={topology} />
  // A clip hides the remedies whenever the panel does.
  const subject = { ...explanation, ...(isUnsolved && { remedies: [], remediesNote: null }), title, endUs: t }
  const writeScript: ScriptWriter = async (...options) =>
    (await import('./explanationScript.ts')).writeExplanationScript(subject, ...options)
  return (
    <>
      <section className={isBelowHeadline ? 'visually-hidden' : undefined}>
        <h3>{texts.whatWentWrong}</h3>
        <p className={css.what}>
          {run.exercise ? <TextWithCode text={what[language]} /> : formatCaption(what, language)}
        </p>
        {!isBelowHeadline && drawing}
      </section>
      {showsSteps && (
        <Steps
          explanation={explanation}
          endUs={t}
          action={<ClipButton title={texts.exportClip} writeScript={writeScript} isDisabled={!findings && !retry} />}
        >
          {account.steps.length === 0 && <Evidence pattern={pattern} ids={evidence} />}
          {isBelowHeadline && drawing}
        </Steps>
      )}
      <section>
        {showsSteps && hasRemedies(run) && <h3>{texts.whatPreventsIt}</h3>}
        <p role="status" className={findings ? 'visually-hidden' : css.note}>
          {findings ? texts.tested : retry ? texts.failed : texts.testing}
        </p>
        {retry && (
          <button type="button" className={`${controls.button} ${css.retry}`} onClick={retry}>
            {texts.retry}
          </button>
        )}
        {findings?.remedies && isUnsolved && <p className={css.note}>{texts.afterChallenge}</p>}
        {!isUnsolved && remedies.length > 0 && <Remedies remedies={remedies} atUs={t} />}
        {!isUnsolved && remediesNote && <p>{remediesNote[language]}</p>}
      </section>
      {run.design && !isUnsolved && !isOnWeakPoints && <p className={css.note}>{texts.designRemedies}</p>}
      {lessonId && (
        <PageLink className={controls.link} hash={lessonLink(lessonId, claim.counterexample)}>
          {texts.lesson}
        </PageLink>
      )}
    </>
  )
}
