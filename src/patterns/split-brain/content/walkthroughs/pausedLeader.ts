// A story about a paused leader that overwrites newer sales, the fencing token that stops it, and a network partition.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { SplitBrainSettings } from '../../parameters.ts'
import { storageFields } from '../../protocol/storage.ts'
import { DELAYED_WRITE, PAUSED_LEADER, TWO_LEADERS } from '../situations.ts'
import { leads, sold, tokenOf } from './measurements.ts'

export const pausedLeader: Walkthrough<SplitBrainSettings> = {
  id: 'leader-who-overslept',
  title: { en: 'The paused leader', fr: 'Le leader en pause' },
  minutes: 5,
  run: { ...PAUSED_LEADER, parameters: { ...PAUSED_LEADER.parameters, fencing: false } },
  shows: 'picture',
  steps: [
    {
      id: 'lease',
      fromMs: 0,
      until: 1420,
      leadIn: {
        en: 'Watch which server gets the crown, and then follow the first sale.',
        fr: 'Regardez quel serveur reçoit la couronne, puis suivez la première vente.',
      },
      says: {
        en: 'Only one server, the **leader**, may sell tickets. A lock service gives @n1 this role for 10 seconds. Such a temporary right is called a **lease**. The lease comes with a number, token {token}. After each sale, the leader writes the new ticket count to the storage.',
        fr: 'Un seul serveur, le **leader**, a le droit de vendre des billets. Un service de verrous confie ce rôle à @n1 pour 10 secondes : ce droit temporaire est un **bail**. Ce bail porte un numéro, le jeton {token}. Après chaque vente, le leader écrit le nouveau total dans le stockage.',
      },
      short: {
        en: '@n1 holds the **lease**, so it is the only server that sells tickets.',
        fr: '@n1 détient le **bail** : il est donc le seul à vendre des billets.',
      },
      numbers: (now) => ({ token: tokenOf(now, 'n1') }),
      nodes: ['n1', 'lock', 'storage'],
    },
    {
      id: 'gc-pause',
      fromMs: 1880,
      until: 2200,
      speed: 0.07,
      leadIn: {
        en: 'The client buys a second ticket. Follow its request.',
        fr: 'Le client achète un deuxième billet. Suivez sa requête.',
      },
      says: {
        en: 'In the middle of its second sale, @n1 freezes while its garbage collector frees memory. During this **GC pause**, it can neither finish the sale nor renew its lease.',
        fr: 'Au milieu de sa deuxième vente, @n1 se fige, le temps de libérer de la mémoire. Durant cette **pause du ramasse-miettes**, il ne peut ni terminer la vente ni renouveler son bail.',
      },
      short: {
        en: 'A **GC pause** freezes @n1 in the middle of a sale.',
        fr: 'Une **pause du ramasse-miettes** fige @n1 au milieu d’une vente.',
      },
      nodes: ['n1'],
    },
    {
      id: 'lease-expires',
      fromMs: 9000,
      until: 11_920,
      leadIn: {
        en: 'The ring in the lock service is the time left on the lease. Watch what happens when it runs out.',
        fr: 'L’anneau du service de verrous indique le temps qui reste au bail. Regardez ce qui se passe à son terme.',
      },
      says: {
        en: 'The lease expires, so the lock service makes @n2 the leader, with token {token}. @n2 sells two tickets, which brings the count to {sold}. @n1 is still paused and does not know that it has been replaced.',
        fr: 'Le bail expire, et le service de verrous désigne @n2 comme leader, avec le jeton {token}. @n2 vend deux billets, ce qui porte le total à {sold}. Toujours en pause, @n1 ignore qu’il a été remplacé.',
      },
      short: {
        en: 'The lease expires. @n2 takes over and sells two tickets.',
        fr: 'Le bail expire. @n2 prend le relais et vend deux billets.',
      },
      numbers: (now) => ({ token: tokenOf(now, 'n2'), sold: sold(now) }),
      nodes: ['n1', 'n2', 'storage'],
      holds: [(now) => leads(now, 'n1') && leads(now, 'n2')],
      advice: {
        en: 'Most students answer 4. Remind them that the leader keeps the count in its own memory, and ask what that memory contains after the pause.',
        fr: 'La plupart des étudiants répondent 4. Rappelez que le leader garde le total dans sa propre mémoire, et demandez ce qu’elle contient après la pause.',
      },
      question: {
        premise: {
          en: '@n1, the leader with token 33, sold a ticket and stored a count of 1. It paused during its second sale, before writing the new count, which it computes from memory. Its lease expired, and @n2 took over with token {token} and raised the count to {sold}.',
          fr: '@n1, leader avec le jeton 33, a vendu un billet et stocké un total de 1. Il s’est figé pendant sa deuxième vente, avant d’écrire le nouveau total, qu’il calcule en mémoire. Son bail a expiré : @n2 a pris le relais avec le jeton {token}, et porté le total à {sold}.',
        },
        asks: {
          en: '@n1 resumes and finishes its sale. Suppose the storage accepts every write, whatever its token. What count will the storage show?',
          fr: '@n1 reprend et termine sa vente. Supposons que le stockage accepte toutes les écritures, quel que soit leur jeton. Quel total affichera-t-il ?',
        },
        answers: [
          {
            says: { en: '2', fr: '2' },
            why: {
              en: '@n1 remembers a count of 1. It adds its own sale and writes 2.',
              fr: '@n1 en est resté à un total de 1. Il y ajoute sa vente et écrit 2.',
            },
            right: (now) => sold(now) === 2,
          },
          {
            says: { en: '3', fr: '3' },
            why: {
              en: 'The count would stay at 3 only if the storage rejected the write.',
              fr: 'Le total ne resterait à 3 que si le stockage rejetait l’écriture.',
            },
            right: (now) => sold(now) === 3,
          },
          {
            says: { en: '4', fr: '4' },
            why: {
              en: 'Four tickets have indeed been sold, but @n1 does not know about the two sales made by @n2.',
              fr: 'Quatre billets ont bien été vendus, mais @n1 ignore les deux ventes de @n2.',
            },
            right: (now) => sold(now) === 4,
          },
        ],
      },
    },
    {
      id: 'stale-leader',
      hides: ['comparison'],
      fromMs: 16_960,
      until: 17_075,
      speed: 0.025,
      leadIn: {
        en: '@n1 is about to resume. Read the count that its write carries.',
        fr: '@n1 va reprendre. Lisez le total que porte son écriture.',
      },
      says: {
        en: '@n1 resumes without noticing that any time has passed. It is now a **stale leader**. It writes a count of {sold}, and the storage accepts it. The {forgotten} sales made by @n2 are lost, so those seats will be sold again.',
        fr: '@n1 reprend sans remarquer que du temps a passé. C’est désormais un **leader obsolète**. Il écrit un total de {sold}, que le stockage accepte. Les {forgotten} ventes de @n2 sont perdues, et ces places seront donc revendues.',
      },
      short: {
        en: 'The **stale leader** overwrites the count, and two sales are lost.',
        fr: 'Le **leader obsolète** écrase le total, et deux ventes sont perdues.',
      },
      numbers: (now) => ({ sold: sold(now), forgotten: Number(storageFields.of(now.nodes.storage).forgotten) }),
      nodes: ['n1', 'storage'],
      holds: [(now) => now.claims['no-stale-write-accepted']?.verdict === 'violated'],
      advice: {
        en: 'Programmers tend to choose the first answer. Ask them where they would put the check in the code. Then point out that the pause can happen on the very next line.',
        fr: 'Les programmeurs choisissent souvent la première réponse. Demandez-leur où ils placeraient la vérification dans le code. Faites ensuite remarquer que la pause peut survenir à la ligne suivante.',
      },
      question: {
        premise: {
          en: '@n1 held a lease, with token 33, and paused just before writing a ticket count to the storage. The lease expired, and @n2, with token 34, recorded {forgotten} sales. @n1 then resumed, and overwrote them.',
          fr: '@n1 détenait un bail, avec le jeton 33, et s’est figé juste avant d’écrire un total de billets dans le stockage. Le bail a expiré, et @n2, avec le jeton 34, a enregistré {forgotten} ventes. @n1 a ensuite repris, et les a écrasées.',
        },
        asks: {
          en: 'Which measure would reliably prevent these sales from being lost?',
          fr: 'Quelle mesure empêcherait à coup sûr la perte de ces ventes ?',
        },
        answers: [
          {
            says: {
              en: 'The leader checks its lease just before writing',
              fr: 'Le leader vérifie son bail juste avant d’écrire',
            },
            why: {
              en: 'The leader could be paused just after the check, or the network could delay its write.',
              fr: 'Le leader peut être mis en pause juste après la vérification, ou le réseau peut retarder son écriture.',
            },
            right: false,
          },
          {
            says: { en: 'The lease lasts longer', fr: 'Le bail dure plus longtemps' },
            why: {
              en: 'A pause can outlast any lease. A longer lease also delays the replacement of a leader that has really crashed.',
              fr: 'Une pause peut toujours durer plus que le bail. Un bail plus long retarde aussi le remplacement d’un leader qui a vraiment planté.',
            },
            right: false,
          },
          {
            says: {
              en: 'The storage checks the token of each write',
              fr: 'Le stockage vérifie le jeton de chaque écriture',
            },
            why: {
              en: 'The storage has already seen token 34, so it can tell that token 33 belongs to an earlier leader.',
              fr: 'Le stockage a déjà vu le jeton 34. Il peut en déduire que le jeton 33 appartient à un ancien leader.',
            },
            right: true,
          },
        ],
      },
    },
    {
      id: 'fencing-token',
      run: PAUSED_LEADER,
      fromMs: 16_960,
      until: 17_076,
      speed: 0.025,
      leadIn: {
        en: 'The padlock shows the highest token that the storage has seen. Follow the write from @n1.',
        fr: 'Le cadenas indique le plus grand jeton que le stockage a vu. Suivez l’écriture de @n1.',
      },
      says: {
        en: 'Let’s replay the pause, but this time the storage checks tokens. It has already seen token {latest}, so it rejects the write that carries token 33. No sale is lost. A number that is used in this way to shut out old leaders is called a **fencing token**.',
        fr: 'Rejouons la pause avec un stockage qui vérifie les jetons. Il a déjà vu le jeton {latest} : il rejette donc l’écriture qui porte le jeton 33. Aucune vente n’est perdue. Un numéro qui sert ainsi à écarter les anciens leaders s’appelle un **fencing token**.',
      },
      short: {
        en: 'The storage has seen **fencing token** 34, so it rejects token 33.',
        fr: 'Le stockage a vu le **fencing token** 34 : il rejette donc le jeton 33.',
      },
      numbers: (now) => ({ latest: tokenOf(now, 'storage') }),
      nodes: ['n1', 'storage'],
      holds: [(now) => sold(now) === 3 && now.metrics.writesRefused === 1],
    },
    {
      id: 'delayed-write',
      run: DELAYED_WRITE,
      fromMs: 9975,
      until: 10_033,
      speed: 0.008,
      leadIn: {
        en: 'This time, no server pauses. Watch the crowns while the write from @n1 is on its way.',
        fr: 'Cette fois, aucun serveur ne se fige. Surveillez les couronnes pendant que l’écriture de @n1 est en route.',
      },
      says: {
        en: 'Fencing tokens are needed even if no server pauses. Here, @n1 cannot reach the lock service to renew its lease. It sends a write just before the lease expires. @n2 takes over while that write is in transit, so only the storage can still stop it.',
        fr: 'Les fencing tokens servent aussi en l’absence de pause. Ici, @n1 ne peut plus joindre le service de verrous pour renouveler son bail. Il envoie une écriture juste avant l’expiration. @n2 prend le relais pendant que cette écriture est en route : seul le stockage peut encore l’arrêter.',
      },
      short: {
        en: 'A lease can also expire while a write is in transit.',
        fr: 'Un bail peut aussi expirer pendant qu’une écriture est en route.',
      },
      nodes: ['n1', 'n2', 'storage'],
      holds: [
        (now) => leads(now, 'n1') && leads(now, 'n2'),
        (now) => now.metrics.writesRefused === 0 && sold(now) === 0,
      ],
      question: {
        premise: {
          en: '@n1 is the leader, and writes to a storage that checks fencing tokens. The tokens number the successive leaders, and every server knows the current one. So far, a lock service has chosen each leader.',
          fr: '@n1 est leader, et écrit dans un stockage qui vérifie les fencing tokens. Ces jetons numérotent les leaders successifs, et chaque serveur connaît le jeton en cours. Jusqu’ici, un service de verrous désignait chaque leader.',
        },
        asks: {
          en: 'Now there is no lock service: a server appoints itself if the leader falls silent. @n1 is cut off from the other servers, but not from the storage. Whose writes will be accepted?',
          fr: 'Supprimons le service de verrous : un serveur se proclame leader si le leader se tait. @n1 est coupé des autres serveurs, mais pas du stockage. Quelles écritures seront acceptées ?',
        },
        answers: [
          {
            says: { en: 'Those of @n1, which never failed', fr: 'Celles de @n1, qui n’a pas eu de panne' },
            why: {
              en: 'The storage does not know who is healthy. It only compares tokens, and the newer leader has the higher one.',
              fr: 'Le stockage ignore qui est en bon état. Il compare seulement les jetons, et le nouveau leader a le plus grand.',
            },
            right: false,
          },
          {
            says: { en: 'Those of the new leader', fr: 'Celles du nouveau leader' },
            why: {
              en: 'The new leader picks a higher token, which shuts @n1 out as soon as the storage has seen it.',
              fr: 'Le nouveau leader choisit un jeton plus grand, qui écarte @n1 dès que le stockage l’a vu.',
            },
            right: (now) => tokenOf(now, 'storage') === tokenOf(now, 'n2') && now.metrics.writesRefused === 1,
          },
          {
            says: {
              en: 'Both, since no lock service issues tokens',
              fr: 'Les deux, faute de service qui émette les jetons',
            },
            why: {
              en: 'A server can choose its own token. It only has to be higher than the previous ones.',
              fr: 'Un serveur peut choisir lui-même son jeton. Il suffit que celui-ci dépasse les précédents.',
            },
            right: (now) => Number(now.metrics.staleWritesTaken) > 0,
          },
        ],
      },
    },
    {
      id: 'two-leaders',
      run: TWO_LEADERS,
      fromMs: 715,
      until: 2350,
      speed: 0.18,
      leadIn: {
        en: 'The network is about to split. Count the crowns, and then follow each write.',
        fr: 'Le réseau va se scinder. Comptez les couronnes, puis suivez chaque écriture.',
      },
      says: {
        en: 'Each side of the **network partition** now has a leader: this is a **split brain**. Both leaders try to sell a ticket. The storage accepts only the write with the higher token, so the count stays correct.',
        fr: 'Chaque côté de la **partition réseau** a maintenant son leader : c’est un **split-brain**. Les deux leaders tentent de vendre un billet. Le stockage n’accepte que l’écriture qui porte le plus grand jeton, et le total reste donc exact.',
      },
      short: {
        en: 'In a **split brain** there are two leaders, but only the newer one can write.',
        fr: 'Lors d’un **split-brain**, il y a deux leaders, mais seul celui qui a le plus grand jeton écrit.',
      },
      nodes: ['n1', 'n2', 'storage'],
      holds: [(now) => leads(now, 'n1')],
    },
  ],
  limits: {
    en: 'Fencing tokens do not prevent a split brain, but they stop the stale leader from damaging the data. They protect only resources that check them, so a stale leader can still send an email or print a page. To make split brains rarer, require each leader to have the support of a **majority** of the servers.',
    fr: 'Les fencing tokens n’empêchent pas le split-brain, mais ils empêchent le leader obsolète d’abîmer les données. Ils ne protègent que les ressources qui les vérifient : un leader obsolète peut encore envoyer un e-mail ou imprimer une page. Pour rendre le split-brain plus rare, exigez que le leader soit soutenu par une **majorité** des serveurs.',
  },
}
