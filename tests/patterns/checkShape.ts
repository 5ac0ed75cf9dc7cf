// The first stage of `npm test -- pattern ID`: checks the pattern's files and definition, and prints what to fix.
import { findImportProblems, readModules } from '../../build/layers/checkImports.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { findMissingFiles, findMissingRegistrations } from './shape/folder.ts'
import { findLayoutProblems } from './shape/layout.ts'

const [id = ''] = process.argv.slice(2)

// The pattern cannot be loaded until its files and its registry entry exist.
const problems = [...findMissingFiles(id), ...findMissingRegistrations(id), ...findLayoutProblems(id)]
for (const [file, source] of readModules(`patterns/${id}`)) problems.push(...findImportProblems(file, source))
if (problems.length === 0) problems.push(...(await loadAndCheck()))
for (const problem of problems) console.error(problem)
if (problems.length === 0) console.log('The pattern passes the shape checks.')
process.exitCode = problems.length > 0 ? 1 : 0

async function loadAndCheck(): Promise<string[]> {
  try {
    const { default: pattern } = (await import(`../../src/patterns/${id}/pattern.ts`)) as { default: Pattern }
    const { findShapeProblems } = await import('./shape/shape.ts')
    return findShapeProblems(pattern, id)
  } catch (error) {
    return [`src/patterns/${id}/pattern.ts cannot be loaded: ${error instanceof Error ? error.stack : error}`]
  }
}
