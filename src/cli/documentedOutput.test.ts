import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runCommand } from './testing.ts'

const page = readFileSync('docs/command-line.md', 'utf8')

test.each(['run', 'why'])('docs/command-line.md shows the real output of %s', { tags: 'long' }, async (command) => {
  const [, line = '', excerpt = ''] =
    new RegExp(`\\$ npx faultline (${command} .*?)\n(.*?)\`\`\``, 's').exec(page) ?? []
  const args = [...line.matchAll(/"(.*?)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
  const { out } = await runCommand(args)

  const passages = excerpt.split('…\n').filter(Boolean)
  expect(passages).not.toEqual([])
  for (const passage of passages) expect(out.replace(/[^\S\n]/g, ' ')).toContain(passage)
})
