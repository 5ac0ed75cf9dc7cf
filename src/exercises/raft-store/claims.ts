// The rules that the store adds to Raft's log. All of them judge what servers send to clients.
import { RESPONSIVE_NODES } from '../common/elections.ts'
import type { ExerciseClaim } from '../exercise.ts'
import { FAST_NETWORK } from '../raft-log/claims.ts'
import type { LogSettings } from '../raft-log/cluster.ts'
import { answersInTime, redirectsClients } from './monitors/deadlines.ts'
import { limitsResponses } from './monitors/repeats.ts'
import { avoids } from './monitors/responses.ts'

export const claims: readonly ExerciseClaim<LogSettings>[] = [
  {
    id: 'returns-values',
    kind: 'safety',
    title: { en: 'Reads return written values', fr: 'Les lectures renvoient les valeurs écrites' },
    sentence: {
      en: 'A read returns the value that the committed writes, applied in order, have given its key.',
      fr: 'Une lecture renvoie la valeur que les écritures validées, appliquées dans l’ordre, ont donnée à sa clé.',
    },
    failure: {
      en: 'The `response` to a `get` did not have its key’s latest value in `value`. Apply every committed command, in the order of the log. It is a duplicate only if both `client` and `id` match.',
      fr: 'La réponse à un `get` ne portait pas la dernière valeur de sa clé dans `value`. Appliquez chaque commande validée, dans l’ordre du journal. Ce n’est un doublon que si `client` et `id` sont tous deux identiques.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('wrongValue'),
  },
  {
    id: 'handles-missing-keys',
    kind: 'safety',
    title: { en: 'Missing keys', fr: 'Clés absentes' },
    sentence: {
      en: 'A read returns null exactly when its key has never been written, or has been deleted.',
      fr: 'Une lecture renvoie null si et seulement si sa clé n’a jamais été écrite, ou a été supprimée.',
    },
    failure: {
      en: 'A `get` returned a value for a missing or deleted key, or did not return a stored 0. Only a key without a value gives `null`.',
      fr: 'Un `get` a renvoyé une valeur pour une clé absente ou supprimée, ou n’a pas renvoyé un 0 enregistré. Seule une clé sans valeur donne `null`.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('missingKey'),
  },
  {
    id: 'waits-for-commit',
    kind: 'safety',
    title: { en: 'Only committed writes are visible', fr: 'Seules les écritures validées sont visibles' },
    sentence: {
      en: 'No client learns of a write before it is committed.',
      fr: 'Aucun client n’a connaissance d’une écriture avant sa validation.',
    },
    failure: {
      en: 'A server acknowledged a write, or returned its value to a reader, before it was committed. That write could still be lost.',
      fr: 'Un serveur a acquitté une écriture, ou renvoyé sa valeur à un lecteur, avant sa validation. Cette écriture pouvait encore être perdue.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('beforeCommit'),
  },
  {
    id: 'answers-right-request',
    kind: 'safety',
    title: { en: 'Responses match their requests', fr: 'Chaque réponse correspond à sa requête' },
    sentence: {
      en: 'A request whose entry is overwritten does not get the result of the entry that replaces it.',
      fr: 'Une requête dont l’entrée est écrasée ne reçoit pas le résultat de l’entrée qui la remplace.',
    },
    failure: {
      en: 'A server gave a false response to a request that it had accepted in an earlier term. Another leader may have put a different command at that index, so check `client` and `id`.',
      fr: 'Un serveur a donné une réponse fausse à une requête acceptée lors d’un mandat précédent. Un autre leader a pu placer une autre commande à cet index : vérifiez `client` et `id`.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('wrongRequest'),
  },
  {
    id: 'reads-are-fresh',
    kind: 'safety',
    title: { en: 'No stale reads', fr: 'Pas de lecture obsolète' },
    sentence: {
      en: 'A read reflects every write that was acknowledged before it began.',
      fr: 'Une lecture reflète toutes les écritures acquittées avant son début.',
    },
    failure: {
      en: 'A `get` missed an acknowledged write, because the server read its data before it had committed that write. A follower, a deposed leader and a newly elected leader can all be behind.',
      fr: 'Un `get` a manqué une écriture acquittée, car le serveur a lu ses données avant de l’avoir validée. Un follower, un leader destitué ou un leader tout juste élu peuvent être en retard.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('staleRead'),
  },
  {
    id: 'applies-once',
    kind: 'safety',
    title: { en: 'Writes take effect once', fr: 'Une écriture ne prend effet qu’une fois' },
    sentence: {
      en: 'A write that reaches its leader again after its commit has no further effect.',
      fr: 'Une écriture qui parvient de nouveau à son leader après sa validation n’a plus d’effet.',
    },
    failure: {
      en: 'A repeated write was applied again, or a later write was skipped: a `get` returned the older result. Remember every `id` that you have applied for each client, even if the command changed nothing.',
      fr: 'Une écriture répétée a été réappliquée, ou une écriture plus récente a été ignorée : un `get` a renvoyé l’ancien résultat. Mémorisez chaque `id` appliqué pour chaque client, même si la commande n’a rien changé.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('appliedTwice'),
  },
  {
    id: 'replicates-sessions',
    kind: 'safety',
    title: { en: 'Replicated sessions', fr: 'Sessions répliquées' },
    sentence: {
      en: 'A write takes effect once even if it is repeated before its commit, or if the leader changes.',
      fr: 'Une écriture ne prend effet qu’une fois, même si elle est répétée avant sa validation ou si le leader change.',
    },
    failure: {
      en: 'A `get` returned the outdated result of a write that was repeated before its commit, or around a change of leader. Every server must check and update the sessions when it applies an entry.',
      fr: 'Un `get` a renvoyé le résultat périmé d’une écriture répétée avant sa validation, ou à l’occasion d’un changement de leader. Chaque serveur doit consulter et mettre à jour les sessions quand il applique une entrée.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('sessionsOutsideLog'),
  },
  {
    id: 'rebuilds-state',
    kind: 'safety',
    title: { en: 'The data outlives its leader', fr: 'Les données survivent au leader' },
    sentence: {
      en: 'A new leader’s data includes the writes of earlier terms.',
      fr: 'Les données d’un nouveau leader comprennent les écritures des mandats précédents.',
    },
    failure: {
      en: 'A `get` missed a write from an earlier term, although the server had committed it. Apply the entries that you commit as a follower, and apply the log again after a restart.',
      fr: 'Un `get` a manqué une écriture d’un mandat précédent, que le serveur avait pourtant validée. Appliquez aussi les entrées validées en tant que follower, et rejouez le journal après un redémarrage.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('stateNotRebuilt'),
  },
  {
    id: 'repeats-result',
    kind: 'safety',
    title: { en: 'Retries get the right result', fr: 'Une requête répétée reçoit le bon résultat' },
    sentence: {
      en: 'A repeated read gets its first result, or a more recent one.',
      fr: 'Une lecture répétée reçoit son premier résultat, ou un résultat plus récent.',
    },
    failure: {
      en: 'A repeated `get` received the wrong `value`. Return the result that you recorded for that `id`, or read the key again.',
      fr: 'Un `get` répété a reçu une valeur fausse. Renvoyez le résultat mémorisé pour cet `id`, ou relisez la clé.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('wrongRepeat'),
  },
  {
    id: 'limits-responses',
    kind: 'safety',
    title: { en: 'No endless responses', fr: 'Pas de réponses sans fin' },
    sentence: {
      en: 'A server sends at most two responses per copy of a request.',
      fr: 'Un serveur envoie au plus deux réponses par copie d’une requête.',
    },
    failure: {
      en: 'A server kept responding to the same request. Apply each entry only once, and forget a pending read once it is answered.',
      fr: 'Un serveur a continué de répondre à la même requête. N’appliquez chaque entrée qu’une fois, et oubliez une lecture en attente dès qu’elle a reçu sa réponse.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => limitsResponses,
  },
  {
    id: 'applies-concurrent',
    kind: 'safety',
    title: { en: 'Concurrent requests take effect', fr: 'Les requêtes concurrentes prennent effet' },
    sentence: {
      en: 'A request takes effect even if a later one from the same client overtakes it.',
      fr: 'Une requête prend effet même si une requête plus récente du même client la double.',
    },
    failure: {
      en: 'A request was answered but not correctly applied, while its client had a later one under way. A lower `id` than the last one does not make a request a duplicate.',
      fr: 'Une requête a reçu une réponse sans être correctement appliquée, alors que son client en avait lancé une autre. Un `id` inférieur au précédent ne fait pas d’une requête un doublon.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => avoids('droppedRequest'),
  },
  {
    id: 'answers-requests',
    kind: 'liveness',
    title: { en: 'Clients get their response', fr: 'Les clients reçoivent leur réponse' },
    sentence: {
      en: 'Once the faults end, a leader responds to each request.',
      fr: 'Une fois les pannes terminées, un leader répond à chaque requête.',
    },
    failure: {
      en: 'A leader did not send `response` to a request in time. If it is waiting to commit an entry of its own term, it must append one, such as a no-op.',
      fr: 'Un leader n’a pas envoyé `response` dans le délai. S’il attend d’avoir validé une entrée de son propre mandat, il doit en ajouter une, par exemple une no-op.',
    },
    ...FAST_NETWORK,
    monitor: (settings) => answersInTime('ordinary', settings),
  },
  {
    id: 'answers-retries',
    kind: 'liveness',
    title: { en: 'Retries are answered', fr: 'Une requête répétée reçoit une réponse' },
    sentence: {
      en: 'Once the faults end, a leader responds to a repeated request that its client still awaits.',
      fr: 'Une fois les pannes terminées, un leader répond à une requête répétée dont le client attend encore le résultat.',
    },
    failure: {
      en: 'A leader did not respond in time to a repeated request. The first response may have been lost, and an entry from an earlier term is only committed with a newer one.',
      fr: 'Un leader n’a pas répondu dans le délai à une requête répétée. La première réponse a pu se perdre, et une entrée d’un mandat précédent n’est validée qu’avec une entrée plus récente.',
    },
    ...FAST_NETWORK,
    monitor: (settings) => answersInTime('repeated', settings),
  },
  {
    id: 'answers-concurrent',
    kind: 'liveness',
    title: { en: 'Concurrent requests are answered', fr: 'Les requêtes concurrentes reçoivent une réponse' },
    sentence: {
      en: 'Once the faults end, a leader responds to each of a client’s concurrent requests.',
      fr: 'Une fois les pannes terminées, un leader répond à chacune des requêtes concurrentes d’un client.',
    },
    failure: {
      en: 'A leader did not respond in time to a request whose client had also sent a later one. A client can be waiting for several responses.',
      fr: 'Un leader n’a pas répondu dans le délai à une requête dont le client en avait envoyé une plus récente. Un client peut attendre plusieurs réponses à la fois.',
    },
    ...FAST_NETWORK,
    monitor: (settings) => answersInTime('concurrent', settings),
  },
  {
    id: 'redirects-clients',
    kind: 'liveness',
    title: { en: 'Clients are redirected', fr: 'Les clients sont redirigés' },
    sentence: {
      en: 'A server that is not the leader replies immediately to each request.',
      fr: 'Un serveur qui n’est pas leader répond immédiatement à chaque requête.',
    },
    failure: {
      en: 'A server that was not the leader did not send `redirect`, with the request’s `id` and `attempt`, and `node.leader`.',
      fr: 'Un serveur qui n’était pas leader n’a pas envoyé `redirect`, avec les champs `id` et `attempt` de la requête, et `node.leader`.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => redirectsClients,
  },
]

/** For the pattern's claims. */
export const failures = {
  linearizable: {
    en: 'The clients saw results that a single server could not have given: no order of their operations explains every `get`.',
    fr: 'Les clients ont vu des résultats qu’un serveur unique n’aurait pas pu donner : aucun ordre de leurs opérations n’explique tous les `get`.',
  },
}
