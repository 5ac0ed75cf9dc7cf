import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findAffected, listChangedFiles } from './changed.ts'

const ownTestsOf = (...files: string[]) => {
  const affected = findAffected(files)
  return affected === 'everything' ? [affected] : affected.own
}

test('a change to a pattern or to its pins runs its tests, and not those of other patterns', () => {
  const own = ownTestsOf('src/patterns/saga/content/status.ts', 'tests/status/sentences/retry.md')
  expect(own).toContain('src/patterns/saga/content/situations.test.ts')
  expect(own).toContain('src/patterns/retry/content/situations.test.ts')
  expect(own).not.toContain('src/patterns/chord/content/situations.test.ts')
})

test.each(['src/sim/simulation.ts', 'src/patterns/registry.ts', 'src/app/lab/retry/texts.ts', 'package.json'])(
  '%s can affect everything',
  (file) => expect(findAffected(['src/patterns/saga/pattern.ts', file])).toBe('everything'),
)

test('a test affects only itself, and a document the tests that read documents', () => {
  expect(ownTestsOf('tests/tools/level.test.ts', 'src/deleted.test.ts')).toEqual(['tests/tools/level.test.ts'])
  expect(ownTestsOf('docs/faults.md')).toContain('src/sim/interventions/typed/parseTypedLine.test.ts')
  expect(ownTestsOf()).toEqual([])
})

test('the changes are the files that are new, edited, or committed and not pushed', ({ onTestFinished }) => {
  const root = mkdtempSync(join(tmpdir(), 'faultline-changed-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap((one) => [
    '-c',
    one,
  ])
  const git = (...args: string[]) => execFileSync('git', [...settings, ...args], { cwd: root, stdio: 'ignore' })
  const commit = (...files: string[]) => {
    for (const file of files) writeFileSync(join(root, file), '')
    git('add', '.')
    git('commit', '-m', 'Add files')
  }
  git('init')
  commit('pushed.ts', 'edited.ts')
  git('checkout', '-b', 'work', '--track')
  commit('unpushed.ts')
  for (const file of ['edited.ts', 'née hier.ts']) writeFileSync(join(root, file), 'new')
  expect(listChangedFiles(root)).toEqual(['edited.ts', 'unpushed.ts', 'née hier.ts'])
})
