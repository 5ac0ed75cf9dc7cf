// Records a film into its files: its videos, its subtitles, its chapters and a poster.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser } from '@playwright/test'
import { FRAMES_PER_SECOND } from './camera.ts'
import { copyWithChapters, saveFrame, startEncoder, type VideoFormat } from './ffmpeg.ts'
import type { Film } from './films.ts'
import { type FilmOptions, recordFilm } from './recordFilm.ts'
import { formatVtt } from './vtt.ts'

const PAGE_OPTIONS = {
  viewport: { width: 1920, height: 1080 },
  colorScheme: 'light',
  reducedMotion: 'no-preference',
  serviceWorkers: 'block',
} as const
/** In seconds of video. A log gets fewer lines than a terminal, which overwrites them. */
const PROGRESS_INTERVAL_S = process.stderr.isTTY ? 1 : 10

/** `basePath` is absolute and has no extension. An earlier video is replaced only once the new one is complete. */
export async function writeVideo(
  browser: Browser,
  film: Film,
  basePath: string,
  options: Omit<FilmOptions, 'onFrame'> & { readonly label: string; readonly formats: readonly VideoFormat[] },
): Promise<void> {
  const page = await browser.newPage({ ...PAGE_OPTIONS, locale: options.lang })
  const folder = mkdtempSync(join(tmpdir(), 'faultline-video-'))
  const draft = join(folder, 'draft')
  const encoder = startEncoder(draft, options.formats)
  let frameCount = 0
  const onFrame = (jpeg: Buffer, position: string) => {
    const seconds = frameCount++ / FRAMES_PER_SECOND
    if (seconds % PROGRESS_INTERVAL_S === 0)
      showProgress([options.label, position, `${seconds} s recorded`].filter(Boolean).join(' · '))
    return encoder.write(jpeg)
  }
  try {
    const tracks = await recordFilm(page, film, { ...options, onFrame }).finally(encoder.close)
    const { subtitles, chapters, seconds, posterSeconds } = tracks
    for (const format of options.formats) copyWithChapters(format, { from: draft, to: basePath }, chapters, seconds)
    saveFrame(`${draft}.${options.formats[0]?.extension}`, posterSeconds, `${basePath}.png`)
    writeFileSync(`${basePath}.vtt`, formatVtt(subtitles, seconds))
    writeFileSync(`${basePath}.chapters.vtt`, formatVtt(chapters, seconds))
  } finally {
    if (process.stderr.isTTY) showProgress('')
    rmSync(folder, { recursive: true })
    await page.close()
  }
}

function showProgress(text: string): void {
  process.stderr.write(process.stderr.isTTY ? `\r\u001b[K${text.slice(0, process.stderr.columns - 1)}` : `${text}\n`)
}
