// A first explanation of Paxos: one ballot from start to finish, and a second ballot that cannot change the outcome.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { PaxosSettings } from '../../parameters.ts'
import { OVERLAPPING_MAJORITIES, STEADY } from '../situations.ts'
import { hasChosen, hasLearned, hasPromised, hasReturned } from './measurements.ts'

export const choosingAValue: Walkthrough<PaxosSettings> = {
  id: 'how-paxos-works',
  title: { en: 'How does Paxos choose a value?', fr: 'Comment Paxos choisit-il une valeur ?' },
  minutes: 5,
  run: { variant: 'singleDecree', parameters: STEADY, untilMs: 800, interventions: OVERLAPPING_MAJORITIES },
  shows: 'picture',
  steps: [
    {
      id: 'roles',
      until: 125,
      fromMs: 90,
      speed: 0.01,
      hides: ['p2'],
      leadIn: {
        en: 'These nodes must agree on one value. Watch the node on the left.',
        fr: 'Ces nœuds doivent s’accorder sur une valeur. Observez celui de gauche.',
      },
      says: {
        en: 'To agree on a value, such as the name of a leader, Paxos gives the nodes three roles. A **proposer** suggests a value, here A. The **acceptors** vote on it, and the **learner** finds out the result. The proposer has just contacted the acceptors, but it has not sent them A yet.',
        fr: 'Pour choisir une valeur, par exemple le nom d’un leader, Paxos distingue trois rôles. Un **proposant** soumet une valeur, ici A. Les **accepteurs** votent, et l’**apprenant** prend connaissance du résultat. Le proposant vient de contacter les accepteurs, mais sans leur envoyer A.',
      },
      short: {
        en: '**Proposers** suggest values, **acceptors** vote, and the **learner** finds out the result.',
        fr: 'Les **proposants** soumettent des valeurs, les **accepteurs** votent et l’**apprenant** reçoit le résultat.',
      },
      advice: {
        en: 'Ask why one acceptor is not enough. It could simply keep the first value that it receives, but if it crashed, nobody could find out the result.',
        fr: 'Demandez pourquoi un seul accepteur ne suffit pas. Il pourrait garder la première valeur reçue, mais s’il tombait en panne, personne ne pourrait connaître le résultat.',
      },
    },
    {
      id: 'promise',
      until: 185,
      speed: 0.012,
      hides: ['p2'],
      leadIn: {
        en: 'Follow the number 11, and see what comes back.',
        fr: 'Suivez le numéro 11, puis regardez ce qui revient.',
      },
      says: {
        en: '@p1 has started a round of voting, called a **ballot**. Each ballot has a unique number, in this case 11. In phase 1, the proposer sends that number in a Prepare message. Each acceptor keeps it and responds with a **promise**: from now on, it will reject any ballot with a lower number.',
        fr: '@p1 a lancé un tour de vote, appelé **scrutin** (*ballot*), qui porte un numéro unique, ici 11. En phase 1, il envoie ce numéro dans un message Prepare. Chaque accepteur le retient et répond par une **promesse** : désormais, il refusera tout scrutin de numéro inférieur.',
      },
      short: {
        en: 'Phase 1: each acceptor makes a **promise** to reject any **ballot** lower than 11.',
        fr: 'Phase 1 : chaque accepteur fait la **promesse** de refuser tout **scrutin** de numéro inférieur à 11.',
      },
      holds: [hasPromised('a1', 11), hasPromised('a2', 11), hasPromised('a3', 11)],
      advice: {
        en: 'The number 11 stands for round 1 of proposer 1. The last digit identifies the proposer, so two proposers never use the same number.',
        fr: 'Le numéro 11 désigne le tour 1 du proposant 1. Comme le dernier chiffre identifie le proposant, deux proposants n’utilisent jamais le même numéro.',
      },
    },
    {
      id: 'accept',
      until: 275,
      speed: 0.015,
      hides: ['p2'],
      leadIn: {
        en: 'The promises are about to arrive. Then follow A.',
        fr: 'Les promesses vont arriver. Suivez ensuite la valeur A.',
      },
      says: {
        en: 'With promises from a **majority**, @p1 starts phase 2 and sends A to each acceptor in an Accept message. One message is lost, but two of the three acceptors accept A: they vote for it. A majority has now accepted A in the same ballot, so A is the **chosen value**. No node knows this yet.',
        fr: '@p1 a reçu les promesses d’une **majorité** et passe à la phase 2. Il envoie la valeur A dans des messages Accept. L’un d’eux se perd, mais deux accepteurs sur trois votent pour A. Acceptée par une majorité dans un même scrutin, A devient la **valeur choisie**. Aucun nœud ne le sait encore.',
      },
      short: {
        en: 'Phase 2: a **majority** accepts A, which makes it the **chosen value**.',
        fr: 'Phase 2 : une **majorité** accepte A, qui devient la **valeur choisie**.',
      },
      parts: ['chosen'],
      nodes: ['a1', 'a2'],
      holds: [hasChosen(1), hasLearned(null)],
    },
    {
      id: 'learn',
      until: 310,
      speed: 0.01,
      hides: ['p2'],
      leadIn: {
        en: 'The votes travel in both directions. Watch where they land.',
        fr: 'Les votes partent dans les deux sens. Regardez où ils arrivent.',
      },
      says: {
        en: 'These two acceptors announce their votes to the learner and to @p1. Two votes out of three are a majority, so the learner and the proposer now know that A is chosen.',
        fr: 'Ces deux accepteurs annoncent leur vote à l’apprenant et à @p1. Comme deux votes sur trois forment une majorité, l’apprenant et le proposant savent maintenant que la valeur A est choisie.',
      },
      short: {
        en: 'The learner and @p1 receive both votes, and find out that A is chosen.',
        fr: 'L’apprenant et @p1 reçoivent les deux votes : ils savent que la valeur A est choisie.',
      },
      holds: [hasLearned('A'), hasReturned('p1', 'A')],
      question: {
        premise: {
          en: 'In single-decree Paxos with three acceptors, @p1 has run ballot 11 with the value A. @a1 and @a2 have voted for it, so A is chosen. @a3 missed the Accept message.',
          fr: 'Dans Paxos, avec trois accepteurs et une seule valeur à choisir, @p1 a mené le scrutin 11 pour la valeur A. @a1 et @a2 ont voté pour elle : A est choisie. @a3 a manqué le message Accept.',
        },
        asks: {
          en: 'Next, @a1 crashes, and a second proposer starts ballot 12. How will @a2 respond to its Prepare message?',
          fr: '@a1 va planter, puis un second proposant lancera le scrutin 12. Comment @a2 répondra-t-il à son message Prepare ?',
        },
        answers: [
          {
            says: { en: 'It rejects the ballot, since it has voted', fr: 'Il refuse le scrutin, car il a déjà voté' },
            why: {
              en: 'An acceptor does not know whether its vote led to a choice. If it refused new ballots, a split vote could never be resolved.',
              fr: 'Un accepteur ignore si son vote a abouti à un choix. S’il refusait tout nouveau scrutin, un vote partagé bloquerait tout.',
            },
            right: false,
          },
          {
            says: { en: 'It promises, and mentions its vote for A', fr: 'Il promet, et mentionne son vote pour A' },
            why: {
              en: 'Ballot 12 is higher than 11, so it gets a promise. That promise carries the acceptor’s last vote.',
              fr: 'Le numéro 12 est supérieur à 11 : l’accepteur promet donc, et joint son dernier vote à sa promesse.',
            },
            right: true,
          },
          {
            says: { en: 'It promises, and cancels its vote for A', fr: 'Il promet, et annule son vote pour A' },
            why: {
              en: 'A promise only rules out future votes in lower ballots. If it erased a vote, the chosen value could be lost.',
              fr: 'Une promesse exclut seulement de futurs votes dans des scrutins inférieurs. Si elle effaçait un vote, la valeur choisie pourrait se perdre.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'overlapping-majorities',
      until: 580,
      fromMs: 480,
      speed: 0.015,
      leadIn: {
        en: 'A second proposer wants B. Compare the responses that it gets.',
        fr: 'Un second proposant veut faire choisir B. Comparez les réponses qu’il obtient.',
      },
      says: {
        en: '@p2 starts ballot 12, and two promises are on their way. A promise also reports the last value that the acceptor accepted, so the one from @a2 carries A. That is no accident: any two majorities share an acceptor, a property known as **quorum intersection**.',
        fr: '@p2 lance le scrutin 12, et deux promesses sont en route. Une promesse signale aussi la dernière valeur acceptée : celle de @a2 transporte donc A. Ce n’est pas un hasard, car deux majorités ont toujours un accepteur en commun. C’est l’**intersection des quorums**.',
      },
      short: {
        en: '@a2 belongs to both majorities, and its promise reports A.',
        fr: '@a2 fait partie des deux majorités, et sa promesse signale la valeur A.',
      },
      nodes: ['a2', 'p2'],
      hides: ['learner'],
      holds: [hasPromised('a2', 12), hasPromised('a3', 12)],
      question: {
        premise: {
          en: 'In Paxos with three acceptors, @p2 wants to propose B, and has started ballot 12. @a1 is down. The promise from @a2 reports that it accepted A in ballot 11, and the promise from @a3 reports no value.',
          fr: 'Dans Paxos, avec trois accepteurs, @p2 veut proposer B, et a lancé le scrutin 12. @a1 est en panne. La promesse de @a2 signale qu’il a accepté A au scrutin 11, et celle de @a3 ne signale aucune valeur.',
        },
        asks: {
          en: '@p2 is about to receive these two promises. What will it send in phase 2?',
          fr: '@p2 va recevoir ces deux promesses. Qu’enverra-t-il en phase 2 ?',
        },
        answers: [
          {
            says: { en: 'A, on the word of a single acceptor', fr: 'A, sur la foi d’un seul accepteur' },
            why: {
              en: '@p2 cannot tell whether A was chosen, so it has to assume that it was.',
              fr: '@p2 ne peut pas savoir si la valeur A a été choisie. Il doit donc supposer que oui.',
            },
            right: hasReturned('p2', 'A'),
          },
          {
            says: { en: 'B, because 12 is higher than 11', fr: 'B, car 12 est supérieur à 11' },
            why: {
              en: 'The acceptors would accept B, and two different values would be chosen.',
              fr: 'Les accepteurs voteraient pour B, et deux valeurs différentes seraient choisies.',
            },
            right: hasReturned('p2', 'B'),
          },
          {
            says: { en: 'Nothing, until @a1 breaks the tie', fr: 'Rien, tant que @a1 n’a pas tranché' },
            why: {
              en: 'Two promises are a majority, even if they report different things. @a1 may never come back.',
              fr: 'Deux promesses forment une majorité, même si elles ne signalent pas la même chose. @a1 ne reviendra peut-être jamais.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'adopt-value',
      until: 710,
      speed: 0.017,
      leadIn: {
        en: 'Keep your eye on the value inside @p2.',
        fr: 'Surveillez la valeur que détient @p2.',
      },
      says: {
        en: '@p2 gives up B and sends A instead. This is the central rule of Paxos: a proposer must adopt the value that the promises report. If they report several values, it takes the one from the highest ballot. Ballot 12 therefore chooses A again.',
        fr: '@p2 renonce à B et envoie A. C’est la règle centrale de Paxos : un proposant doit adopter la valeur que les promesses lui signalent. Si elles en signalent plusieurs, il prend celle qui a le plus grand numéro de scrutin. Le scrutin 12 confirme donc la valeur A.',
      },
      short: {
        en: '@p2 must adopt the reported value, so ballot 12 chooses A again.',
        fr: '@p2 doit adopter la valeur signalée : le scrutin 12 confirme donc A.',
      },
      nodes: ['p2'],
      parts: ['chosen'],
      hides: ['learner'],
      holds: [hasChosen(1)],
    },
    {
      id: 'without-adoption',
      run: { parameters: { ...STEADY, adoptValue: false } },
      fromMs: 580,
      until: 710,
      speed: 0.017,
      leadIn: {
        en: 'Here are the same two promises, but the proposer ignores what they report.',
        fr: 'Voici les deux mêmes promesses, mais le proposant ne tient pas compte de ce qu’elles signalent.',
      },
      says: {
        en: 'Without the rule on adopting values, @p2 sends B. The acceptors accept it, because they only check the ballot number. Now @p1 believes that the result is A, while @p2 believes that it is B. This violates **agreement**, the guarantee that only one value is chosen.',
        fr: 'Sans la règle d’adoption, @p2 envoie B. Les accepteurs votent pour cette valeur, car ils ne vérifient que le numéro de scrutin. Pour @p1, le résultat est A, mais pour @p2, c’est B. La propriété d’**accord** est violée : une seule valeur aurait dû être choisie.',
      },
      short: {
        en: 'Without that rule, both A and B are chosen, which violates **agreement**.',
        fr: 'Sans cette règle, A et B sont toutes deux choisies : la propriété d’**accord** est violée.',
      },
      nodes: ['p1', 'p2'],
      parts: ['chosen'],
      hides: ['learner'],
      holds: [hasChosen(2), hasReturned('p2', 'B')],
    },
  ],
  limits: {
    en: 'Paxos solves **consensus** for a single value. Once a value is chosen, every later ballot finds it in phase 1 and proposes it again. A ballot takes two round trips, and succeeds only if a majority of the acceptors respond. To agree on a whole sequence of values, real systems use **Multi-Paxos** or Raft.',
    fr: 'Paxos résout le problème du **consensus** pour une seule valeur. Une fois celle-ci choisie, chaque nouveau scrutin la découvre en phase 1 et la propose à son tour. Un scrutin coûte deux allers-retours, et n’aboutit que si une majorité d’accepteurs répond. Pour s’accorder sur toute une suite de valeurs, les systèmes réels utilisent **Multi-Paxos** ou Raft.',
  },
}
