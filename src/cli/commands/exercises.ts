// The `exercises` command: lists the exercises, or prints the template of one, with its task as a comment.
import { listChecks } from '../../exercises/checks.ts'
import { describeContract } from '../../exercises/describeContract.ts'
import type { ExerciseCard, LoadedExercise } from '../../exercises/exercise.ts'
import { exerciseCards, loadExercise, unknownExercise } from '../../exercises/registry.ts'
import { DIFFICULTY_TITLES } from '../../exercises/texts.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { COMMAND_PREFIX } from '../commandPrefix.ts'
import { formatTable } from '../formatTable.ts'
import { type Io, UsageError } from '../io.ts'
import { parseOptions } from '../options.ts'

const ONE_EXERCISE: LocalizedText = {
  en: 'Give at most one exercise, as in “exercises token-bucket”.',
  fr: 'Indiquez au plus un exercice, par exemple « exercises token-bucket ».',
}

const TO_GRADE: LocalizedText = { en: 'To check your answer, run:', fr: 'Pour vérifier votre réponse, lancez :' }

function continuesFrom(id: string): LocalizedText {
  return {
    en: `This exercise continues “${id}”. Start from a copy of your answer to it, or from the code below.`,
    fr: `Cet exercice fait suite à « ${id} ». Partez d’une copie de votre réponse, ou du code ci-dessous.`,
  }
}

const COMMENT_WIDTH = 110

export async function exercises(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, { json: 'flag' })
  const [id, ...extra] = options.positionals
  const printJson = (value: unknown) => io.out(`${JSON.stringify(value, null, 2)}\n`)
  if (extra.length > 0) throw new UsageError(ONE_EXERCISE)
  if (id === undefined) {
    if (options.flag('json')) printJson(exerciseCards.map(cardToJson))
    else io.out(formatList(io.language))
    return 0
  }
  const exercise = await loadExercise(id)
  if (!exercise) throw new UsageError(unknownExercise(id))
  const { task, hints, template, continues } = exercise
  const requirements = exercise.requirements.map(({ id, points, text }) => ({ ...text, id, points }))
  const checks = listChecks(exercise).map((check) => ({ id: check.id, title: check.title }))
  if (options.flag('json'))
    printJson({ ...cardToJson(exercise), task, requirements, hints, template, checks, continues })
  else io.out(formatTemplate(exercise, io.language))
  return 0
}

function cardToJson({ id, pattern, title, difficulty }: ExerciseCard) {
  return { id, pattern, title, difficulty, link: `#/${pattern}?exercise=${id}` }
}

function formatList(language: Language): string {
  const rows = exerciseCards.map(({ id, title, difficulty }) => [
    id,
    DIFFICULTY_TITLES[difficulty][language],
    title[language],
  ])
  return `${formatTable(rows).join('\n')}\n`
}

/** The comment has everything that the page shows beside the editor, except the hints. */
function formatTemplate(exercise: LoadedExercise, language: Language): string {
  const { id, title, task, requirements, template, contract, continues } = exercise
  const paragraphs = continues === undefined ? task : [continuesFrom(continues), ...task]
  const reference = describeContract(contract).flatMap((section) => [
    '',
    section.title[language],
    ...section.entries.flatMap(({ signature, help, details = [] }) => [
      `  ${signature}`,
      ...wrap(help[language], '      '),
      ...details.flatMap((detail) => wrap(`${detail.signature} – ${detail.help[language]}`, '      ', '        ')),
    ]),
  ])
  const comment = [
    title[language],
    ...paragraphs.flatMap((paragraph) => ['', ...wrap(paragraph[language])]),
    '',
    ...requirements.flatMap(({ text, points }) => wrap(`${text[language]} (${points} points)`, '- ', '  ')),
    '',
    `${TO_GRADE[language]} ${COMMAND_PREFIX} grade ${id} answer.js`,
  ]
  const toComment = (lines: readonly string[]) => lines.map((line) => `${`// ${line}`.trimEnd()}\n`).join('')
  return `${toComment(comment)}\n${template[language]}\n${toComment(reference.slice(1))}`
}

function wrap(text: string, firstPrefix = '', prefix = firstPrefix): string[] {
  const lines = text.match(new RegExp(`\\S.{0,${COMMENT_WIDTH - prefix.length}}(?= |$)|[^ ]+`, 'g')) ?? []
  return lines.map((line, index) => (index === 0 ? firstPrefix : prefix) + line)
}
