// The status: whether the latest job can finish, and what it is waiting for.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { formatMs, type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { describeMissing, describeOut, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { combineFolds } from '../../../pattern-parts/status/statusFolds.ts'
import { describeStrain, findStrain, STRAINS, type Strain } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import { findWrongWord, isFinished, type Progress, progressFold } from '../claims/progress.ts'
import type { MapReduceSettings } from '../parameters.ts'
import { isLost, keptAttempt, mapsOf, REDUCES } from '../protocol/attempts.ts'
import { isMap, type MapReduceTrace, WORKERS } from '../protocol/trace.ts'
import { workerFields } from '../protocol/worker.ts'

type Now = Present<Progress, MapReduceTrace>

const NOUN = { en: 'workers', fr: 'workers' }

interface Folded {
  readonly progress: Progress
  /** When a link was last broken, in µs. */
  readonly brokenAt: number
}

const brokenAtFold: TraceFold<number, MapReduceTrace> = {
  start: 0,
  next: (t, event) => (event.type === 'intervention' && /^(cut|partition|drop 100%) /.test(event.text) ? event.t : t),
}

export function statusRules(settings: MapReduceSettings): StatusRules<Folded, MapReduceTrace> {
  return {
    fold: combineFolds<Folded, MapReduceTrace>({ progress: progressFold, brokenAt: brokenAtFold }),
    examines: [...STRAINS, 'skew'],
    absorbs: absorbing({
      duplicate: {
        en: 'only the first copy of each line or completion counts',
        fr: 'seule la première copie d’une ligne ou d’un compte rendu est retenue',
      },
      drift: {
        en: 'it only paces heartbeats and timeouts, and the output is unaffected',
        fr: 'elle ne règle que les heartbeats et les timeouts, sans effet sur la sortie',
      },
    }),
    findLoss: (present) => findLoss({ ...present, folded: present.folded.progress }),
    status(present) {
      const { progress, brokenAt } = present.folded
      const now = { ...present, folded: progress }
      return findStop(now) ?? findEnd(now) ?? findMissingOutput(now, settings) ?? describeJob(now, settings, brokenAt)
    },
  }
}

const usableWorkers = ({ canTalk }: Now) => WORKERS.filter((id) => canTalk(id, 'coordinator') && canTalk(id, 'store'))

function findMissingWorkers(present: Now): LocalizedText | undefined {
  const missing = WORKERS.filter((id) => !present.canTalk(id, 'coordinator'))
  return missing.length > 0 ? describeMissing(present, missing, WORKERS.length, NOUN) : undefined
}

function findLoss({ nodes, folded }: Now): LocalizedText | undefined {
  if (folded.end?.isAborted && nodes.coordinator?.status !== 'crashed')
    return {
      en: '@coordinator has restarted without the job, which has to be submitted again',
      fr: '@coordinator a redémarré sans le job, qu’il faut donc soumettre à nouveau',
    }
  if (!isFinished(folded) || !findWrongWord(folded)) return undefined
  return {
    en: 'the output is wrong: a word does not have exactly one correct line',
    fr: 'la sortie est fausse\u00a0: un mot n’a pas exactement une ligne correcte',
  }
}

function findStop(present: Now): Ruling | undefined {
  const { nodes, folded, flights, isRunning } = present
  if (nodes.coordinator?.status === 'crashed' && folded.end?.isAborted)
    return say(
      'stopped',
      '@coordinator is down, and the job is lost, since it was only in its memory.',
      '@coordinator est en panne, et le job est perdu, car il n’existait que dans sa mémoire.',
    )
  if (usableWorkers(present).length > 0) return undefined
  const out = ['coordinator', 'store'].filter((id) => !isRunning(id)).map((id) => describeOut(present, id))
  if (!WORKERS.some(isRunning)) out.push(describeMissing(present, WORKERS, WORKERS.length, NOUN))
  const split = {
    en: 'no worker can reach both @coordinator and @store',
    fr: 'aucun worker ne peut joindre à la fois @coordinator et @store',
  }
  const { en, fr } = out.length > 0 ? joinPhrases(out.slice(0, 2)) : split
  if (folded.end)
    return say(
      'stopped',
      `${en}, so a new job could not finish.`,
      `${fr}, donc un nouveau job ne pourrait pas aboutir.`,
    )
  const isClosing = [...flights.values()].some(({ message }) => ['close', 'closed', 'completed'].includes(message.type))
  if (isClosing && isRunning('coordinator') && folded.attempts.some(({ task }) => !isMap(task)))
    return say(
      null,
      `${en}, so no further output can be committed.`,
      `${fr}, donc plus aucune sortie ne peut être validée.`,
    )
  return withCount(present, 'stopped', `${en}, so the job cannot finish.`, `${fr}, donc le job ne peut pas aboutir.`)
}

function withCount({ folded: { job, attempts } }: Now, level: Outlook, en: string, fr: string): Ruling {
  const tasks = [...mapsOf(job), ...REDUCES]
  const [done, lost] = [tasks.filter((task) => keptAttempt(attempts, task)).length, attempts.filter(isLost).length]
  const counts = joinClauses([
    done > 0 &&
      counted(
        done,
        [`# of ${tasks.length} tasks is done`, `# of ${tasks.length} tasks are done`],
        [`# tâche sur ${tasks.length} est terminée`, `# tâches sur ${tasks.length} sont terminées`],
      ),
    lost > 0 &&
      counted(lost, ['# attempt failed', '# attempts failed'], ['# tentative a échoué', '# tentatives ont échoué']),
  ])
  return { ...say(level, en, fr), ...(done + lost > 0 && { mechanism: toSentence(counts) }) }
}

function findEnd(present: Now): Ruling | undefined {
  const { folded } = present
  if (!folded.end) return undefined
  if (!isFinished(folded)) return say('working', 'No task is running.', 'Aucune tâche n’est en cours.')
  const finished = {
    en: 'the job has finished, and its output is in @store',
    fr: 'le job est terminé, et sa sortie est dans @store',
  }
  const fault = findMissingWorkers(present) ?? findBadLink(present)
  if (fault) return tolerating(fault, finished)
  const strain = findStrain(present, Object.keys(present.nodes))
  if (strain) return tolerating(strain.clause, { en: 'the job has finished', fr: 'le job est terminé' })
  return say('working', `${finished.en}.`, `${finished.fr}.`)
}

/** Without reruns, a reduce task that lacks a bin can get it only from the worker that mapped it. */
function findMissingOutput(present: Now, { rerunLostMaps }: MapReduceSettings): Ruling | undefined {
  if (rerunLostMaps) return undefined
  const {
    folded: { attempts },
    nodes,
    canTalk,
    flights,
  } = present
  const usable = usableWorkers(present)
  const reducers = usable.map((id) => workerFields.of(nodes[id]))
  const gone = attempts.find(
    ({ status, task, worker, wipedAt }) =>
      status === 'kept' &&
      isMap(task) &&
      (wipedAt !== undefined || !usable.some((id) => canTalk(id, worker))) &&
      REDUCES.some(
        (reduce) =>
          !keptAttempt(attempts, reduce) && !reducers.some((one) => one.task === reduce && one.fetched?.includes(task)),
      ),
  )
  if (!gone) return undefined
  const isOnItsWay = [...flights.values()].some(({ message }) => ['bin', 'completed'].includes(message.type))
  return say(
    isOnItsWay ? null : 'stopped',
    `The reducers cannot fetch the output of ${gone.task} from @${gone.worker}, and lost map tasks are not rerun.`,
    `Les reducers ne peuvent plus obtenir la sortie de ${gone.task} auprès de @${gone.worker}, et les tâches map perdues ne sont pas relancées.`,
  )
}

/** A worker whose heartbeats arrive keeps getting tasks, even if it cannot complete them. */
function findBadLink(present: Now): LocalizedText | undefined {
  const heard = WORKERS.filter((id) => present.canSend(id, 'coordinator'))
  const obstacles = heard.flatMap((id) => [
    findNoReply(present, 'coordinator', id),
    ...['store', ...heard].map((to) => findNoReply(present, id, to)),
  ])
  return obstacles.find(Boolean)
}

/** The job may get around the link, or retry over it for ever, so the sentence predicts no end. */
function describeBadLink(present: Now, link: LocalizedText, brokenAt: number): Ruling {
  const { attempts } = present.folded
  const hasStruck = attempts.some(
    ({ status, to, wipedAt }) =>
      (status === 'unreachable' || status === 'abandoned') && wipedAt === undefined && (to ?? 0) > brokenAt,
  )
  if (!hasStruck)
    return withCount(
      present,
      null,
      `${link.en}, so a task that needs this link would fail.`,
      `${link.fr}, donc une tâche qui a besoin de ce lien échouerait.`,
    )
  const failed = counted(
    attempts.filter(isLost).length,
    ['# attempt has failed', '# attempts have failed'],
    ['# tentative a échoué', '# tentatives ont échoué'],
  )
  return say(
    'behind',
    `${link.en}, so a task that needs this link fails. ${failed.en} so far.`,
    `${link.fr}, donc une tâche qui a besoin de ce lien échoue. Jusqu’ici, ${failed.fr}.`,
  )
}

function describeJob(present: Now, settings: MapReduceSettings, brokenAt: number): Ruling {
  const { folded, canSend } = present
  const link = findBadLink(present)
  if (link) return describeBadLink(present, link, brokenAt)
  const out = findMissingWorkers(present)
  const strain = findStrain(present, Object.keys(present.nodes))
  const late = (en: string, fr: string) => withCount(present, 'behind', en, fr)
  if (strain) {
    const [cause, effect] = [describeStrain(strain, out), describeHoldUp(present, strain, settings)]
    return late(`${cause.en}, ${effect.en}.`, `${cause.fr}, ${effect.fr}.`)
  }
  const held = folded.attempts.filter(
    (one) => one.status === 'running' || (one.status === 'kept' && isMap(one.task) && settings.rerunLostMaps),
  )
  const timeout = formatMs(settings.failureTimeout)
  if (out && held.some(({ worker }) => !canSend(worker, 'coordinator')))
    return late(
      `${out.en}. @coordinator reassigns a worker’s tasks only after ${timeout.en} without a heartbeat.`,
      `${out.fr}. @coordinator ne réattribue les tâches d’un worker qu’après ${timeout.fr} sans heartbeat.`,
    )
  if (out) return late(`${out.en}, so the job runs on the others.`, `${out.fr}, donc le job continue sur les autres.`)
  const wiped = held.find(({ wipedAt }) => wipedAt !== undefined)
  if (wiped)
    return late(
      `@${wiped.worker} lost ${wiped.task} when it crashed, and @coordinator has not noticed yet.`,
      `@${wiped.worker} a perdu ${wiped.task} dans son crash, et @coordinator ne le sait pas encore.`,
    )
  return say(
    'working',
    'All workers are running, and the job is under way.',
    'Tous les workers sont en marche, et le job avance.',
  )
}

/** What the strain does to the job, with its conjunction. */
function describeHoldUp({ faults }: Now, strain: Strain, { backupTasks }: MapReduceSettings): LocalizedText {
  if (strain.lossPercent > 0)
    return { en: 'which forces timeouts and retries', fr: 'ce qui impose des timeouts et des relances' }
  if (!WORKERS.some((id) => faults.slow[id])) return { en: 'which delays the tasks', fr: 'ce qui retarde les tâches' }
  return backupTasks
    ? { en: 'but a free worker duplicates any late task', fr: 'mais un worker libre double toute tâche en retard' }
    : { en: 'and without backup tasks, the job waits for it', fr: 'et sans tâche de secours, le job l’attend' }
}
