// Captions for the bully and ring algorithms: a node times out, wins or steps down.

import type { Caption } from '../../../pattern-api/caption.ts'
import {
  CAMPAIGN_SERIES,
  type Electors,
  electorOf,
  electorsFold,
  leaderCrashCaption,
  timeoutCaption,
} from '../../../pattern-parts/election/captions.ts'
import { rank } from '../../../pattern-parts/election/rank.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { NodeState } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { ElectionTrace } from '../protocol/trace.ts'

export const rankedCaptions = captionsFromFold(
  electorsFold<ElectionTrace>(['HEARTBEAT', 'COORDINATOR', 'ELECTED']),
  (event, before) => {
    if (event.type === 'node.crashed') return leaderCrashCaption(event.node, before)
    if (event.type !== 'node.state') return null
    const { node, state } = event
    if (state === 'leader') return { node, says: describeVictory(node, before) }
    return electorOf(before, node).state === 'leader' ? stepDownCaption(event, before) : campaignCaption(event, before)
  },
)

/** Only the first node to time out gets a caption, because its messages draw the others into the election. */
function campaignCaption({ t, node, state }: NodeState, before: Electors<ElectionTrace>): Caption | null {
  const { lastTimer, leaderSeenAt } = electorOf(before, node)
  const isFirst = Object.values(before).every((elector) => elector.state !== 'electing')
  if (state !== 'electing' || lastTimer !== 'electionTimeout' || !isFirst) return null
  return timeoutCaption(node, t - leaderSeenAt, { en: 'it starts an election.', fr: 'il lance une élection.' })
}

function stepDownCaption({ node, state }: NodeState, before: Electors<ElectionTrace>): Caption | null {
  const { lastTimer, lastSender } = electorOf(before, node)
  if (lastTimer) return null
  const says = {
    en: `@${node} learns that a higher-ranked node, @${lastSender}, is the leader, so it steps down.`,
    fr: `@${node} apprend que @${lastSender}, de rang supérieur, est leader, et lui cède la place.`,
  }
  return { node, says, ...(state === 'electing' && { series: CAMPAIGN_SERIES }) }
}

function describeVictory(node: string, before: Electors<ElectionTrace>): LocalizedText {
  const { state, lastTimer } = electorOf(before, node)
  // Only a higher-ranked leader counts as a rival, because a lower-ranked one is about to step down.
  const rival = Object.keys(before).find((id) => rank(id) > rank(node) && before[id]?.state === 'leader')
  if (rival)
    return {
      en: `@${node} assumes that @${rival} has crashed and becomes the leader. But @${rival} is still running, so there are now two leaders.`,
      fr: `@${node} croit @${rival} en panne et devient leader. Or @${rival} fonctionne toujours : il y a maintenant deux leaders.`,
    }
  // Bully: the node timed out waiting for a higher-ranked node to respond.
  if (lastTimer === 'answerTimeout')
    return {
      en: `No higher-ranked node has responded, so @${node} becomes the leader.`,
      fr: `Aucun nœud de rang supérieur n’a répondu : @${node} devient leader.`,
    }
  // Ring: the node's own election message has come back to it.
  if (state === 'electing')
    return {
      en: `@${node}’s election message has gone around the ring without finding a higher-ranked node, so @${node} becomes the leader.`,
      fr: `Le message d’élection de @${node} a fait le tour de l’anneau sans rencontrer de rang supérieur : @${node} devient leader.`,
    }
  return {
    en: `@${node} has the highest rank, so it announces that it is the leader.`,
    fr: `@${node} a le rang le plus élevé : il annonce qu’il est leader.`,
  }
}
