// Packs the built page for a host such as Moodle. `npm run build` and `faultline --zip` both use it.
import { readFolderFiles } from './readFolderFiles.ts'

export const SITE_ZIP = 'faultline-site.zip'

/** The build's record of its sources is not part of the site, and the previews' pictures would more than double its size. */
const LEFT_OUT = /^built-from\.txt$|^share\/.*\.png$/

/** Returns a ZIP archive with index.html at its top level. */
export async function zipSite(folder: string): Promise<Uint8Array> {
  const { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } = await import('@zip.js/zip.js/lib/zip-core-custom.js')
  // The optional records would add about 35 bytes to each of more than a thousand files.
  const options = { useWebWorkers: false, extendedTimestamp: false, dataDescriptor: false }
  const writer = new ZipWriter(new Uint8ArrayWriter(), options)
  for (const [path, content] of readFolderFiles(folder))
    if (!LEFT_OUT.test(path)) await writer.add(path, new Uint8ArrayReader(content))
  return writer.close()
}
