// Lays out one slide. It scales with its container, so the same markup serves the preview and the printed page.

import { useMemo } from 'react'
import { parseMarkup } from '../../../../text/markup.ts'
import { toDataUrl } from '../../../lab/exports/svg/exportImage.ts'
import { encodeQr, MAX_LARGE_QR_LENGTH } from '../../../lab/share/encodeQr.ts'
import { QrImage } from '../../../lab/share/QrCode.tsx'
import { OutageSource } from '../../../learn/walkthrough/narration/OutageSource.tsx'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { answerNumeral } from '../../answerNumeral.ts'
import { FittedPoints, MAX_POINT_SIZE } from '../../projector/FittedPoints.tsx'
import { shrinkBeyond } from '../../projector/shrinkBeyond.ts'
import type { Still } from '../../stills/still.ts'
import { printableLink } from './printableLink.ts'
import css from './SlidePage.module.css'
import type { ExplainedAnswer, Slide } from './slide.ts'

export function SlidePage({ slide, number }: { readonly slide: Slide; readonly number: number }) {
  const { kind, context, heading, link } = slide
  const stills = 'stills' in slide ? slide.stills : []
  const code = useMemo(() => link && encodeQr(link, kind === 'cover' ? MAX_LARGE_QR_LENGTH : undefined), [link, kind])
  return (
    <article className={css.page} data-theme="light">
      <div className={css.slide} data-kind={kind} data-illustrated={stills.length > 0}>
        <header className={css.header}>
          <p>{context.join(' · ')}</p>
          <h2>{kind === 'step' || kind === 'question' ? <StoryText text={heading} /> : heading}</h2>
        </header>
        {stills.length > 0 && (
          <div className={css.main}>
            <Stills stills={stills} />
            {kind === 'step' && slide.answers.map((answer) => <Answer key={answer.numeral} {...answer} />)}
          </div>
        )}
        <div className={css.text}>
          <SlideText slide={slide} />
        </div>
        <footer className={css.footer}>
          <span>{number}</span>
          {link && <a href={printableLink(link, location.href)}>{link}</a>}
        </footer>
        <div className={css.qrCode}>{code && <QrImage code={code} />}</div>
      </div>
    </article>
  )
}

function SlideText({ slide }: { readonly slide: Slide }) {
  switch (slide.kind) {
    case 'cover':
      return slide.points.length > 0 && <FittedPoints points={slide.points} isNumbered maxSize={1} />
    case 'points':
      return <FittedPoints points={slide.points} maxSize={MAX_POINT_SIZE} />
    case 'step':
      return (
        <div style={shrinkBeyond(330, slide.caption.length + (slide.leadIn?.length ?? 0))}>
          {slide.leadIn && (
            <p className={css.leadIn}>
              <StoryText text={slide.leadIn} />
            </p>
          )}
          <p>
            <StoryText text={slide.caption} />
          </p>
        </div>
      )
    case 'ending':
      return (
        <>
          <p>
            <StoryText text={slide.limits} />
          </p>
          {slide.source && <OutageSource source={slide.source} />}
        </>
      )
    case 'question':
      return (
        <ol className={css.choices}>
          {slide.choices.map((choice, index) => (
            <li key={choice}>
              <b>{answerNumeral(index)}</b>
              <span>
                <StoryText text={choice} />
              </span>
            </li>
          ))}
        </ol>
      )
    case 'assignment': {
      const paragraphs = slide.explanation ? [slide.explanation] : slide.paragraphs
      return (
        <div style={shrinkBeyond(slide.stills.length > 0 ? 350 : 900, paragraphs.join('').length)}>
          {paragraphs.map((paragraph, index) => (
            <p key={index}>{paragraph}</p>
          ))}
          {slide.goals && (
            <ul className={css.goals}>
              {slide.goals.map((goal) => (
                <li key={goal}>{goal}</li>
              ))}
            </ul>
          )}
        </div>
      )
    }
  }
}

function Stills({ stills }: { readonly stills: readonly Still[] }) {
  return (
    <div className={css.stills}>
      {stills.map((still, index) => (
        <figure key={index}>
          {still.title && <figcaption>{still.title}</figcaption>}
          <img src={toDataUrl(still)} alt={still.description} />
        </figure>
      ))}
    </div>
  )
}

function Answer({ numeral, text, why, isCorrect }: ExplainedAnswer) {
  const m = useMessages()
  const label = `${numeral}.`
  return (
    <p className={css.answer} data-correct={isCorrect}>
      <strong>
        <span>{isCorrect ? `${m.walkthrough.correctAnswer} ${label}` : label}</span> <StoryText text={text} />
      </strong>
      <StoryText text={why} />
    </p>
  )
}

const MARKUP_TAGS = { plain: 'span', bold: 'strong', italic: 'em' } as const

function StoryText({ text }: { readonly text: string }) {
  return (
    <span>
      {parseMarkup(text).map((span, index) => {
        const Tag = MARKUP_TAGS[span.style]
        return <Tag key={index}>{span.text}</Tag>
      })}
    </span>
  )
}
