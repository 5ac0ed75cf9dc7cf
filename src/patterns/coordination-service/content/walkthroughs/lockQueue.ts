// A story about the lock recipe: the queue, the watches, and what happens when the holder falls silent.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { LockSettings } from '../../parameters.ts'
import { CRASHED_HOLDER, ISOLATED_HOLDER, PAUSED_HOLDER, TAKING_TURNS } from '../situations.ts'
import { heldBy, queueOf } from './measurements.ts'

export const lockQueue: Walkthrough<LockSettings> = {
  id: 'lock-queue',
  title: { en: 'How does a ZooKeeper lock work?', fr: 'Comment fonctionne un verrou ZooKeeper ?' },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'predecessor', ...TAKING_TURNS },
  steps: [
    {
      id: 'queue',
      fromMs: 280,
      until: 720,
      speed: 0.08,
      leadIn: {
        en: 'Five clients want the same lock. Watch what their requests create in @zk.',
        fr: 'Cinq clients veulent le même verrou. Regardez ce que leurs requêtes créent dans @zk.',
      },
      says: {
        en: '@zk stores small entries called **znodes**. Each client creates one under /lock, and @zk numbers them in order of arrival. Each client then reads the list. @c1 has the lowest number, so it holds the lock.',
        fr: '@zk stocke de petites entrées, les **znodes**. Chaque client en crée un sous /lock, et @zk les numérote par ordre d’arrivée. Chaque client lit ensuite la liste. @c1 a le plus petit numéro : il détient donc le verrou.',
      },
      short: {
        en: 'Each client creates a numbered **znode**. The lowest number holds the lock.',
        fr: 'Chaque client crée un **znode** numéroté. Le plus petit numéro détient le verrou.',
      },
      nodes: ['c1'],
      holds: [heldBy('c1')],
    },
    {
      id: 'watches',
      until: 1200,
      speed: 0.1,
      leadIn: {
        en: 'The other four have to wait. Look at what appears beside their znodes.',
        fr: 'Les quatre autres doivent attendre. Observez ce qui apparaît à côté de leurs znodes.',
      },
      says: {
        en: 'The waiting clients do not keep asking. Each sets a **watch** on the znode just before its own, drawn here as a bell on a wire. @zk will notify the client, once, when that znode is deleted.',
        fr: 'Les clients en attente n’interrogent pas le service en boucle. Chacun pose un **watch** sur le znode qui précède le sien, dessiné ici comme une cloche au bout d’un fil. @zk le notifiera, une seule fois, quand ce znode sera supprimé.',
      },
      short: {
        en: 'Each waiting client sets a **watch** on the znode just before its own.',
        fr: 'Chaque client en attente pose un **watch** sur le znode qui précède le sien.',
      },
      nodes: ['zk'],
    },
    {
      id: 'handover',
      fromMs: 1650,
      until: 2200,
      speed: 0.1,
      leadIn: {
        en: 'The bar of @c1 grows while it holds the lock. When it finishes, follow the first bell.',
        fr: 'La barre de @c1 s’allonge tant qu’il détient le verrou. Quand il aura fini, suivez la première cloche.',
      },
      says: {
        en: '@c1 releases the lock by deleting its znode. Only @c2 was watching it, so only @c2 is woken. It reads the list again, finds that it is first, and takes the lock.',
        fr: '@c1 libère le verrou en supprimant son znode. Seul @c2 le surveillait, et lui seul est donc réveillé. Il relit la liste, constate qu’il est en tête, et prend le verrou.',
      },
      short: {
        en: 'Deleting a znode wakes only the next client, which takes the lock.',
        fr: 'La suppression d’un znode ne réveille que le client suivant, qui prend le verrou.',
      },
      nodes: ['c2'],
      holds: [heldBy('c2')],
      question: {
        premise: {
          en: 'Five clients have each created a numbered znode for a @zk lock, and the first holds it. Each waiting client watches only the znode just before its own. Releasing the lock deletes a znode, so it sends one notification. No other client will join the list.',
          fr: 'Cinq clients ont chacun créé un znode numéroté pour un verrou @zk, que le premier détient. Chaque client en attente ne surveille que le znode qui précède le sien. Libérer le verrou supprime un znode, et envoie donc une notification. Aucun autre client ne rejoindra la liste.',
        },
        asks: {
          en: 'Suppose that all five clients watched the whole list instead. How many notifications would it take for each to have its turn?',
          fr: 'Supposons que les cinq clients surveillent plutôt toute la liste. Combien de notifications faudrait-il pour que chacun ait son tour ?',
        },
        answers: [
          {
            says: { en: '4', fr: '4' },
            why: {
              en: 'That is one per handover, but a watch on the list also wakes the clients whose turn has not come.',
              fr: 'Cela en ferait une par transmission, mais un watch sur la liste réveille aussi les clients dont ce n’est pas le tour.',
            },
            right: ({ metrics }) => metrics.notifications === 4,
          },
          {
            says: { en: '10', fr: '10' },
            why: {
              en: 'Each release wakes every client that is still waiting: 4 + 3 + 2 + 1.',
              fr: 'Chaque libération réveille tous les clients qui attendent encore : 4 + 3 + 2 + 1.',
            },
            right: ({ metrics }) => metrics.notifications === 10,
          },
          {
            says: { en: '20', fr: '20' },
            why: {
              en: 'A watch fires only once, and a client that has had its turn does not set another.',
              fr: 'Un watch ne se déclenche qu’une fois, et un client qui a eu son tour n’en pose plus.',
            },
            right: ({ metrics }) => metrics.notifications === 20,
          },
        ],
      },
    },
    {
      id: 'herd-effect',
      run: { variant: 'herd' },
      fromMs: 1600,
      until: 7000,
      speed: 0.6,
      leadIn: {
        en: 'Now every client watches the whole list. Count the bells that arrive.',
        fr: 'Cette fois, tous les clients surveillent toute la liste. Comptez les cloches qui arrivent.',
      },
      says: {
        en: 'The order is the same, but it takes {count} notifications instead of 4. Each release wakes all the waiting clients, and all but one read the list for nothing. This **herd effect** grows with the square of the number of clients.',
        fr: 'L’ordre reste le même, mais il faut {count} notifications au lieu de 4. Chaque libération réveille tous les clients en attente, et tous sauf un relisent la liste pour rien. Cet **effet de troupeau** croît comme le carré du nombre de clients.',
      },
      short: {
        en: 'Watching the whole list causes a **herd effect**: {count} notifications instead of 4.',
        fr: 'Surveiller toute la liste provoque un **effet de troupeau** : {count} notifications au lieu de 4.',
      },
      numbers: ({ metrics }) => ({ count: Number(metrics.notifications) }),
      parts: ['history'],
    },
    {
      id: 'session',
      run: CRASHED_HOLDER,
      fromMs: 1900,
      until: 8800,
      speed: 0.8,
      leadIn: {
        en: 'Each ping refills a client’s ring. @c1 is about to crash with the lock, so watch its ring.',
        fr: 'Chaque ping remplit l’anneau d’un client. @c1 va planter avec le verrou : observez son anneau.',
      },
      says: {
        en: 'The ring is the time left in a client’s **session**. After 6 seconds without a ping, the session of @c1 expires. Its znode is an **ephemeral znode**, which ends with the session, so @c2 is woken as if the lock had been released.',
        fr: 'L’anneau indique le temps qui reste à la **session** d’un client. Après 6 secondes sans ping, celle de @c1 expire. Son znode est un **znode éphémère**, qui disparaît avec la session : @c2 est donc réveillé comme si le verrou avait été libéré.',
      },
      short: {
        en: 'When a **session** expires, its **ephemeral znode** is deleted, and the lock moves on.',
        fr: 'Quand une **session** expire, son **znode éphémère** est supprimé, et le verrou passe au suivant.',
      },
      nodes: ['c1', 'c2'],
      holds: [heldBy('c2')],
      question: {
        premise: {
          en: '@c1 holds a @zk lock through an ephemeral znode, and keeps its session alive with pings. When it crashed in an earlier run, its session expired after 6 seconds, and the lock passed to @c2.',
          fr: '@c1 détient un verrou @zk par un znode éphémère, et maintient sa session par des pings. Quand il a planté, dans une exécution précédente, sa session a expiré au bout de 6 secondes, et le verrou est passé à @c2.',
        },
        asks: {
          en: 'Now suppose that @c1 keeps running, but is cut off from @zk. When must it stop using the lock?',
          fr: 'Supposons maintenant que @c1 fonctionne toujours, mais soit coupé de @zk. Quand doit-il cesser d’utiliser le verrou ?',
        },
        answers: [
          {
            says: { en: 'When its pings go unanswered', fr: 'Quand ses pings restent sans réponse' },
            why: {
              en: 'Silence is the only warning that it will get before its session expires.',
              fr: 'Ce silence est le seul avertissement qu’il recevra avant l’expiration de sa session.',
            },
            right: true,
          },
          {
            says: {
              en: 'When it is notified that its session has expired',
              fr: 'Quand on lui notifie l’expiration de sa session',
            },
            why: {
              en: 'That news cannot reach it while it is cut off, and @c2 gets the lock in the meantime.',
              fr: 'Cette nouvelle ne peut pas lui parvenir tant qu’il est isolé, et @c2 obtient le verrou entre-temps.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'disconnection',
      run: ISOLATED_HOLDER,
      fromMs: 2800,
      until: 8800,
      speed: 0.7,
      leadIn: {
        en: 'The link of @c1 is cut. Watch where its bar ends, and where the next one begins.',
        fr: 'Le lien de @c1 est coupé. Regardez où sa barre s’arrête, et où commence la suivante.',
      },
      says: {
        en: '@zk cannot tell a cut link from a crash, and cannot warn @c1. So @c1 stops on its own, 4 seconds after sending its last answered ping. Its session lasts 2 seconds longer, and that gap preserves **mutual exclusion**.',
        fr: '@zk ne distingue pas un lien coupé d’un crash, et ne peut pas prévenir @c1. Celui-ci s’arrête donc de lui-même, 4 secondes après l’envoi du dernier ping qui a reçu une réponse. Sa session dure 2 secondes de plus, et cet écart préserve l’**exclusion mutuelle**.',
      },
      short: {
        en: '@c1 stops using the lock before its session expires, so the bars do not overlap.',
        fr: '@c1 s’arrête avant l’expiration de sa session : les barres ne se chevauchent pas.',
      },
      parts: ['history'],
      holds: [heldBy('c2'), (now) => queueOf(now) === 'c2 c3'],
    },
    {
      id: 'pause',
      run: PAUSED_HOLDER,
      fromMs: 2800,
      until: 10_000,
      speed: 0.85,
      leadIn: {
        en: 'This time, @c1 freezes while it holds the lock. Watch the two bars again.',
        fr: 'Cette fois, @c1 se fige alors qu’il détient le verrou. Observez de nouveau les deux barres.',
      },
      says: {
        en: 'A frozen client notices nothing. @c2 has the lock, but when @c1 resumes, it may finish a write before it checks its connection. The resource must reject that write itself, with a **fencing token**.',
        fr: 'Un client figé ne remarque rien. @c2 a le verrou, mais à sa reprise, @c1 risque de terminer une écriture avant de vérifier sa connexion. C’est à la ressource de rejeter cette écriture, grâce à un **fencing token**.',
      },
      short: {
        en: 'A frozen client cannot stop in time, so two clients believe that they hold the lock.',
        fr: 'Un client figé ne peut pas s’arrêter à temps : deux clients croient détenir le verrou.',
      },
      nodes: ['c1', 'c2'],
      holds: [heldBy('c1', 'c2')],
    },
  ],
  limits: {
    en: 'A crashed holder blocks the queue until its session expires. A shorter timeout reduces that wait, but takes the lock from more clients that were only slow. No timeout is safe against every pause.',
    fr: 'Un détenteur qui plante bloque la file jusqu’à l’expiration de sa session. Un timeout plus court réduit cette attente, mais retire plus souvent le verrou à des clients qui n’étaient que lents. Aucun timeout ne protège de toutes les pauses.',
  },
}
