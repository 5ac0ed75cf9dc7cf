// The gallery is complete, and its specimens pass the same geometry checks as the patterns' pictures.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createComposer } from '../src/drawing/compose.ts'
import { findGeometryProblems } from '../tests/patterns/geometry.ts'
import { FORMS, mountSpecimen } from './mountSpecimen.ts'
import { simulateSpecimen } from './simulateSpecimen.ts'
import { DURATION } from './specimen.ts'
import { SECTIONS } from './specimens/all.ts'

const TIMES = [0.2, 0.7, 0.99].map((fraction) => fraction * DURATION)

test.each(Object.values(SECTIONS).flat())('$title: tidy in every form and language', { tags: 'long' }, (specimen) => {
  const { frameAt, momentOf } = simulateSpecimen(specimen)
  const problems = new Set<string>()
  for (const lang of ['en', 'fr'] as const) {
    const momentAt = (t: number) => momentOf(frameAt(t, true), { lang, reducesMotion: false })
    for (const [name, form] of Object.entries(FORMS))
      for (const spread of [0, 1]) {
        const { picture, area } = mountSpecimen(specimen, momentAt(0), form, spread)
        const compose = createComposer(picture)
        const first = compose(momentAt(0), area)
        expect(first.fit).toMatchObject({ ...form, scale: 1 })
        for (const drawing of TIMES.map((t) => compose(momentAt(t), area))) {
          expect(drawing.fit).toEqual(first.fit)
          // During playback, a text may be fading away.
          const shapes = drawing.shapes.filter(({ text, opacity = 1 }) => !text || opacity === 1)
          for (const problem of findGeometryProblems({ ...drawing, shapes }))
            problems.add(`${name}, ${lang}: ${problem}`)
        }
      }
  }
  expect([...problems]).toEqual([])
})

function readSources(folder: string): string {
  const path = join(import.meta.dirname, folder)
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' }).filter((file) => /(?<!\.test)\.ts$/.test(file))
  return files.map((file) => readFileSync(join(path, file), 'utf8')).join('\n')
}

/** An exported function whose signature, which has no blank line, ends with the return type `Part`. */
const EXPORTED_PART = /^export (?:function|const) (\w+)(?:.|\n(?!\n))*?\): Part (?:\{|=>)/gm

test('every part and container of the kit has a specimen', () => {
  const kit = `${readSources('../src/drawing/parts')}\n${readSources('../src/drawing/layout')}`
  const parts = [...kit.matchAll(EXPORTED_PART)].map(([, name]) => name)
  expect(parts).toEqual(expect.arrayContaining(['node', 'queue', 'note', 'ring']))
  const specimens = readSources('specimens')
  const missing = parts.filter((name) => !new RegExp(`(?<![\\w.])${name}\\(`).test(specimens))
  expect(missing, 'Add a specimen of each to gallery/specimens/').toEqual([])
})
