// Reads the command line of `npm run record`.
import { parseArgs } from 'node:util'
import type { Language } from '../src/text/localizedText.ts'
import { DEFAULT_FPS, DEFAULT_PAUSE_S } from './timing.ts'

/** The page always has this size. Another `--size` only scales its picture. */
export const LAYOUT_SIZE = { width: 1920, height: 1080 } as const

export const USAGE = `npm run record -- [SUBJECT…] [OPTIONS]
    Records MP4 and WebM videos, with subtitles, chapters and a poster image. Needs ffmpeg. A subject is:
      a pattern, for all its stories    saga, or design for the famous outages
      a story                           saga/half-done
      a course plan                     failures, or the plan's file
      a link, or a run's file           "#/saga?situation=charged-twice"
    The default is every story.
      --lang fr|en      the language (default en)
      --to FOLDER       where the files go (default films)
      --voice PROGRAM   narrates with espeak-ng, say, "piper --model FILE", or another program and its arguments
      --voice FOLDER    narrates with your own recordings, one for each line of the script: 01.wav, 02.m4a…
      --script          writes the numbered lines to record, and films nothing
      --byline TEXT     adds a line to the title card, for the course or the author
      --pause N         the seconds that are left to answer each question (default ${DEFAULT_PAUSE_S})
      --seconds N       records only the start of each video
      --size WxH        scales the picture, such as 640x360 for a draft (default ${LAYOUT_SIZE.width}x${LAYOUT_SIZE.height})
      --fps N           the frames per second, such as 10 for a draft (default ${DEFAULT_FPS})
npm run record -- --gif FILE | --lesson FILE | --lab FILE | --guides FOLDER
    Makes the docs' pictures: docs/demo.gif, docs/lesson.png, docs/lab.png, or the guides' screenshots in docs/.`

const PICTURE_NAMES = ['gif', 'lesson', 'lab', 'guides'] as const
/** The countdown has room for two digits. */
const PAUSE_RANGE = [0, 99] as const
/** With fewer frames, playback would take the gaps between them for a hidden tab, and slow down. */
const FPS_RANGE = [5, 60] as const
const WIDTH_RANGE = [320, 3840] as const
/** One line of the title card. */
const MAX_BYLINE_LENGTH = 80

export interface FrameSize {
  readonly width: number
  readonly height: number
}

export interface Options {
  readonly subjects: readonly string[]
  readonly lang: Language
  readonly folder: string
  readonly voice: string | undefined
  readonly writesScript: boolean
  readonly byline: string | undefined
  readonly maxSeconds: number
  readonly pauseSeconds: number
  readonly size: FrameSize
  readonly fps: number
  readonly picture: { readonly name: (typeof PICTURE_NAMES)[number]; readonly path: string } | undefined
  readonly showsHelp: boolean
}

export function parseOptions(args: string[]): Options {
  const text = { type: 'string' } as const
  const flag = { type: 'boolean' } as const
  const options = {
    lang: text,
    to: text,
    voice: text,
    script: flag,
    byline: text,
    seconds: text,
    pause: text,
    size: text,
    fps: text,
    gif: text,
    lesson: text,
    lab: text,
    guides: text,
    help: flag,
  }
  const { positionals, values } = parseArgs({ args, allowPositionals: true, options })
  const { lang = 'en', to: folder = 'films', voice, byline, script = false, help = false } = values
  const name = PICTURE_NAMES.find((option) => option in values)
  const picture = name && { name, path: values[name] ?? '' }
  const argumentCount = positionals.length + Object.keys(values).filter((option) => option !== 'help').length
  if (picture && (picture.path === '' || argumentCount > 1))
    throw usageError(`--${picture.name} takes a path and no other arguments.`)
  const maxSeconds = Number(values.seconds ?? Number.POSITIVE_INFINITY)
  if (!(maxSeconds > 0)) throw usageError('--seconds takes a number greater than 0.')
  if (lang !== 'en' && lang !== 'fr') throw usageError(`Unknown language “${lang}”. Use --lang en or --lang fr.`)
  if (voice?.trim() === '') throw usageError('--voice takes a program, or a folder of recordings.')
  if (voice && script) throw usageError('--script films nothing, so it takes no --voice.')
  if (byline && byline.length > MAX_BYLINE_LENGTH)
    throw usageError(`--byline takes at most ${MAX_BYLINE_LENGTH} characters.`)
  return {
    subjects: positionals,
    lang,
    folder,
    voice,
    writesScript: script,
    byline,
    maxSeconds,
    pauseSeconds: parseCount('--pause', 'seconds', values.pause ?? DEFAULT_PAUSE_S, PAUSE_RANGE),
    size: values.size === undefined ? LAYOUT_SIZE : parseSize(values.size),
    fps: parseCount('--fps', 'frames per second', values.fps ?? DEFAULT_FPS, FPS_RANGE),
    picture,
    showsHelp: help,
  }
}

function parseCount(option: string, unit: string, value: string | number, [min, max]: readonly [number, number]) {
  const count = Number(value)
  if (Number.isInteger(count) && count >= min && count <= max) return count
  throw usageError(`${option} takes a whole number of ${unit}, from ${min} to ${max}.`)
}

/** Both encoders need an even width and an even height. */
function parseSize(text: string): FrameSize {
  const [width = 0, height = 0] = /^(\d+)[x×](\d+)$/i.exec(text)?.slice(1).map(Number) ?? []
  const [min, max] = WIDTH_RANGE
  const hasShape = width * LAYOUT_SIZE.height === height * LAYOUT_SIZE.width
  if (hasShape && height % 2 === 0 && width >= min && width <= max) return { width, height }
  throw usageError(
    `--size takes two even numbers in the ratio 16:9, such as 1280x720, with a width from ${min} to ${max}.`,
  )
}

function usageError(message: string): Error {
  return new Error(`${message}\n\n${USAGE}`)
}
