// The lines under a statechart: the pattern's caption for an instant, the path that it took then, its time, its words and
// its causes. On the projector, the slide's headline has the caption and the lit arrow has the words.

import { nodeCaptionAt } from '../../../../session/playback/playback.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { formatCaption } from '../../../display/narration/formatCaption.ts'
import { TimeButton } from '../../../display/playback/TimeButton.tsx'
import { useAtPlayhead } from '../../../display/playback/useFrame.ts'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { useScreenHas } from '../../../ui/state/screenMode.ts'
import { detailTexts } from '../detailTexts.ts'
import { describePath, type PathStep } from './describePath.ts'
import css from './Statechart.module.css'

export interface ToldStep extends PathStep {
  /** In µs. */
  readonly t: number
  readonly cause: TraceEvent | undefined
  /** Those of each arrow that was taken. */
  readonly words: readonly string[]
  readonly explanation: string
}

interface Props {
  /** The node whose caption at that instant is about this path, or undefined if it may be about another. */
  readonly captionOf: string | undefined
  /** The steps of one instant. */
  readonly path: readonly ToldStep[]
}

const joinDistinct = (texts: readonly string[]): string => [...new Set(texts)].filter((text) => text !== '').join(' · ')

export function TransitionLines({ captionOf, path }: Props) {
  const isBrief = useScreenHas('slides')
  const node = isBrief ? undefined : captionOf
  const { language } = useMessages()
  const details = useTexts(detailTexts)
  const { t = 0, cause } = path.at(-1) ?? {}
  // A write to disk can come between a trigger and the event that reveals its transition.
  const caption = useAtPlayhead(() =>
    node === undefined ? undefined : (nodeCaptionAt(node, t) ?? (cause && nodeCaptionAt(node, cause.t))),
  )
  const change = describePath(path, details)
  const told = isBrief ? '' : joinDistinct(path.flatMap(({ words }) => words))
  // Each of many responses that arrive together is a loop, and would have its own cause.
  const explained = path.filter(({ kind }, index) => kind !== 'stays' || index === path.length - 1)
  const explanation = joinDistinct(explained.map((step) => step.explanation))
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
