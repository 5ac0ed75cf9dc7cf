// Decides what to open on page load and on Back, Forward or a URL change. In order of preference: the session saved for
// the current history entry, the link in the URL, the last saved session, the start page. historyEntries.ts writes the
// URLs and saved sessions that this file reads.

import { loadPattern, PATTERN_NOT_LOADED } from '../../patterns/loadPattern.ts'
import { primer } from '../../patterns/registry.ts'
import {
  type LessonRef,
  lessonLink,
  patternOfLesson,
  readLessonLink,
  writeLessonLink,
} from '../../runs/links/lessonLink.ts'
import { isPlanLink } from '../../runs/plans/isPlan.ts'
import type { PatternLoader } from '../../runs/reading/draft.ts'
import { describeLeftOut } from '../../runs/reading/partialRead.ts'
import { currentBranch } from '../branches/tree.ts'
import { parseSession, parseSummary, type RestoredSession } from '../persistence/savedSession.ts'
import { playhead, usePlayback } from '../playback/playback.ts'
import type { Fallback, OpenOptions } from '../state.ts'
import { getHistory, useSession } from '../store.ts'
import * as texts from '../texts.ts'
import { type Browser, browser, embeddedBrowser } from './browser.ts'
import { createHistoryEntries, type HistoryEntriesDeps } from './historyEntries.ts'
import { openLink } from './openLink.ts'
import { PRIVATE_RUN_HASH } from './privateRun.ts'
import { rememberEntry, repairReloadedEntry } from './reloadedEntry.ts'

export interface RouterDeps extends HistoryEntriesDeps {
  readonly load: PatternLoader
  /** The pattern to open when the saved session cannot be opened. */
  readonly fallbackPatternId: string
  /** If false, the start page's URL opens the fallback pattern instead. */
  readonly hasStartPage: boolean
}

/** The URL hash of the start page. A query string after it selects what is open on that page. */
export const START_HASH = '#/'

/** A short link to the primer: its lesson or, in an embedded page, its story. */
const PRIMER_LINK = `${START_HASH}${primer.id}`

/** The start page with the page on hosting open. */
export const HOSTING_LINK = `${START_HASH}?hosting`

/** The glossary, which is shown in place of the start page. `/ID` after it selects a term. */
export const GLOSSARY_LINK = `${START_HASH}glossary`

export function isGlossaryHash(hash: string): boolean {
  return hash.split(/[/?&]/, 2).join('/') === GLOSSARY_LINK
}

/** The list of practice questions, which is also shown in place of the start page. */
export const PRACTICE_LINK = `${START_HASH}practice`

/** The page for marking homework, likewise. */
export const MARKING_LINK = `${START_HASH}marking`

/** The list of lessons, likewise. */
export const LESSONS_LINK = `${START_HASH}lessons`

/** The textbooks' chapters, likewise. `/BOOK/NUMBER` after it selects one. */
export const TEXTBOOKS_LINK = `${START_HASH}textbooks`

export function isTextbooksHash(hash: string): boolean {
  return /^#\/textbooks(?![\w-])/.test(hash)
}

/** A course plan's quiz, likewise. What follows it names the plan or carries it. */
export const QUIZ_LINK = `${START_HASH}quiz`

export function isQuizHash(hash: string): boolean {
  return /^#\/quiz(?![\w-])/.test(hash)
}

/** The accessibility and privacy statement, likewise. */
export const STATEMENT_LINK = `${START_HASH}accessibility`

/** The designer's home, likewise. */
export const DESIGNER_LINK = `${START_HASH}designer`

/** `#/design` is how the link of a design begins, and by itself it leads to the home too. */
export function isDesignerHash(hash: string): boolean {
  return /^#\/design(er)?\/?$/.test(hash)
}

/** True for a page that shows no run: the start page, what is shown in its place, and the lessons. */
export function isPageHash(hash: string): boolean {
  if (readLessonLink(hash) || hash === LESSONS_LINK || hash === STATEMENT_LINK || isDesignerHash(hash)) return true
  if (
    hash === MARKING_LINK ||
    hash === PRACTICE_LINK ||
    hash === PRIVATE_RUN_HASH ||
    isPlanLink(hash) ||
    isQuizHash(hash) ||
    isTextbooksHash(hash)
  )
    return true
  return hash === START_HASH || hash === PRIMER_LINK || isGlossaryHash(hash) || hash.startsWith(`${START_HASH}?`)
}

export interface Router {
  /** Opens the session saved for this history entry, else the URL's link, else the last run, else the start page. */
  openInitial(): Promise<void>
  /** Opens the history entry or URL that the user has just navigated to. */
  handleNavigation(): Promise<void>
  /** Saves the current session immediately. */
  save(): void
}

/**
 * Returns a function that is true as long as the user has not navigated since this call, so that a slow load can be
 * abandoned.
 */
function captureLocation(browser: Browser): () => boolean {
  const entryId = browser.entryId()
  const hash = browser.hash()
  return () => browser.entryId() === entryId && browser.hash() === hash
}

/** What leads to a saved session: its own history entry, its link, or a return to the latest run. */
type Arrival = 'entry' | 'link' | 'return'

function toOpenOptions({ history, playheadUs, speed, comparison, excerpt }: RestoredSession): OpenOptions {
  return {
    history,
    atUs: playheadUs,
    playing: false,
    allowsTakeOver: true,
    comparison,
    excerpt,
    ...(speed !== null && { speed }),
  }
}

export function createRouter(deps: RouterDeps): Router {
  const { session, playback, load, fallbackPatternId, hasStartPage, browser, debounce } = deps
  const { useSession: store } = session
  const entries = createHistoryEntries({ session, playback, browser, debounce })

  const openUnlessNavigatedAway = (link: string, fallbacks: readonly Fallback[] = []) =>
    openLink(store, link, { load, fallbacks, isStillWanted: captureLocation(browser) })

  /**
   * Opens a saved session or, failing that, just its link. Returns false only if the text is unusable, so that the
   * caller should open something else.
   */
  async function openSaved(text: string, arrival: Arrival): Promise<boolean> {
    const entryId = browser.entryId()
    const isAtSameLocation = captureLocation(browser)
    const saved = await parseSession(text, load)
    if (!isAtSameLocation()) return true
    if (saved && 'history' in saved) return resume(saved, arrival)
    if (saved?.why === PATTERN_NOT_LOADED) {
      store.getState().showNotice(PATTERN_NOT_LOADED, { retry: () => void openSaved(text, arrival) })
      return true
    }
    const summary = parseSummary(text)
    if (!summary) return false
    // Here `saved` is either null or the reason why this version cannot open the session. Another version may be able
    // to, so set the session aside.
    if (saved) browser.writeDeferred(text)
    // Clear the entry's id, so that the run that opens next reuses this entry instead of pushing a new one.
    if (entryId !== null) browser.replace(browser.hash(), null)
    const opened = await openLink(store, summary.link, { load, options: { atUs: summary.playheadUs, playing: false } })
    if (!opened && !store.getState().run) await store.getState().openPattern(fallbackPatternId)
    if (saved) store.getState().showNotice(texts.sessionDeferred(saved.why))
    return true
  }

  async function resume(saved: RestoredSession, arrival: Arrival): Promise<true> {
    const { history, ignored } = saved
    if (arrival === 'entry') entries.expectRestore(history.tree)
    // A link gives a copy of its design, even if it is the link of the last session.
    const savedDesignId = arrival === 'link' ? undefined : saved.savedDesignId
    await store.getState().open(currentBranch(history.tree).run, { ...toOpenOptions(saved), savedDesignId })
    if (ignored.length > 0) store.getState().showNotice(describeLeftOut(ignored))
    return true
  }

  /** Opens the session that another version of the app could not open and set aside, if this version can read it. */
  async function openDeferred(): Promise<void> {
    const text = browser.readDeferred()
    const saved = text === null ? null : await parseSession(text, load)
    if (!saved || 'why' in saved) return
    browser.writeDeferred(null)
    await resume(saved, 'return')
    store.getState().showNotice(texts.deferredSessionOpened)
  }

  /** A lesson that the user comes back to keeps the id of its entry, under which its reading place is saved. */
  function openLesson(lesson: LessonRef, knownEntryId: number | null): void {
    const entryId = knownEntryId ?? browser.newEntryId()
    const patternId = patternOfLesson(lesson.id) ?? lesson.id
    browser.replace(writeLessonLink(lesson), entryId)
    const isFromLab = store.getState().run?.pattern === patternId
    store.getState().showLesson({ ...lesson, entryId, isFromLab, openLab: () => void reopenLab(patternId) })
  }

  async function reopenLab(patternId: string): Promise<void> {
    // After a reload, only the last session remains.
    const last = browser.readLast()
    const isLastOfPattern = parseSummary(last)?.link.startsWith(`#/${patternId}?`)
    const text = entries.savedFor(patternId) ?? (isLastOfPattern ? last : null)
    if (text === null || !(await openSaved(text, 'return'))) await store.getState().openPattern(patternId)
  }

  /** Shows a page without a run. It gets its own history entry, with no saved session, so that Back can return to it. */
  async function openPage(hash: string, entryId: number | null): Promise<void> {
    const lesson = readLessonLink(hash === PRIMER_LINK && hasStartPage ? lessonLink(primer.id) : hash)
    if (lesson) return openLesson(lesson, entryId)
    if (!hasStartPage)
      return void (await (hash === PRIMER_LINK
        ? openUnlessNavigatedAway(hash)
        : store.getState().openPattern(fallbackPatternId)))
    // A private run cannot be restored, so its URL leads to the page that it was opened from.
    browser.replace(hash === PRIVATE_RUN_HASH ? MARKING_LINK : hash, browser.newEntryId())
    store.getState().showStartPage()
  }

  function lastRunFallback(savedText: string): Fallback {
    return { title: texts.openLastRun, open: () => void openSaved(savedText, 'return') }
  }

  return {
    async openInitial() {
      const entryId = browser.entryId()
      const hash = browser.hash()
      const entryText = entryId === null ? null : browser.readEntry(entryId)
      if (entryText !== null && (await openSaved(entryText, 'entry'))) return
      if (entryId !== null) browser.replace(hash, null)
      const lastSaved = browser.readLast()
      const shouldRestore = lastSaved !== null && (hash === '' || hash === parseSummary(lastSaved)?.link)
      if (!shouldRestore || !(await openSaved(lastSaved, hash === '' ? 'return' : 'link'))) {
        if (hash === '' || isPageHash(hash)) await openPage(hash || START_HASH, entryId)
        else await openUnlessNavigatedAway(hash, lastSaved === null ? [] : [lastRunFallback(lastSaved)])
      }
      if (hash === '') await openDeferred()
    },
    async handleNavigation() {
      const entryId = browser.entryId()
      const hash = browser.hash()
      const isSameEntry = entryId !== null && entryId === entries.activeId()
      if (isSameEntry && (hash === PRIVATE_RUN_HASH || !isPageHash(hash))) return
      entries.leave()
      // A run that has just opened still has the URL of the page before it, so a link back there adds no entry.
      if (isSameEntry) {
        browser.push(browser.newEntryId())
        return openPage(hash, null)
      }
      const entryText = entryId === null ? null : browser.readEntry(entryId)
      if (entryText === null || !(await openSaved(entryText, 'entry'))) {
        if (isPageHash(hash)) return openPage(hash, entryId)
        if (entryId !== null) browser.replace(hash, null)
        // The open run's own link keeps it open, but as a copy of its design.
        if (hash === entries.link()) store.setState({ savedDesignId: undefined })
        else if (hash !== '') await openUnlessNavigatedAway(hash)
      }
      // If nothing was opened, the current run takes over the new entry.
      const hasNavigatedAgain = browser.entryId() !== null && browser.entryId() !== entryId
      const { run, pendingPatternId } = store.getState()
      if (entries.activeId() === null && !hasNavigatedAgain && run && pendingPatternId === null) entries.adoptCurrent()
    },
    save: entries.save,
  }
}

const query = new URLSearchParams(globalThis.location?.search)

/** `?embed` in the URL shows only the stage, for slides and documents. It neither restores nor saves a session. */
export const isEmbedded = query.has('embed')

/** The challenge in the link that loaded the page, as a homework link does. */
export const arrivalChallenge = new URLSearchParams(globalThis.location?.hash.split('?')[1]).get('challenge')

/** `&figure=2` in an embedded lesson's URL shows only the second figure of the linked section. */
export const embeddedFigure = isEmbedded ? query.get('figure') : null

/** `?lang=fr` in the URL chooses the language. */
export const linkedLanguage = (['en', 'fr'] as const).find((lang) => lang === query.get('lang'))

/** `?speaker` in the URL marks the speaker's window of a walkthrough, which opens no run. */
export const isSpeakerWindow = query.has('speaker')

/**
 * URL updates are debounced, because dragging changes the run many times a second and browsers rate-limit URL changes.
 */
const URL_DEBOUNCE_MS = 300

/** Keeps the open run and the URL in sync. Call once, on page load. */
export function startRouter(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const router = createRouter({
    session: { useSession, getHistory },
    playback: { usePlayback, playhead },
    load(id) {
      // The worker starts while the pattern is being downloaded.
      useSession.getState().preload([id])
      return loadPattern(id)
    },
    fallbackPatternId: 'leader-election',
    hasStartPage: !isEmbedded,
    browser: isEmbedded ? embeddedBrowser : browser,
    debounce(write) {
      clearTimeout(timer)
      timer = setTimeout(write, URL_DEBOUNCE_MS)
    },
  })
  addEventListener('popstate', () => void router.handleNavigation())
  // Save when the page is hidden. This is the last event that a page reliably receives, however it is closed, and the
  // session cannot change while it is hidden.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') router.save()
  })
  addEventListener('beforeunload', () => {
    browser.commitTyping()
    clearTimeout(timer)
    router.save()
    if (!isEmbedded) rememberEntry()
  })
  if (!isEmbedded) repairReloadedEntry()
  void router.openInitial()
}
