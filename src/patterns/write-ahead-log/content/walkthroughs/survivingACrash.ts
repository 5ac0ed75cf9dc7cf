// A story about durability: recovery from the log, the writes that asynchronous commit loses, a torn write and group
// commit.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { WalSettings } from '../../parameters.ts'
import { storeFields } from '../../protocol/store.ts'
import type { WalTrace } from '../../protocol/trace.ts'
import { CRASH_AND_RESTART, EXACT, FOUR_WRITES, QUIET } from '../situations.ts'
import { atRisk, forcedWrites, lastSaved, saved, unanswered, valueIn } from './measurements.ts'

const SYNCHRONOUS = { variant: 'everyWrite' }

export const survivingACrash: Walkthrough<WalSettings, WalTrace> = {
  id: 'it-said-saved',
  title: { en: 'Surviving a crash', fr: 'Survivre à un crash' },
  minutes: 5,
  run: { variant: 'background', parameters: QUIET, untilMs: 2000, interventions: CRASH_AND_RESTART },
  shows: 'picture',
  steps: [
    {
      id: 'log-first',
      run: SYNCHRONOUS,
      fromMs: 133,
      until: 277,
      speed: 0.016,
      leadIn: {
        en: 'The client sends four writes. Watch where each one goes first, and when its reply leaves.',
        fr: 'Le client envoie quatre écritures. Regardez où chacune arrive d’abord, et à quel moment part la réponse.',
      },
      says: {
        en: 'This database keeps its data in memory, which a crash would erase. So it also appends each write to a file, the **write-ahead log**. It calls **fsync** to force that file to disk, and only then acknowledges the write to the client.',
        fr: 'Cette base garde ses données en mémoire, et un crash les effacerait. Elle ajoute donc chaque écriture à un journal, le **write-ahead log**. Elle appelle **fsync**, qui attend que ce journal soit bien sur le disque. Ensuite seulement, elle acquitte l’écriture, c’est-à-dire qu’elle la confirme au client.',
      },
      short: {
        en: 'Each write is saved in the **write-ahead log** before it is acknowledged.',
        fr: 'Chaque écriture est consignée dans le **write-ahead log** avant d’être acquittée.',
      },
      parts: ['log', 'disk'],
      holds: [(now) => saved(now) === 4],
    },
    {
      id: 'recovery',
      run: SYNCHRONOUS,
      until: 390,
      speed: 0.02,
      leadIn: {
        en: 'The database is about to crash, and then restart. Watch its memory.',
        fr: 'La base va planter, puis redémarrer. Surveillez sa mémoire.',
      },
      says: {
        en: 'The crash erased the memory, but not the disk. The database has rebuilt its data by **replaying** the {replayed} records of its log. Every acknowledged write has survived: this guarantee is called **durability**.',
        fr: 'Le crash a effacé la mémoire, mais pas le disque. Pour reconstruire ses données, la base a rejoué les {replayed} enregistrements de son journal. Toutes les écritures acquittées ont survécu : cette garantie s’appelle la **durabilité**.',
      },
      short: {
        en: 'After a crash, the database replays its log and recovers every acknowledged write.',
        fr: 'Après un crash, la base rejoue son journal et retrouve toutes les écritures acquittées.',
      },
      numbers: (now) => ({ replayed: Number(storeFields.of(now.nodes.store).replayed) }),
      holds: [(now) => now.metrics.lost === 0],
      advice: {
        en: 'Many students believe that writing to a file puts the data on disk. Explain that the operating system keeps the data in memory for a while, unless the program calls fsync.',
        fr: 'Beaucoup d’étudiants croient qu’écrire dans un fichier suffit à mettre les données sur le disque. Expliquez que le système d’exploitation les garde un moment en mémoire, sauf si le programme appelle fsync.',
      },
      question: {
        premise: {
          en: 'A database appends each write to a log, and calls fsync before replying. It starts at 0 ms, and receives four evenly spaced writes. Its machine then crashes, and all four writes survive.',
          fr: 'Une base ajoute chaque écriture à un journal, et appelle fsync avant de répondre. Elle démarre à 0 ms, et reçoit quatre écritures régulièrement espacées. Sa machine plante ensuite, et les quatre écritures survivent.',
        },
        asks: {
          en: 'An fsync is slow. Suppose the database logs each write and replies immediately, but calls fsync only every 200 ms. The writes arrive from 155 ms to 245 ms. Which survive a crash at 280 ms?',
          fr: 'Un fsync est lent. Supposons que la base journalise chaque écriture et réponde aussitôt, mais n’appelle fsync que toutes les 200 ms. Les écritures arrivent de 155 à 245 ms. Lesquelles survivent à un crash à 280 ms ?',
        },
        answers: [
          {
            says: { en: 'All four, since they are in the log', fr: 'Les quatre, puisqu’elles sont dans le journal' },
            why: {
              en: 'Appending to a file does not put the data on disk. Until the next fsync, the operating system keeps it in memory.',
              fr: 'Écrire dans un fichier ne met pas les données sur le disque. Jusqu’au fsync suivant, le système d’exploitation les garde en mémoire.',
            },
            right: (now) => atRisk(now) === 0,
          },
          {
            says: { en: 'Only the oldest ones', fr: 'Seulement les plus anciennes' },
            why: {
              en: 'Only the writes received before the last fsync are on disk.',
              fr: 'Seules les écritures reçues avant le dernier fsync sont sur le disque.',
            },
            right: (now) => saved(now) - atRisk(now) === 2,
          },
          {
            says: { en: 'None, since the log is incomplete', fr: 'Aucune, puisque le journal est incomplet' },
            why: {
              en: 'The beginning of a log is still usable, even if its end is missing.',
              fr: 'Le début d’un journal reste utilisable, même s’il en manque la fin.',
            },
            right: (now) => saved(now) === atRisk(now),
          },
        ],
      },
    },
    {
      id: 'asynchronous-commit',
      fromMs: 133,
      until: 277,
      speed: 0.016,
      leadIn: {
        en: 'Here are the same four writes. Compare the ticks with the line that shows what is on disk.',
        fr: 'Voici les quatre mêmes écritures. Comparez les coches à la ligne qui indique ce qui est sur le disque.',
      },
      says: {
        en: 'Acknowledging a write before its fsync is called **asynchronous commit**. Here, an fsync has put the first {safe} writes on disk. The next {count} have been acknowledged too, but they are still only in memory.',
        fr: 'Acquitter une écriture avant son fsync s’appelle le **commit asynchrone**. Ici, un fsync a mis les {safe} premières écritures sur le disque. Les {count} suivantes ont aussi été acquittées, mais elles ne sont encore qu’en mémoire.',
      },
      short: {
        en: 'With **asynchronous commit**, the latest acknowledged writes are only in memory.',
        fr: 'Avec le **commit asynchrone**, les dernières écritures acquittées ne sont qu’en mémoire.',
      },
      numbers: (now) => ({ safe: saved(now) - atRisk(now), count: atRisk(now) }),
      parts: ['unsynced', 'acknowledged', 'disk'],
    },
    {
      id: 'lost-writes',
      until: 300,
      leadIn: {
        en: 'Now comes the crash. Watch the end of the log.',
        fr: 'Voici le crash. Surveillez la fin du journal.',
      },
      says: {
        en: 'The database has crashed before its next fsync. The {count} writes that were only in memory are lost, although the client believes that they are saved.',
        fr: 'La base a planté avant son prochain fsync. Les {count} écritures qui n’étaient qu’en mémoire sont perdues, alors que le client les croit enregistrées.',
      },
      short: {
        en: 'The crash destroys the acknowledged writes that were only in memory.',
        fr: 'Le crash détruit les écritures acquittées qui n’étaient qu’en mémoire.',
      },
      numbers: (now) => ({ count: atRisk(now) }),
      parts: ['lost', 'acknowledged'],
      holds: [(now) => atRisk(now) === 2],
      question: {
        premise: {
          en: 'A database has acknowledged four writes: a=5, b=2, c=8 and a=6. It calls fsync on its log only periodically, and its machine crashed when just the first two had reached the disk.',
          fr: 'Une base a acquitté quatre écritures : a=5, b=2, c=8 et a=6. Elle n’appelle fsync sur son journal que périodiquement, et sa machine a planté alors que seules les deux premières avaient atteint le disque.',
        },
        asks: {
          en: 'After the restart, the client reads the key “a”. What does the database return?',
          fr: 'Après le redémarrage, le client lit la clé « a ». Que renvoie la base ?',
        },
        answers: [
          {
            says: { en: 'An error, because a write is missing', fr: 'Une erreur, car il manque une écriture' },
            why: {
              en: 'The lost writes have left no trace on disk, so the database cannot know that anything is missing.',
              fr: 'Les écritures perdues n’ont laissé aucune trace sur le disque : la base ne peut donc pas détecter leur disparition.',
            },
            right: (now) => now.nodes.store?.state === 'damaged',
          },
          {
            says: { en: '5, with no warning', fr: '5, sans avertissement' },
            why: {
              en: 'The last record on disk for this key is a=5, and the log looks complete.',
              fr: 'Sur le disque, le dernier enregistrement pour cette clé est a=5, et le journal paraît complet.',
            },
            right: (now) => valueIn(now, 'a') === '5',
          },
          {
            says: { en: '6, which the client sends again', fr: '6, que le client renvoie' },
            why: {
              en: 'The client has received its acknowledgement, so it has no reason to send the write again.',
              fr: 'Le client a reçu son acquittement : il n’a aucune raison de renvoyer l’écriture.',
            },
            right: (now) => valueIn(now, 'a') === '6',
          },
        ],
      },
    },
    {
      id: 'older-value',
      fromMs: 310,
      until: 380,
      speed: 0.02,
      leadIn: {
        en: 'The database restarts. Watch which values return to its memory.',
        fr: 'La base redémarre. Regardez quelles valeurs reviennent en mémoire.',
      },
      says: {
        en: 'The database has restarted and replayed its log. It now holds a={old}, although it had acknowledged a={new}. Durability is violated, and no error warns the client.',
        fr: 'La base a redémarré et rejoué son journal. Elle contient maintenant a={old}, alors qu’elle avait acquitté a={new}. La durabilité est violée, et aucune erreur n’en avertit le client.',
      },
      short: {
        en: 'The database silently goes back to an older value.',
        fr: 'La base revient à une ancienne valeur, sans signaler d’erreur.',
      },
      numbers: (now) => ({ old: valueIn(now, 'a') ?? '', new: lastSaved(now, 'a') }),
      nodes: ['store'],
      parts: ['lost'],
      holds: [(now) => now.claims['acked-survives-crash']?.verdict === 'violated'],
      question: {
        premise: {
          en: 'A database appends a record to its log for each of four writes. We have tried calling fsync after each record, and then only periodically. During an fsync, the disk stores the record’s bytes gradually, from first to last.',
          fr: 'Une base ajoute un enregistrement à son journal pour chacune de quatre écritures. Nous avons essayé d’appeler fsync après chacun, puis seulement périodiquement. Pendant un fsync, le disque écrit peu à peu les octets de l’enregistrement, du premier au dernier.',
        },
        asks: {
          en: 'Let’s go back to one fsync per write. This time, the database crashes in the middle of the fourth fsync. What will be at the end of the log?',
          fr: 'Revenons à un fsync par écriture. Cette fois, la base plante au milieu du quatrième fsync. Que trouvera-t-on à la fin du journal ?',
        },
        answers: [
          {
            says: { en: 'Part of the fourth record', fr: 'Une partie du quatrième enregistrement' },
            why: {
              en: 'The first bytes of the record reached the disk before the crash, but the others did not.',
              fr: 'Les premiers octets de l’enregistrement ont atteint le disque avant le crash, mais pas les suivants.',
            },
            right: (now) => saved(now) === 3 && forcedWrites(now) === 4,
          },
          {
            says: { en: 'The third record, and nothing after it', fr: 'Le troisième enregistrement, et rien d’autre' },
            why: {
              en: 'That would require the disk to write a record either completely or not at all. Disks make no such promise.',
              fr: 'Il faudrait pour cela que le disque écrive un enregistrement en entier ou pas du tout. Or il ne le garantit pas.',
            },
            right: (now) => saved(now) === 3 && forcedWrites(now) === 3,
          },
        ],
      },
    },
    {
      id: 'torn-write',
      run: { ...SYNCHRONOUS, interventions: [...FOUR_WRITES, 'crash store at 251ms'] },
      fromMs: 193,
      until: 265,
      speed: 0.016,
      leadIn: {
        en: 'Follow the fourth write, a=6, into the log.',
        fr: 'Suivez la quatrième écriture, a=6, jusque dans le journal.',
      },
      says: {
        en: 'The crash has left a **torn write**: only the first bytes of the fourth record reached the disk. Each record carries a **checksum**, computed from its contents. This one no longer matches, so the record will be discarded. That is safe, because the write was never acknowledged.',
        fr: 'Le crash a laissé une **écriture partielle** : seuls les premiers octets du quatrième enregistrement ont atteint le disque. Sa **somme de contrôle**, calculée sur son contenu, ne correspond plus : la base l’écartera. C’est sans risque, car cette écriture n’a jamais été acquittée.',
      },
      short: {
        en: 'The crash leaves a **torn write**, but that write was never acknowledged.',
        fr: 'Le crash laisse une **écriture partielle**, mais celle-ci n’a jamais été acquittée.',
      },
      parts: ['torn', 'acknowledged'],
      holds: [(now) => atRisk(now) === 0, (now) => saved(now) === 3],
      question: {
        premise: {
          en: 'A database appends each write to its log, and acknowledges it only once it is on disk. The disk performs one fsync at a time.',
          fr: 'Une base ajoute chaque écriture à son journal, et ne l’acquitte qu’une fois qu’elle est sur disque. Le disque effectue un seul fsync à la fois.',
        },
        asks: {
          en: 'An fsync takes 10 ms, and the client now sends 150 writes per second. At best, how many writes per second can the database make durable?',
          fr: 'Un fsync dure 10 ms, et le client envoie maintenant 150 écritures par seconde. Au mieux, combien d’écritures la base peut-elle rendre durables chaque seconde ?',
        },
        answers: [
          {
            says: { en: '100, the limit of the disk', fr: '100, la limite du disque' },
            why: {
              en: 'The disk is limited to 100 fsync calls per second, but one fsync can cover several writes.',
              fr: 'Le disque est limité à 100 fsync par seconde, mais un seul fsync peut couvrir plusieurs écritures.',
            },
            right: (now) => saved(now) <= forcedWrites(now),
          },
          {
            says: { en: 'All 150', fr: 'Les 150' },
            why: {
              en: 'The writes that arrive while the disk is busy can share the next fsync.',
              fr: 'Les écritures qui arrivent pendant que le disque est occupé peuvent partager le fsync suivant.',
            },
            right: (now) => saved(now) > forcedWrites(now),
          },
        ],
      },
    },
    {
      id: 'group-commit',
      run: { variant: 'group', parameters: { ...EXACT, requestRate: 150 }, interventions: [] },
      twin: { variant: 'everyWrite' },
      fromMs: 0,
      until: 400,
      speed: 0.05,
      leadIn: {
        en: 'Both databases receive 150 writes per second. Compare their queues.',
        fr: 'Les deux bases reçoivent 150 écritures par seconde. Comparez leurs files d’attente.',
      },
      says: {
        en: 'With **group commit**, several writes share one fsync. The database keeps up, so its queue stays short. With one fsync per write, the disk falls behind, and the queue keeps growing.',
        fr: 'Avec le **group commit**, plusieurs écritures partagent un même fsync. La base suit le rythme : sa file reste courte. Avec un fsync par écriture, le disque prend du retard, et la file ne cesse de s’allonger.',
      },
      short: {
        en: 'With **group commit**, several writes share one fsync, so the database keeps up.',
        fr: 'Avec le **group commit**, plusieurs écritures partagent un fsync, et la base suit le rythme.',
      },
      holds: [
        (now) => saved(now) > forcedWrites(now),
        (now) => now.twin !== undefined && unanswered(now.twin) > 4 * unanswered(now),
      ],
    },
  ],
  limits: {
    en: 'A write is durable only after an fsync. Group commit shares that cost among several writes. If the database crashes just before replying, a write may be saved without the client knowing. The log also offers no protection if the disk itself fails: that takes copies on other machines, or **replication**.',
    fr: 'Une écriture n’est durable qu’après un fsync. Le group commit réduit le coût de cette attente. Si la base plante juste avant de répondre, une écriture peut être enregistrée sans que le client le sache. Enfin, le journal ne protège pas contre la perte du disque lui-même : il faut des copies sur d’autres machines, donc de la **réplication**.',
  },
}
