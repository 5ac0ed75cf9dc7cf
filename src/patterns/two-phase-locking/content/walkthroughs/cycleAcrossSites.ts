// Why locks are held until commit, how they deadlock across sites, and how a probe finds the cycle.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { LockingSettings } from '../../parameters.ts'
import type { LockingTrace } from '../../protocol/trace.ts'
import { balancesOf, countWaits, hasDeadlocked, victimsOf } from '../conditions.ts'
import { CYCLE, QUIET, SAME_ACCOUNT } from '../situations.ts'

export const cycleAcrossSites: Walkthrough<LockingSettings, LockingTrace> = {
  id: 'cycle-across-sites',
  title: { en: 'How is a distributed deadlock found?', fr: 'Comment détecter un interblocage réparti ?' },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'edgeChasing', parameters: QUIET, untilMs: 2500, interventions: CYCLE },
  steps: [
    {
      id: 'lost-update',
      run: { parameters: { ...QUIET, holdLocks: false }, interventions: SAME_ACCOUNT },
      fromMs: 90,
      until: 860,
      speed: 0.09,
      hides: ['cleo'],
      leadIn: {
        en: '@ann and @ben each move €10 out of the account at @a. Watch its padlock and its balance.',
        fr: '@ann et @ben retirent chacun 10 € du compte sur @a. Observez son cadenas et son solde.',
      },
      says: {
        en: 'Each transaction locked the account only while reading it. Both read €100 and both wrote €90, so @a paid out €20 but lost only €10. This **lost update** could not happen if they ran one after the other.',
        fr: 'Chaque transaction n’a verrouillé le compte que le temps de le lire. Toutes deux ont lu 100 € et écrit 90 € : @a a versé 20 €, mais n’en a débité que 10. Cette **mise à jour perdue** serait impossible si elles passaient l’une après l’autre.',
      },
      short: {
        en: 'Both transactions read €100 and wrote €90: a **lost update**.',
        fr: 'Les deux transactions ont lu 100 € et écrit 90 € : c’est une **mise à jour perdue**.',
      },
      nodes: ['a'],
      holds: [(now) => balancesOf(now) === '90 110 110'],
    },
    {
      id: 'hold-the-locks',
      run: { interventions: SAME_ACCOUNT },
      fromMs: 90,
      until: 1180,
      speed: 0.12,
      hides: ['cleo'],
      leadIn: {
        en: 'Now locks are kept until commit. A solid arrow points to a lock’s holder, and a dashed one is a wait.',
        fr: 'Cette fois, les verrous sont gardés jusqu’au commit. Une flèche pleine désigne le détenteur, une flèche en tirets une attente.',
      },
      says: {
        en: 'T2 waited for T1 to commit, so it read €90 and left €80. This is **two-phase locking**: a transaction first acquires its locks, and only then releases any. The result is always that of running the transactions one at a time.',
        fr: 'T2 a attendu le commit de T1 : elle a donc lu 90 € et laissé 80 €. C’est le **verrouillage à deux phases** : une transaction prend tous ses verrous avant d’en libérer un seul. Le résultat est toujours celui d’une exécution des transactions une par une.',
      },
      short: {
        en: 'With **two-phase locking**, T2 waits for T1, and the balance is right.',
        fr: 'Avec le **verrouillage à deux phases**, T2 attend T1, et le solde est juste.',
      },
      nodes: ['a'],
      holds: [(now) => balancesOf(now) === '80 110 110'],
    },
    {
      id: 'two-waits',
      fromMs: 90,
      until: 780,
      speed: 0.08,
      leadIn: {
        en: 'Three transfers now start. Each locks one account, and then needs the next one round the ring.',
        fr: 'Trois virements commencent. Chacun verrouille un compte, puis demande le suivant sur l’anneau.',
      },
      says: {
        en: 'T1 waits for T2 at @b, and T2 waits for T3 at @c. These waits are the edges of the **wait-for graph**. So far they are harmless, because T3 is still running.',
        fr: 'T1 attend T2 sur @b, et T2 attend T3 sur @c. Ces attentes sont les arcs du **graphe d’attente**. Elles sont pour l’instant sans danger, car T3 avance encore.',
      },
      short: {
        en: 'T1 waits for T2, which waits for T3: two edges of the **wait-for graph**.',
        fr: 'T1 attend T2, qui attend T3 : ce sont deux arcs du **graphe d’attente**.',
      },
      nodes: ['b', 'c'],
      holds: [(now) => countWaits(now) === 2 && !hasDeadlocked(now)],
      question: {
        premise: {
          en: 'Three transactions use two-phase locking, with one lock at each of three sites. T1 holds the lock at @a, T2 at @b, and T3 at @c. T1 is waiting at @b, and T2 at @c.',
          fr: 'Trois transactions appliquent le verrouillage à deux phases, avec un verrou sur chacun des trois sites. T1 détient celui de @a, T2 celui de @b, et T3 celui de @c. T1 attend sur @b, et T2 sur @c.',
        },
        asks: {
          en: 'T3 is about to request the lock at @a. Which site will be able to tell, from its own lock table, that something is wrong?',
          fr: 'T3 va demander le verrou sur @a. Quel site pourra voir, dans sa propre table de verrous, que quelque chose ne va pas ?',
        },
        answers: [
          {
            says: { en: 'The one that gets the last request', fr: 'Celui qui reçoit la dernière demande' },
            why: {
              en: '@a only sees T3 waiting for T1. It does not know that T1 is waiting elsewhere.',
              fr: '@a voit seulement que T3 attend T1. Il ignore que T1 attend ailleurs.',
            },
            right: false,
          },
          {
            says: { en: 'All three sites', fr: 'Les trois sites' },
            why: {
              en: 'Each site has a waiting transaction, but that is what any busy lock looks like.',
              fr: 'Chaque site a une transaction en attente, mais c’est le cas de tout verrou très demandé.',
            },
            right: false,
          },
          {
            says: { en: 'None of the sites', fr: 'Aucun des sites' },
            why: {
              en: 'Each site sees a single wait. The cycle only appears when the three are put together.',
              fr: 'Chaque site ne voit qu’une attente. Le cycle n’apparaît que si l’on réunit les trois.',
            },
            right: true,
          },
        ],
      },
    },
    {
      id: 'cycle',
      until: 860,
      speed: 0.03,
      leadIn: { en: 'Follow the request of @cleo to @a.', fr: 'Suivez la demande de @cleo jusqu’à @a.' },
      says: {
        en: 'T3 now waits for T1, which closes a cycle. This is a **deadlock**: none of the three can commit, so none will release its lock. We can see the whole cycle, but each site sees only one ordinary wait.',
        fr: 'T3 attend maintenant T1, ce qui ferme un cycle. C’est un **interblocage** : aucune des trois ne peut être validée, donc aucune ne libérera son verrou. Nous voyons tout le cycle, mais chaque site ne voit qu’une attente ordinaire.',
      },
      short: {
        en: 'The waits form a cycle, a **deadlock** that no site can see on its own.',
        fr: 'Les attentes forment un cycle : un **interblocage** qu’aucun site ne voit à lui seul.',
      },
      holds: [hasDeadlocked],
    },
    {
      id: 'probe',
      until: 1045,
      speed: 0.03,
      leadIn: {
        en: 'At each new wait, a site sends a probe to the holder’s client. Watch what this one collects.',
        fr: 'À chaque nouvelle attente, un site envoie une sonde au client du détenteur. Regardez ce que celle-ci recueille.',
      },
      says: {
        en: 'This is **edge chasing**. Each client passes the probe to the site where it waits, and that site adds the holder of its lock. The probe brings T3 → T1 → T2 to @c, whose lock T3 holds. The path is back at its start.',
        fr: 'C’est la **détection par sondes**. Chaque client transmet la sonde au site où il attend, et ce site y ajoute le détenteur de son verrou. La sonde apporte T3 → T1 → T2 à @c, dont T3 détient le verrou. Le chemin revient à son point de départ.',
      },
      short: {
        en: 'In **edge chasing**, a probe follows the waits until it is back at its start.',
        fr: 'Dans la **détection par sondes**, une sonde suit les attentes jusqu’à son point de départ.',
      },
      nodes: ['c'],
      holds: [(now) => countWaits(now) === 3 && victimsOf(now) === ''],
      question: {
        premise: {
          en: 'Three transactions use two-phase locking across three sites. T1 waits for a lock that T2 holds, T2 waits for T3, and T3 for T1. A probe has followed these waits from site to site, and has come back to its start.',
          fr: 'Trois transactions appliquent le verrouillage à deux phases sur trois sites. T1 attend un verrou que détient T2, T2 attend T3, et T3 attend T1. Une sonde a suivi ces attentes de site en site, et elle est revenue à son point de départ.',
        },
        asks: {
          en: 'The probe will go round once more, to check that these waits still exist. How many transactions must then be aborted?',
          fr: 'La sonde va refaire un tour, pour vérifier que ces attentes existent toujours. Combien de transactions faudra-t-il alors annuler ?',
        },
        answers: [
          {
            says: { en: 'One', fr: 'Une' },
            why: {
              en: 'Removing any one transaction breaks the cycle, and the others can then finish in turn.',
              fr: 'Retirer une seule transaction, n’importe laquelle, brise le cycle. Les autres peuvent alors finir à tour de rôle.',
            },
            right: (now) => victimsOf(now) === 'T3',
          },
          {
            says: { en: 'Two', fr: 'Deux' },
            why: {
              en: 'With one gone, the other two form a chain, and the one at its end can run.',
              fr: 'Dès qu’il en manque une, les deux autres forment une chaîne, dont la dernière peut avancer.',
            },
            right: (now) => now.metrics.aborts === 2,
          },
          {
            says: { en: 'Three', fr: 'Trois' },
            why: {
              en: 'That would waste work, and the three could restart together and deadlock again.',
              fr: 'Ce serait du travail perdu, et les trois pourraient repartir ensemble pour s’interbloquer de nouveau.',
            },
            right: (now) => now.metrics.aborts === 3,
          },
        ],
      },
    },
    {
      id: 'victim',
      until: 1470,
      speed: 0.05,
      leadIn: {
        en: 'Follow the probe on its second lap, then watch the arrows.',
        fr: 'Suivez la sonde pendant son second tour, puis observez les flèches.',
      },
      says: {
        en: 'The second lap found the same waits, so @c chose the youngest transaction, T3, as the **deadlock victim**. @cleo aborted it and released its lock, which went to T2. The cycle is broken.',
        fr: 'Le second tour a retrouvé les mêmes attentes : @c a donc choisi la plus jeune transaction, T3, comme **victime**. @cleo l’a annulée et a libéré son verrou, qui est passé à T2. Le cycle est brisé.',
      },
      short: {
        en: 'The youngest transaction is the **deadlock victim**, and its lock goes to T2.',
        fr: 'La plus jeune transaction est la **victime**, et son verrou passe à T2.',
      },
      nodes: ['cleo'],
      holds: [(now) => victimsOf(now) === 'T3' && countWaits(now) === 1],
    },
    {
      id: 'all-commit',
      until: 2180,
      speed: 0.1,
      leadIn: { en: 'Watch the order in which they finish.', fr: 'Regardez dans quel ordre elles se terminent.' },
      says: {
        en: 'T2 committed, then T1, then T3 on its second attempt. T3 kept its original timestamp. A transaction that is retried therefore ends up as the oldest, which is never the victim.',
        fr: 'T2 a été validée, puis T1, puis T3 à son second essai. T3 a gardé son estampille d’origine. Une transaction relancée finit donc par être la plus ancienne, qui n’est jamais la victime.',
      },
      short: {
        en: 'All three commit, T3 on its second attempt.',
        fr: 'Les trois sont validées, T3 à son second essai.',
      },
      holds: [({ metrics }) => metrics.commits === 3 && metrics.aborts === 1],
    },
    {
      id: 'prevention',
      run: { variant: 'woundWait' },
      fromMs: 470,
      until: 680,
      speed: 0.035,
      leadIn: {
        en: 'We replay the three transfers without probes. Watch what happens when T1 needs the lock of T2.',
        fr: 'Rejouons les trois virements sans sondes. Regardez ce qui se passe quand T1 demande le verrou de T2.',
      },
      says: {
        en: 'With **wound-wait**, an older transaction has a younger holder aborted, so only the younger ever waits for long, and no cycle can last. This needs no probes, but T2 was aborted before there was any deadlock.',
        fr: 'Avec **wound-wait**, une transaction fait annuler le détenteur s’il est plus jeune qu’elle. Seules les plus jeunes attendent donc longtemps, et aucun cycle ne peut durer. Les sondes sont inutiles, mais T2 a été annulée avant tout interblocage.',
      },
      short: {
        en: '**Wound-wait** prevents the deadlock, by aborting T2 just in case.',
        fr: '**Wound-wait** prévient l’interblocage, en annulant T2 par précaution.',
      },
      nodes: ['ben'],
      holds: [(now) => victimsOf(now) === 'T2' && !hasDeadlocked(now)],
    },
  ],
  limits: {
    en: 'Locks make transactions wait, and every way of handling deadlocks aborts some of them, so applications must be ready to retry. None of these rules frees the lock of a client that has crashed. Locking also does not make several sites commit together: that is the job of two-phase commit.',
    fr: 'Les verrous font attendre les transactions, et tout traitement des interblocages en annule certaines : l’application doit savoir les relancer. Aucune de ces règles ne libère le verrou d’un client en panne. Le verrouillage ne garantit pas non plus que plusieurs sites valident ensemble : c’est le rôle de la validation en deux phases.',
  },
}
