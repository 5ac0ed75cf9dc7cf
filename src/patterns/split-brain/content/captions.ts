// Captions for new leaders, and for the stale writes that the storage rejects or accepts.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { historyFold, type WriteHistory, writeSettledBy } from '../claims/history.ts'
import type { SplitBrainTrace } from '../protocol/trace.ts'

/** Why a server becomes leader, by variant. */
const REASONS: Readonly<Record<string, LocalizedText>> = {
  generation: { en: 'has lost its leader', fr: 'a perdu son leader' },
  quorum: { en: 'has the support of a majority', fr: 'a le soutien d’une majorité' },
  lease: { en: 'has acquired the lock', fr: 'a obtenu le verrou' },
  manual: { en: 'has been promoted by an operator', fr: 'a été promu par un opérateur' },
}

export function captions(_: unknown, variant: string): Captions {
  return captionsFromFold(
    historyFold,
    (event, before, after) =>
      repairCaption(before, after) ?? takeoverCaption(before, after, variant) ?? staleWriteCaption(event, before),
  )
}

function repairCaption(before: WriteHistory, after: WriteHistory): Caption | null {
  return before.forgotten > 0 && after.forgotten === 0 ? { node: 'storage', says: COUNT_REPAIRED } : null
}

/** The initial leader needs no caption. */
function takeoverCaption(before: WriteHistory, after: WriteHistory, variant: string): Caption | null {
  const term = after.leaders.at(-1)
  if (!term || after.leaders.length <= Math.max(1, before.leaders.length)) return null
  return { node: term.node, says: newLeader(term.node, term.token, REASONS[variant]) }
}

function staleWriteCaption(event: TraceEvent<SplitBrainTrace>, before: WriteHistory): Caption | null {
  const write = writeSettledBy(event, before)
  if (!write || write.outcome === 'taken') return null
  const { node, token, sold, outcome } = write
  if (outcome === 'refused') return { node: 'storage', says: rejected(node, token, before.highest.token) }
  return { node: 'storage', once: `stale ${token}`, says: overwritten(node, sold) }
}

const COUNT_REPAIRED: LocalizedText = {
  en: 'A new leader takes over. The storage adds up the sales of all leaders, so the count is correct again.',
  fr: 'Un nouveau leader prend le relais. Le stockage additionne les ventes de tous les leaders, et le total redevient exact.',
}

const newLeader = (node: string, token: number, reason: LocalizedText | undefined): LocalizedText => ({
  en: `@${node} ${reason?.en}, and takes over with token ${token}.`,
  fr: `@${node} ${reason?.fr}, et prend le relais avec le jeton ${token}.`,
})

const rejected = (node: string, token: number, highest: number): LocalizedText => ({
  en: `The storage has seen token ${highest}, so it rejects token ${token} from @${node}.`,
  fr: `Le stockage a vu le jeton ${highest} : il rejette donc le jeton ${token} de @${node}.`,
})

const overwritten = (node: string, sold: number): LocalizedText => ({
  en: `@${node} has been replaced, but the storage accepts its write and sets the count to ${sold}.`,
  fr: `@${node} a été remplacé, mais le stockage accepte son écriture et fixe le total à ${sold}.`,
})
