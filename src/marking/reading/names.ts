// Compares the names that two files, or two rows, give a student.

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

/** Whether one name could be the other, misspelt or as a nickname: they have a word in common, or their initials. */
export function areRelated(a: Words, b: Words): boolean {
  const initialsOf = (words: Words) => words.map(([initial = '']) => initial)
  return a.some((word) => b.includes(word)) || isSameName(initialsOf(a), initialsOf(b))
}

function standsFor(word: string, other: string): boolean {
  return word === other || (other.startsWith(word) && /^\p{L}\p{M}*$/u.test(word))
}

/** Returns the same key for names that differ only in case, accents, punctuation and the order of their words. */
export function keyOfName(name: string): string {
  return splitName(name).toSorted().join(' ')
}

/** Two names have one of these keys in common if they also differ in where a word ends, as O’Neil and ONeil do. */
export function listNameKeys(name: string): string[] {
  const keys = [keyOfName(name), keyOfName(name.replace(/[^\p{L}\p{M}\p{N}\s,]/gu, '')), splitName(name).join('')]
  return [...new Set(keys)].filter((key) => key !== '')
}

/** Moodle removes these characters from a folder's name. */
export function wordsIn(name: string): Words {
  return splitName(name.replace(/[&<>"`|':\\/]/g, ''))
}

/** People often leave out the marks of these scripts. In others, such as Devanagari, a mark can be a name's only vowel. */
const OPTIONAL_MARKS = /(?<=[\p{scx=Latin}\p{scx=Greek}\p{scx=Cyrillic}\p{scx=Arabic}\p{scx=Hebrew}])\p{M}+/gu

/** Returns a name's words, in lower case and without accents. An empty name has one empty word. */
export function splitName(name: string): Words {
  const letters = name.normalize('NFD').replace(OPTIONAL_MARKS, '').toLowerCase()
  return letters.match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? ['']
}
