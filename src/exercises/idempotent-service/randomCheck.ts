// A few deposits, some of them submitted twice, while the service crashes and messages are lost or duplicated.

import { pick, type Random } from '../../sim/random.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { randomTimes } from '../common/randomTimes.ts'
import type { AimedFault, RandomCheck } from '../exercise.ts'
import type { ServiceSettings } from './monitors.ts'

/** One key is a prefix of another, and two keys have the same amount. */
const DEPOSITS = ['key=k1 amount=20', 'key=k12 amount=20', 'key=k2 amount=7', 'key=k3 amount=150']

function drawRequest(random: Random, atMs: number): string {
  const operation = random.chance(15) ? `set email=${pick(random, ['b', 'c'])}@x.fr` : `add ${pick(random, DEPOSITS)}`
  return `ask client ${operation} at ${atMs}ms`
}

/** Crashes the service during one of its disk syncs, or just after it. */
function drawCrash(random: Random): AimedFault {
  const type = pick(random, ['disk.written', 'disk.synced'])
  const isTarget = (event: TraceEvent<TraceTypes>) => event.type === type
  const count = random.int(1, 4)
  const outageMs = random.int(20, 300)
  return {
    linesFor: (event, { trace, after }) =>
      isTarget(event) && trace.filter(isTarget).length === count
        ? [`crash service at ${after(0.5)}`, `restart service at ${after(outageMs)}`]
        : undefined,
  }
}

export const randomCheck: RandomCheck<ServiceSettings> = {
  runs: 40,
  draw(random) {
    const times = randomTimes(random, 8, 50, random.int(500, 2000))
    const toMs = Math.max(...times) + 500
    const hasCrashes = random.chance(50)
    return {
      parameters: {
        serviceTime: random.int(30, 600),
        callTimeout: random.int(250, 800),
        backoffBase: 10 * random.int(5, 30),
        // The built-in service would otherwise queue some requests.
        workers: 50,
      },
      untilMs: toMs + 2000,
      interventions: times.map((atMs) => drawRequest(random, atMs)),
      randomFaults: [
        { kinds: ['cut', 'drop', 'duplicate', 'reorder', 'skew'], count: random.int(0, 3), fromMs: 0, toMs },
        { kinds: ['crash'], count: hasCrashes ? random.int(0, 1) : 0, fromMs: 0, toMs, nodes: ['service'] },
      ],
      aimedFaults: hasCrashes ? [drawCrash(random)] : [],
    }
  },
}
