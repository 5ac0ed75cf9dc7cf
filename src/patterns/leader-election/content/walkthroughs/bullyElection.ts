// A story about the bully algorithm: it survives a crash, but a partition gives it two leaders, unlike Raft.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ElectionSettings } from '../../parameters.ts'
import { countLeaders, isFollowed, isLeader, votesFor } from './measurements.ts'

const PARTITION = 'partition client,n1,n2 | n3,n4,n5'

export const bullyElection: Walkthrough<ElectionSettings> = {
  id: 'who-leads-now',
  title: { en: 'Electing a leader by rank', fr: 'Élire un leader selon son rang' },
  minutes: 4,
  run: {
    variant: 'bully',
    parameters: { requestRate: 0 },
    seed: 3,
    untilMs: 4000,
    interventions: ['crash n5 at 1s', 'restart n5 at 2s', `${PARTITION} at 3s`],
  },
  shows: 'picture',
  steps: [
    {
      id: 'highest-rank',
      until: 310,
      fromMs: 175,
      speed: 0.016,
      hides: ['client', 'tally'],
      leadIn: {
        en: 'Five nodes have just started, and need a leader. Keep an eye on @n5.',
        fr: 'Cinq nœuds viennent de démarrer, et il leur faut un leader. Surveillez @n5.',
      },
      says: {
        en: 'In the **bully algorithm**, every node has a rank, which is the number in its name. @n5 has the highest rank, and has become the **leader**. It sends regular **heartbeats** to tell the other nodes, its **followers**, that it is still running.',
        fr: 'Dans l’**algorithme Bully**, chaque nœud a un rang, qui est le numéro de son nom. @n5 a le plus haut rang, et il est devenu **leader**. Il envoie régulièrement des **heartbeats** aux autres nœuds, ses **followers**, pour signaler qu’il fonctionne toujours.',
      },
      short: {
        en: 'In the **bully algorithm**, every node has a rank. @n5 has the highest, and is the **leader**.',
        fr: 'Dans l’**algorithme Bully**, chaque nœud a un rang. @n5 a le plus élevé, et il est **leader**.',
      },
      holds: [(now) => isFollowed(now, 'n5', ['n1', 'n2', 'n3', 'n4'])],
    },
    {
      id: 'leader-crash',
      fromMs: 980,
      until: 1193,
      speed: 0.024,
      hides: ['client', 'tally'],
      leadIn: {
        en: 'The leader is about to fail. Watch the rings around the followers.',
        fr: 'Le leader va tomber en panne. Observez l’anneau qui entoure chaque follower.',
      },
      says: {
        en: '@n5 has crashed, so its heartbeats have stopped. Each follower waits for a limited time, its **election timeout**. @n3 times out first, and sends an ELECTION message to every higher-ranked node to ask whether it is running.',
        fr: '@n5 a planté et n’envoie plus de heartbeats. Chaque follower n’attend qu’un temps limité, son **timeout d’élection**. Celui de @n3 expire le premier. @n3 envoie alors un message ELECTION aux nœuds de rang supérieur pour savoir s’ils fonctionnent.',
      },
      short: {
        en: '@n5 has crashed. After its **election timeout**, @n3 contacts higher-ranked nodes.',
        fr: '@n5 a planté. Après son **timeout d’élection**, @n3 contacte les nœuds de rang supérieur.',
      },
      nodes: ['n3'],
      holds: [(now) => ['n1', 'n2', 'n4'].every((id) => now.nodes[id]?.state === 'follower')],
      question: {
        premise: {
          en: 'Five nodes, n1 to n5, use the bully algorithm, and a higher number means a higher rank. The leader, n5, has crashed. n3 times out first, and sends an ELECTION message to every higher-ranked node.',
          fr: 'Cinq nœuds, de n1 à n5, appliquent l’algorithme Bully, et leur numéro donne leur rang. Le leader, n5, a planté. Le timeout de n3 expire le premier : il envoie un message ELECTION aux nœuds de rang supérieur.',
        },
        asks: {
          en: '@n4 is about to receive this message. When will it declare itself the leader?',
          fr: '@n4 va recevoir ce message. Quand va-t-il se proclamer leader ?',
        },
        answers: [
          {
            says: { en: 'Immediately, since it outranks @n3', fr: 'Tout de suite, car son rang dépasse celui de @n3' },
            why: {
              en: '@n4 does not know that @n5 has crashed, so it has to ask.',
              fr: '@n4 ignore que @n5 a planté : il doit d’abord l’interroger.',
            },
            right: false,
          },
          {
            says: { en: 'Once it has tried to reach @n5', fr: 'Après avoir tenté de joindre @n5' },
            why: {
              en: 'A node wins when no higher-ranked node answers it in time.',
              fr: 'Un nœud l’emporte quand aucun nœud de rang supérieur ne lui répond à temps.',
            },
            right: (now) => isLeader(now, 'n4'),
          },
          {
            says: { en: 'Once most of the nodes have agreed', fr: 'Après avoir obtenu l’accord d’une majorité' },
            why: {
              en: 'The bully algorithm has no votes. The lower-ranked nodes are only told the result.',
              fr: 'L’algorithme Bully ne comporte aucun vote. Les nœuds de rang inférieur sont seulement informés du résultat.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'new-leader',
      until: (now) => isFollowed(now, 'n4', ['n1', 'n2', 'n3']),
      speed: 0.023,
      hides: ['client'],
      leadIn: {
        en: 'The numbers are the senders’ ranks. See which nodes get an answer, and watch the ring of @n4.',
        fr: 'Les numéros sont les rangs des expéditeurs. Voyez quels nœuds obtiennent une réponse, et surveillez l’anneau de @n4.',
      },
      says: {
        en: '@n4 outranks @n3, so it answers and starts its own election. The only node above it, @n5, has crashed and cannot answer. @n4 therefore becomes the leader, and the other nodes follow it.',
        fr: '@n4 a un rang supérieur à celui de @n3 : il répond, puis lance sa propre élection. Le seul nœud au-dessus de lui, @n5, est en panne et ne peut pas répondre. @n4 devient donc leader, et les autres nœuds le suivent.',
      },
      short: {
        en: 'No higher-ranked node answers @n4, so it becomes the leader.',
        fr: 'Aucun nœud de rang supérieur ne répond à @n4, qui devient donc leader.',
      },
      nodes: ['n4'],
      advice: {
        en: 'After the answer, ask whether this rule is wise. If @n5 crashed and restarted every minute, the leader would change twice a minute.',
        fr: 'Après la réponse, demandez si cette règle est judicieuse. Si @n5 plantait et redémarrait chaque minute, le leader changerait deux fois par minute.',
      },
      question: {
        premise: {
          en: 'Five nodes, n1 to n5, use the bully algorithm, and a higher number means a higher rank. n5 was the leader until it crashed, and n4 then won the election.',
          fr: 'Cinq nœuds, de n1 à n5, appliquent l’algorithme Bully, et leur numéro donne leur rang. n5 était leader jusqu’à son crash, puis n4 a remporté l’élection.',
        },
        asks: {
          en: '@n4 is working well, and @n5 is about to restart. What will @n5 do?',
          fr: '@n4 fonctionne bien, et @n5 va redémarrer. Que fera @n5 ?',
        },
        answers: [
          {
            says: { en: 'Follow @n4 until the next election', fr: 'Suivre @n4 jusqu’à la prochaine élection' },
            why: {
              en: 'Keeping @n4 would avoid a handover, but the algorithm considers only the rank.',
              fr: 'Garder @n4 éviterait une passation, mais l’algorithme ne tient compte que du rang.',
            },
            right: (now) => isLeader(now, 'n4'),
          },
          {
            says: { en: 'Ask @n4 to hand over, and wait', fr: 'Demander sa place à @n4, et attendre' },
            why: {
              en: 'A node only waits for higher-ranked nodes, and there are none above @n5.',
              fr: 'Un nœud n’attend que les nœuds de rang supérieur, et il n’y en a aucun au-dessus de @n5.',
            },
            right: false,
          },
          {
            says: { en: 'Declare itself leader without asking', fr: 'Se proclamer leader sans rien demander' },
            why: {
              en: 'No node outranks @n5, so it declares itself the leader without waiting.',
              fr: '@n5 a le plus haut rang de tous : il se proclame donc leader sans attendre.',
            },
            right: (now) => isLeader(now, 'n5'),
          },
        ],
      },
    },
    {
      id: 'leader-returns',
      fromMs: 1990,
      until: (now) => isFollowed(now, 'n5', ['n1', 'n2', 'n3', 'n4']),
      speed: 0.005,
      hides: ['client'],
      leadIn: {
        en: '@n5 is coming back. Watch the crown.',
        fr: '@n5 est de retour. Surveillez la couronne.',
      },
      says: {
        en: '@n5 restarts and immediately takes the leadership back. @n4 has to step down, although it was working well. This is how the bully algorithm got its name.',
        fr: '@n5 redémarre et redevient aussitôt leader. @n4 doit céder sa place, alors qu’il fonctionnait bien. C’est la loi du plus fort, d’où le nom de l’algorithme : en anglais, « bully » désigne une brute.',
      },
      short: {
        en: '@n5 restarts and immediately takes the leadership back from @n4.',
        fr: '@n5 redémarre et reprend aussitôt la place de @n4.',
      },
      nodes: ['n5', 'n4'],
    },
    {
      id: 'partition',
      fromMs: 2980,
      until: 3080,
      speed: 0.016,
      hides: ['client'],
      leadIn: {
        en: 'This time, it is the network that fails. Follow the heartbeats.',
        fr: 'Cette fois, la panne vient du réseau. Suivez les heartbeats.',
      },
      says: {
        en: 'A **network partition** now cuts @n1 and @n2 off from the other nodes. @n5 is still running, but its heartbeats no longer reach them.',
        fr: 'Une **partition réseau** sépare maintenant @n1 et @n2 des autres nœuds. @n5 fonctionne toujours, mais ses heartbeats ne leur parviennent plus.',
      },
      short: {
        en: 'A **network partition** cuts @n1 and @n2 off from the leader.',
        fr: 'Une **partition réseau** sépare @n1 et @n2 du leader.',
      },
      nodes: ['n1', 'n2'],
      advice: {
        en: 'Ask the students to state the rule again: a node wins if no higher-ranked node answers. Let them notice that it never mentions a majority.',
        fr: 'Faites redire la règle aux étudiants : un nœud l’emporte si aucun nœud de rang supérieur ne répond. Laissez-les remarquer qu’il n’y est pas question de majorité.',
      },
      question: {
        premise: {
          en: 'Five nodes, n1 to n5, use the bully algorithm, and a higher number means a higher rank. n5 is the leader. A network partition now cuts n1 and n2 off from the other three, so its heartbeats no longer reach them.',
          fr: 'Cinq nœuds, de n1 à n5, appliquent l’algorithme Bully, et leur numéro donne leur rang. n5 est leader. Une partition réseau sépare maintenant n1 et n2 des trois autres : ses heartbeats ne leur parviennent plus.',
        },
        asks: {
          en: 'What will @n1 and @n2 do when their timeouts expire?',
          fr: 'Que feront @n1 et @n2 à l’expiration de leurs timeouts ?',
        },
        answers: [
          {
            says: { en: 'Elect @n2, although @n5 is running', fr: 'Élire @n2, bien que @n5 fonctionne' },
            why: {
              en: '@n2 cannot tell an unreachable node from a crashed one.',
              fr: '@n2 ne peut pas distinguer un nœud injoignable d’un nœud en panne.',
            },
            right: (now) => isLeader(now, 'n2'),
          },
          {
            says: {
              en: 'Elect nobody, as two of five are too few',
              fr: 'N’élire personne, car deux sur cinq ne suffisent pas',
            },
            why: {
              en: 'The bully algorithm never counts nodes, so even a single node can elect itself.',
              fr: 'L’algorithme Bully ne compte jamais les nœuds : même un nœud isolé peut se proclamer leader.',
            },
            right: (now) => countLeaders(now) === 1,
          },
          {
            says: {
              en: 'Wait, as they know that @n5 outranks them',
              fr: 'Attendre, car @n5 a un rang supérieur au leur',
            },
            why: {
              en: 'A higher rank only counts if its node answers, and no answer can cross the partition.',
              fr: 'Un rang supérieur ne compte que si son nœud répond, et aucune réponse ne franchit la partition.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'split-brain',
      until: (now) => isFollowed(now, 'n2', ['n1']),
      fromMs: 3160,
      speed: 0.024,
      hides: ['client'],
      leadIn: {
        en: 'Follow the messages that @n2 sends, and then watch its ring.',
        fr: 'Suivez les messages qu’envoie @n2, puis surveillez son anneau.',
      },
      says: {
        en: 'No higher-ranked node answers @n2, so it declares itself the leader. The cluster now has {leaders} leaders, which can accept conflicting writes. This failure is called **split brain**.',
        fr: 'Aucun nœud de rang supérieur ne répond à @n2, qui se proclame donc leader. Le cluster a maintenant {leaders} leaders, qui peuvent accepter des écritures contradictoires. Cette défaillance s’appelle un **split-brain**.',
      },
      short: {
        en: 'Each side now has its own leader. This is called **split brain**.',
        fr: 'Chaque côté a maintenant son leader : c’est un **split-brain**.',
      },
      numbers: (now) => ({ leaders: countLeaders(now) }),
      nodes: ['n2', 'n5'],
      holds: [(now) => isLeader(now, 'n5')],
    },
    {
      id: 'raft-quorum',
      run: { variant: 'raft', interventions: [`${PARTITION} at 1s`] },
      fromMs: 1130,
      until: 1230,
      speed: 0.012,
      hides: ['client'],
      leadIn: {
        en: 'Here is the same partition with another algorithm, Raft. Watch @n1.',
        fr: 'Voici la même partition avec un autre algorithme, Raft. Observez @n1.',
      },
      says: {
        en: 'Raft elects at most one leader per numbered period, or **term**. A **candidate** needs a **quorum**, which is 3 of the 5 votes. @n1 gets only {votes}, so @n5 remains the only leader.',
        fr: 'Raft élit au plus un leader par période numérotée, ou **mandat**. Un **candidat** doit réunir un **quorum**, soit 3 voix sur 5. @n1 n’en obtient que {votes}, et @n5 reste donc le seul leader.',
      },
      short: {
        en: 'Raft requires a **quorum** of votes, so two nodes out of five cannot elect a leader.',
        fr: 'Raft exige un **quorum** de voix : deux nœuds sur cinq ne peuvent pas élire de leader.',
      },
      numbers: (now) => ({ votes: votesFor(now, 'n1') }),
      nodes: ['n1', 'n5'],
      holds: [(now) => isLeader(now, 'n5') && countLeaders(now) === 1],
    },
  ],
  limits: {
    en: 'The bully algorithm is simple and fast, but it assumes that a silent node has crashed. If two leaders could damage your data, use a majority vote instead. The price is that the smaller side of a partition cannot work until the network heals.',
    fr: 'L’algorithme Bully est simple et rapide, mais il suppose qu’un nœud muet est en panne. Si deux leaders risquent d’endommager vos données, préférez un vote majoritaire. En contrepartie, le côté minoritaire d’une partition reste bloqué jusqu’au rétablissement du réseau.',
  },
}
