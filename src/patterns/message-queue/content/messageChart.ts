// The words of a message's statechart.
import { decidedGuard, type Instances } from '../../../pattern-api/role.ts'
import { type MessageValues, messageMachine } from '../protocol/messageMachine.ts'

export const messageInstances: Instances = {
  title: { en: 'Message', fr: 'Message' },
  machine: messageMachine,
  name: (id) => ({ en: `Message ${id}`, fr: `Message ${id}` }),
  describeValues: ({ received, holder }: MessageValues, { nameOf }) => [
    { en: `deliveries: ${received}`, fr: `livraisons : ${received}` },
    ...(holder === null ? [] : [{ en: `delivered to: ${nameOf(holder)}`, fr: `livré à : ${nameOf(holder)}` }]),
  ],
  states: {
    visible: { title: { en: 'visible', fr: 'visible' }, tone: 'waiting' },
    hidden: { title: { en: 'delivered, hidden from the others', fr: 'livré, masqué aux autres' }, tone: 'trying' },
    deleted: { title: { en: 'deleted', fr: 'supprimé' }, tone: 'good' },
    deadLetter: { title: { en: 'in the dead-letter queue', fr: 'en dead-letter queue' }, tone: 'warning' },
  },
  possible: ({ acknowledge, deadLetterQueue, extendLease, requeueAtOnce }) => ({
    ...decidedGuard('needsAck', acknowledge === true),
    noDeliveryLeft: acknowledge === true && deadLetterQueue === true,
    delete: acknowledge === true,
    extend: extendLease === true,
    release: requeueAtOnce === true,
  }),
  arrows: () => ({
    'visible -> hidden': {
      en: 'delivered, or redelivered, to a worker',
      fr: 'livré, ou relivré, à un worker',
    },
    'visible -> deadLetter': {
      en: 'has had its maximum deliveries',
      fr: 'maximum de livraisons atteint',
    },
    'visible -> deleted: offer': {
      en: 'delivered to a worker, with no ack expected',
      fr: 'livré à un worker, sans attendre d’ack',
    },
    'visible -> deleted: delete': {
      en: 'a late ack, before any redelivery, is accepted',
      fr: 'ack tardif, avant toute relivraison : accepté',
    },
    'hidden -> visible: expire': { en: 'the visibility timeout expires', fr: 'le délai de visibilité expire' },
    'hidden -> visible: release': {
      en: 'the worker fails, and sends a nack',
      fr: 'le worker échoue, et envoie un nack',
    },
    'hidden -> hidden: extend': { en: 'the worker extends the timeout', fr: 'le worker prolonge le délai' },
    'hidden -> hidden: delete': {
      en: 'an ack of an earlier delivery is ignored',
      fr: 'ack d’une livraison antérieure : ignoré',
    },
    'hidden -> deleted': { en: 'the worker finishes, and sends an ack', fr: 'le worker termine, et envoie un ack' },
  }),
}
