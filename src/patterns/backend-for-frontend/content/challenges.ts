import type { Challenge } from '../../../pattern-api/challenge.ts'
import { allOf, enters, happens, once, violates } from '../../../pattern-parts/goals.ts'
import type { BffSettings } from '../parameters.ts'

export const challenges: readonly Challenge<BffSettings>[] = [
  {
    id: 'two-prices',
    title: { en: 'Show two prices for one product', fr: 'Affichez deux prix pour un produit' },
    task: {
      en: 'Each BFF has its own copy of the pricing rule. Make one client show the old price after another has shown the new one.',
      fr: 'Chaque BFF a sa copie de la règle de calcul des prix. Faites en sorte qu’un client affiche l’ancien prix alors qu’un autre a déjà affiché le nouveau.',
    },
    hint: {
      en: 'Do all the copies of the rule have to change at the same time?',
      fr: 'Toutes les copies de la règle changent-elles forcément en même temps ?',
    },
    secondHint: {
      en: 'You can cut the price in just one BFF. Teams do not all deploy on the same day.',
      fr: 'Vous pouvez baisser le prix dans un seul BFF. Les équipes ne déploient pas toutes le même jour.',
    },
    setup: { variant: 'bff', parameters: { oneRule: false }, untilMs: 8000 },
    limits: { most: 1, kinds: ['do'] },
    goal: violates('one-price'),
  },
  {
    id: 'three-empty-screens',
    title: { en: 'Break all three clients with one fault', fr: 'Bloquez les trois clients avec une seule panne' },
    task: {
      en: 'Each client has its own BFF, and the price is a required field. Leave all three screens blank.',
      fr: 'Chaque client a son BFF, et le prix est un champ obligatoire. Faites en sorte que les trois écrans restent vides.',
    },
    hint: {
      en: 'Separate backends can still share a dependency.',
      fr: 'Des backends séparés peuvent avoir une dépendance commune.',
    },
    setup: { variant: 'bff', parameters: { mayMiss: false }, untilMs: 8000 },
    limits: { most: 1, kinds: ['slow', 'pause'] },
    goal: allOf(
      once(enters('empty', 'web'), { en: 'the web page is blank', fr: 'la page web reste vide' }),
      once(enters('empty', 'phone'), {
        en: 'the mobile app’s screen is blank',
        fr: 'l’écran de l’appli mobile reste vide',
      }),
      once(enters('empty', 'iot'), {
        en: 'the IoT display is blank',
        fr: 'l’écran IoT reste vide',
      }),
    ),
  },
  {
    id: 'chatty-screen',
    title: { en: 'Make round trips add up to a timeout', fr: 'Provoquez un timeout à force d’allers-retours' },
    task: {
      en: 'All clients share one backend, and each client times out after 3 s. Make the web app time out without letting any of its messages take more than 700 ms.',
      fr: 'Tous les clients partagent un backend et abandonnent au bout de 3 s. Provoquez un timeout de l’appli web, sans qu’aucun de ses messages mette plus de 700 ms.',
    },
    hint: {
      en: 'Without a BFF, the client fetches its resources one after another, so the delays add up.',
      fr: 'Sans BFF, le client demande ses ressources l’une après l’autre : les retards s’additionnent.',
    },
    setup: { variant: 'generic', parameters: { resources: 4 }, untilMs: 10_000 },
    limits: { most: 1, kinds: ['delay'] },
    goal: once(
      happens('operation.completed', ({ client, outcome }) => client === 'web' && outcome !== 'ok'),
      { en: 'the web app fails to load a screen', fr: 'l’appli web ne parvient pas à charger un écran' },
    ),
    avoid: {
      when: happens('message.sent', ({ t, due, from, to }) => [from, to].includes('web') && due - t > 700_000),
      says: {
        en: 'a message to or from the web app takes more than 700 ms',
        fr: 'un message envoyé ou reçu par l’appli web met plus de 700 ms',
      },
    },
  },
]
