// Packs the built page for a host such as Moodle. `npm run build` and `faultline --zip` both use it.
import { zipSync } from 'fflate'
import { readFolderFiles } from './readFolderFiles.ts'

export const SITE_ZIP = 'faultline-site.zip'

/** The build's record of its sources, which is not part of the site. */
const STAMP_FILE = 'built-from.txt'

/** Returns a ZIP archive with index.html at its top level. */
export function zipSite(folder: string): Uint8Array {
  return zipSync(Object.fromEntries(readFolderFiles(folder).filter(([path]) => path !== STAMP_FILE)))
}
