// `npm run new-pattern -- ID`: creates a working pattern from the starter, and says what to do next.
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { createPattern, RefusalError } from './createPattern.ts'

const root = join(import.meta.dirname, '../..')
const [id, ...others] = process.argv.slice(2)

try {
  if (id === undefined || others.length > 0)
    throw new RefusalError('Give one id, as in `npm run new-pattern -- token-ring`.')
  const { created, edited } = createPattern(root, id)
  format([...created, ...edited])
  const folder = `src/patterns/${id}/`
  console.log(
    [
      `Created ${folder}`,
      ...created.filter((path) => !path.startsWith(folder)).map((path) => `Created ${path}`),
      ...edited.map((path) => `Edited  ${path}`),
      '',
      `Open it:    npm run dev, then go to #/${id}`,
      `Test it:    npm test -- pattern ${id}`,
      `Change it:  start with ${folder}protocol/store.ts, and see docs/writing-a-pattern.md`,
    ].join('\n'),
  )
} catch (error) {
  if (!(error instanceof RefusalError)) throw error
  console.error(`${error.message} Nothing was changed.`)
  process.exitCode = 2
}

/** The id decides where lines wrap and how imports are ordered, so Biome has the last word. */
function format(paths: readonly string[]): void {
  const biome = createRequire(import.meta.url).resolve('@biomejs/biome/bin/biome')
  const args = [biome, 'check', '--write', '--linter-enabled=false', ...paths]
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
  if (status !== 0) console.error('The new files could not be formatted. Run `npm run format`.')
}
