// Tests that a saved session round-trips, and that as much as possible is recovered if it is corrupt or was saved by
// another version.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import type { Json } from '../../sim/json.ts'
import { applyMove, type BranchTree, currentBranch, type HistoryUpdate, redoMove, undoMove } from '../branches/tree.ts'
import {
  applyAction,
  applyEdit,
  baseRun,
  createHistory,
  decodeAction,
  findTreeDefect,
  heal,
  S,
  watchUntil,
  withInterventions,
} from '../testing/userActions.ts'
import { parseSession, parseSummary, type RestoredSession, serializeSession } from './savedSession.ts'

const load = async (id: string) => (id === 'toy' ? toyPattern : null)
const LINK = '#/toy?seed=1'

function serialize({ past, tree, future }: HistoryUpdate): string {
  return serializeSession({
    link: LINK,
    playheadUs: 1_234_567,
    speed: 0.2,
    history: { past, tree, future },
    comparison: null,
  })
}

async function restore(text: string): Promise<RestoredSession> {
  const restored = await parseSession(text, load)
  if (!restored || 'why' in restored) throw new Error(`Not read: ${JSON.stringify(restored)}`)
  return restored
}

const actionCodes = fc.array(fc.nat(), { maxLength: 40 })
const historyOf = (codes: readonly number[]) => codes.map(decodeAction).reduce(applyAction, createHistory())

describe('a saved session', () => {
  test('restores the branches, their names, how far each was watched, and the undo and redo history', async () => {
    await fc.assert(
      fc.property(actionCodes, async (codes) => {
        const { past, tree, future } = historyOf(codes)
        const restored = await restore(serialize({ past, tree, future, evicted: null }))

        expect(restored).toEqual({
          history: { past, tree, future },
          playheadUs: 1_234_567,
          speed: 0.2,
          comparison: null,
          ignored: [],
        })
      }),
      { numRuns: 100 },
    )
  })

  test('restores every undo step when there are more redo steps than undo steps', async () => {
    let history = createHistory()
    for (let edit = 1; edit <= 5; edit++) history = applyEdit(history, withInterventions(heal(edit * 1000)))
    for (let undo = 0; undo < 3; undo++) history = undoMove(history) ?? history
    const { past, future } = (await restore(serialize(history))).history

    expect([past.length, future.length]).toEqual([2, 3])
  })

  test('restores the comparison', async () => {
    const { past, tree, future } = createHistory()
    const comparison = { variant: 'eager', parameters: { polite: false } }
    const text = serializeSession({
      link: LINK,
      playheadUs: 0,
      speed: 0.2,
      history: { past, tree, future },
      comparison,
    })

    expect(await restore(text)).toMatchObject({ comparison })
  })

  test('drops the oldest undo steps to stay within the size limit', { tags: 'long' }, async () => {
    const interventions = Array.from({ length: 100 }, (_, index) => heal(index * 1000 + 1))
    let history = createHistory({ ...baseRun, interventions })
    for (let index = 0; index < 90; index++) history = applyEdit(history, withInterventions(heal(2 * S + index)))
    const text = serialize(history)
    const { history: restoredHistory } = await restore(text)

    expect(text.length).toBeLessThan(250_000)
    expect(restoredHistory.tree).toEqual(history.tree)
    expect(restoredHistory.past.length).toBeGreaterThan(10)
    expect(restoredHistory.past).toEqual(history.past.slice(-restoredHistory.past.length))
  })
})

describe('a session saved by another version', () => {
  const history = applyEdit(
    watchUntil(applyEdit(createHistory(), withInterventions(heal(2 * S))), 3 * S),
    withInterventions(heal(1 * S)),
  )
  const named = applyMove(history, { kind: 'rename', run: currentBranch(history.tree).run, name: 'Healed' })

  test('is restored without an unknown intervention, which is listed as ignored', async () => {
    const restored = await restore(serialize(named).replaceAll('"heal at 1s"', '"melt n1 at 1s","heal at 1s"'))

    expect(restored.history).toEqual({ past: named.past, tree: named.tree, future: [] })
    expect(new Set(restored.ignored)).toEqual(new Set(['melt n1 at 1s']))
  })

  test('is restored without an unknown claim, which is listed as ignored', async () => {
    const text = serialize(named).replace('"broken":[]', '"broken":["few-greetings","no-quarrel"]')
    const { history: restoredHistory, ignored } = await restore(text)

    expect(restoredHistory.tree.branches[0]?.violatedClaims).toEqual(['few-greetings'])
    expect(ignored).toEqual(['claim no-quarrel'])
  })

  test('has its branches merged if they differed only in an unknown intervention', async () => {
    const { history: restoredHistory } = await restore(serialize(named).replaceAll('"heal at 1s"', '"melt n1 at 1s"'))

    expect(restoredHistory.tree.branches).toMatchObject([{ id: 0, run: { interventions: [heal(2 * S)] } }])
    expect(restoredHistory.tree.currentId).toBe(0)
  })

  test('has its undo history cut off at an unknown kind of move', async () => {
    const restored = await restore(serialize(named).replace('"kind":"tell"', '"kind":"merge"'))

    expect(restored.history.past).toEqual(named.past.slice(1))
  })

  test('is rejected with a reason for an unknown pattern or a newer format, but its link stays readable', async () => {
    const otherPattern = serialize(named).replaceAll('"toy"', '"waltz"')
    const newerFormat = serialize(named).replace('"form":1', '"form":2')

    expect(await parseSession(otherPattern, load)).toEqual({
      why: expect.objectContaining({ en: expect.stringContaining('waltz') }),
    })
    expect(await parseSession(newerFormat, load)).toEqual({
      why: expect.objectContaining({ en: expect.stringContaining('newer') }),
    })
    expect(parseSummary(newerFormat)).toEqual({ link: LINK, playheadUs: 1_234_567 })
  })

  test('yields the link and playhead if it is in the first released format', async () => {
    const text = `{"link":"${LINK}","playheadUs":1515160}`

    expect(await parseSession(text, load)).toBe(null)
    expect(parseSummary(text)).toEqual({ link: LINK, playheadUs: 1515160 })
  })
})

describe('a corrupt session', () => {
  test.each([null, '', '{', 'null', '3', '[]', '{"link":3,"playheadUs":0}', '{"link":"","playheadUs":-1}'])(
    'is treated as absent: %s',
    async (text) => {
      expect(parseSummary(text)).toBe(null)
      expect(await parseSession(text ?? '', load)).toBe(null)
    },
  )

  test('is either rejected or restored to a valid tree, which stays valid after every undo and redo step', {
    tags: 'long',
  }, async () => {
    const junk = fc.oneof(fc.nat(5), fc.constantFrom<Json>(null, -1, 1.5, 'x', [], {}, [0, 1], true))
    await fc.assert(
      fc.property(actionCodes, fc.array(fc.tuple(fc.nat(), junk), { maxLength: 4 }), async (codes, corruptions) => {
        let value = JSON.parse(serialize(historyOf(codes)))
        for (const [position, replacement] of corruptions) value = corrupt(value, position, replacement)
        const restored = await parseSession(JSON.stringify(value), load)
        if (!restored || 'why' in restored) return
        let history: HistoryUpdate = { ...restored.history, evicted: null }
        const expectValidTree = (tree: BranchTree) => expect(findTreeDefect(tree)).toBe(null)
        expectValidTree(history.tree)
        for (const step of [undoMove, redoMove])
          for (let next = step(history); next; next = step(history)) {
            history = next
            expectValidTree(history.tree)
          }
      }),
      { numRuns: 500 },
    )
  })
})

/** Returns a copy of `value` in which the nested value at `position` (modulo their count) is replaced. */
function corrupt(value: Json, position: number, replacement: Json): Json {
  const text = JSON.stringify(value)
  let count = 0
  let index = -1
  JSON.parse(text, (_, item) => {
    count += 1
    return item
  })
  return JSON.parse(text, (_, item) => {
    index += 1
    return index === position % count ? replacement : item
  })
}
