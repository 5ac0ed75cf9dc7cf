import { expect, test } from 'vitest'
import { type Box, overlaps } from '../../geometry/boxes.ts'
import { chooseLabels, type LabelRequest } from './messageLabels.ts'

const stage: Box = { x: 0, y: 0, width: 800, height: 400 }

function request(text: string, x: number, y: number, overrides: Partial<LabelRequest> = {}): LabelRequest {
  return { text, x, y, width: 100, height: 22, isRequired: false, lastAnchor: undefined, ...overrides }
}

test('a broadcast is labelled once, on the message that already had the label', () => {
  const requests = [request('Vote', 300, 100), request('Vote', 400, 180, { lastAnchor: 0 }), request('Vote', 480, 100)]
  expect(chooseLabels(requests, requests, [], stage).map(({ x }) => x)).toEqual([400])
})

test('labels that would cover a node, a message or each other are left out', () => {
  const node: Box = { x: 370, y: 130, width: 60, height: 60 }
  const requests = [...'ABCDEFG'].map((text, k) => request(text, 380 + 6 * k, 210))
  const boxes = chooseLabels(requests, requests, [node], stage).map(({ box }) => box)

  expect(boxes.length).toBeGreaterThan(0)
  expect(boxes.length).toBeLessThan(requests.length)
  const obstacles = [node, ...requests.map(({ x, y }) => ({ x: x - 5, y: y - 5, width: 10, height: 10 })), ...boxes]
  for (const box of boxes) expect(obstacles.filter((other) => other !== box && overlaps(box, other))).toEqual([])
})

test('the label of the selected message is shown even if there is no free space', () => {
  const requests = [request('A', 100, 100), request('B', 400, 200, { isRequired: true })]
  expect(chooseLabels(requests, requests, [stage], stage).map(({ text }) => text)).toEqual(['B'])
})
