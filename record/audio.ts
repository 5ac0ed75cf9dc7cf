// A film's sound, as raw samples.
import { execFile } from 'node:child_process'
import { closeSync, ftruncateSync, openSync, writeSync } from 'node:fs'
import { resolve } from 'node:path'
import { promisify } from 'node:util'

export const SAMPLE_RATE = 48_000
/** Tells ffmpeg what a `Sound` is. */
export const SOUND_FORMAT = ['-f', 's16le', '-ar', String(SAMPLE_RATE), '-ac', '1']
/** A sample below this share of the loudest one is silence. */
const SILENT_SHARE = 0.02
/** A recording whose loudest sample is below this, about −50 dB, holds no speech. */
const MIN_PEAK = 100
/** Kept on each side of the speech, for its soft consonants. */
const MARGIN_SAMPLES = 0.1 * SAMPLE_RATE

export type Sound = Int16Array

export interface Utterance {
  readonly startSeconds: number
  readonly sound: Sound
}

export function secondsOf(sound: Sound): number {
  return sound.length / SAMPLE_RATE
}

/** Returns the speech in an audio file, without the silence around it, or else what is wrong with the file. */
export async function readSpeech(path: string): Promise<Sound | 'is silent' | 'is not audio that ffmpeg can read'> {
  const args = ['-nostdin', '-loglevel', 'error', '-i', resolve(path), '-vn', ...SOUND_FORMAT, '-']
  const options = { encoding: 'buffer', maxBuffer: Number.POSITIVE_INFINITY } as const
  const decoded = await promisify(execFile)('ffmpeg', args, options).catch(() => null)
  if (!decoded) return 'is not audio that ffmpeg can read'
  const sound = new Int16Array(new Uint8Array(decoded.stdout).buffer)
  const peak = sound.reduce((loudest, sample) => Math.max(loudest, Math.abs(sample)), 0)
  if (peak < MIN_PEAK) return 'is silent'
  const isHeard = (sample: number) => Math.abs(sample) > SILENT_SHARE * peak
  const start = Math.max(0, sound.findIndex(isHeard) - MARGIN_SAMPLES)
  return sound.subarray(start, sound.findLastIndex(isHeard) + MARGIN_SAMPLES)
}

/** Each utterance is placed by its own time, so no error adds up over a long film. The rest is silence. */
export function writeSoundtrack(path: string, utterances: readonly Utterance[], seconds: number): void {
  const offsetOf = (time: number) => Math.round(time * SAMPLE_RATE) * Int16Array.BYTES_PER_ELEMENT
  const file = openSync(path, 'w')
  for (const { sound, startSeconds } of utterances) writeSync(file, sound, 0, sound.byteLength, offsetOf(startSeconds))
  ftruncateSync(file, offsetOf(seconds))
  closeSync(file)
}
