// The build rewrites newer syntax for the README's browsers, but not newer built-ins, which a library's update can bring.
// The browsers that we test in are recent, so they would not notice.
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

/** Chrome 114, Firefox 126 or Safari 17 lacks each of these. A name that starts with a dot is a method. */
const MISSING = [
  'AbortSignal.any',
  'Array.fromAsync',
  'Error.isError',
  'Float16Array',
  'Iterator',
  'Map.groupBy',
  'Math.sumPrecise',
  'Object.groupBy',
  'Promise.try',
  'Promise.withResolvers',
  'RegExp.escape',
  'Temporal',
  'Uint8Array.fromBase64',
  'URL.canParse',
  'URL.parse',
  '.getOrInsert',
  '.getOrInsertComputed',
  '.isDisjointFrom',
  '.isSubsetOf',
  '.isSupersetOf',
  '.symmetricDifference',
  '.toBase64',
]

/** Returns the missing built-ins that a script uses without ever checking for them with `typeof`. */
function findUnchecked(code: string): string[] {
  return MISSING.filter((name) => {
    const isMethod = name.startsWith('.')
    const source = `${isMethod ? '' : '\\b'}${RegExp.escape(name)}\\b`
    const use = new RegExp(`${source}(?:\\(|\\.\\w)|extends ${source}`)
    const check = new RegExp(`typeof [\\w$.]*${source}`)
    return use.test(code) && !check.test(code)
  })
}

test.each([
  ['let e=Iterator.from([])', ['Iterator']],
  ['class e extends Iterator{}', ['Iterator']],
  ['e.isSubsetOf(t)&&Object.groupBy(e,t)', ['Object.groupBy', '.isSubsetOf']],
  ['typeof URL.canParse==`function`?URL.canParse(e):t(e)', []],
  ['typeof e.toBase64==`function`?e.toBase64():t(e)', []],
  ['new MapIterator(e).next(),[`Temporal`]', []],
])('%s has the unchecked built-ins %j', (code, names) => {
  expect(findUnchecked(code)).toEqual(names)
})

test('no built script needs a built-in that the README’s browsers lack', () => {
  const scripts = globSync('dist/**/*.js')
  expect(scripts.length).toBeGreaterThan(100)
  const found = scripts.flatMap((file) => findUnchecked(readFileSync(file, 'utf8')).map((name) => `${file}: ${name}`))
  expect(found).toEqual([])
})
