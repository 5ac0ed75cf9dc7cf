// Checks that a pattern has the same four folders as every other, and that its imports respect them. The imports
// between layers are checked in build/layers/.
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, relative, sep } from 'node:path'
import { PATTERNS_DIR } from './folder.ts'

const FOLDERS = ['protocol', 'claims', 'picture', 'content']
const TOP_LEVEL_FILES = ['pattern.ts', 'parameters.ts', 'testing.ts']

const RELATIVE_IMPORT = /(?:from |import\(|import )'(\.[^']+)'/g
const INTERFACE_TEXT = /\bfr:|\bLocalizedText\b|\btone:/

/** The text of each file, by its path from the pattern's folder. */
type Sources = Readonly<Record<string, string>>

export function findLayoutProblems(id: string, sources = readSources(id)): string[] {
  const hasProtocol = Object.keys(sources).some((file) => file.startsWith('protocol/') && isSourceCode(file))
  return [
    ...(hasProtocol ? [] : [`src/patterns/${id}/protocol/ is missing. It should contain the messages and machines.`]),
    ...Object.entries(sources).flatMap(([file, source]) =>
      findFileProblems(id, file, source).map((problem) => `src/patterns/${id}/${file}: ${problem}`),
    ),
  ]
}

function readSources(id: string): Sources {
  const folder = join(PATTERNS_DIR, id)
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => join(entry.parentPath, entry.name))
  return Object.fromEntries(
    paths.map((path) => [relative(folder, path).replaceAll(sep, '/'), readFileSync(path, 'utf8')]),
  )
}

const isSourceCode = (file: string) => /(?<!\.test)\.tsx?$/.test(file)

function findFileProblems(id: string, file: string, source: string): string[] {
  const [place = ''] = file.split('/')
  if (!FOLDERS.includes(place) && !TOP_LEVEL_FILES.includes(place))
    return [`Move this file into one of the folders ${FOLDERS.join(', ')}.`]
  if (!isSourceCode(file)) return []
  const problems: string[] = []
  if (place === 'protocol' && INTERFACE_TEXT.test(source))
    problems.push('The protocol contains no interface text. Move titles and labels to content/roles.ts.')
  for (const [, specifier = ''] of source.matchAll(RELATIVE_IMPORT)) {
    const rule = findBrokenRule(id, place, posix.join('patterns', id, posix.dirname(file), specifier))
    if (rule) problems.push(`It imports ${specifier}. ${rule}`)
  }
  return problems
}

/** `place` is the importer's folder in the pattern, and `target` is the imported file's path from src/. */
function findBrokenRule(id: string, place: string, target: string): string | null {
  const [layer, pattern, targetPlace] = target.split('/')
  const isOwn = layer === 'patterns' && pattern === id
  if (layer === 'patterns' && !isOwn)
    return 'A pattern never imports another pattern, or the lists of patterns. Shared code goes in src/pattern-parts/.'
  if (place !== 'picture' && target.endsWith('.tsx'))
    return 'Only picture/ may import a drawing, because the rest of the pattern also runs in the worker.'
  if (place === 'claims' && isOwn && targetPlace === 'picture')
    return 'Claims do not depend on the picture. Put a fold that both need in claims/.'
  const isForProtocol = isOwn
    ? targetPlace === 'protocol' || targetPlace === 'parameters.ts'
    : layer === 'sim' || layer === 'pattern-parts' || target === 'text/userText.ts'
  if (place === 'protocol' && !isForProtocol)
    return 'The protocol imports only its own folder, parameters.ts, sim and pattern-parts.'
  return null
}
