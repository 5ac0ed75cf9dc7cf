// The texts of the page that maps textbooks to our material.
import type { Language, LocalizedText } from '../../../../text/localizedText.ts'
import type { BookChapter, Chapter, Textbook } from './textbooks.ts'

const ORDINALS = ['1st', '2nd', '3rd']

const en = {
  about:
    'The lessons, stories and exam practice that go with each chapter of six textbooks, and the main topics that we leave out.',
  books: 'Textbooks',
  edition: (number: number) => `${ORDINALS[number - 1] ?? `${number}th`} edition`,
  chapter: (book: string, number: number) => `${book}, chapter ${number}`,
  ofClasses: (title: string, number: number, count: number) => `${title} (class ${number} of ${count})`,
  chapterCount: (count: number) => `This book has ${count} chapters.`,
  otherEdition: 'Your edition may number its chapters differently.',
  notCovered: 'Not covered.',
  missing: (topics: string) => `Covered in part. Missing: ${topics}.`,
  teach: 'Teach this chapter',
  setHomework: 'Set homework',
  lastScore: (right: number, count: number) => `Last score: ${right} out of ${count}`,
  otherClass: (number: number) => `Class ${number} of this chapter`,
  extras: 'More on this chapter',
  lessons: 'Lessons',
  stories: 'Stories',
  practice: 'Exam practice',
  openLive: 'Open this page in Faultline',
}

const fr: typeof en = {
  about:
    'Les leçons, les histoires et les entraînements qui accompagnent chaque chapitre de six manuels, et les principaux sujets que nous ne traitons pas.',
  books: 'Manuels',
  edition: (number) => `${number}${number === 1 ? 're' : 'e'} édition`,
  chapter: (book, number) => `${book}, chapitre ${number}`,
  ofClasses: (title, number, count) => `${title} (séance ${number} sur ${count})`,
  chapterCount: (count) => `Ce manuel compte ${count} chapitres.`,
  otherEdition: 'Votre édition numérote peut-être ses chapitres autrement.',
  notCovered: 'Chapitre non traité.',
  missing: (topics) => `Chapitre traité en partie. Sujets absents\u202f: ${topics}.`,
  teach: 'Enseigner ce chapitre',
  setHomework: 'Donner un devoir',
  lastScore: (right, count) => `Dernier score\u202f: ${right} sur ${count}`,
  otherClass: (number) => `Séance ${number} de ce chapitre`,
  extras: 'Pour aller plus loin',
  lessons: 'Leçons',
  stories: 'Histoires',
  practice: 'Entraînement à l’examen',
  openLive: 'Ouvrir cette page dans Faultline',
}

export const textbookTexts = { en, fr }

/** Returns the book's name, and the chapter's number and title. */
export function nameChapter(found: BookChapter): LocalizedText {
  const { title } = found.chapter
  return { en: `${chapterQuery(found, 'en')}: ${title}`, fr: `${chapterQuery(found, 'fr')}\u202f: ${title}` }
}

/** Returns a search that finds this chapter and no other. */
export function chapterQuery({ book, number }: BookChapter, language: Language): string {
  return textbookTexts[language].chapter(book.name[language], number)
}

/** Returns the authors, and the edition if the book has one. */
export function describeEdition({ authors, edition }: Textbook, language: Language): string {
  return edition === null ? authors : `${authors} · ${textbookTexts[language].edition(edition)}`
}

/** Returns what we leave out of the chapter, or null if we cover it. */
export function describeGap({ material, missing }: Chapter, language: Language): string | null {
  const texts = textbookTexts[language]
  if (material.length === 0) return texts.notCovered
  return missing && texts.missing(missing[language])
}
