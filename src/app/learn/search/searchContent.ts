// The glossary, the lessons and the textbooks' chapters, which a search downloads once the user starts typing.

import type { Term } from '../../../pattern-api/term.ts'
import { LESSON_IDS } from '../../../runs/links/lessonIds.ts'
import type { Textbook } from '../course/chapters/textbooks.ts'
import { loadAllTerms } from '../glossary/loadGlossary.ts'
import { lessonLoader } from '../lesson/lessonLoader.ts'
import { indexLesson, type Paragraph } from './lessonSearch.ts'

export interface SearchContent {
  readonly terms: readonly Term[]
  readonly paragraphs: readonly Paragraph[]
  readonly textbooks: readonly Textbook[]
  /** False if a download failed. */
  readonly isComplete: boolean
}

let cached: SearchContent | undefined

/** Never rejects: whatever fails to load is left out, and is requested again by the next call. */
export async function loadSearchContent(): Promise<SearchContent> {
  if (cached?.isComplete) return cached
  const lessonLoads = LESSON_IDS.flatMap((id) =>
    (['en', 'fr'] as const).map(async (language) =>
      indexLesson(id, language, (await lessonLoader(id, language)?.()) ?? ''),
    ),
  )
  const [terms, table, lessons] = await Promise.all([
    loadAllTerms().catch(() => null),
    import('../course/chapters/textbooks.ts').catch(() => null),
    Promise.all(lessonLoads.map((load) => load.catch(() => null))),
  ])
  cached = {
    terms: terms ?? [],
    paragraphs: lessons.flatMap((paragraphs) => paragraphs ?? []),
    textbooks: table?.textbooks ?? [],
    isComplete: terms !== null && table !== null && !lessons.includes(null),
  }
  return cached
}
