import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readArchive } from '../../tests/tools/archive.ts'
import { zipSite } from './siteZip.ts'

test('the zip has the pages of shared links, but not their pictures', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-zip-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'share/en/lab'), { recursive: true })
  for (const path of ['index.html', 'built-from.txt', 'share/en/lab/retry.html', 'share/en/lab/retry.png'])
    writeFileSync(join(folder, path), path)

  expect(Object.keys(await readArchive(await zipSite(folder))).sort()).toEqual([
    'index.html',
    'share/en/lab/retry.html',
  ])
})
