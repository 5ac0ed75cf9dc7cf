import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findBareTexts } from './bareText.ts'

const ROOT = join(import.meta.dirname, '../..')

test('a text that can change is the only child of its element', { tags: 'long' }, () => {
  const found = findBareTexts(ROOT, 'tsconfig.page.json', /\/src\/(app|view)\/.*(?<!\.test)\.tsx$/)
  expect(found, 'Wrap each in a <span>, or join it with its neighbours into one text.').toEqual([])
})

const SAMPLE = `export function Sample({ name, count }: { name: string; count: number }) {
  if (count < 0) return name
  return (
    <div>
      <p>{name}</p>
      <p>{name && <b />} <span>{count}</span></p>
      <p><b /> {count}</p>
      <p>{count > 1 && 'many'}<b /></p>
      <p>{name.split(' ')}</p>
    </div>
  )
}
`

test('the check finds texts that are returned, beside others, conditional or in a list', { tags: 'long' }, () => {
  const folder = join(ROOT, '.cache/bareText')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'Sample.tsx'), SAMPLE)
  const config = { compilerOptions: { strict: true, jsx: 'react-jsx' }, files: ['Sample.tsx'] }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config))
  expect(findBareTexts(folder, 'tsconfig.json', /Sample/)).toEqual([
    'Sample.tsx:2 return name',
    'Sample.tsx:7 {count}',
    "Sample.tsx:8 {count > 1 && 'many'}",
    "Sample.tsx:9 {name.split(' ')}",
  ])
})
