// A story about a group chat, whose question and reply reach four phones in different orders.

import { secondsSince, type Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { type ConsistencySettings, PEOPLE } from '../../parameters.ts'
import { replicaFields } from '../../protocol/replica.ts'
import { CHAT } from '../situations.ts'

export const groupChat: Walkthrough<ConsistencySettings> = {
  id: 'one-chat-three-judges',
  title: { en: 'One chat, three consistency models', fr: 'Une discussion, trois modèles de cohérence' },
  minutes: 5,
  run: {
    ...CHAT,
    interventions: [
      ...CHAT.interventions,
      // The last delayed message arrives at 4.1 s.
      ...PEOPLE.map((person) => `ask ${person} get at 4300ms`),
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'replicas',
      fromMs: 980,
      until: 1600,
      speed: 0.12,
      hides: ['models'],
      leadIn: {
        en: 'Each phone shows the messages in the order in which they arrive. @ann is about to write. Follow her message.',
        fr: 'Chaque téléphone affiche les messages dans leur ordre d’arrivée. @ann va écrire : suivez son message.',
      },
      says: {
        en: 'Four friends share a chat. Each phone keeps its own copy, called a **replica**. @ann writes “Pizza?”, and @ben sees it, but the message to @dan is delayed. This chat only promises that the replicas will agree in the end, which is **eventual consistency**.',
        fr: 'Quatre amis partagent une discussion. Chaque téléphone en garde une copie, appelée **réplica**. @ann écrit « Pizza ? », et @ben le voit, mais le message destiné à @dan est retardé. Cette messagerie promet seulement que les réplicas finiront par être identiques : c’est la **cohérence à terme**.',
      },
      short: {
        en: 'Each phone keeps a **replica** of the chat. @ann writes “Pizza?”, and @ben sees it.',
        fr: 'Chaque téléphone garde un **réplica** de la discussion. @ann écrit « Pizza ? », et @ben le voit.',
      },
      holds: [({ nodes }) => replicaFields.of(nodes.ben).x === 'Pizza?' && replicaFields.of(nodes.dan).x === null],
    },
    {
      id: 'three-models',
      until: 2300,
      fromMs: 1850,
      speed: 0.12,
      leadIn: {
        en: '@ben is about to reply. Watch which phones his message reaches.',
        fr: '@ben va répondre. Regardez quels téléphones reçoivent son message.',
      },
      says: {
        en: '@ben replies “OK”. The three ticks stand for three promises, or models, that a chat could offer. You have met the weakest. **Causal consistency** also promises that an effect never appears without its cause. The strongest, **linearizability**, makes the replicas behave like a single copy.',
        fr: '@ben répond « OK ». Les trois coches représentent trois promesses possibles, ou modèles. Vous connaissez déjà la plus faible. La **cohérence causale** promet en plus qu’un effet n’apparaît jamais sans sa cause. Avec la plus forte, la **linéarisabilité**, les réplicas se comportent comme une copie unique.',
      },
      short: {
        en: 'A **consistency model** says what a read may return. Here are three of them.',
        fr: 'Un **modèle de cohérence** définit ce qu’une lecture peut renvoyer. En voici trois.',
      },
      question: {
        premise: {
          en: 'Four friends share a chat, with a replica on each phone. @ann asks “Pizza?”, and @ben reads it and replies “OK”. Both writes have completed, and every message will arrive in the end. We judge each read by three models: linearizability, causal consistency and eventual consistency.',
          fr: 'Quatre amis partagent une discussion, avec un réplica par téléphone. @ann demande « Pizza ? », et @ben lit la question puis répond « OK ». Les deux écritures sont terminées, et tous les messages finiront par arriver. On juge chaque lecture selon trois modèles : la linéarisabilité, la cohérence causale et la cohérence à terme.',
        },
        asks: {
          en: '@cleo is about to open the chat. Her phone has the question, but the reply is still on its way. Which models will her read violate?',
          fr: '@cleo va ouvrir la discussion. Son téléphone a reçu la question, mais la réponse est encore en route. Quels modèles sa lecture va-t-elle violer ?',
        },
        answers: [
          {
            says: { en: 'None of the three', fr: 'Aucun des trois' },
            why: {
              en: 'The reply has already been written, so a single copy of the chat would show it.',
              fr: 'La réponse est déjà écrite : une copie unique de la discussion la montrerait.',
            },
            right: ({ metrics }) => metrics.linearizableViolations === 0,
          },
          {
            says: { en: 'Only linearizability', fr: 'Seulement la linéarisabilité' },
            why: {
              en: 'She misses a completed write, but what she sees is a state that the chat really had.',
              fr: 'Il lui manque une écriture terminée, mais elle voit un état par lequel la discussion est réellement passée.',
            },
            right: ({ metrics }) => metrics.linearizableViolations === 1 && metrics.causalViolations === 0,
          },
          {
            says: { en: 'Linearizability and causal consistency', fr: 'La linéarisabilité et la cohérence causale' },
            why: {
              en: 'She sees a cause without its effect, which causal consistency allows.',
              fr: 'Elle voit une cause sans son effet, ce que la cohérence causale autorise.',
            },
            right: ({ metrics }) => metrics.causalViolations !== 0,
          },
        ],
      },
    },
    {
      id: 'stale-read',
      until: 2600,
      speed: 0.1,
      leadIn: {
        en: 'Watch what @cleo reads, and the three ticks.',
        fr: 'Regardez ce que lit @cleo, ainsi que les trois coches.',
      },
      says: {
        en: '@cleo doesn’t see the reply, although it was written before she opened the chat. This is a **stale read**. Linearizability forbids it, because a read must include every completed write. The two other models allow a replica to lag behind.',
        fr: '@cleo ne voit pas la réponse, pourtant écrite avant qu’elle ouvre la discussion : c’est une **lecture obsolète**. La linéarisabilité l’interdit, car une lecture doit refléter toutes les écritures terminées. Les deux autres modèles autorisent un réplica à être en retard.',
      },
      short: {
        en: '@cleo misses the reply. Only linearizability forbids this **stale read**.',
        fr: '@cleo ne voit pas la réponse. Seule la linéarisabilité interdit cette **lecture obsolète**.',
      },
      question: {
        premise: {
          en: 'Four friends share a chat, with a replica on each phone. @ann asks “Pizza?”, and @ben reads it and replies “OK”. Both writes have completed, and every message will arrive in the end. We judge each read by three models: linearizability, causal consistency and eventual consistency.',
          fr: 'Quatre amis partagent une discussion, avec un réplica par téléphone. @ann demande « Pizza ? », et @ben lit la question puis répond « OK ». Les deux écritures sont terminées, et tous les messages finiront par arriver. On juge chaque lecture selon trois modèles : la linéarisabilité, la cohérence causale et la cohérence à terme.',
        },
        asks: {
          en: '@dan is about to open the chat too. His phone has the reply, but not the question. Which models will his read violate?',
          fr: '@dan va lui aussi ouvrir la discussion. Son téléphone a reçu la réponse, mais pas la question. Quels modèles sa lecture va-t-elle violer ?',
        },
        answers: [
          {
            says: { en: 'Linearizability and causal consistency', fr: 'La linéarisabilité et la cohérence causale' },
            why: {
              en: 'His read is stale, and it also shows an effect before its cause.',
              fr: 'Sa lecture est obsolète, et elle montre en plus un effet avant sa cause.',
            },
            right: ({ metrics }) => metrics.causalViolations === 1 && metrics.eventualViolations === 0,
          },
          {
            says: { en: 'Only linearizability', fr: 'Seulement la linéarisabilité' },
            why: {
              en: 'The question caused the reply, so showing the reply alone violates causal consistency too.',
              fr: 'La question est la cause de la réponse. Montrer la réponse seule viole donc aussi la cohérence causale.',
            },
            right: ({ metrics }) => metrics.causalViolations === 0,
          },
          {
            says: { en: 'All three', fr: 'Les trois' },
            why: {
              en: 'Eventual consistency says nothing about what readers see before the replicas agree.',
              fr: 'La cohérence à terme ne dit rien de ce que l’on voit avant que les réplicas soient identiques.',
            },
            right: ({ metrics }) => metrics.eventualViolations !== 0,
          },
        ],
      },
      advice: {
        en: 'Students often think that eventual consistency only means seeing an older state of the chat. Point out that the chat never contained the reply alone.',
        fr: 'Les étudiants pensent souvent qu’avec la cohérence à terme, on voit seulement un état plus ancien de la discussion. Faites remarquer que celle-ci n’a jamais contenu la réponse seule.',
      },
    },
    {
      id: 'causality-violated',
      until: 3100,
      speed: 0.14,
      leadIn: {
        en: 'Now watch what @dan reads.',
        fr: 'Regardez maintenant ce que lit @dan.',
      },
      says: {
        en: '@dan sees “OK”, but not the question that it answers. @ben wrote his reply after reading the question, so the question is its cause. @dan’s read therefore violates causal consistency too. Eventual consistency still allows it.',
        fr: '@dan voit « OK », mais pas la question. Or @ben a répondu après avoir lu la question : celle-ci est la cause de sa réponse. La lecture de @dan viole donc aussi la cohérence causale. La cohérence à terme, elle, l’autorise encore.',
      },
      short: {
        en: '@dan sees the reply without the question, which violates causal consistency.',
        fr: '@dan voit la réponse sans la question, ce qui viole la cohérence causale.',
      },
    },
    {
      id: 'eventual-consistency',
      until: 4400,
      speed: 0.25,
      leadIn: {
        en: 'Follow the question, which is still on its way to @dan. Then everyone reads again.',
        fr: 'Suivez la question, toujours en route vers @dan. Ensuite, chacun relit la discussion.',
      },
      says: {
        en: 'The delayed messages have now arrived. Everyone opens the chat again, and sees the same two messages. Eventual consistency guarantees only that the replicas end up identical.',
        fr: 'Les messages retardés sont enfin arrivés. Chacun rouvre la discussion, et voit les deux mêmes messages. Les réplicas ont fini par devenir identiques : la cohérence à terme ne garantit rien de plus.',
      },
      short: {
        en: 'In the end, everyone sees the same chat. Eventual consistency guarantees nothing more.',
        fr: 'À la fin, tout le monde voit la même discussion. La cohérence à terme ne garantit rien de plus.',
      },
      holds: [
        ({ nodes }) =>
          Object.values(nodes)
            .map(replicaFields.of)
            .every(({ x, y }) => x === 'Pizza?' && y === 'OK'),
      ],
    },
    {
      id: 'causal-consistency',
      run: { variant: 'causal' },
      fromMs: 1900,
      until: 3100,
      speed: 0.16,
      leadIn: {
        en: 'We replay the chat with causal consistency. Watch the reply when it reaches @dan.',
        fr: 'Rejouons la discussion avec la cohérence causale. Observez la réponse quand elle parvient à @dan.',
      },
      says: {
        en: 'With causal consistency, @dan’s phone receives the reply, but holds it back until the question arrives. His read is still stale, but he never sees an effect before its cause.',
        fr: 'Avec la cohérence causale, le téléphone de @dan reçoit la réponse, mais la retient jusqu’à l’arrivée de la question. Sa lecture reste obsolète, mais il ne voit jamais un effet avant sa cause.',
      },
      short: {
        en: 'With causal consistency, @dan’s phone holds the reply back until the question arrives.',
        fr: 'Avec la cohérence causale, le téléphone de @dan retient la réponse jusqu’à l’arrivée de la question.',
      },
      holds: [({ nodes, metrics }) => replicaFields.of(nodes.dan).held === 1 && metrics.causalViolations === 0],
      question: {
        premise: {
          en: 'Four friends share a chat. Each phone keeps a replica, and sends its writes to the others in the background. The chat is causally consistent, but a read can miss a write that has already completed.',
          fr: 'Quatre amis partagent une discussion. Chaque téléphone a un réplica, et envoie ses écritures aux autres en arrière-plan. La cohérence causale est assurée, mais une lecture peut manquer une écriture déjà terminée.',
        },
        asks: {
          en: 'What would it take to make the chat linearizable, so that no read is ever stale?',
          fr: 'Que faudrait-il pour rendre la discussion linéarisable, c’est-à-dire sans aucune lecture obsolète ?',
        },
        answers: [
          {
            says: { en: 'A faster network', fr: 'Un réseau plus rapide' },
            why: {
              en: 'Stale reads would be rarer, but someone could still read just before a message arrives.',
              fr: 'Les lectures obsolètes seraient plus rares, mais on pourrait toujours lire juste avant l’arrivée d’un message.',
            },
            right: false,
          },
          {
            says: { en: 'Making readers wait', fr: 'Faire attendre les lecteurs' },
            why: {
              en: 'To know that it has missed nothing, a phone must ask another replica and wait for the response.',
              fr: 'Pour savoir qu’il n’a rien manqué, un téléphone doit interroger un autre réplica et attendre sa réponse.',
            },
            right: true,
          },
          {
            says: { en: 'More accurate clocks', fr: 'Des horloges plus précises' },
            why: {
              en: 'Clocks can put messages in order, but they cannot reveal a message that has not arrived.',
              fr: 'Les horloges permettent d’ordonner les messages, mais pas de connaître un message qui n’est pas arrivé.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'linearizability',
      run: { variant: 'strong' },
      fromMs: 2450,
      until: ({ metrics }) => metrics.ok === 5,
      speed: 0.18,
      leadIn: {
        en: 'In this store, a read is a round trip. Compare those of @cleo and @dan.',
        fr: 'Dans ce stockage, une lecture est un aller-retour. Comparez celles de @cleo et de @dan.',
      },
      says: {
        en: 'To make the chat linearizable, we send every read and write to a single replica, on @ann’s phone. No model is violated any more. The price is waiting: @dan’s link to @ann is slow, so his read took {seconds} s.',
        fr: 'Pour rendre la discussion linéarisable, on fait passer toutes les lectures et écritures par un seul réplica, celui de @ann. Plus aucun modèle n’est violé. Le prix à payer est l’attente : le lien entre @dan et @ann est lent, et la lecture de @dan a pris {seconds} s.',
      },
      short: {
        en: 'With linearizability, every read is up to date, but @dan had to wait {seconds} s.',
        fr: 'Avec la linéarisabilité, toutes les lectures sont à jour, mais @dan a dû attendre {seconds} s.',
      },
      numbers: (now) => ({ seconds: secondsSince(3000, now) }),
      holds: [({ metrics }) => metrics.linearizableViolations === 0],
    },
  ],
  limits: {
    en: 'A stricter **consistency model** rules out more surprises, but makes users wait longer. Linearizability is often called strong consistency. The ticks only describe one run. A run can prove that a system violates a model, but not that the system always satisfies it.',
    fr: 'Un **modèle de cohérence** plus strict évite davantage de surprises, mais fait attendre les utilisateurs. La linéarisabilité est souvent appelée cohérence forte. Les coches ne portent que sur une exécution. Celle-ci peut prouver qu’un système viole un modèle, mais pas qu’il le respecte toujours.',
  },
}
