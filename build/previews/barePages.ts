// Build plugin for a site whose address is not known. An earlier build may have known it, and the links that were shared
// then must keep working, although they lose their preview.
import type { Plugin } from 'vite'
import { LANGUAGES } from '../lessonPages/frame.ts'
import { printBareForwardingPage } from './forwardingPage.ts'
import { listSubjects } from './subjects.ts'

export function barePages(): Plugin {
  return {
    name: 'bare-pages',
    apply: 'build',
    async generateBundle() {
      for (const [fileName, source] of await listBarePages()) this.emitFile({ type: 'asset', fileName, source })
    },
  }
}

/** Returns the content of each page, by its path in the site's folder. */
export async function listBarePages(): Promise<Map<string, string>> {
  const pages = new Map<string, string>()
  for (const language of LANGUAGES)
    for (const [page, { hash }] of await listSubjects(language)) pages.set(page, printBareForwardingPage(hash))
  return pages
}
