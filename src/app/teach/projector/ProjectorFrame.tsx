// The layout of every projected slide: a headline, a drawing, an optional question or task, and a footer. An open
// statechart stands beside them all. The buttons and the tools only appear when the pointer moves.

import { type CSSProperties, type ReactNode, useState } from 'react'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { dropChart, useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { useFollowedPart } from '../../learn/course/followedPart.ts'
import { startWhatIf, useWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { lazyPanel } from '../../ui/lazy/lazyComponent.tsx'
import { Notices } from '../../ui/notices/Notices.tsx'
import { openSpeaker } from '../speaker/openSpeaker.ts'
import { ClickerKeys } from './ClickerKeys.tsx'
import { goToNextSlide, goToPreviousSlide } from './clicker.ts'
import css from './ProjectorFrame.module.css'
import { closeProjector, useCloseOnFullscreenExit } from './projectorMode.ts'
import { SlideFooter } from './SlideFooter.tsx'
import { usePointerMoved } from './usePointerMoved.ts'
import { useSlideState } from './useSlideState.ts'

const ProjectedChart = lazyPanel(async () => (await import('./ProjectedChart.tsx')).ProjectedChart, dropChart, {
  preload: false,
})

interface Props {
  /** The slide's name for screen readers. */
  readonly title: string
  readonly headline: ReactNode
  /** A line between the headline and the drawing. */
  readonly subhead?: ReactNode
  /** A few words in the footer, in place of the clock. Unlike `subhead`, they take no room from the drawing. */
  readonly footnote?: ReactNode
  /** The run's requests and levels, in the footer. */
  readonly marks?: ReactNode
  /** A question or a task, beside the drawing. */
  readonly aside?: ReactNode
  /** Where the class must go, below the drawing. */
  readonly link?: ReactNode
  /** Moves `aside` below the drawing, for a drawing that needs the whole width. */
  readonly isWide?: boolean
  /** Leaves `aside` only the width of a QR code. */
  readonly isAsideNarrow?: boolean
  /** The index of the plan's part, if it is not the followed one. */
  readonly partIndex?: number
  /** Whether there are slides before and after this one. False for a run projected from the lab. */
  readonly hasSlides: boolean
  /** True for the slide that ends a course plan. */
  readonly isLast?: boolean
  /** True if the children have a place for the notices, which otherwise lie over the drawing. */
  readonly hasOwnNotices?: boolean
  readonly children: ReactNode
  readonly onReplay?: () => void
}

export function ProjectorFrame(props: Props) {
  const {
    title,
    headline,
    subhead,
    footnote,
    marks,
    aside,
    link,
    isWide = false,
    isAsideNarrow = false,
    partIndex,
    hasSlides,
    isLast,
    hasOwnNotices,
    children,
    onReplay,
  } = props
  const m = useMessages()
  const isStory = useSession(({ walkthrough }) => walkthrough !== null)
  const whatIf = useWhatIf()
  const isPointerActive = usePointerMoved()
  // The video recorder reads these two from the markup.
  const state = useSlideState()
  const planPart = useFollowedPart(({ index }) => index)
  const chart = useProjectedChart()
  const [chartWidth, setChartWidth] = useState<number>()
  useCloseOnFullscreenExit()
  return (
    <div
      className={css.projector}
      data-pointer-active={isPointerActive}
      style={{ '--chart-width': chartWidth ? `${chartWidth}px` : '50vw' } as CSSProperties}
      data-chart={chart !== null}
      data-wide={isWide}
      data-story={isStory}
      data-slide-state={state}
      data-plan-part={partIndex ?? planPart}
    >
      <header className={css.headline}>
        <h1 className="visually-hidden">{title}</h1>
        {headline}
      </header>
      <main id="stage" className={css.main}>
        {subhead}
        <div className={css.drawing}>{children}</div>
        {!chart && link}
        {!hasOwnNotices && (
          <div className={css.notices}>
            <Notices />
          </div>
        )}
      </main>
      {aside && (
        <section className={css.aside} data-narrow={isAsideNarrow} aria-label={m.walkthrough.label}>
          {aside}
        </section>
      )}
      {chart && (
        <div className={css.chart}>
          <ProjectedChart
            key={`${chart.spec.id} ${chart.spec.role} ${chart.instance}`}
            chart={chart}
            onWidth={setChartWidth}
          />
        </div>
      )}
      <SlideFooter marks={marks}>{footnote || null}</SlideFooter>
      {(hasSlides || whatIf || chart) && <ClickerKeys />}
      {/* A click leaves the focus where it is, because a focused button would keep the bar on the slide. */}
      <nav className={css.controls} aria-label={m.projector.controls} onMouseDown={(event) => event.preventDefault()}>
        {isStory && (
          <button type="button" className={css.whatIf} aria-keyshortcuts="W" onClick={startWhatIf}>
            {m.walkthrough.whatIf}
          </button>
        )}
        {hasSlides && (
          <>
            <ProjectorButton icon="chevronRight" flipped label={m.walkthrough.back} onClick={goToPreviousSlide} />
            {onReplay && <ProjectorButton icon="restart" label={m.walkthrough.replay} onClick={onReplay} />}
            <ProjectorButton icon="chevronRight" label={m.walkthrough.next} disabled={isLast} onClick={goToNextSlide} />
            <ProjectorButton icon="note" label={m.speaker.open} onClick={openSpeaker} />
          </>
        )}
        <ProjectorButton icon="close" label={m.projector.close} onClick={closeProjector} />
      </nav>
    </div>
  )
}

interface ProjectorButtonProps {
  readonly icon: 'chevronRight' | 'restart' | 'note' | 'close'
  readonly label: string
  readonly flipped?: boolean
  readonly disabled?: boolean | undefined
  onClick(): void
}

function ProjectorButton({ icon, label, flipped = false, disabled, onClick }: ProjectorButtonProps) {
  return (
    <button type="button" aria-label={label} title={label} data-flipped={flipped} disabled={disabled} onClick={onClick}>
      <Icon name={icon} size={32} />
    </button>
  )
}
