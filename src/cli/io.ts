// The interface through which commands reach the outside world, so that tests can replace it.
import type { LocalizedText } from '../text/localizedText.ts'

export type Chunks = Iterable<string | Uint8Array> | AsyncIterable<Uint8Array>

export interface Io {
  readonly language: keyof LocalizedText
  out(text: string): void
  err(text: string): void
  /**
   * Stops reading soon after `maxBytes`. This function and those that follow throw Node's file system errors, with a
   * `code` such as ENOENT.
   */
  readFile(path: string, maxBytes: number): Uint8Array
  /** Opens a file that may be too large to hold in memory. */
  openFile(path: string): Promise<File>
  /** Returns the names in a folder, or null if the path is a file. */
  readFolder(path: string): readonly string[] | null
  /** Returns the same text for all the paths of one file, even if it does not exist yet, or null for a pipe or a device. */
  identify(path: string): string | null
  checkWritable(path: string): void
  /** Only `writeOutput` calls this. Resolves to the path at which the former file was kept, or null. */
  writeFile(path: string, chunks: Chunks, keepsFormer: boolean): Promise<string | null>
  /** The option that names each file which the command will write, by the file's identity. */
  readonly outputs?: ReadonlyMap<string, string>
  /** How many threads a command may use. Defaults to the main thread only. */
  readonly cores?: number
  /** Overwrites the progress line. Only defined when stderr is a terminal. */
  progress?(text: string): void
}

/** An invalid command line or input file. It is printed as one line, and the exit code is 2. */
export class UsageError extends Error {
  readonly text: LocalizedText
  constructor(text: LocalizedText) {
    super(text.en)
    this.text = text
  }
}

/** Prints one line in the user's language. */
export function printToStderr(io: Io, text: LocalizedText): void {
  io.err(`${toSafeLine(text[io.language])}\n`)
}

// Replaces control characters, so that quoted input cannot break the line, move the cursor or reverse the text
// direction.
export function toSafeLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, (character) => {
    const code = character.charCodeAt(0)
    return code < 0x20 ? String.fromCharCode(CONTROL_PICTURES + code) : '\ufffd'
  })
}

/** The start of the Unicode block with visible symbols for the control characters, such as ␊. */
const CONTROL_PICTURES = 0x2400

/** Returns the code of a Node error, such as ENOENT. */
export function errorCodeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : String(error)
}
