import { expect, test } from 'vitest'
import { readShortAddress } from './readShortAddress.ts'
import { planNameFromHash, siteOf } from './shortAddress.ts'

const PAGE = new URL('https://example.edu/~ada/faultline/index.html')
const moodle = (resource: number, revision: number) => `/pluginfile.php/${resource}/mod_resource/content/${revision}/`

test.each([
  ['/', '/'],
  ['/index.html', '/'],
  ['/~ada/2027/', '/~ada/2027/'],
  ['/~ada/content/3/index.html', '/~ada/content/3/'],
  [`${moodle(4021, 3)}index.html`, '/pluginfile.php/4021/mod_resource/content/'],
  [`${moodle(4022, 12)}site/`, '/pluginfile.php/4022/mod_resource/content/site/'],
])('the site of %s is %s', (path, site) => {
  expect(siteOf(path)).toBe(site)
})

test.each([
  '#/plan?name=week-3',
  'https://example.edu/~ada/faultline/#/plan?name=week-3',
  'Example.edu/%7Eada/faultline#/plan?name=Week-3',
  'The class: #/plan?name=week-3.',
  'See (https://example.edu/~ada/faultline/?lang=fr#/plan?name=week-3), before Friday',
  '<a href="https://example.edu/~ada/faultline/index.html#/plan?name=week-3&amp;utm_source=mail">',
  'https://eu.safelinks.example/?url=https%3A%2F%2Fexample.edu%2F~ada%2Ffaultline%2F%23%2Fplan%3Fname%3Dweek-3&data=1',
])('%s names the plan', (text) => {
  expect(readShortAddress(text, PAGE)).toEqual({ name: 'week-3' })
})

test('an address from before Moodle changed its number is of the same site', () => {
  const page = new URL(`https://example.edu${moodle(4021, 4)}index.html`)
  const read = (path: string) => readShortAddress(`https://example.edu${path}index.html#/plan?name=week-3`, page)
  expect(read(moodle(4021, 3))).toEqual({ name: 'week-3' })
  expect(read(moodle(4022, 4))).toHaveProperty('why')
})

test.each([
  ['#/plan?name=../secret', 'cannot be a plan’s name'],
  ['#/plan?name=week%2F3', 'cannot be a plan’s name'],
  ['#/plan?name=week-3.json', 'cannot be a plan’s name'],
  ['#/plan?name=', 'cannot be a plan’s name'],
  [`#/plan?name=${'a'.repeat(61)}`, 'cannot be a plan’s name'],
  ['#/plan?name=week-1…', 'shortened'],
  ['#/plan?name=week-1 #/plan?name=week-2', 'link'],
  ['https://example.edu/~ada/faultline/last-year/#/plan?name=week-3', 'another site'],
  ['https://example.org/~ada/faultline/#/plan?name=week-3', 'another site'],
])('%s is refused', (text, reason) => {
  expect(readShortAddress(text, PAGE)).toMatchObject({ why: { en: expect.stringContaining(reason) } })
  expect(planNameFromHash(text)).toBeUndefined()
})

test('a link that contains its plan is no short address', () => {
  expect(readShortAddress('#/plan?z=abc&end', PAGE)).toBeNull()
})
