import { execFileSync } from 'node:child_process'
import { beforeAll, describe, expect, test } from 'vitest'
import { requireMediaPrograms } from '../tests/tools/mediaPrograms.ts'
import { toSpeakable } from './speakable.ts'

test.each([
  ['It waits 400 ms, then 1 s, then 1.5s.', 'It waits 400 milliseconds, then 1 second, then 1.5 seconds.'],
  ['Slow it ×4, at 20 requests/s', 'Slow it times 4, at 20 requests per second'],
  ['x = 7 and a=6', 'x equals 7 and eigh equals 6'],
  ['R + W > N', 'R plus W is greater than N'],
  ['s1 follows n21’s **finger**, *not* `acks`', 'S 1 follows N 21’s finger, not acks'],
  ['−€5,000, or 37%', 'minus 5,000 euros, or 37 percent'],
  ['Event #2 of the window 4–6 s has [0,1,1].', 'Event number 2 of the window 4 to 6 seconds has 0, 1, 1.'],
  ['A server asks Bank A. A is slow.', 'A server asks Bank eigh. eigh is slow.'],
  ['Slack, 2022 · A routine upgrade', 'Slack, 2022: A routine upgrade'],
  ['Set min.insync.replicas', 'Set min dot insync dot replicas'],
  ['A client–server call puts 40 kB in /lock', 'A client-server call puts 40 kilobytes in slash lock'],
  ['4B beats 4A among 3f + 1', '4 B beats 4 eigh among 3 F plus 1'],
  ['The 3 servers have 2 more', 'The 3 servers have 2 more'],
])('says “%s” in English', (text, spoken) => {
  expect(toSpeakable(text, 'en')).toBe(spoken)
})

test.each([
  ['Après 1\u00a0s, 1,5\u00a0s ou 1\u202f000\u00a0ms', 'Après une seconde, 1,5 seconde ou 1000 millisecondes'],
  ['s1 écrit y = 9, et il y a ×4 appels', 'S 1 écrit i grec égale 9, et il y a fois 4 appels'],
  ['R + W > N', 'R plus W est supérieur à N'],
  ['Le n° 2 perd 10\u00a0€, soit 99,5\u202f%', 'Le numéro 2 perd 10 euros, soit 99,5 pour cent'],
  ['Un COMMIT de 6\u00a0ko part en 2e, vers US-East', 'Un commite de 6 kilooctets part en 2e, vers U S-East'],
  ['Le serveur 1 s’arrête', 'Le serveur 1 s’arrête'],
])('says “%s” in French', (text, spoken) => {
  expect(toSpeakable(text, 'fr')).toBe(spoken)
})

describe('eSpeak', { tags: ['long'] }, () => {
  beforeAll(requireMediaPrograms)
  const phonemesOf = (input: string, lang: string) =>
    execFileSync('espeak-ng', ['-q', '-x', '-v', lang], { input, encoding: 'utf8' }).replace(/[\s',_!:;]/g, '')

  test.each([
    // With its hyphen, it is the letter.
    ['en', 'Server A waits 400 ms', 'Server A- waits four hundred milliseconds'],
    ['fr', 'y = 1 s', 'i grec égale une seconde'],
    // Its commands for a phoneme and for a pause.
    ['en', 'one [[two]] \u000150B', 'one two fifty B'],
  ] as const)('pronounces in %s “%s”', (lang, text, words) => {
    expect(phonemesOf(toSpeakable(text, lang), lang)).toBe(phonemesOf(words, lang))
  })
})
