// The words of a request's statechart.
import type { Instances } from '../../../pattern-api/role.ts'
import { requestMachine } from '../protocol/requestMachine.ts'

const DEADLINE = { en: 'the deadline passes', fr: 'la deadline est atteinte' }

export const requestInstances: Instances = {
  title: { en: 'Request', fr: 'Requête' },
  machine: requestMachine,
  states: {
    queued: { title: { en: 'waits for a worker', fr: 'attend un worker' }, tone: 'waiting' },
    working: { title: { en: 'being processed', fr: 'en traitement' }, tone: 'trying' },
    forwarded: {
      title: { en: 'waits, holding its worker', fr: 'attend, en bloquant son worker' },
      tone: 'waiting',
    },
    answered: { title: { en: 'response sent', fr: 'réponse envoyée' }, tone: 'good' },
    failed: { title: { en: 'error sent', fr: 'erreur envoyée' }, tone: 'warning' },
    dropped: { title: { en: 'dropped, with no response', fr: 'abandonnée, sans réponse' }, tone: 'warning' },
  },
  possible: ({ timeouts }, variant, lines) => {
    const hasDeadline = timeouts === true && variant === 'deadline'
    return {
      deadline: hasDeadline,
      pastDeadline: hasDeadline,
      callTimeout: timeouts === true && variant === 'fixed',
      workFails: lines.some(({ kind }) => kind === 'fail'),
    }
  },
  arrows: () => ({
    'queued -> working': { en: 'a worker is free', fr: 'un worker est libre' },
    'queued -> failed': { en: 'rejected: the queue is full', fr: 'rejetée : file pleine' },
    'queued -> dropped': DEADLINE,
    'working -> forwarded': { en: 'calls the next server', fr: 'appelle le serveur suivant' },
    'working -> answered': { en: 'done, with no further call', fr: 'terminé, sans autre appel' },
    'working -> failed': { en: 'the work fails', fr: 'le traitement échoue' },
    'working -> dropped': DEADLINE,
    'forwarded -> answered': { en: 'the next server responds', fr: 'le suivant répond' },
    'forwarded -> failed: error': { en: 'the next server fails', fr: 'le suivant renvoie une erreur' },
    'forwarded -> failed: callTimeout': { en: 'this server’s timeout expires', fr: 'le timeout de ce serveur expire' },
    'forwarded -> dropped': DEADLINE,
  }),
}
