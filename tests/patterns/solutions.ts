// One known solution of each challenge. They stand among the tests so that the built page does not give them away.
import type { Challenge } from '../../src/patterns/challenge.ts'
import type { Pattern } from '../../src/patterns/definePattern.ts'
import { challengeRun } from '../../src/patterns/preparedRuns.ts'
import type { Run } from '../../src/sim/run.ts'

/** The challenge's starting run with these lines added: by default, those of its known solution. */
export function solutionRun(
  pattern: Pattern,
  challenge: Challenge,
  lines: readonly string[] = solutions[pattern.card.id]?.[challenge.id] ?? [],
): Run {
  const interventions = [...(challenge.setup.interventions ?? []), ...lines]
  return challengeRun(pattern, { ...challenge, setup: { ...challenge.setup, interventions } })
}

/** The lines to add, by pattern and challenge. */
export const solutions: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'monolith-to-microservices': {
    'single-point': ['crash users at 500ms'],
    'cold-cache': ['delay +1500ms on shop->cache from 0s'],
    'half-written': ['cut gateway--users from 0s to 4s'],
  },
  'circuit-breaker': {
    'open-though-well': ['delay +1200ms on service->breaker from 500ms'],
    'under-the-radar': ['fail 45% at service from 0s'],
    'unlucky-probes': ['slow service +2s at 2500ms', 'slow service +2s at 5500ms'],
  },
  'consistency-models': {
    'effect-before-cause': ['cut dan->ann from 0s'],
    overdraw: ['delay +1s on ben->ann from 1500ms'],
    'fork-by-delay': [
      'delay +3s on ann->cleo from 0s',
      'delay +3s on ann->dan from 0s',
      'delay +3s on cleo->ben from 0s',
    ],
  },
  'partitioned-log': {
    'two-owners': ['cut c1--controller from 1s'],
    'lose-a-record': ['partition p1,p2,b1 | b2,b3,controller at 1s'],
    'lose-with-acks-all': ['crash b3 at 1s', 'crash b1 at 5s', 'crash b2 at 5s', 'restart b3 at 6s'],
  },
  'leader-election': {
    'two-leaders': ['partition n1,n2 | n3,n4,n5 at 1s'],
    'tenth-term': ['cut n5--* from 0s to 3s'],
    'twice-in-one-term': ['cut n1--* from 1s', 'crash n2 at 1200ms', 'restart n2 at 1400ms', 'cut n1--n3 from 0s'],
  },
}
