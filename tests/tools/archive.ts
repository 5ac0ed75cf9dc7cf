// Builds and reads ZIP archives for tests. It uses Node's own code, so that the product's library is checked against another.
import { createZipArchiveSync, ZipEntry } from 'node:zlib'

type Files = Readonly<Record<string, string | Uint8Array>>

export function buildArchive(files: Files, method: 'deflate' | 'store' = 'deflate'): Uint8Array {
  const entries = Object.entries(files).map(([path, data]) => ZipEntry.createSync(path, Buffer.from(data), { method }))
  return Buffer.concat([...createZipArchiveSync(entries)])
}

/** Returns the content of each file, by its path. */
export function readArchive(archive: Uint8Array): Record<string, Buffer> {
  return Object.fromEntries(ZipEntry.read(archive).map((entry) => [entry.name, entry.contentSync()]))
}
