// Short runs that reach the handlers and branches that no situation reaches.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

const UNRELIABLE = { requestRate: 4, errorRate: 50, retryDelay: 50 }

const duplicateAndReject = (...services: readonly string[]) => [
  'duplicate 100% on * from 0s',
  ...services.map((service) => `do ${service} refuseNext at 0s`),
]

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        client: ['any state: on askAgain'],
        productService: ['any state: on price-creation-failed', 'any state: on refuseNext'],
      },
      variant: 'choreography',
      parameters: UNRELIABLE,
      seed: 5,
      interventions: duplicateAndReject('product', 'price', 'metadata'),
      untilMs: 2000,
    },
    {
      reaches: {
        orderService: ['any state: on stock-reservation-failed', 'any state: on read', 'any state: on refuseNext'],
      },
      variant: 'choreography',
      parameters: { ...UNRELIABLE, example: 'order' },
      seed: 6,
      interventions: duplicateAndReject('order', 'stock', 'payment', 'delivery'),
      untilMs: 3500,
    },
    {
      reaches: { reader: ['any state: on readTimeout'] },
      variant: 'orchestration',
      interventions: ['crash order at 500ms', 'ask reader read at 1s'],
      untilMs: 3500,
    },
    {
      reaches: { client: ['any state: on patience'] },
      variant: 'choreography',
      parameters: { requestRate: 0 },
      interventions: ['ask client product at 500ms', 'crash metadata at 800ms'],
      untilMs: 21_000,
    },
    // Requests and commands are repeated while they are still being processed.
    {
      variant: 'orchestration',
      parameters: { retryDelay: 10 },
      interventions: ['ask client order at 0s'],
      untilMs: 500,
    },
    // The orchestrator, and then the bus, restart with a stuck saga on their disk.
    {
      variant: 'orchestration',
      parameters: { requestRate: 0 },
      interventions: [
        'do stock refuseNext at 0s',
        'ask client order at 0s',
        'fail 100% at order from 150ms',
        'crash orchestrator at 2.5s',
        'restart orchestrator at 3s',
      ],
      untilMs: 3500,
    },
    {
      variant: 'choreography',
      parameters: { requestRate: 0 },
      interventions: [
        'do price refuseNext at 0s',
        'ask client product at 0s',
        'fail 100% at product from 150ms',
        'crash bus at 2.5s',
        'restart bus at 3s',
      ],
      untilMs: 3500,
    },
    {
      reaches: { orchestratorInstance: ['executing: on refused [firstStep] -> compensated'] },
      variant: 'orchestration',
      parameters: { requestRate: 0 },
      interventions: ['do order refuseNext at 0s', 'ask client order at 0s'],
      untilMs: 500,
    },
    // Replies are so slow that a compensation succeeds while its earlier errors are still on their way.
    ...[
      { failing: 'order', refusing: 'stock', reaches: 'stuck: on compensated [firstStep] -> compensated' },
      { failing: 'stock', refusing: 'payment', reaches: 'stuck: on compensated -> compensating' },
    ].map(({ failing, refusing, reaches }) => ({
      reaches: { orchestratorInstance: [reaches] },
      variant: 'orchestration',
      parameters: { requestRate: 0 },
      interventions: [
        `do ${refusing} refuseNext at 0s`,
        'ask client order at 0s',
        `fail 100% at ${failing} from 230ms to 4s`,
        `delay +5s on ${failing}->orchestrator from 230ms`,
      ],
      untilMs: 11_000,
    })),
  ],
}
