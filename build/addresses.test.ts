import { expect, test } from 'vitest'
import { parseRepositoryAddress, parseSiteAddress } from './addresses.ts'

const ADDRESS = 'https://example.edu/~ada/faultline/'

test.each([
  [undefined, null],
  [' ', null],
  ['https://Example.edu', 'https://example.edu/'],
  ['https://example.edu/~ada/faultline ', ADDRESS],
  [ADDRESS, ADDRESS],
])('reads the site’s address “%s”', (text, address) => {
  expect(parseSiteAddress(text)).toBe(address)
})

test.each([
  ['example.edu/faultline', 'must start with https://'],
  ['https://', 'not a valid address'],
  ['https://example.edu/#/', 'must not contain “?” or “#”'],
  ['https://ada:secret@example.edu/', 'a password'],
  ['https://example.edu/index.html', 'names a page'],
])('refuses the site’s address “%s”', (text, problem) => {
  expect(() => parseSiteAddress(text)).toThrow(problem)
})

test.each([
  [undefined, null],
  ['https://example.org/team/faultline/', 'https://example.org/team/faultline'],
  [{ url: 'git+https://example.org/team/faultline.git' }, 'https://example.org/team/faultline'],
])('reads the repository %j', (field, address) => {
  expect(parseRepositoryAddress(field)).toBe(address)
})

test.each(['team/faultline', 'git@example.org:team/faultline.git', 'https://token@example.org/team/faultline', {}])(
  'refuses the repository %j',
  (field) => {
    expect(() => parseRepositoryAddress(field)).toThrow('“repository” in package.json must')
  },
)
