// Writes the open run to the URL, and saves the session under the id of the browser's history entry. Each opened run
// gets its own entry, so Back and Forward move between runs. Edits do not add entries.

import { writeLink } from '../../runs/links/link.ts'
import { writeWalkthroughLink } from '../../runs/links/walkthroughLink.ts'
import { type BranchTree, currentBranch } from '../branches/tree.ts'
import { serializeSession, serializeSummary } from '../persistence/savedSession.ts'
import type { Playback } from '../playback/playback.ts'
import { openExcerpt } from '../playback/presentation.ts'
import { runEventIn } from '../runEvents.ts'
import type { SessionState } from '../state.ts'
import type { Session } from '../store.ts'
import type { Browser } from './browser.ts'
import { PRIVATE_RUN_HASH } from './privateRun.ts'

export interface HistoryEntriesDeps {
  readonly session: Pick<Session, 'useSession' | 'getHistory'>
  readonly playback: Pick<Playback, 'usePlayback' | 'playhead'>
  readonly browser: Browser
  /** Schedules `write`, replacing any call that is still pending. */
  debounce(write: () => void): void
}

export interface HistoryEntries {
  /** Returns the link of the open run, or '' if there is none yet. */
  link(): string
  /** Returns the id of the entry that holds the open run, or null while navigating to another entry. */
  activeId(): number | null
  /** Saves the session without changing the URL, so it is safe to call while the page unloads. */
  save(): void
  /** Returns the latest session that this page has saved with a run of this pattern. */
  savedFor(patternId: string): string | undefined
  /**
   * Call when the user navigates away. Saves the session under its old entry, with what was being typed, and cancels
   * the opening of any run that is still loading.
   */
  leave(): void
  /** Attaches the open run to the entry that the user navigated to. */
  adoptCurrent(): void
  /** Announces that `tree` is being restored from the current entry, so opening it must not push a new one. */
  expectRestore(tree: BranchTree): void
}

export function createHistoryEntries({ session, playback, browser, debounce }: HistoryEntriesDeps): HistoryEntries {
  const { useSession: store } = session
  let link = ''
  let activeId: number | null = null
  let restoringTree: BranchTree | null = null
  let isPrivate = false
  let savedText: string | null = null
  const savedByPattern = new Map<string, string>()

  store.subscribe((state, before) => {
    // Save the open run before another one replaces it.
    if (state.pendingPatternId !== null && before.pendingPatternId === null) syncUrlAndSave()
    const hasOpened = runEventIn(state, before) === 'opened'
    if (hasOpened) isPrivate = browser.hash() === PRIVATE_RUN_HASH
    if (isPrivate) {
      // Nothing is saved without a link.
      link = ''
      return
    }
    // The steps of a walkthrough share one entry. Entering or leaving a walkthrough pushes a new one.
    const isSameWalkthrough = state.walkthrough !== null && state.walkthrough.id === before.walkthrough?.id
    const walkthroughChanged = state.walkthrough !== before.walkthrough
    if (state.run && (hasOpened ? !isSameWalkthrough || activeId === null : walkthroughChanged && !isSameWalkthrough))
      assignEntry(state)
    if (state.run !== before.run || state.comparison !== before.comparison || walkthroughChanged) updateLink(state)
    else if (state.tree !== before.tree || state.savedDesignId !== before.savedDesignId) debounce(syncUrlAndSave)
  })

  /** Keeps the current entry if the run is being restored from it or it has no id yet. Otherwise pushes a new one. */
  function assignEntry({ tree }: SessionState): void {
    const entryId = browser.entryId()
    activeId = entryId !== null && tree === restoringTree ? entryId : browser.newEntryId()
    if (entryId === null) browser.replace(browser.hash(), activeId)
    else if (entryId !== activeId) browser.push(activeId)
  }

  function updateLink(current: SessionState): void {
    const { run, pattern, comparison, walkthrough } = current
    if (!run || !pattern) {
      link = ''
      return
    }
    if (walkthrough) {
      link = writeWalkthroughLink(pattern.card.id, walkthrough)
      return debounce(syncUrlAndSave)
    }
    void writeLink(run, pattern, { comparison, excerpt: openExcerpt(current) }).then((result) => {
      const state = store.getState()
      // Writing a link is asynchronous, so discard the result if it is already out of date.
      if (state.run !== run || state.comparison !== comparison || state.walkthrough) return
      link = result.hash
      debounce(syncUrlAndSave)
    })
  }

  function syncUrlAndSave(): void {
    if (link !== '' && activeId !== null && browser.entryId() === activeId && browser.hash() !== link)
      browser.replace(link, activeId)
    save()
  }

  function save(): void {
    // Do not save a session during a walkthrough, because the URL already holds all of its state.
    if (store.getState().walkthrough) return
    const history = session.getHistory()
    if (!history || link === '' || activeId === null) return
    const { speed: currentSpeed, autoSpeed } = playback.usePlayback.getState()
    const speed = autoSpeed ? ('auto' as const) : currentSpeed
    const { comparison, opening, savedDesignId } = store.getState()
    const current = {
      link,
      playheadUs: playback.playhead(),
      speed,
      history,
      comparison,
      excerpt: opening.excerpt,
      savedDesignId,
    }
    const text = serializeSession(current)
    browser.writeEntry(activeId, text)
    // Merely hiding or closing an idle tab must not replace the session that another tab has saved since.
    if (text !== savedText) browser.writeLast(text, serializeSummary(current))
    savedText = text
    savedByPattern.set(currentBranch(history.tree).run.pattern, text)
  }

  return {
    link: () => link,
    activeId: () => activeId,
    save,
    savedFor: (patternId) => savedByPattern.get(patternId),
    leave() {
      // The address has already changed, so the edit of a private run, which has no link, would pass for the user's own work.
      if (link !== '') browser.commitTyping()
      syncUrlAndSave()
      activeId = null
      store.getState().cancelOpen()
    },
    adoptCurrent() {
      activeId = browser.newEntryId()
      browser.replace(isPrivate ? PRIVATE_RUN_HASH : link, activeId)
      syncUrlAndSave()
    },
    expectRestore(tree) {
      restoringTree = tree
    },
  }
}
