// A “what if?” lists the user's changes, so it must open without any.
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { stepRun } from '../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { listChanges } from '../../src/session/changes.ts'

const patterns = (await Promise.all(registry.map(({ id }) => loadPattern(id)))) as Pattern[]

test('no step of a story has a change as it opens', () => {
  const changed = patterns.flatMap((pattern) =>
    (pattern.walkthroughs ?? []).flatMap((story) =>
      story.steps.flatMap(({ id }, index) => {
        const run = stepRun(pattern, story, index)
        return listChanges(run, run, pattern).length > 0 ? `${story.id}, ${id}` : []
      }),
    ),
  )
  expect(changed).toEqual([])
})
