// Paints a script frame by frame, encodes it, and saves the file. Each encoder is downloaded when it is first used.

import type { Language } from '../../../../text/localizedText.ts'
import { saveFile } from '../../../ui/browser/saveFile.ts'
import { yieldToPage } from '../../../ui/browser/yieldToPage.ts'
import type { ExportResult } from '../FormatList.tsx'
import { exportText } from '../texts.ts'
import { type ClipFormat, type Encoder, FRAME_FORMATS } from './encoder.ts'
import { createFramePainter } from './framePainter.ts'
import { instantsOf, type Script } from './script.ts'

const ENCODERS: Readonly<Record<ClipFormat, () => Promise<Encoder>>> = {
  mp4: async () => (await import('./videoEncoder.ts')).createVideoEncoder(),
  gif: async () => (await import('./gifEncoder.ts')).createGifEncoder(),
}

/** Calls `onProgress` with the fraction completed. Rejects if `signal` is aborted. */
export async function exportClip(
  script: Script,
  format: ClipFormat,
  language: Language,
  onProgress: (fraction: number) => void,
  signal: AbortSignal,
): Promise<ExportResult> {
  const { width, height, framerate } = FRAME_FORMATS[format]
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D
  const paint = await createFramePainter(context, script, language)
  const instants = instantsOf(script.shots, framerate)
  const encoder = await ENCODERS[format]()
  try {
    for (const [index, instant] of instants.entries()) {
      signal.throwIfAborted()
      await paint(instant)
      await encoder.add(context)
      onProgress(index / instants.length)
      await yieldToPage()
    }
    const file = await encoder.finish()
    signal.throwIfAborted()
    const name = `${script.fileName}.${format}`
    saveFile(name, file)
    return { saved: true, message: exportText((exports) => exports.saved(name)) }
  } finally {
    encoder.close?.()
  }
}
