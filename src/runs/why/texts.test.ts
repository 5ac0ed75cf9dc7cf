import { expect, test } from 'vitest'
import { addRestart } from './texts.ts'

test('a restart goes on from a crash in the same sentence, and from a kill in a new one', () => {
  expect(addRestart({ en: 'n1 crashes.', fr: 'n1 plante.' }, 'crash', 2_000_000).en).toMatch(
    /^n1 crashes, and restarts at 2[.0]*\ss\.$/,
  )
  expect(addRestart({ en: 'n1 is killed.', fr: 'n1 est tué.' }, 'kill', 2_000_000).fr).toMatch(
    /^n1 est tué\. Il redémarre à 2[,0]*\ss\.$/,
  )
})
