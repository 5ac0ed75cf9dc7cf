// Canva, 12 November 2024: a stalled download makes clients wait, and then releases them all at the same instant.
import { failurePercent, loadOf, waitingRequests } from './measurements.ts'
import type { OutageStory } from './outageStory.ts'

export const canva: OutageStory = {
  source: {
    title: 'Canva incident report: API Gateway outage',
    url: 'https://www.canva.dev/blog/engineering/canva-incident-report-api-gateway-outage/',
  },
  steps: (design) => [
    {
      id: 'opening-the-editor',
      until: 4900,
      leadIn: {
        en: 'Canva, 12 November 2024, in a simplified model. Watch the two calls that the editor makes.',
        fr: 'Canva, le 12 novembre 2024, dans un modèle simplifié. Observez les deux appels de l’éditeur.',
      },
      says: {
        en: 'Canva’s editor runs in the browser. It first downloads its code from a content delivery network (CDN), and then calls the API gateway. In this model, the gateway receives about {perSecond} requests per second, and serves them all in time.',
        fr: 'L’éditeur de Canva s’exécute dans le navigateur. Il télécharge d’abord son code depuis un réseau de diffusion de contenu (CDN), puis appelle la passerelle API. Dans ce modèle, la passerelle reçoit environ {perSecond} requêtes par seconde, et les traite toutes à temps.',
      },
      short: {
        en: 'The editor downloads its code from the CDN, and then calls the API gateway.',
        fr: 'L’éditeur télécharge son code depuis le CDN, puis appelle la passerelle API.',
      },
      numbers: (now) => loadOf(design, 'gateway', now),
      holds: [(now) => failurePercent(now) === 0],
    },
    {
      id: 'stalled-download',
      until: 13_900,
      leadIn: {
        en: 'A new version of the editor has just been deployed. Watch the CDN.',
        fr: 'Une nouvelle version de l’éditeur vient d’être déployée. Observez le CDN.',
      },
      says: {
        en: 'Because of a network problem, the CDN took 20 minutes to fetch one file, and over 270,000 requests waited for it. Here, {waiting} users are waiting. The download has no **timeout**, so there is not a single error.',
        fr: 'À cause d’un problème réseau, le CDN a mis 20 minutes à obtenir un fichier, qu’attendaient plus de 270 000 requêtes. Ici, {waiting} utilisateurs patientent. Le téléchargement n’a pas de **timeout** : il n’y a donc aucune erreur.',
      },
      short: {
        en: 'The CDN stalls. {waiting} users are waiting, without a single error.',
        fr: 'Le CDN est bloqué. {waiting} utilisateurs patientent, sans aucune erreur.',
      },
      numbers: (now) => ({ waiting: waitingRequests(now) }),
      holds: [(now) => waitingRequests(now) > 150, (now) => failurePercent(now) === 0],
      question: {
        premise: {
          en: 'Each second, 24 users open an editor, which downloads a file and then calls an API gateway. The gateway serves its calls in order, even those that have expired. The download has stalled, and {waiting} users are waiting for it.',
          fr: 'Chaque seconde, 24 utilisateurs ouvrent un éditeur, qui télécharge un fichier puis appelle une passerelle API. La passerelle traite les appels dans l’ordre, même ceux qui ont expiré. Le téléchargement est bloqué, et {waiting} utilisateurs l’attendent.',
        },
        asks: {
          en: 'The gateway can serve 30 calls per second, and each times out after 1.5 s. The file is about to arrive. What happens to the users who open the editor a few seconds after that?',
          fr: 'La passerelle peut traiter 30 appels par seconde, et chacun expire après 1,5 s. Le fichier va arriver. Que se passe-t-il pour les utilisateurs qui ouvrent l’éditeur quelques secondes plus tard ?',
        },
        answers: [
          {
            says: {
              en: 'They get in, perhaps a little slowly',
              fr: 'Ils y accèdent, peut-être un peu lentement',
            },
            why: {
              en: 'Their download is fast, but their call to the gateway waits for longer than its timeout.',
              fr: 'Leur téléchargement est rapide, mais leur appel à la passerelle attend plus longtemps que son timeout.',
            },
            right: (now) => failurePercent(now) < 20,
          },
          {
            says: { en: 'About half of them get an error', fr: 'Environ la moitié reçoit une erreur' },
            why: {
              en: 'The gateway serves requests in order, so every newcomer waits too long.',
              fr: 'La passerelle traite les requêtes dans l’ordre : chaque nouvel arrivant attend donc trop longtemps.',
            },
            right: (now) => failurePercent(now) >= 20 && failurePercent(now) <= 80,
          },
          {
            says: { en: 'Almost all of them get an error', fr: 'Presque tous reçoivent une erreur' },
            why: {
              en: 'They queue behind everyone who was waiting for the file, and time out.',
              fr: 'Leurs appels expirent dans la file, derrière tous ceux qui attendaient le fichier.',
            },
            right: (now) => failurePercent(now) > 80,
          },
        ],
      },
    },
    {
      id: 'thundering-herd',
      until: 22_000,
      leadIn: {
        en: 'The file arrives. Watch the API gateway.',
        fr: 'Le fichier arrive. Observez la passerelle API.',
      },
      says: {
        en: 'All the waiting editors call the gateway at the same instant: a thundering herd. At Canva, it reached 1.5 million requests per second, three times the usual peak. Here, {failed}% of the newcomers now fail.',
        fr: 'Tous les éditeurs en attente appellent la passerelle au même instant. Chez Canva, cette ruée (thundering herd) a atteint 1,5 million de requêtes par seconde, trois fois le pic habituel. Ici, {failed} % des nouveaux arrivants échouent.',
      },
      short: {
        en: 'All the waiting editors call the gateway at the same instant.',
        fr: 'Tous les éditeurs en attente appellent la passerelle au même instant.',
      },
      numbers: (now) => ({ failed: failurePercent(now) }),
      holds: [(now) => loadOf(design, 'gateway', now).longestQueue > 80],
    },
    {
      id: 'slow-to-drain',
      until: 28_000,
      leadIn: {
        en: 'In this model, traffic is back to normal. Watch how fast the gateway’s queue shrinks.',
        fr: 'Dans ce modèle, le trafic est redevenu normal. Observez la file de la passerelle.',
      },
      says: {
        en: 'Only spare capacity drains a queue, and the gateway has little. In this model, {wastedPercent}% of its work is for editors that have given up. Canva’s real gateways ran out of memory and crashed, as did their replacements. The site was down for about 50 minutes.',
        fr: 'Seule la capacité en réserve résorbe une file, et la passerelle en a peu. Dans ce modèle, {wastedPercent} % de son travail est destiné à des éditeurs qui ont abandonné. Les vraies passerelles de Canva ont planté faute de mémoire, tout comme leurs remplaçantes. Le site est resté indisponible environ 50 minutes.',
      },
      short: {
        en: 'The queue drains slowly, and {wastedPercent}% of the gateway’s work comes too late.',
        fr: 'La file se résorbe lentement, et {wastedPercent} % du travail de la passerelle arrive trop tard.',
      },
      numbers: (now) => loadOf(design, 'gateway', now),
      holds: [
        (now) => loadOf(design, 'gateway', now).wastedPercent > 95,
        (now) => loadOf(design, 'gateway', now).perSecond < 35,
      ],
    },
  ],
  ending: {
    en: 'Canva blocked all traffic at the CDN, and then let it back in gradually. It added gateways, and announced more **load shedding** and timeouts on downloads. The gateways’ crashes are left out here, as is a locking bug that had lowered their capacity.',
    fr: 'Canva a bloqué tout le trafic au niveau du CDN, puis l’a rétabli progressivement. L’entreprise a ajouté des passerelles, et annoncé davantage de **délestage** et des timeouts sur les téléchargements. Les crashs des passerelles sont omis ici, tout comme un bug de verrouillage qui réduisait leur capacité.',
  },
}
