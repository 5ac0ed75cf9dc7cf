// What lies under a figure's picture: its controls, then Pause, Replay, the link to the lab, Share and the export.
import { useEffect, useState } from 'react'
import type { Clip } from '../../../runs/figures/clip.ts'
import { type Choices, type Figure, valueOfControl } from '../../../runs/figures/figure.ts'
import type { ButtonControl, SettingControl } from '../../../runs/figures/figureControls.ts'
import { writeLink } from '../../../runs/links/link.ts'
import type { ParameterValue } from '../../../sim/run.ts'
import { ClipButton } from '../../lab/exports/clip/ClipButton.tsx'
import type { ScriptWriter } from '../../lab/exports/clip/script.ts'
import type { Embed } from '../../lab/share/embedCode.ts'
import { PageLink } from '../../lab/share/PageLink.tsx'
import { ShareButton } from '../../lab/share/ShareButton.tsx'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { FaultButton } from './FaultButton.tsx'
import css from './Figure.module.css'
import { SettingField } from './SettingField.tsx'
import { figureTexts } from './texts.ts'
import type { ClipPlayback } from './useClipPlayer.ts'

interface Props {
  readonly figure: Figure
  readonly choices: Choices
  readonly clip: Clip
  readonly playback: ClipPlayback
  /** Without it, the figure can be neither shared nor exported. */
  readonly embed: Embed | undefined
  onChange(choices: Choices): void
}

export function FigureBar({ figure, choices, clip, playback: { player, reducesMotion }, embed, onChange }: Props) {
  const texts = useTexts(figureTexts)
  const { loaded, isPaused } = player.useStore()
  const labLink = useLabLink(clip)

  function change(next: Choices): void {
    player.wait()
    onChange(next)
  }

  function showEffect(from: 'start' | 'playhead'): void {
    if (reducesMotion && isPaused) return player.seek('still')
    if (from === 'start') player.seek('start')
    player.play()
  }

  // A press may make no sense with other settings, so it is undone. A slider leaves the playhead where it is, so that
  // dragging it shows the same instant with each value.
  function set({ name, kind }: SettingControl, value: ParameterValue): void {
    change({ values: { ...choices.values, [name]: value }, presses: [] })
    if (kind !== 'slider' || choices.presses.length > 0) showEffect('start')
  }

  function press({ actsAtPlayhead }: ButtonControl, pressed: Choices): void {
    change(pressed)
    showEffect(actsAtPlayhead ? 'playhead' : 'start')
  }

  function replay(): void {
    if (choices.presses.length > 0) change({ ...choices, presses: [] })
    player.seek('start')
    player.play()
  }

  const writeScript: ScriptWriter = async (...options) => {
    // Behind the dialog, the figure would only slow the export down.
    player.pause()
    return (await import('./figureScript.ts')).writeFigureScript(figure, clip, ...options)
  }

  return (
    <>
      {figure.controls.map((control) =>
        control.kind === 'button' ? (
          <FaultButton
            key={control.line}
            button={control}
            choices={choices}
            frames={loaded?.side.frames}
            onPress={(pressed) => press(control, pressed)}
          />
        ) : (
          <SettingField
            key={control.name}
            control={control}
            pattern={figure.pattern}
            value={valueOfControl(figure, choices, control.name)}
            onChange={(value) => set(control, value)}
          />
        ),
      )}
      <div className={css.actions}>
        <IconButton
          icon={isPaused ? 'play' : 'pause'}
          size={18}
          title={isPaused ? texts.play : texts.pause}
          data-plays
          onClick={isPaused ? player.play : player.pause}
        />
        <button type="button" className={css.action} onClick={replay}>
          {texts.replay}
        </button>
        <PageLink className={css.action} hash={labLink}>
          {texts.openInLab}
        </PageLink>
        {embed && (
          <span className={css.exports}>
            <ShareButton kind="figure" embed={embed} />
            <ClipButton title={texts.exportClip} writeScript={writeScript} />
          </span>
        )}
      </div>
    </>
  )
}

/** Returns the address of the clip's run in the lab, which opens where the clip starts. */
function useLabLink({ run, pattern, fromUs }: Clip): string | undefined {
  const [link, setLink] = useState<string>()
  useEffect(() => {
    let isCurrent = true
    void writeLink(run, pattern, { atUs: fromUs }).then(({ hash }) => isCurrent && setLink(hash))
    return () => {
      isCurrent = false
    }
  }, [run, pattern, fromUs])
  return link
}
