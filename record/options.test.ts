import { expect, test } from 'vitest'
import { parseOptions } from './options.ts'

test('a film is silent and at 1080p, unless it is a narrated draft', () => {
  expect(parseOptions([])).toMatchObject({ size: { width: 1920, height: 1080 }, fps: 25, voice: undefined })
  const draft = parseOptions('--size 640x360 --fps 10 --voice espeak-ng'.split(' '))
  expect(draft).toMatchObject({ size: { width: 640, height: 360 }, fps: 10, voice: 'espeak-ng' })
})

test.each([
  ['--size 800x600', 'ratio 16:9'],
  ['--size 720x405', 'two even numbers'],
  ['--size 720p', '--size takes'],
  ['--fps 2', 'from 5 to 60'],
  ['--pause 1.5', 'a whole number of seconds'],
  ['--voice=', 'a program, or a folder'],
  ['--script --voice say', 'takes no --voice'],
  [`--byline ${'a'.repeat(81)}`, 'at most 80'],
  ['--gif demo.gif --fps 10', 'no other arguments'],
])('refuses %s', (line, message) => {
  expect(() => parseOptions(line.split(' '))).toThrow(message)
})
