// The exported clip of a lesson's figure, as the reader has set it. Its title gives the values of the controls.
import { type Clip, playedRunOf } from '../../../runs/figures/clip.ts'
import type { Figure } from '../../../runs/figures/figure.ts'
import { captionsOfClip, paceOfClip } from '../../../session/clips/clipPlayer.ts'
import type { Language } from '../../../text/localizedText.ts'
import { describeSettings, type SettingField } from '../../display/narration/comparedFields.ts'
import { recordPanel } from '../../lab/exports/clip/panels.ts'
import { playWithCaptions, type Script } from '../../lab/exports/clip/script.ts'
import { runFileName } from '../../lab/exports/runFileName.ts'
import { MESSAGES } from '../../ui/i18n/messages.ts'

export async function writeFigureScript(
  { spec: { hidden, highlighted }, controls }: Figure,
  clip: Clip,
  language: Language,
  signal: AbortSignal,
): Promise<Script> {
  const { run, pattern } = clip
  const panel = await recordPanel(playedRunOf(clip), pattern, clip.toUs, signal)
  const fields = controls.flatMap((control): SettingField[] => {
    if (control.kind === 'button') return []
    return [control.kind === 'variant' ? control : { kind: 'parameter', parameter: control.parameter }]
  })
  const settings = describeSettings(run, fields, pattern, MESSAGES[language])
  const { captions } = captionsOfClip(clip, panel.recorded)
  const shots = playWithCaptions(paceOfClip(clip, panel.recorded), clip, captions, language)
  return {
    fileName: `${runFileName(run)}-figure`,
    title: [pattern.card.title[language], settings].filter(Boolean).join(' · '),
    panels: [panel],
    hidden,
    shots: shots.map((shot) => ({ ...shot, highlighted })),
  }
}
