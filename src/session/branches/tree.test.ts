// Tests the branch tree: which edits fork, what is preserved, and that every move can be undone.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { Run } from '../../sim/run.ts'
import { createSimulation } from '../../sim/simulation.ts'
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
  withSeed,
} from '../testing/userActions.ts'
import { divergenceTime } from './runDiff.ts'
import {
  applyMove,
  type BranchTree,
  currentBranch,
  forkTimeOf,
  type HistoryUpdate,
  MAX_BRANCHES,
  redoMove,
  undoMove,
} from './tree.ts'

function runOf({ tree }: HistoryUpdate, id: number): Run {
  const branch = tree.branches.find((candidate) => candidate.id === id)
  if (!branch) throw new Error(`There is no branch ${id}.`)
  return branch.run
}

function removeBranch(history: HistoryUpdate, id: number): HistoryUpdate {
  return applyMove(history, { kind: 'remove', run: runOf(history, id) })
}

function renameBranch(history: HistoryUpdate, id: number, name: string): HistoryUpdate {
  return applyMove(history, { kind: 'rename', run: runOf(history, id), name })
}

function undo(history: HistoryUpdate | null): HistoryUpdate {
  const before = history && undoMove(history)
  if (!before) throw new Error('There is nothing to undo.')
  return before
}

function redo(history: HistoryUpdate | null): HistoryUpdate {
  const after = history && redoMove(history)
  if (!after) throw new Error('There is nothing to redo.')
  return after
}

/**
 * Returns one string per branch: "id<parent", the times of its heal interventions in seconds, and * for the current
 * branch. For example, "1<0 1,2 *" is the current branch 1, forked from branch 0, with heals at 1 s and 2 s.
 */
function summarize(tree: BranchTree): string[] {
  return tree.branches.map(({ id, parent, run: { interventions } }) => {
    const times = interventions.map((intervention) => ('at' in intervention ? Number(intervention.at) / S : '?'))
    return `${id}<${parent ?? ''} ${times.join()}${id === tree.currentId ? ' *' : ''}`
  })
}

describe('an edit', () => {
  test('stays on the branch if it only changes what has not been watched', () => {
    const history = applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(2 * S)))

    expect(summarize(history.tree)).toEqual(['0< 2 *'])
  })

  test('forks if it changes what has been watched, and the original branch is preserved', () => {
    const { tree } = applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(1 * S)))

    expect(summarize(tree)).toEqual(['0< ', '1<0 1 *'])
    expect(forkTimeOf(tree, currentBranch(tree))).toBe(1 * S)
    expect(currentBranch(tree).watchedUs).toBe(1 * S)
  })

  test('to the seed or variant forks at time 0', () => {
    for (const edit of [withSeed(9), (run: Run) => ({ ...run, variant: 'eager' })]) {
      const { tree } = applyEdit(watchUntil(createHistory(), 1), edit)
      expect(tree.branches).toHaveLength(2)
      expect(forkTimeOf(tree, currentBranch(tree))).toBe(0)
    }
    expect(applyEdit(createHistory(), withSeed(9)).tree.branches).toHaveLength(1)
  })

  test('to the end time does not fork', () => {
    const history = applyEdit(watchUntil(createHistory(), 3 * S), (run) => ({ ...run, until: 2 * S }))

    expect(history.tree.branches).toHaveLength(1)
    expect(currentBranch(history.tree).run.until).toBe(2 * S)
    expect(currentBranch(undo(history).tree).run).toBe(baseRun)
  })

  test('that reproduces an existing branch switches to it', () => {
    let history = applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(1 * S)))
    history = applyEdit(watchUntil(history, 2 * S), (run) => ({ ...run, interventions: [] }))

    expect(summarize(history.tree)).toEqual(['0<  *', '1<0 1'])
    expect(summarize(undo(history).tree)).toEqual(['0< ', '1<0 1 *'])
  })
})

describe('undoing', () => {
  test('a fork that has been watched returns to the parent and preserves the forked branch, which redo reopens', () => {
    const forked = applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(1 * S)))
    const undoneOnce = undo(watchUntil(forked, 1.5 * S))

    expect(summarize(undoneOnce.tree)).toEqual(['0<  *', '1<0 1'])
    expect(summarize(redo(undoneOnce).tree)).toEqual(['0< ', '1<0 1 *'])
  })

  test('a fork that has not been watched deletes the forked branch, and redo forks again', () => {
    const undoneOnce = undo(applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(1 * S))))

    expect(summarize(undoneOnce.tree)).toEqual(['0<  *'])
    expect(summarize(redo(undoneOnce).tree)).toEqual(['0< ', '1<0 1 *'])
  })

  test('an in-place edit that has since been watched keeps the watched run as a new branch, with its children', () => {
    let history = applyEdit(watchUntil(createHistory(), 1 * S), withInterventions(heal(1 * S)))
    history = applyEdit(watchUntil(history, 3 * S), withInterventions(heal(2 * S)))
    expect(summarize(history.tree)).toEqual(['0< 1', '1<0 1,2 *'])

    history = undo(undo(watchUntil(history, 3 * S)))
    expect(summarize(history.tree)).toEqual(['0<  *', '1<2 1,2', '2<0 1'])
    expect(summarize(redo(redo(history)).tree)).toEqual(['0< ', '1<2 1,2 *', '2<0 1'])
  })

  test('a deletion restores the branch with its name, parent and children', () => {
    let history = applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(1 * S)))
    history = renameBranch(history, 1, 'Mended')
    history = applyEdit(watchUntil(history, 2 * S), withInterventions(heal(1.5 * S)))
    const afterDelete = removeBranch(history, 1)

    expect(summarize(afterDelete.tree)).toEqual(['0< ', '2<0 1,1.5 *'])
    expect(summarize(undo(afterDelete).tree).sort()).toEqual(summarize(history.tree).sort())
    expect(undo(afterDelete).tree.branches.find(({ id }) => id === 1)?.name).toBe('Mended')
    expect(summarize(redo(undo(afterDelete)).tree)).toEqual(summarize(afterDelete.tree))
  })
})

describe('deleting', () => {
  test('the current branch switches to its parent, and deleting the root promotes its oldest child', () => {
    let history = applyEdit(watchUntil(createHistory(), 2 * S), withInterventions(heal(1 * S)))
    expect(summarize(removeBranch(history, 1).tree)).toEqual(['0<  *'])

    history = applyMove(history, { kind: 'goTo', run: baseRun })
    history = applyEdit(history, withInterventions(heal(1.5 * S)))
    const afterDelete = removeBranch(history, 0)
    expect(summarize(afterDelete.tree)).toEqual(['1< 1', '2<1 1.5 *'])
    expect(summarize(undo(afterDelete).tree)).toEqual(['1<0 1', '2<0 1.5 *', '0< '])
  })

  test('the only branch does nothing', () => {
    const history = createHistory()
    expect(removeBranch(history, 0).tree).toBe(history.tree)
  })
})

test('evicts the oldest unnamed leaf when there are too many branches', () => {
  let history = watchUntil(createHistory(), 2 * S)
  for (let seed = 100; seed < 100 + MAX_BRANCHES; seed++) {
    history = applyEdit(applyMove(history, { kind: 'goTo', run: baseRun }), withSeed(seed))
    if (seed === 100) history = renameBranch(history, 1, 'Kept')
  }

  expect(history.tree.branches).toHaveLength(MAX_BRANCHES)
  expect(history.evicted).toMatchObject({ id: 2, run: { seed: 101 } })
  expect(history.tree.branches[1]).toMatchObject({ id: 1, name: 'Kept' })
})

test('evicts a branch without orphaning another when the tree is a single long chain', () => {
  let history = createHistory()
  for (let seed = 100; seed < 110 + MAX_BRANCHES; seed++)
    history = applyEdit(watchUntil(history, 2 * S), withSeed(seed))

  expect(history.tree.branches).toHaveLength(MAX_BRANCHES)
  expect(findTreeDefect(history.tree)).toBe(null)
})

const actionLists = fc.array(fc.nat().map(decodeAction), { maxLength: 40 })

test('any sequence of actions leaves a valid tree and preserves every watched run unless it was deleted', async () => {
  await fc.assert(
    fc.property(actionLists, (actions) => {
      let history = createHistory()
      for (const action of actions) {
        const before = history
        history = applyAction(history, action)
        expect(findTreeDefect(history.tree)).toBe(null)
        const isRemoval = history.past.at(-1)?.kind === 'restore' || before.future[0]?.kind === 'remove'
        const moves = [before.past.at(-1), before.future[0], history.past.at(-1), history.future[0]]
        if (isRemoval || moves.some((move) => move?.kind === 'remove')) continue
        for (const { run, watchedUs } of before.tree.branches) {
          const isPreserved = history.tree.branches.some((branch) => divergenceTime(branch.run, run) >= watchedUs)
          expect(isPreserved).toBe(true)
        }
      }
    }),
    { numRuns: 200 },
  )
})

test('undo steps back through every run that was shown, and redo returns to the last', async () => {
  await fc.assert(
    fc.property(actionLists, (actions) => {
      let history = createHistory()
      const shownRuns: { readonly run: Run; readonly steps: number }[] = []
      for (const action of actions) {
        const { run } = currentBranch(history.tree)
        const next = action.kind === 'undo' || action.kind === 'redo' ? history : applyAction(history, action)
        if (next.past.length > history.past.length) shownRuns.push({ run, steps: history.past.length })
        history = next
      }
      const { run: lastRun } = currentBranch(history.tree)
      for (const { run, steps } of shownRuns.toReversed()) {
        history = undo(history)
        expect(history.past).toHaveLength(steps)
        expect(currentBranch(history.tree).run).toEqual(run)
        expect(findTreeDefect(history.tree)).toBe(null)
      }
      const fullyUndone = history
      for (const _ of shownRuns) history = redo(history)
      expect(currentBranch(history.tree).run).toEqual(lastRun)
      for (const _ of shownRuns) history = undo(history)
      expect(currentBranch(history.tree).run).toEqual(currentBranch(fullyUndone.tree).run)
    }),
    { numRuns: 200 },
  )
})

test('a branch has the same trace as its parent up to the fork', () => {
  const traceOf = (run: Run) => {
    const simulation = createSimulation(run, toyPattern, resolveSettings(toyPattern, run.variant, run.parameters))
    simulation.advance(run.until)
    return simulation.trace
  }
  const crash = (at: number): Intervention => ({ kind: 'crash', node: 'n2', at })
  let history = watchUntil(createHistory(), 3 * S)
  history = watchUntil(applyEdit(history, withInterventions(crash(1 * S))), 3 * S)
  history = watchUntil(applyEdit(history, withInterventions({ kind: 'restart', node: 'n2', at: 2 * S })), 3 * S)
  // Remove all interventions, which switches back to the root branch.
  history = applyEdit(history, (run) => ({ ...run, interventions: run.interventions.slice(1, 1) }))
  history = applyEdit(history, withInterventions({ kind: 'pause', node: 'n1', from: 0.5 * S, to: 2.5 * S }))

  expect(history.tree.branches.length).toBeGreaterThan(3)
  for (const branch of history.tree.branches) {
    const parent = history.tree.branches.find(({ id }) => id === branch.parent)
    if (!parent) continue
    const forkUs = forkTimeOf(history.tree, branch)
    const parentTrace = traceOf(parent.run)
    const branchTrace = traceOf(branch.run)
    const firstDifference = parentTrace.findIndex(
      (event, index) => JSON.stringify(event) !== JSON.stringify(branchTrace[index]),
    )
    expect(parentTrace[firstDifference]?.t).toBeGreaterThanOrEqual(forkUs)
  }
})
