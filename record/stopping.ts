// Leaves no draft behind, however the recorder ends.
import { mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'

/** Exiting also closes the browser and ffmpeg's input. */
export function stopOnSignals(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => {
      console.error(`${process.stderr.isTTY ? '\n' : ''}Interrupted. The unfinished video was not saved.`)
      process.exit(128 + constants.signals[signal])
    })
}

/** Lends a temporary folder. It is removed afterwards, or when the process exits. */
export async function withDraftFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-video-'))
  const remove = () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  process.on('exit', remove)
  try {
    return await work(folder)
  } finally {
    process.off('exit', remove)
    remove()
  }
}
