// The words of the statechart of a request at its coordinator.
import type { Instances } from '../../../pattern-api/role.ts'
import { type RequestValues, requestMachine } from '../protocol/requestMachine.ts'

const TIMEOUT = { en: 'the timeout expires', fr: 'le délai expire' }

export const requestInstances: Instances = {
  title: { en: 'Request', fr: 'Requête' },
  machine: requestMachine,
  name: (id) => {
    const [kind, number] = String(id).split(' ')
    return kind === 'read'
      ? { en: `Read #${number}`, fr: `Lecture n° ${number}` }
      : { en: `Write #${number}`, fr: `Écriture n° ${number}` }
  },
  describeValues: ({ kind, replies, needed }: RequestValues) => {
    const quorum = `${kind === 'read' ? 'R' : 'W'} = ${needed}`
    return [
      { en: `replies: ${replies}`, fr: `réponses : ${replies}` },
      { en: `quorum: ${quorum}`, fr: `quorum : ${quorum}` },
    ]
  },
  causes: { reply: ['WRITE_ACK', 'READ_RESPONSE'], repaired: ['REPAIR_ACK'] },
  states: {
    collecting: {
      title: {
        en: 'contacts the replicas, collects their replies',
        fr: 'contacte les réplicas, collecte leurs réponses',
      },
      tone: 'trying',
    },
    repairing: { title: { en: 'blocking read repair', fr: 'read repair bloquant' }, tone: 'waiting' },
    answered: {
      title: { en: 'client answered, awaits the other replicas', fr: 'client servi, attend les autres réplicas' },
      tone: 'good',
    },
    done: { title: { en: 'done', fr: 'terminée' }, tone: 'good' },
    failed: {
      title: { en: 'failure reported, but a write may stay', fr: 'échec signalé, mais une écriture peut rester' },
      tone: 'warning',
    },
  },
  possible: ({ readRepair }) => ({ needsRepair: readRepair === 'blocking', blockingRead: readRepair === 'blocking' }),
  arrows: ({ readRepair }) => ({
    'collecting -> collecting: reply': { en: 'a reply, but no quorum yet', fr: 'une réponse, pas encore de quorum' },
    'collecting -> answered': {
      en: 'quorum: R replies to a read, W to a write',
      fr: 'quorum : R réponses (lecture) ou W (écriture)',
    },
    'collecting -> repairing': { en: 'R replies, but some are stale', fr: 'R réponses, dont certaines périmées' },
    'collecting -> failed': TIMEOUT,
    'repairing -> answered': { en: 'R replicas have the newest value', fr: 'R réplicas ont la valeur la plus récente' },
    'repairing -> failed': TIMEOUT,
    'answered -> answered: reply': { en: 'a further reply', fr: 'une réponse de plus' },
    'answered -> done':
      readRepair === 'off'
        ? { en: 'all have replied', fr: 'tous ont répondu' }
        : {
            en: 'all have replied: a read repairs the stale ones',
            fr: 'tous ont répondu : une lecture répare les périmés',
          },
    'answered -> done: timeout': {
      en: 'timeout: stops waiting for the rest',
      fr: 'timeout : n’attend plus les autres',
    },
  }),
}
