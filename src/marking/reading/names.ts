// Compares the names that two files, or two rows, give a student.
import { normalize } from './headings.ts'

/** A name as `wordsIn` gives it. */
export type Words = readonly string[]

/** One name may add a group or a middle name, spell out an initial, or have the words in another order. */
export function isSameName(a: Words, b: Words): boolean {
  const includes = (whole: Words, part: Words) => part.every((word) => whole.some((other) => standsFor(word, other)))
  return includes(a, b) || includes(b, a)
}

/** Whether the words of two names pair off one to one, in any order. An initial pairs with its word. */
export function haveSameWords(a: Words, b: Words): boolean {
  // Longer words choose first, and take their equal if they can, so that no initial is used up needlessly.
  const words = [...a].sort((first, second) => second.length - first.length)
  const unpaired = [...b].sort((first, second) => second.length - first.length)
  for (const word of words) {
    const index = unpaired.findIndex((other) => standsFor(word, other) || standsFor(other, word))
    if (index < 0) return false
    unpaired.splice(index, 1)
  }
  return unpaired.length === 0
}

function standsFor(word: string, other: string): boolean {
  return word === other || (/^\p{L}$/u.test(word) && other.startsWith(word))
}

/** Moodle removes these characters from a folder's name. */
export function wordsIn(name: string): Words {
  return normalize(name.replace(/[&<>"`|':\\/]/g, '')).split(' ')
}
