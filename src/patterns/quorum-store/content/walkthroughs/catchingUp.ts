// A story about how a replica catches up after a crash: by hinted handoff, or else by read repair.
import type { Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import type { QuorumSettings } from '../../parameters.ts'
import { countCopies, successesOf, THREE_REPLICAS, valueOn } from './measurements.ts'

const WITH_HINTS = { ...THREE_REPLICAS, hintedHandoff: true }

const BEFORE_THE_FIRST_READ = ['read']

/** An outage that outlasts the hint window. The first read only keeps the client's later requests away from r3. */
const LONG_OUTAGE: Partial<WalkthroughRun<QuorumSettings>> = {
  parameters: { ...WITH_HINTS, maxHintWindow: 1000, readRepair: 'background' },
  untilMs: 8000,
  interventions: [
    'ask client put x=5 at 100ms',
    'ask client get key=x at 200ms',
    'crash r3 at 300ms',
    'ask client2 put x=7 at 600ms',
    'ask client put x=9 at 2500ms',
    'restart r3 at 4300ms',
    'ask client get key=x at 6s',
  ],
}

export const catchingUp: Walkthrough<QuorumSettings> = {
  id: 'mail-for-the-absent',
  title: {
    en: 'How does a replica catch up on missed writes?',
    fr: 'Comment un réplica rattrape-t-il les écritures manquées ?',
  },
  minutes: 4,
  run: {
    variant: 'cassandra',
    parameters: WITH_HINTS,
    untilMs: 3000,
    interventions: [
      'ask client put x=5 at 100ms',
      'crash r3 at 400ms',
      'ask client2 put x=7 at 600ms',
      'restart r3 at 1500ms',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'replica-crash',
      fromMs: 95,
      until: 450,
      leadIn: {
        en: '@client writes the value 5 to the key x. Follow it to the three replicas, then keep an eye on @r3.',
        fr: '@client écrit la valeur 5 dans la clé x. Suivez-la jusqu’aux trois réplicas, puis surveillez @r3.',
      },
      says: {
        en: 'The key x is stored on three **replicas**, with a **write quorum** of W = 2. @client has written x = 5 to all three. Then @r3 crashes, so its copy can no longer be read.',
        fr: 'La clé x est stockée sur trois **réplicas**, avec un **quorum d’écriture** W = 2. @client a écrit x = 5 sur les trois réplicas. Ensuite, @r3 plante, et sa copie devient inaccessible.',
      },
      short: {
        en: 'Three replicas store x = 5, and then @r3 crashes.',
        fr: 'Trois réplicas stockent x = 5, puis @r3 plante.',
      },
      nodes: ['r3'],
      hides: BEFORE_THE_FIRST_READ,
      holds: [(now) => countCopies(now, 5) === 2],
      question: {
        asks: {
          en: '@client2 is about to write x = 7. The other replicas don’t know that @r3 is down. When will this write succeed?',
          fr: '@client2 va écrire x = 7. Les autres réplicas ignorent que @r3 est en panne. Quand cette écriture réussira-t-elle ?',
        },
        answers: [
          {
            says: { en: 'As quickly as the first one', fr: 'Aussi vite que la première' },
            why: {
              en: 'A write only waits for its first two acknowledgements, and two replicas are still running.',
              fr: 'Une écriture n’attend que ses deux premiers acquittements, et deux réplicas fonctionnent encore.',
            },
            right: (now) => successesOf(now, 'client2') === 1,
          },
          {
            says: { en: 'After a timeout for @r3', fr: 'Après un timeout pour @r3' },
            why: {
              en: 'There is no need to detect the crash. The write succeeds with the second acknowledgement, wherever it comes from.',
              fr: 'Il est inutile de détecter la panne. L’écriture réussit dès le deuxième acquittement, d’où qu’il vienne.',
            },
            right: false,
          },
          {
            says: { en: 'Once @r3 has restarted', fr: 'Au redémarrage de @r3' },
            why: {
              en: 'That would be true if a write needed all three acknowledgements, but it needs only two.',
              fr: 'Ce serait vrai si une écriture exigeait trois acquittements, mais il n’en faut que deux.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'missed-write',
      fromMs: 595,
      until: 700,
      leadIn: {
        en: 'Follow the value 7, and count the acknowledgements.',
        fr: 'Suivez la valeur 7, et comptez les acquittements.',
      },
      says: {
        en: '@client2 sends the write x = 7 to @r2, which acts as its **coordinator** and forwards it to the other replicas. Two replicas acknowledge the write, so it succeeds. @r3 never receives it.',
        fr: '@client2 envoie l’écriture x = 7 à @r2, qui joue le rôle de **coordinateur** et la transmet aux autres réplicas. Deux réplicas l’acquittent : elle réussit donc. @r3 ne la reçoit pas.',
      },
      short: {
        en: 'The write x = 7 succeeds on two replicas, but @r3 misses it.',
        fr: 'L’écriture x = 7 réussit sur deux réplicas, mais @r3 la manque.',
      },
      hides: BEFORE_THE_FIRST_READ,
      holds: [(now) => countCopies(now, 7) === 2],
    },
    {
      id: 'hint',
      fromMs: 780,
      until: 900,
      leadIn: {
        en: 'The client is done, but @r2 is still waiting for one replica. Watch what it stores.',
        fr: 'Le client a sa réponse, mais @r2 attend encore un réplica. Regardez ce qu’il stocke.',
      },
      says: {
        en: '@r3 still hasn’t responded, so @r2 saves a **hint** on its own disk: the hollow 7 beside its own copy. The hint records the missed write, and the replica that should receive it.',
        fr: 'Comme @r3 ne répond toujours pas, @r2 enregistre un **hint** sur son propre disque : c’est le 7 sur fond vide, à côté de sa copie. Ce hint contient l’écriture manquée, et le nom du réplica qui doit la recevoir.',
      },
      short: {
        en: '@r2 saves the missed write as a **hint** for @r3.',
        fr: '@r2 conserve l’écriture manquée dans un **hint** destiné à @r3.',
      },
      nodes: ['r2'],
      hides: BEFORE_THE_FIRST_READ,
      holds: [({ nodes }) => nodes.r2?.state.endsWith('hints.kept') === true],
      advice: {
        en: 'Students often assume that a replica is up to date as soon as it restarts. Point out that a health check only shows that the process is running. It says nothing about the data.',
        fr: 'Les étudiants supposent souvent qu’un réplica est à jour dès son redémarrage. Rappelez qu’un health check prouve seulement que le processus tourne. Il ne dit rien des données.',
      },
      question: {
        premise: {
          en: 'A key x has three replicas, which stored x = 5 on disk. @r3 then crashed, and missed the write x = 7. @r2 has saved a hint for it, and tries to deliver its hints at regular intervals.',
          fr: 'Une clé x a trois réplicas, qui ont enregistré x = 5 sur disque. @r3 a ensuite planté, et manqué l’écriture x = 7. @r2 a gardé un hint pour lui, et tente de remettre ses hints à intervalles réguliers.',
        },
        asks: {
          en: '@r3 is about to restart. What value will it have for x immediately afterwards?',
          fr: '@r3 va redémarrer. Que vaudra sa copie de x juste après le redémarrage ?',
        },
        answers: [
          {
            says: { en: 'No value at all', fr: 'Aucune valeur' },
            why: {
              en: 'A crash erases a replica’s memory, but its disk still holds x = 5.',
              fr: 'Un crash efface la mémoire du réplica, mais son disque contient toujours x = 5.',
            },
            right: (now) => valueOn(now, 'r3') === null,
          },
          {
            says: { en: '5, the old value', fr: '5, l’ancienne valeur' },
            why: {
              en: 'The replica reloads the value that was on its disk when it crashed.',
              fr: 'Le réplica recharge la valeur qui se trouvait sur son disque au moment du crash.',
            },
            right: (now) => valueOn(now, 'r3') === 5,
          },
          {
            says: { en: '7, the new value', fr: '7, la nouvelle valeur' },
            why: {
              en: 'The hint is still on @r2, which needs a moment to deliver it.',
              fr: 'Le hint se trouve encore sur @r2, à qui il faut un instant pour le remettre.',
            },
            right: (now) => valueOn(now, 'r3') === 7,
          },
        ],
      },
    },
    {
      id: 'stale-replica',
      fromMs: 1450,
      until: 1600,
      leadIn: {
        en: '@r3 is about to restart. Watch which value appears in it.',
        fr: '@r3 va redémarrer. Regardez quelle valeur y apparaît.',
      },
      says: {
        en: '@r3 restarts and reloads x = 5 from its disk. It is running again, but its copy is **stale**. The hint is still waiting on @r2.',
        fr: '@r3 redémarre et recharge x = 5 depuis son disque. Il fonctionne de nouveau, mais il détient une **donnée obsolète**. Le hint attend toujours sur @r2.',
      },
      short: {
        en: '@r3 is running again, but it still has the old value.',
        fr: '@r3 fonctionne de nouveau, mais il a encore l’ancienne valeur.',
      },
      nodes: ['r2', 'r3'],
      hides: BEFORE_THE_FIRST_READ,
    },
    {
      id: 'hinted-handoff',
      fromMs: 1780,
      until: 1900,
      leadIn: {
        en: 'Watch the link between @r2 and @r3.',
        fr: 'Observez le lien entre @r2 et @r3.',
      },
      says: {
        en: '@r2 delivers the hint, and all three replicas now have x = 7. This mechanism is called **hinted handoff**. To limit disk usage, hints are saved only at the start of an outage, during a period called the **hint window**.',
        fr: '@r2 remet le hint, et les trois réplicas ont maintenant x = 7. Ce mécanisme s’appelle le **hinted handoff**. Pour ménager les disques, les hints ne sont créés qu’au début d’une panne, pendant la **fenêtre de création des hints**.',
      },
      short: {
        en: '@r2 delivers the missed write to @r3. This is **hinted handoff**.',
        fr: '@r2 remet l’écriture manquée à @r3 : c’est le **hinted handoff**.',
      },
      nodes: ['r2', 'r3'],
      hides: BEFORE_THE_FIRST_READ,
      holds: [(now) => countCopies(now, 7) === 3],
      question: {
        premise: {
          en: 'Three replicas hold x = 5, and @r3 crashes. Hinted handoff is the only repair that runs, and delivery is tried twice a second. Hints are created only at the start of an outage, during the hint window.',
          fr: 'Trois réplicas contiennent x = 5, et @r3 plante. Le hinted handoff est la seule réparation à l’œuvre, et la remise est tentée deux fois par seconde. Les hints ne sont créés qu’au début d’une panne, pendant la fenêtre de création des hints.',
        },
        asks: {
          en: 'Suppose the outage lasts longer. @r3 misses x = 7 during the hint window, and x = 9 after it has ended. What value does it have one second after it restarts?',
          fr: 'Supposons que la panne dure plus longtemps. @r3 manque x = 7 pendant la fenêtre, puis x = 9 une fois celle-ci terminée. Quelle valeur a-t-il une seconde après son redémarrage ?',
        },
        answers: [
          {
            says: { en: '9, fetched from the others', fr: '9, demandé aux autres réplicas' },
            why: {
              en: 'A replica that restarts does not ask what it has missed. It only receives the hints, and none was saved for x = 9.',
              fr: 'Un réplica qui redémarre ne demande pas ce qu’il a manqué. Il ne reçoit que les hints, et aucun n’a été créé pour x = 9.',
            },
            right: (now) => valueOn(now, 'r3') === 9,
          },
          {
            says: { en: '7, delivered as a hint', fr: '7, remis sous forme de hint' },
            why: {
              en: 'Only x = 7 was saved as a hint, so it is the only write delivered.',
              fr: 'Seule l’écriture x = 7 a donné lieu à un hint : c’est donc la seule qui est remise.',
            },
            right: (now) => valueOn(now, 'r3') === 7,
          },
          {
            says: { en: '5, as the hint has expired', fr: '5, car le hint a expiré' },
            why: {
              en: 'The window limits when hints are saved. A hint that was saved in time is still delivered after it.',
              fr: 'La fenêtre ne limite que la création des hints. Un hint créé à temps est remis même après sa fin.',
            },
            right: (now) => valueOn(now, 'r3') === 5,
          },
        ],
      },
    },
    {
      id: 'hint-expired',
      run: LONG_OUTAGE,
      fromMs: 4200,
      until: 5500,
      leadIn: {
        en: 'In this new run, @r3 is about to restart after four seconds. Watch what it receives.',
        fr: 'Dans cette nouvelle exécution, @r3 va redémarrer après quatre secondes de panne. Regardez ce qu’il reçoit.',
      },
      says: {
        en: 'The write x = 9 arrived after the hint window had ended, so no hint was saved for it. @r3 receives only x = 7, while the other replicas have x = 9. It is still stale, and it doesn’t know that it missed a write.',
        fr: 'L’écriture x = 9 est arrivée après la fin de la fenêtre : aucun hint n’a donc été créé pour elle. @r3 ne reçoit que x = 7, alors que les autres réplicas ont x = 9. Il reste en retard, sans savoir qu’il a manqué une écriture.',
      },
      short: {
        en: 'The outage outlasted the hint window, so @r3 never receives x = 9.',
        fr: 'La panne a dépassé la fenêtre de création des hints : @r3 ne reçoit pas x = 9.',
      },
      hides: BEFORE_THE_FIRST_READ,
      holds: [(now) => countCopies(now, 9) === 2 && valueOn(now, 'r3') === 7],
      question: {
        premise: {
          en: 'A leaderless store works like Cassandra, with quorum reads. @r3 missed a write during an outage, and no hint was saved for it. It holds x = 7, while the other two replicas hold the newer x = 9.',
          fr: 'Un stockage sans leader fonctionne comme Cassandra, avec des lectures par quorum. @r3 a manqué une écriture pendant une panne, et aucun hint n’a été créé pour elle. Il contient x = 7, alors que les deux autres réplicas ont x = 9, plus récent.',
        },
        asks: {
          en: 'A client now reads x through @r2, which also asks @r3 for its copy. What will @r3 hold after this read?',
          fr: 'Un client lit maintenant x auprès de @r2, qui demande aussi sa copie à @r3. Que contiendra @r3 après cette lecture ?',
        },
        answers: [
          {
            says: { en: 'Still 7', fr: 'Toujours 7' },
            why: {
              en: 'The client only reads, but the coordinator sees that this copy is stale, and replaces it.',
              fr: 'Le client ne fait que lire, mais le coordinateur voit que cette copie est obsolète, et la remplace.',
            },
            right: (now) => valueOn(now, 'r3') === 7,
          },
          {
            says: { en: '9, like the others', fr: '9, comme les autres' },
            why: {
              en: 'The coordinator compares the copies anyway, so it costs little to send the newest one to @r3.',
              fr: 'Le coordinateur compare de toute façon les copies : il lui coûte donc peu d’envoyer la plus récente à @r3.',
            },
            right: (now) => valueOn(now, 'r3') === 9,
          },
        ],
      },
    },
    {
      id: 'read-repair',
      run: LONG_OUTAGE,
      fromMs: 5995,
      until: 6120,
      leadIn: {
        en: '@client reads x. Watch the values that travel between @r2 and @r3.',
        fr: '@client lit x. Observez les valeurs qui circulent entre @r2 et @r3.',
      },
      says: {
        en: '@client reads x through @r2, which asks the other replicas for their copies. Its own is 9, but @r3 returns the older value 7. The coordinator gives the client 9, and also sends that value to @r3. This is called **read repair**.',
        fr: '@client lit x auprès de @r2, qui demande leur copie aux autres réplicas. La sienne vaut 9, mais @r3 renvoie l’ancienne valeur, 7. Le coordinateur répond 9 au client, et envoie aussi cette valeur à @r3. C’est le **read repair**, ou réparation à la lecture.',
      },
      short: {
        en: 'A read finds that @r3 is stale and updates it. This is **read repair**.',
        fr: 'Une lecture constate le retard de @r3 et le met à jour : c’est le **read repair**.',
      },
      holds: [(now) => countCopies(now, 9) === 3],
    },
  ],
  limits: {
    en: 'Neither mechanism catches everything. A hint is lost if the disk that holds it fails, and read repair only fixes the keys that clients read. Replicas therefore also compare all their data from time to time, a process called **anti-entropy**.',
    fr: 'Aucun de ces deux mécanismes ne rattrape tout. Un hint disparaît si le disque qui le contient tombe en panne, et le read repair ne corrige que les clés que les clients lisent. Les réplicas comparent donc aussi toutes leurs données de temps en temps : c’est l’**anti-entropie**.',
  },
}
