// With a type selector in `:has()`, such as `:has(b)`, WebKit restyles the whole page whenever a `b`'s content changes.
// With values that change every frame, this slowed playback to 7 fps. Attributes and pseudo-classes in `:has()` are
// safe.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const src = join(import.meta.dirname, '..')
const stylesheets = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'))

test('no stylesheet uses a type selector inside :has()', () => {
  const withoutValues = (file: string) => readFileSync(join(src, file), 'utf8').replaceAll(/="[^"]*"/g, '')
  const offenders = stylesheets.filter((file) => /:has\([^)]*(?<![\w:.[-])[a-z]+(?![\w:[.-])/.test(withoutValues(file)))
  expect(stylesheets.length).toBeGreaterThan(20)
  expect(offenders).toEqual([])
})
