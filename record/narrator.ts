// Keeps a film's speech and its subtitles. A line starts as soon as the one before it has been said.
import { secondsOf, type Utterance } from './audio.ts'
import type { Line } from './storyScript.ts'
import { BREATH_MS } from './timing.ts'
import type { Voice } from './voice.ts'
import type { Cue } from './vtt.ts'

export interface Narrator {
  readonly utterances: readonly Utterance[]
  /** Each lasts until the next. */
  readonly texts: readonly Cue[]
  /** Queues the line and its subtitle, and returns when it will start. Without a sound for it, does nothing. */
  say(line: Line): Promise<number | undefined>
  /** The time by which every queued line will have been said. */
  doneSeconds(): number
  /** Subtitles a text that is not spoken, until the next one. An empty text clears it. */
  subtitle(text: string): void
}

/** `now` returns the length of the film so far. Without a voice, the film is silent. */
export function createNarrator(voice: Voice | undefined, now: () => number): Narrator {
  const utterances: Utterance[] = []
  const texts: Cue[] = []
  let doneSeconds = 0
  const nextSeconds = () => Math.max(now(), doneSeconds)
  return {
    utterances,
    texts,
    async say(line) {
      const sound = await voice?.(line)
      if (!sound) return undefined
      const startSeconds = nextSeconds()
      doneSeconds = startSeconds + secondsOf(sound) + BREATH_MS / 1000
      utterances.push({ startSeconds, sound })
      texts.push({ startSeconds, text: line.text }, { startSeconds: doneSeconds, text: '' })
      return startSeconds
    },
    doneSeconds: () => doneSeconds,
    subtitle: (text) => void texts.push({ startSeconds: nextSeconds(), text }),
  }
}
