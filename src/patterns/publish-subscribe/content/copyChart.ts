// The words of the statechart of one copy of a message, for one subscriber.
import { decidedGuard, type Instances } from '../../../pattern-api/role.ts'
import { copyMachine } from '../protocol/copyMachine.ts'

const SEND = {
  en: 'sends PUBLISH, once the subscriber is connected',
  fr: 'envoie PUBLISH, dès que l’abonné est connecté',
}
const RESEND = {
  en: 'a persistent session resumes: resends PUBLISH as a duplicate',
  fr: 'reprise d’une session persistante : renvoie PUBLISH en doublon',
}
const DISCARD = { en: 'a session that is not persistent ends', fr: 'fin d’une session non persistante' }

export const copyInstances: Instances = {
  title: { en: 'Copy', fr: 'Copie' },
  machine: copyMachine,
  name: (id, { sentenceNameOf }) => {
    const [subscriber = '', message] = String(id).split(' ')
    const to = sentenceNameOf(subscriber)
    return { en: `Message ${message} for ${to}`, fr: `Message ${message} pour ${to}` }
  },
  states: {
    unsent: { title: { en: 'copy to send', fr: 'copie à envoyer' }, tone: 'waiting' },
    awaitingPuback: { title: { en: 'QoS 1: awaits PUBACK', fr: 'QoS 1 : attend PUBACK' }, tone: 'trying' },
    awaitingPubrec: { title: { en: 'QoS 2: awaits PUBREC', fr: 'QoS 2 : attend PUBREC' }, tone: 'trying' },
    awaitingPubcomp: { title: { en: 'awaits PUBCOMP', fr: 'attend PUBCOMP' }, tone: 'trying' },
    sent: { title: { en: 'sent, and forgotten', fr: 'envoyée, puis oubliée' }, tone: 'neutral' },
    delivered: { title: { en: 'delivered', fr: 'livrée' }, tone: 'good' },
    dropped: { title: { en: 'discarded', fr: 'abandonnée' }, tone: 'warning' },
  },
  possible: ({ qos, subscribedQos, durable, releaseOnly }) => {
    const level = Math.min(Number(qos), Number(subscribedQos))
    const isPersistent = durable !== 'none'
    return {
      ...decidedGuard('qos1', level === 1),
      ...decidedGuard('qos2', level === 2),
      ...decidedGuard('releaseOnly', releaseOnly === true),
      offlineQos0: isPersistent && level === 0,
      offline: isPersistent && level > 0,
      CONNECT: isPersistent,
      discard: durable !== 'all',
      'awaitingPubcomp: PUBREC': isPersistent && !releaseOnly,
    }
  },
  arrows: ({ releaseOnly }) => ({
    'unsent -> dropped': { en: 'QoS 0: the subscriber is offline', fr: 'QoS 0 : l’abonné est déconnecté' },
    'unsent -> unsent: publish': {
      en: 'subscriber offline: only a persistent session keeps it',
      fr: 'abonné déconnecté : seule une session persistante la garde',
    },
    'unsent -> sent': {
      en: 'QoS 0: sends PUBLISH, and waits for nothing',
      fr: 'QoS 0 : envoie PUBLISH, sans rien attendre',
    },
    'unsent -> awaitingPuback': SEND,
    'unsent -> awaitingPubrec': SEND,
    'awaitingPuback -> awaitingPuback: CONNECT': RESEND,
    'awaitingPuback -> delivered': {
      en: 'PUBACK: the subscriber has it, at least once',
      fr: 'PUBACK : copie reçue au moins une fois',
    },
    'awaitingPuback -> dropped': DISCARD,
    'awaitingPubrec -> awaitingPubrec: CONNECT': RESEND,
    'awaitingPubrec -> awaitingPubcomp': {
      en: 'PUBREC: the subscriber has it. Sends PUBREL',
      fr: 'PUBREC : l’abonné l’a reçue. Envoie PUBREL',
    },
    'awaitingPubrec -> dropped': DISCARD,
    'awaitingPubcomp -> awaitingPubcomp: CONNECT': releaseOnly
      ? {
          en: 'a persistent session resumes: resends only PUBREL',
          fr: 'reprise d’une session persistante : ne renvoie que PUBREL',
        }
      : RESEND,
    'awaitingPubcomp -> awaitingPubcomp: PUBREC': {
      en: 'another PUBREC: sends PUBREL again',
      fr: 'nouveau PUBREC : renvoie PUBREL',
    },
    'awaitingPubcomp -> delivered': {
      en: 'PUBCOMP: the subscriber has forgotten its id',
      fr: 'PUBCOMP : l’abonné a oublié son identifiant',
    },
    'awaitingPubcomp -> dropped': DISCARD,
  }),
}
