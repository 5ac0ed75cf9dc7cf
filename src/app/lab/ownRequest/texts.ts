// The texts of the line about the user's request.

const en = {
  title: 'Your request',
  colon: ':',
  waiting: 'waiting',
  succeeded: 'succeeded',
  accepted: 'accepted',
  partial: 'partial response',
  failed: 'failed',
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
  accepted: 'requête acceptée',
  partial: 'réponse partielle',
  failed: 'échec',
  timedOut: 'timeout',
  unknown: 'issue inconnue',
  refused: 'requête non envoyée',
  immediately: 'sans délai',
  after: (duration) => `après ${duration}`,
}

export const outcomeTexts = { en, fr }
