// The claims on the load balancer. Their monitors are in rules.ts.

import type { LoadBalancingSettings } from '../../patterns/load-balancing/parameters.ts'
import { PRIMARY } from '../../patterns/load-balancing/protocol/failover.ts'
import { proxyAssumptions, proxyClaims } from '../common/proxyClaims.ts'
import type { ExerciseClaim } from '../exercise.ts'
import * as rules from './rules.ts'

const BALANCER = { id: PRIMARY, name: { en: 'The load balancer', fr: 'Le load balancer' }, rejection: 'error' } as const

const ASSUMPTIONS = proxyAssumptions(BALANCER)

export const claims: readonly ExerciseClaim<LoadBalancingSettings>[] = [
  {
    id: 'least-busy-chosen',
    kind: 'safety',
    title: { en: 'Least connections', fr: 'Choix du serveur le moins chargé' },
    sentence: {
      en: 'No server in rotation has fewer active requests than the one that receives a new request.',
      fr: 'Aucun serveur en service n’a moins de requêtes actives que celui qui reçoit une nouvelle requête.',
    },
    failure: {
      en: 'The load balancer chose a server although another one, which should have been in rotation, had fewer active requests.',
      fr: 'Le load balancer a choisi un serveur alors qu’un autre, qui aurait dû être en service, avait moins de requêtes actives.',
    },
    ...ASSUMPTIONS,
    monitor: rules.choosesLeastBusy,
  },
  {
    id: 'removed-servers-avoided',
    kind: 'safety',
    title: { en: 'No requests to removed servers', fr: 'Aucune requête vers un serveur retiré' },
    sentence: {
      en: 'A server that is out of rotation receives no requests.',
      fr: 'Un serveur retiré ne reçoit aucune requête.',
    },
    failure: {
      en: 'The load balancer sent a request to a server that should have been out of rotation, given its health checks.',
      fr: 'Le load balancer a envoyé une requête à un serveur qui aurait dû être retiré, d’après ses health checks.',
    },
    ...ASSUMPTIONS,
    monitor: rules.avoidsRemovedServers,
  },
  {
    id: 'no-needless-rejection',
    kind: 'safety',
    title: { en: 'No needless rejection', fr: 'Aucun rejet injustifié' },
    sentence: {
      en: 'A request is rejected only if no server is in rotation.',
      fr: 'Une requête n’est rejetée que si aucun serveur n’est en service.',
    },
    failure: {
      en: 'The load balancer rejected a request although a server should have been in rotation.',
      fr: 'Le load balancer a rejeté une requête alors qu’un serveur aurait dû être en service.',
    },
    ...ASSUMPTIONS,
    monitor: rules.rejectsOnlyIfNeeded,
  },
  {
    id: 'every-server-checked',
    kind: 'liveness',
    title: { en: 'Every server is checked', fr: 'Chaque serveur est sondé' },
    sentence: {
      en: 'Every server, in rotation or not, is sent a health check in each interval.',
      fr: 'Chaque serveur, en service ou non, fait l’objet d’un health check à chaque intervalle.',
    },
    failure: {
      en: 'The load balancer let a whole interval pass without sending a health check to one of the servers.',
      fr: 'Le load balancer a laissé passer un intervalle entier sans envoyer de health check à l’un des serveurs.',
    },
    ...ASSUMPTIONS,
    monitor: rules.checksEveryServer,
  },
  {
    id: 'checks-spaced',
    kind: 'safety',
    title: { en: 'One health check per interval', fr: 'Un seul health check par intervalle' },
    sentence: {
      en: 'Two health checks of a server are a whole interval apart.',
      fr: 'Deux health checks d’un même serveur sont séparés par un intervalle entier.',
    },
    failure: {
      en: 'The load balancer checked a server again before the interval had passed.',
      fr: 'Le load balancer a de nouveau sondé un serveur avant la fin de l’intervalle.',
    },
    ...ASSUMPTIONS,
    monitor: rules.spacesChecks,
  },
  {
    id: 'checks-numbered',
    kind: 'safety',
    title: { en: 'Numbered health checks', fr: 'Health checks numérotés' },
    sentence: {
      en: 'A health check never has the same number as the server’s previous one, if that one is still unanswered.',
      fr: 'Un health check ne porte jamais le même numéro que le précédent du même serveur, si celui-ci est resté sans réponse.',
    },
    failure: {
      en: 'The load balancer reused the number of an unanswered health check, so it could not have recognized a late reply.',
      fr: 'Le load balancer a réutilisé le numéro d’un health check resté sans réponse : il n’aurait pas pu reconnaître une réponse tardive.',
    },
    ...ASSUMPTIONS,
    monitor: rules.numbersChecks,
  },
  {
    id: 'removes-at-threshold',
    kind: 'safety',
    title: { en: 'Failed servers are removed', fr: 'Les serveurs en panne sont retirés' },
    sentence: {
      en: 'A server is taken out of rotation exactly when it has failed enough health checks in a row.',
      fr: 'Un serveur est retiré exactement quand il a échoué à assez de health checks d’affilée.',
    },
    failure: {
      en: 'The load balancer kept using a server that had failed enough health checks in a row, or removed one that had not.',
      fr: 'Le load balancer a continué d’utiliser un serveur qui avait échoué à assez de health checks d’affilée, ou en a retiré un trop tôt.',
    },
    ...ASSUMPTIONS,
    monitor: rules.removesServers,
  },
  {
    id: 'restores-at-threshold',
    kind: 'safety',
    title: { en: 'Recovered servers are put back', fr: 'Les serveurs rétablis sont réintégrés' },
    sentence: {
      en: 'A removed server is put back exactly when it has passed enough health checks in a row.',
      fr: 'Un serveur retiré est réintégré exactement quand il a réussi assez de health checks d’affilée.',
    },
    failure: {
      en: 'The load balancer kept avoiding a server that had passed enough health checks in a row, or put back one that had not.',
      fr: 'Le load balancer a continué d’éviter un serveur qui avait réussi assez de health checks d’affilée, ou en a réintégré un trop tôt.',
    },
    ...ASSUMPTIONS,
    monitor: rules.restoresServers,
  },
  ...proxyClaims(BALANCER),
  {
    id: 'shows-active-requests',
    kind: 'safety',
    title: { en: 'The displayed counts are accurate', fr: 'Les compteurs affichés sont exacts' },
    sentence: {
      en: 'The load balancer displays each server’s number of active requests.',
      fr: 'Le load balancer affiche le nombre de requêtes actives de chaque serveur.',
    },
    failure: {
      en: 'A count in `node.active` differed from the number of requests sent to that server and not yet answered to the client.',
      fr: 'Un compteur de `node.active` différait du nombre de requêtes transmises à ce serveur et dont le client attendait encore la réponse.',
    },
    ...ASSUMPTIONS,
    monitor: rules.showsActiveRequests,
  },
  {
    id: 'shows-removed-servers',
    kind: 'safety',
    title: { en: 'The displayed removals are accurate', fr: 'Les retraits affichés sont exacts' },
    sentence: {
      en: 'The servers that the load balancer displays as removed are those that it avoids.',
      fr: 'Les serveurs que le load balancer affiche comme retirés sont ceux qu’il évite.',
    },
    failure: {
      en: 'The load balancer rightly used a server that was in `node.down`, or rightly avoided one that was not.',
      fr: 'Le load balancer a utilisé à raison un serveur qui figurait dans `node.down`, ou évité à raison un serveur qui n’y figurait pas.',
    },
    ...ASSUMPTIONS,
    monitor: rules.showsRemovedServers,
  },
]
