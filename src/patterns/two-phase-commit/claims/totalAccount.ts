// What went wrong when the balances no longer add up to their initial total.

import { required } from '../../../pattern-parts/accounts/events.ts'
import type { Milestone } from '../../../pattern-parts/accounts/timeline.ts'
import type { Account } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount, formatEuros } from '../../../text/numbers.ts'
import { accountsOf, isAccount, OPENING_BALANCE } from '../protocol/accounts.ts'
import {
  disagreementTimeline,
  diskLimitOf,
  isCommit,
  type Stance,
  stanceOf,
  type TwoPhaseViolation,
} from './accounts.ts'
import { disksFold, entriesOf } from './disks.ts'
import { netChange } from './safety.ts'

export function explainWrongTotal(violation: TwoPhaseViolation): Account {
  const net = netChange(violation.fold(disksFold))
  const { en, fr } = formatAmount(Math.abs(net))
  const money =
    net < 0
      ? { en: `${en} disappeared`, fr: `Il manque ${fr}` }
      : { en: `${en} appeared from nowhere`, fr: `Il y a ${fr} de trop` }
  const limit = diskLimitOf(violation)
  const [first, second] = findHalfTransfer(violation, net) ?? []
  if (!first || !second) return { ...explainWrongBalance(violation, net, money), limit }
  const [{ node, tx }, other] = isCommit(first) ? [first, second] : [second, first]
  const what = {
    en: `${money.en}, because @${node} committed transfer t${tx} and @${other.node} did not.`,
    fr: `${money.fr}, car @${node} a validé le virement t${tx} alors que @${other.node} ne l’a pas fait.`,
  }
  return { what, ...disagreementTimeline(violation, first, second), limit }
}

/** A commit and an abort of one transfer, oldest first, if the work that was aborted accounts for `net`. */
function findHalfTransfer(violation: TwoPhaseViolation, net: number): Stance[] | undefined {
  const disks = violation.fold(disksFold)
  for (const { to, message } of violation.all('message.sent').toReversed()) {
    if (message.type !== 'PREPARE' || message.work.reduce((sum, [, by]) => sum + by, net) !== 0) continue
    const own = disks.banks[to]?.now.records.get(message.tx)
    const commit = entriesOf(disks, message.tx).find(({ record }) => record === 'committed')
    if (own?.record === 'aborted' && commit)
      return [commit.id, own.id].sort((a, b) => a - b).map((id) => stanceOf(required(violation.trace[id])))
  }
  return undefined
}

function explainWrongBalance(violation: TwoPhaseViolation, net: number, money: LocalizedText): Account {
  const event = required(violation.evidence[0])
  const node = required('node' in event ? event.node : null)
  const initial = accountsOf(violation.settings.participants).length * OPENING_BALANCE
  const isWrite = event.type === 'disk.written'
  const cause = isWrite
    ? { en: `after a write by @${node}`, fr: `depuis une écriture de @${node}` }
    : { en: `when @${node} lost data from its disk`, fr: `depuis que @${node} a perdu des données sur son disque` }
  const [total, expected] = [formatAmount(initial + net), formatAmount(initial)]
  const says = {
    en: `The balances now add up to ${total.en} instead of ${expected.en}.`,
    fr: `La somme des soldes est désormais de ${total.fr}, au lieu de ${expected.fr}.`,
  }
  return {
    what: { en: `${money.en} ${cause.en}.`, fr: `${money.fr} ${cause.fr}.` },
    marks: [{ node, label: { en: 'wrong balance', fr: 'solde erroné' }, isWrong: true }],
    steps: [...findLastBalance(violation, node, event), { event, says }],
    diagram: {
      kind: 'quantity',
      title: { en: 'Total balance (€)', fr: 'Solde total (€)' },
      values: [
        [0, initial],
        [event.t, initial + net],
      ],
      limit: { value: initial, label: { en: 'initial total', fr: 'total de départ' } },
    },
  }
}

/** The bank's last write of a balance: any balance if `cited` is a write, and otherwise one that `cited` has undone. */
function findLastBalance({ all, fold }: TwoPhaseViolation, node: string, cited: Milestone['event']): Account['steps'] {
  const balances = fold(disksFold).banks[node]?.now.balances
  const writes = all('disk.written').filter((write) => write.node === node && isAccount(write.key))
  const latest = [...new Map(writes.map((write) => [write.key, write])).values()]
  const event =
    cited.type === 'disk.written' ? writes.at(-1) : latest.find(({ key, value }) => balances?.[key] !== value)
  if (!event) return []
  const lost =
    cited.type === 'disk.written'
      ? { en: '', fr: '' }
      : { en: ', which it will later lose', fr: ', qui sera ensuite perdu' }
  const says = {
    en: `@${node} writes a new balance for account ${event.key}, ${formatEuros(event.value, 'en')}${lost.en}.`,
    fr: `@${node} écrit un nouveau solde pour le compte ${event.key}, ${formatEuros(event.value, 'fr')}${lost.fr}.`,
  }
  return [{ event, says }]
}
