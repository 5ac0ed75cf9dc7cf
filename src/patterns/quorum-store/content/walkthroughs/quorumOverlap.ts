// A story about quorums: why R + W > N prevents stale reads, and how often reads are stale with smaller quorums.
import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { QuorumSettings } from '../../parameters.ts'
import { countCopies, lastRead, THREE_REPLICAS, valueOn } from './measurements.ts'

const stalePercent = ({ metrics }: Instant) => Math.round(100 * (metrics.staleReadRate ?? 0))

const QUORUMS_OF_ONE = { ...THREE_REPLICAS, R: 1, W: 1 }
const UNDER_LOAD = { ...QUORUMS_OF_ONE, keys: 1, requestRate: 10 }

export const quorumOverlap: Walkthrough<QuorumSettings> = {
  id: 'write-meets-read',
  title: { en: 'Why must read and write quorums overlap?', fr: 'Pourquoi les quorums doivent-ils se recouper ?' },
  minutes: 4,
  run: {
    variant: 'cassandra',
    parameters: THREE_REPLICAS,
    untilMs: 2000,
    interventions: [
      'ask client put x=5 at 200ms',
      'drop 100% on r2->r3 from 800ms to 900ms',
      'ask client2 put x=7 at 800ms',
      'ask client get key=x at 1200ms',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'write-quorum',
      fromMs: 195,
      until: 300,
      leadIn: {
        en: '@client writes the value 5 to the key x. Follow that value, and watch the area that grows around the replicas.',
        fr: '@client écrit la valeur 5 dans la clé x. Suivez cette valeur, et observez la zone qui s’étend autour des réplicas.',
      },
      says: {
        en: 'The key x has N = 3 copies, called **replicas**. @client sends the write x = 5 to one of them, which forwards it to the other two. Each replica stores the write, then acknowledges it. The write succeeds after W = 2 acknowledgements, and those two replicas form the **write quorum**.',
        fr: 'La clé x existe en N = 3 copies, appelées **réplicas**. @client envoie l’écriture x = 5 à un réplica, qui la transmet aux deux autres. Chacun l’enregistre, puis l’acquitte, c’est-à-dire la confirme. L’écriture réussit dès que W = 2 réplicas l’ont acquittée : ils forment le **quorum d’écriture**.',
      },
      short: {
        en: 'A write goes to all three replicas, and waits for a **write quorum** of two.',
        fr: 'Une écriture part vers les trois réplicas, et attend un **quorum d’écriture** de deux réplicas.',
      },
      hides: ['client2', 'read'],
      holds: [(now) => countCopies(now, 5) === 3],
    },
    {
      id: 'missed-write',
      fromMs: 795,
      until: 900,
      leadIn: {
        en: '@client2 is about to write a new value. Keep an eye on the link to @r3.',
        fr: '@client2 va écrire une nouvelle valeur. Surveillez le lien qui mène à @r3.',
      },
      says: {
        en: '@client2 now writes x = 7, but the network loses the message to @r3. The other two replicas acknowledge the write, so it still succeeds. @r3 is left with the old value, 5.',
        fr: '@client2 écrit maintenant x = 7, mais le réseau perd le message destiné à @r3. Les deux autres réplicas acquittent l’écriture, qui réussit donc quand même. @r3 garde l’ancienne valeur, 5.',
      },
      short: {
        en: '@r3 misses the write x = 7, but two acknowledgements are enough.',
        fr: '@r3 manque l’écriture x = 7, mais deux acquittements suffisent.',
      },
      hides: ['read'],
      holds: [(now) => valueOn(now, 'r3') === 5 && countCopies(now, 7) === 2],
      question: {
        premise: {
          en: 'In a leaderless store, a key x has N = 3 replicas, which all held 5. A later write, x = 7, succeeded with W = 2 acknowledgements, but never reached @r3. Each value carries a timestamp.',
          fr: 'Dans un stockage sans leader, une clé x a N = 3 réplicas, qui contenaient tous 5. Une écriture ultérieure, x = 7, a réussi avec W = 2 acquittements, mais n’a jamais atteint @r3. Chaque valeur porte un horodatage.',
        },
        asks: {
          en: 'A read waits for responses from R = 2 replicas. @client sends a read to @r3. What does the read return?',
          fr: 'Une lecture attend les réponses de R = 2 réplicas. @client envoie une lecture à @r3. Que renvoie-t-elle ?',
        },
        answers: [
          {
            says: { en: '5, the old value', fr: '5, l’ancienne valeur' },
            why: {
              en: '@r3 provides only one of the two responses. The other comes from a replica that has the newer value.',
              fr: 'La copie de @r3 ne compte que pour une réponse. La seconde vient d’un réplica qui a la nouvelle valeur.',
            },
            right: (now) => lastRead(now) === 5,
          },
          {
            says: { en: '7, the new value', fr: '7, la nouvelle valeur' },
            why: {
              en: '@r3 needs a response from a second replica, and both of the others have the new value.',
              fr: '@r3 a besoin de la réponse d’un deuxième réplica, et les deux autres ont la nouvelle valeur.',
            },
            right: (now) => lastRead(now) === 7,
          },
          {
            says: { en: 'An error, as they differ', fr: 'Une erreur, faute d’accord' },
            why: {
              en: 'The replicas don’t have to agree. Each value has a timestamp, so the read can pick the newer one.',
              fr: 'Les réplicas n’ont pas besoin d’être d’accord. Chaque valeur porte un horodatage, ce qui permet de choisir la plus récente.',
            },
            right: (now) => lastRead(now) === null,
          },
        ],
      },
    },
    {
      id: 'quorum-overlap',
      fromMs: 1195,
      until: 1300,
      leadIn: {
        en: '@client sends its read to @r3. A second area will grow around the replicas that respond.',
        fr: '@client envoie sa lecture à @r3. Une seconde zone va s’étendre autour des réplicas qui répondent.',
      },
      says: {
        en: 'The first two replicas to respond form the **read quorum**. They return 5 and 7, and the newer value wins. This was not luck. Two groups of two, taken from three replicas, always share a replica: here, @r2. In general, the quorums overlap whenever R + W > N.',
        fr: 'Les deux premiers réplicas à répondre forment le **quorum de lecture**. Ils renvoient 5 et 7, et la valeur la plus récente l’emporte. Ce n’est pas un hasard. Parmi trois réplicas, deux groupes de deux ont toujours un membre en commun : ici, @r2. Plus généralement, les quorums se recoupent dès que R + W > N.',
      },
      short: {
        en: 'R + W > N, so the **read quorum** always includes a replica from the write quorum.',
        fr: 'Comme R + W > N, le **quorum de lecture** contient toujours un réplica du quorum d’écriture.',
      },
      nodes: ['r2'],
      parts: ['write', 'read'],
      holds: [(now) => lastRead(now) === 7],
      advice: {
        en: 'Draw three boxes on the board and tick two of them for the write. Ask a student to choose two boxes for the read without choosing a ticked one. It cannot be done.',
        fr: 'Dessinez trois cases au tableau, et cochez-en deux pour l’écriture. Demandez à un étudiant de choisir deux cases pour la lecture en évitant les cases cochées. C’est impossible.',
      },
      question: {
        premise: {
          en: 'A key x has three replicas, which all held 5. A write of x = 7 then reached all but @r3. With W = 2 and R = 2, a read sent to @r3 returned 7. A replica counts its own response towards the quorum.',
          fr: 'Une clé x a trois réplicas, qui contenaient tous 5. L’écriture x = 7 les a ensuite tous atteints, sauf @r3. Avec W = 2 et R = 2, une lecture envoyée à @r3 a renvoyé 7. Un réplica compte sa propre réponse dans le quorum.',
        },
        asks: {
          en: 'To respond faster, we set W = 1 and R = 1, and replay the same requests. What does the read sent to @r3 return now?',
          fr: 'Pour répondre plus vite, passons à W = 1 et R = 1, puis rejouons les mêmes requêtes. Que renvoie maintenant la lecture envoyée à @r3 ?',
        },
        answers: [
          {
            says: { en: '5, the old value', fr: '5, l’ancienne valeur' },
            why: {
              en: 'One response is now enough, so @r3 returns its own copy immediately.',
              fr: 'Une seule réponse suffit désormais : @r3 renvoie immédiatement sa propre copie.',
            },
            right: (now) => lastRead(now) === 5,
          },
          {
            says: { en: '7, the new value', fr: '7, la nouvelle valeur' },
            why: {
              en: 'That write did succeed, but only the other two replicas have it, and the read no longer waits for them.',
              fr: 'Cette écriture a bien réussi, mais seuls les deux autres réplicas l’ont reçue, et la lecture ne les attend plus.',
            },
            right: (now) => lastRead(now) === 7,
          },
          {
            says: { en: 'An error, as it is behind', fr: 'Une erreur, vu son retard' },
            why: {
              en: '@r3 cannot know that it is behind, because it never heard of the write that it missed.',
              fr: '@r3 ne peut pas savoir qu’il est en retard : il ignore tout de l’écriture qu’il a manquée.',
            },
            right: (now) => lastRead(now) === null,
          },
        ],
      },
    },
    {
      id: 'stale-read',
      run: { parameters: QUORUMS_OF_ONE },
      fromMs: 1195,
      until: 1260,
      leadIn: {
        en: 'The same read goes to @r3 again. Compare the two areas, and watch the value that comes back.',
        fr: 'La même lecture repart vers @r3. Comparez les deux zones, et regardez la valeur qui revient.',
      },
      says: {
        en: 'The write quorum is now just @r2, and the read quorum is just @r3. The quorums don’t overlap, so @client gets the old value, 5. This is a **stale read**, and the client receives no error to warn it.',
        fr: 'Le quorum d’écriture se réduit à @r2, et le quorum de lecture à @r3. Comme ils ne se recoupent pas, @client obtient l’ancienne valeur, 5. C’est une **lecture obsolète**, et aucune erreur n’en avertit le client.',
      },
      short: {
        en: 'With R = W = 1, the quorums may not overlap, and the result is a **stale read**.',
        fr: 'Avec R = W = 1, les quorums peuvent être disjoints, d’où une **lecture obsolète**.',
      },
      nodes: ['client', 'r2', 'r3'],
      parts: ['write', 'read'],
      holds: [(now) => lastRead(now) === 5],
      question: {
        premise: {
          en: 'A leaderless store has three replicas for a key, which clients keep writing and reading. Nothing repairs the replicas in the background. A read is stale if it misses the latest completed write.',
          fr: 'Un stockage sans leader a trois réplicas pour une clé, que des clients écrivent et lisent sans cesse. Rien ne répare les réplicas en arrière-plan. Une lecture est obsolète si elle manque la dernière écriture terminée.',
        },
        asks: {
          en: 'Suppose each write is stored on only one replica, chosen at random. Each read also uses one random replica. How many reads will be stale?',
          fr: 'Supposons que chaque écriture ne soit enregistrée que sur un réplica tiré au sort. Chaque lecture consulte aussi un seul réplica, au hasard. Combien de lectures seront obsolètes ?',
        },
        answers: [
          {
            says: { en: 'About 1 in 10', fr: 'Environ 1 sur 10' },
            why: {
              en: 'That would require nearly every replica to have the latest value, but only one has it.',
              fr: 'Il faudrait pour cela que presque tous les réplicas aient la dernière valeur. Or un seul la détient.',
            },
            right: (now) => stalePercent(now) < 20,
          },
          {
            says: { en: 'About 1 in 3', fr: 'Environ 1 sur 3' },
            why: {
              en: 'One read in three picks the replica with the latest value. The other two reads are stale.',
              fr: 'Une lecture sur trois tombe sur le réplica qui a la dernière valeur. Les deux autres lectures sont obsolètes.',
            },
            right: (now) => stalePercent(now) >= 20 && stalePercent(now) < 50,
          },
          {
            says: { en: 'About 2 in 3', fr: 'Environ 2 sur 3' },
            why: {
              en: 'Two of the three replicas don’t have the latest value.',
              fr: 'Deux des trois réplicas n’ont pas la dernière valeur.',
            },
            right: (now) => stalePercent(now) >= 50,
          },
        ],
      },
    },
    {
      id: 'mostly-stale',
      run: { parameters: { ...UNDER_LOAD, fanOut: 'quorum', latency: 5 }, untilMs: 20_000, interventions: [] },
      fromMs: 18_300,
      // Just after a stale read.
      until: 19_172,
      speed: 0.1,
      leadIn: {
        en: 'This is the end of a long run with random requests. Watch how often the two areas meet.',
        fr: 'Voici la fin d’une longue série de requêtes aléatoires. Regardez si les deux zones se rencontrent souvent.',
      },
      says: {
        en: 'The clients have now sent many reads and writes, each to one random replica. Only one replica in three has the latest write, so we expect about two reads in three to be stale. This run measured {percent}%. The picture shows the last stale read.',
        fr: 'Les clients ont envoyé de nombreuses lectures et écritures, chacune à un seul réplica tiré au sort. Comme un seul réplica sur trois a la dernière écriture, environ deux lectures sur trois devraient être obsolètes. On en mesure ici {percent} %. Le schéma montre la dernière lecture obsolète.',
      },
      short: {
        en: 'If only one replica in three has the latest write, most reads are stale.',
        fr: 'Si un seul réplica sur trois a la dernière écriture, la plupart des lectures sont obsolètes.',
      },
      numbers: (now) => ({ percent: stalePercent(now) }),
      question: {
        premise: {
          en: 'A leaderless store has three replicas for a key. Message delays vary, but are usually shorter than the time between a write and the next read. When each write was stored on just one random replica, and each read used one, {percent}% of the reads were stale.',
          fr: 'Un stockage sans leader a trois réplicas pour une clé. La latence des messages varie, mais reste en général inférieure au temps qui sépare une écriture de la lecture suivante. Quand chaque écriture et chaque lecture n’utilisaient qu’un réplica tiré au sort, {percent} % des lectures étaient obsolètes.',
        },
        asks: {
          en: 'Real databases send each write to all three replicas, even if they wait for only one acknowledgement. With R = W = 1, how many reads will be stale then?',
          fr: 'Les vraies bases de données envoient chaque écriture aux trois réplicas, même si elles n’attendent qu’un acquittement. Avec R = W = 1, combien de lectures seront alors obsolètes ?',
        },
        answers: [
          {
            says: { en: 'About as many', fr: 'À peu près autant' },
            why: {
              en: 'W only sets how many acknowledgements the client waits for. The other two replicas still store the write.',
              fr: 'W fixe seulement le nombre d’acquittements attendus. Les deux autres réplicas enregistrent quand même l’écriture.',
            },
            right: (now) => stalePercent(now) >= 20,
          },
          {
            says: { en: 'Only a few', fr: 'Quelques-unes' },
            why: {
              en: 'The other two replicas receive the write a few milliseconds later, usually before the next read.',
              fr: 'Les deux autres réplicas reçoivent l’écriture quelques millisecondes plus tard, en général avant la lecture suivante.',
            },
            right: (now) => stalePercent(now) > 0 && stalePercent(now) < 20,
          },
          {
            says: { en: 'None at all', fr: 'Plus aucune' },
            why: {
              en: 'The write takes time to reach the other replicas, and a read can get there first.',
              fr: 'L’écriture met un certain temps à atteindre les autres réplicas, et une lecture peut la devancer.',
            },
            right: (now) => stalePercent(now) === 0,
          },
        ],
      },
    },
    {
      id: 'rarely-stale',
      run: { parameters: { ...UNDER_LOAD, requestRate: 20, jitter: 20 }, untilMs: 20_000, interventions: [] },
      fromMs: 16_200,
      until: 16_640,
      speed: 0.05,
      leadIn: {
        en: 'Each write now goes to every replica. Watch how long their colours differ.',
        fr: 'Chaque écriture part maintenant vers tous les réplicas. Regardez combien de temps leurs couleurs diffèrent.',
      },
      says: {
        en: 'Every write now goes to all three replicas, and only {percent}% of the reads were stale. A read is stale only if it reaches a replica before the latest write does. With R + W ≤ N, reads are therefore usually up to date, but there is no guarantee.',
        fr: 'Chaque écriture part maintenant vers les trois réplicas, et le taux de lectures obsolètes tombe à {percent} %. Une lecture n’est obsolète que si elle atteint un réplica qui n’a pas encore reçu la dernière écriture. Avec R + W ≤ N, les lectures sont donc généralement à jour, mais rien ne le garantit.',
      },
      short: {
        en: 'When writes go to every replica, stale reads are rare but still possible.',
        fr: 'Quand les écritures partent vers tous les réplicas, les lectures obsolètes sont rares, mais possibles.',
      },
      numbers: (now) => ({ percent: stalePercent(now) }),
      holds: [(now) => stalePercent(now) > 0],
    },
  ],
  limits: {
    en: 'Even with overlapping quorums, a read is guaranteed to see a write only after that write has succeeded. While a write is in progress, one read may return the new value and the next read the old one. And a write that fails is not rolled back, so later reads may still return its value.',
    fr: 'Même si les quorums se recoupent, seules les écritures déjà réussies sont visibles à coup sûr. Pendant une écriture, une lecture peut renvoyer la nouvelle valeur, et la suivante l’ancienne. De plus, une écriture en échec n’est pas annulée : sa valeur peut donc apparaître dans les lectures suivantes.',
  },
}
