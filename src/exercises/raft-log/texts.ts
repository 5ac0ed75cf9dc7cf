import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'You are adding the replicated log to your Raft election, as in figure 2 of the Raft paper. Start from your answer to “Raft leader election”: pasted here unchanged, it already elects a leader.',
    fr: 'Vous ajoutez le journal répliqué à votre élection Raft, comme dans la figure 2 de l’article sur Raft. Partez de votre réponse à « Élection du leader dans Raft » : collée ici telle quelle, elle élit déjà un leader.',
  },
  {
    en: 'The leader appends clients’ commands to its log, copies them to the followers, and commits them once a majority has them. A committed entry must never be lost, even if servers crash and messages are lost, delayed, reordered or duplicated. You do not execute the commands yet.',
    fr: 'Le leader ajoute les commandes des clients à son journal, les copie sur les followers, et les valide (commit) dès qu’une majorité les détient. Une entrée validée ne doit jamais être perdue, même si des serveurs plantent et que des messages sont perdus, retardés, réordonnés ou dupliqués. Vous n’exécutez pas encore les commandes.',
  },
  {
    en: 'Keep the log in `node.raftLog` (`node.log` prints), as a list of `{ term, command }`. Indexes start at 1, so entry `i` is `node.raftLog[i - 1]`. An entry whose `command` is `null` is a no-op. A new leader may append one, and the logs that some checks start with are made of them.',
    fr: 'Gardez le journal dans `node.raftLog` (`node.log` sert à afficher), sous forme d’une liste de `{ term, command }`. Les index commencent à 1 : l’entrée `i` est donc `node.raftLog[i - 1]`. Une entrée dont `command` vaut `null` est une no-op. Un nouveau leader peut en ajouter une, et les journaux de départ de certaines vérifications en sont constitués.',
  },
  {
    en: 'You may send one entry or many per message, immediately or with the next heartbeat. While the network works and a majority is running, a leader has 5 heartbeat intervals, plus 2 per entry in its log, to get an entry stored and committed on every running server and to respond to the client.',
    fr: 'Vous pouvez envoyer une ou plusieurs entrées par message, aussitôt ou au heartbeat suivant. Tant que le réseau fonctionne et qu’une majorité est en marche, un leader dispose de 5 intervalles de heartbeat, plus 2 par entrée de son journal, pour qu’une entrée soit enregistrée et validée sur chaque serveur en marche, et pour répondre au client.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'A leader keeps two numbers per follower, and resets them each time it is elected. `nextIndex` is the next entry to send, and starts just after its own log. `matchIndex` is the last entry that the follower has acknowledged, and starts at 0.',
    fr: 'Un leader tient deux nombres par follower, et les réinitialise à chacune de ses élections. `nextIndex` désigne la prochaine entrée à envoyer, et commence juste après son propre journal. `matchIndex` désigne la dernière entrée acquittée par le follower, et commence à 0.',
  },
  {
    en: 'Use one function for heartbeats and entries, with `prevLogIndex = nextIndex - 1`. Each heartbeat then resends whatever was lost. After a rejection, lower `nextIndex`, but never below 1.',
    fr: 'Utilisez la même fonction pour les heartbeats et les entrées, avec `prevLogIndex = nextIndex - 1`. Chaque heartbeat renvoie ainsi ce qui a été perdu. Après un rejet, diminuez `nextIndex`, sans descendre sous 1.',
  },
  {
    en: 'A response can arrive late, or twice. Let the follower say what it acknowledges, with `matchIndex: prevLogIndex + entries.length`, and ignore responses from earlier terms.',
    fr: 'Une réponse peut arriver en retard, ou deux fois. Faites préciser au follower ce qu’il acquitte, avec `matchIndex: prevLogIndex + entries.length`, et ignorez les réponses des mandats précédents.',
  },
  {
    en: 'Do not cut the log at `prevLogIndex` on every message: an old one would erase entries that you have already acknowledged. Compare the terms one by one, and cut only at the first difference.',
    fr: 'Ne tronquez pas le journal à `prevLogIndex` à chaque message : un ancien message effacerait des entrées déjà acquittées. Comparez les mandats un à un, et ne tronquez qu’à la première différence.',
  },
  {
    en: "After each success, look for the highest index that a majority has and whose entry is from `node.term`. For each newly committed entry that has a command, call `node.send(command.client, 'response', { id: command.id })`.",
    fr: "Après chaque succès, cherchez le plus grand index qu’une majorité détient et dont l’entrée date de `node.term`. Pour chaque entrée nouvellement validée qui porte une commande, appelez `node.send(command.client, 'response', { id: command.id })`.",
  },
]

export const template = localizeTemplate`// ${{ en: 'Start from your answer to “Raft leader election”, and add what is below.', fr: 'Partez de votre réponse à « Élection du leader dans Raft », et ajoutez-y ce qui suit.' }}

// ${{ en: 'Indexes start at 1. Returns undefined beyond the end of the log.', fr: 'Les index commencent à 1. Renvoie undefined au-delà de la fin du journal.' }}
function termAt(node, index) {
  return index === 0 ? 0 : node.raftLog[index - 1]?.term
}

export default {
  memory: {
    state: 'follower', term: 0, votedFor: null, leader: null, votes: [],
    raftLog: [], commitIndex: 0, nextIndex: {}, matchIndex: {},
  },

  start(node) {
    // ${{ en: 'TODO: also read node.raftLog back from node.disk.log.', fr: 'À FAIRE : relire aussi node.raftLog dans node.disk.log.' }}
  },

  on: {
    // ${{ en: 'TODO: your election, with lastLogIndex and lastLogTerm in RequestVote.', fr: 'À FAIRE : votre élection, avec lastLogIndex et lastLogTerm dans RequestVote.' }}
    startElection(node) {},
    electionTimeout(node) {},

    RequestVote(node, { from, term, lastLogIndex, lastLogTerm }) {
      // ${{ en: 'TODO: also refuse a candidate whose log is behind yours.', fr: 'À FAIRE : refuser aussi un candidat dont le journal est en retard.' }}
    },

    RequestVoteResponse(node, { from, term, voteGranted }) {
      // ${{ en: 'TODO: on winning, reset nextIndex and matchIndex.', fr: 'À FAIRE : en cas de victoire, réinitialiser nextIndex et matchIndex.' }}
    },

    request(node, { from, id, attempt, command }) {
      // ${{ en: 'TODO: append the command, or redirect the client.', fr: 'À FAIRE : ajouter la commande, ou rediriger le client.' }}
    },

    heartbeatDue(node) {
      // ${{ en: 'TODO: send each follower the entries from its nextIndex on.', fr: 'À FAIRE : envoyer à chaque follower les entrées à partir de son nextIndex.' }}
    },

    AppendEntries(node, { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
      // ${{ en: 'TODO: check the previous entry, store the new ones, commit and respond.', fr: 'À FAIRE : contrôler l’entrée précédente, enregistrer les nouvelles, valider et répondre.' }}
    },

    AppendEntriesResponse(node, { from, term, success }) {
      // ${{ en: 'TODO: back up, or count the copy, commit and respond to clients.', fr: 'À FAIRE : reculer, ou compter la copie, valider et répondre aux clients.' }}
    },
  },
}
`
