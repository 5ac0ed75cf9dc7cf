import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'deduplication',
    name: { en: 'deduplication', fr: 'déduplication' },
    forms: ['deduplicate', 'dédoublonnage'],
    definition: {
      en: 'Recognizing that a request or message has already been processed, so that its effect is not applied again.',
      fr: 'Détection d’une requête ou d’un message déjà traité, pour ne pas en appliquer l’effet une seconde fois.',
    },
    example: { pattern: 'idempotence', situation: 'answered-again' },
  },
  {
    id: 'side-effect',
    name: { en: 'side effect', fr: 'effet de bord' },
    forms: ['effets de bord'],
    definition: {
      en: 'A change that a request makes beyond returning a response, such as updating a balance or sending an email.',
      fr: 'Modification qu’une requête provoque en plus de sa réponse, comme la mise à jour d’un solde ou l’envoi d’un e-mail.',
    },
    example: { pattern: 'idempotence', situation: 'added-twice' },
  },
  {
    id: 'atomicity',
    name: { en: 'atomicity', fr: 'atomicité' },
    forms: ['atomic', 'atomically', 'atomique'],
    definition: {
      en: 'The guarantee that a group of changes takes effect either completely or not at all, even after a crash.',
      fr: 'Garantie qu’un ensemble de modifications est appliqué soit en entier, soit pas du tout, même en cas de crash.',
    },
    example: { pattern: 'idempotence', situation: 'crash-before-the-key' },
  },
  {
    id: 'rpc',
    name: { en: 'remote procedure call (RPC)', fr: 'appel de procédure à distance (RPC)' },
    forms: ['RPC', 'appel de procédure distante'],
    definition: {
      en: 'A request to another machine that the program writes as an ordinary function call.',
      fr: 'Requête adressée à une autre machine, que le programme écrit comme un appel de fonction ordinaire.',
    },
    example: { pattern: 'idempotence', situation: 'one-deposit' },
  },
  {
    id: 'stub',
    name: { en: 'stub (RPC)', fr: 'stub (talon RPC)' },
    forms: ['skeleton', 'talon', 'souche', 'squelette'],
    definition: {
      en: 'A local function that stands in for a remote procedure, and turns its calls and results into messages.',
      fr: 'Fonction locale qui représente une procédure distante, et traduit ses appels et ses résultats en messages.',
    },
    example: { pattern: 'idempotence', situation: 'one-deposit' },
  },
  {
    id: 'marshalling',
    name: { en: 'marshalling', fr: 'marshalling (empaquetage)' },
    forms: ['marshaling', 'unmarshalling', 'empaquetage'],
    definition: {
      en: 'Encoding the arguments or the result of a call as bytes that another machine can decode.',
      fr: 'Codage des arguments ou du résultat d’un appel en une suite d’octets qu’une autre machine sait décoder.',
    },
    example: { pattern: 'idempotence', situation: 'one-deposit' },
  },
  {
    id: 'call-semantics',
    name: { en: 'call semantics', fr: 'sémantique d’appel' },
    forms: ['invocation semantics', 'maybe semantics'],
    definition: {
      en: 'How many times a remote procedure may run for one call when failures occur: maybe, at least once, at most once or exactly once.',
      fr: 'Nombre d’exécutions possibles d’une procédure distante pour un seul appel, en cas de panne : peut-être, au moins une fois, au plus une fois ou exactement une fois.',
    },
    example: { pattern: 'idempotence', situation: 'added-twice' },
  },
]
