// A story about a lost update and write skew, each followed by the isolation level that prevents it.

import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ConsistencySettings } from '../../parameters.ts'
import { replicaFields } from '../../protocol/replica.ts'
import { bank, DEPOSITS, WITHDRAWALS } from '../situations.ts'

function balances({ nodes }: Instant): { x: number; total: number } {
  const { x, y } = replicaFields.of(nodes.ann)
  return { x: Number(x), total: Number(x) + Number(y) }
}

export const isolationLevels: Walkthrough<ConsistencySettings> = {
  id: 'two-accounts-one-rule',
  title: { en: 'What if two transactions overlap?', fr: 'Et si deux transactions se chevauchent ?' },
  minutes: 4,
  run: bank('readCommitted', DEPOSITS),
  shows: 'picture',
  steps: [
    {
      id: 'concurrent-deposits',
      fromMs: 970,
      until: 1450,
      speed: 0.1,
      hides: ['models'],
      leadIn: {
        en: 'Each phone shows its own writes on the right. Watch what @ben and @cleo read.',
        fr: 'Chaque téléphone affiche ses propres écritures à droite. Regardez ce que lisent @ben et @cleo.',
      },
      says: {
        en: '@ann’s replica holds two accounts, x and y, with €{x} in each. @ben deposits €10 into x, while @cleo deposits €20. Each deposit is a transaction, which reads the balance and then writes the new one. So far, @ben and @cleo have both read €{x}.',
        fr: 'Le réplica de @ann tient deux comptes, x et y, qui contiennent chacun {x} €. Puis @ben dépose 10 € sur x, pendant que @cleo dépose 20 € sur le même compte. Chaque dépôt est une transaction, qui lit le solde puis écrit le nouveau. Pour l’instant, @ben et @cleo ont tous deux lu {x} €.',
      },
      short: {
        en: '@ben and @cleo each deposit money into x. Both have read a balance of €{x}.',
        fr: '@ben et @cleo déposent chacun de l’argent sur x. Tous deux ont lu un solde de {x} €.',
      },
      numbers: balances,
      question: {
        premise: {
          en: '@ben deposits €10 into account x, while @cleo deposits €20. Each deposit is a transaction at the read committed level, which reads the balance and then writes the new one. Both have read €{x}.',
          fr: '@ben dépose 10 € sur le compte x, pendant que @cleo y dépose 20 €. Chaque dépôt est une transaction au niveau read committed, qui lit le solde puis écrit le nouveau. Tous deux ont lu {x} €.',
        },
        asks: {
          en: 'The store is linearizable, which means that every read returns the latest value. @cleo will write last. What will x hold when both have finished?',
          fr: 'Le stockage est linéarisable : chaque lecture renvoie la valeur la plus récente. @cleo écrira la dernière. Que contiendra x quand les deux auront terminé ?',
        },
        answers: [
          {
            says: { en: '€60', fr: '60 €' },
            why: {
              en: 'That would need the store to reject the second write. Linearizability does not require it.',
              fr: 'Il faudrait que le stockage refuse la seconde écriture, ce que la linéarisabilité n’exige pas.',
            },
            right: (now) => balances(now).x === 60,
          },
          {
            says: { en: '€70', fr: '70 €' },
            why: {
              en: 'Both transactions read €50, so the second write erases the first deposit.',
              fr: 'Les deux transactions ont lu 50 € : la seconde écriture efface donc le premier dépôt.',
            },
            right: (now) => balances(now).x === 70,
          },
          {
            says: { en: '€80', fr: '80 €' },
            why: {
              en: 'Each read is up to date when it happens, but the balance can change between the read and the write.',
              fr: 'Chaque lecture est à jour au moment où elle a lieu, mais le solde peut changer entre la lecture et l’écriture.',
            },
            right: (now) => balances(now).x === 80,
          },
        ],
      },
    },
    {
      id: 'lost-update',
      until: 2800,
      speed: 0.17,
      hides: ['models'],
      leadIn: {
        en: 'Both transactions now write. Then @dan checks the accounts.',
        fr: 'Les deux transactions vont écrire, puis @dan consultera les comptes.',
      },
      says: {
        en: '@cleo’s write overwrites @ben’s. When @dan checks x, he finds €{x} instead of €80. This is a **lost update**. A database’s **isolation level** decides how it handles transactions that overlap. The level used here, read committed, does not check for conflicts.',
        fr: 'L’écriture de @cleo écrase celle de @ben. Quand @dan consulte x, il y trouve {x} € au lieu de 80 €. C’est une **mise à jour perdue**. Le **niveau d’isolation** d’une base de données détermine comment elle traite les transactions qui se chevauchent. Celui utilisé ici, read committed, ne détecte pas les conflits.',
      },
      short: {
        en: '@cleo’s write overwrites @ben’s, so his deposit is a **lost update**.',
        fr: 'L’écriture de @cleo écrase celle de @ben : c’est une **mise à jour perdue**.',
      },
      numbers: balances,
    },
    {
      id: 'snapshot-isolation',
      run: bank('snapshot', DEPOSITS),
      fromMs: 1650,
      until: 2800,
      speed: 0.16,
      hides: ['models'],
      leadIn: {
        en: 'Here are the same deposits, at a stricter isolation level. Watch the end of @cleo’s transaction.',
        fr: 'Voici les mêmes dépôts, avec un niveau d’isolation plus strict. Surveillez la fin de la transaction de @cleo.',
      },
      says: {
        en: '**Snapshot isolation** is a stricter level. Before a transaction writes to an account, the store checks whether that account has changed since it was read. If so, the transaction is aborted. @cleo’s deposit is aborted, so she can try again, and no money is lost.',
        fr: 'La **snapshot isolation** est un niveau plus strict. Une transaction y est annulée si le compte à modifier a changé depuis qu’elle l’a lu. Le dépôt de @cleo est annulé : elle peut recommencer, et l’argent n’est pas perdu.',
      },
      short: {
        en: '**Snapshot isolation** aborts @cleo’s deposit, because x has changed since she read it.',
        fr: 'La **snapshot isolation** annule le dépôt de @cleo, car x a changé depuis qu’elle l’a lu.',
      },
      holds: [(now) => balances(now).x === 60],
      question: {
        premise: {
          en: 'A store holds two accounts, x and y, and runs its transactions under snapshot isolation. A first run tested deposits. A withdrawal reads both balances, and then writes the account that it takes the money from.',
          fr: 'Un stockage tient deux comptes, x et y, et exécute ses transactions en snapshot isolation. Une première exécution a testé des dépôts. Un retrait lit les deux soldes, puis écrit le compte qu’il débite.',
        },
        asks: {
          en: 'Start again with €50 in each account. A withdrawal is allowed if the total covers it. At the same time, @ben takes €80 from x and @cleo takes €80 from y. Who gets the money?',
          fr: 'Repartons de 50 € par compte. Un retrait est permis si le total des deux comptes le couvre. Au même moment, @ben retire 80 € de x et @cleo retire 80 € de y. Qui obtient l’argent ?',
        },
        answers: [
          {
            says: { en: 'Both of them', fr: 'Les deux' },
            why: {
              en: 'They write different accounts, so snapshot isolation finds no conflict.',
              fr: 'Ils modifient des comptes différents : la snapshot isolation ne détecte donc aucun conflit.',
            },
            right: (now) => balances(now).total < 0,
          },
          {
            says: { en: 'Only @ben', fr: 'Seulement @ben' },
            why: {
              en: 'Snapshot isolation only checks the account that @cleo writes. That is y, which @ben has not changed.',
              fr: 'La snapshot isolation ne vérifie que le compte modifié par @cleo. Or il s’agit de y, auquel @ben n’a pas touché.',
            },
            right: (now) => balances(now).total === 20,
          },
          {
            says: { en: 'Neither of them', fr: 'Aucun des deux' },
            why: {
              en: 'Each of them reads a total of €100, which covers €80.',
              fr: 'Chacun lit un total de 100 €, ce qui suffit pour retirer 80 €.',
            },
            right: (now) => balances(now).total === 100,
          },
        ],
      },
      advice: {
        en: 'Once the result is shown, ask which write was overwritten. None was, and that is how write skew differs from a lost update.',
        fr: 'Une fois le résultat affiché, demandez quelle écriture a été écrasée. Aucune ne l’a été : c’est ce qui distingue le write skew de la mise à jour perdue.',
      },
    },
    {
      id: 'write-skew',
      run: bank('snapshot', WITHDRAWALS),
      fromMs: 950,
      until: 2800,
      speed: 0.2,
      hides: ['models'],
      leadIn: {
        en: 'Watch what each withdrawal reads, and which account it writes.',
        fr: 'Regardez ce que lit chaque retrait, et quel compte il modifie.',
      },
      says: {
        en: 'Both withdrawals commit, and the total falls to −€{overdraft}. Each transaction checked the total without seeing the other withdrawal. This anomaly is called **write skew**. Snapshot isolation allows it, because no write was overwritten.',
        fr: 'Les deux retraits sont validés, et le total tombe à −{overdraft} €. Chaque transaction a vérifié le total sans voir le retrait de l’autre. Cette anomalie s’appelle le **write skew**. La snapshot isolation l’autorise, car aucune écriture n’a été écrasée.',
      },
      short: {
        en: 'Both withdrawals commit, and the total falls to −€{overdraft}. This is **write skew**.',
        fr: 'Les deux retraits sont validés, et le total tombe à −{overdraft} €. C’est le **write skew**.',
      },
      numbers: (now) => ({ overdraft: -balances(now).total }),
    },
    {
      id: 'serializability',
      run: bank('serializable', WITHDRAWALS),
      fromMs: 1650,
      until: 2800,
      speed: 0.16,
      leadIn: {
        en: 'Here are the same withdrawals, at the strictest level. Watch @cleo’s transaction again.',
        fr: 'Voici les mêmes retraits, au niveau le plus strict. Surveillez de nouveau la transaction de @cleo.',
      },
      says: {
        en: '**Serializability** is the strictest level: the result must be the same as if the transactions had run one at a time. The store now checks that none of the accounts that a transaction read has changed. @ben has changed x, so @cleo’s withdrawal is aborted, and €{total} remains.',
        fr: 'La **sérialisabilité** est le niveau le plus strict : le résultat doit être le même que si les transactions s’étaient exécutées une par une. Le stockage vérifie maintenant qu’aucun des comptes lus n’a changé. Comme @ben a modifié x, le retrait de @cleo est annulé, et il reste {total} €.',
      },
      short: {
        en: '**Serializability** aborts @cleo’s withdrawal, so the total stays positive.',
        fr: 'La **sérialisabilité** annule le retrait de @cleo, et le total reste positif.',
      },
      numbers: balances,
      holds: [(now) => balances(now).total === 20],
    },
  ],
  limits: {
    en: 'A stricter isolation level aborts more transactions, and the application has to retry them. The names of the levels vary between databases. For example, Oracle’s “serializable” level is really snapshot isolation.',
    fr: 'Un niveau d’isolation plus strict annule davantage de transactions, que l’application doit alors relancer. Le nom des niveaux varie d’une base de données à l’autre. Par exemple, le niveau « serializable » d’Oracle est en réalité de la snapshot isolation.',
  },
}
