import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { PRIVATE_RUN_HASH } from '../../../session/navigation/privateRun.ts'
import { INITIAL_STATE, type SessionState } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { createFakeStorage } from '../../../session/testing/fakeStorage.ts'
import { ENGINE, type Run } from '../../../sim/run.ts'
import { keepOpenDesign, startAutosave } from './autosave.ts'
import { addDesign, saveEdit } from './designStore.ts'
import type { DesignWork } from './savedDesign.ts'
import { savedTexts } from './texts.ts'

vi.mock('../../../session/store.ts', async () => ({ useSession: (await import('zustand')).create(() => ({})) }))
vi.mock('../../../session/navigation/router.ts', () => ({ isEmbedded: false }))
afterEach(() => void vi.unstubAllGlobals())

function runOf(name: string): Run {
  const design = { faultlineDesign: 1, name, components: [{ id: 'users', kind: 'client' }] }
  return {
    engine: ENGINE,
    pattern: 'design',
    variant: 'design',
    parameters: {},
    seed: 1,
    until: 1,
    interventions: [],
    design,
  }
}

/** Opens a design at `hash`, applies the changes to the session, and returns the names of the stored designs. */
function namesSavedAfter(changes: readonly Partial<SessionState>[], hash = '#/design?z='): string[] {
  const { entries } = createFakeStorage()
  vi.stubGlobal('localStorage', entries)
  vi.stubGlobal('location', { hash })
  useSession.setState(INITIAL_STATE)
  useSession.setState({ run: runOf('opened') })
  const stop = startAutosave()
  for (const change of changes) useSession.setState(change)
  stop()
  return Object.values(entries).map((text) => JSON.parse(text).design.name)
}

const EDIT = { run: runOf('edited'), runEvent: { kind: 'edited' } } as const

test('a design that opens over one of mine neither replaces it nor is saved', () => {
  const opening = { run: runOf('received'), runEvent: { kind: 'opened' } } as const
  expect(namesSavedAfter([EDIT, opening])).toEqual(['edited'])
})

test('an edit of the run that leaves the design as it is saves nothing', () => {
  expect(namesSavedAfter([{ ...EDIT, run: { ...runOf('opened'), seed: 2 } }])).toEqual([])
})

test('nothing is saved from a private replay or a story', () => {
  expect(namesSavedAfter([EDIT], PRIVATE_RUN_HASH)).toEqual([])
  expect(namesSavedAfter([{ walkthrough: { id: 'slack-2022', stepId: 'start', step: 0 } }, EDIT])).toEqual([])
})

describe('with “Prod” in My designs', () => {
  let storage = createFakeStorage()
  let prodId = ''
  const showNotice = vi.fn()
  const workOf = (name: string) => ({ design: runOf(name).design }) as DesignWork
  const stored = () =>
    Object.values(storage.entries)
      .map((text) => JSON.parse(text).design.name)
      .sort()
  const open = (run: Run, savedDesignId?: string) =>
    useSession.setState({ run, savedDesignId, runEvent: { kind: 'opened' } })
  const change = (name: string, kind: 'edited' | 'undone' | 'redone' = 'edited') =>
    useSession.setState(({ run }) => ({ run: { ...run, ...runOf(name) }, runEvent: { kind } }))

  beforeEach(() => {
    storage = createFakeStorage()
    vi.stubGlobal('localStorage', storage.entries)
    vi.stubGlobal('location', { hash: '#/design?z=' })
    showNotice.mockClear()
    useSession.setState({ ...INITIAL_STATE, showNotice })
    prodId = addDesign(workOf('Prod')).id
    return startAutosave()
  })

  test('a run that continues it replaces it', () => {
    open(runOf('Prod'), prodId)
    change('Prod 2')
    change('Prod 3')
    expect(stored()).toEqual(['Prod 3'])
    expect(showNotice).not.toHaveBeenCalled()
  })

  test('a copy becomes one more design, even if undo makes the two equal again, and the user is told once', () => {
    open(runOf('Prod'))
    change('Test')
    change('Prod', 'undone')
    change('Test', 'redone')
    expect(stored()).toEqual(['Prod', 'Test'])
    expect(JSON.parse(storage.entries[`faultline.design.${prodId}`] ?? '').design.name).toBe('Prod')
    expect(showNotice.mock.calls).toMatchObject([[{ en: savedTexts.en.savedAsCopy }]])
  })

  test('the link of an earlier version gives a copy too, but the first edit of another design does not', () => {
    open(runOf('Other'))
    change('Other 2')
    expect(showNotice).not.toHaveBeenCalled()
    const earlier = { faultlineDesign: 1, name: 'Prod', components: [] }
    open({ ...runOf('Prod'), design: earlier })
    change('Prod')
    expect(stored()).toEqual(['Other 2', 'Prod', 'Prod'])
    expect(showNotice.mock.calls).toMatchObject([[{ en: savedTexts.en.savedAsCopy }]])
  })

  test('an equal import adds nothing until it is edited', () => {
    open(runOf('Prod'))
    keepOpenDesign()
    expect(stored()).toEqual(['Prod'])
    change('Test')
    expect(stored()).toEqual(['Prod', 'Test'])
  })

  test('another import is saved at once, and continued', () => {
    open(runOf('Other'))
    keepOpenDesign()
    expect(stored()).toEqual(['Other', 'Prod'])
    change('Other 2')
    expect(stored()).toEqual(['Other 2', 'Prod'])
  })

  test('an attempt at a challenge is continued too', () => {
    open({ ...runOf('Prod'), challenge: 'cold-start' })
    change('Attempt')
    change('Attempt 2')
    expect(stored()).toEqual(['Attempt 2', 'Prod'])
  })

  test('a version that was saved in the meantime stays, and the user is told once', () => {
    open(runOf('Prod'), prodId)
    saveEdit(prodId, workOf('Prod'), workOf('Theirs'))
    change('Mine')
    change('Mine 2')
    expect(stored()).toEqual(['Mine 2', 'Theirs'])
    expect(showNotice.mock.calls).toMatchObject([[{ en: savedTexts.en.changedElsewhere }]])
  })
})
