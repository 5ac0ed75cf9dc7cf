// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { missedHeartbeat } from '../common/missedHeartbeat.ts'
import { historiesFold } from './monitors/electionTimer.ts'
import { memberOf, membersFold } from './monitors/members.ts'

const RAFT_MESSAGES = ['RequestVote', 'RequestVoteResponse', 'AppendEntries', 'AppendEntriesResponse']

const isGranted = ({ message }: Pick<Breach, 'message'>) => message.voteGranted === true

export const failures: Failures = {
  'sends-heartbeats': missedHeartbeat('AppendEntries'),
  'leads-by-majority': did(({ settings, node, message, before, received }) => {
    const term = message.term ?? memberOf(before(membersFold), node).term
    const events = received('RequestVoteResponse')
    const votes = events.filter((vote) => isGranted(vote) && vote.message.term === term)
    const count = 1 + new Set(votes.map(({ from }) => from)).size
    return {
      en: `with the votes of only ${count} of the ${settings.nodes} nodes in term ${term}, including its own`,
      fr: `avec les voix de seulement ${count} des ${settings.nodes} nœuds au mandat ${term}, la sienne comprise`,
      events,
    }
  }),
  'saves-vote-first': did(({ disk }) => ({
    shows: ['term', 'voteGranted'],
    en: `before that vote was on its disk, which had ${disk('currentTerm', 'votedFor')}`,
    fr: `avant que ce vote soit sur son disque, qui contenait ${disk('currentTerm', 'votedFor')}`,
  })),
  'votes-only-on-request': did(({ node, message, before }) => {
    const term = message.term ?? memberOf(before(membersFold), node).term
    return {
      shows: ['voteGranted'],
      en: `although it was not handling a request for its current term, ${term}`,
      fr: `alors qu’il ne traitait pas une demande pour son mandat actuel, ${term}`,
    }
  }),
  'uses-highest-term': did(({ message, sent, received }) => {
    const higher = required(
      [...sent(...RAFT_MESSAGES), ...received(...RAFT_MESSAGES)].find(
        (other) => Number(other.message.term) > Number(message.term),
      ),
    )
    return {
      shows: ['term'],
      en: `although it had already seen term ${higher.message.term}`,
      fr: `alors qu’il avait déjà vu le mandat ${higher.message.term}`,
      events: [higher],
    }
  }),
  'rejects-outdated-leader': did(({ node, before }) => {
    const { term } = memberOf(before(membersFold), node)
    return {
      shows: ['success'],
      en: `on an \`AppendEntries\` from a term before its own, ${term}`,
      fr: `à la réception d’un \`AppendEntries\` d’un mandat antérieur au sien, ${term}`,
    }
  }),
  'responds-to-requests': overdue({
    en: 'it had not responded, not even with a rejection',
    fr: 'il n’avait pas répondu, même par un refus',
  }),
  'elects-on-timeout': overdue(({ violation, settings, event, node }) => ({
    en: `it had started no new election, although it had had no reason to restart its timer of at most ${settings.electionTimeoutMax} ms`,
    fr: `il n’avait pas lancé de nouvelle élection, sans avoir eu de raison de relancer son temporisateur de ${settings.electionTimeoutMax} ms au plus`,
    events: [violation.all('message.delivered').findLast(({ to, t }) => to === node && t > event.t)],
  })),
  'waits-after-voting': did(({ settings, since, sent }) => {
    const vote = required(sent('RequestVoteResponse').findLast(isGranted))
    return {
      en: `only ${since(vote.t).en} after voting for @${vote.to}, although \`electionTimeoutMin\` is ${settings.electionTimeoutMin} ms`,
      fr: `${since(vote.t).fr} seulement après avoir voté pour @${vote.to}, alors que \`electionTimeoutMin\` vaut ${settings.electionTimeoutMin} ms`,
      events: [vote],
    }
  }),
  'elects-on-request': overdue({
    en: 'it had not sent `RequestVote` for a new term',
    fr: 'il n’avait pas envoyé `RequestVote` pour un nouveau mandat',
  }),
  'adopts-higher-term': overdue(({ fields }) => {
    const shown = fields('state', 'term', 'votedFor')
    return {
      shows: ['term'],
      en: `it had ${shown}, instead of starting that term as a follower with a fresh vote`,
      fr: `il avait ${shown}, au lieu d’entamer ce mandat en suiveur, avec un vote remis à zéro`,
    }
  }),
  'increments-term': did(({ node, before }) => {
    const term = memberOf(before(membersFold), node).highestTerm ?? 0
    return {
      shows: ['term'],
      en: `although it had seen no term above ${term}, and may only start term ${term + 1}, with \`RequestVote\``,
      fr: `alors qu’il n’avait vu aucun mandat au-delà de ${term}, et ne peut ouvrir que le mandat ${term + 1}, par \`RequestVote\``,
    }
  }),
  'waits-for-timeout': did(({ settings, node, before, since, sent, received }) => {
    const { hasWon, startedAt = 0, heardAt = 0 } = before(historiesFold).state[node] ?? {}
    if (hasWon) return { en: 'although it was the leader', fr: 'alors qu’il était leader' }
    const restartAt = Math.max(startedAt, heardAt)
    const wait = since(restartAt)
    return {
      en: `only ${wait.en} after it had to restart its election timer, although \`electionTimeoutMin\` is ${settings.electionTimeoutMin} ms`,
      fr: `${wait.fr} seulement après avoir dû relancer son temporisateur d’élection, alors que \`electionTimeoutMin\` vaut ${settings.electionTimeoutMin} ms`,
      events: [[...received('AppendEntries'), ...sent('RequestVote')].find(({ t }) => t === restartAt)],
    }
  }),
  'varies-timeout': did(({ settings, peer, sent }) => ({
    en: `after ten almost equal timeouts, although each must be drawn between ${settings.electionTimeoutMin} and ${settings.electionTimeoutMax} ms`,
    fr: `après dix timeouts presque égaux, alors que chacun doit être tiré entre ${settings.electionTimeoutMin} et ${settings.electionTimeoutMax} ms`,
    events: sent('RequestVote').filter(({ to }) => to === peer),
  })),
  'becomes-candidate': overdue(({ fields }) => {
    const shown = fields('state', 'term', 'votedFor')
    return {
      shows: ['term'],
      en: `it had ${shown}, and had not been a candidate in that term with its own vote`,
      fr: `il avait ${shown}, sans avoir été candidat à ce mandat avec sa propre voix`,
    }
  }),
  'requests-all-votes': overdue(({ unsent }) => {
    const missed = unsent('RequestVote')
    return {
      en: `it had not sent it to ${missed.en}`,
      fr: `il ne l’avait pas envoyé ${missed.fr}`,
    }
  }),
  'grants-free-vote': did(({ fields }) => ({
    shows: ['voteGranted'],
    en: `although that candidate was eligible, and it had ${fields('term', 'votedFor')}`,
    fr: `alors que ce candidat était éligible, et qu’il avait ${fields('term', 'votedFor')}`,
  })),
  'refuses-second-candidate': did(({ sent }) => {
    const vote = required(
      sent('RequestVote', 'RequestVoteResponse').findLast(
        (other) => other.message.type === 'RequestVote' || isGranted(other),
      ),
    )
    if (!isGranted(vote))
      return {
        shows: ['voteGranted'],
        en: 'although it had voted for itself in that term',
        fr: 'alors qu’il avait voté pour lui-même à ce mandat',
        events: [vote],
      }
    return {
      shows: ['voteGranted'],
      en: `although it had already voted for @${vote.to} in that term`,
      fr: `alors qu’il avait déjà voté pour @${vote.to} à ce mandat`,
      events: [vote],
    }
  }),
  'leads-on-majority': overdue(({ settings, fields }) => ({
    shows: ['voteGranted'],
    en: `it had ${fields('state')}, although that vote and its own completed a majority of the ${settings.nodes} nodes`,
    fr: `il avait ${fields('state')}, alors que cette voix et la sienne complétaient une majorité des ${settings.nodes} nœuds`,
  })),
  'follows-current-leader': overdue(({ peer, fields }) => ({
    en: `it had ${fields('state', 'leader')} instead of following @${peer}`,
    fr: `il avait ${fields('state', 'leader')} au lieu de suivre @${peer}`,
  })),
  'saves-term-first': did(({ fields, disk }) => ({
    en: `with ${fields('term', 'votedFor')} in memory but ${disk('currentTerm', 'votedFor')} on its disk`,
    fr: `avec ${fields('term', 'votedFor')} en mémoire, mais ${disk('currentTerm', 'votedFor')} sur son disque`,
  })),
  'reads-disk-back': ({ node, fields, disk }) => ({
    en: `@${node} started with ${fields('term', 'votedFor')}, although its disk had ${disk('currentTerm', 'votedFor')}.`,
    fr: `@${node} a démarré avec ${fields('term', 'votedFor')}, alors que son disque contenait ${disk('currentTerm', 'votedFor')}.`,
  }),
}
