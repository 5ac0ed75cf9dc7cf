// The build rewrites newer syntax for the README's browsers, but not newer built-ins, which a library's update can bring,
// nor some newer CSS. The browsers that we test in are recent, so they would not notice.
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
  '.difference',
  '.getOrInsert',
  '.getOrInsertComputed',
  '.intersection',
  '.isDisjointFrom',
  '.isSubsetOf',
  '.isSupersetOf',
  '.symmetricDifference',
  '.toBase64',
  '.union',
]

/** The methods of `Set` take one argument, which tells them from the functions with which a library describes types. */
const SEVERAL_ARGUMENTS = /\.(?:union|intersection)\((?:[^(),]|\([^()]*\))*,/g

/** Returns the missing built-ins that a script uses without ever checking for them with `typeof`. */
function findUnchecked(script: string): string[] {
  const code = script.replace(SEVERAL_ARGUMENTS, '')
  return MISSING.filter((name) => {
    const isMethod = name.startsWith('.')
    const source = `${isMethod ? '' : '\\b'}${RegExp.escape(name)}\\b`
    const use = new RegExp(isMethod ? `${source}\\(` : `${source}(?:\\(|\\.\\w)|extends ${source}`)
    const check = new RegExp(`typeof [\\w$.]*${source}`)
    return use.test(code) && !check.test(code)
  })
}

test.each([
  ['let e=Iterator.from([])', ['Iterator']],
  ['class e extends Iterator{}', ['Iterator']],
  ['e.isSubsetOf(t)&&Object.groupBy(e,t)', ['Object.groupBy', '.isSubsetOf']],
  ['e.union(new Set([1,2])).intersection(t).difference(n)', ['.difference', '.intersection', '.union']],
  ['t.union(t.lit(`a`),t.lit(`b`)),this.intersection.observe(e)', []],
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

const UNSUPPORTED_CSS: Readonly<Record<string, RegExp>> = {
  // Firefox 128 and Safari 17.4.
  'alternative text in `content`': /[{;]content:[^;}]*\/ ?"[^"]*"[;}]/,
  // Chrome 122 and Safari 17.4. The build turns `light-dark()` into variables.
  'a variable in `::backdrop`': /::backdrop[^{}]*\{[^}]*var\(/,
  // Chrome 115 and Safari 17.6. Automatic margins do the same.
  '`safe` alignment': /[{;](?:align|justify|place)-\w+:[^;}]*\bsafe\b/,
}

/** Returns what a minified stylesheet uses, outside `@supports`, that the README's browsers would drop. */
function findUnsupported(css: string): string[] {
  const unguarded = css.replace(/@supports ?\([^{]*\{(?:[^{}]*\{[^{}]*\})*[^{}]*\}/g, '')
  return Object.keys(UNSUPPORTED_CSS).filter((name) => UNSUPPORTED_CSS[name]?.test(unguarded))
}

test.each([
  ['.a:after{content:". " / ""}', 1],
  ['.a:before{display:block;content:attr(title) / "";color:red}', 1],
  ['.a:after{content:" / "}@supports (content:"" / ""){.a:after{content:"." / ""}}', 0],
  ['.a::backdrop{background:var(--light,#000)}', 1],
  ['.a::backdrop{background:#000}.b{color:var(--ink)}', 0],
  ['.a{display:grid;align-content:safe center}', 1],
])('%s has %i unsupported features', (css, count) => {
  expect(findUnsupported(css)).toHaveLength(count)
})

test('no built stylesheet needs what the README’s browsers would drop', () => {
  const sheets = globSync('dist/**/*.css')
  expect(sheets.length).toBeGreaterThan(10)
  const found = sheets.flatMap((file) => findUnsupported(readFileSync(file, 'utf8')).map((name) => `${file}: ${name}`))
  expect(found).toEqual([])
})
