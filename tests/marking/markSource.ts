// Marks a class in the test's own process.
import { createGraderPool } from '../../src/cli/threads/graders.ts'
import type { LinkResult } from '../../src/marking/linkResult.ts'
import { type Marks, markClass } from '../../src/marking/marks.ts'
import type { FileChoice } from '../../src/marking/reading/classFile.ts'
import { type ClassSource, readClass } from '../../src/marking/reading/classSource.ts'
import type { Submission } from '../../src/marking/reading/submission.ts'
import type { Student } from '../../src/marking/student.ts'
import { type LinkJob, verifyLink } from '../../src/marking/verifyLink.ts'
import type { Grade } from '../../src/runs/grading/gradeResult.ts'

// The classes share a few answers, and each is judged only once.
const knownGrades = new Map<string, Grade>()
const knownResults = new Map<string, Promise<LinkResult>>()

function verifyOnce(job: LinkJob): Promise<LinkResult> {
  const key = JSON.stringify(job)
  const result = knownResults.get(key) ?? verifyLink(job)
  knownResults.set(key, result)
  return result
}

export function markSubmissions(
  submissions: readonly Submission[],
  assigned: readonly string[] | null,
): Promise<Marks> {
  return markClass(submissions, {
    assigned,
    knownGrades,
    startWorkers: () => ({ run: verifyOnce, close: () => {} }),
    startGraders: () => createGraderPool(),
  })
}

export async function markSource(
  source: ClassSource,
  choice: FileChoice,
  assigned: readonly string[] | null,
): Promise<readonly Student[]> {
  const { submissions } = await readClass(source, choice, assigned)
  return (await markSubmissions(submissions, assigned)).students
}
