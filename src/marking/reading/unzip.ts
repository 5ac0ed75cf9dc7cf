// Lists a ZIP archive without unpacking it. Workbooks and Moodle's downloads are both read through it.
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'

export interface ZipEntry {
  /** With `/` as the separator. */
  readonly path: string
  /** In bytes, once unpacked. */
  readonly size: number
  /** The file's CRC-32. A folder gives none. */
  readonly checksum?: number | undefined
  /** Unpacks the file piece by piece. Rejects if it has a password, or does not match its size and checksum. */
  read(onChunk: (chunk: Uint8Array) => void): Promise<void>
}

const MAX_ENTRIES = 50_000

/** An archive starts with its first entry or, if it has none, with its end record. */
export function isZip(bytes: Uint8Array): boolean {
  return ['PK\x03\x04', 'PK\x05\x06'].includes(String.fromCharCode(...bytes.subarray(0, 4)))
}

/** Rejects with an InputError if the list of files is damaged or too long. */
export async function listZip(archive: Blob | Uint8Array): Promise<ZipEntry[]> {
  const { BlobReader, Uint8ArrayReader, ZipReader } = await import('@zip.js/zip.js/lib/zip-core-custom.js')
  const reader = new ZipReader(archive instanceof Blob ? new BlobReader(archive) : new Uint8ArrayReader(archive), {
    checkCrc32: true,
    // The page's content security policy forbids a worker made from a blob.
    useWebWorkers: false,
    // Nothing is extracted to a disk, so no name can do harm.
    filenameValidation: 'tolerant',
  })
  const entries = new Map<string, ZipEntry>()
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      const path = toPath(entry.filename)
      if (entry.directory || /(?:^|\/)$/.test(path)) continue
      if (entries.has(path)) throw new InputError(texts.damagedArchive)
      if (entries.size === MAX_ENTRIES) throw new InputError(texts.tooManyFiles(MAX_ENTRIES))
      const read: ZipEntry['read'] = async (write) => void (await entry.getData(new WritableStream({ write })))
      entries.set(path, { path, size: entry.uncompressedSize, checksum: entry.crc32, read })
    }
  } catch (error) {
    throw error instanceof InputError ? error : new InputError(texts.damagedArchive)
  }
  return [...entries.values()]
}

/** Some Windows tools separate folders with backslashes, and some archivers start every name with `./`. */
function toPath(name: string): string {
  return name.replaceAll('\\', '/').replace(/^(?:\.{0,2}\/)+/, '')
}
