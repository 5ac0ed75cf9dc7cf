import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readRunFile } from '../files/readRunFile.ts'
import { readLink } from './link.ts'

test('the run file and the link in docs/command-line.md are the same run', async () => {
  const page = readFileSync('docs/command-line.md', 'utf8')
  const [, file = '', link = ''] = /```json\n(.*?)```\s+```text\n(.*?)```/s.exec(page) ?? []
  const fromFile = await readRunFile(file)

  expect(fromFile).toMatchObject({ ok: true, run: { seed: 7, until: 20_000_000, parameters: { nodes: 3 } } })
  expect(await readLink(link)).toMatchObject(fromFile)
})
