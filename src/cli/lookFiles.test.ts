import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'

test('the files are found when `npm start` loads the sources to rebuild them', { tags: 'long' }, () => {
  const script = `const { tsImport } = await import('tsx/esm/api')
    const { LOOK_FILES } = await tsImport('./lookFiles.ts', ${JSON.stringify(import.meta.url)})
    console.log(JSON.stringify(Object.values(LOOK_FILES)))`
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', script], { encoding: 'utf8' })
  expect((JSON.parse(output) as string[]).map((file) => existsSync(file))).toEqual([true, true])
})
