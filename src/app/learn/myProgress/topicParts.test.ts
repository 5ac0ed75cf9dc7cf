import { expect, test } from 'vitest'
import { challengeKey } from '../../../runs/progress/progress.ts'
import { partKey } from '../course/planProgress.ts'
import { loadTopicParts } from './topicParts.ts'

test('a topic lists its tasks, under the key that records a solution', async () => {
  const keys = (await loadTopicParts('circuit-breaker')).map(partKey)
  expect(keys).toContain(challengeKey('circuit-breaker', 'close-sooner'))
})
