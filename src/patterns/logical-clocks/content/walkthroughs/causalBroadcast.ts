// A story about causal broadcast: a reply overtakes its question, and waits for it in the hold-back queue.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ClockSettings } from '../../parameters.ts'
import { BRIEF_CUT, EXACT, NO_QUEUE, QUESTION_AND_REPLY, SLOW_LINK } from '../situations.ts'
import { haveDelivered, holdBack } from './conditions.ts'

export const causalBroadcast: Walkthrough<ClockSettings> = {
  id: 'reply-and-question',
  title: { en: 'Can a reply overtake its question?', fr: 'Une réponse peut-elle devancer sa question ?' },
  minutes: 4,
  run: {
    variant: 'causalBroadcast',
    parameters: EXACT,
    untilMs: 4000,
    interventions: [SLOW_LINK, ...QUESTION_AND_REPLY],
  },
  shows: 'picture',
  steps: [
    {
      id: 'in-order',
      run: { parameters: NO_QUEUE, interventions: QUESTION_AND_REPLY },
      fromMs: 990,
      until: 1120,
      leadIn: {
        en: '@n1 sends a question (A) to the whole group, and @n2 replies (B). Watch the order of the letters on each line.',
        fr: '@n1 envoie une question (A) à tout le groupe, et @n2 y répond (B). Observez l’ordre des lettres sur chaque ligne.',
      },
      says: {
        en: 'Three nodes run a group chat, in which every message is broadcast to the whole group. @n1 asks a question (A), and @n2 replies (B). We say that a node delivers a message when it passes it to the chat application. Here, all three nodes deliver A and then B.',
        fr: 'Trois nœuds participent à une discussion, où chaque message est diffusé à tout le groupe. @n1 pose une question (A), et @n2 y répond (B). On dit qu’un nœud livre un message quand il le remet à son application. Ici, les trois nœuds livrent A puis B.',
      },
      short: {
        en: 'Every node delivers the question A, and then the reply B.',
        fr: 'Chaque nœud livre la question A, puis la réponse B.',
      },
      holds: [haveDelivered('A,B', 'n1', 'n2', 'n3')],
    },
    {
      id: 'reply-first',
      run: { parameters: NO_QUEUE },
      fromMs: 990,
      until: 1320,
      leadIn: {
        en: 'Now the link from @n1 to @n3 is slow. Follow both messages on their way to @n3.',
        fr: 'Cette fois, le lien de @n1 vers @n3 est lent. Suivez les deux messages jusqu’à @n3.',
      },
      says: {
        en: 'The link from @n1 to @n3 is slow, so B reaches @n3 before A does. If @n3 delivers each message as soon as it arrives, its user sees the reply before the question.',
        fr: 'Le lien de @n1 vers @n3 est lent, si bien que B arrive sur @n3 avant A. Si @n3 livre chaque message dès son arrivée, son utilisateur voit la réponse avant la question.',
      },
      short: {
        en: 'The question is delayed, so @n3 delivers the reply first.',
        fr: 'La question est retardée, et @n3 livre donc la réponse en premier.',
      },
      nodes: ['n3'],
      holds: [haveDelivered('B,A', 'n3')],
    },
    {
      id: 'hold-back-queue',
      fromMs: 990,
      until: 1250,
      leadIn: {
        en: 'The link is still slow, but each message now carries a vector. Watch what @n3 does with B.',
        fr: 'Le lien est toujours lent, mais chaque message porte maintenant un vecteur. Regardez ce que @n3 fait de B.',
      },
      says: {
        en: '**Causal broadcast** prevents this. Each node uses a **vector clock** to count the messages it has delivered from each sender, and sends this vector with every broadcast. B carries [1,1,0]: one message from @n1 (A), and one from @n2 (B itself). @n3 has not delivered A yet, so it keeps B in a **hold-back queue**.',
        fr: 'La **diffusion causale** évite ce problème. Chaque nœud utilise une **horloge vectorielle** pour compter les messages qu’il a livrés, avec un compteur par émetteur. Il joint ce vecteur à chaque message qu’il diffuse. B porte [1,1,0] : un message de @n1 (A) et un de @n2 (B lui-même). Comme @n3 n’a pas encore livré A, il garde B dans une **file de rétention**.',
      },
      short: {
        en: 'The vector shows that B depends on A, so B waits in the **hold-back queue**.',
        fr: 'Le vecteur indique que B dépend de A, donc B attend dans la **file de rétention**.',
      },
      nodes: ['n3'],
      holds: [holdBack('B', 'n3'), haveDelivered('', 'n3')],
    },
    {
      id: 'release',
      until: 1320,
      leadIn: {
        en: 'A is still on its way. Keep watching @n3.',
        fr: 'A est toujours en route. Continuez d’observer @n3.',
      },
      says: {
        en: 'Message A finally arrives. It depends on no other message, so @n3 delivers it immediately. That releases B from the queue. All three users have now seen the question before the reply.',
        fr: 'Le message A finit par arriver. Comme il ne dépend d’aucun autre message, @n3 le livre aussitôt. B peut alors quitter la file. Les trois utilisateurs ont bien vu la question avant la réponse.',
      },
      short: {
        en: 'When A arrives, @n3 delivers it and then releases B.',
        fr: 'Quand A arrive, @n3 le livre, puis fait sortir B de la file.',
      },
      nodes: ['n3'],
      holds: [haveDelivered('A,B', 'n1', 'n2', 'n3')],
      question: {
        premise: {
          en: 'Three nodes use the basic causal broadcast algorithm, with vector clocks, which assumes reliable links. n1 broadcasts a question, A. n2 delivers it and broadcasts a reply, B, which reaches n3 first.',
          fr: 'Trois nœuds appliquent l’algorithme de base de la diffusion causale, à horloges vectorielles, qui suppose des liens fiables. n1 diffuse une question, A. n2 la livre et diffuse une réponse, B, qui atteint n3 la première.',
        },
        asks: {
          en: 'Suppose that A is lost on its way to @n3. What does @n3 do with B?',
          fr: 'Supposons que A se perde avant d’atteindre @n3. Que fait @n3 du message B ?',
        },
        answers: [
          {
            says: { en: 'It delivers B after a while', fr: 'Il le livre au bout d’un moment' },
            why: {
              en: 'That would show the reply without its question, which causal broadcast never allows.',
              fr: 'La réponse apparaîtrait alors sans sa question, ce que la diffusion causale interdit.',
            },
            right: haveDelivered('B', 'n3'),
          },
          {
            says: { en: 'It asks @n2 for a copy of A', fr: 'Il demande une copie de A à @n2' },
            why: {
              en: 'That would be a useful addition, but this protocol only decides when to deliver. It sends no messages of its own.',
              fr: 'Ce serait un ajout utile, mais ce protocole décide seulement du moment de la livraison. Il n’envoie aucun message supplémentaire.',
            },
            right: haveDelivered('A,B', 'n3'),
          },
          {
            says: { en: 'It holds B back forever', fr: 'Il le retient indéfiniment' },
            why: {
              en: '@n3 cannot tell a lost message from a slow one, so it keeps waiting.',
              fr: '@n3 ne peut pas distinguer un message perdu d’un message lent. Il continue donc d’attendre.',
            },
            right: holdBack('B', 'n3'),
          },
        ],
      },
    },
    {
      id: 'lost-message',
      run: { interventions: [BRIEF_CUT, ...QUESTION_AND_REPLY] },
      fromMs: 990,
      until: 1200,
      leadIn: {
        en: 'This time, the link from @n1 to @n3 is cut just as A is sent. Watch @n3.',
        fr: 'Cette fois, le lien de @n1 vers @n3 est coupé au moment où A est envoyé. Observez @n3.',
      },
      says: {
        en: 'Message A is lost, so B stays in the queue on @n3. Every later message that depends on A or B will be stuck there too. In practice, causal broadcast therefore runs on top of a protocol that resends lost messages.',
        fr: 'Le message A est perdu, si bien que B reste dans la file de @n3. Tous les messages qui dépendront de A ou de B y resteront bloqués eux aussi. En pratique, la diffusion causale s’appuie donc sur un protocole qui renvoie les messages perdus.',
      },
      short: {
        en: 'One lost message blocks every message that depends on it.',
        fr: 'Un seul message perdu bloque tous ceux qui en dépendent.',
      },
    },
  ],
  limits: {
    en: '**Causal broadcast** needs no leader and no extra messages, only a vector in each message. But it orders only the messages that depend on one another. If two nodes broadcast at the same time, their messages may be delivered in different orders on different nodes. To prevent that, you need **total order broadcast**.',
    fr: 'La **diffusion causale** ne demande ni leader ni message supplémentaire : un vecteur par message suffit. Mais elle n’ordonne que les messages qui dépendent les uns des autres. Si deux nœuds diffusent en même temps, leurs messages peuvent être livrés dans des ordres différents. Pour l’éviter, il faut une **diffusion totalement ordonnée**.',
  },
}
