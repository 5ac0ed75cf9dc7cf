import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'paxos-proposer',
    name: { en: 'proposer', fr: 'proposant (proposer)' },
    definition: {
      en: 'In Paxos, a node that starts ballots to try to get a value chosen.',
      fr: 'Dans Paxos, nœud qui lance des scrutins pour tenter de faire choisir une valeur.',
    },
    example: { pattern: 'paxos', situation: 'two-proposals' },
  },
  {
    id: 'paxos-acceptor',
    name: { en: 'acceptor', fr: 'accepteur (acceptor)' },
    definition: {
      en: 'In Paxos, a node that votes in ballots, and remembers its latest promise and the last value that it accepted.',
      fr: 'Dans Paxos, nœud qui vote lors des scrutins, et qui retient sa dernière promesse et la dernière valeur qu’il a acceptée.',
    },
    example: { pattern: 'paxos', situation: 'acceptor-restarts' },
  },
  {
    id: 'paxos-learner',
    name: { en: 'learner', fr: 'apprenant (learner)' },
    definition: {
      en: 'In Paxos, a node that counts the acceptors’ votes to find out which value was chosen.',
      fr: 'Dans Paxos, nœud qui compte les votes des accepteurs pour savoir quelle valeur a été choisie.',
    },
    example: { pattern: 'paxos', situation: 'two-proposals' },
  },
  {
    id: 'ballot',
    name: { en: 'ballot', fr: 'scrutin (ballot)' },
    forms: ['proposal number', 'numéro de proposition'],
    definition: {
      en: 'In Paxos, a uniquely numbered round of voting that a proposer starts to try to get a value chosen.',
      fr: 'Dans Paxos, tour de vote, identifié par un numéro unique, qu’un proposant lance pour tenter de faire choisir une valeur.',
    },
    example: { pattern: 'paxos', situation: 'two-proposals' },
  },
  {
    id: 'paxos-promise',
    name: { en: 'promise (Paxos)', fr: 'promesse (Paxos)' },
    definition: {
      en: 'The response in which an acceptor commits to rejecting all lower ballots, and reports the last value that it accepted.',
      fr: 'Réponse dans laquelle un accepteur s’engage à refuser tout scrutin de numéro inférieur, et signale la dernière valeur qu’il a acceptée.',
    },
    example: { pattern: 'paxos', situation: 'two-proposals' },
  },
  {
    id: 'chosen-value',
    name: { en: 'chosen value', fr: 'valeur choisie' },
    definition: {
      en: 'In Paxos, a value that a majority of the acceptors have accepted in the same ballot.',
      fr: 'Dans Paxos, valeur qu’une majorité d’accepteurs a acceptée dans un même scrutin.',
    },
    example: { pattern: 'paxos', situation: 'value-survives' },
  },
  {
    id: 'quorum-intersection',
    name: { en: 'quorum intersection', fr: 'intersection des quorums' },
    definition: {
      en: 'The property that any two quorums, such as two majorities, have at least one node in common.',
      fr: 'Propriété selon laquelle deux quorums, par exemple deux majorités, ont toujours au moins un nœud en commun.',
    },
    example: { pattern: 'paxos', situation: 'two-proposals' },
  },
  {
    id: 'consensus-agreement',
    name: { en: 'agreement (consensus)', fr: 'accord (consensus)' },
    definition: {
      en: 'The guarantee that a consensus algorithm never chooses two different values.',
      fr: 'Garantie qu’un algorithme de consensus ne choisit jamais deux valeurs différentes.',
    },
    example: { pattern: 'paxos', situation: 'two-values-chosen' },
  },
  {
    id: 'consensus-validity',
    name: { en: 'validity (consensus)', fr: 'validité (consensus)' },
    definition: {
      en: 'The guarantee that any value returned by a consensus algorithm was really proposed and chosen.',
      fr: 'Garantie que toute valeur renvoyée par un algorithme de consensus a bien été proposée, puis choisie.',
    },
    example: { pattern: 'paxos', situation: 'learner-miscounts' },
  },
  {
    id: 'dueling-proposers',
    name: { en: 'dueling proposers', fr: 'duel de proposants' },
    definition: {
      en: 'Two Paxos proposers that keep making each other fail by starting higher and higher ballots.',
      fr: 'Situation dans laquelle deux proposants de Paxos s’empêchent mutuellement d’aboutir, en lançant tour à tour des scrutins de numéro toujours plus grand.',
    },
    example: { pattern: 'paxos', situation: 'dueling-proposers' },
  },
  {
    id: 'livelock',
    name: { en: 'livelock', fr: 'livelock' },
    definition: {
      en: 'A situation in which nodes keep working and reacting to each other, but never make progress.',
      fr: 'Situation dans laquelle des nœuds continuent de travailler et de réagir les uns aux autres, sans jamais progresser.',
    },
    example: { pattern: 'paxos', situation: 'dueling-proposers' },
  },
  {
    id: 'randomized-backoff',
    name: { en: 'randomized backoff', fr: 'backoff aléatoire' },
    definition: {
      en: 'Waiting for a random delay before a retry, so that competing nodes stop retrying at the same moment.',
      fr: 'Attente d’une durée tirée au hasard avant une nouvelle tentative, pour que des nœuds concurrents cessent de réessayer au même moment.',
    },
    example: { pattern: 'paxos', situation: 'backoff-ends-duel' },
  },
  {
    id: 'flp-impossibility',
    name: { en: 'FLP impossibility result', fr: 'théorème d’impossibilité FLP' },
    definition: {
      en: 'The proof that no deterministic consensus algorithm can always finish if message delays are unbounded and one node may crash.',
      fr: 'Théorème selon lequel aucun algorithme de consensus déterministe ne peut garantir de se terminer si les délais des messages ne sont pas bornés et qu’un nœud peut planter.',
    },
    example: { pattern: 'paxos', situation: 'dueling-proposers' },
  },
  {
    id: 'multi-paxos',
    name: { en: 'Multi-Paxos', fr: 'Multi-Paxos' },
    definition: {
      en: 'An extension of Paxos in which a leader chooses a sequence of values by running phase 1 once, and then only phase 2 for each value.',
      fr: 'Extension de Paxos qui choisit une suite de valeurs : un leader exécute la phase 1 une seule fois, puis uniquement la phase 2 pour chaque valeur.',
    },
    example: { pattern: 'paxos', situation: 'two-proposals' },
  },
]
