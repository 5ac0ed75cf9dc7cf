// The lines under a statechart: the pattern's caption for a transition, its source and target, its time, its words and
// its cause. On the projector, the slide's headline has the caption and the lit arrow has the words.
import { nodeCaptionAt } from '../../../../session/playback/playback.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { formatCaption } from '../../../display/narration/formatCaption.ts'
import { TimeButton } from '../../../display/playback/TimeButton.tsx'
import { useAtPlayhead } from '../../../display/playback/useFrame.ts'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { useScreenHas } from '../../../ui/state/screenMode.ts'
import { detailTexts } from '../detailTexts.ts'
import css from './Statechart.module.css'

interface Props {
  /** The node whose caption at that instant is about this transition, or undefined if it may be about another. */
  readonly captionOf: string | undefined
  /** In µs. */
  readonly t: number
  readonly cause: TraceEvent | undefined
  readonly change: string
  /** Those of each arrow that was taken. */
  readonly words: readonly string[]
  readonly explanation: string
}

export function TransitionLines({ captionOf, t, cause, change, words, explanation }: Props) {
  const isBrief = useScreenHas('slides')
  const node = isBrief ? undefined : captionOf
  const { language } = useMessages()
  const details = useTexts(detailTexts)
  // A write to disk can come between a trigger and the event that reveals its transition.
  const caption = useAtPlayhead(() =>
    node === undefined ? undefined : (nodeCaptionAt(node, t) ?? (cause && nodeCaptionAt(node, cause.t))),
  )
  const told = isBrief ? '' : words.filter((text) => text !== '').join(' · ')
  return (
    <div className={css.caption} data-brief={isBrief}>
      {caption && <p className={css.sentence}>{formatCaption(caption.says, language)}</p>}
      <p className={css.transition}>
        <span className={css.change}>
          <span className="visually-hidden">{details.lastTransition}</span> <span>{change}</span>
        </span>
        <TimeButton t={t} description={change} />
      </p>
      {told !== '' && <p>{told}</p>}
      {explanation !== '' && <p className={css.explanation}>{explanation}</p>}
    </div>
  )
}
