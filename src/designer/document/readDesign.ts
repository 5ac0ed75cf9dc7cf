// Turns an untrusted JSON value into a valid design, which may be unfinished. Only the first problem is reported.
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { behaviourProblems } from './checkBehaviour.ts'
import { wiringProblems } from './checkWiring.ts'
import { completeDesign } from './completeDesign.ts'
import { parseDesign } from './parseDesign.ts'
import { describeProblem, type Problem, printPath } from './problem.ts'
import { tidyDocument } from './tidyDocument.ts'

/** `where` is the place of the mistake, such as `components[1].workers`. It is empty for the document as a whole. */
export type DesignReadResult = { readonly design: Design } | { readonly why: LocalizedText; readonly where: string }

export function readDesign(document: unknown): DesignReadResult {
  const result = designOrProblem(tidyDocument(document))
  return 'why' in result ? { why: describeProblem(result, document), where: printPath(result.path) } : result
}

/** Like `readDesign`, but takes the document literally, and leaves the place of a mistake out of its message. */
export function designOrProblem(document: unknown): { readonly design: Design } | Problem {
  const parsed = parseDesign(document)
  if ('why' in parsed) return parsed
  const [wiringProblem] = wiringProblems(parsed)
  if (wiringProblem) return wiringProblem
  const design = completeDesign(parsed)
  const [problem] = behaviourProblems(design, parsed)
  return problem ?? { design }
}

/** Reads a document that should be valid, such as the design of a run. Throws if it is not. */
export function requireDesign(document: unknown): Design {
  const result = readDesign(document)
  if ('why' in result) throw new Error(result.why.en)
  return result.design
}
