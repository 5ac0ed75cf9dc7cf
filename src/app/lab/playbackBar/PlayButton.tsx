import { usePlayback } from '../../../session/playback/playback.ts'
import { Icon } from '../../../view/icons.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './PlaybackBar.module.css'

/** The button that plays and pauses the run. */
export function PlayButton() {
  const texts = useMessages().playback
  const playing = usePlayback((playback) => playback.playing)
  const title = playing ? texts.pause : texts.play
  return (
    <button
      type="button"
      className={css.play}
      aria-label={title}
      title={title}
      aria-keyshortcuts="Space"
      data-plays
      onClick={usePlayback.getState().toggle}
    >
      <Icon name={playing ? 'pause' : 'play'} size={20} />
    </button>
  )
}
