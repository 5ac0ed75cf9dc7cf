// Links to a book, such as `#/textbooks/ddia-1`, or to one of its chapters, such as `#/textbooks/ddia-1/5`.
import { TEXTBOOKS_LINK } from '../../../../session/navigation/router.ts'
import { plannedStories, primer } from '../plans.ts'
import { type BookChapter, selectMaterial } from './textbooks.ts'

export function textbookLink(bookId: string, chapterNumber?: number): string {
  return `${TEXTBOOKS_LINK}/${bookId}${chapterNumber ? `/${chapterNumber}` : ''}`
}

/** Ignores what a sentence or another site has appended. */
export function readTextbookLink(hash: string): {
  readonly bookId: string | null
  readonly chapterNumber: number | null
} {
  const [, bookId = null, number] = /^\/([\w-]+)(?:\/(\d+))?/.exec(hash.slice(TEXTBOOKS_LINK.length)) ?? []
  return { bookId, chapterNumber: number ? Number(number) : null }
}

/** Returns the id of each of the chapter's plans, or none if it has no story. Links use them, so they must not change. */
export function chapterPlanIds({ book, chapter, number }: BookChapter): readonly string[] {
  if (selectMaterial(chapter, plannedStories, (story) => story).length === 0) return []
  const id = `${book.id}-ch${number}`
  return chapter.classes?.length === 2 ? [id, `${id}b`] : [id]
}

/** Returns the link to the chapter that has this plan, or null if the plan is not a chapter's. */
export function chapterLinkOfPlan(planId: string): string | null {
  const [, bookId, number] = /^(.+)-ch(\d+)b?$/.exec(planId) ?? []
  return bookId ? textbookLink(bookId, Number(number)) : null
}

/** True if the chapter has a story and something to do. Every pattern has challenges, but the primer has none. */
export function canBeTaught({ chapter }: BookChapter): boolean {
  return selectMaterial(chapter, plannedStories, (story) => story).some((story) => story !== primer)
}
