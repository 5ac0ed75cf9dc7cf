// Two solutions of each design challenge. The first follows its last hint.
import { autoscale, defer, type Edit, link, set, steps, unlink } from './edits.ts'

const noRetry = { retry: undefined }
const fallback = steps('api', 'browse', { call: 'suggestions', optional: true })
export const synchronous = set('db', { lagMs: undefined })
export const patientClients = (idempotencyKey: boolean): Edit =>
  link('clients', 'api', {
    retry: { attempts: 10, backoffMs: 1000, maxBackoffMs: 1000, jitter: 'none', idempotencyKey },
  })
export const avoidDeadReviews = link('api', 'reviews', { retry: {}, breaker: { perReplica: true } })

export const SOLUTIONS: Readonly<Record<string, Readonly<Record<string, readonly Edit[]>>>> = {
  'lose-a-server': {
    'a retry on another replica': [link('balancer', 'api', { timeoutMs: 200, retry: {} })],
    'health checks and least connections': [
      set('balancer', { algorithm: 'least-connections', healthCheck: { intervalMs: 100, timeoutMs: 50, failures: 1 } }),
    ],
  },
  'charged-twice': {
    'an idempotency key on the outer retry': [
      link('web', 'api', { retry: { attempts: 5, backoffMs: 10, idempotencyKey: true } }),
    ],
    'a queue that redelivers to an idempotent consumer': [
      ...defer('web', 'pay', 'api'),
      set('queue', { leaseMs: 500, maxDeliveries: 15 }),
      link('worker', 'api', { timeoutMs: 400, retry: { attempts: 1, idempotencyKey: true } }),
    ],
  },
  'one-hot-key': {
    coalescing: [steps('api', 'read', { call: 'db', cache: 'cache', coalesce: true })],
    'one call at a time, while the other clients back off': [
      link('api', 'db', { bulkhead: 1 }),
      link('clients', 'api', { retry: { attempts: 2, backoffMs: 400, jitter: 'none' } }),
    ],
  },
  'noisy-neighbour': {
    'a rate limit per client': [link('gateway', 'api', { rateLimit: { rate: 20, perClient: true } })],
    'a separate entrance with a bulkhead': [
      unlink('batch', 'gateway'),
      set('entrance', { kind: 'gateway' }),
      link('batch', 'entrance'),
      link('entrance', 'gateway', { bulkhead: 3 }),
    ],
  },
  'slow-recommendations': {
    'a timeout and a fallback': [fallback, link('api', 'suggestions', { timeoutMs: 200 })],
    'a bulkhead and a fallback': [fallback, link('api', 'suggestions', { bulkhead: 4 })],
  },
  'cold-start': {
    'a bulkhead': [link('api', 'db', { bulkhead: 4 })],
    'a database that sheds old queries': [set('db', { maxWaitMs: 300 })],
  },
  'twenty-seven-calls': {
    'one layer of retries, with a budget': [
      link('clients', 'web', noRetry),
      link('web', 'api', noRetry),
      link('api', 'db', { retry: { backoffMs: 10, budgetPercent: 20 } }),
    ],
    'a circuit breaker': [link('api', 'db', { breaker: {} })],
  },
  'flash-sale': {
    'a queue before the database': defer('api', 'order', 'db'),
    'a waiting room before the unchanged shop': [
      unlink('clients', 'api'),
      set('intake', { kind: 'service', workers: 4 }),
      link('clients', 'intake'),
      ...defer('intake', 'order', 'api'),
    ],
  },
  failover: {
    'retries that outlast the failover': [synchronous, patientClients(true)],
    'a queue that holds the orders meanwhile': [
      synchronous,
      ...defer('api', 'order', 'db'),
      link('worker', 'db', { timeoutMs: 300, retry: { attempts: 1, idempotencyKey: true } }),
    ],
  },
  'too-many-requests': {
    'fewer workers': [set('sender', { workers: 1 })],
    'a share of the quota for each replica, and more deliveries': [
      link('sender', 'sms', { rateLimit: { rate: 6 } }),
      set('outbox', { leaseMs: 1000, maxDeliveries: 40 }),
    ],
  },
  'lose-a-zone': {
    'everything in three zones': [
      set('api', { replicas: 3 }),
      set('reviews', { replicas: 3, zone: undefined }),
      avoidDeadReviews,
    ],
    'two large replicas, and pages without reviews': [
      set('api', { workers: 10 }),
      steps('api', 'read', { call: 'reviews', optional: true }),
      link('api', 'reviews', { breaker: {} }),
    ],
  },
  'late-autoscaling': {
    'headroom from a low target': [autoscale({ targetPercent: 20 })],
    'load shedding, while buyers retry': [
      set('api', { queue: 2 }),
      link('buyers', 'balancer', { retry: { attempts: 10, backoffMs: 20, maxBackoffMs: 50, idempotencyKey: true } }),
    ],
  },
  'slack-2022': {
    throttling: [link('app', 'db', { rateLimit: { rate: 15, burst: 4 } })],
    'read replicas': [set('db', { replicas: 3 })],
  },
  'dynamodb-2015': {
    'a longer timeout': ['storage-a', 'storage-b'].map((id) => link(id, 'metadata', { timeoutMs: 3000 })),
    'more capacity': [set('metadata', { workers: 24 })],
  },
  'spotify-2013': {
    'a bulkhead': [link('access', 'popcount', { bulkhead: 10 })],
    'exponential backoff': [
      link('desktop', 'access', { retry: { attempts: 10, backoffMs: 1000, maxBackoffMs: 10_000 } }),
    ],
  },
  'canva-2024': {
    'load shedding': [set('gateway', { queue: 8 })],
    'a timeout on downloads': [link('editor', 'cdn', { timeoutMs: 1000 })],
  },
}
