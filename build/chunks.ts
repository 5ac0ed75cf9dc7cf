// Groups modules into chunks, according to the screens and patterns that need them. By default the bundler makes a chunk
// for every combination of lazy components that share code, and a first visit then takes well over a hundred requests.
import { join, posix } from 'node:path'
import { normalizePath, type Plugin, type Rolldown } from 'vite'

/** A set of lazily loaded modules whose static imports are grouped. */
interface Audience {
  /** Becomes part of the chunks' file names. */
  readonly name: string
  readonly entries: RegExp
  /** How many of the entries must import a module for it to be worth loading with all of them. The default is 1. */
  readonly minEntries?: number
}

export const SCREENS: readonly Audience[] = [
  'Lab',
  'EmbeddedLab',
  'WalkthroughPlayer',
  'StartPage',
  'LessonScreen',
  'SpeakerView',
].map((name) => ({
  name,
  entries: new RegExp(`/src/app/.+/${name}\\.tsx$`),
}))
const PATTERNS: Audience = { name: 'patterns', entries: /\/src\/patterns\/[\w-]+\/pattern\.ts$/, minEntries: 8 }
const PICTURES: Audience = {
  name: 'pictures',
  entries: /\/src\/patterns\/[\w-]+\/picture\/picture\.tsx$/,
  minEntries: 4,
}

const AUDIENCES = [...SCREENS, PATTERNS, PICTURES]

const PAGE_ENTRY = normalizePath(join(import.meta.dirname, '../index.html'))
const WORKER_ENTRY = normalizePath(join(import.meta.dirname, '../src/worker/simulation.worker.ts'))
const DEMO = normalizePath(join(import.meta.dirname, '../src/app/shell/startScreen/demo/Demo.tsx'))

/**
 * Puts modules in the same chunk if the same audiences need them, so a screen loads little code that it does not use.
 * Modules that no audience needs are left to the bundler. The worker shares the page's files, so a module that it can
 * load is never grouped with one that it cannot, which might need a document.
 */
export function groupByAudience(): Rolldown.CodeSplittingGroup {
  let loadedBy: Record<'pageAtStart' | 'page' | 'demo' | 'workerAtStart' | 'worker', Set<string>> | undefined
  return {
    debugName: 'audiences',
    includeDependenciesRecursively: false,
    name(id, graph) {
      loadedBy ??= {
        pageAtStart: dependenciesOf(PAGE_ENTRY, graph, 'static'),
        page: dependenciesOf(PAGE_ENTRY, graph, 'all'),
        demo: dependenciesOf(DEMO, graph, 'static'),
        workerAtStart: dependenciesOf(WORKER_ENTRY, graph, 'static'),
        worker: dependenciesOf(WORKER_ENTRY, graph, 'all'),
      }
      if (id === WORKER_ENTRY) return null
      const isShared = loadedBy.worker.has(id)
      if (loadedBy.pageAtStart.has(id)) return isShared ? 'core' : 'page'
      const audiences = audiencesOf(id, graph)
      // The start page's simulation plays like a lesson's figure, but needs nothing else from that screen.
      if (!isShared && loadedBy.demo.has(id) && audiences.join() === 'LessonScreen') return 'figures'
      if (!isShared) return audiences.length > 0 ? chunkNameFor(audiences) : null
      // The start page and a lesson show their text before they simulate, so they wait only for what they need.
      if (audiences.includes('StartPage')) return 'common'
      if (audiences.includes('LessonScreen')) return 'replay'
      // The worker's own code leads to the sandbox, which the page must not be able to load.
      if (loadedBy.workerAtStart.has(id)) return loadedBy.page.has(id) ? 'replay' : 'simulation'
      return audiences.length > 0 ? 'patterns' : null
    },
  }
}

/** Returns the names of the audiences that need the module, or none if it is not worth loading with any of them. */
function audiencesOf(id: string, graph: Rolldown.ChunkingContext): string[] {
  const dependents = [...dependentsOf(id, graph)]
  const counts = AUDIENCES.map(({ entries }) => dependents.filter((dependent) => entries.test(dependent)).length)
  if (!AUDIENCES.some(({ minEntries = 1 }, index) => (counts[index] ?? 0) >= minEntries)) return []
  return AUDIENCES.flatMap(({ name }, index) => (counts[index] ? name : []))
}

/**
 * A lesson shares a little with every other screen, which would split each of their chunks in two. What it shares is
 * therefore in only two chunks: one that the start page needs too, and one that it does not.
 */
function chunkNameFor(audienceNames: readonly string[]): string {
  const screenCount = SCREENS.filter(({ name }) => audienceNames.includes(name)).length
  if (!audienceNames.includes('LessonScreen') || screenCount === 1) return audienceNames.join('_')
  return audienceNames.includes('StartPage') ? 'interface' : 'figures'
}

/** Returns the module and every module that imports it statically, directly or not. */
function dependentsOf(id: string, graph: Rolldown.ChunkingContext): Set<string> {
  const dependents = new Set([id])
  for (const dependent of dependents)
    for (const importer of graph.getModuleInfo(dependent)?.importers ?? []) dependents.add(importer)
  return dependents
}

/** Returns the module and every module that it imports, directly or not. */
function dependenciesOf(id: string, graph: Rolldown.ChunkingContext, imports: 'static' | 'all'): Set<string> {
  const dependencies = new Set([id])
  for (const dependency of dependencies) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(dependency) ?? {}
    for (const imported of imports === 'all' ? [...importedIds, ...dynamicallyImportedIds] : importedIds)
      dependencies.add(imported)
  }
  return dependencies
}

/**
 * Gives the catalogue its own copy of each card. A card that it shared with its pattern would be a request of its own,
 * and with a single chunk of cards, a link to one pattern would download them all.
 */
export function copyCardsIntoCatalogue(): Plugin {
  return {
    name: 'copy-cards-into-catalogue',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/content\/card\.ts$/ },
      handler: (source, importer) =>
        importer?.endsWith('/patterns/catalogue.ts') ? `${posix.join(importer, '..', source)}?copy.ts` : null,
    },
  }
}
