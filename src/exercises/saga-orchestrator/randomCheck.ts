// A few overlapping sagas, with any retry settings, while services fail, messages go astray and nodes crash.

import type { SagaSettings } from '../../patterns/saga/parameters.ts'
import { ORCHESTRATOR } from '../../patterns/saga/protocol/messages.ts'
import { servicesOf } from '../../patterns/saga/protocol/steps.ts'
import type { SagaTrace } from '../../patterns/saga/protocol/trace.ts'
import { pick, type Random } from '../../sim/random.ts'
import { randomTimes } from '../common/randomTimes.ts'
import { sendingTests } from '../common/sentBy.ts'
import type { AimedFault, RandomCheck } from '../exercise.ts'

const FAULTS_UNTIL_MS = 1500

/** Crashes the orchestrator just after one of its messages. */
function drawCrash(random: Random): AimedFault<SagaTrace> {
  const type = pick(random, ['execute', 'compensate', 'result'] as const)
  const isTarget = sendingTests<SagaTrace>().sentBy(ORCHESTRATOR, type)
  const count = random.int(1, 3)
  const outageMs = random.int(10, 300)
  return {
    linesFor: (event, { trace, after }) =>
      isTarget(event) && trace.filter(isTarget).length === count
        ? [`crash ${ORCHESTRATOR} at ${after(0.5)}`, `restart ${ORCHESTRATOR} at ${after(outageMs)}`]
        : undefined,
  }
}

export const randomCheck: RandomCheck<SagaSettings> = {
  runs: 16,
  draw(random) {
    const example = pick(random, ['order', 'product'] as const)
    const services = servicesOf({ example })
    const window = { fromMs: 0, toMs: FAULTS_UNTIL_MS }
    return {
      parameters: {
        example,
        retryDelay: 10 * random.int(12, 45),
        attempts: random.int(1, 4),
        serviceTime: random.int(10, 200),
        errorRate: pick(random, [0, 0, 25]),
      },
      untilMs: 3500,
      interventions: [
        `do ${pick(random, services)} refuseNext at ${random.int(1, 500)}ms`,
        ...randomTimes(random, 3, 50, 1000).map((atMs) => `ask client ${example} at ${atMs}ms`),
      ],
      randomFaults: [
        { kinds: ['drop', 'duplicate', 'reorder', 'delay'], count: random.int(1, 4), ...window },
        { kinds: ['fail', 'crash'], count: random.int(0, 2), ...window, nodes: services },
        { kinds: ['skew'], count: random.int(0, 1), ...window, nodes: [ORCHESTRATOR] },
      ],
      aimedFaults: random.chance(60) ? [drawCrash(random)] : [],
    }
  },
}
