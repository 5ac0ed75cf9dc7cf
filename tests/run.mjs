// Runs test stages in order and stops at the first failure.
//
//   npm test                          the quick stages, which need only Node
//   npm run test:all                  the quick and the slow stages, with a sample of the cases (see tools/level.ts)
//   npm run test:exhaustive           the same stages, with every case
//   npm test -- lint types            the named stages; `quick`, `slow` and `all` name groups
//   npm test -- changed               the quick checks that the uncommitted and unpushed changes can affect
//   npm test -- pattern saga          the quick checks of one pattern or draft (see `patternStages`)
//   npm run test:exhaustive -- long   every case of the named stages
//   npm run test:exhaustive -- saga   every test of one pattern, one exercise or the designer (see tools/subjects.ts)
//
// When the output is not a terminal, a stage prints one line, and its own output only if it fails.
// The last line of output totals the Vitest and Playwright tests. A stage that fails without a failing test counts as
// one failure, and a success without such tests has no totals. The lines before it name each browser that could not be
// tested, and say why.
import '../build/checkNode.mjs'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { delimiter, join, relative } from 'node:path'

const root = join(import.meta.dirname, '..')
const reportDir = join(tmpdir(), `faultline-tests-${process.pid}`)
process.env.PATH = join(root, 'node_modules', '.bin') + delimiter + process.env.PATH
const isTerminal = process.stdout.isTTY === true
const isExhaustive = process.argv[2] === '--exhaustive'
const args = process.argv.slice(isExhaustive ? 3 : 2)
// An author checks a single pattern, so there is time for all of its cases.
if (isExhaustive || args[0] === 'pattern') process.env.FAULTLINE_EXHAUSTIVE = '1'
const hasEveryCase = process.env.FAULTLINE_EXHAUSTIVE === '1'
const playwright = 'playwright test --reporter=dot,json'
const tagged = (...tags) => {
  const filter = [...tags, ...(hasEveryCase ? [] : ['!exhaustive'])].join(' && ')
  return `--project shared --project mocking${filter && ` --tags-filter "${filter}"`}`
}
const vitest = (stage) => `vitest run --reporter=dot --reporter=json --outputFile.json="${reportPath(stage)}"`

// TypeScript's four checkers repeat much of each other's work, which only pays if they have cores to themselves.
const checkers = Math.min(4, Math.ceil(availableParallelism() / 2))

const quick = {
  lint: { command: 'biome check --error-on-warnings', help: ' `npm run format` fixes what it can.' },
  types: { command: `tsc -b --checkers ${checkers}` },
  unused: { command: 'knip' },
  boundaries: { command: `${vitest('boundaries')} --project boundaries`, count: countVitest },
  unit: { command: `${vitest('unit')} ${tagged('!long')}`, count: countSelected },
}

const slow = {
  long: { command: `${vitest('long')} ${tagged('long')}`, count: countSelected },
  sweep: { command: `${vitest('sweep')} --project sweep`, count: countVitest },
  starter: { command: `${vitest('starter')} --project starter`, count: countVitest },
  build: { command: 'npm run -s build' },
  package: { command: `${vitest('package')} --config tests/package/vitest.config.ts`, count: countVitest },
  engines: { command: `${vitest('engines')} --config tests/engines/vitest.config.ts`, count: countVitest },
  e2e: { command: `${playwright}${hasEveryCase ? '' : ' --grep-invert @exhaustive'}`, count: countPlaywright },
}

/** Two stages that run as one when both are selected. */
const pairs = {
  // They load the same files, and simulate the same situations.
  'unit+long': { command: `${vitest('unit+long')} ${tagged()}`, count: countSelected },
  // The starter alone would leave all cores but one idle.
  'sweep+starter': { command: `${vitest('sweep+starter')} --project sweep --project starter`, count: countVitest },
}

/** The stages of each group run at the same time, because none of them keeps every core busy. */
const SIDE_BY_SIDE = [
  ['lint', 'types', 'unused', 'boundaries'],
  ['package', 'engines'],
]

const allStages = { ...quick, ...slow }
const groups = { quick: Object.keys(quick), slow: Object.keys(slow), all: Object.keys(allStages) }

/** Shared tests that have a case named after each pattern, and are quick because they load only that pattern. */
const SHARED_TESTS = ['markup', 'requestLabels', 'requests', 'revision', 'typedLines']
  .map((name) => `tests/patterns/${name}.test.ts`)
  .join(' ')

/** The stages for one pattern. Lint comes last, because an author cares about behaviour before formatting. */
const patternStages = (id) => ({
  shape: { command: `node --import ./build/setUpNode.mjs tests/patterns/checkShape.ts ${id}` },
  types: allStages.types,
  unit: { command: `${vitest('unit')} src/patterns/${id}/`, count: countVitest },
  shared: { command: `${vitest('shared')} ${SHARED_TESTS} --testNamePattern ${id}`, count: countSelected },
  claims: { command: `npm run -s sim -- check ${id} --runs 3` },
  lint: { ...allStages.lint, command: `biome check --error-on-warnings src/patterns/${id}` },
})

const DRAFT_HELP = ' Fix the protocol, or narrow the claim’s `tolerates` to the faults that it should survive.'

/** A draft has no tests of its own, so its claim gets more random runs, whose result its author wants to read. */
const draftStages = (id) => ({
  types: allStages.types,
  situation: { command: `node --import ./build/setUpNode.mjs tests/patterns/checkDraft.ts ${id}`, showsOutput: true },
  claims: { command: `npm run -s sim -- check ${id} --runs 200`, showsOutput: true, help: DRAFT_HELP },
  lint: { ...allStages.lint, command: `biome check --error-on-warnings src/drafts/${id}` },
  search: {
    command: `node --import ./build/setUpNode.mjs tests/patterns/searchDraft.ts ${id}`,
    showsOutput: true,
    help: DRAFT_HELP,
  },
})

/** The stages for the tests of one subject. A runner that is given no file would run them all, so it is left out. */
function subjectStages({ own, shared, titles, browser = [] }, filter = '') {
  const stage = (command, files, count) => files.length > 0 && { command: `${command} ${files.join(' ')}`, count }
  const stages = {
    own: stage(`${vitest('own')} ${filter}`, own, filter ? countSelected : countVitest),
    shared: stage(`${vitest('shared')} ${filter} --testNamePattern "${titles.source}"`, shared, countSelected),
    e2e: stage(playwright, browser, countPlaywright),
  }
  return Object.fromEntries(Object.entries(stages).filter(([, selected]) => selected))
}

function reportPath(stage) {
  return join(reportDir, `${stage}.json`)
}

function countVitest({ numPassedTests, numFailedTests, numPendingTests, testResults }) {
  const warnings = testResults.flatMap((file) => file.assertionResults).flatMap(({ meta }) => meta.warning ?? [])
  const reruns = testResults.filter(({ status }) => status === 'failed').map(rerunVitest)
  return { passed: numPassedTests, failed: numFailedTests, skipped: numPendingTests, warnings, reruns }
}

/** Returns the command that runs a file's first failed test, or the whole file if it failed outside its tests. */
function rerunVitest({ name, assertionResults }) {
  const file = relative(root, name).replaceAll('\\', '/')
  const folder = /^tests\/(package|engines)\//.exec(file)?.[0]
  const failed = assertionResults.find(({ status }) => status === 'failed')
  const title = failed && [...failed.ancestorTitles, failed.title].join(' > ')
  // A dot stands for each character that is special to a shell or to a regular expression.
  const filter = title ? ` -t "${title.replace(/[^\w ,:]/g, '.')}"` : ''
  return `npx vitest run ${folder ? `--config ${folder}vitest.config.ts ` : ''}${file}${filter}`
}

/** Vitest reports the tests that a filter leaves out as skipped, although another stage runs them. */
function countSelected(report) {
  return { ...countVitest(report), skipped: 0 }
}

function countPlaywright({ stats, suites }) {
  const specsOf = (suite) => [...suite.specs, ...(suite.suites ?? []).flatMap(specsOf)]
  const failures = suites.flatMap(specsOf).filter(({ ok }) => !ok)
  const reruns = failures.map(({ file, line }) => `npx playwright test tests/e2e/${file}:${line}`)
  return { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped, reruns }
}

/** Runs a stage and returns its test counts and its time, with a reason if it failed. */
async function runStage(name, isAlone) {
  const { command, count, mayBeEmpty, showsOutput } = stages[name]
  const isLive = isTerminal && isAlone
  if (isLive) console.log(`\n── ${name} ──`)
  const start = performance.now()
  const child = spawn(command, {
    cwd: root,
    shell: true,
    stdio: isLive ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath(name) },
  })
  const output = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk))
  const [status] = await once(child, 'close')
  const time = `${((performance.now() - start) / 1000).toFixed(1)} s`
  const counts =
    count && existsSync(reportPath(name)) ? count(JSON.parse(readFileSync(reportPath(name), 'utf8'))) : null
  const isEmpty = count && !mayBeEmpty && !counts?.passed && !counts?.skipped
  const failure = status !== 0 ? 'it failed' : isEmpty ? 'no test ran' : null
  if (!isLive && (failure || showsOutput)) console.log(Buffer.concat(output).toString())
  if (!isLive)
    console.log(`${name}: ${failure ? 'failed' : 'ok'}${counts ? `, ${counts.passed} tests passed` : ''} (${time})`)
  return { name, counts, time, failure }
}

/** Returns the stages' names in batches. The stages of a batch run at the same time. */
function batchStages(names) {
  const batches = []
  for (const name of names) {
    const last = batches.at(-1)
    if (SIDE_BY_SIDE.some((group) => group.includes(name) && group.includes(last?.[0]))) last.push(name)
    else batches.push([name])
  }
  return batches
}

/** Returns the stages that the arguments select. Exits with a message if a name is unknown. */
async function selectStages([first, ...others]) {
  if (first === undefined) return stagesNamed(isExhaustive ? groups.all : groups.quick)
  if (isExhaustive && !Object.hasOwn({ ...allStages, ...groups }, first)) return stagesOfSubject([first, ...others])
  if (first === 'changed') return stagesOfChanges()
  return first === 'pattern' ? stagesOfPattern(others[0] ?? '') : stagesNamed([first, ...others])
}

async function stagesOfSubject(words) {
  const { findSubject, findTests } = await import('./tools/subjects.ts')
  try {
    const tests = findTests(findSubject(words))
    const { own, shared, browser } = tests
    console.log(`Running ${own.length} test files, part of ${shared.length} more, and ${browser.length} in Chromium.`)
    return subjectStages(tests)
  } catch (error) {
    exitWithError(error.message)
  }
}

async function stagesOfChanges() {
  const { findAffected, listChangedFiles } = await import('./tools/changed.ts')
  const files = listChangedFiles(root)
  const affected = findAffected(files)
  if (affected === 'everything') {
    console.log('Shared code has changed, so every quick stage runs.')
    return stagesNamed(groups.quick)
  }
  console.log(
    `Changed files: ${files.length}. Test files that they can affect: ${affected.own.length + affected.shared.length}.`,
  )
  const code = files.filter((file) => /\.(tsx?|css|json)$/.test(file))
  const existing = code.filter((file) => existsSync(join(root, file))).map((file) => `"${file}"`)
  const lint = { ...quick.lint, command: `${quick.lint.command} --no-errors-on-unmatched ${existing.join(' ')}` }
  const tests = subjectStages(affected, `${tagged('!long')} --passWithNoTests`)
  // A test file may have only long tests.
  for (const stage of Object.values(tests)) stage.mayBeEmpty = true
  return { ...(code.length > 0 && { lint, types: quick.types, unused: quick.unused }), ...tests }
}

async function stagesOfPattern(id) {
  const { patternFolders } = await import('./patterns/shape/folder.ts')
  const ids = patternFolders()
  if (ids.includes(id)) return patternStages(id)
  const { drafts } = await import('../src/drafts/drafts.ts')
  const draftIds = drafts.map((draft) => draft.id)
  if (draftIds.includes(id)) return draftStages(id)
  const { unknownName } = await import('../src/sim/interventions/syntax/unknownName.ts')
  exitWithError(
    `${unknownName({ en: 'pattern', fr: 'de pattern' }, id, [...ids, ...draftIds]).en} To start one, run \`npm run new-pattern -- ID --draft\`.`,
  )
}

function stagesNamed(words) {
  const names = words.flatMap((word) => (Object.hasOwn(groups, word) ? groups[word] : [word]))
  const unknown = names.filter((name) => !(name in allStages))
  if (unknown.length > 0)
    exitWithError(
      `There is no stage ${unknown.join(', ')}. Stages: ${[...groups.all, ...Object.keys(groups), 'changed'].join(', ')}.`,
    )
  // Otherwise both would build, at the same time.
  if (names.includes('package') && names.includes('engines')) names.push('build')
  const selectedPairs = Object.entries(pairs).filter(([pair]) => pair.split('+').every((name) => names.includes(name)))
  const selected = Object.entries(allStages).filter(([name]) => names.includes(name))
  return Object.fromEntries(
    selected.map(([name, stage]) => selectedPairs.find(([pair]) => pair.split('+').includes(name)) ?? [name, stage]),
  )
}

function exitWithError(message) {
  console.error(message)
  process.exit(2)
}

/** On GitHub, the warning also appears on the summary page of the run. */
function printWarning(message) {
  const prefix = process.env.GITHUB_ACTIONS ? '::warning title=Skipped tests::' : 'Warning: '
  console.log(prefix + message.replaceAll('\n', ' '))
}

/** Says why a stage failed, and how to reproduce that with the same cases. */
function printFailure({ name, counts, failure }) {
  const variables = ['FAULTLINE_EXHAUSTIVE', 'PROPERTY_SEED'].filter((variable) => process.env[variable])
  const assignments = variables.map((variable) => `${variable}=${process.env[variable]} `).join('')
  const prefix = assignments && `node build/withEnv.mjs ${assignments}`
  const isNamed = [...Object.values(allStages), ...Object.values(pairs)].includes(stages[name])
  const words = isNamed ? name.split('+') : args
  const wholeStage = `${isExhaustive ? 'npm run test:exhaustive' : 'npm test'} -- ${words.join(' ')}`
  console.log(`\nStopped at ${name}: ${failure}.${stages[name].help ?? ''} Reproduce with:`)
  for (const command of counts?.reruns.length > 0 ? new Set(counts.reruns) : [wholeStage])
    console.log(`  ${prefix}${command}`)
}

const stages = await selectStages(args)
const results = []
for (const batch of batchStages(Object.keys(stages))) {
  results.push(...(await Promise.all(batch.map((name) => runStage(name, batch.length === 1)))))
  if (results.some(({ failure }) => failure)) break
}
rmSync(reportDir, { recursive: true, force: true })

const failures = results.filter(({ failure }) => failure)
for (const result of failures) printFailure(result)
if (isTerminal) console.log(`\n${results.map(({ name, time }) => `${name} ${time}`).join(' · ')}`)
for (const warning of new Set(results.flatMap(({ counts }) => counts?.warnings ?? []))) printWarning(warning)
const passed = results.reduce((sum, { counts }) => sum + (counts?.passed ?? 0), 0)
const failed = failures.reduce((sum, { counts }) => sum + Math.max(1, counts?.failed ?? 0), 0)
const skipped = results.reduce((sum, { counts }) => sum + (counts?.skipped ?? 0), 0)
const totals = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
const hasTotals = failed > 0 || results.some(({ counts }) => counts)
console.log(`Faultline: ${hasTotals ? totals : 'all checks passed'}`)
process.exitCode = failed > 0 ? 1 : 0
