// Draws questions on the page. A run takes only a few milliseconds, so the search pauses between runs instead of using a worker.
import { findQuestion, type Practice } from '../../../practice/findQuestion.ts'
import type { Question } from '../../../practice/question.ts'

/** Unlike a timer, a message is not slowed down in a hidden tab. */
function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  return new Promise((resolve) => {
    port1.onmessage = () => resolve()
    port2.postMessage(null)
  })
}

export function drawQuestion(practice: Practice, caseId: string, avoid: readonly Question[]): Promise<Question> {
  return findQuestion(practice, caseId, Math.floor(Math.random() * 0x1_0000_0000), { avoid, pause: nextTask })
}
