import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import type { ExerciseCard } from '../../../exercises/exercise.ts'
import { exerciseCards } from '../../../exercises/registry.ts'
import type { BuiltInPlan, ExercisePart, Plan, StoryPart } from '../../../runs/plans/plan.ts'
import { activity } from './activities.ts'
import { buildClasses } from './classes.ts'
import { practice } from './practiceParts.ts'

const EXERCISE_MINUTES = { easy: 20, medium: 40, hard: 60 }
const LONG_EXERCISE_MINUTES: Readonly<Record<string, number>> = { 'raft-log': 180, 'raft-store': 120 }

export const EXERCISES_PLAN_ID = 'exercises'

export const primer: StoryPart = story(
  'primer/one-server-or-many',
  5,
  'Why use more than one server?',
  'Pourquoi utiliser plusieurs serveurs ?',
)

export const blankPage: ExercisePart = { kind: 'exercise', ...BLANK_PAGE, minutes: EXERCISE_MINUTES.medium }

/**
 * The plans in teaching order, from the primer to the microservices shop that combines the patterns. Each alternates
 * watching and doing, with at most two stories in a row. The programming exercises have a plan of their own.
 */
export const topicPlans: readonly BuiltInPlan[] = [
  {
    id: 'failures',
    title: { en: 'Resilience and fault tolerance', fr: 'Résilience et tolérance aux pannes' },
    parts: [
      primer,
      story(
        'circuit-breaker/ten-threads',
        4,
        'How does one slow service cause a cascading failure?',
        'Comment un service lent provoque-t-il une panne en cascade ?',
      ),
      activity('bulkhead/sink-the-neighbour'),
      story(
        'circuit-breaker/when-a-service-fails',
        3,
        'How does a circuit breaker work?',
        'Comment fonctionne un circuit breaker ?',
      ),
      activity('circuit-breaker/close-sooner'),
      practice('circuit-breaker/calls'),
      story(
        'timeout/working-for-nobody',
        5,
        'What happens to a request after its timeout?',
        'Que devient une requête après son timeout ?',
      ),
      story(
        'retry/endless-rush',
        4,
        'Can retries keep a service down?',
        'Les retries peuvent-ils prolonger une panne ?',
      ),
      activity('retry/calm-the-storm'),
      story(
        'distributed-cache/one-hundred-for-one',
        4,
        'What is a cache stampede?',
        'Qu’est-ce qu’un cache stampede ?',
      ),
      story(
        'bulkhead/ship-that-does-not-sink',
        4,
        'How do bulkheads contain a failure?',
        'Comment les bulkheads isolent-ils une panne ?',
      ),
      activity('bulkhead/refused-with-room'),
    ],
  },
  {
    id: 'queues',
    title: { en: 'Message queues and Kafka', fr: 'Files de messages et Kafka' },
    parts: [
      story(
        'async-messaging/when-is-an-order-taken',
        5,
        'Synchronous, asynchronous or batch processing?',
        'Traitement synchrone, asynchrone ou par lots ?',
      ),
      story(
        'message-queue/one-payment-two-workers',
        5,
        'Does a queue deliver each message only once?',
        'Une file livre-t-elle chaque message une seule fois ?',
      ),
      activity('message-queue/charge-once'),
      story(
        'partitioned-log/three-words-first',
        3,
        'What are topics, partitions and offsets?',
        'Que sont les topics, les partitions et les offsets ?',
      ),
      story(
        'partitioned-log/one-consumer-too-many',
        4,
        'Does adding consumers always help?',
        'Ajouter des consommateurs est-il toujours utile ?',
      ),
      activity('partitioned-log/catch-up'),
      activity('partitioned-log/clear-the-lag'),
      story(
        'partitioned-log/acknowledged-and-lost',
        4,
        'What does a Kafka acknowledgement guarantee?',
        'Que garantit un acquittement de Kafka ?',
      ),
      activity('partitioned-log/write-once'),
      practice('partitioned-log/offsets'),
      story(
        'stream-windows/when-to-stop-waiting',
        4,
        'When is a count complete?',
        'Quand un décompte est-il complet ?',
      ),
      story('publish-subscribe/ten-seconds', 5, 'Who receives a published message?', 'Qui reçoit un message publié ?'),
      activity('publish-subscribe/at-least-twice'),
      story(
        'pipeline/two-more-hands',
        4,
        'Where is the pipeline’s bottleneck?',
        'Où est le goulot d’étranglement du pipeline ?',
      ),
      story(
        'map-reduce/run-it-again',
        4,
        'How does a batch job survive its workers?',
        'Comment un job survit-il aux pannes de ses workers ?',
      ),
      activity('map-reduce/waste-an-attempt'),
      story(
        'idempotence/ask-again',
        5,
        'Is it safe to retry a payment?',
        'Peut-on réessayer un paiement sans risque ?',
      ),
      activity('idempotence/survive-the-crash'),
    ],
  },
  {
    id: 'data',
    title: { en: 'Storage and sharding', fr: 'Stockage et sharding' },
    parts: [
      story(
        'write-ahead-log/it-said-saved',
        5,
        'Does a saved write survive a crash?',
        'Une écriture confirmée survit-elle à un crash ?',
      ),
      activity('write-ahead-log/saved-then-gone'),
      story(
        'sharding/one-more-machine',
        5,
        'How many keys move when you add a shard?',
        'Combien de clés faut-il déplacer pour ajouter un shard ?',
      ),
      activity('sharding/serve-the-hot-key'),
      activity('sharding/key-in-transit'),
      story('chord/finding-a-key', 5, 'How does Chord find a key?', 'Comment Chord trouve-t-il une clé ?'),
      story(
        'chord/repairing-the-ring',
        4,
        'Can a Chord ring always repair itself?',
        'Un anneau Chord se répare-t-il toujours ?',
      ),
      activity('chord/force-a-detour'),
      story(
        'bloom-filter/never-seen-yet-let-in',
        4,
        'How does a Bloom filter avoid lookups?',
        'Comment un filtre de Bloom évite-t-il des lectures ?',
      ),
      activity('bloom-filter/false-positive'),
    ],
  },
  {
    id: 'copies',
    title: { en: 'Replication and consistency', fr: 'Réplication et cohérence' },
    parts: [
      story(
        'distributed-cache/price-that-came-back',
        5,
        'Why does the cache serve a stale price?',
        'Pourquoi le cache renvoie-t-il un prix obsolète ?',
      ),
      story(
        'cqrs/nine-orders',
        5,
        'How do events become a read model?',
        'Comment passe-t-on des événements au modèle de lecture ?',
      ),
      activity('cqrs/count-twice'),
      story(
        'physical-clocks/what-time-is-it',
        5,
        'How wrong can a clock be?',
        'De combien une horloge peut-elle se tromper ?',
      ),
      story(
        'logical-clocks/which-came-first',
        5,
        'Which event happened first?',
        'Quel événement a eu lieu en premier ?',
      ),
      activity('physical-clocks/turn-back-time'),
      practice('physical-clocks/round-trip'),
      story(
        'logical-clocks/reply-and-question',
        4,
        'Can a reply overtake its question?',
        'Une réponse peut-elle devancer sa question ?',
      ),
      story(
        'logical-clocks/one-order-for-all',
        4,
        'How can replicas agree on an order?',
        'Comment imposer le même ordre à tous les réplicas ?',
      ),
      activity('logical-clocks/reply-before-question'),
      practice('logical-clocks/timestamps'),
      practice('logical-clocks/broadcasts'),
      story(
        'leader-follower/saved-but-not-everywhere',
        6,
        'What happens when followers fall behind?',
        'Que se passe-t-il quand les followers prennent du retard ?',
      ),
      story(
        'chain-replication/head-to-tail',
        4,
        'How does a chain keep its replicas consistent?',
        'Comment une chaîne garde-t-elle ses réplicas cohérents ?',
      ),
      activity('leader-follower/miss-your-own-write'),
      story(
        'quorum-store/write-meets-read',
        4,
        'Why must read and write quorums overlap?',
        'Pourquoi les quorums doivent-ils se recouper ?',
      ),
      story(
        'quorum-store/mail-for-the-absent',
        4,
        'How does a replica catch up on missed writes?',
        'Comment un réplica rattrape-t-il les écritures manquées ?',
      ),
      activity('quorum-store/overlap-the-quorums'),
      practice('quorum-store/quorums'),
      story(
        'multi-leader/two-may-write',
        5,
        'What happens when two leaders’ writes conflict?',
        'Comment résoudre un conflit d’écriture entre deux leaders ?',
      ),
      story(
        'data-sync/deleted-and-back-again',
        5,
        'What happens to edits made offline?',
        'Que deviennent les modifications faites hors ligne ?',
      ),
      activity('data-sync/make-a-conflict'),
      story(
        'crdt/same-text',
        4,
        'How can several people type into one text?',
        'Comment écrire un même texte à plusieurs ?',
      ),
      story(
        'cap/answer-or-be-right',
        5,
        'Consistency or availability during a partition?',
        'Cohérence ou disponibilité pendant une partition ?',
      ),
      activity('cap/spend-it-twice'),
      story(
        'consistency-models/one-chat-three-judges',
        5,
        'When is a stale read allowed?',
        'Quand une lecture obsolète est-elle permise ?',
      ),
      activity('consistency-models/effect-before-cause'),
      practice('consistency-models/histories'),
    ],
  },
  {
    id: 'leaders',
    title: { en: 'Leader election and consensus', fr: 'Élection de leader et consensus' },
    parts: [
      story(
        'heartbeat/dead-or-only-slow',
        5,
        'Has the server crashed, or is it just slow?',
        'Le serveur est-il en panne, ou simplement lent ?',
      ),
      story(
        'peer-to-peer/how-news-gets-round',
        6,
        'How does gossip reach every node?',
        'Comment le gossip atteint-il tous les nœuds ?',
      ),
      activity('heartbeat/alive-but-accused'),
      story(
        'leader-election/who-leads-now',
        4,
        'How is a new leader elected?',
        'Comment un nouveau leader est-il élu ?',
      ),
      story(
        'leader-election/one-leader-or-two',
        3,
        'Who leads when the network splits?',
        'Qui dirige quand le réseau se coupe en deux ?',
      ),
      activity('leader-election/two-leaders'),
      story(
        'mutual-exclusion/collecting-permissions',
        4,
        'How do peers take turns without a lock server?',
        'Comment se partager une ressource sans serveur de verrous ?',
      ),
      activity('mutual-exclusion/stop-the-ring'),
      practice('mutual-exclusion/deferrals'),
      story(
        'split-brain/leader-who-overslept',
        5,
        'What happens when a paused leader resumes?',
        'Que se passe-t-il quand un leader reprend après une pause ?',
      ),
      story(
        'coordination-service/lock-queue',
        4,
        'How does a ZooKeeper lock work?',
        'Comment fonctionne un verrou ZooKeeper ?',
      ),
      activity('coordination-service/two-holders'),
      story('paxos/how-paxos-works', 5, 'How does Paxos choose a value?', 'Comment Paxos choisit-il une valeur ?'),
      story(
        'paxos/proposer-crash',
        3,
        'What if a proposer crashes halfway?',
        'Et si un proposant plante en plein scrutin ?',
      ),
      activity('paxos/choose-two-values'),
      practice('paxos/proposal'),
      story(
        'paxos/dueling-proposers',
        3,
        'What if two proposers compete?',
        'Et si deux proposants sont en concurrence ?',
      ),
      story('consensus/how-raft-works', 7, 'How does Raft work?', 'Comment fonctionne Raft ?'),
      activity('leader-election/tenth-term'),
      story(
        'leader-election/why-random-timeouts',
        4,
        'Why are Raft’s timeouts random?',
        'Pourquoi les timeouts de Raft sont-ils aléatoires ?',
      ),
      practice('consensus/vote'),
      practice('consensus/append'),
      story('consensus/is-it-saved', 6, 'When is a Raft entry committed?', 'Quand une entrée Raft est-elle validée ?'),
      practice('consensus/commit'),
      story(
        'consensus/who-calls-elections',
        4,
        'Why does one server keep triggering elections?',
        'Pourquoi un serveur déclenche-t-il sans cesse des élections ?',
      ),
      activity('consensus/deaf-server'),
      practice('consensus/election'),
      story(
        'byzantine-agreement/outvoting-a-traitor',
        5,
        'How can nodes agree if one of them lies?',
        'Comment s’accorder quand un nœud ment ?',
      ),
      activity('byzantine-agreement/mislead-a-lieutenant'),
    ],
  },
  {
    id: 'orders',
    title: { en: 'Distributed transactions', fr: 'Transactions distribuées' },
    parts: [
      story(
        'database-per-service/nobody-can-order',
        4,
        'Should services share a database?',
        'Faut-il partager une base entre services ?',
      ),
      story(
        'consistency-models/two-accounts-one-rule',
        4,
        'What does transaction isolation guarantee?',
        'Que garantit l’isolation des transactions ?',
      ),
      activity('database-per-service/schema-change'),
      story(
        'two-phase-locking/cycle-across-sites',
        4,
        'How is a distributed deadlock found?',
        'Comment détecter un interblocage réparti ?',
      ),
      activity('two-phase-locking/cause-a-deadlock'),
      practice('two-phase-locking/locks'),
      story(
        'two-phase-commit/all-or-nothing',
        3,
        'How do two databases commit atomically?',
        'Comment valider une transaction sur deux bases ?',
      ),
      story('two-phase-commit/nobody-knows', 4, 'What if the coordinator crashes?', 'Et si le coordinateur plante ?'),
      activity('two-phase-commit/block-them-all'),
      practice('two-phase-commit/decisions'),
      story(
        'commit-timestamps/waiting-out-the-clock',
        4,
        'How does Spanner order transactions?',
        'Comment Spanner ordonne-t-il les transactions ?',
      ),
      story(
        'saga/last-step-first',
        3,
        'How does a saga undo a failed order?',
        'Comment une saga annule-t-elle une commande ?',
      ),
      activity('saga/step-done-twice'),
      story('saga/half-done', 4, 'Can others see a half-finished saga?', 'Peut-on voir une saga inachevée ?'),
      practice('saga/compensations'),
      story(
        'saga/no-orchestrator',
        5,
        'How does a saga work without an orchestrator?',
        'Comment fonctionne une saga sans orchestrateur ?',
      ),
      story(
        'transactional-outbox/save-and-publish',
        6,
        'How can a service publish events reliably?',
        'Comment publier des événements de façon fiable ?',
      ),
      activity('saga/committed-never-told'),
      story(
        'transactional-outbox/polling-or-log',
        4,
        'Why use change data capture instead of polling?',
        'Pourquoi préférer la capture des changements au polling ?',
      ),
      activity('transactional-outbox/ship-twice'),
      story(
        'distributed-snapshot/counting-the-money',
        6,
        'How do you take a snapshot of a running system?',
        'Comment prendre un snapshot d’un système en marche ?',
      ),
      story(
        'distributed-snapshot/what-a-snapshot-means',
        5,
        'Can you trust a snapshot?',
        'Peut-on se fier à un snapshot ?',
      ),
      activity('distributed-snapshot/block-a-snapshot'),
      practice('distributed-snapshot/snapshot'),
    ],
  },
  {
    id: 'services',
    title: { en: 'Microservices architecture', fr: 'Architecture microservices' },
    parts: [
      story(
        'load-balancing/equal-turns',
        4,
        'Does round robin balance the load?',
        'Le round robin équilibre-t-il vraiment la charge ?',
      ),
      story(
        'load-balancing/who-serves-now',
        5,
        'How does a load balancer detect a failed server?',
        'Comment un load balancer détecte-t-il une panne ?',
      ),
      activity('load-balancing/two-balancers'),
      story(
        'service-registry/silent-is-not-dead',
        5,
        'When should a registry evict an instance?',
        'Quand un registre doit-il évincer une instance ?',
      ),
      story(
        'rate-limiter/twice-as-many',
        5,
        'How much does a rate limiter let through?',
        'Que laisse passer un rate limiter ?',
      ),
      activity('rate-limiter/across-the-boundary'),
      practice('rate-limiter/bucket'),
      story(
        'load-shedding/busy-but-useless',
        3,
        'Why should a server refuse work?',
        'Pourquoi un serveur doit-il refuser du travail ?',
      ),
      story('api-gateway/one-door', 5, 'What does an API gateway do?', 'À quoi sert une API gateway ?'),
      activity('api-gateway/order-behind-an-error'),
      story(
        'backend-for-frontend/another-screen',
        4,
        'Why give the mobile app its own backend?',
        'Pourquoi dédier un backend à l’application mobile ?',
      ),
      story(
        'api-composition/one-part-is-missing',
        5,
        'Should one failed service break the whole page?',
        'Un service en panne doit-il bloquer toute la page ?',
      ),
      activity('api-composition/hidden-gap'),
      story(
        'publish-subscribe/one-handler-fails',
        4,
        'What happens when one subscriber fails?',
        'Que se passe-t-il quand un abonné échoue ?',
      ),
      story(
        'scatter-gather/slowest-decides',
        4,
        'How fast is a search across 100 servers?',
        'Combien de temps prend une recherche sur 100 serveurs ?',
      ),
      activity('scatter-gather/one-straggler'),
      story(
        'message-versioning/field-that-was-not-there',
        5,
        'Should producers or consumers upgrade first?',
        'Producteurs ou consommateurs d’abord ?',
      ),
      story(
        'sidecar/who-stopped-the-shop',
        5,
        'What does an application share with its sidecar?',
        'Que partage une application avec son sidecar ?',
      ),
      activity('sidecar/logs-stop-the-shop'),
      story(
        'monolith-to-microservices/shop-that-grew',
        6,
        'Are microservices faster than a monolith?',
        'Les microservices sont-ils plus rapides qu’un monolithe ?',
      ),
      activity('monolith-to-microservices/single-point'),
    ],
  },
  {
    id: EXERCISES_PLAN_ID,
    title: { en: 'Programming exercises', fr: 'Exercices de programmation' },
    parts: [...exerciseCards.map(exercise), blankPage],
  },
]

export const plannedStories: readonly StoryPart[] = topicPlans.flatMap(({ parts }) =>
  parts.filter((part) => part.kind === 'story'),
)

export const classPlans = buildClasses(plannedStories)

export const plans: readonly BuiltInPlan[] = [...topicPlans, ...classPlans]

/** A textbook chapter's plan has an id such as `ddia-1-ch5`, or `ddia-1-ch9b` for its second class. */
export function isChapterPlanId(id: string | null | undefined): id is string {
  return /-ch\d+b?$/.test(id ?? '')
}

/** True if the plan's id opens it in anyone's browser. */
export function isBuiltIn(plan: Plan): boolean {
  return plans.some((builtIn) => builtIn === plan) || isChapterPlanId(plan.id)
}

/** `path` is `pattern/walkthrough`. `en` and `fr` are the question that the story answers, in each language. */
function story(path: `${string}/${string}`, minutes: number, en: string, fr: string): StoryPart {
  const [pattern = '', id = ''] = path.split('/')
  return { kind: 'story', pattern, id, minutes, title: { en, fr } }
}

function exercise({ id, pattern, title, difficulty }: ExerciseCard): ExercisePart {
  return { kind: 'exercise', pattern, id, title, minutes: LONG_EXERCISE_MINUTES[id] ?? EXERCISE_MINUTES[difficulty] }
}
