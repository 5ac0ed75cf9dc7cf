// Finds or installs the programs that the recorder's tests run.
import { installFromDebian, runQuietly } from './debian.ts'

const arePresent = () => runQuietly('ffmpeg', ['-version'], 60) && runQuietly('espeak-ng', ['--version'], 60)

/** Throws if one of them is missing and cannot be installed. */
export function requireMediaPrograms(): void {
  if (arePresent() || (installFromDebian('ffmpeg', 'espeak-ng') && arePresent())) return
  throw new Error(
    'The recorder’s tests need ffmpeg and espeak-ng. Install them with `sudo apt-get install ffmpeg espeak-ng` or `brew install ffmpeg espeak-ng`.',
  )
}
