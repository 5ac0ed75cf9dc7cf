// What went wrong when the ring was not repaired in time.

import { thinOut } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { ChordSettings } from '../parameters.ts'
import { bootstrapOf, successorAmong } from '../protocol/ring.ts'
import type { ChordTrace } from '../protocol/trace.ts'
import { convergenceFold, findBrokenNode } from './convergence.ts'
import { REPAIR_S } from './monitors.ts'
import { findArrival, findSilentSuccessor, RINGS_NEVER_MERGE, withFateOfCall } from './ringChanges.ts'
import { misdirectedNodes, type RingView, ringFold, ringsOf } from './ringView.ts'

type Run = Violation<ChordSettings, ChordTrace>

export function explainUnrepairedRing(violation: Run): Account {
  const convergence = violation.fold(convergenceFold)
  const { ring } = convergence
  const node = required(findBrokenNode(convergence, violation.settings))
  const successor = ring.successors[node]
  const next = required(successorAmong(ring.live, node))
  const problem = describeProblem(node, ring)
  const isSplit = ringsOf(ring).length > 1
  const isStranded = !successor && !ring.joining.includes(node)
  const changed = required(violation.evidence[0])
  const isMisdirected = successor && successor !== next
  return {
    what: {
      en: `After ${REPAIR_S} s with no new fault, join or departure, ${problem.en}.`,
      fr: `Après ${REPAIR_S} s sans nouvelle panne, arrivée ni départ, ${problem.fr}.`,
    },
    marks: [
      { node, label: problem.label, isWrong: true },
      ...(next === node ? [] : [{ node: next, label: { en: 'next live node', fr: 'nœud actif suivant' } }]),
    ],
    steps: [
      ...(isMisdirected ? findArrival(violation, next) : []),
      ...(isStranded || isMisdirected ? findSilentSuccessor(violation, node, changed) : []),
      withFateOfCall(violation, { event: changed, says: describePointer(violation, changed, node, ring) }),
      {
        event: violation.event,
        says: isSplit ? STILL_SPLIT : violation.settings.stabilize ? STILL_BROKEN : NEVER_CHECKED,
      },
    ],
    diagram: {
      kind: 'quantity',
      title: { en: 'Wrong or missing successors', fr: 'Successeurs erronés ou manquants' },
      values: thinOut(countMisdirected(violation)),
      limit: { value: 0, label: { en: 'repaired ring', fr: 'anneau réparé' } },
    },
    limit: isSplit ? RINGS_NEVER_MERGE : isStranded ? LIST_MUST_SURVIVE : undefined,
  }
}

function describeProblem(node: string, { joining, successors, live }: RingView) {
  const successor = successors[node]
  const next = successorAmong(live, node)
  const noSuccessor = { en: 'no successor', fr: 'sans successeur' }
  if (joining.includes(node))
    return {
      label: noSuccessor,
      en: `@${node} had still not managed to join the ring`,
      fr: `@${node} n’avait toujours pas réussi à rejoindre l’anneau`,
    }
  if (!successor)
    return {
      label: noSuccessor,
      en: `the ring was still broken at @${node}, which had no successor`,
      fr: `l’anneau était toujours rompu, car @${node} n’avait plus de successeur`,
    }
  if (successor === next)
    return {
      label: { en: 'not confirmed', fr: 'non confirmé' },
      en: `@${node} had still not confirmed that @${next} was its successor`,
      fr: `@${node} n’avait toujours pas confirmé que @${next} était son successeur`,
    }
  return {
    label: { en: `points to ${successor}`, fr: `pointe vers ${successor}` },
    en: `@${node} still pointed to @${successor}, although the next live node was @${next}`,
    fr: `@${node} pointait toujours vers @${successor}, alors que le nœud actif suivant était @${next}`,
  }
}

function describePointer(
  { trace }: Run,
  { t, cause = -1 }: TraceEvent<ChordTrace>,
  node: string,
  { joining, successors }: RingView,
): LocalizedText {
  const successor = successors[node]
  if (successor && t === 0)
    return {
      en: `@${node} starts with @${successor} as its successor.`,
      fr: `Au départ, @${node} a @${successor} pour successeur.`,
    }
  if (successor && trace[cause]?.type === 'timer.fired')
    return {
      en: `@${node} gets no reply from its successor in time, and moves on to @${successor}.`,
      fr: `@${node} ne reçoit pas à temps la réponse de son successeur, et passe à @${successor}.`,
    }
  if (successor)
    return {
      en: `@${node} adopts @${successor} as its successor.`,
      fr: `@${node} prend @${successor} pour successeur.`,
    }
  if (joining.includes(node))
    return {
      en: `@${node} starts to look for its successor, through @${bootstrapOf(node)}.`,
      fr: `@${node} commence à chercher son successeur, en passant par @${bootstrapOf(node)}.`,
    }
  return {
    en: `The last node in the successor list of @${node} times out, which leaves the list empty.`,
    fr: `Le dernier nœud de la liste de successeurs de @${node} ne répond pas à temps, et la liste se retrouve vide.`,
  }
}

function countMisdirected({ trace, event: end }: Run): [number, number][] {
  const counts: [number, number][] = [[0, 0]]
  let ring = ringFold.start
  for (const [id, event] of trace.entries()) {
    const { successors } = ring
    ring = ringFold.next(ring, event, id)
    if (ring.successors !== successors || event === end) counts.push([event.t, misdirectedNodes(ring).length])
  }
  return counts
}

const STILL_BROKEN = {
  en: 'The time limit passes, and the ring has not been repaired.',
  fr: 'Le délai est écoulé, et l’anneau n’a pas été réparé.',
}

const NEVER_CHECKED = {
  en: 'The time limit passes. Without stabilization, no node ever checks its successor.',
  fr: 'Le délai est écoulé. Sans stabilisation, aucun nœud ne vérifie jamais son successeur.',
}

const STILL_SPLIT = {
  en: 'The time limit passes, and the nodes still form separate rings.',
  fr: 'Le délai est écoulé, et les nœuds forment toujours des anneaux distincts.',
}

const LIST_MUST_SURVIVE = {
  en: 'Chord assumes that at least one node in every successor list keeps responding in time.',
  fr: 'Chord suppose qu’au moins un nœud de chaque liste de successeurs continue de répondre à temps.',
}
