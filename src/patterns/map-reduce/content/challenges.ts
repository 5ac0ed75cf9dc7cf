import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, happens, inOrder, NETWORK, once, violates } from '../../../pattern-parts/goals.ts'
import type { MapReduceSettings } from '../parameters.ts'
import type { Attempt } from '../protocol/attempts.ts'
import { coordinatorFields } from '../protocol/coordinator.ts'
import { isMap } from '../protocol/trace.ts'

const hasAttempt = (matches: (attempt: Attempt) => boolean) =>
  happens('node.context', (event) => coordinatorFields.changedBy(event).attempts?.some(matches) ?? false)

const FINISHES = once(enters('done'), { en: 'the job finishes', fr: 'le job se termine' })

export const challenges: readonly Challenge<MapReduceSettings>[] = [
  {
    id: 'waste-an-attempt',
    title: { en: 'Make a map task finish twice', fr: 'Faites aboutir deux fois une tâche map' },
    task: {
      en: 'With one fault, make two workers complete the same map task, so that @coordinator ignores one of them.',
      fr: 'Avec une seule panne, faites en sorte que deux workers terminent la même tâche map, et que @coordinator ignore l’un des deux.',
    },
    hint: {
      en: 'A worker that has crashed never reports. What else makes @coordinator start a second attempt?',
      fr: 'Un worker qui a planté ne rend jamais son résultat. Quelle autre raison @coordinator a-t-il de lancer une deuxième tentative ?',
    },
    setup: { variant: 'wordCount', untilMs: 12_000 },
    limits: { most: 1, kinds: ['crash', 'slow', 'pause'] },
    goal: once(
      hasAttempt(({ task, status }) => isMap(task) && status === 'redundant'),
      {
        en: 'a second completion of a map task is ignored',
        fr: 'une tâche map aboutit une seconde fois, pour rien',
      },
    ),
  },
  {
    id: 'duplicate-without-a-crash',
    title: { en: 'Duplicate a line', fr: 'Dupliquez une ligne' },
    task: {
      en: 'Reducers append directly to the output files. With one network fault, get a word listed twice when the job finishes.',
      fr: 'Les reducers écrivent directement dans les fichiers de sortie. Avec une seule panne de réseau, faites apparaître un mot deux fois à la fin du job.',
    },
    hint: {
      en: '@coordinator cannot see the files. How does it learn that a reducer has finished?',
      fr: '@coordinator ne voit pas les fichiers. Comment apprend-il qu’un reducer a terminé ?',
    },
    setup: { variant: 'wordCount', parameters: { outputCommit: false }, untilMs: 15_000 },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('sequential-equivalence'),
  },
  {
    id: 'evict-a-reducer',
    title: { en: 'Make a reducer give way', fr: 'Obligez un reducer à céder sa place' },
    task: {
      en: 'With at most two crashes, force a waiting reducer to give its worker to a map task. The job must still finish.',
      fr: 'En deux crashs au plus, obligez un reducer en attente à céder son worker à une tâche map. Le job doit quand même se terminer.',
    },
    hint: {
      en: 'A lost map task normally goes to a free worker. What if there is none?',
      fr: 'Une tâche map perdue revient normalement à un worker libre. Et s’il n’y en a aucun ?',
    },
    secondHint: {
      en: 'Crash the two workers that are not reducers, just before their words are fetched.',
      fr: 'Faites planter les deux workers qui ne sont pas reducers, juste avant la lecture de leurs mots.',
    },
    setup: { variant: 'wordCount', untilMs: 20_000 },
    limits: { most: 2, kinds: ['crash'] },
    goal: inOrder(
      once(
        hasAttempt(({ status }) => status === 'preempted'),
        { en: 'a reducer gives way', fr: 'un reducer cède sa place' },
      ),
      FINISHES,
    ),
  },
]
