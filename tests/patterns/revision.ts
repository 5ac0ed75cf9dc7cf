// Checks what a student revises from: a lesson's early figure, its pseudocode, and its questions, whose answers must
// agree with the runs that they link to.
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import type { AnswerChecks } from '../../src/pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../src/pattern-api/walkthrough.ts'
import { resolveLessonTarget } from '../../src/runs/links/lessonLink.ts'
import { readLink } from '../../src/runs/links/link.ts'
import { instantAt } from '../../src/runs/walkthroughs/evaluateStep.ts'
import { simulateAndRecord } from '../../src/runs/walkthroughs/rehearsal.ts'
import type { Language } from '../../src/text/localizedText.ts'

const QUESTIONS_HEADING = { en: 'Check yourself', fr: 'Testez-vous' }
const QUESTION_COUNT = 3
/** Five lines of the column, which leave the first figure on the first screen. */
const MAX_OPENING_CHARACTERS = 360
/** A longer line would make its box scroll on a laptop. */
const PSEUDOCODE = { lines: 30, columns: 66 }

const plainText = (markdown: string): string => markdown.replace(/^#.*|\]\([^)]*\)|[[*`]/gm, '').trim()

function readAnswers(markdown: string, language: Language): string[] {
  const section = markdown.split(/^## /m).find((text) => text.startsWith(`${QUESTIONS_HEADING[language]}\n`)) ?? ''
  const [, ...questions] = section.split(/^\d\. /m)
  return questions.map((question) => question.match(/(?<=^ {3}> ).*/gm)?.join(' ') ?? '')
}

export function findOutlineProblems(markdown: string, language: Language): string[] {
  const problems: string[] = []
  const opening = plainText(markdown.slice(0, markdown.indexOf('\n![')))
  if (opening.length > MAX_OPENING_CHARACTERS)
    problems.push(`${opening.length} characters come before the first figure. The limit is ${MAX_OPENING_CHARACTERS}.`)
  for (const [code] of markdown.matchAll(/(?<=^```pseudocode\n).*?(?=\n```)/gms)) {
    const lines = code.split('\n')
    if (lines.length > PSEUDOCODE.lines || lines.some((line) => line.length > PSEUDOCODE.columns))
      problems.push(`Pseudocode has at most ${PSEUDOCODE.lines} lines of ${PSEUDOCODE.columns} characters.`)
  }
  const answers = readAnswers(markdown, language)
  if (answers.length !== QUESTION_COUNT || answers.includes(''))
    problems.push(
      `“${QUESTIONS_HEADING[language]}” needs ${QUESTION_COUNT} numbered questions, each with a quoted answer.`,
    )
  return problems.map((problem) => `lesson.${language}.md: ${problem}`)
}

export async function findAnswerProblems(pattern: Pattern, english: string, checks: AnswerChecks): Promise<string[]> {
  const problems: string[] = []
  for (const [index, answer] of readAnswers(english, 'en').entries()) {
    const report = (problem: string) => problems.push(`Answer ${index + 1}: ${problem}`)
    const ends = await playLinkedRuns(pattern, answer)
    const ownChecks = checks[index] ?? []
    if (ends.length > 0 && ownChecks.length === 0) report('Check its run in content/lessonChecks.ts.')
    for (const { says, holds } of ownChecks) {
      if (!plainText(answer).includes(says)) report(`It does not say “${says}”.`)
      if (ends.length === 0 || !holds(...ends))
        report(`No run shows “${says}”. Metrics: ${JSON.stringify(ends.map(({ metrics }) => metrics))}`)
    }
  }
  return problems
}

async function playLinkedRuns(pattern: Pattern, answer: string): Promise<RunInstant[]> {
  const ends: RunInstant[] = []
  for (const [href] of answer.matchAll(/(?<=\]\()[^)]+/g)) {
    const target = resolveLessonTarget(href, pattern.card.id)
    if (target?.kind !== 'run') continue
    const link = await readLink(target.href, async () => pattern)
    if (!link.ok) throw new Error(`${href}: ${link.why.en}`)
    ends.push(instantAt(simulateAndRecord(link.run, pattern), link.run.until))
  }
  return ends
}
