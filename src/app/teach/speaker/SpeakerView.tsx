// The speaker window: the slide that the room sees, the next one, the answers and the notes. It forwards key presses to
// the main window.

import type { LocalizedText } from '../../../text/localizedText.ts'
import { parseMarkup } from '../../../text/markup.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import type { Cue, QuestionCue } from './protocol.ts'
import { SlideMirror } from './SlideMirror.tsx'
import css from './SpeakerView.module.css'
import { speakerTexts } from './texts.ts'
import { useMainWindow } from './useMainWindow.ts'

export function SpeakerView() {
  const m = useMessages()
  const texts = useTexts(speakerTexts)
  const { cue, sendKey } = useMainWindow()
  return (
    <main className={css.speaker}>
      {cue ? <Position cue={cue} /> : <p role="status">{texts.nothingOpen}</p>}
      <div className={css.column}>
        <SlideMirror title={texts.onScreen} />
        <nav className={css.navigation} aria-label={m.projector.controls}>
          <button type="button" className={controls.button} onClick={() => sendKey('PageUp')}>
            {m.walkthrough.back}
          </button>
          {cue?.progress && (
            <button
              type="button"
              className={controls.button}
              disabled={cue.progress.phase === 'ended'}
              onClick={() => sendKey('r')}
            >
              {m.walkthrough.replay}
            </button>
          )}
          <button type="button" className={controls.primary} onClick={() => sendKey('PageDown')}>
            {m.walkthrough.next}
          </button>
        </nav>
        {cue && <UpNext cue={cue} />}
      </div>
      {cue && <Notes cue={cue} />}
    </main>
  )
}

function Position({ cue: { title, pattern, progress, plan } }: { readonly cue: Cue }) {
  const { walkthrough } = useMessages()
  const text = useText()
  const texts = useTexts(speakerTexts)
  const inStory = progress
    ? [walkthrough.step(progress.step + 1, progress.stepCount), texts.phases[progress.phase]]
    : [text(PART_KIND_NAMES[plan?.kind ?? 'run'])]
  const inPlan = plan
    ? [text(plan.title), walkthrough.part(plan.index + 1, plan.partCount), texts.timeRemaining(plan.minutes)]
    : []
  return (
    <header>
      <h1>{text(title)}</h1>
      <p>{[...(pattern ? [text(pattern)] : []), ...inStory].join(' · ')}</p>
      {plan && <p>{inPlan.join(' · ')}</p>}
    </header>
  )
}

function Notes({ cue: { caption, question, notes, progress, plan } }: { readonly cue: Cue }) {
  const text = useText()
  const planNotes = plan?.notes ?? []
  const texts = useTexts(speakerTexts)
  return (
    <div className={css.column}>
      {progress && (
        <section>
          <h2>{texts.fullText}</h2>
          <p aria-live="polite" className={css.caption}>
            {caption && <MarkedText text={caption} />}
          </p>
        </section>
      )}
      {notes.length + planNotes.length > 0 && (
        <section className={css.notes}>
          <h2>{texts.notes}</h2>
          {planNotes.map((note) => (
            <p key={note.en}>{text(note)}</p>
          ))}
          {notes.map((note) => (
            <p key={note.en}>
              <MarkedText text={note} />
            </p>
          ))}
        </section>
      )}
      {question && (
        <section>
          <h2>{texts.phases.asking}</h2>
          <AnsweredQuestion {...question} />
        </section>
      )}
    </div>
  )
}

function UpNext({ cue: { nextLeadIn, next, plan } }: { readonly cue: Cue }) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(speakerTexts)
  return (
    <>
      {next && (
        <section>
          <h2>{texts.nextSlide}</h2>
          {nextLeadIn && (
            <p>
              <em>
                <MarkedText text={nextLeadIn} />
              </em>
            </p>
          )}
          <p>
            <MarkedText text={next} />
          </p>
        </section>
      )}
      {plan?.next && (
        <section>
          <h2>{texts.nextPart}</h2>
          <p>{`${text(plan.next.title)} · ${m.walkthrough.minutes(plan.next.minutes)}`}</p>
        </section>
      )}
    </>
  )
}

/** Explains the wrong answers too, because part of the class will have chosen them. */
function AnsweredQuestion({ asks, answers }: QuestionCue) {
  const texts = useTexts(speakerTexts)
  return (
    <>
      <p className={css.asks}>
        <MarkedText text={asks} />
      </p>
      <ol type="I" className={css.answers}>
        {answers.map(({ text, why, right }) => (
          <li key={text.en} data-correct={right}>
            <p className={css.asks}>
              <MarkedText text={text} /> {right && <span className={css.correct}>{texts.correct}</span>}
            </p>
            <p>
              <MarkedText text={why} />
            </p>
          </li>
        ))}
      </ol>
    </>
  )
}

/** Shows terms in bold. They open no definition, whose links would lead this window away from the presentation. */
function MarkedText({ text }: { readonly text: LocalizedText }) {
  const { language } = useMessages()
  return parseMarkup(text[language]).map((span, index) => {
    const Tag = span.style === 'bold' ? 'strong' : 'span'
    return <Tag key={index}>{span.text}</Tag>
  })
}
