// Unit tests, sweeps and the boundary test: plain Node, no browser (that is Playwright's).
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { lesson } from './build/lesson.ts'

/** The sweep takes longest: begun last, it would run on alone. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const [isSweep, sorted] = [/\/tests\/sweep\//, await super.sort(files)]
    return [
      ...sorted.filter(({ moduleId }) => isSweep.test(moduleId)),
      ...sorted.filter(({ moduleId }) => !isSweep.test(moduleId)),
    ]
  }
}

const EVERY = ['src/**/*.test.{ts,tsx}', 'build/**/*.test.ts', 'tests/{,compat/,patterns/,soak/,sweep/}*.test.ts']
/** They put something else in a module's place, which would stay there for other files. */
const MOCKING = ['src/cli/threads.test.ts', 'tests/patterns/steps.test.ts']

/** A stage of its own in `npm test`. */
const BOUNDARIES = 'tests/boundaries.test.ts'

export default defineConfig({
  plugins: [lesson()],
  test: {
    environment: 'node',
    // Left to itself it keeps one of two cores free, for nobody.
    maxWorkers: 2,
    // A loaded machine is slow, not wrong.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    sequence: { sequencer: LongestFirst },
    projects: [
      // The others leave nothing behind in a module, so that files can share them: half the time went into loading them anew.
      { extends: true, test: { name: 'shared', isolate: false, include: EVERY, exclude: [...MOCKING, BOUNDARIES] } },
      { extends: true, test: { name: 'mocking', include: MOCKING } },
      { extends: true, test: { name: 'boundaries', include: [BOUNDARIES] } },
    ],
  },
})
