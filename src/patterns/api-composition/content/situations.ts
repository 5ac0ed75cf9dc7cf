// The ready-made runs that the lesson and the claims refer to.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { CompositionSettings } from '../parameters.ts'

const EIGHT_ITEMS = { items: 8, jitter: 0 }
const SHORT_DEADLINE = { jitter: 0, deadline: 200 }

export const situations: readonly SituationSpec<CompositionSettings>[] = [
  {
    id: 'a-page-with-a-hole',
    title: { en: 'A page from five services', fr: 'Une page, cinq services' },
    summary: {
      en: 'The composer builds each page from five parts, one per service. Then @delivery crashes.',
      fr: 'Le composeur assemble chaque page à partir de cinq parties, une par service. Ensuite, @delivery plante.',
    },
    tryThis: {
      en: 'Crash @reviews too. What does the client get now?',
      fr: 'Faites aussi planter @reviews. Que reçoit alors le client ?',
    },
    showMe: {
      interventions: ['crash reviews at 2850ms'],
      fromMs: 2850,
      answeredAtMs: 3850,
      answer: {
        en: 'A page with 3 of its 5 parts, which reports @delivery and @reviews as missing.',
        fr: 'Une page avec 3 parties sur 5, qui signale l’absence de @delivery et de @reviews.',
      },
    },
    variant: 'parallel',
    parameters: {
      requestRate: 1,
      arrivals: 'regular',
      latency: 40,
      readerLatency: 40,
      jitter: 0,
      workers: 1,
      deadline: 700,
    },
    untilMs: 8000,
    interventions: ['crash delivery at 1950ms'],
    atMs: 995,
    point: {
      mainEventMs: 1950,
      madeAtMs: 2850,
      skippedMs: [1240, 2780],
      says: {
        en: 'At the deadline, the composer sent the page with a hole in it, instead of an error.',
        fr: 'À la deadline, le composeur a renvoyé une page avec un trou, plutôt qu’une erreur.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The composer builds each page by calling five services in parallel.',
      fr: 'Le composeur construit chaque page en appelant cinq services en parallèle.',
    },
    tryThis: {
      en: 'Crash one of the services, then the composer. Does the client still get a page?',
      fr: 'Faites planter un service, puis le composeur. Le client reçoit-il encore une page ?',
    },
    yourTurn: { speed: 0.5 },
    variant: 'parallel',
    parameters: { requestRate: 1, arrivals: 'regular', latency: 150, readerLatency: 150, jitter: 20 },
    untilMs: 30_000,
    atMs: 990,
    interventions: [],
  },
  {
    id: 'one-part-is-missing',
    title: { en: 'A partial result', fr: 'Un résultat partiel' },
    summary: {
      en: '@delivery goes down. At the deadline, the composer returns the other four parts and reports the missing one.',
      fr: '@delivery tombe en panne. À la deadline, le composeur renvoie les quatre autres parties et signale celle qui manque.',
    },
    variant: 'parallel',
    parameters: { deadline: 200 },
    untilMs: 10_000,
    interventions: ['crash delivery at 2s', 'restart delivery at 7s'],
    atMs: 1200,
  },
  {
    id: 'one-after-the-other',
    title: { en: 'N+1 calls in sequence', fr: 'N+1 appels séquentiels' },
    summary: {
      en: 'An order with eight items takes 12 calls. They run one after another, so their latencies add up.',
      fr: 'Une commande de huit articles demande 12 appels. Comme ils se suivent, leurs latences s’additionnent.',
    },
    variant: 'sequential',
    parameters: EIGHT_ITEMS,
    untilMs: 10_000,
    interventions: [],
  },
  {
    id: 'all-at-once',
    title: { en: 'N+1 calls in parallel', fr: 'N+1 appels parallèles' },
    summary: {
      en: 'With 12 parallel calls, the page takes as long as the slowest one. But eight of the calls compete for the four workers of @price.',
      fr: 'Les 12 appels partent en parallèle, et la page n’attend que le plus lent. Mais huit d’entre eux se disputent les quatre workers de @price.',
    },
    variant: 'parallel',
    parameters: EIGHT_ITEMS,
    untilMs: 10_000,
    interventions: [],
  },
  {
    id: 'in-one-call',
    title: { en: 'Batching the price calls', fr: 'Un seul lot pour tous les prix' },
    summary: {
      en: 'A single call fetches all eight prices, so the page takes five calls instead of twelve and nothing is queued.',
      fr: 'Un seul appel récupère les huit prix : il ne faut plus que cinq appels au lieu de douze, et aucun n’attend dans une file.',
    },
    variant: 'batched',
    parameters: EIGHT_ITEMS,
    untilMs: 10_000,
    interventions: [],
  },
  {
    id: 'composed-on-the-phone',
    title: { en: 'Composing on a phone', fr: 'Composition sur un téléphone' },
    summary: {
      en: 'The phone makes the twelve calls itself. Each costs a 150 ms round trip, so the page takes more than two seconds.',
      fr: 'Le téléphone fait lui-même les douze appels. Chacun coûte un aller-retour de 150 ms, et la page met plus de deux secondes.',
    },
    variant: 'sequential',
    parameters: { ...EIGHT_ITEMS, composedOn: 'device', readerLatency: 75, deadline: 5000, requestRate: 1 },
    untilMs: 15_000,
    interventions: [],
  },
  {
    id: 'two-names-on-one-page',
    title: { en: 'An inconsistent page', fr: 'Une page incohérente' },
    summary: {
      en: 'The composer reads the order, then the customer’s profile. She changes her name in between, so the page shows both names.',
      fr: 'La cliente change de nom entre la lecture de sa commande et celle de son profil : la page affiche les deux noms.',
    },
    variant: 'sequential',
    parameters: { jitter: 0, requestRate: 0 },
    untilMs: 3000,
    interventions: ['ask client request at 1s', 'do customer rename at 1080ms', 'ask client request at 2s'],
  },
  {
    id: 'the-gap-is-hidden',
    demonstrates: ['gaps'],
    title: { en: 'An unmarked partial result', fr: 'Un résultat partiel non signalé' },
    summary: {
      en: '@delivery is down, but the response does not say so. The order appears to have no delivery.',
      fr: '@delivery est en panne, mais la réponse ne le signale pas. La commande semble n’avoir aucune livraison.',
    },
    variant: 'parallel',
    parameters: { gaps: 'hidden', deadline: 200 },
    untilMs: 8000,
    interventions: ['crash delivery at 2s'],
  },
  {
    id: 'all-or-nothing',
    demonstrates: ['gaps'],
    title: { en: 'All or nothing', fr: 'Tout ou rien' },
    summary: {
      en: '@delivery is down and the composer requires every part, so the client waits a second and gets an error.',
      fr: '@delivery est en panne et le composeur exige toutes les parties : le client attend une seconde, puis reçoit une erreur.',
    },
    variant: 'parallel',
    parameters: { gaps: 'refused' },
    untilMs: 10_000,
    interventions: ['crash delivery at 2s'],
  },
  {
    id: 'the-lowest-price',
    title: { en: 'The best offer comes too late', fr: 'La meilleure offre arrive trop tard' },
    summary: {
      en: 'The aggregator picks the cheapest of four offers. Then @s3 slows down, and its €9 offer misses the deadline.',
      fr: 'L’agrégateur retient la moins chère de quatre offres. Puis @s3 ralentit, et son offre à 9 € arrive après la deadline.',
    },
    variant: 'withRules',
    parameters: SHORT_DEADLINE,
    untilMs: 8000,
    interventions: ['slow s3 x4 from 2s'],
  },
  {
    id: 'a-broken-shop-wins',
    demonstrates: ['checkOffers'],
    title: { en: 'An invalid offer wins', fr: 'Une offre invalide l’emporte' },
    summary: {
      en: 'A bug makes @s2 quote €0. Offers are not validated, so this one wins.',
      fr: 'À cause d’un bug, @s2 annonce 0 €. Comme les offres ne sont pas validées, c’est la sienne qui l’emporte.',
    },
    variant: 'withRules',
    parameters: { ...SHORT_DEADLINE, checkOffers: false },
    untilMs: 8000,
    interventions: ['do s2 misprice at 2s'],
  },
]
