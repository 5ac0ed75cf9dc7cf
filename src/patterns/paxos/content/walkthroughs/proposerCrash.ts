// A value that only a minority has accepted may still be chosen or may be dropped, depending on the next quorum.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { PaxosSettings } from '../../parameters.ts'
import { halfFinishedWithout, STEADY } from '../situations.ts'
import { hasChosen, hasLearned, hasPromised, hasReturned } from './measurements.ts'

export const proposerCrash: Walkthrough<PaxosSettings> = {
  id: 'proposer-crash',
  title: { en: 'What if a proposer crashes halfway?', fr: 'Et si un proposant plante en plein scrutin ?' },
  minutes: 3,
  run: { variant: 'singleDecree', parameters: STEADY, untilMs: 800, interventions: halfFinishedWithout('a3') },
  shows: 'picture',
  steps: [
    {
      id: 'partial-accept',
      fromMs: 90,
      until: 360,
      speed: 0.03,
      leadIn: {
        en: '@p1 wants A. Count the acceptors that this value reaches.',
        fr: '@p1 veut faire choisir A. Comptez les accepteurs qui reçoivent cette valeur.',
      },
      says: {
        en: '@p1 starts **ballot** 11 and receives a **promise** from every acceptor. It asks them to accept the value A, but two of its messages are lost. Then it crashes. Only @a1 has accepted A. That is not a **majority**, so no value is chosen.',
        fr: '@p1 lance le **scrutin** 11 et reçoit une **promesse** de chaque accepteur. Il leur demande alors d’accepter la valeur A, mais deux de ses messages se perdent, puis il plante. Seul @a1 a accepté A. Faute de **majorité**, aucune valeur n’est choisie.',
      },
      short: {
        en: 'Only one acceptor accepts A before @p1 crashes, so no value is chosen.',
        fr: '@p1 plante alors qu’un seul accepteur a accepté A. Aucune valeur n’est choisie.',
      },
      nodes: ['p1', 'a1'],
      hides: ['learner'],
      holds: [hasChosen(0)],
      question: {
        premise: {
          en: 'In Paxos with three acceptors, @p1 gets all three promises for ballot 11, and asks the acceptors to accept A. Two of its messages are lost, and it crashes. Only @a1 has accepted A, so no value is chosen yet.',
          fr: 'Dans Paxos, avec trois accepteurs, @p1 obtient les trois promesses pour le scrutin 11, puis demande aux accepteurs d’accepter A. Deux de ses messages se perdent, et il plante. Seul @a1 a accepté A : aucune valeur n’est encore choisie.',
        },
        asks: {
          en: 'Next, @a3 crashes too, and @p2 proposes B. Which value will be chosen in the end?',
          fr: '@a3 va planter à son tour, puis @p2 proposera B. Quelle valeur sera finalement choisie ?',
        },
        answers: [
          {
            says: { en: 'B, since A never had a majority', fr: 'B, car A n’a jamais eu la majorité' },
            why: {
              en: 'We can see that A had no majority, but @p2 cannot. It only hears from two of the three acceptors.',
              fr: 'Nous voyons que A n’a pas eu la majorité, mais @p2 l’ignore : il n’entend que deux accepteurs sur trois.',
            },
            right: false,
          },
          {
            says: { en: 'A, since one acceptor holds it', fr: 'A, car un accepteur la détient' },
            why: {
              en: '@p2 needs the promise of @a1, and must adopt the value that it reports.',
              fr: '@p2 a besoin de la promesse de @a1, et doit adopter la valeur qu’elle signale.',
            },
            right: true,
          },
          {
            says: { en: 'Neither, since two nodes are down', fr: 'Aucune, car deux nœuds sont en panne' },
            why: {
              en: 'Only the acceptors count toward a majority, and two of the three are running.',
              fr: 'Seuls les accepteurs comptent pour la majorité, et deux sur trois fonctionnent.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'value-reported',
      until: 580,
      fromMs: 440,
      speed: 0.02,
      leadIn: {
        en: 'It is the turn of @p2. Look at what each promise carries.',
        fr: 'C’est au tour de @p2. Regardez ce que transporte chaque promesse.',
      },
      says: {
        en: '@a3 crashes too, and @p2 starts ballot 12. The two remaining acceptors send their promises, and @a1 reports A. @p2 cannot tell whether @a3 accepted A as well. If it did, then A is already chosen.',
        fr: '@a3 plante à son tour, et @p2 lance le scrutin 12. Les deux autres accepteurs envoient leur promesse, et @a1 signale la valeur A. @p2 ignore si @a3 l’a acceptée lui aussi. Si c’était le cas, A serait déjà choisie.',
      },
      short: {
        en: '@a1 reports A. @p2 cannot tell whether A is already chosen.',
        fr: '@a1 signale la valeur A. @p2 ne peut pas savoir si elle est déjà choisie.',
      },
      nodes: ['p2', 'a3'],
      hides: ['learner'],
      holds: [hasPromised('a1', 12), hasPromised('a2', 12), hasChosen(0)],
    },
    {
      id: 'value-adopted',
      until: 710,
      speed: 0.017,
      leadIn: {
        en: 'The promises are about to arrive. Watch what happens to B.',
        fr: 'Les promesses vont arriver. Regardez ce que devient B.',
      },
      says: {
        en: 'To be safe, @p2 adopts A instead of B. The two remaining acceptors accept it, so A becomes the **chosen value**. @p2 has finished the work that @p1 started.',
        fr: 'Par prudence, @p2 adopte A à la place de B. Les deux accepteurs restants votent pour A, qui devient la **valeur choisie**. @p2 a terminé le travail commencé par @p1.',
      },
      short: {
        en: '@p2 adopts A, which is chosen even though its first proposer has crashed.',
        fr: '@p2 adopte la valeur A, qui est choisie malgré le crash de son premier proposant.',
      },
      nodes: ['p2'],
      parts: ['chosen'],
      hides: ['learner'],
      holds: [hasReturned('p2', 'A'), hasLearned('A')],
      question: {
        premise: {
          en: 'In Paxos with three acceptors, only @a1 accepted A in ballot 11, whose proposer crashed. Then @a3 crashed. @p2, which wanted B, ran ballot 12 with the other two acceptors, and A was chosen.',
          fr: 'Dans Paxos, avec trois accepteurs, seul @a1 a accepté A au scrutin 11, dont le proposant a planté. Puis @a3 a planté. @p2, qui voulait B, a mené le scrutin 12 avec les deux autres accepteurs, et A a été choisie.',
        },
        asks: {
          en: 'Suppose that @a1 had crashed instead of @a3. Which value would ballot 12 choose?',
          fr: 'Supposons que @a1 ait planté à la place de @a3. Quelle valeur serait choisie au scrutin 12 ?',
        },
        answers: [
          {
            says: { en: 'The value B', fr: 'La valeur B' },
            why: {
              en: 'Neither promise reports a value, so @p2 is free to send its own.',
              fr: 'Aucune des deux promesses ne signale de valeur : @p2 est libre d’envoyer la sienne.',
            },
            right: hasReturned('p2', 'B'),
          },
          {
            says: { en: 'The value A', fr: 'La valeur A' },
            why: {
              en: 'The only acceptor that holds A is down, so @p2 never hears about A.',
              fr: 'Le seul accepteur qui détient A est en panne : personne ne signale cette valeur à @p2.',
            },
            right: hasReturned('p2', 'A'),
          },
          {
            says: { en: 'None, until @a1 restarts', fr: 'Aucune, tant que @a1 est en panne' },
            why: {
              en: 'The other two acceptors form a majority, so there is no need to wait.',
              fr: 'Les deux autres accepteurs forment une majorité : il est inutile d’attendre.',
            },
            right: hasChosen(0),
          },
        ],
      },
    },
    {
      id: 'value-not-reported',
      run: { interventions: halfFinishedWithout('a1') },
      fromMs: 440,
      until: 710,
      speed: 0.03,
      leadIn: {
        en: 'We go back to just before the second crash. Watch the promises again.',
        fr: 'Revenons juste avant le second crash. Observez de nouveau les promesses.',
      },
      says: {
        en: 'This time, @a1 is the one that crashes. The other two acceptors report no value, which proves that no majority accepted A. They have also promised to reject ballot 11, in case its messages arrive late. @p2 can safely send B, and B is chosen.',
        fr: 'Cette fois, c’est @a1 qui plante. Les deux autres ne signalent aucune valeur, ce qui prouve qu’aucune majorité n’a accepté A. Ils ont aussi promis de refuser le scrutin 11, au cas où ses messages arriveraient en retard. @p2 peut donc envoyer B sans risque, et cette valeur est choisie.',
      },
      short: {
        en: 'If no promise reports A, then A was never chosen, and B can safely win.',
        fr: 'Si aucune promesse ne signale la valeur A, c’est qu’elle n’a pas été choisie : B peut l’emporter.',
      },
      hides: ['learner'],
      holds: [hasChosen(1), hasLearned('B')],
      advice: {
        en: 'Ask what happens when @a1 restarts and reports A in a third ballot. Any majority includes an acceptor that reports B from ballot 12, and the higher ballot wins.',
        fr: 'Demandez ce qui se passe si @a1 redémarre et signale A lors d’un troisième scrutin. Toute majorité contient un accepteur qui signale B avec le numéro 12, et c’est le plus grand numéro qui l’emporte.',
      },
    },
  ],
  limits: {
    en: 'An accepted value is not necessarily chosen. If only a minority has accepted it, the next ballot may either adopt it or replace it. Both outcomes are safe, because no node has treated that value as the result. A value can even be chosen after its proposer has crashed, if another proposer adopts it.',
    fr: 'Une valeur acceptée n’est pas forcément choisie. Si seule une minorité l’a acceptée, le scrutin suivant peut l’adopter ou la remplacer. Les deux issues sont sans danger, car aucun nœud n’a pris cette valeur pour le résultat. Une valeur peut même être choisie après le crash de son proposant, si un autre l’adopte.',
  },
}
