// The playback bar: play, pause, step, the clock and the speed, followed by whatever the screen adds.
import type { ReactNode } from 'react'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { Clock } from './Clock.tsx'
import { PlayButton } from './PlayButton.tsx'
import css from './PlaybackBar.module.css'
import { ShortcutButton } from './ShortcutButton.tsx'
import { SpeedMenu } from './SpeedMenu.tsx'

interface Props {
  /** True if the bar can unfold into more controls. Until then, it leaves out the buttons that step. */
  readonly isFolded?: boolean
  readonly children: ReactNode
}

export function PlaybackBar({ isFolded = false, children }: Props) {
  const texts = useMessages().playback
  const { stepEvent } = usePlayback.getState()
  // True while the run or its twin is being simulated. `twinFrontier` is infinite if there is no twin to wait for.
  const isSimulating = useSession(
    ({ done, status, twinFrontier }) =>
      (!done || twinFrontier !== Number.POSITIVE_INFINITY) && status !== 'failed' && status !== 'unapproved',
  )
  return (
    <section className={css.bar} aria-label={texts.label} data-folded={isFolded}>
      <div className={css.transport}>
        <ShortcutButton icon="stepBack" title={texts.stepBack} shortcut="←" onClick={() => stepEvent(-1)} />
        <PlayButton />
        <ShortcutButton icon="stepForward" title={texts.stepForward} shortcut="→" onClick={() => stepEvent(1)} />
      </div>
      <div className={css.time}>
        <Clock />
        <SpeedMenu />
      </div>
      {isSimulating && <span className="visually-hidden">{texts.simulating}</span>}
      {children}
    </section>
  )
}
