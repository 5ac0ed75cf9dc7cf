// A story about what an app shares with its sidecar: a volume, crashes and a lifecycle.
import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { countLostLines, linesOnVolume } from '../../claims/folds.ts'
import type { SidecarSettings } from '../../parameters.ts'
import { SLOW_MESH } from '../situations.ts'

const CUT_MS = 5000
const CRASH_MS = 5900
const RESTART_MS = 8000
const SMALL_SHOP = {
  diskSize: 50,
  shipInterval: 2000,
  requestRate: 5,
  arrivals: 'regular',
  latency: 400,
  jitter: 0,
} as const
const SLOW_START = { ...SLOW_MESH, requestRate: 1, proxyStart: 3000 }

const failedOrders = ({ metrics }: RunInstant) => Number(metrics.failed)
const lostLines = ({ trace }: RunInstant) => countLostLines(trace)

export const sharedFate: Walkthrough<SidecarSettings> = {
  id: 'who-stopped-the-shop',
  title: { en: 'A shop and its sidecar', fr: 'La boutique et son sidecar' },
  minutes: 5,
  run: {
    variant: 'logShipper',
    parameters: SMALL_SHOP,
    untilMs: 24_000,
    interventions: [`cut sidecar--collector from ${CUT_MS}ms`],
  },
  shows: 'picture',
  steps: [
    {
      id: 'log-lines',
      until: 1950,
      speed: 0.35,
      leadIn: {
        en: 'This app runs an online shop. Each blue dot is an order. Watch what it leaves behind.',
        fr: 'Cette application gère une boutique en ligne. Chaque point bleu est une commande : regardez la trace qu’elle laisse.',
      },
      says: {
        en: 'The app writes one log line for each order, on a small disk. The people who run the shop need those lines on a central server, but the app has no code to send them there.',
        fr: 'L’application écrit une ligne de log par commande, sur un petit disque. L’équipe qui exploite la boutique a besoin de ces lignes sur un serveur central, mais l’application ne sait pas les y envoyer.',
      },
      short: {
        en: 'The app writes one log line for each order.',
        fr: 'L’application écrit une ligne de log par commande.',
      },
      hides: ['sidecar', 'collector', 'pod-area'],
    },
    {
      id: 'log-shipping',
      until: CUT_MS - 100,
      speed: 0.35,
      leadIn: {
        en: 'We run a second program beside the app, in its own container. Follow the log lines.',
        fr: 'Ajoutons un second programme, dans son propre conteneur. Suivez les lignes de log.',
      },
      says: {
        en: 'This helper is a **sidecar**. It reads the app’s disk, their **shared volume**, and moves the lines to the central server, or collector. The app has not changed. The frame around them is a **pod**: containers that are deployed together.',
        fr: 'Cet auxiliaire est un **sidecar**. Il lit le disque commun, ou **volume partagé**, et transfère les lignes au serveur central, le collecteur. L’application n’a pas changé. Le cadre qui les entoure est un **pod** : des conteneurs déployés ensemble.',
      },
      short: {
        en: 'The app logs each order to a **shared volume**, and its **sidecar** ships the lines.',
        fr: 'L’application écrit ses logs sur un **volume partagé**, et son **sidecar** les envoie au collecteur.',
      },
    },
    {
      id: 'collector-unreachable',
      fromMs: CUT_MS - 50,
      until: (now) => linesOnVolume(now) >= 25,
      speed: 0.6,
      leadIn: {
        en: 'The link to the collector is about to be cut. Watch the volume.',
        fr: 'Le lien vers le collecteur va être coupé. Regardez le volume.',
      },
      says: {
        en: 'The link to the collector is cut, so the sidecar can no longer ship anything. The volume now holds {lines} lines and is half full. The app never talks to the collector, and so far every order has succeeded.',
        fr: 'Le lien vers le collecteur est coupé : le sidecar ne peut plus rien envoyer. Avec {lines} lignes, le volume est déjà à moitié plein. L’application, elle, ne contacte jamais le collecteur, et toutes les commandes ont abouti jusqu’ici.',
      },
      short: {
        en: 'The collector is unreachable, so log lines pile up on the volume.',
        fr: 'Le collecteur est injoignable, donc les logs s’accumulent sur le volume.',
      },
      numbers: (now) => ({ lines: linesOnVolume(now) }),
      holds: [(now) => failedOrders(now) === 0],
      advice: {
        en: 'Most people expect orders to keep succeeding. Afterwards, ask what their own programs do when a write to a log file fails.',
        fr: 'La plupart pensent que les commandes continueront d’aboutir. Demandez ensuite ce que font leurs propres programmes quand l’écriture d’un log échoue.',
      },
      question: {
        premise: {
          en: 'For each order, an app writes a log line to a volume that it shares with a sidecar. The sidecar moves these lines to a central collector, but its link to the collector is cut. The volume is half full.',
          fr: 'Pour chaque commande, une application écrit une ligne de log sur un volume qu’elle partage avec un sidecar. Le sidecar transfère ces lignes à un collecteur central, mais son lien vers celui-ci est coupé. Le volume est à moitié plein.',
        },
        asks: {
          en: 'Logging is a required step of each order, and no line is ever deleted before it has been shipped. What happens to new orders once the volume is full?',
          fr: 'Chaque commande doit être inscrite dans le log, et aucune ligne n’est supprimée avant d’avoir été envoyée. Que deviennent les nouvelles commandes une fois le volume plein ?',
        },
        answers: [
          {
            says: {
              en: 'They succeed, and only the logs are delayed',
              fr: 'Elles aboutissent, seuls les logs prennent du retard',
            },
            why: {
              en: 'That would be true if the app did not have to write to the same volume.',
              fr: 'Ce serait vrai si l’application n’avait pas besoin d’écrire sur ce même volume.',
            },
            right: (now) => failedOrders(now) === 0,
          },
          {
            says: { en: 'The app rejects them', fr: 'L’application les rejette' },
            why: {
              en: 'The app must log an order before accepting it, and there is no space left.',
              fr: 'L’application doit journaliser une commande avant de l’accepter, et il ne reste plus de place.',
            },
            right: (now) => failedOrders(now) > 0,
          },
        ],
      },
    },
    {
      id: 'volume-full',
      until: (now) => failedOrders(now) >= 10,
      speed: 0.85,
      leadIn: {
        en: 'The outage continues. Watch the responses that go back to the client.',
        fr: 'La panne se prolonge. Regardez les réponses qui reviennent au client.',
      },
      says: {
        en: 'The volume is full, so the app cannot write its log and has rejected {failed} orders. Because the app shares this volume with its sidecar, a logging outage has taken down the shop.',
        fr: 'Le volume est plein : l’application ne peut plus écrire ses logs et a rejeté {failed} commandes. Comme elle partage ce volume avec son sidecar, une simple panne de la collecte des logs a bloqué toute la boutique.',
      },
      short: {
        en: 'The volume is full, so the app cannot log orders and has to reject them.',
        fr: 'Le volume est plein : faute de pouvoir écrire ses logs, l’application rejette les commandes.',
      },
      numbers: (now) => ({ failed: failedOrders(now) }),
      question: {
        asks: {
          en: 'We could delete the oldest lines to make room for new ones. Which would you rather lose?',
          fr: 'On pourrait supprimer les lignes les plus anciennes pour faire de la place. Que préférez-vous perdre ?',
        },
        answers: [
          {
            says: { en: 'Orders', fr: 'Des commandes' },
            why: {
              en: 'A bank may have no choice, because every payment must appear in its audit log.',
              fr: 'Une banque n’a pas toujours le choix, car chaque paiement doit figurer dans son journal d’audit.',
            },
          },
          {
            says: { en: 'Log lines', fr: 'Des lignes de log' },
            why: {
              en: 'Most shops choose this, although they lose the very logs that would explain the outage.',
              fr: 'C’est le choix de la plupart des boutiques, quitte à perdre justement les logs qui expliqueraient la panne.',
            },
          },
        ],
      },
    },
    {
      id: 'orders-or-logs',
      twin: { parameters: { keepEveryLine: false } },
      until: 20_000,
      speed: 0.6,
      leadIn: {
        en: 'One pod keeps every line, and the other deletes the oldest. Compare what each of them loses.',
        fr: 'Un pod conserve toutes ses lignes, l’autre supprime les plus anciennes. Comparez ce que perd chacun.',
      },
      says: {
        en: 'Here are both policies, later in the same outage. The pod that keeps every log line has rejected {failed} orders. The pod that deletes the oldest lines has accepted every order, but has lost {lost} lines.',
        fr: 'Voici les deux politiques, un peu plus tard dans la même panne. Le pod qui conserve tous ses logs a rejeté {failed} commandes. Celui qui supprime les lignes les plus anciennes a accepté toutes les commandes, mais il a perdu {lost} lignes.',
      },
      short: {
        en: 'When the volume is full, you lose either orders or log lines.',
        fr: 'Quand le volume est plein, on perd soit des commandes, soit des logs.',
      },
      numbers: (now) => ({ failed: failedOrders(now), lost: now.twin ? lostLines(now.twin) : 0 }),
      holds: [
        ({ twin }) => twin !== undefined && failedOrders(twin) === 0,
        ({ twin }) => twin !== undefined && lostLines(twin) > 20,
      ],
      question: {
        premise: {
          en: 'A pod has two containers, an app and a sidecar, which share a volume. The app writes its log lines there, and the sidecar ships them to a central collector every 2 s. A container that crashes is restarted in the same pod.',
          fr: 'Un pod a deux conteneurs, une application et un sidecar, qui partagent un volume. L’application y écrit ses lignes de log, et le sidecar les envoie à un collecteur central toutes les 2 s. Un conteneur qui plante redémarre dans le même pod.',
        },
        asks: {
          en: 'Now suppose that the collector is reachable, but both containers crash. What happens to the lines that have not been shipped yet?',
          fr: 'Supposons maintenant que le collecteur soit joignable, mais que les deux conteneurs plantent. Que deviennent les lignes qui n’ont pas encore été envoyées ?',
        },
        answers: [
          {
            says: { en: 'They stay on the volume', fr: 'Elles restent sur le volume' },
            why: {
              en: 'The volume belongs to the pod, so it outlives the containers.',
              fr: 'Le volume appartient au pod : il survit donc aux conteneurs.',
            },
            right: (now) => lostLines(now) === 0,
          },
          {
            says: { en: 'They are lost', fr: 'Elles sont perdues' },
            why: {
              en: 'That happens only if the pod is replaced, because a new pod gets an empty volume.',
              fr: 'Cela n’arrive que si le pod est remplacé, car un nouveau pod reçoit un volume vide.',
            },
            right: (now) => lostLines(now) > 0,
          },
        ],
      },
    },
    {
      id: 'shared-fate',
      run: { interventions: [`crash pod at ${CRASH_MS}ms`, `restart pod at ${RESTART_MS}ms`] },
      fromMs: CRASH_MS - 1000,
      until: RESTART_MS - 500,
      speed: 0.45,
      leadIn: {
        en: 'The pod is about to crash. Keep an eye on the volume.',
        fr: 'Le pod va planter. Gardez un œil sur le volume.',
      },
      says: {
        en: 'The pod has crashed, taking the app and its sidecar down together. The {lines} unshipped lines are still on the volume, so the sidecar can ship them when it restarts.',
        fr: 'Le pod a planté : l’application et son sidecar sont tombés ensemble. Les {lines} lignes en attente sont toujours sur le volume : le sidecar pourra les envoyer à son redémarrage.',
      },
      short: {
        en: 'The app and its sidecar crash together, but the volume keeps its {lines} lines.',
        fr: 'L’application et son sidecar plantent ensemble, mais le volume conserve ses {lines} lignes.',
      },
      numbers: (now) => ({ lines: linesOnVolume(now) }),
      holds: [({ claims }) => claims['no-log-lost']?.verdict !== 'violated', (now) => linesOnVolume(now) > 1],
    },
    {
      id: 'service-mesh',
      run: {
        variant: 'proxy',
        parameters: SLOW_MESH,
        interventions: ['fail 100% at service from 0s to 1700ms', 'ask client request at 100ms'],
      },
      fromMs: 50,
      until: 3700,
      speed: 0.4,
      leadIn: {
        en: 'Now the sidecar is a proxy: it relays the app’s calls to a service. Follow this order there and back.',
        fr: 'Le sidecar est maintenant un proxy : il relaie les appels vers un service. Suivez cette commande.',
      },
      says: {
        en: 'The service returned an error, and the sidecar retried the call. The app saw only the success. Every call goes through two proxies, one in each pod, which handle retries and encryption for the apps. Together, they form a **service mesh**.',
        fr: 'Le service a renvoyé une erreur, et le sidecar a retenté l’appel. L’application n’a vu que le succès. Chaque appel traverse un proxy dans chaque pod. Ces proxys gèrent les retries et le chiffrement à la place des applications : ensemble, ils forment un **service mesh**.',
      },
      short: {
        en: 'In a **service mesh**, every call goes through a sidecar proxy in each pod.',
        fr: 'Dans un **service mesh**, chaque appel traverse un proxy sidecar dans chaque pod.',
      },
      holds: [(now) => failedOrders(now) === 0],
      question: {
        premise: {
          en: 'A pod has two containers: an app, which starts immediately, and a sidecar proxy. Each order needs a call to another service, and every call goes through that proxy. Retries are the proxy’s job, so the app makes none.',
          fr: 'Un pod a deux conteneurs : une application, qui démarre immédiatement, et un proxy en sidecar. Chaque commande demande un appel à un autre service, et tout appel traverse ce proxy. Les retries sont l’affaire du proxy : l’application n’en fait aucun.',
        },
        asks: {
          en: 'Suppose that both containers are launched at the same time, but the sidecar takes 3 seconds to start. What happens to the first orders?',
          fr: 'Supposons que les deux conteneurs soient lancés en même temps, mais que le sidecar mette 3 secondes à démarrer. Que deviennent les premières commandes ?',
        },
        answers: [
          {
            says: { en: 'They wait, then succeed', fr: 'Elles attendent, puis aboutissent' },
            why: {
              en: 'That requires something to hold the app back until its sidecar is ready.',
              fr: 'Il faudrait pour cela retenir l’application jusqu’à ce que son sidecar soit prêt.',
            },
            right: (now) => failedOrders(now) === 0,
          },
          {
            says: { en: 'They fail', fr: 'Elles échouent' },
            why: {
              en: 'The app is already running, but its proxy is not accepting calls yet.',
              fr: 'L’application tourne déjà, mais son proxy n’accepte pas encore les appels.',
            },
            right: (now) => failedOrders(now) > 0,
          },
        ],
      },
    },
    {
      id: 'native-sidecar',
      run: { variant: 'proxy', parameters: { ...SLOW_START, nativeSidecar: false }, interventions: [] },
      twin: { parameters: { nativeSidecar: true } },
      fromMs: 0,
      until: 5500,
      speed: 0.6,
      leadIn: {
        en: 'Two pods are launched in different ways. Compare what happens to their first orders.',
        fr: 'Deux pods sont lancés de deux façons différentes. Comparez le sort de leurs premières commandes.',
      },
      says: {
        en: 'If the proxy is an ordinary container, the app starts too early and {failed} orders fail. The fix is a **native sidecar**. Its **lifecycle** is tied to the app’s: it starts first and stops last. The first orders then wait for the sidecar, and none fails.',
        fr: 'Si le proxy est un conteneur ordinaire, l’application démarre trop tôt et {failed} commandes échouent. La solution est un **sidecar natif**. Son **cycle de vie** encadre celui de l’application : il démarre avant elle et s’arrête après elle. Les premières commandes attendent alors le sidecar, et aucune n’échoue.',
      },
      short: {
        en: 'A **native sidecar** starts before the app, so no order fails.',
        fr: 'Un **sidecar natif** démarre avant l’application, si bien qu’aucune commande n’échoue.',
      },
      numbers: (now) => ({ failed: failedOrders(now) }),
      holds: [({ twin }) => twin !== undefined && failedOrders(twin) === 0],
    },
  ],
  limits: {
    en: 'A sidecar adds features without changing the app’s code, but it can also take the app down, because the two containers share a disk, a processor and a lifecycle. Decide what should happen when the volume fills up, and start the sidecar first. Each sidecar also uses memory, and a proxy adds latency to every call.',
    fr: 'Un sidecar ajoute des fonctions sans toucher au code de l’application. Mais il peut aussi bloquer celle-ci, car les deux conteneurs partagent un disque, un processeur et un cycle de vie. Prévoyez le cas du volume plein, et démarrez le sidecar en premier. Enfin, chaque sidecar consomme de la mémoire, et un proxy ajoute de la latence à chaque appel.',
  },
}
