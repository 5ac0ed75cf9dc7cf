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
  // Most names fail this quick test, and a class that shares an address has every pair of them compared.
  if (!a.every((word) => b.some((other) => other.startsWith(word) || word.startsWith(other)))) return false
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
  return word === other || (other.startsWith(word) && /^\p{L}$/u.test(word))
}

/** Returns the same key for names that differ only in case, accents, punctuation and the order of their words. */
export function keyOfName(name: string): string {
  return normalize(name).split(' ').sort().join(' ')
}

/** Moodle removes these characters from a folder's name. */
export function wordsIn(name: string): Words {
  return normalize(name.replace(/[&<>"`|':\\/]/g, '')).split(' ')
}
