// The second story: how blocking spreads after a coordinator crash, what cooperative termination can do about it, and why the
// coordinator needs its log.

import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { TwoPhaseSettings } from '../../parameters.ts'
import type { TwoPhaseTrace } from '../../protocol/trace.ts'
import { TRANSFER } from '../situations.ts'
import { balanceOf, bothBanksAre, isVotingAgain, lockOn, stateOf } from './measurements.ts'

/** The lock timeout is longer than the run, so that no transfer gives up waiting. */
const FOUR_BANKS = { participants: 4, requestRate: 0, jitter: 0, lockTimeout: 10_000 }
const COOPERATIVE = { parameters: { ...FOUR_BANKS, cooperativeTermination: true } }
const WITHOUT_LOG = {
  parameters: { ...FOUR_BANKS, participants: 2, decisionLog: false },
  interventions: [
    TRANSFER,
    'cut coordinator->p2 from 160ms to 180ms',
    'crash coordinator at 230ms',
    'restart coordinator at 400ms',
  ],
}

/** True if exactly these accounts are locked. */
const areLocked = (accounts: string) => (now: Instant) =>
  [...'abcd'].filter((account) => lockOn(now, account) !== null).join('') === accounts

export const coordinatorCrash: Walkthrough<TwoPhaseSettings, TwoPhaseTrace> = {
  id: 'nobody-knows',
  title: { en: 'When the coordinator crashes', fr: 'Quand le coordinateur plante' },
  minutes: 4,
  run: {
    variant: 'presumed-nothing',
    parameters: FOUR_BANKS,
    untilMs: 2000,
    interventions: [
      TRANSFER,
      'ask client transfer from=b to=c amount=100 at 141ms',
      'ask client transfer from=c to=d amount=100 at 143ms',
      'crash coordinator at 167ms',
      'restart coordinator at 1300ms',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'in-doubt',
      fromMs: 99,
      until: 159,
      speed: 0.014,
      leadIn: {
        en: 'There are now four banks, and a transfer begins between two of them. Watch the padlocks.',
        fr: 'Il y a maintenant quatre banques, et un virement commence entre deux d’entre elles. Observez les cadenas.',
      },
      says: {
        en: 'Transfer t1 moves €100 from @p1 to @p2. In the **prepare phase**, both banks have locked their account, and their yes votes are on the way. They are now **in doubt**: they can neither commit nor abort until they learn the coordinator’s decision.',
        fr: 'Le virement t1 transfère 100 € de @p1 à @p2. Pendant la **phase de préparation**, ces deux banques ont verrouillé leur compte et voté oui. Leurs votes sont en route. Elles sont maintenant dans l’**incertitude** : elles ne peuvent ni valider ni annuler avant de connaître la décision du coordinateur.',
      },
      short: {
        en: '@p1 and @p2 have voted yes, and are **in doubt** until they learn the decision.',
        fr: '@p1 et @p2 ont voté oui, et restent dans l’**incertitude** jusqu’à la décision.',
      },
      holds: [areLocked('ab')],
      advice: {
        en: 'Before the students answer, ask which two banks each transfer needs, and which of them are still free.',
        fr: 'Avant que les étudiants répondent, demandez de quelles banques chaque virement a besoin, et lesquelles sont encore libres.',
      },
      question: {
        premise: {
          en: 'Four banks, A to D, hold one account each and use two-phase commit. On PREPARE, a bank locks its account and votes, or waits if the account is already locked. A and B have voted yes to transfer t1, but the coordinator has not decided yet.',
          fr: 'Quatre banques, de A à D, tiennent chacune un compte et appliquent le 2PC. À la réception de PREPARE, une banque verrouille son compte et vote, ou attend s’il est déjà verrouillé. A et B ont voté oui au virement t1, mais le coordinateur n’a pas encore décidé.',
        },
        asks: {
          en: 'Two more transfers are arriving: t2 from B to C, and t3 from C to D. The coordinator sends PREPARE for both, then crashes. Which banks will stay locked?',
          fr: 'Deux autres virements arrivent : t2 de B vers C, et t3 de C vers D. Le coordinateur envoie PREPARE pour chacun, puis plante. Quelles banques resteront verrouillées ?',
        },
        answers: [
          {
            says: { en: 'Only A and B', fr: 'Seulement A et B' },
            why: {
              en: 'Banks C and D are free when PREPARE arrives, so they lock their accounts and vote yes too.',
              fr: 'Les banques C et D sont libres à l’arrivée de PREPARE : elles verrouillent leur compte et votent oui, elles aussi.',
            },
            right: areLocked('ab'),
          },
          {
            says: { en: 'Only A, B and C', fr: 'Seulement A, B et C' },
            why: {
              en: 'Transfer t3 has to wait at Bank C, but Bank D doesn’t know that. It locks its account and votes yes.',
              fr: 'Le virement t3 doit attendre à la banque C, mais la banque D l’ignore. Elle verrouille son compte et vote oui.',
            },
            right: areLocked('abc'),
          },
          {
            says: { en: 'A, B, C and D', fr: 'A, B, C et D' },
            why: {
              en: 'Each transfer keeps the lock that it already has while it waits for its second account.',
              fr: 'Chaque virement garde le verrou qu’il a déjà obtenu pendant qu’il attend son second compte.',
            },
            right: areLocked('abcd'),
          },
        ],
      },
    },
    {
      id: 'blocked-transfers',
      until: 215,
      speed: 0.01,
      leadIn: { en: 'Follow t2 and t3 to the banks.', fr: 'Suivez t2 et t3 jusqu’aux banques.' },
      says: {
        en: 'The coordinator has crashed without deciding, so t1 keeps its locks. Transfer t2 has locked @p3 and queues behind t1 at @p2. Transfer t3 has locked @p4 and queues behind t2. One crash has frozen four accounts, because 2PC is a **blocking protocol**.',
        fr: 'Le coordinateur a planté sans avoir décidé : t1 garde donc ses verrous. Le virement t2 a verrouillé @p3 et attend derrière t1 à @p2. Le virement t3 a verrouillé @p4 et attend derrière t2. Un seul crash a gelé quatre comptes, car le 2PC est un **protocole bloquant**.',
      },
      short: {
        en: 'Each transfer waits for the previous one, so all four accounts stay locked.',
        fr: 'Chaque virement attend le précédent : les quatre comptes restent verrouillés.',
      },
      holds: [areLocked('abcd')],
      question: {
        premise: {
          en: 'In two-phase commit, the coordinator has crashed without deciding, and there is a padlock on each of four banks. A and B have voted yes to transfer t1. Transfer t2 has locked C, and waits for B’s lock. Transfer t3 has locked D, and waits for C’s lock.',
          fr: 'En 2PC, le coordinateur a planté sans avoir décidé, et chacune des quatre banques porte un cadenas. A et B ont voté oui au virement t1. Le virement t2 a verrouillé C, et attend le verrou de B. Le virement t3 a verrouillé D, et attend le verrou de C.',
        },
        asks: {
          en: 'Suppose the banks can ask each other for the decision. A bank that hasn’t voted on a transfer is still free to abort it. Which padlocks will open?',
          fr: 'Supposons que les banques puissent se consulter pour connaître la décision. Une banque qui n’a pas encore voté sur un virement reste libre de l’annuler. Quels cadenas vont s’ouvrir ?',
        },
        answers: [
          {
            says: { en: 'All four of them', fr: 'Tous les quatre' },
            why: {
              en: '@p1 and @p2 have both voted yes to t1, so neither may abort it.',
              fr: '@p1 et @p2 ont toutes deux voté oui à t1 : aucune n’a donc le droit de l’annuler.',
            },
            right: areLocked(''),
          },
          {
            says: { en: 'Those of C and D', fr: 'Ceux de C et D' },
            why: {
              en: 'Transfer t2 is still waiting for a lock at @p2. That bank hasn’t voted on t2, so it can abort it. @p3 can abort t3 for the same reason.',
              fr: 'Le virement t2 attend toujours un verrou à @p2. Cette banque n’a pas voté sur t2, et peut donc l’annuler. @p3 peut annuler t3 pour la même raison.',
            },
            right: areLocked('ab'),
          },
          {
            says: { en: 'None of them', fr: 'Aucun des quatre' },
            why: {
              en: '@p2 hasn’t voted on t2, and @p3 hasn’t voted on t3, so those two transfers can be aborted.',
              fr: '@p2 n’a pas voté sur t2, ni @p3 sur t3 : ces deux virements peuvent donc être annulés.',
            },
            right: areLocked('abcd'),
          },
        ],
      },
    },
    {
      id: 'cooperative-termination',
      run: COOPERATIVE,
      fromMs: 540,
      until: 640,
      speed: 0.013,
      leadIn: {
        en: 'The banks can now ask each other when their timeout expires. Watch the links between them.',
        fr: 'Les banques peuvent maintenant se consulter quand leur timeout expire. Observez les liens qui les relient.',
      },
      says: {
        en: 'Asking the other banks is called **cooperative termination**. @p2 hasn’t voted on t2, so it aborts t2 and tells @p3. In the same way, @p3 aborts t3 and tells @p4. But neither @p1 nor @p2 knows the outcome of t1, so their accounts stay locked.',
        fr: 'Les banques s’interrogent entre elles : c’est la **terminaison coopérative**. @p2 n’a pas voté sur t2 : elle l’annule et en informe @p3. De même, @p3 annule t3 et en informe @p4. Mais ni @p1 ni @p2 ne connaît le résultat de t1 : leurs comptes restent verrouillés.',
      },
      short: {
        en: '**Cooperative termination** unlocks @p3 and @p4, but t1 keeps its locks.',
        fr: 'La **terminaison coopérative** libère @p3 et @p4, mais t1 garde ses verrous.',
      },
      holds: [areLocked('ab')],
      advice: {
        en: 'Many students expect a commit, since both banks voted yes. Remind them that the votes were only in the coordinator’s memory.',
        fr: 'Beaucoup s’attendent à un commit, puisque les deux banques ont voté oui. Rappelez que les votes n’étaient que dans la mémoire du coordinateur.',
      },
      question: {
        premise: {
          en: 'Transfer t1, between two banks, uses two-phase commit. The coordinator sent PREPARE, and crashed before it had logged any decision. Both banks are still waiting, with their accounts locked.',
          fr: 'Le virement t1, entre deux banques, passe par un 2PC. Le coordinateur a envoyé PREPARE, puis a planté avant d’écrire la moindre décision dans son journal. Les deux banques attendent toujours, et leurs comptes restent verrouillés.',
        },
        asks: {
          en: 'Both banks voted yes to t1. What will the coordinator tell them when it restarts?',
          fr: 'Les deux banques ont voté oui à t1. Que leur dira le coordinateur à son redémarrage ?',
        },
        answers: [
          {
            says: { en: 'To abort', fr: 'D’annuler' },
            why: {
              en: 'Its log holds no decision, so no bank can have been told to commit. Aborting is therefore safe.',
              fr: 'Son journal ne contient aucune décision : aucune banque n’a donc reçu l’ordre de valider. Il peut annuler sans risque.',
            },
            right: bothBanksAre('aborted'),
          },
          {
            says: { en: 'To commit', fr: 'De valider' },
            why: {
              en: 'The coordinator kept the votes only in memory, so it lost them in the crash.',
              fr: 'Le coordinateur ne gardait les votes qu’en mémoire : il les a perdus dans le crash.',
            },
            right: bothBanksAre('committed'),
          },
          {
            says: { en: 'To vote again', fr: 'De revoter' },
            why: {
              en: 'It has no record of t1, so it doesn’t even know which banks took part.',
              fr: 'Il n’a aucune trace de t1 : il ne sait même pas quelles banques y participaient.',
            },
            right: isVotingAgain,
          },
        ],
      },
    },
    {
      id: 'presumed-abort',
      run: COOPERATIVE,
      fromMs: 1330,
      until: 1395,
      speed: 0.013,
      leadIn: {
        en: 'The coordinator has restarted, and the banks are about to ask again. Watch its reply.',
        fr: 'Le coordinateur a redémarré, et les banques vont l’interroger de nouveau. Observez sa réponse.',
      },
      says: {
        en: 'The coordinator restarts and finds no decision in its log. Transfer t1 never reached its **commit point**, the moment when COMMIT is written to that log. So the coordinator tells both banks to abort, and they finally release their locks.',
        fr: 'Le coordinateur redémarre et ne trouve aucune décision dans son journal. Le virement t1 n’a donc jamais atteint son **point de validation**, l’instant où COMMIT est écrit dans ce journal. Le coordinateur demande aux deux banques d’annuler, et elles libèrent enfin leurs verrous.',
      },
      short: {
        en: 'The coordinator’s log holds no decision, so it aborts the transfer.',
        fr: 'Le journal du coordinateur ne contient aucune décision : il annule donc le virement.',
      },
      holds: [areLocked('')],
    },
    {
      id: 'unlogged-decision',
      run: WITHOUT_LOG,
      fromMs: 119,
      until: 240,
      speed: 0.016,
      leadIn: {
        en: 'Here is a new transfer, with a coordinator that has no log. Follow its decision to each bank.',
        fr: 'Voici un nouveau virement, avec un coordinateur sans journal. Suivez sa décision jusqu’à chaque banque.',
      },
      says: {
        en: 'Why does the log matter? This coordinator has none. It decides to commit, and @p1 takes €100 from its account. But the COMMIT message to @p2 is lost, and then the coordinator crashes.',
        fr: 'À quoi sert le journal ? Ce coordinateur n’en a pas. Il décide de valider, et @p1 retire 100 € de son compte. Mais le message COMMIT destiné à @p2 se perd, puis le coordinateur plante.',
      },
      short: {
        en: 'Only @p1 receives COMMIT, and the coordinator crashes without having logged it.',
        fr: 'Seule @p1 reçoit COMMIT, et le coordinateur plante sans l’avoir journalisé.',
      },
      hides: ['queues'],
      holds: [(now) => stateOf(now, 'p1') === 'committed' && stateOf(now, 'p2') === 'prepared'],
    },
    {
      id: 'money-lost',
      run: WITHOUT_LOG,
      fromMs: 535,
      until: 612,
      speed: 0.014,
      leadIn: {
        en: 'The coordinator has restarted, and @p2 is about to ask for the decision. Watch the two balances.',
        fr: 'Le coordinateur a redémarré, et @p2 va réclamer la décision. Observez les deux soldes.',
      },
      says: {
        en: 'The coordinator restarts with no record of its decision. When @p2 asks, the coordinator tells it to abort. One bank has committed and the other has aborted, so €{lost} has left @p1 and will never reach @p2.',
        fr: 'Le coordinateur redémarre sans aucune trace de sa décision. Quand @p2 l’interroge, il lui dit d’annuler. Une banque a validé et l’autre a annulé : {lost} € ont quitté @p1 et n’arriveront jamais à @p2.',
      },
      short: {
        en: 'The coordinator has forgotten its decision. @p2 aborts, and €100 is lost.',
        fr: 'Le coordinateur a oublié sa décision. @p2 annule, et 100 € sont perdus.',
      },
      numbers: (now) => ({ lost: 2000 - balanceOf(now, 'a') - balanceOf(now, 'b') }),
      hides: ['queues'],
      holds: [(now) => now.claims.atomic?.verdict === 'violated'],
    },
  ],
  limits: {
    en: 'The log stops the coordinator from contradicting itself, but it doesn’t prevent blocking. While the coordinator is down, a transfer must wait if all its banks have voted yes. Databases such as Spanner make this rare by replicating the coordinator, so that another copy can take over.',
    fr: 'Le journal empêche le coordinateur de se contredire, mais il n’évite pas le blocage. Tant que le coordinateur est en panne, un virement accepté par toutes les banques doit attendre. Des bases comme Spanner rendent ce cas rare en répliquant le coordinateur, pour qu’une autre copie puisse prendre le relais.',
  },
}
