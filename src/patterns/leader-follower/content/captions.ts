// Captions for the steps of a failover, for the semi-synchronous fallback, and for the truncation of a divergent log.

import type { Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { NodeState } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { logLength, logOf } from '../claims/disks.ts'
import { type History, historyFold } from '../picture/history.ts'
import { commonPrefixLength } from '../protocol/positions.ts'
import { LOG_KEY } from '../protocol/records.ts'

function describeLoss(count: number): LocalizedText {
  if (count === 0) return { en: 'It has every acknowledged write.', fr: 'Il possède toutes les écritures acquittées.' }
  return {
    en: `It is missing ${count} acknowledged ${pluralize('en', count, 'write', 'writes')}.`,
    fr: `Il lui manque ${count} ${pluralize('fr', count, 'écriture acquittée', 'écritures acquittées')}.`,
  }
}

function describeState({ node, state, previous }: NodeState, { lost }: History): LocalizedText | null {
  if (state === 'choosing')
    return {
      en: 'The monitor cannot find a working leader, so it starts a failover.',
      fr: 'Le superviseur ne trouve plus de leader opérationnel : il lance un failover.',
    }
  if (state === 'alone')
    return {
      en: `The followers have not answered in time, so @${node} falls back to asynchronous replication.`,
      fr: `Les followers n’ayant pas répondu à temps, @${node} repasse en réplication asynchrone.`,
    }
  if (state !== 'leader' || previous === null) return null
  if (previous === 'alone')
    return {
      en: `A follower has caught up, so @${node} resumes semi-synchronous replication.`,
      fr: `Un follower ayant rattrapé son retard, @${node} revient à la réplication semi-synchrone.`,
    }
  const loss = describeLoss(lost.size)
  return { en: `@${node} is promoted to leader. ${loss.en}`, fr: `@${node} est promu leader. ${loss.fr}` }
}

/** Null if the leader's whole log has been copied, or if it is not the leader that has crashed. */
function describeCrash(node: string, { disks, servers, leader }: History): LocalizedText | null {
  const followers = Object.keys(servers).filter((id) => id !== node)
  const copied = Math.max(0, ...followers.map((id) => commonPrefixLength(logOf(disks, node), logOf(disks, id))))
  const count = logLength(disks, node) - copied
  if (node !== leader || count <= 0) return null
  const en = pluralize('en', count, 'its last entry', `its last ${count} entries`)
  const fr = pluralize('fr', count, 'sa dernière entrée', `ses ${count} dernières entrées`)
  return {
    en: `@${node} crashes before any follower has received ${en}.`,
    fr: `@${node} plante avant qu’un follower ait reçu ${fr}.`,
  }
}

function describeTruncation(node: string, before: History, after: History): LocalizedText | null {
  const count = logLength(before.disks, node) - commonPrefixLength(logOf(before.disks, node), logOf(after.disks, node))
  if (count <= 0) return null
  const en = pluralize('en', count, 'an entry', `${count} entries`)
  const fr = pluralize('fr', count, 'une entrée', `${count} entrées`)
  return {
    en: `To follow @${after.leader}, @${node} deletes ${en} that the new leader does not have.`,
    fr: `Pour suivre @${after.leader}, @${node} supprime ${fr} que le nouveau leader n’a pas.`,
  }
}

export const captions = (): Captions =>
  captionsFromFold(historyFold, (event, before, after) => {
    if (event.type === 'node.state') {
      const says = describeState(event, after)
      return says && { node: event.node, says }
    }
    if (event.type === 'node.crashed') {
      const says = describeCrash(event.node, after)
      return says && { node: event.node, says }
    }
    if (event.type !== 'disk.written' || event.key !== LOG_KEY || event.node === after.leader) return null
    const says = describeTruncation(event.node, before, after)
    return says && { node: event.node, says }
  })
