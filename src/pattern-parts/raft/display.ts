// The titles and tones of a Raft node's states, fields and messages, and the words and limits of its statechart.
import { type ArrowWords, decidedGuard, type Role } from '../../pattern-api/role.ts'
import type { Settings } from '../../sim/run.ts'
import { voterFields } from './trace.ts'

function raftArrows({ checkQuorum, heartbeatInterval }: Settings): ArrowWords {
  // Without heartbeats there is no election timer, so only an operator starts an election.
  const hasTimers = heartbeatInterval !== 0
  const start = hasTimers
    ? { en: 'hears no leader, calls an election', fr: 'sans nouvelles du leader, lance une élection' }
    : { en: 'is told to call an election', fr: 'lance une élection sur demande' }
  const retry = hasTimers
    ? { en: 'times out, tries again', fr: 'timeout, nouvelle tentative' }
    : { en: 'is told to try again', fr: 'réessaie sur demande' }
  return {
    'follower -> candidate': start,
    'follower -> preCandidate': hasTimers
      ? { en: 'hears no leader, asks for pre-votes', fr: 'sans nouvelles du leader, demande des pré-votes' }
      : { en: 'is told to ask for pre-votes', fr: 'sollicite des pré-votes sur demande' },
    'preCandidate -> preCandidate': retry,
    'preCandidate -> candidate': { en: 'a majority would vote for it', fr: 'une majorité voterait pour lui' },
    'preCandidate -> follower': {
      en: 'grants a vote, or sees current leader or newer term',
      fr: 'il vote, ou voit le leader actuel ou un mandat plus récent',
    },
    'candidate -> candidate': retry,
    'candidate -> preCandidate': retry,
    'candidate -> leader': { en: 'wins a majority of votes', fr: 'obtient la majorité des voix' },
    'candidate -> follower': {
      en: 'sees the current leader or a newer term',
      fr: 'voit le leader actuel ou un mandat plus récent',
    },
    'leader -> follower':
      checkQuorum !== false && hasTimers
        ? { en: 'sees a newer term, or loses its majority', fr: 'voit un mandat plus récent, ou perd sa majorité' }
        : { en: 'sees a newer term', fr: 'voit un mandat plus récent' },
  }
}

export const RAFT_DISPLAY = {
  actions: { startElection: { en: 'Start an election', fr: 'Lancer une élection' } },
  states: {
    follower: { title: { en: 'follower', fr: 'follower' }, tone: 'calm' },
    preCandidate: { title: { en: 'pre-candidate', fr: 'précandidat' }, tone: 'trying' },
    candidate: { title: { en: 'candidate', fr: 'candidat' }, tone: 'trying' },
    leader: { title: { en: 'leader', fr: 'leader' }, tone: 'leading' },
  },
  arrows: raftArrows,
  possible: ({ preVote, checkQuorum, heartbeatInterval }) => ({
    ...decidedGuard('preVote', preVote !== false),
    PreVote: preVote !== false,
    PreVoteResponse: preVote !== false,
    leaderHeard: checkQuorum !== false,
    // Without heartbeats, neither timer is started.
    quorumTimeout: checkQuorum !== false && heartbeatInterval !== 0,
    electionTimeout: heartbeatInterval !== 0,
  }),
  fields: {
    term: { en: 'Term', fr: 'Mandat' },
    votedFor: { en: 'Voted for', fr: 'A voté pour' },
    votes: { en: 'Votes received', fr: 'Voix reçues' },
    leader: { en: 'Known leader', fr: 'Leader connu' },
  },
  labels: [
    { field: voterFields.name('term'), title: { en: 'term', fr: 'mandat' } },
    { field: voterFields.name('votes'), title: { en: 'votes', fr: 'voix' }, states: ['candidate'] },
  ],
  messages: {
    RequestVote: {
      title: { en: 'A candidate requests a vote for its term.', fr: 'Un candidat sollicite un vote pour son mandat.' },
      tone: 'vote',
    },
    RequestVoteResponse: {
      title: { en: 'Grants or refuses the vote.', fr: 'Accorde ou refuse le vote.' },
      tone: 'answer',
    },
    PreVote: {
      title: {
        en: 'Asks whether a node would grant its vote, before the sender starts a new term.',
        fr: 'Demande à un nœud s’il accorderait son vote, avant d’ouvrir un nouveau mandat.',
      },
      tone: 'vote',
    },
    PreVoteResponse: {
      title: { en: 'Says whether the vote would be granted.', fr: 'Indique si le vote serait accordé.' },
      tone: 'answer',
    },
    AppendEntries: {
      title: {
        en: 'The leader sends new log entries. A message with no entries is a heartbeat.',
        fr: 'Le leader envoie de nouvelles entrées de journal. Un message sans entrée sert de heartbeat.',
      },
      tone: 'probe',
    },
    AppendEntriesResponse: {
      title: {
        en: 'Accepts or rejects the entries, and gives the node’s term and the next index that it expects.',
        fr: 'Accepte ou rejette les entrées, et indique le mandat du nœud et le prochain index attendu.',
      },
      tone: 'answer',
    },
    redirect: {
      name: { en: 'a redirect', fr: 'une redirection' },
      title: {
        en: 'The node is not the leader. It redirects the client to the leader if it knows one.',
        fr: 'Le nœud n’est pas leader. Il redirige le client vers le leader s’il le connaît.',
      },
      tone: 'news',
    },
  },
} satisfies Omit<Role, 'title' | 'machine' | 'show'>
