// The tests that run in plain Node. Browser tests are configured in playwright.config.ts and tests/engines/.
import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { defineConfig, type Plugin } from 'vitest/config'
import { boundImports } from './build/boundImports.ts'
import { lesson } from './build/lesson.ts'
import { builtThreads } from './build/threads.ts'
import { withoutDrafts } from './build/withoutDrafts.ts'

const UNIT = [
  'src/**/*.test.{ts,tsx}',
  '{build,gallery,record}/**/*.test.ts',
  'tests/{compat,designer,exercises,marking,patterns,patterns/blankPage,practice,soak,status/cases,status/comparison,tools}/*.test.ts',
]

/**
 * The files that mock or reload a module, which get a module cache of their own. In a shared one, the mock would reach
 * later files even if all of the file's tests were filtered out, since its top level still runs and its hooks do not.
 */
const MOCKING = ['src', 'build', 'gallery', 'record', 'tests']
  .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
  .filter((file) => /\.test\.tsx?$/.test(file) && /\bvi\.(mock|doMock|resetModules)\(/.test(readFileSync(file, 'utf8')))

/** The module that starts threads must not be cached, since `builtThreads` rewrites it only while lib/ is up to date. */
const uncachedModules: Plugin = {
  name: 'uncached-modules',
  configureVitest({ defineCacheKeyGenerator }) {
    defineCacheKeyGenerator(({ sourceCode }) => (sourceCode.includes('function startThread') ? false : ''))
  },
}

export default defineConfig({
  plugins: [lesson(), boundImports(), builtThreads(), withoutDrafts(), uncachedModules],
  test: {
    environment: 'node',
    setupFiles: ['tests/tools/seedProperties.ts', 'tests/tools/freshStorage.ts'],
    // By default Vitest leaves one core idle, which is half of a small machine.
    maxWorkers: availableParallelism(),
    execArgv: [
      // The tests run much code for a short time each, so V8 spends more on compiling inlined calls than they save.
      '--no-turbo-inlining',
      // Simulations make much short-lived garbage, and no core is free to help collect it.
      '--single-threaded-gc',
      '--min-semi-space-size=32',
      '--max-semi-space-size=32',
      // Each full collection goes through every pattern's modules, and a heap that starts small needs many.
      '--initial-old-space-size=1024',
    ],
    tags: [
      {
        name: 'long',
        description: 'Takes about a second or more, counting all its cases. `npm test` leaves it to a slow stage.',
      },
      {
        name: 'exhaustive',
        description: 'A slow, further case of what another test covers. Only `test:exhaustive` includes it.',
      },
    ],
    // Generous, so that a busy machine does not fail a test.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    projects: [
      // Sharing modules between files halves the run time. These tests leave no state behind in a module.
      { test: { name: 'shared', isolate: false, include: UNIT, exclude: MOCKING } },
      { test: { name: 'mocking', include: MOCKING } },
      { test: { name: 'boundaries', include: ['tests/boundaries.test.ts'] } },
      { test: { name: 'starter', include: ['tests/starter/*.test.ts'], testTimeout: 900_000 } },
      { test: { name: 'sweep', isolate: false, include: ['tests/sweep/*.test.ts'] } },
    ],
  },
})
