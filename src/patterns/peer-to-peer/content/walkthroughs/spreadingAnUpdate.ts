// A story about gossip: push starts well, pull finishes well, and together they tolerate losses and scale.
import type { Condition, Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { GossipSettings } from '../../parameters.ts'
import { peerFields } from '../../protocol/peer.ts'
import { A_THIRD_LOST } from '../situations.ts'

/** All the calls of a round arrive together, and a call and its reply take most of the round. */
const EXACT = { latency: 400, jitter: 0 }
/** A push gets no reply, so it can travel twice as long. */
const ONE_WAY = { latency: 800, jitter: 0 }

const uninformedNodes = ({ nodes }: Pick<Instant, 'nodes'>) =>
  Object.keys(nodes).filter((id) => peerFields.of(nodes[id]).news !== 1)

const allInformed: Condition = (now) => uninformedNodes(now).length === 0

const counts = ({ metrics }: Pick<Instant, 'metrics'>) => ({
  rounds: metrics.roundsUntilAllKnow ?? 0,
  calls: metrics.calls ?? 0,
  informed: metrics.informed ?? 0,
  uninformed: 40 - (metrics.informed ?? 0),
  delivered: metrics.heardInLastRound ?? 0,
})

export const spreadingAnUpdate: Walkthrough<GossipSettings> = {
  id: 'how-news-gets-round',
  title: { en: 'How does gossip reach every node?', fr: 'Comment le gossip atteint-il tous les nœuds ?' },
  minutes: 6,
  run: { variant: 'push', parameters: ONE_WAY, seed: 10, untilMs: 20_000, interventions: [] },
  shows: 'picture',
  steps: [
    {
      id: 'push',
      fromMs: 950,
      until: 2900,
      speed: 0.35,
      hides: ['history', 'calls'],
      leadIn: {
        en: 'Each circle is a node, and only @n1 has the blue update. Follow the dots.',
        fr: 'Chaque cercle est un nœud, et seul @n1 a la mise à jour, en bleu. Suivez les points.',
      },
      says: {
        en: '@n1 has an update that all 40 nodes need. In each round, every node that has the update passes it on by calling a random neighbour. This is a **gossip protocol**, in its **push** form. After two rounds, {informed} nodes have the update.',
        fr: '@n1 a une mise à jour destinée aux 40 nœuds. À chaque tour, chaque nœud informé appelle un voisin au hasard et lui envoie cette mise à jour. C’est un **protocole de gossip**, en mode **push**. Après deux tours, {informed} nœuds sont informés.',
      },
      short: {
        en: 'In **push** gossip, each informed node sends the update to a random neighbour.',
        fr: 'En gossip **push**, chaque nœud informé envoie la mise à jour à un voisin au hasard.',
      },
      numbers: counts,
      question: {
        asks: {
          en: 'How many rounds will it take to reach all 40 nodes?',
          fr: 'Combien de tours faudra-t-il pour atteindre les 40 nœuds ?',
        },
        answers: [
          {
            says: { en: 'About 6', fr: 'Environ 6' },
            why: {
              en: 'The number would double in every round only if no call ever reached a node that was already informed.',
              fr: 'Le nombre ne doublerait à chaque tour que si aucun appel ne tombait sur un nœud déjà informé.',
            },
            right: (now) => counts(now).rounds <= 8,
          },
          {
            says: { en: 'About 12', fr: 'Environ 12' },
            why: {
              en: 'The number grows quickly at first, but random calls take a long time to find the last few nodes.',
              fr: 'Le nombre croît vite au début, mais il faut longtemps pour tomber par hasard sur les derniers nœuds.',
            },
            right: (now) => counts(now).rounds > 8 && counts(now).rounds < 20,
          },
          {
            says: { en: 'About 40', fr: 'Environ 40' },
            why: {
              en: 'That would be one new node per round. But every informed node helps to spread the update.',
              fr: 'Cela ferait un nouveau nœud par tour. Or chaque nœud informé participe à la diffusion.',
            },
            right: (now) => counts(now).rounds >= 20,
          },
        ],
      },
      advice: {
        en: 'Many students will count 2, 4, 8, 16, 32, 64 and answer six. Ask them what happens when a node calls a neighbour that is already informed.',
        fr: 'Beaucoup d’étudiants compteront 2, 4, 8, 16, 32, 64 et répondront six. Demandez-leur ce qui se passe quand un nœud appelle un voisin déjà informé.',
      },
    },
    {
      id: 'push-slow-finish',
      until: allInformed,
      speed: 1.2,
      leadIn: {
        en: 'The rounds go on. Each bar shows how many nodes have the update after one more round.',
        fr: 'Les tours s’enchaînent. Chaque barre indique combien de nœuds sont informés après un tour de plus.',
      },
      says: {
        en: 'Push took {rounds} rounds, and the last ones made little progress. A sender cannot tell which nodes still need the update, so only 39 of the {calls} calls were useful.',
        fr: 'Il a fallu {rounds} tours, et la diffusion a peu progressé pendant les derniers. Comme un nœud ne sait pas quels voisins sont déjà informés, seuls 39 des {calls} appels ont été utiles.',
      },
      short: {
        en: 'Push finishes slowly, because most calls reach nodes that are already informed.',
        fr: 'Le push finit lentement, car la plupart des appels visent des nœuds déjà informés.',
      },
      numbers: counts,
      question: {
        premise: {
          en: 'In a gossip protocol, 40 nodes have about six neighbours each. In the push form, every informed node calls one random neighbour per round. An update took {rounds} rounds to reach all the nodes that way.',
          fr: 'Dans un protocole de gossip, 40 nœuds ont chacun environ six voisins. En mode push, chaque nœud informé appelle un voisin au hasard à chaque tour. Une mise à jour a ainsi mis {rounds} tours à atteindre tous les nœuds.',
        },
        asks: {
          en: 'Let’s start again with **pull**: every node asks a random neighbour for updates. Only @n1 has the update, and it has five neighbours. How many nodes will get it in the first round?',
          fr: 'Recommençons en mode **pull** : chaque nœud demande les mises à jour à un voisin au hasard. Seul @n1 est informé, et il a cinq voisins. Combien de nœuds recevront la mise à jour au premier tour ?',
        },
        answers: [
          {
            says: { en: 'About 1', fr: 'Environ 1' },
            why: {
              en: 'A node gets the update only if it happens to call @n1. Each of its neighbours has about one chance in six.',
              fr: 'Un nœud n’obtient la mise à jour que si le hasard lui fait appeler @n1. Chacun de ses voisins a environ une chance sur six.',
            },
            right: (now) => counts(now).delivered <= 2,
          },
          {
            says: { en: 'About 5', fr: 'Environ 5' },
            why: {
              en: 'The neighbours of @n1 do not know that it has anything new, so most of them call another node.',
              fr: 'Les voisins de @n1 ignorent qu’il a du nouveau : la plupart appellent un autre nœud.',
            },
            right: (now) => counts(now).delivered > 2 && counts(now).delivered < 12,
          },
          {
            says: { en: 'About 20', fr: 'Environ 20' },
            why: {
              en: 'There are 40 calls, but almost all of them reach a node that does not have the update either.',
              fr: 'Il y a bien 40 appels, mais presque tous tombent sur un nœud qui n’a pas non plus la mise à jour.',
            },
            right: (now) => counts(now).delivered >= 12,
          },
        ],
      },
    },
    {
      id: 'pull-slow-start',
      run: { variant: 'pull', parameters: EXACT },
      fromMs: 950,
      until: 1900,
      speed: 0.22,
      leadIn: {
        en: 'Each small grey dot is a request for updates. Look for the replies.',
        fr: 'Chaque petit point gris est une demande de mise à jour. Guettez les réponses.',
      },
      says: {
        en: 'With **pull**, all 40 nodes make a call in the first round, but only one call is useful. Pull starts slowly, because hardly any node has the update yet.',
        fr: 'En mode **pull**, les 40 nœuds font un appel dès le premier tour, mais un seul de ces appels est utile. Le pull démarre lentement, car presque aucun nœud n’a encore la mise à jour.',
      },
      short: {
        en: '**Pull** starts slowly, because hardly any node has the update yet.',
        fr: 'Le **pull** démarre lentement, car presque aucun nœud n’a la mise à jour.',
      },
      holds: [
        (now) => counts(now).delivered === 1,
        ({ topology }) => topology.links.filter(({ a }) => a === 'n1').length === 5,
      ],
    },
    {
      id: 'pull-spreads',
      run: { variant: 'pull', parameters: EXACT },
      until: 7900,
      speed: 0.7,
      leadIn: {
        en: 'Six more rounds of pull follow. Watch the bars.',
        fr: 'Voici six autres tours de pull. Surveillez les barres.',
      },
      says: {
        en: 'After seven rounds of pull, {informed} nodes have the update. The {uninformed} remaining nodes keep asking one random neighbour per round.',
        fr: 'Après sept tours de pull, {informed} nœuds ont la mise à jour. Les {uninformed} derniers continuent d’interroger un voisin au hasard à chaque tour.',
      },
      short: {
        en: 'After seven rounds of pull, only a few nodes still lack the update.',
        fr: 'Après sept tours de pull, il ne reste que quelques nœuds à informer.',
      },
      numbers: counts,
      holds: [(now) => uninformedNodes(now).length === 4],
      question: {
        premise: {
          en: 'Forty nodes spread an update by gossip, in rounds. With push, each node that has it calls a random neighbour. With pull, each node asks a random neighbour for it. After seven rounds of pull, {informed} nodes have the update, and {uninformed} do not.',
          fr: 'Quarante nœuds propagent une mise à jour par gossip, tour après tour. En push, chaque nœud qui l’a appelle un voisin au hasard. En pull, chaque nœud la demande à un voisin au hasard. Après sept tours de pull, {informed} nœuds l’ont, et {uninformed} ne l’ont pas.',
        },
        asks: {
          en: 'Push needed four more rounds to reach its last four nodes. With pull, how many of these four will get the update in the very next round?',
          fr: 'Le push avait mis quatre tours à atteindre ses quatre derniers nœuds. En mode pull, combien de ces quatre nœuds seront informés dès le prochain tour ?',
        },
        answers: [
          {
            says: { en: 'None or one', fr: 'Aucun ou un seul' },
            why: {
              en: 'The first round was slow because almost no neighbour had the update. That is no longer the case.',
              fr: 'Au premier tour, presque aucun voisin n’avait la mise à jour. Ce n’est plus le cas.',
            },
            right: (now) => counts(now).delivered <= 1,
          },
          {
            says: { en: 'Two', fr: 'Deux' },
            why: {
              en: 'The odds are better than one in two, since nine nodes out of ten can now answer.',
              fr: 'Chacun a bien plus d’une chance sur deux, puisque neuf nœuds sur dix peuvent maintenant répondre.',
            },
            right: (now) => counts(now).delivered === 2,
          },
          {
            says: { en: 'Three or four', fr: 'Trois ou quatre' },
            why: {
              en: 'Almost any neighbour that they call now has the update.',
              fr: 'Presque tous les voisins qu’ils peuvent appeler ont maintenant la mise à jour.',
            },
            right: (now) => counts(now).delivered >= 3,
          },
        ],
      },
      advice: {
        en: 'Pull worked badly in the first round. Ask the students what has changed since then: the rule is the same, but most neighbours can now answer.',
        fr: 'Le pull fonctionnait mal au premier tour. Demandez aux étudiants ce qui a changé depuis : la règle est la même, mais la plupart des voisins peuvent maintenant répondre.',
      },
    },
    {
      id: 'pull-fast-finish',
      run: { variant: 'pull', parameters: EXACT },
      until: 8900,
      speed: 0.22,
      leadIn: {
        en: 'Here is the eighth round. Keep an eye on the four empty circles.',
        fr: 'Voici le huitième tour. Surveillez les quatre cercles vides.',
      },
      says: {
        en: 'In a single round, {delivered} of the remaining nodes get the update. Pull finishes quickly, because the last nodes fetch the update instead of waiting to be found.',
        fr: 'En un seul tour, {delivered} des derniers nœuds obtiennent la mise à jour. Le pull finit vite, car ces nœuds vont la chercher au lieu d’attendre qu’on les trouve.',
      },
      short: {
        en: 'Pull finishes quickly, because the last nodes fetch the update themselves.',
        fr: 'Le pull finit vite, car les derniers nœuds vont eux-mêmes chercher la mise à jour.',
      },
      numbers: counts,
      question: {
        premise: {
          en: 'In a gossip protocol, each of 40 nodes calls a random neighbour in every round, and the rounds never stop. A call can push an update to that neighbour, or pull one from it. At first, only one node has the update.',
          fr: 'Dans un protocole de gossip, chacun des 40 nœuds appelle un voisin au hasard à chaque tour, et les tours ne cessent jamais. Un appel peut transmettre une mise à jour à ce voisin (push), ou la lui demander (pull). Au départ, un seul nœud est informé.',
        },
        asks: {
          en: 'With **push-pull**, every call both pushes and pulls. Suppose the network loses a third of the messages, and they are never retried. How many of the 40 nodes will end up with the update?',
          fr: 'En mode **push-pull**, chaque appel combine push et pull. Supposons que le réseau perde un tiers des messages, qui ne sont jamais renvoyés. Combien des 40 nœuds finiront par être informés ?',
        },
        answers: [
          {
            says: { en: 'About 27', fr: 'Environ 27' },
            why: {
              en: 'A node that misses the update in one round gets another chance in every later round.',
              fr: 'Un nœud qui manque la mise à jour à un tour a une nouvelle chance à chacun des tours suivants.',
            },
            right: (now) => counts(now).informed < 34,
          },
          {
            says: { en: 'About 38', fr: 'Environ 38' },
            why: {
              en: 'Even an unlucky node keeps calling, so sooner or later one of its calls gets through.',
              fr: 'Même un nœud malchanceux continue d’appeler : tôt ou tard, un de ses appels aboutit.',
            },
            right: (now) => counts(now).informed >= 34 && !allInformed(now),
          },
          {
            says: { en: 'All 40', fr: 'Les 40' },
            why: {
              en: 'The update can reach each node through any of its neighbours, in any round.',
              fr: 'La mise à jour peut parvenir à chaque nœud par n’importe lequel de ses voisins, à n’importe quel tour.',
            },
            right: allInformed,
          },
        ],
      },
    },
    {
      id: 'push-pull',
      run: { variant: 'pushPull', parameters: EXACT, interventions: A_THIRD_LOST },
      fromMs: 950,
      until: allInformed,
      speed: 1,
      leadIn: {
        en: 'Each red cross is a lost message. Watch the number of informed nodes.',
        fr: 'Chaque croix rouge est un message perdu. Surveillez le nombre de nœuds informés.',
      },
      says: {
        en: 'Despite the lost messages, **push-pull** informs all 40 nodes in {rounds} rounds. Gossip needs no acknowledgements or retries, because later calls make up for the lost ones.',
        fr: 'Malgré les messages perdus, le **push-pull** informe les 40 nœuds en {rounds} tours. Le gossip n’a besoin ni d’acquittements ni de retransmissions, car les appels suivants compensent ceux qui se perdent.',
      },
      short: {
        en: '**Push-pull** reaches every node, even when a third of the messages are lost.',
        fr: 'Le **push-pull** atteint tous les nœuds, même si un tiers des messages se perd.',
      },
      numbers: counts,
      question: {
        premise: {
          en: 'In push-pull gossip, every node calls a random neighbour in each round, and the two exchange their updates. With 40 nodes, and a third of the messages lost, an update from one node reached them all in {rounds} rounds.',
          fr: 'En gossip push-pull, chaque nœud appelle un voisin au hasard à chaque tour, et tous deux échangent leurs mises à jour. Avec 40 nœuds et un tiers des messages perdus, la mise à jour d’un nœud les a tous atteints en {rounds} tours.',
        },
        asks: {
          en: 'Now take a reliable network with 200 nodes, five times as many. How many rounds will push-pull need?',
          fr: 'Prenons maintenant un réseau fiable de 200 nœuds, soit cinq fois plus. Combien de tours faudra-t-il au push-pull ?',
        },
        answers: [
          {
            says: { en: 'About 8', fr: 'Environ 8' },
            why: {
              en: 'At first, the number of informed nodes doubles or triples in each round. Two or three extra rounds are therefore enough for five times as many nodes.',
              fr: 'Au début, le nombre de nœuds informés double ou triple à chaque tour. Pour cinq fois plus de nœuds, deux ou trois tours de plus suffisent donc.',
            },
            right: (now) => counts(now).rounds < 12,
          },
          {
            says: { en: 'About 16', fr: 'Environ 16' },
            why: {
              en: 'The number of rounds doubles only when the number of nodes is squared.',
              fr: 'Le nombre de tours ne double que si le nombre de nœuds est élevé au carré.',
            },
            right: (now) => counts(now).rounds >= 12 && counts(now).rounds < 25,
          },
          {
            says: { en: 'About 35', fr: 'Environ 35' },
            why: {
              en: 'There are five times as many nodes to inform, but also five times as many to spread the update.',
              fr: 'Il y a cinq fois plus de nœuds à informer, mais aussi cinq fois plus de nœuds pour diffuser la mise à jour.',
            },
            right: (now) => counts(now).rounds >= 25,
          },
        ],
      },
    },
    {
      id: 'scaling',
      run: { variant: 'pushPull', parameters: { ...EXACT, nodes: 200 } },
      fromMs: 950,
      until: allInformed,
      speed: 0.8,
      leadIn: {
        en: 'Here are 200 nodes, and again only @n1 has the update. Count the rounds.',
        fr: 'Voici 200 nœuds, dont seul @n1 est informé. Comptez les tours.',
      },
      says: {
        en: 'Push-pull informs 200 nodes in only {rounds} rounds. The number of rounds grows with the logarithm of the number of nodes, and each node still makes just one call per round.',
        fr: 'Le push-pull informe 200 nœuds en {rounds} tours seulement. Le nombre de tours croît comme le logarithme du nombre de nœuds, et chaque nœud ne fait toujours qu’un appel par tour.',
      },
      short: {
        en: 'Gossip scales well: even 200 nodes need only a few rounds.',
        fr: 'Le gossip passe bien à l’échelle : quelques tours suffisent, même pour 200 nœuds.',
      },
      numbers: counts,
    },
  ],
  limits: {
    en: 'Gossip needs no central server and tolerates lost messages. However, no node can tell when all the others have the update, so the calls never stop. Bad data also spreads as fast as good data. In 2008, Amazon’s S3 storage service went down after gossip spread a corrupted message.',
    fr: 'Le gossip se passe de serveur central et tolère les pertes de messages. En revanche, aucun nœud ne sait quand tous les autres sont informés : les appels ne s’arrêtent donc jamais. De plus, une erreur se propage aussi vite qu’une donnée correcte. En 2008, un message corrompu, diffusé par gossip, a mis en panne le service de stockage Amazon S3.',
  },
}
