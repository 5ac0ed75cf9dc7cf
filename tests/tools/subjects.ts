// Finds the tests of one subject, for `npm run test:exhaustive -- saga`. A subject is a pattern, an exercise or the
// designer. When in doubt, a unit test is included. A browser test that only uses the subject as an example is not.
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { exerciseCards } from '../../src/exercises/registry.ts'
import { unknownName } from '../../src/sim/interventions/syntax/unknownName.ts'
import { PATTERNS_DIR } from '../patterns/shape/folder.ts'

export interface Subject {
  /** The ids or words by which a test refers to it. */
  readonly names: readonly string[]
  readonly folders: readonly string[]
  /** A test that uses one of these lists goes through this subject, among others. */
  readonly lists: readonly RegExp[]
  /** How the paths of the browser tests about such subjects begin, under tests/e2e/. */
  readonly specs: readonly string[]
}

export interface SubjectTests {
  /** Vitest runs these files whole. */
  readonly own: readonly string[]
  /** These go through every pattern or exercise, so Vitest runs only the tests whose titles match `titles`. */
  readonly shared: readonly string[]
  readonly titles: RegExp
  /** Playwright's files. */
  readonly browser: readonly string[]
}

const ROOT = join(import.meta.dirname, '../..')
const PATTERN_LISTS = /patterns\/(registry|catalogue)\.ts|\bpatternFolders\b/
/** The blank page's variants are exercises. */
const EXERCISE_LISTS = /\bexerciseCards\b|'blank-page'.*\bvariants\b/
const EXERCISE_SPECS = ['teaching/exercise', 'teaching/wholeProtocol']
/** These stages test the project as a whole, and take no sample. */
const WHOLE_PROJECT = /^tests\/(boundaries|engines|package|starter)\b/

const patternIds = readdirSync(PATTERNS_DIR).filter((name) => !name.includes('.'))
const exerciseIds = exerciseCards.map(({ id }) => id)

const DESIGNER: Subject = {
  names: ['designer', 'design', 'designs'],
  folders: ['src/designer/', 'src/weakPoints/', 'src/app/design/', 'tests/designer/', 'tests/e2e/designer/'],
  lists: [],
  specs: ['designer/', 'sharing/'],
}

/** A pattern includes its exercises, because their marks depend on it. */
function patternSubject(id: string): Subject {
  const exercises = exerciseCards.filter(({ pattern }) => pattern === id).map((card) => card.id)
  return {
    names: [id, ...exercises],
    folders: [`src/patterns/${id}/`],
    lists: exercises.length > 0 ? [PATTERN_LISTS, EXERCISE_LISTS] : [PATTERN_LISTS],
    specs: ['patterns/', ...EXERCISE_SPECS],
  }
}

function exerciseSubject(id: string): Subject {
  return { names: [id], folders: [`src/exercises/${id}/`], lists: [EXERCISE_LISTS], specs: EXERCISE_SPECS }
}

/** Reads `saga`, `designer`, `pattern ID` or `exercise ID`. Throws unless the words name exactly one subject. */
export function findSubject(words: readonly string[]): Subject {
  const kind = words[0] === 'pattern' || words[0] === 'exercise' ? words[0] : undefined
  const [name, ...extra] = kind ? words.slice(1) : words
  if (name === undefined || extra.length > 0)
    throw new Error('Name one pattern, one exercise or the designer, or else only stages.')
  if (!kind && name === 'designer') return DESIGNER
  const patterns = kind === 'exercise' ? [] : patternIds
  const exercises = kind === 'pattern' ? [] : exerciseIds
  if (patterns.includes(name) && exercises.includes(name))
    throw new Error(`“${name}” is both a pattern and an exercise. Write \`pattern ${name}\` or \`exercise ${name}\`.`)
  if (patterns.includes(name)) return patternSubject(name)
  if (exercises.includes(name)) return exerciseSubject(name)
  const noun = kind ?? 'stage, pattern or exercise'
  const known = new Set([...patterns, ...exercises, ...(kind ? [] : ['designer'])])
  throw new Error(unknownName({ en: noun, fr: noun }, name, [...known]).en)
}

/** Returns the subject in whose folder the file is, or after which it is named under tests/, as a pin is. */
export function subjectOfFile(file: string): Subject | undefined {
  if (DESIGNER.folders.some((folder) => file.startsWith(folder))) return DESIGNER
  const [top, area, ...rest] = file.split('/')
  const names = top === 'tests' ? rest.map((name) => name.split('.')[0]) : top === 'src' ? rest.slice(0, 1) : []
  const [ids, subjectOf] = area === 'exercises' ? [exerciseIds, exerciseSubject] : [patternIds, patternSubject]
  const id =
    top === 'tests' || area === 'exercises' || area === 'patterns' ? ids.find((one) => names.includes(one)) : undefined
  return id === undefined ? undefined : subjectOf(id)
}

export function mergeSubjects(subjects: readonly Subject[]): Subject {
  const all = <Item>(itemsOf: (subject: Subject) => readonly Item[]) => [...new Set(subjects.flatMap(itemsOf))]
  return {
    names: all(({ names }) => names),
    folders: all(({ folders }) => folders),
    lists: all(({ lists }) => lists),
    specs: all(({ specs }) => specs),
  }
}

export const readSource = (file: string): string => readFileSync(join(ROOT, file), 'utf8')

export function findTests({ names, folders, lists, specs }: Subject): SubjectTests {
  const mention = new RegExp(anyOf(names), 'i')
  const own: string[] = []
  const shared: string[] = []
  const browser: string[] = []
  for (const file of listTestFiles()) {
    const source = readSource(file)
    // The released cases are listed in data files, where a mention would not be seen.
    const isOwn = [...folders, 'tests/compat/'].some((folder) => file.startsWith(folder))
    const isOfAnotherPattern = !isOwn && file.startsWith('src/patterns/')
    const isRelated = isOwn || mention.test(source) || lists.some((list) => list.test(source))
    if (isOfAnotherPattern || !isRelated) continue
    if (specs.some((start) => file.startsWith(`tests/e2e/${start}`))) browser.push(file)
    else if (file.startsWith('tests/e2e/')) continue
    else if (!isOwn && (PATTERN_LISTS.test(source) || EXERCISE_LISTS.test(source))) shared.push(file)
    else own.push(file)
  }
  // A test is left out only if its title names another subject, and not this one.
  const others = [...patternIds, ...exerciseIds].filter((id) => !names.includes(id))
  return { own, shared, titles: new RegExp(`${anyOf(names)}|^(?!.*${anyOf(others)})`), browser }
}

function anyOf(names: readonly string[]): string {
  return `(?<![\\w-])(${names.join('|')})(?![\\w-])`
}

export function listTestFiles(): string[] {
  return ['src', 'build', 'gallery', 'record', 'tests']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
    )
    .map((file) => file.replaceAll(sep, '/'))
    .filter((file) => /\.(test|spec)\.tsx?$/.test(file) && !WHOLE_PROJECT.test(file))
}
