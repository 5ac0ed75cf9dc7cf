// Checks what a student revises from: a lesson's early figure, its pseudocode, its advice on when to use the pattern,
// and its questions, whose answers must agree with the runs that they link to.
import type { AnswerChecks, LinkChecks } from '../../src/pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../src/pattern-api/walkthrough.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { resolveLessonTarget } from '../../src/runs/links/lessonLink.ts'
import { readLink } from '../../src/runs/links/link.ts'
import { instantAt } from '../../src/runs/walkthroughs/evaluateStep.ts'
import { simulateAndRecord } from '../../src/runs/walkthroughs/rehearsal.ts'
import type { Language } from '../../src/text/localizedText.ts'

const QUESTIONS_HEADING = { en: 'Check yourself', fr: 'Faites le point' }
const QUESTION_COUNT = 3
const EXAM_QUESTION = { en: '*Exam question.*', fr: '*Question d’examen.*' }
/** Five lines of the column, which leave the first figure on the first screen. */
const MAX_OPENING_CHARACTERS = 360
/** A longer line would make its box scroll on a laptop. */
const PSEUDOCODE = { lines: 30, columns: 66 }
/** `meet` replaces `use` in a lesson on a theorem or a building block, whose items have labels of their own. */
const ADVICE = {
  en: {
    use: 'When to use it',
    meet: 'Where you meet it',
    next: 'In short',
    labels: ['Use it when', 'Avoid it when', 'It costs', 'Instead, consider'],
  },
  fr: {
    use: 'Quand l’utiliser',
    meet: 'Où cela intervient',
    next: 'En bref',
    labels: ['À utiliser quand', 'À éviter quand', 'Le prix à payer\u202f:', 'Sinon, envisagez'],
  },
}
const MAX_ADVICE_ITEM_CHARACTERS = 320
const MAX_SIMPLIFICATION_WORDS = { en: 200, fr: 220 }

const plainText = (markdown: string): string => markdown.replace(/^#.*|\]\([^)]*\)|[[*`]/gm, '').trim()

function readAnswers(markdown: string, language: Language): string[] {
  const section = markdown.split(/^## /m).find((text) => text.startsWith(`${QUESTIONS_HEADING[language]}\n`)) ?? ''
  const [, ...questions] = section.split(/^\d\. /m)
  return questions.map((question) => question.match(/(?<=^ {3}> ).*/gm)?.join(' ') ?? '')
}

/** Returns the answers to the exam questions that end some of the sections after “Check yourself”. */
const readExamAnswers = (markdown: string): string[] => markdown.match(/(?<=^> ).*/gm) ?? []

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
  const simplifications = plainText(/^## [^\n]*simulation simplifie.*?(?=^## |$(?!\n))/ms.exec(markdown)?.[0] ?? '')
  const words = simplifications.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length
  if (words > MAX_SIMPLIFICATION_WORDS[language])
    problems.push(
      `The simplifications take ${words} words. Move the lesser ones to \`Simplified:\` comments in the code.`,
    )
  const answers = readAnswers(markdown, language)
  if (answers.length !== QUESTION_COUNT || answers.includes(''))
    problems.push(
      `“${QUESTIONS_HEADING[language]}” needs ${QUESTION_COUNT} numbered questions, each with a quoted answer.`,
    )
  const examAnswers = markdown
    .split(EXAM_QUESTION[language])
    .slice(1)
    .filter((text) => /^.*\n\n> .*\n\n## /.test(text))
  if (examAnswers.length !== readExamAnswers(markdown).length)
    problems.push(`A quoted answer ends its section, after a paragraph that starts with ${EXAM_QUESTION[language]}`)
  return problems.map((problem) => `lesson.${language}.md: ${problem}`)
}

export function findAdviceProblems(markdown: string, language: Language): string[] {
  const { use, meet, next, labels } = ADVICE[language]
  const sections = markdown.split(/^## /m).map((section) => section.trim().split(/\n+/))
  const [heading, ...items] = sections[sections.findIndex(([title]) => title === next) - 1] ?? []
  if (heading !== use && heading !== meet) return [`“${use}” or “${meet}” must come just before “${next}”.`]

  const problems: string[] = []
  const starts = items.map((item) => /^- \*\*(.+?)\*\* \S/.exec(item)?.[1])
  if (heading === use && starts.join() !== labels.join())
    problems.push(`“${use}” is a list of four items, which start in bold with: ${labels.join(' / ')}`)
  if (heading === meet && (items.length < 3 || items.length > 4 || starts.includes(undefined)))
    problems.push(`“${meet}” is a list of three or four items, which start in bold.`)
  if (heading === use && !items.at(-1)?.includes('](#/'))
    problems.push(`The last item of “${use}” must link to the lesson of an alternative.`)
  if (items.some((item) => plainText(item).length > MAX_ADVICE_ITEM_CHARACTERS))
    problems.push(`An item of “${heading}” has at most ${MAX_ADVICE_ITEM_CHARACTERS} characters.`)
  return problems
}

export async function findAnswerProblems(lessonId: string, english: string, checks: AnswerChecks): Promise<string[]> {
  const problems: string[] = []
  for (const [index, answer] of [...readAnswers(english, 'en'), ...readExamAnswers(english)].entries()) {
    const report = (problem: string) => problems.push(`Answer ${index + 1}: ${problem}`)
    const ends = await playLinkedRuns(lessonId, answer)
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

export async function findLinkProblems(lessonId: string, english: string, checks: LinkChecks): Promise<string[]> {
  const problems: string[] = []
  const links = english.match(/\[[^[\]]+\]\([^)]+\)/g) ?? []
  for (const [says, holds] of Object.entries(checks)) {
    const [end] = await playLinkedRuns(lessonId, links.find((link) => link.startsWith(`[${says}]`)) ?? '')
    if (!end) problems.push(`No link to a run says “${says}”.`)
    else if (!holds(end)) problems.push(`No run shows “${says}”. Metrics: ${JSON.stringify(end.metrics)}`)
  }
  return problems
}

/** Returns the end of each run that a passage of a lesson links to, or the instant that the link gives with `at`. */
export async function playLinkedRuns(lessonId: string, passage: string): Promise<RunInstant[]> {
  const ends: RunInstant[] = []
  for (const [href] of passage.matchAll(/(?<=\]\()[^)]+/g)) {
    const target = resolveLessonTarget(href, lessonId)
    if (target?.kind !== 'run') continue
    const link = await readLink(target.href)
    if (!link.ok) throw new Error(`${href}: ${link.why.en}`)
    const pattern = await loadPattern(link.run.pattern)
    if (pattern) ends.push(instantAt(simulateAndRecord(link.run, pattern), link.atUs ?? link.run.until))
  }
  return ends
}
