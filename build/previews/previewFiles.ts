import { LANGUAGES } from '../lessonPages/frame.ts'
import { demoScene } from '../lessonPages/scenes.ts'
import { drawCover } from './cover.ts'
import { printForwardingPage } from './forwardingPage.ts'
import { coverOf } from './previewTags.ts'
import { loadSubjectScene } from './subjectScene.ts'
import { listSubjects } from './subjects.ts'
import { previewTexts } from './texts.ts'

/** The contents of files, by their path in the site's folder. */
export interface PreviewFiles {
  readonly pages: Map<string, string>
  /** Each is the SVG from which its PNG is made. */
  readonly covers: Map<string, string>
}

/** `theme` is the text of theme.css. */
export async function listPreviewFiles(site: string, theme: string): Promise<PreviewFiles> {
  const pages = new Map<string, string>()
  const covers = new Map<string, string>()
  for (const language of LANGUAGES) {
    const { home: title, about: summary } = previewTexts[language]
    covers.set(coverOf(language), drawCover({ language, title, summary }, await demoScene(), theme))
    for (const [page, subject] of await listSubjects(language)) {
      const cover = page.replace(/html$/, 'png')
      pages.set(page, printForwardingPage(subject, subject.hash, site + cover))
      covers.set(cover, drawCover(subject, await loadSubjectScene(subject), theme))
    }
  }
  return { pages, covers }
}
