// Explains why a run with a learner's program stopped early. Whatever the reason, it counts as a failure of the program.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { ProgramProblem } from '../../sim/programError.ts'
import type { Run } from '../../sim/run.ts'
import type { LimitReached } from '../../sim/trace.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { type NamedNodes, nodeNamer } from '../../text/nodeNames.ts'

/** The error that stopped the program, in the words that its author reads. */
export function problemOf(
  { problem }: LimitReached,
  { program = '' }: Pick<Run, 'program'>,
  pattern: Pattern,
): ProgramProblem | undefined {
  return problem && (pattern.explainProblem?.(problem, program) ?? problem)
}

/** An error in the program is preceded by its line, node and time: "Line 3, on node “Limiter” at 0.12 s. …". */
export function describeStop(
  stop: LimitReached,
  run: Pick<Run, 'program'>,
  pattern: Pattern,
  topology: NamedNodes,
): LocalizedText {
  const { limit, node = '', detail = '', t } = stop
  const problem = problemOf(stop, run, pattern)
  if (!problem) return limit === 'machine' ? otherNodeFailed(detail) : MESSAGE_STORM
  const { line, text } = problem
  const time = formatClockSeconds(t)
  const en = nodeNamer(topology, 'en')(node)
  const fr = nodeNamer(topology, 'fr')(node)
  return {
    en: `${line ? `Line ${line}, on` : 'On'} node “${en}” at ${time.en}. ${text.en}`,
    fr: `${line ? `Ligne ${line}, sur` : 'Sur'} le nœud « ${fr} » à ${time.fr}. ${text.fr}`,
  }
}

const MESSAGE_STORM: LocalizedText = {
  en: 'The run was stopped by a message storm. Look for messages that trigger each other, or a timer whose delay is too short.',
  fr: 'L’exécution a été interrompue par une tempête de messages. Cherchez des messages qui se déclenchent mutuellement, ou un temporisateur trop court.',
}

function otherNodeFailed(detail: string): LocalizedText {
  return {
    en: `Another node could not handle a message from your program (${detail}). Check the fields that you send.`,
    fr: `Un autre nœud n’a pas pu traiter un message de votre programme (${detail}). Vérifiez les champs que vous envoyez.`,
  }
}
