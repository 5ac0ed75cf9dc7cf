// The names of the kinds of part that a course plan can have.
import type { PlanPart } from '../../../runs/plans/plan.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'

export const PART_KIND_NAMES: Readonly<Record<PlanPart['kind'], LocalizedText>> = {
  story: { en: 'Story', fr: 'Histoire' },
  task: { en: 'Task', fr: 'Tâche' },
  checkedTask: { en: 'Task', fr: 'Tâche' },
  challenge: { en: 'Challenge', fr: 'Défi' },
  practice: { en: 'Exam practice', fr: 'Entraînement à l’examen' },
  exercise: { en: 'Programming exercise', fr: 'Exercice de programmation' },
  lesson: { en: 'Lesson', fr: 'Leçon' },
  slide: { en: 'Slide', fr: 'Diapositive' },
  run: { en: 'Saved run', fr: 'Exécution enregistrée' },
}
