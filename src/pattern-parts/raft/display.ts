// The titles and tones of a Raft node's states, fields and messages, and what its settings leave of its statechart.
import { decidedGuard, type Role } from '../../pattern-api/role.ts'
import { voterFields } from './trace.ts'

export const RAFT_DISPLAY = {
  actions: { startElection: { en: 'Start an election', fr: 'Lancer une élection' } },
  states: {
    follower: { title: { en: 'follower', fr: 'follower' }, tone: 'calm' },
    preCandidate: { title: { en: 'pre-candidate', fr: 'précandidat' }, tone: 'trying' },
    candidate: { title: { en: 'candidate', fr: 'candidat' }, tone: 'trying' },
    leader: { title: { en: 'leader', fr: 'leader' }, tone: 'leading' },
  },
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
