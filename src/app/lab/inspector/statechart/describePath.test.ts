import { expect, test } from 'vitest'
import { detailTexts } from '../detailTexts.ts'
import { describePath, type PathStep } from './describePath.ts'

const starts = (target: string): PathStep => ({ kind: 'starts', source: null, target })
const stays = (target: string): PathStep => ({ kind: 'stays', source: target, target })
const enters = (source: string | null, target: string): PathStep => ({ kind: 'enters', source, target })

test.each<readonly [string, PathStep[]]>([
  ['leader → fenced off → follower', [enters('leader', 'fenced off'), enters('fenced off', 'follower')]],
  ['starts as “visible” → delivered', [starts('visible'), enters('visible', 'delivered')]],
  ['stays “waiting”, then waiting → done', [stays('waiting'), stays('waiting'), enters('waiting', 'done')]],
  ['idle → promised, then stays “promised”', [enters('idle', 'promised'), stays('promised')]],
  ['candidate → candidate', [enters('candidate', 'candidate')]],
  ['prepared → crashed → prepared', [enters('prepared', 'crashed'), enters(null, 'prepared')]],
  ['prepared', [enters(null, 'prepared')]],
])('names the path %s', (named, path) => {
  expect(describePath(path, detailTexts.en)).toBe(named)
})
