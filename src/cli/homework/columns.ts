// What the columns of a table of answers mean, by the headings that Moodle, online forms and teachers give them.

/** Indexes of columns. */
export interface Columns {
  readonly names: readonly number[]
  /** What tells two students of one name apart: an email address, else a number. */
  readonly id: number | undefined
  readonly hashes: readonly number[]
  /** They hold the teacher's links, which must not be credited to the student. */
  readonly ignored: readonly number[]
}

const NAME_WORDS = /^((first|last|full|sur)?name|nom|prenom|student|etudiante?|eleve|participante?)s?$/
/** Words that leave a heading one of names. Any other does not: "Group name", "Nom du défi". */
const FILLERS =
  /^(first|last|full|given|family|your|what|is|and|of|s|votre|vos|ton|quel|est|et|de|l|e|famille|complet)$/
const EMAIL = /\b(e?mail|courriel|messagerie)\b/
const NUMBER =
  /^(id|identifier|identifiant|login|username|nom d utilisateur|(student|id) (id|number)|n(umero)? (d )?etudiant)$/
const HASH = /\b(hash|empreinte)\b/
const TEACHERS = /^(right answer|reponse correcte|bonne reponse|feedback)\b/

/** `nameHeadings` replace the usual headings of names. Null where the row names no column that identifies a student. */
export function columnsOf(row: readonly string[], nameHeadings: readonly string[]): Columns | null {
  // "ada@mail.example" is an address and no heading.
  const headings = row.map((cell) => (cell.includes('@') ? '' : plain(cell)))
  const where = (test: (heading: string) => boolean) => headings.flatMap((one, index) => (test(one) ? [index] : []))
  const names = nameHeadings.length > 0 ? nameHeadings.map((one) => headings.indexOf(plain(one))) : where(isNameHeading)
  const [id] = [...where((one) => EMAIL.test(one) && one.split(' ').length <= 4), ...where((one) => NUMBER.test(one))]
  if (names.includes(-1) || (names.length === 0 && id === undefined)) return null
  // A Moodle quiz repeats each question beside its response; in a form, "Question 1" holds the answer itself.
  const isQuiz = headings.some((one) => /^res?ponse \d+$/.test(one))
  const ignored = where((one) => TEACHERS.test(one) || (isQuiz && /^question \d+$/.test(one)))
  return { names, id, hashes: where((one) => HASH.test(one)), ignored }
}

function isNameHeading(heading: string): boolean {
  const words = heading.split(' ').filter((word) => !FILLERS.test(word))
  return words.length > 0 && words.every((word) => NAME_WORDS.test(word))
}

/** Lower-case words without accents or punctuation. */
function plain(heading: string): string {
  const letters = heading.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
  return letters.replace(/[^\p{L}\p{N}]+/gu, ' ').trim()
}
