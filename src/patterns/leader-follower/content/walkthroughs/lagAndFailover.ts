// A story about replication lag: it causes stale reads, and it loses writes in a failover unless the leader waits.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ReplicationSettings } from '../../parameters.ts'
import { SLOW_MOTION, write } from '../situations.ts'
import { isLeader, isViolated, lastRead, lostWrites, survivingWrites } from './measurements.ts'

/** The leader ships its log at 700 and 1400 ms. Only the way to f2 is slow, so a read that f2 forwards is not delayed. */
const LAGGING_FOLLOWERS = {
  variant: 'async',
  parameters: { ...SLOW_MOTION, shipInterval: 700, readFromLeader: false },
  untilMs: 3000,
  interventions: [
    write(7, 400),
    write(8, 950),
    'delay +1000ms on leader->f2 from 1390ms',
    'ask client get key=x by=f1 at 1160ms',
    'ask client get key=x by=f1 at 1520ms',
    'ask client get key=x by=f2 at 1760ms',
  ],
}

/** x=5 and x=6 leave at 600 ms, and the rest would leave at 1200 ms. */
const LEADER_CRASH = {
  parameters: { ...SLOW_MOTION, shipInterval: 600 },
  untilMs: 4000,
  interventions: [
    ...[200, 350, 650, 800, 950].map((atMs, index) => write(5 + index, atMs)),
    'crash leader at 1190ms',
    'restart leader at 2750ms',
  ],
}

const SEMI_SYNC_TIMEOUT = {
  variant: 'semiSync',
  parameters: SLOW_MOTION,
  untilMs: 15_000,
  interventions: [
    write(6, 500),
    'cut leader--f1 from 1s',
    'cut leader--f2 from 1s',
    write(7, 2000),
    write(8, 12_400),
    'crash leader at 12900ms',
  ],
}

export const lagAndFailover: Walkthrough<ReplicationSettings> = {
  id: 'saved-but-not-everywhere',
  title: { en: 'Replication lag and failover', fr: 'Retard de réplication et failover' },
  minutes: 6,
  shows: 'picture',
  run: LAGGING_FOLLOWERS,
  steps: [
    {
      id: 'replication',
      fromMs: 395,
      until: 920,
      speed: 0.08,
      leadIn: {
        en: 'Each server keeps a log of writes. Follow the client’s first write, x=7.',
        fr: 'Chaque serveur tient un journal des écritures. Suivez la première écriture du client, x=7.',
      },
      says: {
        en: 'The client writes x=7 to @leader, the **leader**. The leader appends the write to its log, then acknowledges it: it tells the client that the write succeeded. At regular intervals, it sends its new log entries to the two **followers**. All three servers now have x=7, so any of them can serve a read.',
        fr: 'Le client écrit x=7 sur @leader, le **leader**. Celui-ci ajoute l’écriture à son journal, puis l’acquitte, c’est-à-dire la confirme au client. À intervalles réguliers, il envoie ses nouvelles entrées aux deux **followers**. Les trois serveurs ont maintenant x=7, et chacun peut répondre à une lecture.',
      },
      short: {
        en: 'The **leader** accepts every write, and the **followers** copy its log.',
        fr: 'Le **leader** reçoit toutes les écritures, et les **followers** copient son journal.',
      },
      nodes: ['leader'],
      parts: ['log-f1', 'log-f2'],
      hides: ['monitor', 'reads'],
      question: {
        premise: {
          en: '@leader is the leader, and @f1 and @f2 are its followers. It acknowledges each write immediately, and sends its new log entries to them every 700 ms. Any server can answer a read, without contacting the others. All three have x=7.',
          fr: '@leader est leader, et @f1 et @f2 sont ses followers. Il acquitte chaque écriture immédiatement, et leur envoie ses nouvelles entrées toutes les 700 ms. Tout serveur peut répondre à une lecture, sans contacter les autres. Tous trois ont x=7.',
        },
        asks: {
          en: 'The client writes x=8, and the leader acknowledges it. The client immediately reads x from @f1. Which value does it get?',
          fr: 'Le client écrit x=8, et le leader acquitte l’écriture. Le client lit aussitôt x sur @f1. Quelle valeur obtient-il ?',
        },
        answers: [
          {
            says: { en: '8, the value that it has just written', fr: '8, la valeur qu’il vient d’écrire' },
            why: {
              en: 'The acknowledgement only means that the leader has the write. @f1 has not received it yet.',
              fr: 'L’acquittement signifie seulement que le leader a l’écriture. @f1 ne l’a pas encore reçue.',
            },
            right: (now) => lastRead(now) === 8,
          },
          {
            says: { en: '7, the value that it has just replaced', fr: '7, la valeur qu’il vient de remplacer' },
            why: {
              en: 'The read reaches @f1 before the leader has sent x=8.',
              fr: 'La lecture arrive sur @f1 avant que le leader ait envoyé x=8.',
            },
            right: (now) => isViolated(now, 'read-your-writes'),
          },
          {
            says: {
              en: 'Nothing, until the follower has caught up',
              fr: 'Aucune, tant que le follower n’est pas à jour',
            },
            why: {
              en: '@f1 does not know that there is a newer write, so it has no reason to wait.',
              fr: '@f1 ignore qu’il existe une écriture plus récente, et n’a donc aucune raison d’attendre.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'Ask whether anyone has ever posted a comment twice because it did not appear after a reload. The next step shows one cause of that.',
        fr: 'Demandez si quelqu’un a déjà publié un commentaire deux fois, faute de le voir après avoir rechargé la page. L’étape suivante en montre une cause.',
      },
    },
    {
      id: 'replication-lag',
      fromMs: 945,
      until: 1380,
      speed: 0.07,
      leadIn: {
        en: 'The client writes x=8, then reads from @f1. Watch which value it gets.',
        fr: 'Le client écrit x=8, puis lit sur @f1. Regardez quelle valeur il obtient.',
      },
      says: {
        en: 'The leader has x=8, but the followers are one entry behind. This delay is called **replication lag**. @f1 therefore returns x=7, and the client does not see its own write. That violates the **read-your-writes** guarantee.',
        fr: 'Le leader a x=8, mais il manque cette entrée aux followers : c’est le **retard de réplication**. @f1 renvoie donc x=7, et le client ne voit pas sa propre écriture. La garantie **read-your-writes** (lire ses propres écritures) est violée.',
      },
      short: {
        en: 'Because of **replication lag**, the client does not see its own write.',
        fr: 'À cause du **retard de réplication**, le client ne voit pas sa propre écriture.',
      },
      nodes: ['client'],
      parts: ['log-leader', 'log-f1'],
      hides: ['monitor'],
      holds: [(now) => lastRead(now) === 7],
      question: {
        premise: {
          en: 'A leader replicates asynchronously to two followers, @f1 and @f2, which answer reads from their own copies. A client has changed x from 7 to 8 on the leader. Its first read from @f1 still returned 7.',
          fr: 'Un leader réplique ses écritures en asynchrone vers deux followers, @f1 et @f2, qui répondent aux lectures d’après leur propre copie. Un client a fait passer x de 7 à 8 sur le leader. Sa première lecture sur @f1 a encore renvoyé 7.',
        },
        asks: {
          en: 'A moment later, the client reads from @f1 again, and gets 8. Its next read goes to @f2. What can that read return?',
          fr: 'Un instant plus tard, le client relit sur @f1, et obtient 8. Sa lecture suivante part vers @f2. Que peut-elle renvoyer ?',
        },
        answers: [
          {
            says: {
              en: '7 or 8, since each follower has its own lag',
              fr: '7 ou 8, car chaque follower a son propre retard',
            },
            why: {
              en: 'The followers do not check with each other. If the link to @f2 is slow, it may not have x=8 yet.',
              fr: 'Les followers ne se concertent pas. Si le lien vers @f2 est lent, ce serveur peut ne pas avoir encore reçu x=8.',
            },
            right: (now) => isViolated(now, 'monotonic-reads'),
          },
          {
            says: {
              en: 'Only 8, since the leader sends it to both at once',
              fr: 'Seulement 8, car le leader l’envoie aux deux à la fois',
            },
            why: {
              en: 'The two copies leave together, but nothing makes them arrive together.',
              fr: 'Les deux copies partent ensemble, mais rien ne les oblige à arriver ensemble.',
            },
            right: (now) => !isViolated(now, 'monotonic-reads'),
          },
          {
            says: {
              en: 'Only 8, since the client has already seen it',
              fr: 'Seulement 8, car le client l’a déjà vu',
            },
            why: {
              en: '@f2 does not know what the client has read elsewhere, so it returns its own value.',
              fr: '@f2 ignore ce que le client a lu ailleurs, et renvoie donc sa propre valeur.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'Ask how @f2 could detect that its value is too old for this client. The client would have to send the position of the latest log entry that it has seen.',
        fr: 'Demandez comment @f2 pourrait savoir que sa valeur est trop ancienne pour ce client. Il faudrait que le client indique la position de la dernière entrée qu’il a vue.',
      },
    },
    {
      id: 'monotonic-reads',
      twin: { parameters: { readFromLeader: true } },
      until: 2080,
      speed: 0.08,
      leadIn: {
        en: 'The client reads from @f1, then from @f2. Follow that last read in both runs.',
        fr: 'Le client lit sur @f1, puis sur @f2. Suivez cette dernière lecture dans les deux exécutions.',
      },
      says: {
        en: 'The client reads 8 and then 7. That violates **monotonic reads**, the guarantee that reads never go back in time. The second run shows a fix. With each read, the client says which log entry it saw last. @f2 notices that it is behind, and forwards the read to the leader.',
        fr: 'Le client lit 8, puis 7. Cela viole la garantie de **lectures monotones**, qui interdit tout retour en arrière. La seconde exécution montre une solution. À chaque lecture, le client indique la dernière entrée du journal qu’il a vue. @f2 constate ainsi son retard et redirige la lecture vers le leader.',
      },
      short: {
        en: 'To keep **monotonic reads**, a lagging follower forwards the read to the leader.',
        fr: 'Pour garantir des **lectures monotones**, un follower en retard redirige la lecture vers le leader.',
      },
      nodes: ['f2', 'client'],
      hides: ['monitor'],
      holds: [
        (now) => lastRead(now) === 7,
        ({ twin }) => twin !== undefined && !isViolated(twin, 'monotonic-reads') && lastRead(twin) === 8,
      ],
    },
    {
      id: 'asynchronous-replication',
      run: LEADER_CRASH,
      fromMs: 195,
      until: 1170,
      speed: 0.12,
      leadIn: {
        en: 'In a new run, the client sends five writes in a row. Compare the lengths of the three logs.',
        fr: 'Dans une nouvelle exécution, le client envoie cinq écritures à la suite. Comparez la longueur des trois journaux.',
      },
      says: {
        en: 'Let’s start again with five quick writes, x=5 to x=9. The leader acknowledges each one without waiting for the followers. This is **asynchronous replication**. So far, the followers have received only x=5 and x=6.',
        fr: 'Recommençons avec cinq écritures rapprochées, de x=5 à x=9. Le leader acquitte chacune sans attendre les followers : c’est la **réplication asynchrone**. Pour l’instant, les followers n’ont reçu que x=5 et x=6.',
      },
      short: {
        en: 'With **asynchronous replication**, five writes are acknowledged but only two are copied.',
        fr: 'En **réplication asynchrone**, cinq écritures sont acquittées, mais deux seulement sont copiées.',
      },
      parts: ['writes', 'log-leader', 'log-f1', 'log-f2'],
      hides: ['monitor', 'reads'],
      holds: [({ metrics }) => metrics.saved === 5],
      question: {
        premise: {
          en: 'A leader with asynchronous replication has acknowledged five writes, x=5 to x=9. Its two followers have received only x=5 and x=6. A monitor promotes a follower if the leader is silent for 0.8 s.',
          fr: 'Un leader en réplication asynchrone a acquitté cinq écritures, de x=5 à x=9. Ses deux followers n’ont reçu que x=5 et x=6. Un superviseur promeut un follower si le leader se tait pendant 0,8 s.',
        },
        asks: {
          en: 'The leader crashes now, and stays down for a while. What happens to x=7, x=8 and x=9?',
          fr: 'Le leader plante à cet instant, et reste un moment en panne. Que deviennent x=7, x=8 et x=9 ?',
        },
        answers: [
          {
            says: { en: 'The client resends them to a new leader', fr: 'Le client les renvoie à un nouveau leader' },
            why: {
              en: 'They were acknowledged, so the client believes that they are safe, and has no reason to send them again.',
              fr: 'Elles ont été acquittées : le client les croit en sécurité, et n’a aucune raison de les renvoyer.',
            },
            right: (now) => survivingWrites(now) === 5,
          },
          {
            says: {
              en: 'The followers wait for the leader to bring them',
              fr: 'Les followers attendent que le leader les apporte',
            },
            why: {
              en: 'The followers do not know that these writes exist. Waiting would also block all writes until the leader is back.',
              fr: 'Les followers ignorent que ces écritures existent. Et attendre bloquerait toute écriture jusqu’au retour du leader.',
            },
            right: (now) => !isLeader(now, 'f1'),
          },
          {
            says: { en: 'A new leader carries on without them', fr: 'Un nouveau leader continue sans elles' },
            why: {
              en: 'The new leader has only the writes that reached it before the crash.',
              fr: 'Le nouveau leader n’a que les écritures qu’il a reçues avant le crash.',
            },
            right: (now) => survivingWrites(now) === 2,
          },
        ],
      },
      advice: {
        en: 'Have the class compare the lengths of the logs. Then ask how many disks hold x=9 when the client receives its acknowledgement.',
        fr: 'Faites comparer la longueur des journaux. Demandez ensuite combien de disques contiennent x=9 quand le client reçoit son acquittement.',
      },
    },
    {
      id: 'failover',
      run: LEADER_CRASH,
      until: 2450,
      speed: 0.16,
      leadIn: {
        en: 'A monitor regularly checks that the leader responds. Watch the crown, and the end of the logs.',
        fr: 'Un superviseur vérifie régulièrement que le leader répond. Observez la couronne, et la fin des journaux.',
      },
      says: {
        en: '@leader no longer answers the monitor, which promotes @f1 to leader. This is a **failover**, and it starts a new numbered period, called an **epoch**. The new leader never received x=7, x=8 or x=9. Its log lacks {lost} acknowledged writes, and the client is not told.',
        fr: '@leader ne répond plus au superviseur, qui promeut @f1 : c’est un **failover** (basculement). Il ouvre une nouvelle période numérotée, appelée **époque**. Le nouveau leader n’a jamais reçu x=7, x=8 ni x=9. Il manque {lost} écritures acquittées dans son journal, sans que le client en soit averti.',
      },
      short: {
        en: 'After the **failover**, the new leader is missing three acknowledged writes.',
        fr: 'Après le **failover**, il manque au nouveau leader trois écritures acquittées.',
      },
      numbers: (now) => ({ lost: lostWrites(now) }),
      nodes: ['f1', 'monitor'],
      parts: ['loss'],
      hides: ['reads'],
      holds: [(now) => isLeader(now, 'f1')],
      question: {
        premise: {
          en: '@leader, a leader with asynchronous replication, acknowledged x=7, x=8 and x=9, and crashed before sending them to its followers. A monitor promoted @f1, which now leads a new epoch without these writes.',
          fr: '@leader, leader en réplication asynchrone, a acquitté x=7, x=8 et x=9, puis a planté avant de les envoyer à ses followers. Un superviseur a promu @f1, qui dirige maintenant une nouvelle époque, sans ces écritures.',
        },
        asks: {
          en: '@leader restarts, with x=7, x=8 and x=9 still on its disk. What happens to these writes?',
          fr: '@leader redémarre, avec x=7, x=8 et x=9 sur son disque. Que deviennent ces écritures ?',
        },
        answers: [
          {
            says: { en: 'The new leader adds them to its log', fr: 'Le nouveau leader les ajoute à son journal' },
            why: {
              en: 'Entries only flow from the leader to its followers. Besides, these old writes could overwrite newer ones.',
              fr: 'Les entrées ne circulent que du leader vers ses followers. De plus, ces anciennes écritures pourraient en écraser de plus récentes.',
            },
            right: (now) => lostWrites(now) === 0,
          },
          {
            says: { en: '@leader deletes them', fr: '@leader les supprime' },
            why: {
              en: '@leader is now a follower, and a follower’s log must match the leader’s.',
              fr: '@leader est désormais un follower, et son journal doit correspondre à celui du leader.',
            },
            right: (now) => lostWrites(now) > 0 && !isLeader(now, 'leader'),
          },
          {
            says: { en: '@leader keeps them and leads again', fr: '@leader les garde et redevient leader' },
            why: {
              en: '@f1 is the leader of a newer epoch, so it stays leader even though its log is shorter.',
              fr: '@f1 est le leader d’une époque plus récente. Il le reste, même si son journal est plus court.',
            },
            right: (now) => isLeader(now, 'leader'),
          },
        ],
      },
    },
    {
      id: 'old-leader-returns',
      run: LEADER_CRASH,
      fromMs: 2700,
      until: 3200,
      speed: 0.1,
      leadIn: {
        en: '@leader is about to restart. Keep an eye on its log.',
        fr: '@leader va redémarrer. Surveillez son journal.',
      },
      says: {
        en: '@leader rejoins as a follower. It deletes x=7, x=8 and x=9, so that its log matches the new leader’s. The three servers agree again, but none of them has those writes.',
        fr: '@leader revient comme follower. Il supprime x=7, x=8 et x=9 pour aligner son journal sur celui du nouveau leader. Les trois serveurs sont de nouveau d’accord, mais aucun n’a plus ces écritures.',
      },
      short: {
        en: 'The old leader deletes its three extra writes and becomes a follower.',
        fr: 'L’ancien leader supprime ses trois écritures en trop et devient follower.',
      },
      nodes: ['leader', 'f1', 'f2'],
      parts: ['loss'],
      hides: ['reads'],
      question: {
        premise: {
          en: 'A leader has two followers. With asynchronous replication, a failover lost three acknowledged writes. The database also has a semi-synchronous mode, which works like that of MySQL.',
          fr: 'Un leader a deux followers. En réplication asynchrone, un failover a fait perdre trois écritures acquittées. La base a aussi un mode semi-synchrone, qui fonctionne comme celui de MySQL.',
        },
        asks: {
          en: 'With **semi-synchronous replication**, the leader waits up to 10 s for a follower to store each write. Suppose both followers are cut off. What response does a write get?',
          fr: 'En **réplication semi-synchrone**, le leader attend jusqu’à 10 s qu’un follower ait enregistré chaque écriture. Si les deux followers sont injoignables, quelle réponse le client reçoit-il ?',
        },
        answers: [
          {
            says: { en: 'A normal acknowledgement, after 10 s', fr: 'Un acquittement normal, au bout de 10 s' },
            why: {
              en: 'The leader stops waiting and acknowledges the write. Nothing tells the client that there is only one copy.',
              fr: 'Le leader cesse d’attendre et acquitte l’écriture. Rien n’indique au client qu’il n’en existe qu’une copie.',
            },
            right: true,
          },
          {
            says: { en: 'An error, after 10 s', fr: 'Une erreur, au bout de 10 s' },
            why: {
              en: 'The timeout exists to keep writes working without followers, so the leader reports a success.',
              fr: 'Le timeout sert justement à continuer d’écrire sans follower : le leader annonce donc un succès.',
            },
            right: false,
          },
          {
            says: { en: 'None, until a follower is back', fr: 'Aucune, jusqu’au retour d’un follower' },
            why: {
              en: 'That would be true without a timeout, but this leader stops waiting after 10 s.',
              fr: 'Ce serait vrai sans timeout, mais ce leader cesse d’attendre au bout de 10 s.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'Many people believe that semi-synchronous replication cannot lose data. Ask for a show of hands before you go on.',
        fr: 'Beaucoup croient que la réplication semi-synchrone ne peut pas perdre de données. Faites voter la salle avant de continuer.',
      },
    },
    {
      id: 'asynchronous-fallback',
      run: SEMI_SYNC_TIMEOUT,
      fromMs: 11_750,
      until: 12_680,
      speed: 0.12,
      leadIn: {
        en: 'In this run, x=7 has been waiting for a follower for almost 10 s, so its cell is still hollow. Watch the client.',
        fr: 'Dans cette exécution, x=7 attend un follower depuis près de 10 s : sa case est encore creuse. Observez le client.',
      },
      says: {
        en: 'Both followers are cut off. The leader waits 10 s for them, then falls back to asynchronous replication. It acknowledges x=7 and x=8 as usual, although it holds the only copy of each. This is MySQL’s “semi-synchronous”: Kleppmann’s book uses the word for always having one synchronous follower.',
        fr: 'Les deux followers sont injoignables. Le leader les attend 10 s, puis repasse en réplication asynchrone. Il acquitte x=7 et x=8 comme d’habitude, alors qu’il en détient la seule copie. C’est le « semi-synchrone » de MySQL : chez Kleppmann, ce mot signifie qu’il y a toujours un follower synchrone.',
      },
      short: {
        en: 'After 10 s without a follower, the leader falls back to asynchronous replication.',
        fr: 'Après 10 s sans follower, le leader repasse en réplication asynchrone.',
      },
      nodes: ['client', 'leader'],
      hides: ['monitor', 'reads'],
      holds: [({ nodes, metrics }) => nodes.leader?.state === 'alone' && metrics.saved === 3],
    },
    {
      id: 'synchronous-replication',
      run: SEMI_SYNC_TIMEOUT,
      twin: { variant: 'sync' },
      fromMs: 12_800,
      until: 14_300,
      speed: 0.2,
      leadIn: {
        en: 'The leader is about to crash. In the second run, it has no timeout. Compare what the two clients were told.',
        fr: 'Le leader va planter. Dans la seconde exécution, il n’a pas de timeout. Comparez ce que savent les deux clients.',
      },
      says: {
        en: 'Then the leader crashes. With semi-synchronous replication, {lost} acknowledged writes are lost. The other run uses **synchronous replication**, in which the leader never stops waiting for a follower. There, x=7 and x=8 were never acknowledged, so the client knows that it cannot rely on them.',
        fr: 'Puis le leader plante. En réplication semi-synchrone, {lost} écritures acquittées sont perdues. L’autre exécution utilise la **réplication synchrone** : le leader y attend un follower aussi longtemps qu’il le faut. Il n’a acquitté ni x=7 ni x=8, et le client sait donc qu’il ne peut pas compter sur ces écritures.',
      },
      short: {
        en: '**Synchronous replication** never acknowledges a write that only the leader has.',
        fr: 'La **réplication synchrone** n’acquitte jamais une écriture que seul le leader possède.',
      },
      numbers: (now) => ({ lost: lostWrites(now) }),
      hides: ['monitor', 'reads'],
      holds: [
        (now) => lostWrites(now) === 2,
        ({ twin }) => twin !== undefined && isLeader(twin, 'f1') && lostWrites(twin) === 0,
      ],
    },
  ],
  limits: {
    en: 'Asynchronous replication is fast, but a failover can lose acknowledged writes. Synchronous replication keeps them, provided that the most up-to-date follower is promoted. In exchange, every write takes longer, and writes block when no follower is reachable.',
    fr: 'La réplication asynchrone est rapide, mais un failover peut faire perdre des écritures acquittées. La réplication synchrone les conserve, à condition de promouvoir le follower le plus à jour. En contrepartie, chaque écriture est plus lente, et les écritures sont bloquées dès qu’aucun follower n’est joignable.',
  },
}
