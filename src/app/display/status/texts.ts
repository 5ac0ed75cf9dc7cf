// The words around a status. Its own sentence comes from its pattern.
import type { Level } from '../../../pattern-api/status.ts'

/** A fault is told in a sentence, but an action has only a label. */
export const withoutFullStop = (line: string) => line.replace(/\.$/, '')

const en = {
  title: 'Status',
  invitation: 'Choose a node or a link to break it.',
  faultsInAll: (count: number) => `(${count}\u00a0faults in all)`,
  scriptStopped: 'The story’s script has stopped.',
  nextInStory: (lines: string) => `Next in the story: ${lines}`,
  events: 'What happened',
  storyLine: (line: string) => `${withoutFullStop(line)} (part of the story).`,
  storyLineCount: (count: number) => `${count}\u00a0more events (part of the story).`,
  /** Says which of two runs the status is about. */
  about: (run: string) => `Status of “${run}”`,
  /** `run` is empty unless two runs are compared. */
  without: (change: string, run: string) => (run ? `“${run}” without ${change}` : `Without ${change}`),
  ifStoryStops: (without: string) => `${without}, if the story stops there too`,
  sameStatus: 'The status is the same.',
  assumptionsOf: (claim: string) => `Assumptions of “${claim}”`,
  more: 'More',
  less: 'Less',
  showCounterexample: 'Show a run that violates it',
  foundRun: (claim: string) => `The search found this run, which violates “${claim}”.`,
  /** `summary` counts the violated claims, and `title` and `time` are those of the first. */
  violation(summary: string, count: number, title: string, time?: string) {
    const when = time ? ` at ${time}` : ''
    return count > 1 ? `${summary}, starting with “${title}”${when}` : `${summary}${when}: “${title}”`
  },
  workingAgain: 'Working again',
  announce: (status: string) => `Status: ${status}`,
  unfold: 'Status and next step',
  endings: {
    working: 'The run ends with the system working.',
    degraded: 'The run ends with the system degraded.',
    stopped: 'The run ends with the system stopped.',
  } satisfies Record<Level, string>,
  hasEnded: 'The run is over.',
  noViolation: 'No claim was violated.',
  stepFailed: 'The next step could not be tested.',
  repairEverything: 'Repair everything',
  startAgain: 'Start again',
  showHarm: 'Show what breaks in another run',
  returnToRun: 'Return to my run',
}

const fr: typeof en = {
  title: 'État du système',
  invitation: 'Choisissez un nœud ou un lien à mettre en panne.',
  faultsInAll: (count) => `(${count}\u00a0pannes en tout)`,
  scriptStopped: 'Le scénario de l’histoire est interrompu.',
  nextInStory: (lines) => `Suite de l’histoire\u202f: ${lines}`,
  events: 'Ce qui s’est passé',
  storyLine: (line) => `${withoutFullStop(line)} (prévu par l’histoire).`,
  storyLineCount: (count) => `${count}\u00a0autres événements (prévus par l’histoire).`,
  about: (run) => `État de «\u202f${run}\u202f»`,
  without: (change, run) => (run ? `«\u202f${run}\u202f» sans ${change}` : `Sans ${change}`),
  ifStoryStops: (without) => `${without}, si l’histoire s’arrête là aussi`,
  sameStatus: 'L’état du système est le même.',
  assumptionsOf: (claim) => `Hypothèses de «\u202f${claim}\u202f»`,
  more: 'Lire la suite',
  less: 'Replier',
  showCounterexample: 'Voir une exécution qui la viole',
  foundRun: (claim) => `La recherche a trouvé cette exécution, qui viole «\u202f${claim}\u202f».`,
  violation(summary, count, title, time) {
    const when = time ? ` à ${time}` : ''
    const claim = `«\u202f${title}\u202f»`
    return count > 1 ? `${summary}, à commencer par ${claim}${when}` : `${summary}${when}\u202f: ${claim}`
  },
  workingAgain: 'De nouveau en service',
  announce: (status) => `État du système\u202f: ${status}`,
  unfold: 'État et étape suivante',
  endings: {
    working: 'À la fin de l’exécution, le système est en service.',
    degraded: 'À la fin de l’exécution, le système est dégradé.',
    stopped: 'À la fin de l’exécution, le système est à l’arrêt.',
  },
  hasEnded: 'L’exécution est terminée.',
  noViolation: 'Aucune propriété n’a été violée.',
  stepFailed: 'L’étape suivante n’a pas pu être testée.',
  repairEverything: 'Tout réparer',
  startAgain: 'Recommencer',
  showHarm: 'Voir ce qui casse dans une autre exécution',
  returnToRun: 'Revenir à mon exécution',
}

export const statusTexts = { en, fr }
