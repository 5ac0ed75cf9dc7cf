// The sentences that describe trace events, and the words around a situation's conclusion.
// Functions receive names as they are in the middle of a sentence (« le client », « une requête »), or a label before a
// colon. French sentences avoid agreeing with a node’s name, whose gender they do not know.

import { withA, withDe } from '../../../text/grammar.ts'
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'
import { agreeWith } from '../../../text/messageNames.ts'

const en = {
  /** Why a message was lost. Each text follows a colon in another sentence. */
  dropReasons: {
    partition: 'the network was partitioned',
    cut: 'the link was cut',
    loss: 'packet loss',
    crashed: 'the receiver had crashed',
    away: 'the receiver was not running',
    intervention: 'injected fault',
    queue: 'the queue was full',
  },

  started: (node: string, state: string) => `${node} starts in state “${state}”`,
  stateChanged: (label: string, before: string, state: string, _node: string) => `${label}: ${before} → ${state}`,
  nodeValues: (node: string, subject: string) => `${node}: ${subject}`,
  crashed: (node: string) => `${node} crashes`,
  crashedBecause: (node: string, reason: string) => `${node} crashes: ${reason}`,
  killed: (node: string) => `${node} is killed`,
  restarted: (node: string) => `${node} restarts`,
  paused: (node: string) => `${node} is paused`,
  resumed: (node: string) => `${node} resumes`,
  joined: (node: string) => `${node} joins the system`,
  notStarted: (node: string) => `${node} has not joined the system yet`,
  left: (node: string) => `${node} leaves the system`,
  sent: (from: string, message: string, to: readonly string[]) => `${from} sends ${message} to ${enFormat.list(to)}`,
  duplicated: (message: string, to: string) => `The network duplicates ${message} on its way to ${to}`,
  delivered: (to: string, message: string, from: string) => `${to} receives ${message} from ${from}`,
  dropped: (message: string, from: string, to: string, reason: string) =>
    `${message} from ${from} to ${to} is lost: ${reason}`,
  delayed: (message: string, from: string, to: string, due: number) =>
    `${message} from ${from} to ${to} is delayed until ${enFormat.seconds(due)}`,
  workDelayed: (node: string, due: number) => `A slow call keeps ${node} busy until ${enFormat.seconds(due)}`,
  timerSet: (node: string, timer: string, due: number) =>
    `${node} sets timer “${timer}” to fire at ${enFormat.clock(due)}`,
  timerFired: (node: string, timer: string) => `Timer “${timer}” fires on ${node}`,
  timerCancelled: (node: string, timer: string) => `${node} cancels timer “${timer}”`,
  written: (node: string, key: string) => `${node} writes “${key}”`,
  synced: (node: string, keys: string) => `${node} syncs “${keys}” to disk`,
  erased: (node: string, keys: string) => `${node} deletes “${keys}” from disk`,
  diskLost: (node: string) => `${node}’s disk is wiped`,
  diskCorrupted: (node: string, keys: string) => `${node}’s disk is corrupted: ${keys}`,
  diskFull: (node: string) => `${node}’s disk is full`,
  requested: (client: string) => `${client} starts a request`,
  invoked: (client: string, operation: string) => `${client} starts a request: ${operation}`,
  returned: (client: string, value: string) => `A request from ${client} returns ${value}`,
  completed: {
    ok: (client: string) => `A request from ${client} succeeds`,
    fail: (client: string) => `A request from ${client} fails`,
    unknown: (client: string) => `A request from ${client} ends with an unknown outcome`,
  },
  intervention: {
    fault: (text: string) => `Fault: ${text}`,
    repair: (text: string) => `Repair: ${text}`,
    request: (text: string) => `Request: ${text}`,
    action: (text: string) => `Operator action: ${text}`,
  },
  notSent: (request: string) => `${request}. It is not sent, because the sender is not running`,
  faultEnded: (text: string) => `Fault ended: ${text}`,
  violated: (claim: string) => `Violated: ${claim}`,
  pending: (claim: string) => `Not satisfied yet: ${claim}`,
  met: (claim: string) => `Satisfied: ${claim}`,
  undecided: (claim: string) => `No longer checked, because there are too many possible orderings: ${claim}`,
  programError: 'The run stops here, because of an error in the program.',
  limit: (limit: string) => `The run stops here: ${limit}`,
  none: 'Nothing has happened yet.',

  tryThis: 'Try this:',
  showMe: 'Show me',
  showAnswer: 'Show the answer',
  yourTurn: 'Your turn',
  replay: 'Replay',
  playOn: 'Continue',
  asInStory: (claim: string) => `The claim “${claim}” is violated, as in the story.`,
}

const fr: typeof en = {
  dropReasons: {
    partition: 'le réseau était partitionné',
    cut: 'le lien était coupé',
    loss: 'perte de paquet',
    crashed: 'le destinataire était en panne',
    away: 'le destinataire était à l’arrêt',
    intervention: 'panne injectée',
    queue: 'la file était pleine',
  },

  // A state’s title agrees with « état », whatever the node’s gender.
  started: (node, state) => `État initial ${withDe(node)} : ${state}`,
  stateChanged: (_label, before, state, node) => `État ${withDe(node)} : ${before} → ${state}`,
  nodeValues: (node, subject) => `${node} : ${subject}`,
  crashed: (node) => `${node} plante`,
  crashedBecause: (node, reason) => `${node} plante : ${reason}`,
  killed: (node) => `Le processus ${withDe(node)} est tué`,
  restarted: (node) => `${node} redémarre`,
  paused: (node) => `${node} est en pause`,
  resumed: (node) => `${node} reprend`,
  joined: (node) => `${node} rejoint le système`,
  notStarted: (node) => `${node} n’a pas encore rejoint le système`,
  left: (node) => `${node} quitte le système`,
  sent: (from, message, to) => `${from} envoie ${message} ${frFormat.list(to.map(withA))}`,
  duplicated: (message, to) => `Le réseau duplique ${message} en route vers ${to}`,
  delivered: (to, message, from) => `${to} reçoit ${message} ${withDe(from)}`,
  dropped: (message, from, to, reason) =>
    `${message} ${withDe(from)} vers ${to} est ${agreeWith(message, 'perdu')} : ${reason}`,
  delayed: (message, from, to, due) =>
    `${message} ${withDe(from)} vers ${to} est ${agreeWith(message, 'retardé')} jusqu’à ${frFormat.seconds(due)}`,
  workDelayed: (node, due) => `Un appel lent occupe ${node} jusqu’à ${frFormat.seconds(due)}`,
  timerSet: (node, timer, due) => `${node} arme le temporisateur « ${timer} », qui expirera à ${frFormat.clock(due)}`,
  timerFired: (node, timer) => `Le temporisateur « ${timer} » ${withDe(node)} expire`,
  timerCancelled: (node, timer) => `${node} annule le temporisateur « ${timer} »`,
  written: (node, key) => `${node} écrit « ${key} »`,
  synced: (node, keys) => `${node} synchronise « ${keys} » sur disque`,
  erased: (node, keys) => `${node} supprime « ${keys} » du disque`,
  diskLost: (node) => `Le disque ${withDe(node)} est effacé`,
  diskCorrupted: (node, keys) => `Le disque ${withDe(node)} est corrompu : ${keys}`,
  diskFull: (node) => `Le disque ${withDe(node)} est plein`,
  requested: (client) => `${client} lance une requête`,
  invoked: (client, operation) => `${client} lance une requête : ${operation}`,
  returned: (client, value) => `La requête ${withDe(client)} renvoie ${value}`,
  completed: {
    ok: (client) => `La requête ${withDe(client)} aboutit`,
    fail: (client) => `La requête ${withDe(client)} échoue`,
    unknown: (client) => `La requête ${withDe(client)} se termine avec un résultat inconnu`,
  },
  intervention: {
    fault: (text) => `Panne : ${text}`,
    repair: (text) => `Réparation : ${text}`,
    request: (text) => `Requête : ${text}`,
    action: (text) => `Action d’exploitation : ${text}`,
  },
  notSent: (request) => `${request}. Elle n’est pas envoyée, car l’émetteur est à l’arrêt`,
  faultEnded: (text) => `Fin de la panne : ${text}`,
  violated: (claim) => `Propriété violée : ${claim}`,
  pending: (claim) => `Propriété pas encore satisfaite : ${claim}`,
  met: (claim) => `Propriété satisfaite : ${claim}`,
  undecided: (claim) => `Vérification abandonnée, car les ordres possibles sont trop nombreux : ${claim}`,
  programError: 'L’exécution s’arrête ici, à cause d’une erreur dans le programme.',
  limit: (limit) => `L’exécution s’arrête ici : ${limit}`,
  none: 'Il ne s’est encore rien passé.',

  tryThis: 'À essayer :',
  showMe: 'Montrez-moi',
  showAnswer: 'Voir la réponse',
  yourTurn: 'À vous de jouer',
  replay: 'Revoir',
  playOn: 'Continuer',
  asInStory: (claim) => `La propriété «\u202f${claim}\u202f» est violée, comme dans l’histoire.`,
}

export const narrationTexts = { en, fr }
