// `npm run new-pattern -- ID [--draft]`: creates a working pattern or draft from its starter, and says what to do next.
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { createDraft, createPattern, RefusalError } from './createPattern.ts'

const root = join(import.meta.dirname, '../..')
const args = process.argv.slice(2)
const isDraft = args.includes('--draft')
const [id, ...others] = args.filter((arg) => arg !== '--draft')

try {
  if (id === undefined || others.length > 0)
    throw new RefusalError('Give one id, as in `npm run new-pattern -- token-ring --draft`.')
  // npm keeps an option that does not follow `--`, and the result would be a complete pattern.
  if (!isDraft && process.env.npm_config_draft)
    throw new RefusalError(`Put “--” before the id: \`npm run new-pattern -- ${id} --draft\`.`)
  const { created, edited } = isDraft ? createDraft(root, id) : createPattern(root, id)
  format([...created, ...edited])
  const folder = `src/${isDraft ? 'drafts' : 'patterns'}/${id}/`
  console.log(
    [
      `Created ${folder}`,
      ...created.filter((path) => !path.startsWith(folder)).map((path) => `Created ${path}`),
      ...edited.map((path) => `Edited  ${path}`),
      '',
      `Open it:    npm run dev, then go to http://localhost:5173/#/${id}`,
      `Test it:    npm test -- pattern ${id}`,
      `Change it:  start with ${folder}${isDraft ? 'protocol.ts' : 'protocol/store.ts'}, and see docs/writing-a-pattern.md`,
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
  const command = [biome, 'check', '--write', '--linter-enabled=false', ...paths]
  const { status } = spawnSync(process.execPath, command, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
  if (status !== 0) console.error('The new files could not be formatted. Run `npm run format`.')
}
