// The files that a teacher supplies, before and after they are read.
import { overSizeLimit } from '../../runs/files/fileErrorTexts.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'

export interface NamedBytes {
  readonly name: string
  readonly bytes: Uint8Array
}

export interface FolderFile {
  /** The path inside the folder, with `/` as the separator. */
  readonly path: string
  /** Null if the file was not loaded. */
  readonly bytes: Uint8Array | null
  /** Set if loading it failed. */
  readonly isDamaged?: true
  /** These stand for the bytes that were not loaded. Only an archive gives a checksum, and an older marking has neither. */
  readonly size?: number
  readonly checksum?: number
}

/** Returns enough of a file to tell its kind. */
export function readStart(file: File): Promise<Uint8Array> {
  return readBytes(file.slice(0, 100))
}

export async function readWhole(file: File, maxBytes: number): Promise<Uint8Array> {
  if (file.size > maxBytes) throw new InputError(overSizeLimit(file.name, maxBytes))
  return readBytes(file)
}

async function readBytes(blob: Blob): Promise<Uint8Array> {
  const buffer = await blob.arrayBuffer().catch(() => null)
  if (!buffer) throw new InputError(texts.unreadableFile)
  return new Uint8Array(buffer)
}
