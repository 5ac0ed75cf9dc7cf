// The texts of the line about the user's request.
import { withDe } from '../../../text/grammar.ts'

const en = {
  title: 'Your request',
  colon: ':',
  waiting: 'waiting',
  succeeded: 'succeeded',
  sent: 'sent',
  accepted: 'accepted',
  acknowledged: 'acknowledged',
  partial: 'partial response',
  failed: 'failed',
  rejectedBy: (node: string) => `rejected by ${node}`,
  statusFrom: (status: number, node: string) => `${status} from ${node}`,
  messageFrom: (label: string, node: string) => `${label} from ${node}`,
  /** By the word with which a result gives its reason. */
  reasons: {
    timeout: 'timeout',
    pool: 'thread pool full',
    funds: 'insufficient funds',
    locked: 'account locked',
    conflict: 'conflict',
    cancelled: 'cancelled',
    compensated: 'compensated',
  },
  timedOut: 'timed out',
  unknown: 'outcome unknown',
  refused: 'not sent',
  immediately: 'immediately',
  after: (duration: string) => `after ${duration}`,
}

const fr: typeof en = {
  title: 'Votre requête',
  colon: '\u202f:',
  waiting: 'en attente',
  succeeded: 'succès',
  sent: 'requête envoyée',
  accepted: 'requête acceptée',
  acknowledged: 'écriture acquittée',
  partial: 'réponse partielle',
  failed: 'échec',
  rejectedBy: (node) => `rejet par ${node}`,
  statusFrom: (status, node) => `erreur ${status} ${withDe(node)}`,
  messageFrom: (label, node) => `${label} ${withDe(node)}`,
  reasons: {
    timeout: 'timeout',
    pool: 'pool de threads épuisé',
    funds: 'solde insuffisant',
    locked: 'compte verrouillé',
    conflict: 'conflit',
    cancelled: 'annulation',
    compensated: 'saga compensée',
  },
  timedOut: 'timeout',
  unknown: 'issue inconnue',
  refused: 'requête non envoyée',
  immediately: 'sans délai',
  after: (duration) => `après ${duration}`,
}

export const outcomeTexts = { en, fr }
