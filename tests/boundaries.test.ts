// Proves that each lint and compiler rule works: a file that breaks the rule is reported for that rule alone, and a
// similar valid file is not reported. The files are written to a temporary folder with a copy of the project's
// configuration, so they cannot affect other tools. The layers have their own test, in build/layers/.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

const root = join(import.meta.dirname, '..')
const RESTRICTED_GLOBAL = 'lint/style/noRestrictedGlobals'
const NODE_MODULE = 'lint/correctness/noNodejsModules'
const JSX_LITERAL = 'lint/style/noJsxLiterals'
const NONDETERMINISTIC = 'Not deterministic'
const UNTYPED_TRACE = 'Untyped trace'
const TYPES_ONLY = 'Views may import only types from pattern-api'

/**
 * The expected diagnostics, a file path, and two versions of that file: one that breaks the rule and one that does not.
 */
interface RuleCase {
  readonly rule: string | readonly string[]
  readonly file: string
  readonly invalid: string
  readonly valid: string
}

const importValue = (source: string) => `import { x } from '${source}'\nexport const y = x\n`
const importType = (source: string) => `import type { X } from '${source}'\nexport type Y = X\n`
const functionReturning = (code: string) => `export const y = (x: number): unknown => ${code}\n`
const componentRendering = (code: string) => `export const Y = ({ x }: { x: string }) => ${code}\n`

const cases: Record<string, RuleCase> = {
  'text does not depend on the machine’s locale': {
    rule: NONDETERMINISTIC,
    file: 'src/text/c.ts',
    invalid: functionReturning('x.toLocaleString()'),
    valid: functionReturning('String(x)'),
  },
  'text does not read the wall clock': {
    rule: RESTRICTED_GLOBAL,
    file: 'src/text/d.ts',
    invalid: functionReturning('Date.now() + x'),
    valid: functionReturning('x + 1'),
  },
  'the designer is deterministic': {
    rule: NONDETERMINISTIC,
    file: 'src/designer/b.ts',
    invalid: functionReturning('Math.log(x)'),
    valid: functionReturning('Math.abs(x)'),
  },
  'view can import only types from pattern-api': {
    rule: TYPES_ONLY,
    file: 'src/view/c.ts',
    invalid: importValue('../pattern-api/definePattern.ts'),
    valid: importType('../pattern-api/definePattern.ts'),
  },
  'the page cannot import Node modules': {
    rule: NODE_MODULE,
    file: 'src/app/a.ts',
    invalid: importValue('node:fs'),
    valid: importValue('d3-shape'),
  },
  'a test awaits its promises, or it would pass before it has run': {
    rule: 'lint/nursery/noFloatingPromises',
    file: 'src/app/floating.test.ts',
    invalid: 'async function check() {}\ncheck()\n',
    valid: 'async function check() {}\nawait check()\n',
  },
  'relative imports need a file extension': {
    rule: 'lint/correctness/useImportExtensions',
    file: 'src/app/b.ts',
    invalid: importValue('../sim/stub'),
    valid: importValue('../sim/stub.ts'),
  },
  'import cycles are forbidden': {
    rule: 'lint/suspicious/noImportCycles',
    file: 'src/app/c.ts',
    invalid: importValue('./circle.ts'),
    valid: importValue('./stub.ts'),
  },
  'import cycles are forbidden for types too': {
    rule: 'lint/suspicious/noImportCycles',
    file: 'src/app/h.ts',
    invalid: importType('./typeCircle.ts'),
    valid: importType('./stub.ts'),
  },
  'default exports are forbidden': {
    rule: 'lint/style/noDefaultExport',
    file: 'src/patterns/circuit-breaker/f.ts',
    invalid: 'export default 1\n',
    valid: 'export const y = 1\n',
  },
  'barrel files are forbidden': {
    rule: 'lint/performance/noBarrelFile',
    file: 'src/app/index.ts',
    invalid: "export { x } from './stub.ts'\n",
    valid: importValue('./stub.ts'),
  },
  'sim cannot use Date': {
    rule: RESTRICTED_GLOBAL,
    file: 'src/sim/c.ts',
    invalid: functionReturning('Date.now() + x'),
    valid: functionReturning('x + 1'),
  },
  'a pattern cannot use performance.now': {
    rule: RESTRICTED_GLOBAL,
    file: 'src/patterns/circuit-breaker/g.ts',
    invalid: functionReturning('performance.now() + x'),
    valid: functionReturning('x + 1'),
  },
  'a pattern cannot use setTimeout': {
    rule: RESTRICTED_GLOBAL,
    file: 'src/patterns/circuit-breaker/h.ts',
    invalid: functionReturning('setTimeout(() => x, 1)'),
    valid: functionReturning('({ after: { 1: x } })'),
  },
  'sim cannot use Math.random': {
    rule: NONDETERMINISTIC,
    file: 'src/sim/d.ts',
    invalid: functionReturning('Math.random() * x'),
    valid: functionReturning('Math.floor(x)'),
  },
  'a pattern cannot use Math.random': {
    rule: NONDETERMINISTIC,
    file: 'src/patterns/circuit-breaker/i.ts',
    invalid: functionReturning('Math.random() * x'),
    valid: functionReturning('Math.min(x, Math.sqrt(2))'),
  },
  'sim cannot use Math functions that differ between engines': {
    rule: Array(7).fill(NONDETERMINISTIC),
    file: 'src/sim/e.ts',
    invalid: functionReturning(
      '[Math.exp(x), Math.log(x), Math.log2(x), Math.log10(x), Math.pow(x, 2), Math.sin(x), Math.cos(x)]',
    ),
    valid: functionReturning('[Math.imul(x, 2), Math.round(x), Math.abs(x), Math.trunc(x), x * x, x / 2]'),
  },
  'sim cannot use the ** operator': {
    rule: NONDETERMINISTIC,
    file: 'src/sim/f.ts',
    invalid: functionReturning('x ** 2'),
    valid: functionReturning('x * x'),
  },
  'sim cannot destructure those Math functions': {
    rule: NONDETERMINISTIC,
    file: 'src/sim/g.ts',
    invalid: functionReturning('{ const { exp } = Math; return exp(x) }'),
    valid: functionReturning('{ const double = x + x; return double }'),
  },
  'sim cannot use localeCompare': {
    rule: NONDETERMINISTIC,
    file: 'src/sim/h.ts',
    invalid: functionReturning("x.toFixed().localeCompare('a')"),
    valid: functionReturning("x.toFixed() < 'a'"),
  },
  'app cannot contain untranslated JSX text': {
    rule: JSX_LITERAL,
    file: 'src/app/d.tsx',
    invalid: componentRendering('<p>Hello {x}</p>'),
    valid: componentRendering('<p translate="no">Faultline {x}</p>'),
  },
  'view cannot contain untranslated JSX text': {
    rule: JSX_LITERAL,
    file: 'src/view/e.tsx',
    invalid: componentRendering('<p>Hello {x}</p>'),
    valid: componentRendering('<p>{x}</p>'),
  },
  'aria-label cannot be an untranslated string': {
    rule: 'Untranslated text',
    file: 'src/app/e.tsx',
    invalid: componentRendering('<input aria-label="Speed" value={x} />'),
    valid: componentRendering('<input aria-label={x} type="text" />'),
  },
  'JSX cannot contain an untranslated string expression': {
    rule: 'Untranslated text',
    file: 'src/app/f.tsx',
    invalid: componentRendering("<p>{'Hello'} {x}</p>"),
    valid: componentRendering("<p>{' '}{x}</p>"),
  },
  'a pattern cannot read an untyped event': {
    rule: UNTYPED_TRACE,
    file: 'src/patterns/p/picture/typedEvent.ts',
    invalid: 'export type Y = (event: TraceEvent) => void\n',
    valid: 'export type Y = (event: TraceEvent<X>) => void\n',
  },
  'a pattern cannot read a node’s fields directly': {
    rule: UNTYPED_TRACE,
    file: 'src/patterns/p/picture/typedFields.ts',
    invalid: 'export const y = ({ nodes }: X) => nodes.n1?.context.term\n',
    valid: 'export const y = ({ nodes, fields }: X) => fields.of(nodes.n1).term\n',
  },
  'a pattern cannot send an untyped message': {
    rule: UNTYPED_TRACE,
    file: 'src/patterns/p/protocol/typedSend.ts',
    invalid: "import { send } from '../../../pattern-parts/node/effects.ts'\nexport const y = send\n",
    valid: "import { SYNC } from '../../../pattern-parts/node/effects.ts'\nexport const y = SYNC\n",
  },
  'the page cannot write to the console': {
    rule: 'lint/suspicious/noConsole',
    file: 'src/session/d.ts',
    invalid: functionReturning('console.log(x)'),
    valid: functionReturning('x'),
  },
}

let tempDir = ''
const reported = { invalid: new Map<string, string[]>(), valid: new Map<string, string[]>() }

function writeSource(folder: string, file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true })
  writeFileSync(join(folder, file), text)
}

/** Lints a folder and returns the broken rules by file. A custom rule is identified by the start of its message. */
function lint(folder: string): Map<string, string[]> {
  const biome = join(root, 'node_modules/@biomejs/biome/bin/biome')
  const { stdout } = spawnSync(process.execPath, [biome, 'lint', '--reporter=json', '--max-diagnostics=none'], {
    cwd: folder,
    encoding: 'utf8',
  })
  const { diagnostics, summary } = JSON.parse(stdout)
  // `unchanged` counts the files that Biome read. If it skipped them, the valid versions would pass trivially.
  expect(summary.unchanged).toBeGreaterThan(Object.keys(cases).length)
  const rules = new Map<string, string[]>()
  for (const { category, location, message } of diagnostics) {
    const rule = category === 'plugin' ? message.split(':')[0] : category
    rules.set(location.path, [...(rules.get(location.path) ?? []), rule])
  }
  return rules
}

beforeAll(() => {
  tempDir = mkdtempSync(join(tmpdir(), 'faultline-boundaries-'))
  for (const version of ['invalid', 'valid'] as const) {
    const folder = join(tempDir, version)
    mkdirSync(folder)
    for (const file of ['biome.json', 'package.json', '.gitignore', 'build/lint']) {
      cpSync(join(root, file), join(folder, file), { recursive: true })
    }
    writeSource(folder, 'src/app/circle.ts', importValue('./c.ts'))
    writeSource(folder, 'src/app/typeCircle.ts', importType('./h.ts'))
    for (const layer of ['app', 'sim', 'view']) writeSource(folder, `src/${layer}/stub.ts`, 'export const x = 1\n')
    for (const { file, [version]: text } of Object.values(cases)) writeSource(folder, file, text)
    reported[version] = lint(folder)
  }
})

afterAll(() => rmSync(tempDir, { recursive: true }))

test.each(Object.entries(cases))('%s', (_, { rule, file }) => {
  expect(reported.invalid.get(file)).toEqual([rule].flat())
  expect(reported.valid.get(file)).toBeUndefined()
})

test('browser and Node globals do not compile in the simulation', () => {
  const folder = join(tempDir, 'types')
  mkdirSync(folder)
  for (const file of ['tsconfig.base.json', 'tsconfig.sim.json']) cpSync(join(root, file), join(folder, file))
  writeSource(folder, 'src/sim/invalid.ts', 'export const y = [window, process, setTimeout, structuredClone]\n')
  writeSource(folder, 'src/sim/valid.ts', 'export const y = new Map([[1, [2].toSorted()]])\n')
  // Test files are excluded from tsconfig.sim.json, so this use of `window` must not be reported.
  writeSource(folder, 'src/sim/valid.test.ts', 'export const y = window\n')

  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  const { stdout } = spawnSync(process.execPath, [tsc, '-p', 'tsconfig.sim.json'], { cwd: folder, encoding: 'utf8' })

  const unknownNames = [...stdout.matchAll(/^(.+)\(.+ Cannot find name '(.+?)'/gm)].map(
    ([, file, name]) => `${file} ${name}`,
  )
  expect(unknownNames).toEqual(
    ['window', 'process', 'setTimeout', 'structuredClone'].map((name) => `src/sim/invalid.ts ${name}`),
  )
  expect(stdout.match(/error TS/g)).toHaveLength(4)
})
