// The dialog that previews a clip, and saves it as a video or a GIF.
import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { createPortal } from 'react-dom'
import type { Language, LocalizedText } from '../../../../text/localizedText.ts'
import { useHeldPlayback } from '../../../display/playback/useHeldPlayback.ts'
import { Checkbox } from '../../../ui/components/Checkbox.tsx'
import { Dialog } from '../../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { describeFailure, ExportError } from '../exportFailure.ts'
import { FormatList } from '../FormatList.tsx'
import css from './Clip.module.css'
import { ClipPreview } from './ClipPreview.tsx'
import { canEncodeVideo } from './encoder.ts'
import { exportClip } from './exportClip.ts'
import { type Script, type ScriptWriter, secondsOf } from './script.ts'
import { clipText, clipTexts } from './texts.ts'

interface Props {
  /** The script is written again whenever this function changes. The dialog waits while there is none. */
  readonly writeScript: ScriptWriter | undefined
  readonly title?: string
  /** Fields beside the preview, which is at `previewUs` in the run. */
  fields?(previewUs: number | undefined): ReactNode
  /** Fields that change only how the script plays. */
  readonly options?: ReactNode
  /** Shown after the formats. */
  readonly children?: ReactNode
  onClose(): void
}

/** The whole file is built in memory. */
const MAX_SECONDS = 300

export function ClipDialog({ writeScript, title, fields, options, children, onClose }: Props) {
  const { language } = useMessages()
  const texts = useTexts(clipTexts)
  const [hasCaptions, setHasCaptions] = useState(true)
  const [hasVideo, setHasVideo] = useState(true)
  const [previewUs, setPreviewUs] = useState<number>()
  const write = useMemo(
    () => (hasCaptions || !writeScript ? writeScript : withoutCaptions(writeScript)),
    [writeScript, hasCaptions],
  )
  const [outcome, setOutcome] = useState<{ write: ScriptWriter; script?: Script; problem?: LocalizedText }>()
  const { script, problem } = outcome && outcome.write === write ? outcome : {}
  useHeldPlayback(true)
  useEffect(() => void canEncodeVideo().then(setHasVideo), [])
  useEffect(() => {
    if (!write) return
    const controller = new AbortController()
    const { signal } = controller
    prepare(write, language, signal).then(
      (script) => signal.aborted || setOutcome({ write, script }),
      (error) => signal.aborted || setOutcome({ write, problem: describeFailure(error) }),
    )
    return () => controller.abort()
  }, [write, language])

  const formats = (['mp4', 'gif'] as const).map((id) => {
    const isSupported = id === 'gif' || hasVideo
    const help = isSupported ? texts.help[id] : isSecureContext ? texts.noVideo : texts.insecure
    return { id, title: texts.titles[id], help, isDisabled: !isSupported || !script }
  })
  // The portal keeps the styles of a lesson or a panel out of the dialog.
  return createPortal(
    <Dialog title={title ?? texts.title} width={fields ? 'wide' : 'medium'} onClose={onClose}>
      <div className={fields && css.editor}>
        <ClipPreview script={script} onShow={setPreviewUs} />
        {fields?.(previewUs)}
      </div>
      <div className={css.fields}>
        {options}
        <Checkbox label={texts.captions} isChecked={hasCaptions} onChange={setHasCaptions} />
        <p className={css.length} aria-live="polite" data-failed={Boolean(problem)}>
          {script ? texts.length(Math.round(secondsOf(script.shots))) : (problem?.[language] ?? texts.preparing)}
        </p>
      </div>
      <FormatList
        formats={formats}
        save={async (id, onProgress, signal) => (script ? exportClip(script, id, language, onProgress, signal) : null)}
      />
      {children}
    </Dialog>,
    document.body,
  )
}

function withoutCaptions(write: ScriptWriter): ScriptWriter {
  return async (language, signal) => {
    const script = await write(language, signal)
    return { ...script, shots: script.shots.map((shot) => ({ ...shot, caption: '', status: undefined })) }
  }
}

async function prepare(write: ScriptWriter, language: Language, signal: AbortSignal): Promise<Script> {
  const script = await write(language, signal)
  const seconds = Math.ceil(secondsOf(script.shots))
  if (seconds > MAX_SECONDS) throw new ExportError(clipText((texts) => texts.tooLong(seconds, MAX_SECONDS)))
  return script
}
