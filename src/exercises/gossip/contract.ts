import { neighboursOf } from '../../patterns/peer-to-peer/protocol/neighbours.ts'
import type { GossipTrace } from '../../patterns/peer-to-peer/protocol/trace.ts'
import type { Display, Fields, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const update = {
  news: {
    type: 'integer',
    help: {
      en: 'The version number of the update, or 0 if there is none yet.',
      fr: 'Le numéro de version de la mise à jour, ou 0 s’il n’y en a pas encore.',
    },
  },
  by: {
    type: 'string',
    help: {
      en: 'The id of the node that published the update, or an empty string if there is none yet.',
      fr: 'L’identifiant du nœud qui a publié la mise à jour, ou une chaîne vide s’il n’y en a pas encore.',
    },
  },
} satisfies Fields

/** The picture draws a line from the node that delivered the update. */
function display({ display: { fields }, previous, event }: StepSummary): Display {
  const isUnchanged = previous !== null && previous.fields.news === fields.news && previous.fields.by === fields.by
  return {
    state: Number(fields.news) > 0 ? 'informed' : 'unaware',
    fields: { ...fields, from: (isUnchanged ? previous.fields : event).from ?? '' },
  }
}

export const contract = defineContract<GossipTrace>()({
  role: 'peer',
  neighbours: ({ id, nodes, settings }) => neighboursOf(id, nodes, Number(settings.neighbours)),
  fields: update,
  settings: {
    interval: { type: 'integer', help: { en: 'The length of a round, in ms.', fr: 'La durée d’un tour, en ms.' } },
  },
  receives: {
    tell: {
      isAction: true,
      help: {
        en: 'An operator asks this node to publish a new update.',
        fr: 'Un opérateur demande à ce nœud de publier une nouvelle mise à jour.',
      },
      fields: {},
    },
    exchange: {
      help: {
        en: 'A neighbour sends its update, and asks for yours if it is newer.',
        fr: 'Un voisin envoie sa mise à jour, et demande la vôtre si elle est plus récente.',
      },
      fields: update,
    },
    answer: {
      help: {
        en: 'A neighbour replies to your `exchange` with its own update.',
        fr: 'Un voisin répond à votre `exchange` par sa propre mise à jour.',
      },
      fields: update,
    },
  },
  sends: {
    exchange: {
      to: ['peer'],
      help: {
        en: 'Pushes your update to a neighbour, and asks for a newer one.',
        fr: 'Envoie votre mise à jour à un voisin, et lui en demande une plus récente.',
      },
      fields: update,
    },
    answer: {
      to: ['peer'],
      help: { en: 'Replies to an `exchange` with your update.', fr: 'Répond à un `exchange` par votre mise à jour.' },
      fields: update,
    },
  },
  timers: { round: { en: 'It is time to call a neighbour.', fr: 'Il est temps d’appeler un voisin.' } },
  records: {
    news: {
      type: { object: { news: 'integer', by: 'string' } },
      help: {
        en: 'The newest update that this node has seen.',
        fr: 'La mise à jour la plus récente que ce nœud a vue.',
      },
    },
  },
  display,
})
