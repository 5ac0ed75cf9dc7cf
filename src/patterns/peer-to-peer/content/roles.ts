// The role, with the titles of its states, fields and messages.

import { defineRole } from '../../../pattern-api/role.ts'
import { peerFields, peerMachine } from '../protocol/peer.ts'

const FIRST_UPDATE = {
  pushPull: {
    en: 'gets an update. Each round, it compares with a random neighbour',
    fr: 'obtient une mise à jour. À chaque tour, il se compare à un voisin au hasard',
  },
  push: {
    en: 'gets an update, then sends it to a random neighbour each round',
    fr: 'obtient une mise à jour, puis l’envoie à chaque tour à un voisin au hasard',
  },
  pull: {
    en: 'gets an update. Each round, it asks a random neighbour for one',
    fr: 'obtient une mise à jour. À chaque tour, il en demande une à un voisin au hasard',
  },
  flooding: {
    en: 'gets an update, and forwards it once to its neighbours',
    fr: 'obtient une mise à jour, et la relaie une fois à ses voisins',
  },
}

const peer = defineRole({
  title: { en: 'Peer', fr: 'Pair' },
  kind: 'peer',
  machine: peerMachine,
  possible: ({ keepTelling }, variant) => ({ hasStopped: variant === 'push' && !keepTelling }),
  usesDisk: true,
  actions: { tell: { en: 'Publish an update', fr: 'Publier une mise à jour' } },
  show: peerFields.show,
  states: {
    unaware: { title: { en: 'has no update', fr: 'sans mise à jour' }, tone: 'neutral', condition: null },
    // Its update may be an old one, whereas the picture counts as informed only the nodes that have the latest.
    informed: {
      title: { en: 'has an update', fr: 'avec une mise à jour' },
      tone: 'good',
      condition: { en: 'passes it on to its neighbours', fr: 'la transmet à ses voisins' },
    },
    tired: {
      title: { en: 'stopped gossiping', fr: 'ne diffuse plus' },
      tone: 'waiting',
      condition: { en: 'keeps the update, but no longer pushes it', fr: 'garde la mise à jour, sans plus l’envoyer' },
    },
  },
  arrows: ({ stopAfter }, variant) => ({
    'unaware -> informed': FIRST_UPDATE[variant as keyof typeof FIRST_UPDATE],
    'informed -> tired': {
      en: `is told “already known” ${stopAfter === 1 ? 'once' : `${stopAfter} times`}`,
      fr: `reçoit ${stopAfter === 1 ? 'une' : stopAfter} fois la réponse « déjà connue »`,
    },
    'tired -> informed': { en: 'gets a newer update', fr: 'obtient une mise à jour plus récente' },
  }),
  fields: {
    news: { en: 'Update version', fr: 'Version de la mise à jour' },
    by: { en: 'Published by', fr: 'Publiée par' },
    from: { en: 'Received from', fr: 'Reçue de' },
  },
  messages: {
    news: {
      name: { en: 'an update', fr: 'une mise à jour' },
      title: { en: 'Pushes the update to a neighbour.', fr: 'Envoie la mise à jour à un voisin (push).' },
      tone: 'news',
    },
    ask: {
      name: { en: 'a request for updates', fr: 'une demande de mise à jour' },
      title: {
        en: 'Asks a neighbour for a newer update.',
        fr: 'Demande à un voisin s’il a une mise à jour plus récente (pull).',
      },
      tone: 'request',
    },
    exchange: {
      name: { en: 'a push-pull request', fr: 'une demande d’échange' },
      title: {
        en: 'Pushes the sender’s update, and asks for a newer one.',
        fr: 'Envoie la mise à jour de l’expéditeur, et en demande une plus récente.',
      },
      tone: 'probe',
    },
    answer: {
      name: { en: 'an update', fr: 'une mise à jour' },
      title: { en: 'Replies with a newer update.', fr: 'Répond par une mise à jour plus récente.' },
      tone: 'answer',
    },
    known: {
      name: { en: 'an “already known” response', fr: 'une réponse « déjà connue »' },
      title: {
        en: 'Replies that the node already had this update.',
        fr: 'Répond que le nœud avait déjà cette mise à jour.',
      },
      tone: 'answer',
    },
  },
})

export const roles = { peer }
