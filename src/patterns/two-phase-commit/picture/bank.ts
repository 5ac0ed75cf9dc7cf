// A bank. A transfer arrives with its PREPARE and shuts the padlock of an account, or queues until that padlock opens.

import {
  boxAround,
  centred,
  column,
  type Form,
  inRoomOf,
  label,
  named,
  node,
  note,
  ORIGIN,
  type Part,
  padlock,
  queue,
  type Remark,
  row,
  SPACE,
  shownIf,
  textWidthOf,
  tokenSizeIn,
} from '../../../drawing/kit.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { formatEuros } from '../../../text/numbers.ts'
import { accountsAt, balanceOnDisk, OPENING_BALANCE, participantsOf } from '../protocol/accounts.ts'
import { namesInQueue, queueLength } from '../protocol/lockQueue.ts'
import { recordOf } from '../protocol/log.ts'
import { isDecision } from '../protocol/messages.ts'
import { inDoubt, lockHolder, participantFields } from '../protocol/participant.ts'
import { lockedSince, logOf, type Props, txOf } from './records.ts'
import { transferToken } from './tokens.ts'
import type { Transfer } from './transfers.ts'

const STATUSES = {
  prepared: { title: { en: 'in doubt', fr: 'incertaine' }, tone: undefined },
  blocked: { title: { en: 'blocked', fr: 'bloquée' }, tone: 'warning' },
  committed: { title: { en: 'committed', fr: 'a validé' }, tone: 'good' },
  aborted: { title: { en: 'aborted', fr: 'a annulé' }, tone: 'warning' },
} as const

const VOTED_YES = { en: 'voted yes', fr: 'a voté oui' }

export const formatWaiting = (count: number): LocalizedText => ({ en: `${count} waiting`, fr: `${count} en attente` })

/** The width of the body of a padlock that shares its bank with another, in px. */
const SMALL_PADLOCK = 11

export interface Account {
  readonly name: string
  readonly balance: number
  /** The transfer that holds its lock, and the change that this transfer is waiting to make. */
  readonly lock: { readonly tx: number; readonly by: number } | undefined
}

/** A bank's second account is left out until a transfer needs it. */
export function accountsShown({ snapshot, topology, settings }: Props, id: string): Account[] {
  const bank = snapshot.nodes[id]
  const log = logOf(bank)
  return accountsAt(id, participantsOf(topology.nodes)).flatMap((name, index) => {
    const holder = lockHolder(log, name)
    const lock = holder && { tx: holder.tx, by: holder.work?.find(([account]) => account === name)?.[1] ?? 0 }
    const isShown = index === 0 || settings.requestRate > 0 || lock || bank?.disk[name]
    return isShown ? { name, balance: balanceOnDisk(bank?.disk[name]?.value), lock } : []
  })
}

/** Returns how long the bank has been in doubt (µs) if the decision is overdue or cannot come, and otherwise 0. */
export function blockedFor({ snapshot: { nodes, flights }, settings, t }: Props, id: string): number {
  const bank = nodes[id]
  const waitedUs = t - ((bank && lockedSince(bank)) ?? t)
  const isComing = () => [...flights.values()].some(({ to, message }) => to === id && isDecision(message))
  const cannotCome = nodes.coordinator?.status === 'crashed' && !isComing()
  return cannotCome || waitedUs > settings.voteTimeout * US_PER_MS ? waitedUs : 0
}

/** Says that the bank is in doubt, or else how its part of the transfer has ended. */
export function statusOf(props: Props, id: string, transfer: Transfer | undefined): Remark | undefined {
  const log = logOf(props.snapshot.nodes[id])
  const record = inDoubt(log).length > 0 ? 'prepared' : transfer && recordOf(log, transfer.tx)?.record
  const status = record && STATUSES[blockedFor(props, id) > 0 ? 'blocked' : record]
  if (!status) return undefined
  const short = status.title[props.lang]
  if (transfer && record !== 'prepared') {
    const text = `${short} t${transfer.tx}`
    // A violation's mark may be about an earlier transfer, so even a narrow bank must then name this one.
    const isViolated = Object.values(props.snapshot.claims).some(({ verdict }) => verdict === 'violated')
    return { text, short: isViolated ? text : short, tone: status.tone }
  }
  return { text: status === STATUSES.blocked ? `${VOTED_YES[props.lang]}, ${short}` : short, short, tone: status.tone }
}

const widestBalance = (lang: Language) => formatEuros(OPENING_BALANCE, lang)

function largeAccount({ lang }: Props, id: string, { balance, lock }: Account): Part {
  const amount = label(formatEuros(balance, lang), { longest: widestBalance(lang) })
  const change =
    lock && note(`${lock.by > 0 ? '+' : ''}${formatEuros(lock.by, lang)}`, { longest: widestBalance(lang) })
  const shackled = padlock({
    holder: lock && transferToken(lock.tx, id),
    size: 'medium',
  })
  return row([shackled, column([amount, change], { gap: 'text' })])
}

/** On a phone, five banks have room only for their letters and for small padlocks. */
const isNarrow = ({ isTall, isCompact, settings }: Props & Form) => isTall && isCompact && settings.participants > 4

function smallAccount(props: Props & Form, id: string, { name, balance, lock }: Account): Part {
  const { lang } = props
  return row(
    [
      padlock({ holder: lock && transferToken(lock.tx, id), size: SMALL_PADLOCK }),
      !isNarrow(props) && note(name, { longest: 'a' }),
      note(formatEuros(balance, lang), { hue: 'ink', longest: widestBalance(lang), align: 'end' }),
    ],
    { gap: 'text' },
  )
}

function accounts(props: Props & Form, id: string): Part {
  const size = tokenSizeIn(props, 'medium')
  const shown = accountsShown(props, id)
  const draw = shown.length > 1 || isNarrow(props) ? smallAccount : largeAccount
  const balance = widestBalance(props.lang)
  const width = isNarrow(props)
    ? SMALL_PADLOCK + SPACE.text + textWidthOf(balance, 'note')
    : size + SPACE.box + textWidthOf(balance, 'label')
  const room: Part = () => ({ extent: boxAround(ORIGIN, { width, height: 1.5 * size + 2 }), draw() {} })
  const rows = shown.map((account) => centred(draw(props, id, account)))
  return inRoomOf(room, column(rows, { gap: 'text' }))
}

/** The transfers that wait for a lock. Only the first ones are named, and the others are 0. */
export function queuedAt({ snapshot }: Props, id: string): number[] {
  const bank = snapshot.nodes[id]
  const { waiting } = participantFields.of(bank)
  const names = namesInQueue(waiting)
  const log = logOf(bank)
  const queued = Array.from({ length: queueLength(waiting) }, (_, place) => txOf(names[place] ?? ''))
  // The bank still lists a transfer while it is forcing that transfer's record to the disk.
  return queued.filter((tx) => !recordOf(log, tx))
}

/** Without a workload, the queue only appears while a transfer waits in it. */
function lockQueue(props: Props, id: string): Part {
  const tokens = queuedAt(props, id).map((tx) => transferToken(tx, id))
  const isShown = tokens.length > 0 || props.settings.requestRate > 0
  const tube = queue({ tokens, capacity: 3, size: 'small', detail: formatWaiting(tokens.length)[props.lang] })
  return (context) => ({ ...named('queues', shownIf(isShown, tube))(context), isHidden: !isShown })
}

export function bank(props: Props & Form, id: string, transfer: Transfer | undefined): Part {
  const body = node(id, {
    name: isNarrow(props) ? props.nameOf(id).slice(-1) : undefined,
    note: statusOf(props, id, transfer),
    tone: blockedFor(props, id) > 0 ? 'warning' : 'neutral',
    labelsAt: 'below',
    whenLow: { isFlat: true, labelsAt: props.settings.cooperativeTermination ? 'below' : 'after' },
    holds: accounts(props, id),
    inlet: !props.hidden.includes('queues') && lockQueue(props, id),
  })
  return named(`bank-${id}`, body)
}
