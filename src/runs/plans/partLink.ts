// Writes the link that opens one part of a course plan.
import type { Run } from '../../sim/run.ts'
import type { Language } from '../../text/localizedText.ts'
import { exerciseLink } from '../links/exerciseLink.ts'
import { END_MARKER } from '../links/findLinks.ts'
import { lessonLink, practiceLink, readLessonLink } from '../links/lessonLink.ts'
import { writeWalkthroughLink } from '../links/walkthroughLink.ts'
import { NOTE_TEXT_MAX } from '../reading/notes.ts'
import type { LessonPart, LinkedPart, Plan, TaskPart } from './plan.ts'

/**
 * Returns the link's fragment. A story's link includes the plan's id. A task's link opens a situation with the
 * instructions as a note, so a teacher can reword the note and hand the link out as homework.
 */
export function partLink(part: LinkedPart, lang: Language, plan?: Pick<Plan, 'id'>): string {
  switch (part.kind) {
    case 'story':
      return writeWalkthroughLink(part.pattern, {
        id: part.id,
        stepId: part.step ?? null,
        ...(plan && { plan: plan.id }),
      })
    case 'task': {
      const note = `${taskQuestion(part, lang)}\n${part.instructions[lang]}`
      return `#/${part.pattern}?${new URLSearchParams({ situation: part.id, note })}&${END_MARKER}`
    }
    case 'checkedTask':
    case 'challenge':
      return `#/${part.pattern}?challenge=${part.id}`
    case 'practice':
      return practiceLink(part.pattern, part.id)
    case 'exercise':
      return exerciseLink(part)
    case 'lesson':
      return lessonLink(part.id, part.section)
    case 'run':
      return part.link
  }
}

/** Returns the id of the lesson that a part opens. Its section may have moved to a lesson of its own. */
export function lessonIdOf({ id, section }: LessonPart): string {
  return readLessonLink(lessonLink(id, section))?.id ?? id
}

/** Returns the first line of a task's note: its title, shortened if the note would otherwise be too long. */
export function taskQuestion({ title, instructions }: TaskPart, lang: Language): string {
  const room = NOTE_TEXT_MAX - instructions[lang].length - 1
  return title[lang].length <= room ? title[lang] : `${title[lang].slice(0, room - 1)}…`
}

/** Reads a task back from the note that `partLink` wrote. Both texts are empty if the run has no such note. */
export function taskOf({ notes = [] }: Pick<Run, 'notes'>): {
  readonly question: string
  readonly instructions: string
} {
  const [question = '', ...lines] = notes.find(({ at }) => at === undefined)?.text.split('\n') ?? []
  return { question, instructions: lines.join('\n') }
}
