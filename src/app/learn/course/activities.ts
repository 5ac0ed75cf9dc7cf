// The tasks and challenges in the built-in plans. Their titles are repeated here, so that listing a plan loads no pattern.
// plans.test.ts checks that they match.
import type { SimulationPart } from '../../../runs/plans/plan.ts'

export const ACTIVITY_MINUTES = 10

const TASKS = {
  'circuit-breaker/close-sooner': {
    en: 'How does a circuit breaker detect recovery?',
    fr: 'Comment un circuit breaker détecte-t-il le rétablissement ?',
  },
  'retry/calm-the-storm': {
    en: 'How could this retry storm have been avoided?',
    fr: 'Comment éviter cette tempête de retries ?',
  },
  'message-queue/charge-once': {
    en: 'How do you avoid charging a card several times?',
    fr: 'Comment éviter de débiter une carte plusieurs fois ?',
  },
  'partitioned-log/catch-up': {
    en: 'What if the consumers’ database goes down?',
    fr: 'Et si la base des consommateurs tombe en panne ?',
  },
  'partitioned-log/clear-the-lag': {
    en: 'How does a hot key affect a topic?',
    fr: 'Quel est l’effet d’une hot key sur un topic ?',
  },
  'partitioned-log/write-once': {
    en: 'Why is a record processed twice?',
    fr: 'Pourquoi un message est-il traité deux fois ?',
  },
  'idempotence/survive-the-crash': {
    en: 'When should the idempotency key be stored?',
    fr: 'Quand faut-il enregistrer la clé d’idempotence ?',
  },
  'sharding/serve-the-hot-key': {
    en: 'Why doesn’t adding shards fix a hot key?',
    fr: 'Pourquoi ajouter des shards ne suffit-il pas face à une hot key ?',
  },
  'quorum-store/overlap-the-quorums': {
    en: 'Which quorum sizes prevent stale reads?',
    fr: 'Quelles tailles de quorum évitent les lectures périmées ?',
  },
}

const CHALLENGES = {
  'api-composition/hidden-gap': {
    en: 'Cause an unmarked partial result',
    fr: 'Provoquez un résultat partiel non signalé',
  },
  'api-gateway/order-behind-an-error': {
    en: 'Get an order through despite an error',
    fr: 'Faites aboutir une commande malgré une erreur',
  },
  'async-messaging/backlog': { en: 'Hide an outage from the customers', fr: 'Cachez une panne aux clients' },
  'bloom-filter/false-positive': { en: 'Cause a false positive', fr: 'Provoquez un faux positif' },
  'bulkhead/refused-with-room': {
    en: 'Fill the bulkhead of a healthy service',
    fr: 'Remplissez le bulkhead d’un service sain',
  },
  'bulkhead/sink-the-neighbour': { en: 'Cause a cascading failure', fr: 'Provoquez une panne en cascade' },
  'byzantine-agreement/mislead-a-lieutenant': { en: 'Mislead a loyal lieutenant', fr: 'Trompez un lieutenant loyal' },
  'cap/spend-it-twice': { en: 'Withdraw the same money twice', fr: 'Retirez deux fois le même argent' },
  'chord/force-a-detour': { en: 'Force a detour', fr: 'Imposez un détour' },
  'consensus/deaf-server': { en: 'Keep deposing the leader', fr: 'Renversez les leaders à répétition' },
  'consistency-models/effect-before-cause': {
    en: 'Show an effect before its cause',
    fr: 'Montrez un effet avant sa cause',
  },
  'coordination-service/two-holders': { en: 'Get two lock holders', fr: 'Obtenez deux détenteurs du verrou' },
  'cqrs/count-twice': { en: 'Get an order counted twice', fr: 'Faites compter un achat deux fois' },
  'data-sync/make-a-conflict': { en: 'Cause a conflict', fr: 'Provoquez un conflit' },
  'database-per-service/schema-change': {
    en: 'Break a service with a migration',
    fr: 'Cassez un service avec une migration',
  },
  'design/flash-sale': { en: 'Flash sale', fr: 'Vente flash' },
  'design/lose-a-server': { en: 'Lose a server', fr: 'Un serveur en moins' },
  'design/slow-recommendations': { en: 'Slow suggestions', fr: 'Suggestions lentes' },
  'distributed-snapshot/block-a-snapshot': { en: 'Block a snapshot', fr: 'Bloquez un snapshot' },
  'heartbeat/alive-but-accused': { en: 'Cause a false positive', fr: 'Provoquez un faux positif' },
  'leader-election/tenth-term': { en: 'Jump to the tenth term', fr: 'Atteignez le dixième mandat' },
  'leader-election/two-leaders': { en: 'Make two leaders appear', fr: 'Faites apparaître deux leaders' },
  'leader-follower/miss-your-own-write': { en: 'Hide a write from its author', fr: 'Cachez une écriture à son auteur' },
  'load-balancing/two-balancers': { en: 'Trigger a needless failover', fr: 'Déclenchez un failover inutile' },
  'logical-clocks/reply-before-question': {
    en: 'Make a reply look older than its question',
    fr: 'Inversez l’ordre des estampilles',
  },
  'map-reduce/waste-an-attempt': { en: 'Make a map task finish twice', fr: 'Faites aboutir deux fois une tâche map' },
  'monolith-to-microservices/single-point': {
    en: 'Find the single point of failure',
    fr: 'Trouvez le point de défaillance unique',
  },
  'mutual-exclusion/stop-the-ring': { en: 'Stop the ring', fr: 'Bloquez l’anneau' },
  'paxos/choose-two-values': { en: 'Get two values chosen', fr: 'Faites choisir deux valeurs' },
  'physical-clocks/turn-back-time': { en: 'Turn back time', fr: 'Faites reculer le temps' },
  'publish-subscribe/at-least-twice': { en: 'Cause a duplicate delivery', fr: 'Provoquez une livraison en double' },
  'rate-limiter/across-the-boundary': { en: 'Beat a fixed window', fr: 'Déjouez une fenêtre fixe' },
  'saga/committed-never-told': { en: 'Lose an event', fr: 'Faites perdre un événement' },
  'saga/step-done-twice': { en: 'Make a step run twice', fr: 'Faites exécuter une étape deux fois' },
  'scatter-gather/one-straggler': {
    en: 'Spoil a response with one straggler',
    fr: 'Tronquez une réponse avec un seul retardataire',
  },
  'sharding/key-in-transit': { en: 'Make a key go missing', fr: 'Rendez une clé introuvable' },
  'sidecar/logs-stop-the-shop': {
    en: 'Block the app with its own logs',
    fr: 'Bloquez l’application avec ses propres logs',
  },
  'transactional-outbox/ship-twice': { en: 'Ship an order twice', fr: 'Faites expédier une commande deux fois' },
  'two-phase-commit/block-them-all': { en: 'Block the participants', fr: 'Bloquez les participants' },
  'two-phase-locking/cause-a-deadlock': { en: 'Cause a deadlock', fr: 'Provoquez un interblocage' },
  'write-ahead-log/saved-then-gone': { en: 'Lose an acknowledged write', fr: 'Perdez une écriture acquittée' },
}

const TITLES = { ...TASKS, ...CHALLENGES }

/** Those that start with a prediction. classes.test.ts checks that each has one. */
const PREDICTED: readonly (keyof typeof TITLES)[] = [
  'api-composition/hidden-gap',
  'async-messaging/backlog',
  'bulkhead/sink-the-neighbour',
  'circuit-breaker/close-sooner',
  'database-per-service/schema-change',
  'design/flash-sale',
  'design/lose-a-server',
  'design/slow-recommendations',
  'message-queue/charge-once',
  'monolith-to-microservices/single-point',
  'partitioned-log/catch-up',
  'retry/calm-the-storm',
]

export function hasPrediction(pattern: string, id: string): boolean {
  return PREDICTED.some((path) => path === `${pattern}/${id}`)
}

export function activity(path: keyof typeof TITLES, minutes = ACTIVITY_MINUTES): SimulationPart {
  const [pattern = '', id = ''] = path.split('/')
  return { kind: path in TASKS ? 'checkedTask' : 'challenge', pattern, id, minutes, title: TITLES[path] }
}
