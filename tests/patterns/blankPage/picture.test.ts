// The picture must stay tidy whatever a program shows.
// @module-tag long
import { expect, test } from 'vitest'
import type { Picture } from '../../../src/drawing/picture.ts'
import { simulateSpec } from '../../../src/pattern-parts/testing/simulate.ts'
import { drawSample, findDrawingProblems } from '../drawings.ts'
import { describePicture, finalSample, loadPicture, toRecordedRun } from '../pictures.ts'
import { ONE_REQUEST, patternWith } from './play.ts'

const picture = (await loadPicture('blank-page')) as Picture<unknown>

const untidy = await patternWith(`export default {
  memory: { seen: [], aVeryLongNameForAField: 0, by: {} },
  show: ['seen', 'aVeryLongNameForAField', 'by'],
  on: {
    generate(node, request) {
      node.state = 'waitingForEveryoneElse'
      node.seen.push(...Array(3 * request.id).keys())
      node.aVeryLongNameForAField = node.random()
      node.by[request.id] = request
      node.after(400, 'tick')
      node.reply(request, String(node.random()))
    },
    tick() {},
  },
}`)

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('nothing touches or moves with %i nodes', (nodes) => {
  const sample = finalSample(untidy, {
    parameters: { nodes, requestRate: 40 },
    interventions: ['crash n1 at 900ms'],
    untilMs: 1000,
  })
  expect(
    findDrawingProblems(
      picture,
      [0, 800_000, sample.t].map((t) => ({ ...sample, t })),
    ),
  ).toEqual([])
})

test('draws and describes the fields, the state and what the client received', async () => {
  const pattern = await patternWith(`export default {
    memory: { count: 0 },
    on: { generate(node, request) { node.count = 7; node.state = 'busy'; node.reply(request, 'abc') } },
  }`)
  const sample = finalSample(pattern, { ...ONE_REQUEST, interventions: ['ask c1 generate at 10ms', 'crash n3 at 1s'] })
  for (const { shapes } of drawSample(picture, sample))
    expect(shapes.map(({ text }) => text?.content)).toEqual(
      expect.arrayContaining(['busy', 'count', '7', 'c1', `'abc'`]),
    )
  expect(describePicture(picture, sample)).toBe(
    'n1: busy; count = 7. c1: last result abc. n2: count = 0. c2. n3: crashed. c3.',
  )
})

test('a read that returns null is shown, unlike an acknowledgement', async () => {
  const pattern = await patternWith(`export default {
    on: { read: (node, request) => node.reply(request, null), write: (node, request) => node.reply(request) },
  }`)
  const sample = finalSample(pattern, {
    ...ONE_REQUEST,
    variant: 'linearizable-register',
    interventions: ['ask c1 read at 10ms', 'ask c2 write value=1 at 10ms'],
  })
  for (const { shapes } of drawSample(picture, sample))
    expect(shapes.filter(({ text }) => text?.content === '= null').flatMap(({ parts }) => parts)).toEqual(['c1'])
  expect(describePicture(picture, sample)).toContain('c1: last result null. n2. c2.')
})

test('a broadcast value has one colour on every node, and leaves a hole where it is missing', async () => {
  const pattern = await patternWith(`export default {
    memory: { seen: new Set() },
    on: {
      broadcast: (node, { value }) => node.send(['n1', 'n2'], 'Tell', { value }),
      Tell(node, { value }) { node.seen.add(value) },
    },
  }`)
  const sample = finalSample(pattern, {
    ...ONE_REQUEST,
    variant: 'broadcast',
    interventions: ['ask c1 broadcast value=5 at 10ms'],
  })
  expect(findDrawingProblems(picture, [sample])).toEqual([])
  for (const { shapes } of drawSample(picture, sample)) {
    const cells = shapes.filter(({ key }) => key.startsWith('item'))
    expect(cells.flatMap(({ parts }) => parts)).toEqual(['n1', 'n2'])
    expect(cells[0]?.fill).toBe(cells[1]?.fill)
    expect(shapes.filter(({ key }) => key.endsWith('empty')).flatMap(({ parts }) => parts)).toEqual(['n3'])
  }
})

test('a client that holds the lock keeps its name, and gains a padlock', () => {
  const result = simulateSpec(untidy, { untilMs: 0 })
  const granted = { type: 'node.state', t: 0, node: 'c2', state: 'holding', previous: 'idle' } as const
  const sample = {
    label: 'granted',
    t: 0,
    recorded: toRecordedRun(untidy, { ...result, trace: [...result.trace, granted] }),
  }
  expect(findDrawingProblems(picture, [sample])).toEqual([])
  expect(describePicture(picture, sample)).toContain('c2: holds the lock')
  for (const { shapes } of drawSample(picture, sample)) {
    expect(shapes.filter(({ key }) => key.endsWith('shackle')).flatMap(({ parts }) => parts)).toEqual(['c2'])
    expect(shapes.map(({ text }) => text?.content)).toContain('c2')
  }
})
