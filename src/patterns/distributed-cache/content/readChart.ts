// The words of a read's statechart.
import { decidedGuard, type Instances } from '../../../pattern-api/role.ts'
import { readMachine } from '../protocol/readMachine.ts'

const FAILS = { en: 'the read fails', fr: 'la lecture échoue' }
const DUPLICATE = { en: 'a duplicate’s reply', fr: 'réponse à un doublon' }

export const readInstances: Instances = {
  title: { en: 'Read', fr: 'Lecture' },
  machine: readMachine,
  states: {
    asking: { title: { en: 'asks the cache', fr: 'consulte le cache' }, tone: 'trying' },
    waiting: { title: { en: 'waits for the lease’s holder', fr: 'attend le détenteur du bail' }, tone: 'waiting' },
    loading: { title: { en: 'reads the database', fr: 'lit la base' }, tone: 'trying' },
    bypassing: {
      title: { en: 'reads the database, without caching', fr: 'lit la base, sans mettre en cache' },
      tone: 'warning',
    },
    served: { title: { en: 'value returned', fr: 'valeur renvoyée' }, tone: 'good' },
    failed: { title: { en: 'error returned', fr: 'erreur renvoyée' }, tone: 'warning' },
  },
  possible: ({ oldCopies }, variant, lines) => {
    const hasLeases = variant === 'leases'
    const hasDuplicates = lines.some(({ kind }) => kind === 'duplicate')
    return {
      ...decidedGuard('eventFed', variant === 'eventFed'),
      wait: hasLeases,
      hasOldCopy: oldCopies === true,
      'asking: again': hasLeases && hasDuplicates,
      'asking: failed': hasDuplicates,
      ...Object.fromEntries(['hit', 'miss', 'wait', 'failed'].map((reply) => [`waiting: ${reply}`, hasDuplicates])),
    }
  },
  arrows: (_, variant) => ({
    'asking -> served: hit': { en: 'hit', fr: 'hit' },
    'asking -> served: wait': {
      en: 'lease taken: accepts the old copy',
      fr: 'bail déjà pris : accepte l’ancienne copie',
    },
    'asking -> waiting': { en: 'miss, but another reader has the lease', fr: 'miss, mais un autre lecteur a le bail' },
    'waiting -> asking': { en: 'asks again, after a delay', fr: 'réessaie après un délai' },
    'asking -> loading':
      variant === 'leases'
        ? { en: 'miss: gets the lease, so it alone reloads', fr: 'miss : obtient le bail, et recharge seul' }
        : { en: 'miss', fr: 'miss' },
    'asking -> bypassing: miss': { en: 'miss', fr: 'miss' },
    'asking -> bypassing: silent': { en: 'the cache does not answer in time', fr: 'le cache ne répond pas à temps' },
    'loading -> served': {
      en: 'gets the value, and sends it to the cache',
      fr: 'obtient la valeur, et la confie au cache',
    },
    'bypassing -> served': { en: 'gets the value', fr: 'obtient la valeur' },
    'loading -> failed': FAILS,
    'bypassing -> failed': FAILS,
    'asking -> failed': DUPLICATE,
    'waiting -> served': DUPLICATE,
    'waiting -> loading': DUPLICATE,
    'waiting -> failed': DUPLICATE,
  }),
}
