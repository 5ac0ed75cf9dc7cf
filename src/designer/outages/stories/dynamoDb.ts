// DynamoDB, 20 September 2015: after a brief network fault, retries keep a shared metadata service overloaded.
import { failurePercent, loadOf } from './measurements.ts'
import type { OutageStory } from './outageStory.ts'

export const dynamoDb: OutageStory = {
  source: { title: 'Summary of the Amazon DynamoDB Service Disruption', url: 'https://aws.amazon.com/message/5467D2/' },
  steps: (design) => [
    {
      id: 'membership',
      until: 4900,
      leadIn: {
        en: 'DynamoDB, 20 September 2015, in a simplified model. Watch the calls to the metadata service.',
        fr: 'DynamoDB, le 20 septembre 2015, dans un modèle simplifié. Observez les appels au service de métadonnées.',
      },
      says: {
        en: 'DynamoDB’s storage servers regularly ask a metadata service which partitions they should hold. A new kind of index had made these lists much longer, so some responses came close to the **timeout**. In this model, the service receives {perSecond} requests per second, and keeps up.',
        fr: 'Les serveurs de stockage de DynamoDB demandent régulièrement à un service de métadonnées quelles partitions leur reviennent. Un nouveau type d’index avait tant allongé ces listes que certaines réponses frôlaient le **timeout**. Dans ce modèle, le service reçoit {perSecond} requêtes par seconde, et tient la charge.',
      },
      short: {
        en: 'Storage servers regularly check their partitions with a metadata service.',
        fr: 'Les serveurs de stockage vérifient régulièrement leurs partitions auprès d’un service de métadonnées.',
      },
      numbers: (now) => loadOf(design, 'metadata', now),
      holds: [(now) => failurePercent(now) === 0],
    },
    {
      id: 'network-fault',
      until: 9900,
      leadIn: {
        en: 'Watch the link between Storage A and the metadata service.',
        fr: 'Observez le lien entre Stockage A et le service de métadonnées.',
      },
      says: {
        en: 'A brief network fault hit some of the storage servers. Here, Storage A cannot reach the metadata service, so it keeps retrying, and {failed}% of its users’ requests fail. Storage B is not affected.',
        fr: 'Une brève panne réseau a touché une partie des serveurs de stockage. Ici, Stockage A ne joint plus le service de métadonnées : il réessaie en boucle, et {failed} % des requêtes de ses utilisateurs échouent. Stockage B n’est pas touché.',
      },
      short: {
        en: 'Storage A is cut off from the metadata service, and keeps retrying.',
        fr: 'Stockage A est coupé du service de métadonnées, et réessaie en boucle.',
      },
      numbers: (now) => ({ failed: failurePercent(now, 'a') }),
      holds: [(now) => failurePercent(now, 'a') > 15, (now) => failurePercent(now, 'b') === 0],
      question: {
        premise: {
          en: 'Storage servers A and B need a metadata service, which normally receives about 12 requests per second. Each takes 350 ms, and times out after 700 ms. A has been cut off from it for 5 seconds.',
          fr: 'Les serveurs de stockage A et B dépendent d’un service de métadonnées, qui reçoit normalement une douzaine de requêtes par seconde. Chacune prend 350 ms, et expire après 700 ms. A est coupé de ce service depuis 5 secondes.',
        },
        asks: {
          en: 'The metadata service can handle 23 requests per second. Each is tried up to 10 times, without backoff. The network is about to recover. Eight seconds later, where will requests be failing?',
          fr: 'Le service de métadonnées peut traiter 23 requêtes par seconde, et chacune est tentée jusqu’à 10 fois, sans backoff. Le réseau va se rétablir. Huit secondes plus tard, où des requêtes échoueront-elles ?',
        },
        answers: [
          {
            says: { en: 'Nowhere', fr: 'Nulle part' },
            why: {
              en: 'The fault is over, but the load that it built up is not.',
              fr: 'La panne est terminée, mais la charge qu’elle a accumulée demeure.',
            },
            right: (now) => failurePercent(now, 'a') === 0 && failurePercent(now, 'b') === 0,
          },
          {
            says: { en: 'On both A and B', fr: 'Sur A et sur B' },
            why: {
              en: 'B’s routine checks wait in the same queue as A’s retries, so they time out too.',
              fr: 'Les vérifications de B attendent dans la même file que les retries de A, et expirent à leur tour.',
            },
            right: (now) => failurePercent(now, 'a') > 0 && failurePercent(now, 'b') > 0,
          },
          {
            says: {
              en: 'Only on A, which is still catching up',
              fr: 'Seulement sur A, qui rattrape son retard',
            },
            why: {
              en: 'B never lost its network, but it depends on the same metadata service.',
              fr: 'B n’a jamais perdu le réseau, mais il dépend du même service de métadonnées.',
            },
            right: (now) => failurePercent(now, 'a') > 0 && failurePercent(now, 'b') === 0,
          },
        ],
      },
    },
    {
      id: 'overload-spreads',
      until: 18_000,
      leadIn: {
        en: 'The network recovers. Watch the metadata service, and then the storage servers.',
        fr: 'Le réseau se rétablit. Observez le service de métadonnées, puis les serveurs de stockage.',
      },
      says: {
        en: 'All of A’s pending checks reach the metadata service together. A short wait is enough to miss the timeout, and each timeout causes a **retry**. Now {failed}% of the requests to Storage B fail too.',
        fr: 'Toutes les vérifications en attente de A arrivent ensemble. Une courte attente suffit à dépasser le timeout, et chaque timeout provoque un **retry**. Désormais, {failed} % des requêtes vers Stockage B échouent aussi.',
      },
      short: {
        en: 'A’s retries overload the metadata service, so B fails too.',
        fr: 'Les retries de A surchargent le service de métadonnées, et B échoue à son tour.',
      },
      numbers: (now) => ({ failed: failurePercent(now, 'b') }),
      holds: [(now) => failurePercent(now, 'b') > 20],
    },
    {
      id: 'retry-storm',
      until: 24_000,
      leadIn: {
        en: 'The network is healthy. Watch whether the metadata service catches up.',
        fr: 'Le réseau fonctionne. Voyons si le service de métadonnées rattrape son retard.',
      },
      says: {
        en: 'Here, the service now receives {perSecond} requests per second, and {wastedPercent}% of its work ends too late to be used. This **retry storm** sustains itself. In the real outage, about 55% of DynamoDB’s requests in the US-East region failed, and recovery took nearly five hours.',
        fr: 'Ici, le service reçoit maintenant {perSecond} requêtes par seconde, et {wastedPercent} % de son travail se termine trop tard pour être utile. Cette **tempête de retries** s’entretient elle-même. Lors de la vraie panne, environ 55 % des requêtes de DynamoDB ont échoué dans la région US-East, et le rétablissement a pris près de cinq heures.',
      },
      short: {
        en: 'Retries keep the metadata service overloaded, long after the fault.',
        fr: 'Les retries maintiennent la surcharge, bien après la panne réseau.',
      },
      numbers: (now) => loadOf(design, 'metadata', now),
      holds: [
        (now) => loadOf(design, 'metadata', now).perSecond > 40,
        (now) => loadOf(design, 'metadata', now).wastedPercent > 95,
      ],
    },
  ],
  ending: {
    en: 'AWS had to pause the requests to the metadata service before it could add capacity. It then announced less frequent checks and a longer timeout. Real storage servers checked their list of partitions periodically, and stopped serving when a check failed. Here, some of the users’ requests trigger a check.',
    fr: 'AWS a dû suspendre les requêtes au service de métadonnées pour pouvoir en augmenter la capacité, puis a annoncé des vérifications plus rares et un timeout plus long. Les vrais serveurs vérifiaient périodiquement la liste de leurs partitions, et se mettaient hors service en cas d’échec. Ici, une partie des requêtes déclenche une vérification.',
  },
}
