// A story about what a general-purpose API costs a mobile app, what a BFF saves, and what must stay out of a BFF.
import type { Instant, RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { BffSettings } from '../../parameters.ts'
import { deviceFields } from '../../protocol/device.ts'
import { DEVICES, FIELDS, shownBy } from '../../protocol/screens.ts'

/** No background traffic and no jitter, so that every duration is exact. */
const EXACT = { requestRate: 0, jitter: 0 }
/** The latency is long enough for the web app's messages to be followed. */
const VISIBLE = { ...EXACT, latency: 20 }
const ONLY_PHONE = ['web', 'iot', 'prices']
const OPEN_MS = 1000
const openScreen = (device: string) => `ask ${device} request at ${OPEN_MS}ms`

const loadMs = ({ metrics }: RunInstant, device = 'phone') => Math.round(Number(metrics[`${device}Ms`]))
const loadSeconds = (now: RunInstant) => Math.round(loadMs(now) / 100) / 10
const payloadKB = ({ metrics }: RunInstant, device = 'phone') => Number(metrics[`${device}Bytes`]) / 1000
const hasLoaded = ({ metrics }: RunInstant) => metrics.phoneMs !== null
const priceOn = ({ nodes }: RunInstant, device: string) => Number(deviceFields.of(nodes[device]).price)

const isMuchSlower = (now: Instant) => now.twin !== undefined && loadMs(now) > 1.5 * loadMs(now.twin)

export const mobileBackend: Walkthrough<BffSettings> = {
  id: 'another-screen',
  title: { en: 'One shop, three screens', fr: 'Une boutique, trois écrans' },
  minutes: 4,
  run: { variant: 'generic', parameters: EXACT, untilMs: 4000, interventions: [openScreen('phone')] },
  shows: 'picture',
  steps: [
    {
      id: 'general-purpose-api',
      run: { parameters: VISIBLE, interventions: [openScreen('web')] },
      fromMs: OPEN_MS,
      until: OPEN_MS + 150,
      speed: 0.02,
      hides: ['phone', 'iot', 'prices'],
      leadIn: {
        en: 'Each square is one field of a product, such as its name or its photo. Watch the page fill up.',
        fr: 'Chaque carré est un champ d’un produit, comme son nom ou sa photo. Regardez la page se remplir.',
      },
      says: {
        en: 'A shop’s web app loads a product list from a **general-purpose API**, which sends all {fields} fields of each product. This data, the **payload**, comes to {kB} kB. The page shows every field, and on a fast network it loads in {ms} ms.',
        fr: 'L’appli web d’une boutique charge une liste de produits depuis une **API généraliste**, qui envoie les {fields} champs de chacun. Ces données, le **payload**, pèsent {kB} ko. La page affiche tout et, sur un réseau rapide, se charge en {ms} ms.',
      },
      short: {
        en: 'The **general-purpose API** suits the web app, which shows every field it receives.',
        fr: 'L’**API généraliste** convient à l’appli web, qui affiche tous les champs reçus.',
      },
      numbers: (now) => ({ fields: FIELDS, kB: payloadKB(now, 'web'), ms: loadMs(now, 'web') }),
      advice: {
        en: 'Many people answer “6 fields”. Ask them how the backend would know what the mobile app displays.',
        fr: 'Beaucoup répondent « 6 champs ». Demandez-leur comment le backend saurait ce qu’affiche l’appli mobile.',
      },
      question: {
        premise: {
          en: 'A shop’s web app loads a product list from a general-purpose REST API, with the request GET /products. It shows {fields} fields for each product. The shop’s mobile app sends exactly the same request.',
          fr: 'L’appli web d’une boutique charge une liste de produits depuis une API REST généraliste, par la requête GET /products. Elle affiche {fields} champs par produit. L’appli mobile de la boutique envoie exactement la même requête.',
        },
        asks: {
          en: 'The mobile app calls the same API, but it only has room for 6 fields per product. What does it receive?',
          fr: 'L’appli mobile appelle la même API, mais n’a de place que pour 6 champs par produit. Que reçoit-elle ?',
        },
        answers: [
          {
            says: { en: 'The 6 fields that it needs', fr: 'Les 6 champs dont elle a besoin' },
            why: {
              en: 'A general-purpose backend does not know what each client displays.',
              fr: 'Un backend généraliste ne sait pas ce qu’affiche chaque client.',
            },
            right: (now) => payloadKB(now) < 10,
          },
          {
            says: { en: 'All 40 fields', fr: 'Les 40 champs' },
            why: {
              en: 'The API returns the same data to every client.',
              fr: 'L’API renvoie les mêmes données à tous les clients.',
            },
            right: (now) => payloadKB(now) >= 10,
          },
        ],
      },
    },
    {
      id: 'over-fetching',
      fromMs: OPEN_MS,
      until: hasLoaded,
      speed: 0.15,
      hides: ONLY_PHONE,
      leadIn: {
        en: 'The mobile app has six slots on its screen, and a slow network. Watch what arrives.',
        fr: 'L’appli mobile a six cases sur son écran, et un réseau lent. Regardez ce qu’elle reçoit.',
      },
      says: {
        en: 'The mobile app downloads the same {kB} kB, but shows only {shown} of the {fields} fields, and throws the grey ones away. This waste is called **over-fetching**. On a slow mobile network, the screen takes {seconds} s to load.',
        fr: 'L’appli mobile télécharge elle aussi {kB} ko, mais n’affiche que {shown} champs sur {fields}, et jette les gris. Ce gaspillage s’appelle l’**over-fetching**. Sur un réseau mobile lent, l’écran met {seconds} s à se charger.',
      },
      short: {
        en: 'The mobile app waits for data that it never shows. This is **over-fetching**.',
        fr: 'L’appli mobile attend des données qu’elle n’affichera jamais : c’est l’**over-fetching**.',
      },
      numbers: (now) => ({
        kB: payloadKB(now),
        shown: shownBy('phone').length,
        fields: FIELDS,
        seconds: loadSeconds(now),
      }),
    },
    {
      id: 'mobile-backend',
      twin: { variant: 'bff' },
      fromMs: OPEN_MS,
      until: hasLoaded,
      speed: 0.15,
      hides: ONLY_PHONE,
      leadIn: {
        en: 'The same app now calls two different backends. Compare their responses.',
        fr: 'La même appli appelle maintenant deux backends différents. Comparez leurs réponses.',
      },
      says: {
        en: 'Let’s give the app its own **backend for frontend** (BFF). @bffPhone sends only the fields that the app shows. The payload shrinks to {kB} kB, and the screen loads in {ms} ms instead of {seconds} s.',
        fr: 'Donnons à l’appli son propre **backend for frontend** (BFF). @bffPhone n’envoie que les champs qu’elle affiche. Le payload tombe à {kB} ko, et l’écran se charge en {ms} ms au lieu de {seconds} s.',
      },
      short: {
        en: 'A **backend for frontend** (BFF) sends only the fields that its client shows.',
        fr: 'Un **backend for frontend** (BFF) n’envoie que les champs affichés par son client.',
      },
      numbers: (now) => ({ kB: payloadKB(now.twin ?? now), ms: loadMs(now.twin ?? now), seconds: loadSeconds(now) }),
      holds: [isMuchSlower],
      question: {
        premise: {
          en: 'On a mobile network, with a general-purpose API, a screen needs 40 kB, and loads in {seconds} s. With a backend for frontend (BFF), it needs {kB} kB, and loads in {ms} ms.',
          fr: 'Sur un réseau mobile, avec une API généraliste, un écran demande 40 ko, et se charge en {seconds} s. Avec un backend for frontend (BFF), il demande {kB} ko, et se charge en {ms} ms.',
        },
        asks: {
          en: 'The general-purpose API takes two round trips of 150 ms, and the BFF takes one. With ten times the **bandwidth**, would that API be about as fast as the BFF?',
          fr: 'L’API généraliste demande deux allers-retours de 150 ms, et le BFF un seul. Avec dix fois plus de **bande passante**, cette API serait-elle à peu près aussi rapide que le BFF ?',
        },
        answers: [
          {
            says: {
              en: 'No, it would take about twice as long',
              fr: 'Non, elle mettrait environ deux fois plus de temps',
            },
            why: {
              en: 'The app still has to send two requests in a row, and more bandwidth does not reduce the latency.',
              fr: 'L’appli doit toujours envoyer deux requêtes à la suite, et la bande passante ne réduit pas la latence.',
            },
            right: isMuchSlower,
          },
          {
            says: { en: 'Yes, they would be almost equal', fr: 'Oui, ils seraient presque à égalité' },
            why: {
              en: 'The download does get much shorter, but it is only part of the wait.',
              fr: 'Le téléchargement est bien plus court, mais il ne représente qu’une partie de l’attente.',
            },
            right: (now) => !isMuchSlower(now),
          },
        ],
      },
    },
    {
      id: 'more-bandwidth',
      run: { parameters: { ...EXACT, bandwidth: 500 } },
      twin: { variant: 'bff' },
      fromMs: OPEN_MS,
      until: hasLoaded,
      speed: 0.06,
      hides: ONLY_PHONE,
      leadIn: {
        en: 'Both apps now have ten times the bandwidth. Count their requests, the blue dots.',
        fr: 'Les deux applis ont dix fois plus de bande passante. Comptez leurs requêtes, les points bleus.',
      },
      says: {
        en: 'The general-purpose API returns only half of the fields per request, so the app needs two requests. This is **under-fetching**. Even with ten times the bandwidth, each **round trip** costs 150 ms. The screen takes {generic} ms to load, compared with {bff} ms with the BFF.',
        fr: 'L’API généraliste ne renvoie que la moitié des champs par requête. L’appli doit donc en envoyer deux : c’est l’**under-fetching**. Même avec dix fois plus de bande passante, chaque **aller-retour** coûte 150 ms. L’écran se charge en {generic} ms, contre {bff} ms avec le BFF.',
      },
      short: {
        en: 'More bandwidth shortens the download, but not the **round trips**.',
        fr: 'La bande passante accélère le téléchargement, mais pas les **allers-retours**.',
      },
      numbers: (now) => ({ generic: loadMs(now), bff: loadMs(now.twin ?? now) }),
    },
    {
      id: 'backend-crash',
      run: {
        variant: 'bff',
        parameters: { ...VISIBLE, patience: 600 },
        interventions: ['crash bffPhone at 980ms', ...DEVICES.map(openScreen)],
      },
      fromMs: 950,
      until: 1700,
      speed: 0.1,
      hides: ['prices'],
      leadIn: {
        en: 'Three clients now each have a BFF, and one BFF is about to crash. Watch the three screens.',
        fr: 'Trois clients ont maintenant chacun leur BFF, et l’un des BFF va planter. Surveillez les trois écrans.',
      },
      says: {
        en: 'The third client is a small Internet of Things (IoT) display. Each type of client now has its own BFF. When @bffPhone crashes, the mobile app stays blank, but the other two clients load normally. This is **fault isolation**.',
        fr: 'Le troisième client est un petit écran connecté (IoT). Chaque type de client a maintenant son BFF. Quand @bffPhone plante, l’appli mobile reste vide, mais les deux autres clients fonctionnent normalement. C’est l’**isolation des pannes**.',
      },
      short: {
        en: 'When one BFF crashes, only its own clients are affected.',
        fr: 'Quand un BFF plante, seuls ses propres clients sont touchés.',
      },
      holds: [({ metrics }) => metrics.webMs !== null && metrics.iotMs !== null && metrics.phoneMs === null],
      question: {
        premise: {
          en: 'A shop has three clients: a web app, a mobile app and a small connected display. Each has its own backend for frontend (BFF), and the three BFFs are deployed separately.',
          fr: 'Une boutique a trois clients : une appli web, une appli mobile et un petit écran connecté. Chacun a son propre backend for frontend (BFF), et les trois BFF sont déployés séparément.',
        },
        asks: {
          en: 'Suppose each BFF has its own copy of the pricing rule. A price cut from €10 to €9 is deployed to only two of them. What do customers see?',
          fr: 'Supposons que chaque BFF calcule lui-même les prix. Une baisse de 10 € à 9 € n’est déployée que sur deux d’entre eux. Que voient les acheteurs ?',
        },
        answers: [
          {
            says: { en: '€9 everywhere, since most BFFs agree', fr: '9 € partout, puisque c’est le prix majoritaire' },
            why: {
              en: 'The BFFs never compare their prices with each other.',
              fr: 'Les BFF ne comparent jamais leurs prix entre eux.',
            },
            right: (now) => priceOn(now, 'iot') === 9,
          },
          {
            says: { en: 'An error from the outdated BFF', fr: 'Une erreur du BFF qui n’est pas à jour' },
            why: {
              en: 'The old rule still works, and the BFF has no way to know that it is out of date.',
              fr: 'L’ancienne règle fonctionne toujours, et le BFF ne peut pas savoir qu’elle est périmée.',
            },
            right: ({ metrics }) => Number(metrics.failed) > 0,
          },
          {
            says: { en: 'Two prices for the same product', fr: 'Deux prix pour le même produit' },
            why: {
              en: 'Each BFF applies its own copy of the rule.',
              fr: 'Chaque BFF applique sa propre copie de la règle.',
            },
            right: (now) => priceOn(now, 'iot') !== priceOn(now, 'web'),
          },
        ],
      },
    },
    {
      id: 'duplicated-logic',
      run: {
        variant: 'bff',
        parameters: { ...VISIBLE, oneRule: false },
        interventions: [
          'do bffWeb changePrice at 980ms',
          'do bffPhone changePrice at 980ms',
          ...DEVICES.map(openScreen),
        ],
      },
      fromMs: 950,
      until: 1400,
      speed: 0.07,
      hides: ['prices'],
      leadIn: {
        en: 'Each BFF now has its own price. Watch the price on each screen.',
        fr: 'Chaque BFF a maintenant son propre prix. Surveillez le prix sur chaque écran.',
      },
      says: {
        en: '@bffIot missed the update, so its display still shows €{old} while the two apps show €{new}. **Business logic** such as pricing belongs in one shared service, not in the BFFs.',
        fr: '@bffIot n’a pas reçu la mise à jour : son écran affiche encore {old} €, contre {new} € dans les deux applis. La **logique métier**, comme le calcul des prix, doit se trouver dans un service partagé, et non dans les BFF.',
      },
      short: {
        en: 'When **business logic** is copied into each BFF, the copies drift apart.',
        fr: 'Quand la **logique métier** est copiée dans chaque BFF, les copies finissent par diverger.',
      },
      numbers: (now) => ({ old: priceOn(now, 'iot'), new: priceOn(now, 'web') }),
    },
  ],
  limits: {
    en: 'A BFF saves its client both data and round trips. However, each one is another service to build and operate, and shared business logic has to stay out of it. If all your clients show the same data, one backend is enough.',
    fr: 'Un BFF évite à son client de télécharger des données inutiles et de multiplier les allers-retours. Mais c’est un service de plus à développer et à exploiter, et la logique métier commune ne doit pas s’y trouver. Si tous vos clients affichent les mêmes données, un seul backend suffit.',
  },
}
