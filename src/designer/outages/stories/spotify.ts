// Spotify, 2013: clients retry a slow, minor service without backoff, and saturate the way in to all the others.
import { failurePercent, loadOf } from './measurements.ts'
import type { OutageStory } from './outageStory.ts'

export const spotify: OutageStory = {
  source: {
    title: 'Incident Management at Spotify',
    url: 'https://engineering.atspotify.com/2013/06/incident-management-at-spotify/',
  },
  steps: (design) => [
    {
      id: 'minor-service',
      until: 4900,
      leadIn: {
        en: 'Spotify, spring 2013, in a simplified model. Watch where the two kinds of request go.',
        fr: 'Spotify, au printemps 2013, dans un modèle simplifié. Observez où vont les deux types de requêtes.',
      },
      says: {
        en: 'Popcount was one of Spotify’s smallest services: it stored the subscribers of each playlist. Playing music does not need it. In this model, the desktop apps use only {busyPercent}% of its capacity.',
        fr: 'Popcount était l’un des plus petits services de Spotify : il stockait les abonnés de chaque playlist. On peut écouter de la musique sans lui. Dans ce modèle, les applis de bureau n’utilisent que {busyPercent} % de sa capacité.',
      },
      short: {
        en: 'Popcount stores the subscribers of playlists. Playing music does not need it.',
        fr: 'Popcount stocke les abonnés des playlists. On peut écouter de la musique sans lui.',
      },
      numbers: (now) => loadOf(design, 'popcount', now),
      holds: [(now) => failurePercent(now) === 0, (now) => loadOf(design, 'popcount', now).busyPercent < 40],
    },
    {
      id: 'immediate-retries',
      until: 7100,
      speed: 0.4,
      leadIn: {
        en: 'Popcount is about to slow down. Watch the desktop apps.',
        fr: 'Popcount va ralentir. Observez les applis de bureau.',
      },
      says: {
        en: 'Spotify’s clients were meant to do without Popcount when it was slow. But old code in the desktop app sent a **retry** after every **timeout**, with no delay. The slower Popcount became, the more requests it received.',
        fr: 'Les clients de Spotify devaient se passer de Popcount s’il était lent. Mais un ancien code de l’appli de bureau envoyait un **retry** après chaque **timeout**, sans aucun délai. Plus Popcount ralentissait, plus il recevait de requêtes.',
      },
      short: {
        en: 'The desktop apps retry immediately after every timeout.',
        fr: 'Les applis de bureau réessaient immédiatement après chaque timeout.',
      },
      holds: [(now) => failurePercent(now, 'play') === 0, (now) => loadOf(design, 'popcount', now).longestQueue > 5],
      question: {
        premise: {
          en: 'One access point, with limited workers and one queue, forwards requests for music and for Popcount, a minor service. Popcount is now slow. Requests to it time out after 0.5 s.',
          fr: 'Un même point d’accès, avec des workers en nombre limité et une seule file, relaie les requêtes pour la musique et pour Popcount, un service mineur. Popcount est devenu lent. Les requêtes qui lui sont adressées expirent après 0,5 s.',
        },
        asks: {
          en: 'Apps send Popcount 10 requests per second, and try each up to 10 times. It stays slow for a few more seconds, then gets its normal capacity back, 75 per second. What happens to the music?',
          fr: 'Les applis envoient à Popcount 10 requêtes par seconde, tentées chacune jusqu’à 10 fois. Il reste lent quelques secondes, puis retrouve sa capacité normale, 75 par seconde. Qu’arrive-t-il à la musique ?',
        },
        answers: [
          {
            says: { en: 'It stops, and does not come back', fr: 'Elle s’arrête, et ne reprend pas' },
            why: {
              en: 'The retries fill the access point, and even a healthy Popcount cannot handle that many.',
              fr: 'Les retries saturent le point d’accès, et sont trop nombreux même pour un Popcount rétabli.',
            },
            right: (now) => failurePercent(now, 'play') > 80,
          },
          {
            says: {
              en: 'It stops until Popcount is fast again',
              fr: 'Elle s’arrête tant que Popcount est lent',
            },
            why: {
              en: 'By then, the queues are so long that requests still time out, and are retried.',
              fr: 'Les files sont alors si longues que les requêtes expirent toujours, et sont renvoyées.',
            },
            right: (now) => failurePercent(now, 'play') <= 80 && loadOf(design, 'access', now).longestQueue > 0,
          },
          {
            says: {
              en: 'It keeps playing, since it does not use Popcount',
              fr: 'Elle continue, car elle n’utilise pas Popcount',
            },
            why: {
              en: 'The music service is healthy, but its requests go through the same access point.',
              fr: 'Le service de musique fonctionne, mais ses requêtes passent par le même point d’accès.',
            },
            right: (now) => failurePercent(now, 'play') <= 80 && loadOf(design, 'access', now).longestQueue === 0,
          },
        ],
      },
    },
    {
      id: 'music-stops',
      until: 15_500,
      leadIn: {
        en: 'Popcount will soon get its speed back. Watch the queues.',
        fr: 'Popcount va bientôt retrouver sa vitesse. Observez les files d’attente.',
      },
      says: {
        en: 'In this model, the access point’s workers are tied up waiting for Popcount, and {failed}% of the requests for music fail. A minor service has caused a **cascading failure**.',
        fr: 'Dans ce modèle, les workers du point d’accès sont occupés à attendre Popcount, et {failed} % des requêtes de musique échouent. Un service secondaire a provoqué une **panne en cascade**.',
      },
      short: {
        en: 'In this model, retries fill the access point, and {failed}% of the requests for music fail.',
        fr: 'Ici, les retries saturent le point d’accès, et {failed} % des requêtes de musique échouent.',
      },
      numbers: (now) => ({ failed: failurePercent(now, 'play') }),
      holds: [
        (now) => loadOf(design, 'access', now).busyPercent === 100,
        (now) => loadOf(design, 'music', now).busyPercent < 10,
      ],
    },
    {
      id: 'retry-storm',
      until: 21_000,
      leadIn: {
        en: 'No server is faulty any more. Compare the traffic of the desktop apps with that of the listeners.',
        fr: 'Plus aucun serveur n’est en panne. Comparez le trafic des applis de bureau à celui des auditeurs.',
      },
      says: {
        en: 'This model has no more users than before, yet the **retry storm** brings the access point an average of {perSecond} requests per second. Spotify had run into this bug two months earlier, but had not made it a priority. This time, many users in Europe had trouble playing music for hours, and some could not log in.',
        fr: 'Ce modèle n’a pas plus d’utilisateurs qu’avant, mais avec cette **tempête de retries**, le point d’accès reçoit en moyenne {perSecond} requêtes par seconde. Spotify avait rencontré ce bug deux mois plus tôt, sans en faire une priorité. Cette fois, l’écoute a été perturbée pendant des heures pour de nombreux Européens, et certains n’ont pas pu se connecter.',
      },
      short: {
        en: 'With no more users than before, the access point receives {perSecond} requests per second.',
        fr: 'Sans aucun utilisateur de plus, le point d’accès reçoit {perSecond} requêtes par seconde.',
      },
      numbers: (now) => loadOf(design, 'access', now),
      holds: [(now) => loadOf(design, 'access', now).perSecond > 75, (now) => failurePercent(now, 'play') > 80],
    },
  ],
  ending: {
    en: 'Spotify blocked the overloaded access points, which made the clients reconnect with **exponential backoff**. It then fixed the desktop app’s retries. In the real outage, a new feature had overloaded Popcount, and the access points died while logging so many errors.',
    fr: 'Spotify a bloqué les points d’accès surchargés, ce qui a forcé les clients à se reconnecter avec un **backoff exponentiel**, puis a corrigé les retries de l’appli de bureau. En réalité, une nouvelle fonctionnalité avait surchargé Popcount, et les points d’accès sont tombés en panne à force de journaliser des erreurs.',
  },
}
