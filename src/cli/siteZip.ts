// Packs the built page for a host such as Moodle. `npm run build` and `faultline --zip` both use it.
import { zipSync } from 'fflate'
import { readFolderFiles } from './readFolderFiles.ts'

export const SITE_ZIP = 'faultline-site.zip'

/** The build's record of its sources is not part of the site, and the previews' pictures would more than double its size. */
const LEFT_OUT = /^built-from\.txt$|^share\/.*\.png$/

/** Returns a ZIP archive with index.html at its top level. */
export function zipSite(folder: string): Uint8Array {
  return zipSync(Object.fromEntries(readFolderFiles(folder).filter(([path]) => !LEFT_OUT.test(path))))
}
