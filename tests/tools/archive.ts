// Builds and reads ZIP archives for tests. Node's own functions for that are experimental, and need Node 26.8.
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader, ZipWriter } from '@zip.js/zip.js/lib/zip-core-custom.js'

type Files = Readonly<Record<string, string | Uint8Array>>

export async function buildArchive(files: Files, method: 'deflate' | 'store' = 'deflate'): Promise<Uint8Array> {
  // Without the optional records, a file's data directly follows its name, where the tests that damage it look.
  const options = { useWebWorkers: false, extendedTimestamp: false, dataDescriptor: false }
  const writer = new ZipWriter(new Uint8ArrayWriter(), method === 'store' ? { ...options, level: 0 } : options)
  for (const [path, data] of Object.entries(files)) await writer.add(path, new Uint8ArrayReader(Buffer.from(data)))
  return writer.close()
}

/** Returns the content of each file, by its path. */
export async function readArchive(archive: Uint8Array): Promise<Record<string, Buffer>> {
  const reader = new ZipReader(new Uint8ArrayReader(archive), { useWebWorkers: false, checkSignature: true })
  const files: Record<string, Buffer> = {}
  for (const entry of await reader.getEntries())
    if (!entry.directory) files[entry.filename] = Buffer.from(await entry.arrayBuffer())
  return files
}
