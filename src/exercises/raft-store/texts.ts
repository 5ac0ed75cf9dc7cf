import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'You are building a key-value store on your Raft log, as in section 8 of the Raft paper. Start from your answer to “Raft log replication”: pasted here unchanged, it already commits the commands, but its reads return nothing.',
    fr: 'Vous construisez une base clé-valeur sur votre journal Raft, comme dans la section 8 de l’article sur Raft. Partez de votre réponse à « Réplication du journal dans Raft » : collée ici telle quelle, elle valide déjà les commandes, mais ses lectures ne renvoient rien.',
  },
  {
    en: "A command is `{ client, id, does, key, value }`, where `does` is `'put'`, `'get'` or `'delete'`. To its clients, the cluster must look like a single server, even if servers crash and messages are lost, delayed, reordered or duplicated. Keep the values in `node.data` to see them in the picture.",
    fr: "Une commande a la forme `{ client, id, does, key, value }`, où `does` vaut `'put'`, `'get'` ou `'delete'`. Pour ses clients, le cluster doit se comporter comme un serveur unique, même si des serveurs plantent et que des messages sont perdus, retardés, réordonnés ou dupliqués. Gardez les valeurs dans `node.data` pour les voir dans l’illustration.",
  },
  {
    en: 'A client that gets no response sends the same command again. To recognize it, keep a session for each client: a record of its commands that have been applied. As a simplification, clients do not register, sessions never expire, and there are no snapshots.',
    fr: 'Faute de réponse, un client renvoie la même commande. Pour la reconnaître, tenez une session par client, qui recense ses commandes déjà appliquées. Pour simplifier, les clients ne s’enregistrent pas, les sessions n’expirent jamais, et il n’y a pas de snapshot.',
  },
  {
    en: 'A read may go through the log like a write, which is simplest, or use ReadIndex (see the last hint). A lease is not safe here, because `startElection` can replace a leader at any time.',
    fr: 'Une lecture peut passer par le journal comme une écriture, ce qui est le plus simple, ou utiliser ReadIndex (voir le dernier indice). Un bail (lease) n’est pas sûr ici, car `startElection` peut remplacer le leader à tout moment.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'Write one function that applies a command and returns its result. Call it on every server, for each newly committed entry that is not a no-op. Only the leader needs to send the result.',
    fr: 'Écrivez une fonction qui applique une commande et renvoie son résultat. Appelez-la sur chaque serveur, pour chaque entrée nouvellement validée qui n’est pas une no-op. Seul le leader a besoin d’envoyer le résultat.',
  },
  {
    en: 'There is nothing new to save. After a restart, `node.commitIndex` rises again from 0, which rebuilds the data and the sessions.',
    fr: 'Il n’y a rien de plus à enregistrer. Après un redémarrage, `node.commitIndex` repart de 0, ce qui reconstruit les données et les sessions.',
  },
  {
    en: 'The same command can be in the log twice. Look for duplicates when you apply an entry, so that every server skips the same ones.',
    fr: 'Une même commande peut figurer deux fois dans le journal. Repérez les doublons au moment d’appliquer une entrée : tous les serveurs sauteront ainsi les mêmes.',
  },
  {
    en: 'A client’s highest `id` is not enough, since request 7 can be committed before request 5. Record each result in `node.sessions[client][id]`, and send it again for a duplicate. Remember that a result can be `null`.',
    fr: 'Le plus grand `id` d’un client ne suffit pas, car la requête 7 peut être validée avant la 5. Notez chaque résultat dans `node.sessions[client][id]`, et renvoyez-le en cas de doublon. N’oubliez pas qu’un résultat peut valoir `null`.',
  },
  {
    en: 'ReadIndex is optional. A new leader appends a no-op, and holds reads until it is committed. Each read also waits until a majority has responded, in the same term, to an `AppendEntries` sent after the read arrived. Number these messages with a field of your own, which followers send back.',
    fr: 'ReadIndex est facultatif. Un nouveau leader ajoute une no-op, et retient les lectures jusqu’à sa validation. Chaque lecture attend aussi qu’une majorité ait répondu, dans le même mandat, à un `AppendEntries` envoyé après son arrivée. Numérotez ces messages avec votre propre champ, que les followers renvoient.',
  },
]

export const template = localizeTemplate`// ${{ en: 'Start from your answer to “Raft log replication”, and add what is below.', fr: 'Partez de votre réponse à « Réplication du journal dans Raft », et ajoutez-y ce qui suit.' }}

function apply(node, { client, id, does, key, value }) {
  // ${{ en: 'TODO: execute the command unless it is a duplicate, and return its result.', fr: 'À FAIRE : exécuter la commande si ce n’est pas un doublon, et renvoyer son résultat.' }}
}

// ${{ en: 'Call this wherever node.commitIndex rises.', fr: 'À appeler partout où node.commitIndex augmente.' }}
function applyCommitted(node) {
  // ${{ en: 'TODO: apply the entries after node.lastApplied, and respond with { id, value }.', fr: 'À FAIRE : appliquer les entrées qui suivent node.lastApplied, et répondre avec { id, value }.' }}
}

export default {
  memory: {
    state: 'follower', term: 0, votedFor: null, leader: null,
    raftLog: [], commitIndex: 0,
    data: {}, sessions: {}, lastApplied: 0,
  },

  // ${{ en: 'TODO: replace these with your own Raft.', fr: 'À FAIRE : remplacer ce qui suit par votre propre Raft.' }}
  start(node) {},

  on: {
    startElection(node) {},
    request(node, { from, id, attempt, command }) {},
    RequestVote(node, message) {},
    RequestVoteResponse(node, message) {},
    AppendEntries(node, message) {},
    AppendEntriesResponse(node, message) {},
  },
}
`
