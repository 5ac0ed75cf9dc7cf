// Leader after leader is cut off from the lock service while its requests are held up, so that they reach the storage
// during later terms. The storage may crash just after a reply.

import type { SplitBrainSettings } from '../../patterns/split-brain/parameters.ts'
import type { SplitBrainTrace } from '../../patterns/split-brain/protocol/trace.ts'
import { pick, type Random } from '../../sim/random.ts'
import type { AimedFault, RandomCheck } from '../exercise.ts'
import { sentBy } from './exchanges.ts'

const TERMS = 4

const isGrant = sentBy('lock', 'granted')

/** Aims at the next server that is granted a new token. */
function deposeLeader(random: Random, lease: number): AimedFault<SplitBrainTrace> {
  const cutMs = random.int(1, lease)
  const healMs = cutMs + random.int(lease, 2 * lease)
  // A delay that starts immediately holds up the leader's read, and a later one holds up its writes.
  const delayFromMs = random.chance(25) ? 1 : random.int(lease / 4, lease)
  const delayToMs = delayFromMs + random.int(lease / 4, lease)
  const delayMs = random.int(lease / 2, 4 * lease)
  return {
    linesFor(event, { trace, after }) {
      if (!isGrant(event)) return undefined
      const firstGrant = trace.find((other) => isGrant(other) && other.message.token === event.message.token)
      if (firstGrant !== event) return undefined
      return [
        `cut ${event.to}--lock from ${after(cutMs)} to ${after(healMs)}`,
        `delay +${delayMs}ms on ${event.to}->storage from ${after(delayFromMs)} to ${after(delayToMs)}`,
      ]
    },
  }
}

/** Aims at the next reply of one type. The crash comes before a disk sync that began with the reply could finish. */
function crashStorage(random: Random): AimedFault<SplitBrainTrace> {
  const isTarget = sentBy('storage', pick(random, ['told', 'written'] as const))
  const outageMs = random.int(5, 200)
  return {
    linesFor: (event, { after }) =>
      isTarget(event) ? [`crash storage at ${after(0.5)}`, `restart storage at ${after(outageMs)}`] : undefined,
  }
}

export const randomCheck: RandomCheck<SplitBrainSettings> = {
  runs: 24,
  draw(random) {
    const lease = 100 * random.int(3, 5)
    const untilMs = (2 * TERMS + 1) * lease
    const hasCrashes = random.chance(50)
    return {
      parameters: { nodes: random.int(2, 3), lease, requestRate: random.int(8, 16), latency: random.int(5, 15) },
      untilMs,
      interventions: [
        'reorder on *->storage from 0s',
        `duplicate ${random.int(1, 30)}% on *->storage from 0s`,
        `drop ${random.int(1, 20)}% on *--storage from 0s`,
      ],
      aimedFaults: Array.from({ length: TERMS }).flatMap(() => [
        deposeLeader(random, lease),
        ...(hasCrashes && random.chance(60) ? [crashStorage(random)] : []),
      ]),
    }
  },
}
