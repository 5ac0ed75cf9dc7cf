// Lists what has a preview: every lesson, lab and story.
import { listLessons } from '../../src/app/learn/lesson/lessonList.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import type { Walkthrough } from '../../src/pattern-api/walkthrough.ts'
import { catalogue } from '../../src/patterns/catalogue.ts'
import { lessonLink } from '../../src/runs/links/lessonLink.ts'
import { LAB_IDS, previewPageOf } from '../../src/runs/links/previewPage.ts'
import { writeWalkthroughLink } from '../../src/runs/links/walkthroughLink.ts'
import { DESIGN_ID } from '../../src/runs/subjects/designOfRun.ts'
import { loadStoryPatterns } from '../../src/runs/walkthroughs/loadStoryPattern.ts'
import type { Language } from '../../src/text/localizedText.ts'
import type { Preview } from './previewTags.ts'
import { previewTexts } from './texts.ts'

export interface Subject extends Preview {
  /** The fragment of its plainest link. */
  readonly hash: string
  /** What its picture is drawn from. */
  readonly shows: { readonly lessonId: string } | { readonly pattern: Pattern; readonly story: Walkthrough }
}

/** Returns the subjects by the path of their page, in the site's folder. */
export async function listSubjects(language: Language): Promise<Map<string, Subject>> {
  const texts = previewTexts[language]
  const subjects: Subject[] = []
  for (const { id, title, summary } of listLessons(catalogue)) {
    const shared = { language, summary: summary[language], shows: { lessonId: id } }
    subjects.push({ ...shared, hash: lessonLink(id), title: title[language] })
    if (LAB_IDS.includes(id)) subjects.push({ ...shared, hash: `#/${id}`, title: texts.lab(title[language]) })
  }
  for (const id of [...LAB_IDS, DESIGN_ID])
    for (const pattern of await loadStoryPatterns(id, { language }))
      for (const story of pattern.walkthroughs ?? []) {
        const { title, summary } = pattern.card
        subjects.push({
          language,
          hash: writeWalkthroughLink(id, { id: story.id, stepId: null }),
          title: story.title[language],
          summary: `${texts.story(story.minutes)} ${title[language]} · ${summary[language]}`,
          shows: { pattern, story },
        })
      }
  const byPage = new Map<string, Subject>()
  for (const subject of subjects) {
    const page = previewPageOf(subject.hash, language)
    if (page === null || byPage.has(page)) throw new Error(`${subject.hash} has no preview page of its own.`)
    byPage.set(page, subject)
  }
  return byPage
}
