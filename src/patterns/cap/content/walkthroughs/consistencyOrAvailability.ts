// A story about two ATMs and a partition. It goes on to a quorum of five ATMs, and to the trade-off without a partition.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { CapSettings } from '../../parameters.ts'
import { atmFields } from '../../protocol/atm.ts'
import { DOUBLE_WITHDRAWAL, MINORITY_AND_MAJORITY, READ_DURING_REPLICATION, SCRIPTED } from '../situations.ts'

export const consistencyOrAvailability: Walkthrough<CapSettings> = {
  id: 'answer-or-be-right',
  title: { en: 'Consistency or availability?', fr: 'Cohérence ou disponibilité ?' },
  minutes: 5,
  run: {
    variant: 'cp',
    parameters: SCRIPTED,
    untilMs: 10_000,
    interventions: ['ask b balance at 1s', ...DOUBLE_WITHDRAWAL],
  },
  shows: 'picture',
  steps: [
    {
      id: 'primary',
      fromMs: 980,
      until: 1130,
      speed: 0.03,
      leadIn: {
        en: 'Two cash machines share one account. A customer in @b asks for the balance: follow the request.',
        fr: 'Deux distributeurs partagent un compte. À @b, un client demande le solde : suivez sa requête.',
      },
      says: {
        en: 'Two cash machines (ATMs), in @a and @b, each hold a **replica**, or copy, of one bank account. @a is the primary: it has the final say on every request. When a customer in @b asks for the balance, @b checks with @a first. That takes {ms} ms, and the response is correct.',
        fr: 'Deux distributeurs de billets, à @a et à @b, ont chacun un **réplica**, c’est-à-dire une copie, du même compte. Celui d’@a est le primaire : il a le dernier mot sur chaque requête. Avant d’afficher le solde, le distributeur de @b consulte @a. Cela prend {ms} ms, et la réponse est correcte.',
      },
      short: {
        en: '@b checks with the primary, @a, before it shows the balance.',
        fr: '@b consulte le primaire, @a, avant d’afficher le solde.',
      },
      numbers: (now) => ({ ms: Math.round(Number(now.metrics.latencyP50Ms)) }),
      hides: ['true-balance'],
    },
    {
      id: 'partition',
      fromMs: 1900,
      until: 3100,
      leadIn: {
        en: 'The network is about to fail, and a customer is coming to @a. Watch the two balances.',
        fr: 'Le réseau va tomber en panne, et un client arrive à @a. Surveillez les deux soldes.',
      },
      says: {
        en: 'A **network partition** now blocks every message between the two ATMs. A customer in @a withdraws all €100. The update cannot reach @b, whose replica still says €100.',
        fr: 'Une **partition réseau** bloque maintenant tous les messages entre les deux distributeurs. Un client retire les 100 € à @a. La mise à jour ne parvient pas à @b, dont le réplica indique toujours 100 €.',
      },
      short: {
        en: '@a pays out €100, but a **network partition** hides that from @b.',
        fr: '@a verse 100 €, mais une **partition réseau** empêche @b de l’apprendre.',
      },
      question: {
        premise: {
          en: 'Two cash machines (ATMs), in @a and @b, each hold a replica of an account with €100. @a is the primary, and the system puts consistency first. A network partition now separates them, and a customer withdraws all €100 in @a.',
          fr: 'Deux distributeurs, à @a et à @b, ont chacun un réplica d’un compte qui contient 100 €. @a est le primaire, et le système privilégie la cohérence. Une partition réseau les sépare maintenant, et un client retire les 100 € à @a.',
        },
        asks: {
          en: 'Another customer now asks for €100 in @b. What does that ATM do?',
          fr: 'Un autre client demande maintenant 100 € à @b. Que fait ce distributeur ?',
        },
        answers: [
          {
            says: { en: 'It pays out the €100', fr: 'Il verse les 100 €' },
            why: {
              en: 'Its replica does say €100, but @b checks with the primary before every response.',
              fr: 'Son réplica indique bien 100 €, mais @b consulte le primaire avant chaque réponse.',
            },
            right: (now) => atmFields.of(now.nodes.b).balance === 0,
          },
          {
            says: { en: 'It says the account is empty', fr: 'Il annonce un compte vide' },
            why: {
              en: 'That would be the correct response, but no message reaches @b, so it cannot know about the withdrawal.',
              fr: 'Ce serait la bonne réponse, mais @b ne reçoit aucun message : il ne peut pas connaître le retrait.',
            },
            right: (now) => now.metrics.ok === 3 && now.metrics.wrongAnswers === 0,
          },
          {
            says: { en: 'It waits, then gives up', fr: 'Il attend, puis abandonne' },
            why: {
              en: 'Its request to the primary is lost. It cannot tell whether the money is still there, so it has no safe response.',
              fr: 'Sa demande au primaire se perd. Ne sachant pas si l’argent est encore là, il n’a aucune réponse sûre à donner.',
            },
            right: (now) => now.claims['always-answers']?.verdict === 'violated',
          },
        ],
      },
      advice: {
        en: 'Ask a student to play the ATM in @b. Which messages have they received, and what will they tell the customer?',
        fr: 'Demandez à un étudiant de jouer le distributeur de @b. Quels messages a-t-il reçus, et que va-t-il dire au client ?',
      },
    },
    {
      id: 'consistency-first',
      fromMs: 3980,
      until: 5150,
      speed: 0.15,
      leadIn: {
        en: 'A customer in @b asks for €100. The ring shows how long the ATM will wait.',
        fr: 'À @b, un client demande 100 €. L’anneau indique combien de temps le distributeur attendra.',
      },
      says: {
        en: '@b cannot reach the primary, so the request times out and the customer gets no money. The system keeps its **consistency**: every response matches the true balance. But it loses **availability**, because a working ATM has failed to serve a customer.',
        fr: '@b ne peut pas joindre le primaire : la requête expire, et rien n’est versé. Le système garde sa **cohérence**, car toutes ses réponses sont conformes au solde réel. Mais il perd sa **disponibilité**, puisqu’un distributeur en état de marche n’a pas servi son client.',
      },
      short: {
        en: '@b pays nothing. The system keeps **consistency** but loses **availability**.',
        fr: '@b ne verse rien. Le système garde sa **cohérence**, mais perd sa **disponibilité**.',
      },
      nodes: ['b'],
      parts: ['response-b'],
      holds: [(now) => now.metrics.wrongAnswers === 0 && now.claims['always-answers']?.verdict === 'violated'],
    },
    {
      id: 'cap-theorem',
      twin: { variant: 'ap' },
      fromMs: 3980,
      until: 5150,
      speed: 0.15,
      leadIn: {
        en: 'The same customer comes to @b in two different systems. Compare what they get.',
        fr: 'Le même client se présente à @b dans deux systèmes différents. Comparez ce qu’il obtient.',
      },
      says: {
        en: 'The alternative is to put availability first. @b then reads an outdated balance from its own replica. Because of this **stale read**, it pays out the same €100 again. This is the **CAP theorem**: during a partition (P), a system must choose between consistency (CP) and availability (AP).',
        fr: 'L’autre option est de privilégier la disponibilité. @b se fie alors à son réplica, qui n’est plus à jour : c’est une **lecture obsolète**, et les mêmes 100 € sont versés deux fois. Voilà le **théorème CAP** : pendant une partition (P), il faut choisir entre la cohérence (CP) et la disponibilité (AP, pour availability).',
      },
      short: {
        en: 'The **CAP theorem**: in a partition, @b either does not respond or risks being wrong.',
        fr: '**Théorème CAP** : pendant une partition, soit @b ne répond pas, soit il risque de se tromper.',
      },
      nodes: ['b'],
      parts: ['response-b'],
      hides: ['true-balance'],
      holds: [(now) => now.metrics.wrongAnswers === 0, (now) => now.twin?.metrics.wrongAnswers === 1],
      question: {
        premise: {
          en: 'Two cash machines, in @a and @b, each hold a replica of an account that had €100. They put availability first (AP), so each paid out €100 during a network partition.',
          fr: 'Deux distributeurs, à @a et à @b, ont chacun un réplica d’un compte qui contenait 100 €. Ils privilégient la disponibilité (AP) : chacun a donc versé 100 € pendant une partition réseau.',
        },
        asks: {
          en: 'In the AP system, both replicas now show €0. They synchronize by exchanging the operations that they have recorded. What will they show once the network has healed?',
          fr: 'Dans le système AP, les deux réplicas indiquent maintenant 0 €. Ils se synchronisent en échangeant les opérations qu’ils ont enregistrées. Qu’indiqueront-ils une fois le réseau rétabli ?',
        },
        answers: [
          {
            says: { en: '€0 on both', fr: '0 € tous les deux' },
            why: {
              en: 'The two numbers are equal, but each replica has counted a different withdrawal. Both must be counted.',
              fr: 'Les deux nombres sont égaux, mais chaque réplica a compté un retrait différent. Il faut compter les deux.',
            },
            right: ({ nodes }) => atmFields.of(nodes.a).balance === 0 && atmFields.of(nodes.b).balance === 0,
          },
          {
            says: { en: '−€100 on both', fr: '−100 € tous les deux' },
            why: {
              en: 'Each replica learns of the other withdrawal, and subtracts it too.',
              fr: 'Chaque réplica apprend l’autre retrait, et le déduit à son tour.',
            },
            right: ({ nodes }) => atmFields.of(nodes.a).balance === -100 && atmFields.of(nodes.b).balance === -100,
          },
          {
            says: { en: '€0 in @a, −€100 in @b', fr: '0 € à @a, −100 € à @b' },
            why: {
              en: 'There is only one account. Whichever ATM paid second, both replicas must end up with the same balance.',
              fr: 'Il n’y a qu’un compte. Peu importe qui a payé en second : les deux réplicas doivent finir avec le même solde.',
            },
            right: ({ nodes }) => atmFields.of(nodes.a).balance !== atmFields.of(nodes.b).balance,
          },
        ],
      },
    },
    {
      id: 'reconciliation',
      run: { variant: 'ap' },
      fromMs: 6900,
      until: 7500,
      leadIn: {
        en: 'We stay with the AP system, and the network is about to heal. Watch the updates cross.',
        fr: 'Restons dans le système AP, dont le réseau va être rétabli. Regardez passer les mises à jour.',
      },
      says: {
        en: 'Both ATMs have paid out. When the network heals, each tells the other about its withdrawal. This is called **reconciliation**. The replicas agree again, but the balance is −€100, and the bank has to get its money back.',
        fr: 'Une fois le réseau rétabli, chaque distributeur signale son retrait à l’autre : c’est la **réconciliation**. Les réplicas sont de nouveau d’accord, mais le solde est de −100 €, et la banque doit récupérer son argent.',
      },
      short: {
        en: 'After **reconciliation**, both replicas show that the account is overdrawn.',
        fr: 'Après la **réconciliation**, les deux réplicas indiquent que le compte est à découvert.',
      },
      holds: [({ nodes }) => atmFields.of(nodes.a).balance === -100 && atmFields.of(nodes.b).balance === -100],
      question: {
        premise: {
          en: 'Cash machines (ATMs) each hold a replica of one bank account. With two ATMs that put availability first, a network partition let each of them pay out the same €100.',
          fr: 'Des distributeurs ont chacun un réplica d’un même compte bancaire. Avec deux distributeurs qui privilégiaient la disponibilité, une partition réseau a permis à chacun de verser les mêmes 100 €.',
        },
        asks: {
          en: 'Now take five ATMs with no primary, and put consistency first. A partition separates two of them from the other three. Which side can safely pay out?',
          fr: 'Prenons maintenant cinq distributeurs, sans primaire, et privilégions la cohérence. Une partition isole deux distributeurs des trois autres. Quel côté peut payer sans risque ?',
        },
        answers: [
          {
            says: { en: 'The larger side', fr: 'Le plus grand côté' },
            why: {
              en: 'Only one side can have more than half of the ATMs, so only one side will pay out.',
              fr: 'Un seul côté peut réunir plus de la moitié des distributeurs : un seul côté paiera donc.',
            },
            right: (now) => now.metrics.ok === 1 && atmFields.of(now.nodes.c).balance === 0,
          },
          {
            says: { en: 'Both sides', fr: 'Les deux côtés' },
            why: {
              en: 'Each side could then pay out the same €100.',
              fr: 'Chaque côté pourrait alors verser les mêmes 100 €.',
            },
            right: (now) => now.metrics.ok === 2,
          },
          {
            says: { en: 'Neither side', fr: 'Aucun des deux côtés' },
            why: {
              en: 'That is stricter than necessary. The larger side can keep paying out, as long as the smaller side stops.',
              fr: 'C’est plus strict que nécessaire. Le plus grand groupe peut continuer, du moment que le plus petit s’arrête.',
            },
            right: (now) => now.metrics.ok === 0,
          },
        ],
      },
    },
    {
      id: 'majority-quorum',
      run: { parameters: { ...SCRIPTED, machines: 5 }, interventions: MINORITY_AND_MAJORITY },
      fromMs: 2980,
      until: 4800,
      leadIn: {
        en: 'A customer comes to @a, and later another to @c. Count the ATMs that each request reaches.',
        fr: 'Un client arrive à @a, puis un autre à @c. Comptez les distributeurs que chaque requête atteint.',
      },
      says: {
        en: 'Each request now needs the agreement of three ATMs out of five, which is a **majority quorum**. The ATM in @c can reach those in @d and @e, so it pays out. @a can only reach @b, so its request times out. Only the minority side loses availability.',
        fr: 'Chaque requête exige maintenant l’accord de trois distributeurs sur cinq : c’est un **quorum majoritaire**. Celui de @c peut joindre @d et @e : il verse donc l’argent. Celui d’@a ne peut joindre que @b, et sa requête expire. Seul le côté minoritaire devient indisponible.',
      },
      short: {
        en: 'The side with a **majority quorum** keeps serving customers, and the minority stops.',
        fr: 'Le côté qui a un **quorum majoritaire** continue de servir ses clients, et la minorité s’arrête.',
      },
      question: {
        premise: {
          en: 'Cash machines (ATMs) each hold a replica of an account with €100. We have tried two of them, in @a and @b, and then five. They can put either consistency or availability first.',
          fr: 'Des distributeurs ont chacun un réplica d’un compte qui contient 100 €. Nous en avons essayé deux, à @a et à @b, puis cinq. Ils peuvent privilégier la cohérence ou la disponibilité.',
        },
        asks: {
          en: 'Go back to two ATMs that put availability first, with no partition. Messages take 50 ms. @a pays out the €100, and 20 ms later a customer in @b asks for the balance. What do they see?',
          fr: 'Revenons à deux distributeurs qui privilégient la disponibilité, sans partition. Un message met 50 ms. @a verse les 100 €. À @b, un client demande le solde 20 ms plus tard. Que voit-il ?',
        },
        answers: [
          {
            says: { en: '€100, immediately', fr: '100 €, immédiatement' },
            why: {
              en: 'The update is still on its way, and @b responds from its own replica.',
              fr: 'La mise à jour est encore en route, et @b répond d’après son propre réplica.',
            },
            right: (now) => Number(now.metrics.wrongAnswers) > 0,
          },
          {
            says: { en: '€0, immediately', fr: '0 €, immédiatement' },
            why: {
              en: 'Even a healthy network takes time. Here, the update needs 50 ms to reach @b.',
              fr: 'Même un réseau en bon état demande du temps. Ici, la mise à jour met 50 ms à atteindre @b.',
            },
            right: (now) => now.metrics.wrongAnswers === 0,
          },
          {
            says: { en: '€0, after a short wait', fr: '0 €, après une courte attente' },
            why: {
              en: 'That is what a CP system does. An AP system doesn’t wait, and @b has no way to know that an update is coming.',
              fr: 'C’est ce que fait un système CP. Un système AP n’attend pas, et @b ignore qu’une mise à jour arrive.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'The CAP theorem only covers partitions, which are rare. This question is about normal operation, where designers face a different trade-off.',
        fr: 'Le théorème CAP ne concerne que les partitions, qui sont rares. Cette question porte sur le fonctionnement normal, où le compromis est différent.',
      },
    },
    {
      id: 'latency-trade-off',
      run: { variant: 'ap', interventions: READ_DURING_REPLICATION.slice(0, 2) },
      twin: { variant: 'cp' },
      fromMs: 990,
      until: 1150,
      speed: 0.025,
      leadIn: {
        en: 'Watch the update travel to @b in both systems, and compare when each customer gets a response.',
        fr: 'Suivez la mise à jour vers @b dans les deux systèmes, et comparez le moment où chaque client obtient sa réponse.',
      },
      says: {
        en: '@a pays out €100, and a customer in @b reads the balance just before the update arrives. The AP system responds immediately, but shows the old €100. The CP system shows €0, but takes 100 ms. Without a partition, the price of consistency is **latency**.',
        fr: '@a verse 100 €, et un client consulte le solde à @b juste avant l’arrivée de la mise à jour. Le système AP répond immédiatement, mais affiche encore 100 €. Le système CP affiche 0 €, mais met 100 ms à répondre. Sans partition, la cohérence se paie en **latence**.',
      },
      short: {
        en: 'Without a partition, the trade-off is between consistency and **latency**.',
        fr: 'Sans partition, le compromis se fait entre la cohérence et la **latence**.',
      },
      nodes: ['b'],
      parts: ['response-b'],
      holds: [
        (now) => now.metrics.wrongAnswers === 1 && now.twin?.metrics.wrongAnswers === 0 && now.twin.metrics.ok === 2,
      ],
    },
  ],
  limits: {
    en: 'You cannot choose to avoid partitions. You can only choose how the system behaves when one happens. The theorem says nothing about crashes or speed. A database is also rarely just CP or AP, because many let you choose for each request.',
    fr: 'On ne peut pas choisir d’éviter les partitions. On choisit seulement le comportement du système quand il en survient une. Le théorème ne dit rien des crashs ni de la vitesse. Enfin, une base de données est rarement purement CP ou AP : beaucoup permettent de choisir requête par requête.',
  },
}
