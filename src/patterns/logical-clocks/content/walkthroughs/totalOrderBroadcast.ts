// A story about total order broadcast: two concurrent messages, sorted by timestamp and delivered once acknowledged.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ClockSettings } from '../../parameters.ts'
import { CONCURRENT_BROADCASTS, EXACT, NO_QUEUE } from '../situations.ts'
import { haveDelivered, holdBack } from './conditions.ts'

export const totalOrderBroadcast: Walkthrough<ClockSettings> = {
  id: 'one-order-for-all',
  title: { en: 'How can replicas agree on an order?', fr: 'Comment imposer le même ordre à tous les réplicas ?' },
  minutes: 4,
  run: { variant: 'totalOrderBroadcast', parameters: EXACT, untilMs: 2000, interventions: CONCURRENT_BROADCASTS },
  shows: 'picture',
  steps: [
    {
      id: 'divergence',
      run: { parameters: NO_QUEUE },
      fromMs: 995,
      until: 1030,
      leadIn: {
        en: '@n1 and @n2 broadcast at almost the same time. Compare the order of the letters on the three lines.',
        fr: '@n1 et @n2 diffusent un message presque en même temps. Comparez l’ordre des lettres sur les trois lignes.',
      },
      says: {
        en: 'Three **replicas** store a bank account. @n1 broadcasts a deposit (A) just as @n2 broadcasts an interest payment (B). Each node delivers the messages to its application as they arrive: A first on @n1, but B first on the others. Interest depends on the balance, so the replicas no longer agree.',
        fr: 'Trois **réplicas** stockent un compte bancaire. @n1 diffuse un dépôt (A) au moment où @n2 diffuse un versement d’intérêts (B). Chaque nœud livre les messages à son application dès leur arrivée : @n1 commence par A, et les autres par B. Comme les intérêts dépendent du solde, les réplicas divergent.',
      },
      short: {
        en: 'The replicas deliver A and B in different orders, so they diverge.',
        fr: 'Les réplicas livrent A et B dans des ordres différents, et leurs données divergent.',
      },
      holds: [haveDelivered('A,B', 'n1'), haveDelivered('B,A', 'n2', 'n3')],
    },
    {
      id: 'sorted-queue',
      fromMs: 995,
      until: 1009,
      leadIn: {
        en: 'Here are the same broadcasts, each with a timestamp. Watch what the senders do with their own messages.',
        fr: 'Voici les mêmes diffusions, chacune avec une estampille. Regardez ce que les émetteurs font de leur propre message.',
      },
      says: {
        en: 'With **total order broadcast**, each node puts every message, including its own, in a **hold-back queue**. A message stays there until all its receivers confirm it. The queue is sorted by **Lamport timestamp**. Here, A and B both have timestamp 1. In a tie, the message from the lower-numbered node goes first.',
        fr: 'Avec la **diffusion totalement ordonnée**, chaque nœud place tous les messages, même les siens, dans une **file de rétention**. Un message y reste jusqu’à ce que ses destinataires confirment l’avoir reçu. La file est triée par **estampille de Lamport**. Ici, A et B portent tous deux l’estampille 1. En cas d’égalité, priorité au nœud qui a le plus petit numéro.',
      },
      short: {
        en: 'Messages wait in a queue, sorted by timestamp and then by sender.',
        fr: 'Les messages attendent dans une file, triée par estampille puis par émetteur.',
      },
      holds: [holdBack('A', 'n1'), holdBack('B', 'n2')],
      question: {
        premise: {
          en: 'In total order broadcast, each of three nodes queues every message, including its own. The queue is sorted by Lamport timestamp, and then by the sender’s number, lowest first. n2 has broadcast B, and a moment later n1 has broadcast A. Both have timestamp 1.',
          fr: 'En diffusion totalement ordonnée, chacun des trois nœuds met en file tous les messages, même les siens. La file est triée par estampille de Lamport, puis par numéro d’émetteur croissant. n2 a diffusé B, et un instant plus tard n1 a diffusé A. Tous deux portent l’estampille 1.',
        },
        asks: {
          en: 'B is about to reach @n1 and @n3. A will reach @n2 and @n3 a little later. Which nodes will then have A first in their queue?',
          fr: 'B va atteindre @n1 et @n3. A atteindra @n2 et @n3 un peu plus tard. Quels nœuds auront alors A en tête de leur file ?',
        },
        answers: [
          {
            says: { en: 'All three', fr: 'Les trois' },
            why: {
              en: 'Every node applies the same rule: the timestamps are equal, and @n1 has a lower number than @n2.',
              fr: 'Tous appliquent la même règle : les estampilles sont égales, et @n1 a un numéro plus petit que @n2.',
            },
            right: holdBack('A,B', 'n1', 'n2', 'n3'),
          },
          {
            says: { en: 'Only @n1', fr: 'Seulement @n1' },
            why: {
              en: 'That is the order of arrival. It differs from node to node, so the queue cannot rely on it.',
              fr: 'C’est l’ordre d’arrivée. Comme il varie d’un nœud à l’autre, la file ne peut pas s’y fier.',
            },
            right: holdBack('B,A', 'n2', 'n3'),
          },
          {
            says: { en: 'None of them', fr: 'Aucun' },
            why: {
              en: 'B was sent first, but no node can know that. The two messages have the same timestamp.',
              fr: 'B est parti le premier, mais aucun nœud ne peut le savoir. Les deux messages portent la même estampille.',
            },
            right: holdBack('B,A', 'n1', 'n2', 'n3'),
          },
        ],
      },
    },
    {
      id: 'acknowledgements',
      until: 1022,
      leadIn: {
        en: 'Watch the queue at the tip of each line, and what a node sends when a message reaches it.',
        fr: 'Observez la file au bout de chaque ligne, et ce qu’un nœud envoie quand un message lui parvient.',
      },
      says: {
        en: 'All three queues now hold A and then B. Before delivering a message, a node must be sure that no message with a smaller timestamp is on its way. That is why every node that receives the message sends an **acknowledgement** (ack) to the rest of the group. The acks for A are still in transit, so A has to wait.',
        fr: 'Les trois files contiennent maintenant A puis B. Avant de livrer un message, un nœud doit être sûr qu’aucun message d’estampille plus petite n’est en route. C’est pourquoi chaque nœud qui reçoit le message envoie un **acquittement** (ack) au reste du groupe. Les acks qui confirment la réception de A ne sont pas encore arrivés : ce message doit donc attendre.',
      },
      short: {
        en: 'The queues agree, but A needs an **acknowledgement** from each receiver.',
        fr: 'Les files sont identiques, mais A attend encore l’**acquittement** de chaque destinataire.',
      },
      holds: [holdBack('A,B', 'n1', 'n2', 'n3')],
    },
    {
      id: 'same-order',
      until: 1030,
      leadIn: {
        en: 'Each tick is an ack. Follow the last ones to their destinations.',
        fr: 'Chaque coche est un ack. Suivez les derniers jusqu’à leur destination.',
      },
      says: {
        en: 'The acks arrive. Links keep messages in order, so anything that a node sent before its ack has already arrived. Anything that it broadcasts later will have a larger timestamp than A, so A stays first in the queue. Every node delivers A and then B, and the replicas stay identical.',
        fr: 'Les acks arrivent. Comme chaque lien conserve l’ordre des messages, tout ce qu’un nœud a envoyé avant son ack est déjà arrivé. Ce qu’il diffusera ensuite aura une estampille plus grande que celle de A, qui restera donc en tête de la file. Tous les nœuds livrent A puis B, et les réplicas restent identiques.',
      },
      short: {
        en: 'Once the acks have arrived, every node delivers A and then B.',
        fr: 'Une fois les acks arrivés, tous les nœuds livrent A puis B.',
      },
      holds: [haveDelivered('A,B', 'n1', 'n2', 'n3')],
      question: {
        premise: {
          en: 'Three nodes use total order broadcast, based on Lamport timestamps and acknowledgements, with no failure detector. n1 and n2 each broadcast one message, and all three nodes delivered them in the same order.',
          fr: 'Trois nœuds utilisent une diffusion totalement ordonnée, fondée sur des estampilles de Lamport et des acquittements, sans détecteur de pannes. n1 et n2 ont chacun diffusé un message, et les trois nœuds les ont livrés dans le même ordre.',
        },
        asks: {
          en: 'Suppose that @n3 had crashed before the two broadcasts. What would @n1 and @n2 deliver?',
          fr: 'Supposons que @n3 ait planté avant les deux diffusions. Que livreraient @n1 et @n2 ?',
        },
        answers: [
          {
            says: { en: 'Both messages, in the same order', fr: 'Les deux messages, dans le même ordre' },
            why: {
              en: 'Two nodes out of three are a majority, but this protocol needs an ack from every receiver.',
              fr: 'Deux nœuds sur trois forment une majorité, mais ce protocole exige un ack de chaque destinataire.',
            },
            right: haveDelivered('A,B', 'n1', 'n2'),
          },
          {
            says: { en: 'Only their own message', fr: 'Seulement leur propre message' },
            why: {
              en: 'A node’s own message waits in the queue for its acks, like any other.',
              fr: 'Le message d’un nœud attend ses acks dans la file, comme tous les autres.',
            },
            right: haveDelivered('A', 'n1'),
          },
          {
            says: { en: 'Neither of the messages', fr: 'Aucun des deux messages' },
            why: {
              en: 'They need an ack from @n3. They cannot tell a crashed node from a slow one, so they keep waiting.',
              fr: 'Il leur faut l’ack de @n3. Comme ils ne peuvent pas distinguer un nœud en panne d’un nœud lent, ils continuent d’attendre.',
            },
            right: haveDelivered('', 'n1', 'n2'),
          },
        ],
      },
    },
    {
      id: 'crashed-node',
      run: { interventions: ['crash n3 at 500ms', ...CONCURRENT_BROADCASTS] },
      fromMs: 995,
      until: 1060,
      leadIn: {
        en: 'This time, @n3 is down from the start. Watch the queues of the other two nodes.',
        fr: 'Cette fois, @n3 est en panne dès le départ. Observez les files des deux autres nœuds.',
      },
      says: {
        en: '@n3 has crashed, so its ack never comes. Message A stays at the head of both queues, and B is stuck behind it. A single crash has blocked the whole group.',
        fr: '@n3 a planté, et son ack n’arrivera donc jamais. Le message A reste en tête des deux files, et B est bloqué derrière lui. Un seul crash a suffi à paralyser tout le groupe.',
      },
      short: {
        en: 'One crashed node blocks the whole group, because its ack never comes.',
        fr: 'Un seul nœud en panne bloque tout le groupe, car son ack n’arrive jamais.',
      },
      holds: [holdBack('A,B', 'n1', 'n2')],
    },
  ],
  limits: {
    en: '**Total order broadcast** keeps replicas identical, which is the basis of a **replicated state machine**. This version needs no leader, but every receiver must acknowledge every message, so one crash stops it. To tolerate crashes, you need a **consensus** protocol such as Raft.',
    fr: 'Grâce à la **diffusion totalement ordonnée**, les réplicas restent identiques : c’est le principe d’une **machine à états répliquée**. Cette version se passe de leader, mais chaque destinataire doit acquitter chaque message, si bien qu’un seul crash l’arrête. Pour tolérer les crashs, il faut un protocole de **consensus** comme Raft.',
  },
}
