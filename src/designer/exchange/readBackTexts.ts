// The phrases of a design's read-back. Each continues a line that starts with a component's name.
import { withDe } from '../../text/grammar.ts'
import { NNBSP } from '../../text/punctuation.ts'

const en = {
  title: 'What each component does',
  guessed:
    'The requests and calls are guesses, since the file does not say which request calls what. Correct them in each component’s routes and steps.',
  quote: (route: string) => `“${route}”`,
  separator: '; ',
  sends: (routes: string, target: string) => `sends ${routes} requests to ${target}`,
  reading: 'read-only',
  writing: 'writing',
  forwards: (requests: string, target: string) => `forwards ${requests} to ${target}`,
  everyRequest: 'every request',
  neverReceived: (route: string) => `${route} (never received)`,
  on: (requests: string, steps: string) => `for ${requests}, ${steps}`,
  messageFrom: (queue: string) => `each message from ${queue}`,
  eachMessage: 'each message',
  callsNothing: 'calls nothing',
  idle: (targets: string) => `is connected to ${targets}, but sends no traffic there`,
  next: ', then ',
  calls: (target: string) => `calls ${target}`,
  queries: (target: string) => `queries ${target}`,
  readsFrom: (target: string) => `reads from ${target}`,
  writesTo: (target: string) => `writes to ${target}`,
  publishesTo: (target: string) => `publishes to ${target}`,
  through: (action: string, cache: string) => `${action} through ${cache}`,
  withRoute: (action: string, route: string) => `${action} on the route ${route}`,
  inParallel: (actions: string) => `${actions} in parallel`,
  chance: (percent: string) => `${percent} of the time`,
  optional: 'optional',
}

const fr: typeof en = {
  title: 'Rôle de chaque composant',
  guessed:
    'Les requêtes et les appels sont des hypothèses, car le fichier ne dit pas quelle requête appelle quoi. Corrigez-les dans les routes et les étapes de chaque composant.',
  quote: (route) => `«${NNBSP}${route}${NNBSP}»`,
  separator: `${NNBSP}; `,
  sends: (routes, target) => `envoie des requêtes ${routes} à ${target}`,
  reading: 'en lecture',
  writing: 'en écriture',
  forwards: (requests, target) => `transmet ${requests} à ${target}`,
  everyRequest: 'chaque requête',
  neverReceived: (route) => `${route} (jamais reçue)`,
  on: (requests, steps) => `pour ${requests}, ${steps}`,
  messageFrom: (queue) => `chaque message ${withDe(queue)}`,
  eachMessage: 'chaque message',
  callsNothing: 'ne fait aucun appel',
  idle: (targets) => `a une connexion vers ${targets}, mais n’y envoie aucun trafic`,
  next: ', puis ',
  calls: (target) => `appelle ${target}`,
  queries: (target) => `interroge ${target}`,
  readsFrom: (target) => `lit dans ${target}`,
  writesTo: (target) => `écrit dans ${target}`,
  publishesTo: (target) => `publie dans ${target}`,
  through: (action, cache) => `${action} via ${cache}`,
  withRoute: (action, route) => `${action} sur la route ${route}`,
  inParallel: (actions) => `${actions} en parallèle`,
  chance: (percent) => `dans ${percent} des cas`,
  optional: 'facultatif',
}

export const readBackTexts = { en, fr }
