// Two proposers keep preempting each other, until randomized backoff lets one of them finish.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { PaxosSettings } from '../../parameters.ts'
import { acceptorFields } from '../../protocol/acceptor.ts'
import type { PaxosTrace } from '../../protocol/trace.ts'
import { DUEL } from '../situations.ts'
import { firstBackoffMs, hasChosen, hasLearned, hasPromised, hasReturned } from './measurements.ts'

export const duelingProposers: Walkthrough<PaxosSettings, PaxosTrace> = {
  id: 'dueling-proposers',
  title: { en: 'What if two proposers compete?', fr: 'Et si deux proposants sont en concurrence ?' },
  minutes: 3,
  run: { variant: 'singleDecree', parameters: { jitter: 0, randomBackoff: false }, untilMs: 5200, interventions: DUEL },
  shows: 'picture',
  steps: [
    {
      id: 'higher-ballot',
      fromMs: 90,
      until: 226,
      speed: 0.015,
      hides: ['learner'],
      leadIn: {
        en: 'Two proposers start at almost the same time. Watch the number that each acceptor holds.',
        fr: 'Deux proposants se lancent presque en même temps. Surveillez le numéro que retient chaque accepteur.',
      },
      says: {
        en: '@a3 is down, so each **ballot** needs both of the other acceptors, and the links to @a2 are slow. @p1 gets a **promise** from each of them for ballot 11, and sends them A. Meanwhile, the Prepare messages for ballot 12 have arrived.',
        fr: '@a3 est en panne : chaque **scrutin** a donc besoin des deux autres accepteurs, et les liens vers @a2 sont lents. @p1 obtient leur **promesse** pour le scrutin 11, puis leur envoie A. Entre-temps, les messages Prepare du scrutin 12 sont arrivés.',
      },
      short: {
        en: 'The acceptors make a **promise** for **ballot** 12 before ballot 11 can finish.',
        fr: 'Les accepteurs font une **promesse** pour le **scrutin** 12 avant que le scrutin 11 soit terminé.',
      },
      holds: [hasPromised('a1', 12), hasPromised('a2', 12)],
      question: {
        asks: {
          en: 'What will @a1 do when the Accept message for ballot 11 arrives?',
          fr: 'Que fera @a1 en recevant le message Accept du scrutin 11 ?',
        },
        answers: [
          {
            says: { en: 'Reject A, since ballot 12 is higher', fr: 'Refuser A, car le 12 est plus élevé' },
            why: {
              en: 'It has since promised to reject any ballot lower than 12.',
              fr: 'Il a promis depuis de refuser tout scrutin de numéro inférieur à 12.',
            },
            right: (now) => acceptorFields.of(now.nodes.a1).acceptedValue === null,
          },
          {
            says: { en: 'Hold A until ballot 12 has ended', fr: 'Garder A en attente jusqu’à la fin du 12' },
            why: {
              en: 'An acceptor never waits for a ballot to end. Its promise rules out ballot 11 for good.',
              fr: 'Un accepteur n’attend jamais la fin d’un scrutin. Sa promesse exclut définitivement le scrutin 11.',
            },
            right: false,
          },
          {
            says: { en: 'Accept A, since it has no value yet', fr: 'Accepter A, car il n’a pas encore de valeur' },
            why: {
              en: 'An acceptor only compares ballot numbers. It has just told @p2 that it has no value, and that must stay true.',
              fr: 'Un accepteur ne compare que les numéros. Il vient d’annoncer à @p2 qu’il n’a aucune valeur, et cela doit rester vrai.',
            },
            right: (now) => acceptorFields.of(now.nodes.a1).acceptedValue === 'A',
          },
        ],
      },
    },
    {
      id: 'first-rejection',
      until: 238,
      speed: 0.003,
      hides: ['learner'],
      leadIn: {
        en: 'Follow A on its way to @a1.',
        fr: 'Suivez la valeur A jusqu’à @a1.',
      },
      says: {
        en: '@a1 has made a promise for ballot 12, so it rejects the Accept message for ballot 11. That ballot can no longer reach a majority, so @p1 will have to start again with a higher number.',
        fr: '@a1 a fait une promesse pour le scrutin 12 : il refuse donc le message Accept du scrutin 11. Ce scrutin ne peut plus obtenir de majorité : @p1 devra recommencer avec un numéro plus élevé.',
      },
      short: {
        en: '@a1 rejects ballot 11, because it has made a promise for ballot 12.',
        fr: '@a1 refuse le scrutin 11, car il a fait une promesse pour le scrutin 12.',
      },
    },
    {
      id: 'retry',
      until: 298,
      speed: 0.008,
      hides: ['learner'],
      leadIn: {
        en: 'The rejection is about to reach @p1. Watch its number, and then follow B.',
        fr: 'Le refus va parvenir à @p1. Surveillez son numéro, puis suivez la valeur B.',
      },
      says: {
        en: '@p1 retries immediately. Its ballot numbers always end in 1, so the next one is 21. @a1 makes a new promise for that ballot. When @p2 sends B for ballot 12, it is too late: that ballot is rejected too. Each proposer has now made the other fail. They are **dueling proposers**.',
        fr: '@p1 réessaie aussitôt. Comme ses numéros de scrutin se terminent toujours par 1, il passe au 21. @a1 lui fait une nouvelle promesse. Quand @p2 envoie B pour le scrutin 12, il est trop tard : ce scrutin est refusé lui aussi. Chaque proposant a fait échouer l’autre. C’est un **duel de proposants**.',
      },
      short: {
        en: '@p1 retries with ballot 21, which makes ballot 12 fail too.',
        fr: '@p1 réessaie avec le scrutin 21, ce qui fait échouer le scrutin 12 à son tour.',
      },
      holds: [hasPromised('a1', 21)],
      question: {
        premise: {
          en: 'In Paxos, @p1 wants A and @p2 wants B. Each ballot needs both of the running acceptors. Ballot 11, for A, was rejected because ballot 12 had begun. Ballot 12, for B, has just been rejected because @p1 had begun ballot 21.',
          fr: 'Dans Paxos, @p1 veut A et @p2 veut B. Chaque scrutin a besoin des deux accepteurs en service. Le scrutin 11, pour A, a été refusé parce que le 12 avait commencé. Le scrutin 12, pour B, vient d’être refusé parce que @p1 avait lancé le 21.',
        },
        asks: {
          en: 'The proposers always retry immediately, and the network delays never change. Which value will have been chosen in five seconds?',
          fr: 'Les proposants réessaient dès qu’ils échouent, et la latence ne varie pas. Quelle valeur aura été choisie dans cinq secondes ?',
        },
        answers: [
          {
            says: { en: 'A, because ballot 21 is the highest', fr: 'A, car le scrutin 21 est le plus élevé' },
            why: {
              en: 'It is only the highest for now. @p2 will outbid it before it reaches phase 2.',
              fr: 'Il ne l’est que pour l’instant. @p2 va surenchérir avant qu’il atteigne la phase 2.',
            },
            right: hasLearned('A'),
          },
          {
            says: { en: 'B, because @p2 will retry last', fr: 'B, car @p2 réessaiera en dernier' },
            why: {
              en: 'No retry is the last one: @p1 responds with a higher ballot of its own.',
              fr: 'Aucun essai n’est le dernier : @p1 réplique avec un numéro encore plus élevé.',
            },
            right: hasLearned('B'),
          },
          {
            says: { en: 'Neither, even with a majority running', fr: 'Aucune, même si une majorité fonctionne' },
            why: {
              en: 'The same sequence of messages repeats, with higher and higher ballot numbers.',
              fr: 'La même suite de messages se répète, avec des numéros de scrutin toujours plus grands.',
            },
            right: hasChosen(0),
          },
        ],
      },
    },
    {
      id: 'livelock',
      until: 5130,
      fromMs: 4880,
      speed: 0.028,
      hides: ['learner'],
      leadIn: {
        en: 'We skip ahead to almost five seconds. Look at the numbers, and at the acceptors’ square slots.',
        fr: 'Avançons de près de cinq secondes. Regardez les numéros, et les cases carrées des accepteurs.',
      },
      says: {
        en: 'After five seconds and {ballots} ballots, no value has been accepted. This is a **livelock**: the nodes keep working, but make no progress. The proposers outbid each other with ballots 21, 32, 41 and so on, up to {highest}. The last digit identifies the proposer, and the number in front of it goes up by 1 with each retry.',
        fr: 'Après cinq secondes et {ballots} scrutins, aucune valeur n’a été acceptée. C’est un **livelock** : les nœuds travaillent sans arrêt, mais ne progressent pas. Les proposants surenchérissent à tour de rôle : scrutins 21, 32, 41, et ainsi de suite jusqu’à {highest}. Le dernier chiffre désigne le proposant, et le nombre qui précède ce chiffre augmente de 1 à chaque nouvel essai.',
      },
      short: {
        en: 'After {ballots} ballots, no value has been chosen. This is a **livelock**.',
        fr: 'Après {ballots} scrutins, il n’y a toujours pas de valeur choisie. C’est un **livelock**.',
      },
      numbers: (now) => ({
        ballots: Number(now.metrics.ballots),
        highest: Number(acceptorFields.of(now.nodes.a1).promised),
      }),
      holds: [(now) => now.claims.termination?.verdict === 'violated'],
    },
    {
      id: 'randomized-backoff',
      run: { parameters: { jitter: 0 }, untilMs: 1500 },
      fromMs: 226,
      until: (now) => now.nodes.learner?.state === 'learned',
      speed: 0.02,
      hides: ['learner'],
      leadIn: {
        en: 'Back to the first rejection, with one new rule. Watch the ring around the number of @p1.',
        fr: 'Revenons au premier refus, avec une règle en plus. Observez l’anneau autour du numéro de @p1.',
      },
      says: {
        en: 'With **randomized backoff**, a proposer whose ballot is rejected waits for a random delay before it retries. This time, @p1 waits {wait} ms before it starts ballot 21. That gives @p2 time to finish ballot 12, and B is chosen.',
        fr: 'Avec un **backoff aléatoire**, le proposant qui essuie un refus laisse passer un délai tiré au hasard avant de réessayer. Cette fois, @p1 attend {wait} ms avant de lancer le scrutin 21. @p2 a ainsi le temps de terminer le scrutin 12, et la valeur B est choisie.',
      },
      short: {
        en: 'With **randomized backoff**, one proposer waits long enough for the other to finish.',
        fr: 'Avec un **backoff aléatoire**, un proposant patiente assez longtemps pour que l’autre termine.',
      },
      numbers: (now) => ({ wait: firstBackoffMs(now) }),
      holds: [hasReturned('p2', 'B'), (now) => acceptorFields.of(now.nodes.a2).acceptedBallot === 12],
    },
  ],
  limits: {
    en: 'Paxos never chooses two values, whatever the timing: that is its **safety** guarantee. However, it does not guarantee **liveness**: a run may go on forever without choosing any value. Randomized backoff makes an endless duel extremely unlikely. Many systems also elect a **leader**, and let only that node propose.',
    fr: 'Paxos ne choisit jamais deux valeurs, quels que soient les délais : c’est sa garantie de **sûreté**. En revanche, il n’assure pas la **vivacité** : rien ne garantit qu’une valeur finira par être choisie. Le backoff aléatoire rend un duel sans fin très improbable. Beaucoup de systèmes élisent aussi un **leader**, qui est alors le seul à proposer.',
  },
}
