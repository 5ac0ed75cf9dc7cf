// Captions for a device that reconnects, deletions, conflicts, purged tombstones, resurrected items and fresh copies.

import type { Captions } from '../../../pattern-api/caption.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { captionsFromFold, combineCaptions } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { NNBSP } from '../../../text/punctuation.ts'
import { historyFold, type Milestone } from '../picture/history.ts'
import type { SyncTrace } from '../protocol/trace.ts'

function describe({ kind, node, key }: Milestone): LocalizedText {
  const en = `“${key}”`
  const fr = `«${NNBSP}${key}${NNBSP}»`
  switch (kind) {
    case 'deletion':
      return {
        en: `@${node} deletes ${en}. A tombstone takes the item’s place, and spreads at each sync.`,
        fr: `@${node} supprime ${fr}. Un tombstone remplace l’article, et se propage à chaque synchronisation.`,
      }
    case 'conflict':
      return {
        en: `Two writes to ${en} are concurrent, so the server keeps both until a user resolves the conflict.`,
        fr: `Deux écritures sur ${fr} sont concurrentes. Le serveur les conserve jusqu’à ce qu’un utilisateur résolve le conflit.`,
      }
    case 'overwritten':
      return {
        en: `The server keeps the write to ${en} with the later timestamp, and silently discards the other write.`,
        fr: `Pour ${fr}, le serveur garde l’écriture dont l’horodatage est le plus récent, et écarte l’autre sans prévenir.`,
      }
    case 'lateTombstone':
      return {
        en: `@${node} receives the tombstone for ${en} before it is purged, and deletes the item.`,
        fr: `@${node} reçoit le tombstone de ${fr} avant sa purge, et supprime l’article.`,
      }
    case 'purge':
      return {
        en: `The grace period is over, so the server purges the tombstone for ${en}.`,
        fr: `Le délai de grâce étant écoulé, le serveur purge le tombstone de ${fr}.`,
      }
    case 'resurrected':
      return {
        en: `The item ${en} was deleted, but an older version of it has just reappeared on @${node}.`,
        fr: `L’article ${fr} avait été supprimé, mais une ancienne version vient de réapparaître sur @${node}.`,
      }
    case 'missedDeletion':
      return {
        en: `@${node} has synced without applying the deletion of ${en}, so it still has the item.`,
        fr: `@${node} a terminé sa synchronisation sans appliquer la suppression de ${fr}, et garde donc cet article.`,
      }
    case 'freshCopy':
      return {
        en: `@${node} may have missed a purged tombstone, so it receives a fresh copy of the list.`,
        fr: `@${node} a pu manquer un tombstone déjà purgé, et recharge donc toute la liste.`,
      }
  }
}

const milestones = captionsFromFold(historyFold, (_, before, after) => {
  const milestone = after.milestones === before.milestones ? undefined : after.milestones.at(-1)
  return milestone && { node: milestone.node, says: describe(milestone) }
})

interface Connections {
  readonly states: Readonly<Record<string, string>>
  /** The offline devices whose writes have arrived at the server, which has not responded yet. */
  readonly returning: Readonly<Record<string, true>>
  /** The devices that the server has answered since it last came back, or null if it has never been away. */
  readonly answered: Readonly<Record<string, true>> | null
}

const connectionsFold: TraceFold<Connections, SyncTrace> = {
  start: { states: {}, returning: {}, answered: null },
  next(before, event) {
    const { states, returning, answered } = before
    if (event.type === 'node.state') return { ...before, states: withKey(states, event.node, event.state) }
    if (event.type === 'node.crashed' && event.node === 'server') return { ...before, returning: {} }
    if ((event.type === 'node.restarted' || event.type === 'node.resumed') && event.node === 'server')
      return { ...before, answered: {} }
    if (event.type === 'message.sent' && event.from === 'server')
      return {
        states,
        returning: withoutKey(returning, event.to),
        answered: answered && withKey(answered, event.to, true),
      }
    if (event.type !== 'message.delivered' || states[event.from] !== 'offline') return before
    const hasWrites = Object.values(event.message.entries).some((versions) =>
      versions.some(({ place }) => place === null),
    )
    return hasWrites ? { ...before, returning: withKey(returning, event.from, true) } : before
  },
}

/** The server responds to a device that was offline with writes of its own. A paused server only receives its request. */
function reconnections(variant: string): Captions {
  return captionsFromFold(connectionsFold, (event, { returning, answered }) => {
    if (event.type !== 'message.sent' || !returning[event.to]) return null
    const device = event.to
    const upload =
      variant === 'incremental'
        ? { en: 'only its own changes', fr: 'ses seules modifications' }
        : { en: 'its whole list', fr: 'toute sa liste' }
    const [en, fr] =
      answered && !answered[device]
        ? [`The server is back. @${device}`, `Le serveur est de retour. @${device}`]
        : [`@${device} is back. It`, `@${device} se reconnecte,`]
    const says = {
      en: `${en} sends ${upload.en}, and receives the changes that it has missed.`,
      fr: `${fr} envoie ${upload.fr}, et reçoit en retour ce qui lui manque.`,
    }
    return { node: 'server', series: `reconnects ${device}`, says }
  })
}

export const captions = (variant: string): Captions => combineCaptions(milestones, reconnections(variant))
