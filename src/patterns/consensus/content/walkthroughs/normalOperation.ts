// A first explanation of Raft: an election, a write from start to finish, and a failover that keeps the write.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ConsensusSettings } from '../../parameters.ts'
import { serverFields } from '../../protocol/fields.ts'
import { committedEntries, copiesOf, hasNoLeader, isLeader, latestVotes } from './measurements.ts'

const BEFORE_THE_FIRST_WRITE = ['client', 'log']

export const normalOperation: Walkthrough<ConsensusSettings> = {
  id: 'how-raft-works',
  title: { en: 'How does Raft work?', fr: 'Comment fonctionne Raft ?' },
  minutes: 7,
  run: {
    variant: 'raft',
    // The basic algorithm of the paper's figure 2, without extensions.
    parameters: {
      clients: 1,
      requestRate: 0,
      requestTimeout: 1000,
      jitter: 0,
      heartbeatInterval: 100,
      electionTimeoutMin: 300,
      electionTimeoutMax: 600,
      leaderNoop: false,
      preVote: false,
      checkQuorum: false,
    },
    untilMs: 1700,
    interventions: [
      'ask client put x=7 at 700ms',
      'delay +50ms on s1->s4 from 700ms to 720ms',
      'delay +50ms on s1->s5 from 700ms to 720ms',
      'crash s4 at 900ms',
      'crash s5 at 900ms',
      'ask client put y=9 at 1s',
      'crash s1 at 1150ms',
      'restart s4 at 1160ms',
      'restart s5 at 1160ms',
    ],
  },
  steps: [
    {
      id: 'followers',
      until: 250,
      leadIn: {
        en: 'Five servers have just started. Watch the ring around each one.',
        fr: 'Cinq serveurs viennent de démarrer. Observez l’anneau qui entoure chacun d’eux.',
      },
      says: {
        en: 'These five servers must store the same data, even if some of them crash. With Raft, they first elect a **leader**. Each server starts as a **follower** and waits for a random delay, its **election timeout**. Here, @s1 has the shortest timeout.',
        fr: 'Ces cinq serveurs doivent conserver les mêmes données, même si certains tombent en panne. Avec Raft, ils commencent par élire un **leader**. Chaque serveur démarre comme **follower** et attend pendant un délai aléatoire, son **timeout d’élection**. C’est @s1 qui a tiré le délai le plus court.',
      },
      short: {
        en: 'Every server starts as a **follower**, with a random **election timeout**.',
        fr: 'Chaque serveur démarre comme **follower**, avec un **timeout d’élection** aléatoire.',
      },
      nodes: ['s1'],
      hides: BEFORE_THE_FIRST_WRITE,
      parts: ['timers'],
      shows: 'picture',
      advice: {
        en: 'Ask why the delays are random. If they were equal, all five servers would run for leader at the same time, and none would get enough votes.',
        fr: 'Demandez pourquoi les délais sont aléatoires. S’ils étaient égaux, les cinq serveurs se présenteraient en même temps, et aucun n’aurait assez de voix.',
      },
    },
    {
      id: 'candidate',
      until: 354,
      leadIn: {
        en: 'The timeout of @s1 is about to expire. Watch what it does.',
        fr: 'Le timeout de @s1 va expirer. Regardez ce que fait ce serveur.',
      },
      says: {
        en: '@s1 times out and becomes a **candidate**. Every election opens a new numbered period, called a **term**, so @s1 moves to term 1. It votes for itself and sends a RequestVote message to the other servers.',
        fr: 'Le timeout de @s1 expire : ce serveur devient **candidat**. Chaque élection ouvre une nouvelle période numérotée, appelée **mandat** (*term*) : @s1 passe donc au mandat 1. Il vote pour lui-même et envoie un message RequestVote aux autres serveurs.',
      },
      short: {
        en: '@s1 times out, becomes a **candidate** for **term** 1, and requests votes.',
        fr: 'Le timeout de @s1 expire : ce serveur devient **candidat** pour le **mandat** 1 et sollicite les votes.',
      },
      nodes: ['s1'],
      hides: BEFORE_THE_FIRST_WRITE,
      shows: 'picture',
      holds: [(now) => now.nodes.s1?.state === 'candidate'],
      question: {
        premise: {
          en: 'Five servers use Raft to elect a leader. One of them times out and becomes a candidate for term 1. It votes for itself, and requests the votes of the others.',
          fr: 'Cinq serveurs élisent un leader avec Raft. Le timeout de l’un d’eux expire : il devient candidat au mandat 1. Il vote pour lui-même, et sollicite les voix des autres.',
        },
        asks: {
          en: 'Each server has one vote per term. A term must never have two leaders. What is the minimum number of votes that a candidate should need to win?',
          fr: 'Chaque serveur dispose d’une voix par mandat. Un mandat ne doit jamais avoir deux leaders. Combien de voix faut-il au minimum pour être élu ?',
        },
        answers: [
          {
            says: { en: '2 votes', fr: '2 voix' },
            why: {
              en: 'Two candidates could each get 2 of the 5 votes, and both would win.',
              fr: 'Deux candidats pourraient obtenir chacun 2 voix sur 5, et tous deux seraient élus.',
            },
            right: false,
          },
          {
            says: { en: '3 votes', fr: '3 voix' },
            why: {
              en: 'Once a candidate has 3 of the 5 votes, only 2 are left for a rival.',
              fr: 'Dès qu’un candidat a 3 voix sur 5, il n’en reste que 2 pour un rival.',
            },
            right: true,
          },
          {
            says: { en: 'All 5 votes', fr: 'Les 5 voix' },
            why: {
              en: 'That is more than necessary, and a single crashed server would block every election.',
              fr: 'C’est plus que nécessaire, et un seul serveur en panne bloquerait toutes les élections.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'leader-elected',
      until: isLeader('s1'),
      leadIn: {
        en: 'Follow the vote requests, and count the replies that come back to @s1.',
        fr: 'Suivez les demandes de vote, et comptez les réponses qui reviennent à @s1.',
      },
      says: {
        en: 'The other servers move to term 1 and vote for @s1. A candidate needs a majority of the servers, also called a **quorum**: here, 3 out of 5. @s1 gets {votes} votes, which is more than enough, and becomes the leader of term 1.',
        fr: 'Les autres serveurs passent au mandat 1 et votent pour @s1. Un candidat doit réunir la majorité des serveurs, aussi appelée **quorum** : ici, 3 sur 5. @s1 obtient {votes} voix, soit plus qu’il n’en faut, et devient le leader du mandat 1.',
      },
      short: {
        en: '@s1 needed only a majority, or **quorum**: 3 votes. It gets {votes} and becomes the leader.',
        fr: 'Il suffisait d’une majorité, le **quorum** : 3 voix. @s1 en obtient {votes} et devient leader.',
      },
      numbers: (now) => ({ votes: latestVotes(now) }),
      nodes: ['s1'],
      parts: ['summary'],
      hides: BEFORE_THE_FIRST_WRITE,
      shows: 'picture',
    },
    {
      id: 'heartbeats',
      until: 477,
      leadIn: {
        en: 'Watch the followers’ rings when a message from the leader arrives.',
        fr: 'Observez l’anneau des followers à l’arrivée d’un message du leader.',
      },
      says: {
        en: 'The leader regularly sends a **heartbeat** to show that it is still alive. Each heartbeat restarts the follower’s election timeout. As long as the heartbeats keep coming, no follower starts an election.',
        fr: 'Le leader envoie régulièrement un **heartbeat** pour signaler qu’il fonctionne toujours. À chaque heartbeat, le follower relance son timeout d’élection. Tant que les heartbeats arrivent, aucun follower ne déclenche d’élection.',
      },
      short: {
        en: 'The leader’s **heartbeats** restart the timeouts, which prevents new elections.',
        fr: 'Les **heartbeats** du leader relancent les timeouts, ce qui évite de nouvelles élections.',
      },
      parts: ['timers'],
      hides: BEFORE_THE_FIRST_WRITE,
      nodes: ['s1'],
      shows: 'picture',
    },
    {
      id: 'append-entries',
      fromMs: 690,
      until: 719,
      leadIn: {
        en: 'A client is about to send a write. Follow it, and watch the empty table.',
        fr: 'Un client va envoyer une écriture. Suivez-la, et surveillez le tableau encore vide.',
      },
      says: {
        en: 'A client asks the leader to write x=7. The leader appends this command to its **log**, a numbered list of entries. The new entry has index 1 and records the current term. The leader then sends it to the followers in an **AppendEntries** message.',
        fr: 'Un client demande au leader d’écrire x=7. Le leader ajoute cette commande à son **journal**, une liste d’entrées numérotées. La nouvelle entrée porte l’index 1 et mentionne le mandat en cours. Le leader l’envoie ensuite aux followers dans un message **AppendEntries**.',
      },
      short: {
        en: 'The leader appends x=7 to its **log**, and sends it out with **AppendEntries**.',
        fr: 'Le leader ajoute x=7 à son **journal**, puis le diffuse avec **AppendEntries**.',
      },
      nodes: ['s1'],
      parts: ['s1-entry-1', 'requests'],
      shows: 'picture',
      question: {
        premise: {
          en: 'A Raft cluster has five servers: a leader and four followers. A client asks the leader to write x=7. The leader appends this command to its log, and sends the entry to the followers.',
          fr: 'Un cluster Raft compte cinq serveurs : un leader et quatre followers. Un client demande au leader d’écrire x=7. Le leader ajoute cette commande à son journal, et envoie l’entrée aux followers.',
        },
        asks: {
          en: 'Each follower replies once it has stored the entry. How many replies does the leader need before it tells the client that x=7 is safe?',
          fr: 'Chaque follower répond une fois l’entrée enregistrée. Combien de réponses faut-il au leader avant de confirmer x=7 au client ?',
        },
        answers: [
          {
            says: { en: '2 replies', fr: '2 réponses' },
            why: {
              en: 'With the leader’s own copy, that makes 3. Even if any two servers crash, one copy is still available.',
              fr: 'Avec la copie du leader, cela en fait 3. Même si deux serveurs tombent en panne, il en reste une.',
            },
            right: (now) => committedEntries(now) === 1 && copiesOf(now, 1, '1 x=7') === 3,
          },
          {
            says: { en: '3 replies', fr: '3 réponses' },
            why: {
              en: 'A quorum is 3 servers, but the leader is one of them.',
              fr: 'Le quorum est bien de 3 serveurs, mais le leader en fait partie.',
            },
            right: (now) => copiesOf(now, 1, '1 x=7') === 4,
          },
          {
            says: { en: 'All 4 replies', fr: 'Les 4 réponses' },
            why: {
              en: 'A single slow or crashed server would then hold up every write.',
              fr: 'Un seul serveur lent ou en panne suffirait alors à bloquer toutes les écritures.',
            },
            right: (now) => copiesOf(now, 1, '1 x=7') === 5,
          },
        ],
      },
    },
    {
      id: 'commit',
      until: 733,
      leadIn: {
        en: 'The messages to @s4 and @s5 are delayed. Count the copies of the entry, and watch the vertical line.',
        fr: 'Les messages vers @s4 et @s5 sont retardés. Comptez les copies de l’entrée, et surveillez le trait vertical.',
      },
      says: {
        en: '@s2 and @s3 store the entry on disk and reply. Counting the leader, {copies} of the 5 servers now have it, which is a quorum. The entry is **committed**: Raft guarantees that it will never be lost. The leader does not wait for @s4 and @s5.',
        fr: '@s2 et @s3 écrivent l’entrée sur disque et répondent. En comptant le leader, {copies} serveurs sur 5 la possèdent : le quorum est atteint. L’entrée est **validée** (*committed*) : Raft garantit qu’elle ne sera jamais perdue. Le leader n’attend pas @s4 et @s5.',
      },
      short: {
        en: 'A quorum has stored the entry, so it is **committed**.',
        fr: 'Un quorum a enregistré l’entrée : elle est **validée**.',
      },
      numbers: (now) => ({ copies: copiesOf(now, 1, '1 x=7') }),
      parts: ['s1-entry-1', 's2-entry-1', 's3-entry-1', 'committed', 'summary'],
      shows: 'picture',
    },
    {
      id: 'apply',
      until: 755,
      leadIn: {
        en: 'The client is still waiting. Watch the leader, and the last column of the table.',
        fr: 'Le client attend toujours. Regardez le leader, et la dernière colonne du tableau.',
      },
      says: {
        en: 'The log only lists commands. The data itself lives in each server’s **state machine**, which here is a key-value store. Now that the entry is committed, the leader applies it to its state machine and replies OK to the client.',
        fr: 'Le journal n’est qu’une liste de commandes. Les données elles-mêmes se trouvent dans la **machine à états** de chaque serveur, ici une base clé-valeur. Puisque l’entrée est validée, le leader l’applique à sa machine à états et répond OK au client.',
      },
      short: {
        en: 'The leader applies x=7 to its **state machine** and replies to the client.',
        fr: 'Le leader applique x=7 à sa **machine à états** et répond au client.',
      },
      parts: ['s1-state', 'requests'],
      shows: 'picture',
      holds: [(now) => now.metrics.ok === 1],
      advice: {
        en: 'Point out that @s2 and @s3 have stored the entry but have not applied it. They do not know yet that it is committed.',
        fr: 'Faites remarquer que @s2 et @s3 ont enregistré l’entrée sans l’appliquer. Ils ne savent pas encore qu’elle est validée.',
      },
    },
    {
      id: 'followers-apply',
      until: 821,
      leadIn: {
        en: 'The next heartbeat is due. Watch the followers’ rows in that last column.',
        fr: 'Le prochain heartbeat va partir. Surveillez les lignes des followers dans cette dernière colonne.',
      },
      says: {
        en: 'The next heartbeat carries the **commit index**, which is the index of the last committed entry. The followers learn that entry 1 is committed, so they apply it too. Every server applies the same commands in the same order, and ends up with the same data.',
        fr: 'Le heartbeat suivant transporte le **commit index**, c’est-à-dire l’index de la dernière entrée validée. Les followers apprennent que l’entrée 1 est validée, et l’appliquent à leur tour. Tous les serveurs appliquent les mêmes commandes dans le même ordre : ils obtiennent donc les mêmes données.',
      },
      short: {
        en: 'The followers learn the **commit index** from a heartbeat, and apply x=7 too.',
        fr: 'Un heartbeat transmet le **commit index** aux followers, qui appliquent x=7 à leur tour.',
      },
      parts: ['s2-state', 's3-state', 's4-state', 's5-state'],
      shows: 'picture',
      holds: [(now) => serverFields.of(now.nodes.s5).committed === 1],
    },
    {
      id: 'two-servers-down',
      fromMs: 880,
      until: 1140,
      leadIn: {
        en: 'Two servers are about to crash, just before a second write. Watch index 2.',
        fr: 'Deux serveurs vont tomber en panne, juste avant une deuxième écriture. Surveillez l’index 2.',
      },
      says: {
        en: '@s4 and @s5 crash, and then the client writes y=9. The three remaining servers still form a quorum, so the leader commits the new entry as usual. A cluster of five servers tolerates two failures.',
        fr: '@s4 et @s5 tombent en panne, puis le client écrit y=9. Les trois serveurs restants forment encore un quorum : le leader valide donc la nouvelle entrée comme d’habitude. Un cluster de cinq serveurs tolère deux pannes.',
      },
      short: {
        en: 'Two servers are down, but the other three can still commit y=9.',
        fr: 'Deux serveurs sont en panne, mais les trois autres peuvent encore valider y=9.',
      },
      nodes: ['s1', 's2', 's3'],
      parts: ['committed', 'summary'],
      shows: 'picture',
      holds: [(now) => committedEntries(now) === 2],
      advice: {
        en: 'Ask what would happen to y=9 if @s5 became the leader. Followers copy the leader’s log, so a write that the client has seen succeed would be erased.',
        fr: 'Demandez ce que deviendrait y=9 si @s5 était élu. Les followers recopient le journal du leader : une écriture déjà confirmée au client serait donc effacée.',
      },
      question: {
        premise: {
          en: 'A Raft cluster has five servers, and s1 is the leader. While s4 and s5 were down, it committed y=9 with s2 and s3. Apart from that last entry, the five logs are identical.',
          fr: 'Un cluster Raft compte cinq serveurs, et s1 en est le leader. Pendant que s4 et s5 étaient en panne, il a validé y=9 avec s2 et s3. Hormis cette dernière entrée, les cinq journaux sont identiques.',
        },
        asks: {
          en: 'Next, the leader crashes, and @s4 and @s5 restart without y=9. @s5 is the first to time out. How many votes will it get, including its own?',
          fr: 'Le leader va tomber en panne, et @s4 et @s5 vont redémarrer sans y=9. Le timeout de @s5 expirera le premier. Combien de voix aura-t-il, en comptant la sienne ?',
        },
        answers: [
          {
            says: { en: '1 vote', fr: '1 voix' },
            why: {
              en: '@s4 lacks y=9 too, so it has no reason to refuse.',
              fr: '@s4 n’a pas y=9 non plus : il n’a aucune raison de refuser.',
            },
            right: (now) => latestVotes(now) === 1,
          },
          {
            says: { en: '2 votes', fr: '2 voix' },
            why: {
              en: 'Only @s4 votes for it. Three servers have y=9, so any quorum includes at least one of them.',
              fr: 'Seul @s4 vote pour lui. Trois serveurs ont y=9 : tout quorum contient donc au moins l’un d’eux.',
            },
            right: (now) => latestVotes(now) === 2,
          },
          {
            says: { en: '4 votes', fr: '4 voix' },
            why: {
              en: 'Being first is not enough. Each server also compares the candidate’s log with its own before it votes.',
              fr: 'Être le premier ne suffit pas. Avant de voter, chaque serveur compare aussi le journal du candidat au sien.',
            },
            right: isLeader('s5'),
          },
        ],
      },
    },
    {
      id: 'election-restriction',
      until: 1512,
      leadIn: {
        en: 'The leader is about to crash. Watch the replies that @s5 gets.',
        fr: 'Le leader va tomber en panne. Observez les réponses que reçoit @s5.',
      },
      says: {
        en: '@s1 has crashed and its heartbeats have stopped, so @s5 starts an election for term 2. But a server never votes for a candidate whose log is behind its own. @s2 and @s3 have y=9, so they refuse, and @s5 gets only {votes} votes. This rule is the **election restriction**.',
        fr: '@s1 est en panne et n’envoie plus de heartbeats : @s5 lance une élection pour le mandat 2. Mais un serveur ne vote jamais pour un candidat dont le journal est en retard sur le sien. Comme @s2 et @s3 ont y=9, ils refusent, et @s5 n’obtient que {votes} voix. Cette règle est la **restriction d’élection**.',
      },
      short: {
        en: '@s5 lacks y=9, so @s2 and @s3 refuse to vote for it.',
        fr: 'Comme @s5 n’a pas y=9, @s2 et @s3 refusent de voter pour lui.',
      },
      numbers: (now) => ({ votes: latestVotes(now) }),
      nodes: ['s5'],
      parts: ['s2-entry-2', 's3-entry-2', 'summary'],
      shows: 'picture',
      holds: [hasNoLeader, (now) => latestVotes(now) === 2],
      advice: {
        en: 'The state machines of @s4 and @s5 are empty because only their logs were on disk. They will rebuild their data once a leader sends them the commit index.',
        fr: 'Les machines à états de @s4 et @s5 sont vides, car seuls leurs journaux étaient sur disque. Ils reconstruiront leurs données dès qu’un leader leur enverra le commit index.',
      },
    },
    {
      id: 'new-leader',
      until: 1605,
      leadIn: {
        en: 'There is still no leader. Watch who times out next, and then the logs of @s4 and @s5.',
        fr: 'Il n’y a toujours pas de leader. Guettez le prochain timeout, puis les journaux de @s4 et @s5.',
      },
      says: {
        en: '@s2 times out next. Its log is up to date, so it wins the election for term 3. As the new leader, it sends the missing entry to @s4 and @s5. The cluster has changed leaders without losing a committed write.',
        fr: 'Le timeout de @s2 expire ensuite. Comme son journal est à jour, @s2 remporte l’élection du mandat 3. Devenu leader, il envoie l’entrée manquante à @s4 et @s5. Le cluster a changé de leader sans perdre aucune écriture validée.',
      },
      short: {
        en: '@s2 wins term 3 and brings @s4 and @s5 up to date. No committed write is lost.',
        fr: '@s2 remporte le mandat 3 et met @s4 et @s5 à jour. Aucune écriture validée n’est perdue.',
      },
      nodes: ['s2'],
      parts: ['s4-entry-2', 's5-entry-2'],
      shows: 'picture',
      holds: [isLeader('s2'), (now) => copiesOf(now, 2, '1 y=9') === 5],
    },
  ],
  limits: {
    en: 'Raft solves **consensus**: the servers agree on one log despite crashes. It needs a quorum both to elect a leader and to commit an entry, and any two quorums share a server. The price is that every write waits for a quorum. If three of the five servers are down, the cluster stops committing writes.',
    fr: 'Raft résout le problème du **consensus** : les serveurs s’accordent sur un même journal malgré les pannes. Il faut un quorum pour élire un leader comme pour valider une entrée, et deux quorums ont toujours un serveur en commun. En contrepartie, chaque écriture attend un quorum. Si trois des cinq serveurs sont en panne, le cluster ne valide plus aucune écriture.',
  },
}
