// The format in which the browser stores a session. `link` and `playheadUs` form a summary that every version can read.
// `work` holds the branches and the undo history, with each run in the run file format. Saved keys must never change.

import { PATTERN_NOT_LOADED } from '../../patterns/loadPattern.ts'
import { type Comparison, printComparison } from '../../runs/comparison.ts'
import { draftFromFields, toRunFile } from '../../runs/files/runFile.ts'
import type { Excerpt } from '../../runs/links/excerpt.ts'
import type { PatternLoader } from '../../runs/reading/draft.ts'
import { type PartialReadResult, readPartially } from '../../runs/reading/partialRead.ts'
import { patternFor } from '../../runs/subjects/designOfRun.ts'
import type { Run } from '../../sim/run.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { type Branch, currentBranch, type EditHistory, MAX_NAME_LENGTH, type Move } from '../branches/tree.ts'
import * as texts from '../texts.ts'
import { type PartialBranch, repairTree } from './repairTree.ts'
import { type Fields, parseFields } from './versionedFormat.ts'

const FORMAT_VERSION = 1
/** The oldest undo steps are dropped if the saved text would have more characters than this. */
const MAX_SAVED_LENGTH = 250_000

export interface SessionToSave {
  readonly link: string
  readonly playheadUs: number
  /** The playback speed. */
  readonly speed: number | 'auto'
  readonly history: EditHistory
  readonly comparison: Comparison | null
  /** The one that the run was opened with. After an edit the link has none, but the clip's dialog still starts from it. */
  readonly excerpt?: Excerpt | undefined
  readonly savedDesignId?: string | undefined
}

export interface RestoredSession extends Omit<SessionToSave, 'link' | 'speed'> {
  /** The playback speed, or null if the session was saved by a version that did not store it. */
  readonly speed: number | 'auto' | null
  /** The saved parameters, interventions and claims that this version does not know. */
  readonly ignored: readonly string[]
}

/** The position of a run in the saved list `runs`. Branches and moves share runs, so each is stored once. */
type RunIndex = number

/** A `Branch` under its saved keys: `seenUs` is `watchedUs`, and `broken` is `violatedClaims`. */
interface SavedBranch {
  readonly id: number
  readonly parent: number | null
  readonly run: RunIndex
  readonly name: string | null
  readonly seenUs: number
  readonly broken: readonly string[]
}

/**
 * A `Move` under its saved keys: the kind 'tell' is 'goTo', `as` is `branchId`, `since` is `childrenFromId`, `leaving`
 * is `pruneId`, and `current` is `wasCurrent`. Undefined fields are left out of the JSON.
 */
type SavedMove =
  | {
      readonly kind: 'tell'
      readonly run: RunIndex
      readonly as: number | undefined
      readonly since: number | undefined
      readonly leaving: number | undefined
    }
  | { readonly kind: 'rename'; readonly run: RunIndex; readonly name: string | null }
  | { readonly kind: 'remove'; readonly run: RunIndex; readonly to: RunIndex | undefined }
  | {
      readonly kind: 'restore'
      readonly branch: SavedBranch
      readonly children: readonly number[]
      readonly current: boolean
    }

/** Serializes the session, halving the undo history until the text is short enough. */
export function serializeSession(session: SessionToSave): string {
  const { past, future } = session.history
  for (let steps = Math.max(past.length, future.length); ; steps = Math.floor(steps / 2)) {
    const oldestKept = Math.max(0, past.length - steps)
    const trimmed = { ...session.history, past: past.slice(oldestKept), future: future.slice(0, steps) }
    const text = serializeInFull({ ...session, history: trimmed })
    if (text.length <= MAX_SAVED_LENGTH || steps === 0) return text
  }
}

/** Serializes only the link and the playhead, which every version can read. */
export function serializeSummary({ link, playheadUs }: Pick<SessionToSave, 'link' | 'playheadUs'>): string {
  return JSON.stringify({ link, playheadUs })
}

function serializeInFull(session: SessionToSave): string {
  const { link, playheadUs, speed, history, comparison, excerpt, savedDesignId } = session
  const runIndexes = new Map<Run, RunIndex>()
  const indexOf = (run: Run) => {
    const index = runIndexes.get(run) ?? runIndexes.size
    runIndexes.set(run, index)
    return index
  }
  const { tree, past, future } = history
  const work = {
    form: FORMAT_VERSION,
    speed,
    branches: tree.branches.map((branch) => toSavedBranch(branch, indexOf)),
    current: tree.currentId,
    next: tree.nextId,
    past: past.map((move) => toSavedMove(move, indexOf)),
    future: future.map((move) => toSavedMove(move, indexOf)),
    compare: comparison ? printComparison(comparison) : [],
    excerpt,
    savedDesignId,
    // This must come last, because the `indexOf` calls above fill `runIndexes`.
    runs: [...runIndexes.keys()].map(toRunFile),
  }
  return JSON.stringify({ link, playheadUs, work })
}

function toSavedBranch(branch: Branch, indexOf: (run: Run) => RunIndex): SavedBranch {
  const { id, parent, run, name } = branch
  return { id, parent, run: indexOf(run), name, seenUs: branch.watchedUs, broken: branch.violatedClaims }
}

function toSavedMove(move: Move, indexOf: (run: Run) => RunIndex): SavedMove {
  switch (move.kind) {
    case 'goTo':
      return {
        kind: 'tell',
        run: indexOf(move.run),
        as: move.branchId,
        since: move.childrenFromId,
        leaving: move.pruneId,
      }
    case 'rename':
      return { kind: 'rename', run: indexOf(move.run), name: move.name }
    case 'remove':
      return { kind: 'remove', run: indexOf(move.run), to: move.to && indexOf(move.to) }
    case 'restore': {
      const branch = toSavedBranch(move.branch, indexOf)
      return { kind: 'restore', branch, children: move.children, current: move.wasCurrent }
    }
  }
}

/** Returns the link and the playhead of a saved session, or null if they are unreadable. */
export function parseSummary(text: string | null): { readonly link: string; readonly playheadUs: number } | null {
  const { link, playheadUs } = parseFields(text)
  return typeof link === 'string' && isNonNegativeInteger(playheadUs) ? { link, playheadUs } : null
}

/**
 * Restores as much of a saved session as possible. Returns `why` if it cannot be opened now but may be later (it has a
 * newer format, or its pattern is unknown or failed to load), and null if it has no usable branches.
 */
export async function parseSession(
  text: string,
  load: PatternLoader,
): Promise<RestoredSession | { readonly why: LocalizedText } | null> {
  const { playheadUs, work } = parseFields(text)
  if (work === undefined) return null
  const saved = Object(work) as Fields
  const { form: version, speed } = saved
  if (typeof version === 'number' && version > FORMAT_VERSION) return { why: texts.savedByNewerVersion }
  const savedBranches = asArray(saved.branches).map((branch) => Object(branch) as Fields)
  const currentRunIndex = savedBranches.find(({ id }) => id === saved.current)?.run
  const comparisonLines = asArray(saved.compare).filter((line) => typeof line === 'string')
  const results: PartialReadResult[] = []
  for (const [index, file] of asArray(saved.runs).entries())
    results.push(await parseRun(Object(file) as Fields, index === currentRunIndex ? comparisonLines : [], load))
  const firstRun = results.find((result) => result.ok)?.run
  const patternId = firstRun?.pattern
  const usable = results.map((result) => (result.ok && result.run.pattern === patternId ? result : null))
  const pattern = firstRun && (await loadPatternOfSavedRun(firstRun, load))
  const claims = usable.flatMap((result) => (result && pattern ? patternFor(result.run, pattern).claims : []))
  const resolver: Resolver = {
    runAt: (index) => (isNonNegativeInteger(index) ? usable[index]?.run : undefined),
    isClaim: (id): id is string => claims.some((claim) => claim.id === id),
  }
  const branches = savedBranches.map((branch) => parseBranch(branch, resolver)).filter((branch) => branch !== null)
  const tree = repairTree(branches, Number(saved.current), isNonNegativeInteger(saved.next) ? saved.next : 0)
  if (!tree) {
    const failure = results.find(
      (result) =>
        !result.ok && (result.where === 'pattern' || result.where === 'design' || result.why === PATTERN_NOT_LOADED),
    )
    return failure && !failure.ok ? { why: failure.why } : null
  }
  const past = asArray(saved.past).map((move) => parseMove(move, resolver))
  const future = asArray(saved.future).map((move) => parseMove(move, resolver))
  const currentResult = usable.find((result) => result?.run === currentBranch(tree).run)
  return {
    playheadUs: isNonNegativeInteger(playheadUs) ? playheadUs : 0,
    speed: speed === 'auto' || (typeof speed === 'number' && speed > 0) ? speed : null,
    history: {
      tree,
      // Each move depends on the one before, so undo and redo end at the first unreadable move.
      past: past.slice(past.lastIndexOf(null) + 1).filter((move) => move !== null),
      future: future.slice(0, future.includes(null) ? future.indexOf(null) : undefined).filter((move) => move !== null),
    },
    comparison: currentResult?.comparison ?? null,
    excerpt: parseExcerpt(saved.excerpt),
    savedDesignId: typeof saved.savedDesignId === 'string' ? saved.savedDesignId : undefined,
    ignored: [...usable.flatMap((result) => result?.leftOut ?? []), ...listUnknownClaims(savedBranches, resolver)],
  }
}

/** The pattern of an exercise has extra claims, and a design has its own. */
async function loadPatternOfSavedRun(run: Run, load: PatternLoader): ReturnType<PatternLoader> {
  if (run.exercise === undefined && run.design === undefined) return load(run.pattern)
  return (await import('../../runs/patternOfRun.ts')).loadPatternOf(run)
}

async function parseRun(file: Fields, compare: readonly string[], load: PatternLoader): Promise<PartialReadResult> {
  const draft = draftFromFields(file)
  return 'why' in draft ? { ok: false, why: draft.why } : readPartially({ ...draft, compare }, load)
}

/** Resolves the run indexes and claim ids in a saved session. */
interface Resolver {
  runAt(index: unknown): Run | undefined
  isClaim(id: unknown): id is string
}

function listUnknownClaims(branches: readonly Fields[], { isClaim }: Resolver): readonly string[] {
  const ids = branches.flatMap((branch) => asArray(branch.broken))
  return ids.flatMap((id) => (typeof id !== 'string' || isClaim(id) ? [] : [`claim ${id}`]))
}

function parseBranch(saved: Fields, { runAt, isClaim }: Resolver): PartialBranch | null {
  if (!isNonNegativeInteger(saved.id)) return null
  return {
    id: saved.id,
    parent: isNonNegativeInteger(saved.parent) ? saved.parent : null,
    run: runAt(saved.run),
    name: parseName(saved.name),
    watchedUs: typeof saved.seenUs === 'number' && saved.seenUs > 0 ? saved.seenUs : 0,
    violatedClaims: asArray(saved.broken).filter(isClaim),
  }
}

function parseMove(value: unknown, resolver: Resolver): Move | null {
  const saved = Object(value) as Fields
  if (saved.kind === 'restore') {
    const { run, ...branch } = parseBranch(Object(saved.branch) as Fields, resolver) ?? {}
    if (!run || !('id' in branch)) return null
    const children = asArray(saved.children).filter(isNonNegativeInteger)
    return { kind: 'restore', branch: { ...branch, run }, children, wasCurrent: saved.current === true }
  }
  const run = resolver.runAt(saved.run)
  const to = resolver.runAt(saved.to)
  if (!run) return null
  switch (saved.kind) {
    case 'tell':
      return {
        kind: 'goTo',
        run,
        ...(isNonNegativeInteger(saved.as) && { branchId: saved.as }),
        ...(isNonNegativeInteger(saved.since) && { childrenFromId: saved.since }),
        ...(isNonNegativeInteger(saved.leaving) && { pruneId: saved.leaving }),
      }
    case 'rename':
      return { kind: 'rename', run, name: parseName(saved.name) }
    case 'remove':
      return { kind: 'remove', run, ...(to && { to }) }
    default:
      return null
  }
}

function parseExcerpt(value: unknown): Excerpt | undefined {
  const fields = Object.entries(Object(value)).filter(([name, field]) =>
    name.endsWith('Us') ? isNonNegativeInteger(field) : typeof field === 'string',
  )
  return fields.length > 0 ? Object.fromEntries(fields) : undefined
}

function parseName(name: unknown): string | null {
  return typeof name === 'string' ? name.slice(0, MAX_NAME_LENGTH) : null
}

function isNonNegativeInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

function asArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}
