// The account of two leaders at once, in the bully and ring algorithms.

import { deadlineAt } from '../../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../../pattern-parts/accounts/lostMessage.ts'
import { rank } from '../../../../pattern-parts/election/rank.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../../sim/violation.ts'
import type { ElectionSettings } from '../../parameters.ts'
import type { ElectionTrace } from '../../protocol/trace.ts'
import { clusterFold, leadersOf } from '../cluster.ts'

type ElectionViolation = Violation<ElectionSettings, ElectionTrace>

export function explainSplitBrain(violation: ElectionViolation): Account {
  const { event, trace } = violation
  const cluster = violation.fold(clusterFold)
  const leaders = leadersOf(cluster).sort((a, b) => rank(b) - rank(a))
  const [higher, lower] = [required(leaders[0]), required(leaders[1])]
  const takeovers = [higher, lower].map((node) => ({ node, event: required(trace[required(cluster[node]).since]) }))
  const since = Math.max(...takeovers.map((takeover) => takeover.event.t))
  const lost = violation
    .all('message.dropped')
    .findLast(({ from, to, t }) => from === higher && to === lower && t >= since)
  const says = {
    en: `@${lower} has still not stepped down in favour of @${higher}, which outranks it.`,
    fr: `@${lower} n’a toujours pas cédé sa place à @${higher}, dont le rang est supérieur.`,
  }
  const marks = [
    { node: lower, label: { en: 'second leader', fr: 'second leader' }, isWrong: true },
    { node: higher, label: 'leader' },
  ]
  return {
    what: {
      en: `@${higher} and @${lower} were both still acting as the leader when the time allowed for a handover ran out.`,
      fr: `@${higher} et @${lower} agissaient encore tous deux en leader à la fin du délai prévu pour une passation.`,
    },
    marks,
    steps: [
      ...takeovers.map((takeover) => takeoverStep(violation, takeover.node, takeover.event, takeover.node === lower)),
      ...(lost ? [lostMessageStep(lost)] : []),
      { event, says },
    ],
    diagram: {
      kind: 'lanes',
      bars: takeovers.map(({ node, event: { t } }) => ({
        node,
        from: t,
        to: null,
        label: 'leader',
        isWrong: node === lower,
      })),
      line: deadlineAt(event.t),
    },
    limit: {
      en: 'This algorithm cannot tell a slow or unreachable leader from a crashed one, and it needs no majority to elect another. Raft does need one.',
      fr: 'Cet algorithme ne distingue pas un leader lent ou injoignable d’un leader en panne, et il en élit un autre sans exiger de majorité, contrairement à Raft.',
    },
  }
}

function takeoverStep(
  { trace }: ElectionViolation,
  node: string,
  event: TraceEvent<ElectionTrace>,
  isOutranked: boolean,
): AccountStep {
  const cause = trace[event.cause ?? -1]
  if (isOutranked && cause?.type === 'timer.fired' && cause.timer === 'answerTimeout') {
    const says = {
      en: `No higher-ranked node has answered @${node} in time, so it declares itself the leader.`,
      fr: `Aucun nœud de rang supérieur n’a répondu à temps à @${node}, qui se proclame donc leader.`,
    }
    return { event, says }
  }
  if (
    isOutranked &&
    cause?.type === 'message.delivered' &&
    cause.message.type === 'ELECTION' &&
    'id' in cause.message
  ) {
    const says = {
      en: `@${node} becomes the leader, because its token has gone around the ring without reaching a higher rank.`,
      fr: `@${node} devient leader, car son jeton a fait le tour de l’anneau sans atteindre de rang supérieur.`,
    }
    return { event, says }
  }
  return { event, says: { en: `@${node} becomes the leader.`, fr: `@${node} devient leader.` } }
}
