// The story: words are mapped, shuffled and reduced, then tasks run twice because of a crash, a straggler and a pause.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { MapReduceSettings } from '../../parameters.ts'
import { attemptsOf, isCorrect, outputOf } from '../measurements.ts'
import { CRASH, PAUSE, STRAGGLER } from '../situations.ts'

export const runItAgain: Walkthrough<MapReduceSettings> = {
  id: 'run-it-again',
  title: {
    en: 'How does a batch job survive its workers?',
    fr: 'Comment un job survit-il aux pannes de ses workers ?',
  },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'wordCount', untilMs: 13_000, interventions: [] },
  steps: [
    {
      id: 'map',
      until: 3150,
      leadIn: {
        en: 'Four workers are going to count the notes of a tune. Follow the words.',
        fr: 'Quatre workers vont compter les notes d’une mélodie. Suivez les mots.',
      },
      says: {
        en: '@coordinator cuts the text into six **splits**, and hands each to a **map task**. That task sorts its words into two groups, shown as colours. The same word always gets the same colour, and for now it stays on the worker.',
        fr: '@coordinator découpe le texte en six **fragments**, et confie chacun à une **tâche map**. Celle-ci classe ses mots en deux groupes, ici deux couleurs. Un même mot reçoit toujours la même couleur, et reste pour l’instant sur le worker.',
      },
      short: {
        en: 'Each **map task** sorts the words of one **split** into two groups.',
        fr: 'Chaque **tâche map** classe les mots d’un **fragment** en deux groupes.',
      },
      holds: [(instant) => attemptsOf(instant, 'M4') === 'w4 kept'],
    },
    {
      id: 'shuffle',
      until: 6000,
      leadIn: { en: 'Watch where each colour goes.', fr: 'Observez où va chaque couleur.' },
      says: {
        en: 'In the **shuffle**, each **reduce task** fetches one colour from all the workers. It then has every copy of its words, so it can count them alone, and write one output file. That is all there is to **MapReduce**, until something fails.',
        fr: 'Pendant le **shuffle**, chaque **tâche reduce** récupère une couleur auprès de tous les workers. Elle a alors tous les exemplaires de ses mots, les compte seule et écrit un fichier de sortie. Voilà tout **MapReduce**, tant que rien ne tombe en panne.',
      },
      short: {
        en: 'The **shuffle** brings every copy of a word to one **reduce task**.',
        fr: 'Le **shuffle** amène tous les exemplaires d’un mot à une même **tâche reduce**.',
      },
      holds: [isCorrect],
    },
    {
      id: 'crash',
      run: { interventions: CRASH },
      fromMs: 3400,
      until: 4600,
      leadIn: {
        en: 'Here is the same job again, just before the shuffle. Watch @w3.',
        fr: 'Revoici le même job, juste avant le shuffle. Observez @w3.',
      },
      says: {
        en: '@w3 had completed M3, but it crashed before anyone fetched those words. Each reducer now has a gap, and cannot start counting.',
        fr: '@w3 avait terminé M3, mais a planté avant que ses mots soient récupérés. Il manque maintenant un mot à chaque reducer, qui ne peut donc pas commencer à compter.',
      },
      short: {
        en: '@w3 has crashed with words that the reducers need.',
        fr: '@w3 a planté avec des mots dont les reducers ont besoin.',
      },
      nodes: ['w3'],
      holds: [(instant) => attemptsOf(instant, 'M3') === 'w3 kept' && outputOf(instant) === ''],
      question: {
        premise: {
          en: 'In a MapReduce job, each map task leaves its output on its worker’s local disk. @w3 completed the map task M3, but crashed before any reducer had fetched that output.',
          fr: 'Dans un job MapReduce, chaque tâche map laisse sa sortie sur le disque local de son worker. @w3 a terminé la tâche map M3, mais a planté avant qu’un reducer ait récupéré cette sortie.',
        },
        asks: {
          en: 'What does @coordinator do when the heartbeats of @w3 stop?',
          fr: 'Que fait @coordinator quand les heartbeats de @w3 cessent ?',
        },
        answers: [
          {
            says: { en: 'Nothing, since M3 is complete', fr: 'Rien, puisque M3 est terminée' },
            why: {
              en: 'The output of M3 was only on @w3. Without it, the reducers would wait forever.',
              fr: 'Le résultat de M3 ne se trouvait que sur @w3. Sans lui, les reducers attendraient indéfiniment.',
            },
            right: false,
          },
          {
            says: { en: 'It runs M3 again on another worker', fr: 'Il relance M3 sur un autre worker' },
            why: {
              en: 'The split is still there, and mapping it again gives the same words.',
              fr: 'Le fragment existe toujours, et le traiter à nouveau redonne les mêmes mots.',
            },
            right: (instant) => attemptsOf(instant, 'M3') === 'w3 timedOut, w4 kept',
          },
          {
            says: { en: 'It restarts the whole job', fr: 'Il relance tout le job' },
            why: {
              en: 'The other map tasks do not depend on M3, so their output is still good.',
              fr: 'Les autres tâches map ne dépendent pas de M3 : leurs résultats restent valables.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'rerun',
      run: { interventions: CRASH },
      fromMs: 5100,
      until: 9700,
      leadIn: {
        en: 'Watch the bars at the bottom of each worker.',
        fr: 'Observez les barres au bas de chaque worker.',
      },
      says: {
        en: 'Each bar is one attempt, and the red one was lost. @w4 ran M3 again, and the reducers filled their gaps. A task is deterministic, so it does not matter which attempt supplies its words: the counts are the same.',
        fr: 'Chaque barre est une tentative, et la rouge a été perdue. @w4 a refait M3, et les reducers ont comblé leurs trous. Une tâche étant déterministe, peu importe quelle tentative fournit ses mots : les totaux sont les mêmes.',
      },
      short: {
        en: 'Only the lost task runs again, and the counts are the same.',
        fr: 'Seule la tâche perdue est refaite, et les totaux sont les mêmes.',
      },
      nodes: ['w4'],
      holds: [isCorrect],
    },
    {
      id: 'straggler',
      run: { interventions: STRAGGLER },
      fromMs: 1200,
      until: 6000,
      leadIn: {
        en: 'In this run, @w3 does not crash, but is ten times slower.',
        fr: 'Dans cette exécution, @w3 ne plante pas, mais il est dix fois plus lent.',
      },
      says: {
        en: 'A **straggler** still sends heartbeats, so it never times out. When M3 was late, @w4 started a **backup task**, and finished first. The job is over while @w3 is still working on an attempt that will be ignored.',
        fr: 'Un **retardataire** envoie toujours ses heartbeats, et n’est donc jamais déclaré en panne. M3 étant en retard, @w4 a lancé une **tâche de secours**, qui a abouti la première. Le job est fini, alors que @w3 poursuit une tentative qui sera ignorée.',
      },
      short: {
        en: 'A **backup task** overtakes the **straggler**.',
        fr: 'Une **tâche de secours** double le **retardataire**.',
      },
      nodes: ['w3', 'w4'],
      holds: [isCorrect, (instant) => attemptsOf(instant, 'M3') === 'w3 running, w4 kept'],
    },
    {
      id: 'pause',
      run: { interventions: PAUSE },
      fromMs: 4400,
      until: 10_900,
      leadIn: {
        en: 'This time, @w1 freezes while it is writing its file.',
        fr: 'Cette fois, @w1 se fige pendant qu’il écrit son fichier.',
      },
      says: {
        en: '@coordinator could not tell a pause from a crash, so another worker has redone R1, and the job has finished. But @w1 is about to wake up, and knows nothing of this.',
        fr: '@coordinator ne distingue pas une pause d’un crash : un autre worker a donc refait R1, et le job est terminé. Mais @w1 va se réveiller, et ne sait rien de tout cela.',
      },
      short: {
        en: 'R1 was redone while @w1 was paused in the middle of it.',
        fr: 'R1 a été refaite pendant que @w1 était en pause en pleine écriture.',
      },
      nodes: ['w1'],
      holds: [isCorrect],
      question: {
        premise: {
          en: 'In a MapReduce word count, the reduce task R1 counts the word “mi”, which occurs 4 times. @w1 paused during R1, so another worker redid it, and the job finished.',
          fr: 'Dans un comptage de mots MapReduce, la tâche reduce R1 compte le mot « mi », qui apparaît 4 fois. @w1 s’est figé pendant R1 : un autre worker l’a refaite, et le job est terminé.',
        },
        asks: {
          en: 'Each attempt writes a temporary file, and renames it at the end. @w1 wakes up and finishes R1. What does the output then say about “mi”?',
          fr: 'Chaque tentative écrit un fichier temporaire, qu’elle renomme à la fin. @w1 se réveille et termine R1. Que dit alors la sortie au sujet de « mi » ?',
        },
        answers: [
          {
            says: { en: 'One line, with 4', fr: 'Une ligne, avec 4' },
            why: {
              en: 'Each attempt writes its own file, and renaming it replaces the previous one.',
              fr: 'Chaque tentative écrit son propre fichier, et le renommer remplace le précédent.',
            },
            right: isCorrect,
          },
          {
            says: { en: 'Two lines, each with 4', fr: 'Deux lignes, chacune avec 4' },
            why: {
              en: 'That would happen if both attempts appended to the output file.',
              fr: 'Ce serait le cas si les deux tentatives écrivaient à la suite dans le fichier de sortie.',
            },
            right: false,
          },
          {
            says: { en: 'One line, with 8', fr: 'Une ligne, avec 8' },
            why: {
              en: 'Each attempt counts on its own, and nothing adds their results together.',
              fr: 'Chaque tentative compte de son côté, et rien n’additionne leurs résultats.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'commit',
      run: { interventions: PAUSE },
      until: 12_000,
      leadIn: { en: '@w1 resumes. Watch the files.', fr: '@w1 reprend. Observez les fichiers.' },
      says: {
        en: 'Each attempt writes a temporary file, and renames it once it is complete. With this **output commit**, the late file simply replaces an identical one. A task may run many times, but only one attempt’s output counts.',
        fr: 'Chaque tentative écrit un fichier temporaire, et le renomme une fois complet. Grâce à cette **validation de la sortie**, le fichier tardif en remplace simplement un identique. Une tâche peut s’exécuter plusieurs fois, mais une seule tentative compte.',
      },
      short: {
        en: 'With the **output commit**, only one attempt’s file counts.',
        fr: 'Avec la **validation de la sortie**, le fichier d’une seule tentative compte.',
      },
      nodes: ['store'],
      holds: [isCorrect],
    },
  ],
  limits: {
    en: 'Running a task twice is only safe if it is deterministic and has no other effect, such as sending an email. No reduce task can finish before the last map task, so this suits batch jobs rather than live results. A crash of the coordinator aborts the job.',
    fr: 'On ne peut exécuter une tâche deux fois que si elle est déterministe et sans autre effet, comme l’envoi d’un e-mail. Aucune tâche reduce ne finit avant la dernière tâche map : ce modèle convient aux traitements par lots, pas au temps réel. Un crash du coordinateur met fin au job.',
  },
}
