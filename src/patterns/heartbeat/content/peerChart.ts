// The words of the statechart of a watched server.
import type { Instances } from '../../../pattern-api/role.ts'
import { peerMachine } from '../protocol/peerMachine.ts'

export const peerInstances: Instances = {
  title: { en: 'Server', fr: 'Serveur' },
  machine: peerMachine,
  name: (id, { nameOf }) => ({
    en: `${nameOf(String(id))}, as the monitor sees it`,
    fr: `${nameOf(String(id))}, vu du moniteur`,
  }),
  states: {
    alive: { title: { en: 'presumed alive', fr: 'présumé vivant' }, tone: 'good' },
    suspected: { title: { en: 'suspected', fr: 'suspecté' }, tone: 'waiting' },
    dead: { title: { en: 'declared dead', fr: 'déclaré mort' }, tone: 'warning' },
  },
  possible: (_, variant) => {
    const isSwim = variant === 'swim'
    return { heartbeat: !isSwim, 'alive: check': !isSwim, ack: isSwim, periodOver: isSwim }
  },
  arrows: ({ othersAsk }, variant) => ({
    'alive -> alive: heartbeat':
      variant === 'phiAccrual'
        ? { en: 'a heartbeat arrives: learns its rhythm', fr: 'un heartbeat arrive : apprend son rythme' }
        : { en: 'a heartbeat restarts the timeout', fr: 'un heartbeat relance le timeout' },
    'alive -> dead':
      variant === 'phiAccrual'
        ? {
            en: 'unusually long silence: phi reaches its threshold',
            fr: 'silence anormalement long : phi atteint son seuil',
          }
        : { en: 'no heartbeat before the timeout', fr: 'aucun heartbeat avant la fin du timeout' },
    'dead -> alive: heartbeat': {
      en: 'a heartbeat arrives: it is back, or was never dead',
      fr: 'un heartbeat arrive : il est revenu, ou n’était pas mort',
    },
    'alive -> alive: ack':
      variant === 'swim' && othersAsk
        ? { en: 'answers a ping, directly or through a peer', fr: 'répond au ping, directement ou via un tiers' }
        : { en: 'answers a ping', fr: 'répond au ping' },
    'alive -> suspected': {
      en: 'no answer before the next round of pings',
      fr: 'aucune réponse avant le tour suivant',
    },
    'suspected -> alive': { en: 'answers a later ping', fr: 'répond à un nouveau ping' },
    'suspected -> dead': { en: 'the suspicion timeout expires', fr: 'le délai de suspicion expire' },
    'dead -> alive: ack': { en: 'answers after all', fr: 'finit par répondre' },
  }),
}
