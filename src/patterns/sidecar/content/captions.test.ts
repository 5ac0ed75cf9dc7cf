// Checks the caption that explains each situation.
import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test.each([
  ['collector-cut-off', 'The shared volume is full. The app cannot write its log, so it rejects the order.'],
  ['oldest-thrown-away', 'The shared volume is full, so the oldest log line is dropped before it has been shipped.'],
  ['pod-crashes', 'The pod crashes, so the app and its sidecar both go down and lose what they had in memory.'],
  ['native-sidecar', 'The sidecar is ready, so the app can start and make its first calls.'],
  ['proxy-too-late', 'The sidecar is finally ready. Any call that the app made before now has failed.'],
  ['job-never-ends', 'The app has exited, but nothing stops its sidecar, so the pod keeps running.'],
  ['stopped-too-early', 'The sidecar is stopped at the same time as the app, so any calls in progress fail.'],
])('%s', { tags: 'long' }, (id, caption) => {
  expect(captionsOf(pattern, situationSpec(pattern, id))).toContain(caption)
})
