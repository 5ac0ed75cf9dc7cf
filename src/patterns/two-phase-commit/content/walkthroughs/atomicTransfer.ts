// The first story: both phases of a commit, an abort, and a coordinator that crashes after the commit point.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { TwoPhaseSettings } from '../../parameters.ts'
import type { TwoPhaseTrace } from '../../protocol/trace.ts'
import { balanceOf, bothBanksAre, isVotingAgain, lockOn, stateOf } from './measurements.ts'

/** No transfer waits for a lock in this story. */
const QUEUES = ['queues']
const QUEUES_AND_LOG = [...QUEUES, 'decision-log']

/** A message takes about a second and a half to cross a link. */
const SLOWLY = 0.014

export const atomicTransfer: Walkthrough<TwoPhaseSettings, TwoPhaseTrace> = {
  id: 'all-or-nothing',
  title: { en: 'One transfer, two banks', fr: 'Un virement, deux banques' },
  minutes: 3,
  run: {
    variant: 'presumed-nothing',
    parameters: { participants: 2, requestRate: 0, jitter: 0 },
    untilMs: 2000,
    interventions: [
      'ask client transfer from=a to=b amount=100 at 100ms',
      'ask client transfer from=b to=a amount=5000 at 400ms',
      'ask client transfer from=a to=b amount=200 at 700ms',
      'cut coordinator->p1 from 760ms to 780ms',
      'cut coordinator->p2 from 760ms to 780ms',
      'crash coordinator at 775ms',
      'restart coordinator at 1500ms',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'atomicity',
      fromMs: 99,
      until: 114,
      leadIn: {
        en: 'A client wants to move money between two banks. Follow its request.',
        fr: 'Un client veut virer de l’argent d’une banque à une autre. Suivez sa requête.',
      },
      says: {
        en: 'A client wants to move €100 from @p1 to @p2. Either both banks **commit**, making their change permanent, or both **abort**, discarding it. The request goes to a **coordinator**, whose job is to make them agree.',
        fr: 'Un client veut virer 100 € de @p1 à @p2. Soit les deux banques valident leur modification (**commit**), soit elles l’annulent toutes les deux (**abort**). La requête arrive à un **coordinateur**, chargé de les mettre d’accord.',
      },
      short: {
        en: 'Either both banks **commit** the transfer, or both **abort** it.',
        fr: 'Soit les deux banques valident le virement (**commit**), soit elles l’annulent (**abort**).',
      },
      hides: QUEUES_AND_LOG,
    },
    {
      id: 'prepare',
      until: 167,
      speed: SLOWLY,
      leadIn: {
        en: 'Watch the two padlocks, and then the two empty slots of the coordinator.',
        fr: 'Observez les deux cadenas, puis les deux cases vides du coordinateur.',
      },
      says: {
        en: 'In the **prepare phase**, the coordinator asks whether each bank can commit this transfer, t1. Each bank locks its account, saves the pending change on disk, and votes yes. It has promised to commit if asked, and is **in doubt** until it learns the decision.',
        fr: 'Pendant la **phase de préparation**, le coordinateur demande à chaque banque si elle peut valider ce virement, t1. Chacune verrouille son compte, note sur disque la modification prévue et vote oui. Elle s’engage à valider sur demande, et reste dans l’**incertitude** jusqu’à la décision.',
      },
      short: {
        en: 'In the **prepare phase**, each bank locks its account and votes yes.',
        fr: 'Pendant la **phase de préparation**, chaque banque verrouille son compte et vote oui.',
      },
      hides: QUEUES_AND_LOG,
      holds: [bothBanksAre('prepared'), (now) => balanceOf(now, 'a') === 1000],
      advice: {
        en: 'Many students choose the first answer. Ask them what the coordinator would remember if it crashed at this moment.',
        fr: 'Beaucoup choisissent la première réponse. Demandez de quoi le coordinateur se souviendrait s’il plantait à cet instant.',
      },
      question: {
        premise: {
          en: 'A transfer between two banks uses two-phase commit. The coordinator has asked both banks to prepare. Each has locked its account, saved the pending change on disk and voted yes.',
          fr: 'Un virement entre deux banques passe par une validation en deux phases (2PC). Le coordinateur leur a demandé de se préparer. Chacune a verrouillé son compte, noté sur disque la modification prévue et voté oui.',
        },
        asks: {
          en: 'From what moment is the transfer certain to be made, even if a node crashes and restarts?',
          fr: 'À partir de quand le virement est-il certain, même si un nœud plante et redémarre ?',
        },
        answers: [
          {
            says: { en: 'When the coordinator has both votes', fr: 'Quand le coordinateur a les deux votes' },
            why: {
              en: 'The banks can no longer back out, but the coordinator still can. If it crashed right now, it would forget the votes and abort.',
              fr: 'Les banques ne peuvent plus reculer, mais le coordinateur le peut encore. S’il plantait maintenant, il oublierait les votes et annulerait.',
            },
            right: false,
          },
          {
            says: {
              en: 'When the coordinator saves its decision',
              fr: 'Quand le coordinateur enregistre sa décision',
            },
            why: {
              en: 'From then on, the coordinator will stick to its decision, even if it crashes and restarts.',
              fr: 'Dès lors, le coordinateur s’en tiendra à sa décision, même s’il plante et redémarre.',
            },
            right: true,
          },
          {
            says: {
              en: 'When both banks have changed their balance',
              fr: 'Quand les deux banques ont modifié leur solde',
            },
            why: {
              en: 'The outcome is fixed earlier. When the banks change the balances, they are only applying the coordinator’s decision.',
              fr: 'Le résultat est acquis plus tôt. En modifiant les soldes, les banques ne font qu’appliquer la décision du coordinateur.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'commit-point',
      until: 182,
      leadIn: {
        en: 'The coordinator has a log on its disk. Watch the log, and the links to the banks.',
        fr: 'Le coordinateur tient un journal sur disque. Observez ce journal, et les liens vers les banques.',
      },
      says: {
        en: 'The coordinator has received both yes votes, so it writes COMMIT to its log. That write is the **commit point**: the transfer can no longer abort. Only then does the coordinator start the **commit phase**, by sending its decision to the banks.',
        fr: 'Le coordinateur a reçu les deux votes oui : il écrit donc COMMIT dans son journal. Cette écriture est le **point de validation** : le virement ne peut plus être annulé. C’est seulement ensuite qu’il lance la **phase de validation**, en envoyant sa décision aux banques.',
      },
      short: {
        en: 'The coordinator writes COMMIT to its log. That write is the **commit point**.',
        fr: 'Le coordinateur écrit COMMIT dans son journal : c’est le **point de validation**.',
      },
      hides: QUEUES,
      holds: [bothBanksAre('prepared'), (now) => stateOf(now, 'coordinator') === 'committing'],
    },
    {
      id: 'commit',
      until: 216,
      speed: 0.01,
      leadIn: {
        en: 'The decision is about to reach the banks. Watch their padlocks and their balances.',
        fr: 'La décision va parvenir aux banques. Observez leurs cadenas et leurs soldes.',
      },
      says: {
        en: 'Each bank applies its change, releases its lock, and sends an acknowledgement (ACK). @p1 now holds €900 and @p2 holds €1,100. A change that spans several databases is a **distributed transaction**. Settling it by a vote and then a decision is **two-phase commit** (2PC).',
        fr: 'Chaque banque applique sa modification, libère son verrou et renvoie un acquittement (ACK). Il y a 900 € à @p1 et 1 100 € à @p2. Ce virement entre deux bases est une **transaction distribuée**. Le protocole, un vote puis une décision, est la **validation en deux phases** (2PC).',
      },
      short: {
        en: 'Both banks apply the decision and release their locks. The money has moved.',
        fr: 'Les deux banques appliquent la décision et libèrent leurs verrous. Le virement est fait.',
      },
      hides: QUEUES,
      holds: [bothBanksAre('committed'), (now) => lockOn(now, 'a') === null && balanceOf(now, 'b') === 1100],
    },
    {
      id: 'no-vote',
      fromMs: 399,
      until: 496,
      speed: SLOWLY,
      leadIn: {
        en: 'The client now asks to move €5,000 from @p2 to @p1. Watch the votes.',
        fr: 'Le client demande maintenant de virer 5 000 € de @p2 à @p1. Observez les votes.',
      },
      says: {
        en: 'This transfer would take €5,000 from @p2, which holds only €1,100, so that bank votes no. Each bank is a **participant** in the transaction, and a single no is enough to abort it. The coordinator tells @p1 to discard its change and release its lock. Neither balance changes.',
        fr: 'Ce virement devait retirer 5 000 € à @p2, qui ne détient que 1 100 € : elle vote donc non. Chaque banque est un **participant** à la transaction, et un seul non suffit pour tout annuler. Le coordinateur demande à @p1 d’abandonner sa modification et de libérer son verrou. Aucun solde ne change.',
      },
      short: {
        en: '@p2 votes no, so the transfer aborts at both banks.',
        fr: '@p2 vote non : le virement est annulé dans les deux banques.',
      },
      hides: QUEUES,
      holds: [bothBanksAre('aborted'), (now) => balanceOf(now, 'a') === 900 && balanceOf(now, 'b') === 1100],
    },
    {
      id: 'in-doubt',
      fromMs: 719,
      until: 800,
      speed: 0.012,
      leadIn: {
        en: 'A third transfer begins, of €200. Follow both rounds of messages.',
        fr: 'Un troisième virement commence, de 200 €. Suivez les deux échanges de messages.',
      },
      says: {
        en: 'Both banks vote yes to a third transfer, of €200. The coordinator logs COMMIT, but its messages are lost and it crashes. The banks are now blocked: they have promised to obey a decision that can’t reach them. Until they learn it, their accounts stay locked.',
        fr: 'Les deux banques votent oui à un troisième virement, de 200 €. Le coordinateur écrit COMMIT dans son journal, mais ses messages se perdent, puis il plante. Les banques sont bloquées : elles ont promis de suivre une décision qu’elles ignorent. En l’attendant, leurs comptes restent verrouillés.',
      },
      short: {
        en: 'The coordinator crashes, so both banks are blocked, with their accounts locked.',
        fr: 'Le coordinateur plante : les banques sont bloquées, leurs comptes verrouillés.',
      },
      hides: QUEUES,
      holds: [bothBanksAre('prepared'), (now) => stateOf(now, 'coordinator') === 'crashed'],
      advice: {
        en: 'Someone will suggest that the banks abort after a timeout. Point out that neither bank knows whether the other has already committed.',
        fr: 'Quelqu’un proposera que les banques annulent après un timeout. Faites remarquer qu’aucune ne sait si l’autre a déjà validé.',
      },
      question: {
        premise: {
          en: 'Two banks use two-phase commit, and both vote yes to a transfer of €200. The coordinator logs its decision to commit, but its messages are lost and it crashes. The banks keep their accounts locked.',
          fr: 'Deux banques utilisent le commit en deux phases, et votent toutes deux oui à un virement de 200 €. Le coordinateur note dans son journal sa décision de valider, mais ses messages se perdent, puis il plante. Les banques gardent leurs comptes verrouillés.',
        },
        asks: {
          en: 'The coordinator is about to restart. Neither bank has received its decision. What will it send them?',
          fr: 'Le coordinateur va redémarrer. Aucune banque n’a reçu sa décision. Que va-t-il leur envoyer ?',
        },
        answers: [
          {
            says: { en: 'COMMIT, to finish the transfer', fr: 'COMMIT, pour terminer le virement' },
            why: {
              en: 'The COMMIT record is on the coordinator’s disk, so it survives the crash.',
              fr: 'L’enregistrement COMMIT est sur le disque du coordinateur : il survit donc au crash.',
            },
            right: (now) => balanceOf(now, 'a') === 700 && balanceOf(now, 'b') === 1300,
          },
          {
            says: { en: 'ABORT, to be on the safe side', fr: 'ABORT, par mesure de prudence' },
            why: {
              en: 'The coordinator can’t know that its messages were lost. One bank might have committed already.',
              fr: 'Le coordinateur ignore que ses messages se sont perdus. Une banque a peut-être déjà validé.',
            },
            right: bothBanksAre('aborted'),
          },
          {
            says: { en: 'PREPARE, to collect the votes again', fr: 'PREPARE, pour refaire le vote' },
            why: {
              en: 'It has forgotten the votes, but it no longer needs them. The transfer has passed its commit point.',
              fr: 'Il a oublié les votes, mais n’en a plus besoin : le virement a franchi son point de validation.',
            },
            right: isVotingAgain,
          },
        ],
      },
    },
    {
      id: 'recovery',
      fromMs: 1495,
      until: 1552,
      speed: SLOWLY,
      leadIn: {
        en: 'The coordinator restarts. Watch what it sends.',
        fr: 'Le coordinateur redémarre. Regardez ce qu’il envoie.',
      },
      says: {
        en: 'The coordinator restarts, finds COMMIT in its log, and sends the decision again. Both banks commit, so @p1 holds €700 and @p2 holds €1,300. The crash delayed the transfer, but didn’t change its outcome.',
        fr: 'Le coordinateur redémarre, retrouve COMMIT dans son journal et renvoie sa décision. Les deux banques valident : il y a 700 € à @p1 et 1 300 € à @p2. Le crash a retardé le virement, sans en changer le résultat.',
      },
      short: {
        en: 'The coordinator finds COMMIT in its log and resends it, so both banks commit.',
        fr: 'Le coordinateur retrouve COMMIT dans son journal et le renvoie : les deux banques valident.',
      },
      hides: QUEUES,
      holds: [(now) => balanceOf(now, 'a') === 700 && balanceOf(now, 'b') === 1300],
    },
  ],
  limits: {
    en: 'Two-phase commit guarantees an **atomic commit**: all the banks commit, or none does. The price is that it is a **blocking protocol**. A bank that has voted yes must keep its account locked until it learns the decision, however long the coordinator is down.',
    fr: 'Le 2PC garantit une **validation atomique** : toutes les banques valident, ou aucune. En contrepartie, c’est un **protocole bloquant**. Une banque qui a voté oui doit garder son compte verrouillé tant qu’elle ignore la décision, quelle que soit la durée de la panne du coordinateur.',
  },
}
