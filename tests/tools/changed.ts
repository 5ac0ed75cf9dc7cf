// Finds what the uncommitted and unpushed changes can affect, for `npm test -- changed`.
import { execFileSync } from 'node:child_process'
import { findTests, listTestFiles, mergeSubjects, readSource, type SubjectTests, subjectOfFile } from './subjects.ts'

export type Affected = 'everything' | Omit<SubjectTests, 'browser'>

const NO_TESTS = { own: [], shared: [], titles: /./ }

const isTest = (file: string) => /\.test\.tsx?$/.test(file)
const isBrowserTest = (file: string) => /\.spec\.ts$/.test(file)
const isDocument = (file: string) => file.startsWith('docs/') || /(^|\/)[A-Z]+\.md$/.test(file)

/** It lists deleted files too. A branch that was never pushed is compared with `origin/HEAD`, or else with its last commit. */
export function listChangedFiles(root: string): string[] {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
  const forkPointOf = (branch: string) => {
    try {
      return git('merge-base', 'HEAD', branch).trim()
    } catch {
      return undefined
    }
  }
  const base = forkPointOf('@{upstream}') ?? forkPointOf('origin/HEAD') ?? 'HEAD'
  const names = git('diff', '--name-only', '--no-renames', '-z', base) + git('ls-files', '-oz', '--exclude-standard')
  return names.split('\0').filter(Boolean)
}

/** A file that is not a test, a document or part of one subject is shared, and so can affect everything. */
export function findAffected(files: readonly string[]): Affected {
  const sources = files.filter((file) => !isTest(file) && !isBrowserTest(file) && !isDocument(file))
  const subjects = sources.map(subjectOfFile).filter((subject) => subject !== undefined)
  if (subjects.length < sources.length) return 'everything'
  const { own, shared, titles } = subjects.length > 0 ? findTests(mergeSubjects(subjects)) : NO_TESTS
  const readsDocuments = (test: string) => files.some(isDocument) && /\.md\b|docs\//.test(readSource(test))
  const others = listTestFiles().filter((test) => isTest(test) && (files.includes(test) || readsDocuments(test)))
  const whole = new Set([...own, ...others])
  return { own: [...whole], shared: shared.filter((test) => !whole.has(test)), titles }
}
