import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'You are writing single-decree Paxos, from Lamport’s “Paxos Made Simple”. The proposers and the acceptors all run your program, and each receives only the events of its role. The learner is provided.',
    fr: 'Vous écrivez Paxos à décision unique, d’après « Paxos Made Simple » de Lamport. Les proposants et les accepteurs exécutent tous votre programme, et chacun ne reçoit que les événements de son rôle. L’apprenant est fourni.',
  },
  {
    en: "On a request, a proposer runs a numbered ballot among the acceptors, which are in `node.others`. It collects promises in phase 1, and asks them to accept a value in phase 2. A value is chosen once a majority accepts it in one ballot. The proposer returns it with `node.complete(id, 'ok', value)`.",
    fr: "À chaque requête, un proposant lance un scrutin (ballot) numéroté auprès des accepteurs, listés dans `node.others`. Il recueille leurs promesses en phase 1, puis leur demande d’accepter une valeur en phase 2. Une valeur est choisie quand une majorité l’accepte dans un même scrutin. Le proposant la renvoie avec `node.complete(id, 'ok', value)`.",
  },
  {
    en: 'Nodes may crash, which ends their requests, and messages may be lost, delayed, reordered or duplicated. If a ballot stalls for `node.settings.timeout`, try a higher one: each proposer’s numbers must soon be able to overtake the others’. Rival proposers can interrupt each other forever, so wait first: a random delay of up to one timeout is enough. If your delay grows, cap it at about a second.',
    fr: 'Les nœuds peuvent planter, ce qui met fin à leurs requêtes, et les messages peuvent être perdus, retardés, réordonnés ou dupliqués. Si un scrutin n’avance plus pendant `node.settings.timeout`, lancez-en un plus élevé : les numéros de chaque proposant doivent pouvoir vite dépasser ceux des autres. Des proposants concurrents peuvent s’interrompre sans fin, donc attendez d’abord : un délai aléatoire d’un timeout au plus suffit. Si votre délai augmente, plafonnez-le à une seconde environ.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'Start with the acceptor. Both of its handlers reject a ballot below `node.promised`. Otherwise they raise the promise, save, and respond, in that order.',
    fr: 'Commencez par l’accepteur. Ses deux gestionnaires refusent un scrutin inférieur à `node.promised`. Sinon, ils mettent à jour la promesse, enregistrent, puis répondent, dans cet ordre.',
  },
  {
    en: 'Count a response only if it is for your current ballot and your current phase. Keep the senders in a `Set`, and empty it at the start of each phase.',
    fr: 'Ne comptez une réponse que si elle concerne le scrutin et la phase en cours. Gardez les expéditeurs dans un `Set`, à vider au début de chaque phase.',
  },
  {
    en: 'Changing `node.state` cancels the timers that earlier events started, so phase 2 needs its own timeout.',
    fr: 'Modifier `node.state` annule les temporisateurs lancés lors des événements précédents : la phase 2 a donc besoin de son propre timeout.',
  },
  {
    en: '`10 * round + node.settings.number` is a ballot number that no other proposer can use. Increase `round` for every attempt, and save it before you send `Prepare`.',
    fr: '`10 * round + node.settings.number` donne un numéro de scrutin qu’aucun autre proposant ne peut utiliser. Augmentez `round` à chaque tentative, et enregistrez-le avant d’envoyer `Prepare`.',
  },
]

export const template = localizeTemplate`function startBallot(node) {
  // ${{ en: 'TODO: pick a higher number, which no proposer has ever used.', fr: 'À FAIRE : prendre un numéro plus élevé, qu’aucun proposant n’a jamais utilisé.' }}
  node.ballot = 1
  node.state = 'preparing'
  node.send(node.others, 'Prepare', { ballot: node.ballot })
  node.after(node.settings.timeout, 'timeout')
}

function saveAcceptor(node) {
  const { promised, acceptedBallot, acceptedValue } = node
  node.save('state', { promised, acceptedBallot, acceptedValue })
}

export default {
  memory: {
    // ${{ en: "A proposer is 'idle', 'preparing', 'accepting' or 'backingOff'.", fr: "Un proposant est 'idle', 'preparing', 'accepting' ou 'backingOff'." }}
    state: 'idle',
    request: null,
    ballot: 0,
    // ${{ en: 'An acceptor needs only these three fields.', fr: 'Un accepteur n’a besoin que de ces trois champs.' }}
    promised: 0,
    acceptedBallot: 0,
    acceptedValue: null,
  },

  start(node) {
    // ${{ en: 'TODO: read your records back from node.disk, which is empty at first.', fr: 'À FAIRE : relire vos enregistrements dans node.disk, qui est vide au départ.' }}
  },

  on: {
    // ${{ en: 'The acceptor', fr: 'L’accepteur' }}

    Prepare(node, { from, ballot }) {
      // ${{ en: 'TODO: promise, unless the ballot is too low.', fr: 'À FAIRE : promettre, sauf si le numéro de scrutin est trop bas.' }}
    },

    Accept(node, { from, ballot, value }) {
      // ${{ en: 'TODO: accept, unless the ballot is too low.', fr: 'À FAIRE : accepter, sauf si le numéro de scrutin est trop bas.' }}
    },

    // ${{ en: 'The proposer', fr: 'Le proposant' }}

    invoke(node, { id, value }) {
      if (node.state !== 'idle') return node.complete(id, 'fail')
      node.request = { id, value }
      startBallot(node)
    },

    Promise(node, { from, ballot, acceptedBallot, acceptedValue }) {
      // ${{ en: 'TODO: with a majority, pick the value and send Accept.', fr: 'À FAIRE : une fois la majorité atteinte, déterminer la valeur et envoyer Accept.' }}
    },

    Accepted(node, { from, ballot, value }) {
      // ${{ en: 'TODO: with a majority, return the value and become idle.', fr: 'À FAIRE : une fois la majorité atteinte, renvoyer la valeur et revenir au repos.' }}
    },

    Nack(node, { ballot, promised }) {
      // ${{ en: 'Optional: abandon the ballot without waiting for the timeout.', fr: 'Facultatif : abandonner le scrutin sans attendre le timeout.' }}
    },

    timeout(node) {
      // ${{ en: 'TODO: abandon the ballot, and start the backoff timer.', fr: 'À FAIRE : abandonner le scrutin, et lancer le temporisateur backoff.' }}
    },

    backoff: startBallot,
  },
}
`
