// A story about Raft: an election, then a partition that leaves two leaders in different terms.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ElectionSettings } from '../../parameters.ts'
import { raftFields } from '../../protocol/raft.ts'
import { countLeaders, isFollowed, isLeader, votesFor } from './measurements.ts'

export const raftPartition: Walkthrough<ElectionSettings> = {
  id: 'one-leader-or-two',
  title: { en: 'One leader or two?', fr: 'Un leader ou deux ?' },
  minutes: 3,
  run: {
    variant: 'raft',
    parameters: { requestRate: 0 },
    seed: 42,
    untilMs: 3000,
    interventions: ['partition client,n1,n2 | n3,n4,n5 at 1050ms', 'heal at 1.4s'],
  },
  shows: 'picture',
  steps: [
    {
      id: 'first-election',
      until: (now) => isLeader(now, 'n2'),
      fromMs: 135,
      speed: 0.007,
      hides: ['client'],
      leadIn: {
        en: 'Five nodes have just started, and none of them is in charge. Watch the ring around @n2.',
        fr: 'Cinq nœuds viennent de démarrer, et aucun ne dirige les autres. Observez l’anneau qui entoure @n2.',
      },
      says: {
        en: 'Five nodes use the Raft algorithm to elect a **leader**, which will decide for them all. Each election opens a numbered period called a **term**. In term 1, @n2 gets {votes} of the 5 votes, including its own. It wins because it has more than half, a **quorum**.',
        fr: 'Avec l’algorithme Raft, cinq nœuds élisent un **leader**, qui décidera pour tous. Chaque élection ouvre une période numérotée, appelée **mandat**. Au mandat 1, @n2 obtient {votes} voix sur 5, dont la sienne. Il est élu, car il en a plus de la moitié : c’est le **quorum**.',
      },
      short: {
        en: '@n2 gets 3 of the 5 votes, a **quorum**, and becomes the **leader** for **term** 1.',
        fr: '@n2 obtient 3 voix sur 5, soit un **quorum**, et devient **leader** pour le **mandat** 1.',
      },
      numbers: (now) => ({ votes: votesFor(now, 'n2') }),
      nodes: ['n2'],
    },
    {
      id: 'heartbeats',
      until: 305,
      speed: 0.015,
      hides: ['client'],
      leadIn: {
        en: 'Now watch the rings around the other four nodes.',
        fr: 'Observez maintenant les anneaux des quatre autres nœuds.',
      },
      says: {
        en: 'The other nodes are now **followers**. The ring around each one is its **election timeout**: if it runs out, that node starts an election, as @n2 did. The leader prevents this by sending regular **heartbeats**, which refill the rings.',
        fr: 'Les autres nœuds sont maintenant des **followers**. L’anneau de chacun représente son **timeout d’élection** : s’il se vide, le nœud lance une élection, comme l’a fait @n2. Pour l’éviter, le leader envoie régulièrement des **heartbeats**, qui remplissent de nouveau les anneaux.',
      },
      short: {
        en: 'The leader’s **heartbeats** keep resetting the **election timeout** of each **follower**.',
        fr: 'Les **heartbeats** du leader réarment le **timeout d’élection** de chaque **follower**.',
      },
      holds: [(now) => isFollowed(now, 'n2', ['n1', 'n3', 'n4', 'n5'])],
    },
    {
      id: 'partition',
      fromMs: 1030,
      until: 1160,
      speed: 0.016,
      hides: ['client'],
      leadIn: {
        en: 'The network is about to fail. Follow the heartbeats, and compare the rings.',
        fr: 'Une panne réseau va survenir. Suivez les heartbeats, et comparez les anneaux.',
      },
      says: {
        en: 'A **network partition** splits the nodes into two groups. The leader’s heartbeats still reach @n1, but no longer reach @n3, @n4 or @n5. Their election timeouts are running out.',
        fr: 'Une **partition réseau** sépare les nœuds en deux groupes. Les heartbeats du leader parviennent encore à @n1, mais plus à @n3, @n4 et @n5. Leurs timeouts d’élection approchent de zéro.',
      },
      short: {
        en: 'A **network partition** keeps the heartbeats from reaching three of the nodes.',
        fr: 'Une **partition réseau** prive trois nœuds des heartbeats du leader.',
      },
      nodes: ['n3', 'n4', 'n5'],
    },
    {
      id: 'new-candidate',
      until: 1188,
      speed: 0.007,
      hides: ['client'],
      leadIn: {
        en: 'Look for the ring that runs out first.',
        fr: 'Cherchez l’anneau qui va se vider le premier.',
      },
      says: {
        en: '@n4 times out first. It becomes a **candidate** for term 2, votes for itself and requests votes.',
        fr: 'Le timeout de @n4 expire le premier. Ce nœud devient **candidat** au mandat 2, vote pour lui-même et sollicite des voix.',
      },
      short: {
        en: '@n4 times out and becomes a **candidate** for term 2.',
        fr: 'Le timeout de @n4 expire : ce nœud devient **candidat** au mandat 2.',
      },
      nodes: ['n4'],
      holds: [(now) => raftFields.of(now.nodes.n4).term === 2 && votesFor(now, 'n4') === 1],
      advice: {
        en: 'Many students expect @n2 to notice the election. Ask them how it could, since no message from the other group reaches it.',
        fr: 'Beaucoup d’étudiants pensent que @n2 va remarquer l’élection. Demandez-leur comment il le pourrait, puisqu’aucun message de l’autre groupe ne lui parvient.',
      },
      question: {
        premise: {
          en: 'Five nodes run basic Raft, without CheckQuorum, and n2 is the leader of term 1. A network partition has just separated n1 and n2 from n3, n4 and n5. n4 times out first, and requests votes for term 2.',
          fr: 'Cinq nœuds exécutent Raft dans sa version de base, sans CheckQuorum, et n2 est le leader du mandat 1. Une partition réseau vient de séparer n1 et n2 de n3, n4 et n5. Le timeout de n4 expire le premier : il sollicite des voix pour le mandat 2.',
        },
        asks: {
          en: 'Which nodes will consider themselves the leader?',
          fr: 'Quels nœuds vont se considérer comme leader ?',
        },
        answers: [
          {
            says: { en: 'Only @n4', fr: 'Seulement @n4' },
            why: {
              en: 'The partition hides the new election from @n2, so it has no reason to step down.',
              fr: 'La partition cache la nouvelle élection à @n2, qui n’a donc aucune raison de céder sa place.',
            },
            right: (now) => isLeader(now, 'n4') && !isLeader(now, 'n2'),
          },
          {
            says: { en: 'Both @n2 and @n4', fr: '@n2 et @n4' },
            why: {
              en: '@n4 gets a quorum of votes from its own group, and @n2 never hears about the election.',
              fr: '@n4 réunit un quorum de voix dans son groupe, et @n2 ignore tout de cette élection.',
            },
            right: (now) => isLeader(now, 'n4') && isLeader(now, 'n2'),
          },
          {
            says: { en: 'Only @n2', fr: 'Seulement @n2' },
            why: {
              en: '@n4 does not need every vote. The three nodes in its group are enough to elect it.',
              fr: '@n4 n’a pas besoin de toutes les voix. Les trois nœuds de son groupe suffisent à l’élire.',
            },
            right: (now) => !isLeader(now, 'n4') && isLeader(now, 'n2'),
          },
        ],
      },
    },
    {
      id: 'two-leaders',
      until: (now) => isLeader(now, 'n4'),
      speed: 0.005,
      hides: ['client'],
      leadIn: {
        en: 'Count the votes for @n4, and keep an eye on @n2.',
        fr: 'Comptez les voix de @n4, sans perdre @n2 de vue.',
      },
      says: {
        en: '@n3 and @n5 vote for @n4, which becomes the leader for term 2. @n2 still considers itself the leader for term 1. But a leader needs a quorum to confirm a write, so @n2 cannot change any data.',
        fr: '@n3 et @n5 votent pour @n4, qui devient leader pour le mandat 2. @n2 se croit toujours leader, au mandat 1. Mais il faut un quorum pour confirmer une écriture : @n2 ne peut donc modifier aucune donnée.',
      },
      short: {
        en: 'There are now two leaders, but only @n4 has a quorum.',
        fr: 'Il y a maintenant deux leaders, mais seul @n4 dispose d’un quorum.',
      },
      nodes: ['n2', 'n4'],
      advice: {
        en: 'Point at the two term numbers. Terms only ever increase, so any node can tell which leader is more recent.',
        fr: 'Montrez les deux numéros de mandat. Comme les mandats ne font que croître, tout nœud peut savoir quel leader est le plus récent.',
      },
      question: {
        premise: {
          en: 'Five nodes run Raft, and a network partition separates n1 and n2 from the other three. Those three have elected n4 for term 2, while n2 still considers itself the leader of term 1.',
          fr: 'Cinq nœuds exécutent Raft, et une partition réseau sépare n1 et n2 des trois autres. Ces derniers ont élu n4 pour le mandat 2, tandis que n2 se croit toujours leader, au mandat 1.',
        },
        asks: {
          en: 'The network is about to heal. What will it take to get back to a single leader?',
          fr: 'Le réseau va être rétabli. Que faudra-t-il pour revenir à un seul leader ?',
        },
        answers: [
          {
            says: { en: 'One message from term 2 reaching @n2', fr: 'Qu’un seul message du mandat 2 parvienne à @n2' },
            why: {
              en: 'A leader steps down as soon as it sees a higher term than its own, whichever node it comes from.',
              fr: 'Un leader cède sa place dès qu’il voit un mandat supérieur au sien, quel que soit l’expéditeur.',
            },
            right: (now) => isLeader(now, 'n4') && !isLeader(now, 'n2'),
          },
          {
            says: {
              en: 'Three nodes rejecting the heartbeats of @n2',
              fr: 'Que trois nœuds rejettent les heartbeats de @n2',
            },
            why: {
              en: 'It takes a quorum to gain the leadership, but not to lose it. The first rejection is enough.',
              fr: 'Il faut un quorum pour devenir leader, mais pas pour cesser de l’être. Le premier rejet suffit.',
            },
            right: false,
          },
          {
            says: {
              en: 'A new election among all five nodes',
              fr: 'Que les cinq nœuds procèdent à une nouvelle élection',
            },
            why: {
              en: 'No new election is needed, because the term numbers already show which leader is current.',
              fr: 'Une nouvelle élection est inutile, car les numéros de mandat désignent déjà le leader actuel.',
            },
            right: (now) => countLeaders(now) === 0,
          },
        ],
      },
    },
    {
      id: 'step-down',
      fromMs: 1395,
      until: (now) => isFollowed(now, 'n4', ['n1', 'n2', 'n3', 'n5']),
      speed: 0.008,
      hides: ['client'],
      leadIn: {
        en: 'The two groups can communicate again. Watch the two crowns.',
        fr: 'Les deux groupes peuvent de nouveau communiquer. Surveillez les deux couronnes.',
      },
      says: {
        en: 'The network heals, and @n2 receives a message from term {term}. That term is newer than its own, so it steps down and follows @n4. The cluster has a single leader again.',
        fr: 'Le réseau est rétabli, et @n2 reçoit un message du mandat {term}. Ce mandat est plus récent que le sien : il cède sa place et suit @n4. Le cluster n’a de nouveau qu’un seul leader.',
      },
      short: {
        en: '@n2 discovers term 2 and steps down, which leaves a single leader.',
        fr: '@n2 découvre le mandat 2 et cède sa place : il ne reste qu’un leader.',
      },
      numbers: ({ nodes }) => ({ term: Number(raftFields.of(nodes.n2).term) }),
      nodes: ['n2', 'n4'],
    },
  ],
  limits: {
    en: 'Two nodes can consider themselves the leader, but never in the same term. Only the newer leader can gather a quorum for its writes. Raft thus avoids **split brain**, in which two leaders accept conflicting writes. The price is that a group without a quorum must wait until the network heals.',
    fr: 'Deux nœuds peuvent se croire leader, mais jamais dans le même mandat. Seul le dernier élu peut réunir un quorum pour ses écritures. Raft évite ainsi le **split-brain**, où deux leaders acceptent des écritures contradictoires. En contrepartie, un groupe sans quorum doit attendre le rétablissement du réseau.',
  },
}
