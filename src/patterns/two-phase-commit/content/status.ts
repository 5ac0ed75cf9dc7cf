// The status: a commit needs every vote, and a bank that has voted yes keeps its locks until it learns the decision.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { explainDamagedDisk, withDamage } from '../../../pattern-parts/status/damageFold.ts'
import { describeMissing, findNoReply, findOutAndCut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathCut } from '../../../pattern-parts/status/offPath.ts'
import { combineFolds, sinceLatestAction } from '../../../pattern-parts/status/statusFolds.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findMostFailing } from '../../../pattern-parts/status/strongest.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import { disksFold } from '../claims/disks.ts'
import { netChange } from '../claims/safety.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { isAccount } from '../protocol/accounts.ts'
import { participantFields } from '../protocol/participant.ts'
import { heldLocks } from '../protocol/shownAccounts.ts'

const BANKS = { en: 'banks', fr: 'banques' }

const REASONS: Partial<Record<InterventionKind, LocalizedText>> = {
  duplicate: {
    en: 'each node recognizes a transfer that it has already handled',
    fr: 'chaque nœud reconnaît un virement qu’il a déjà traité',
  },
  skew: ONLY_TIMEOUTS,
  drift: ONLY_TIMEOUTS,
}
const EVERY_VOTE = { en: 'A commit waits for every vote.', fr: 'Un commit attend tous les votes.' }
const THROUGH_COORDINATOR = {
  en: 'votes and decisions go through @coordinator',
  fr: 'les votes et les décisions passent par @coordinator',
}
const COMMITTING = say(
  'working',
  '@coordinator reaches every bank, and commits a transfer once all its banks vote yes.',
  '@coordinator peut joindre toutes les banques, et valide un virement dès que chaque banque concernée vote oui.',
)

/** The timeout that ended the latest transfer to time out. */
const timeoutFold: TraceFold<'client' | 'vote' | null> = {
  start: null,
  next(latest, event) {
    if (event.type !== 'operation.completed') return latest
    if (event.outcome === 'unknown') return 'client'
    return event.value === 'timeout' ? 'vote' : latest
  },
}

const fold = withDamage(combineFolds({ disks: disksFold, expired: sinceLatestAction(timeoutFold) }))
const NOT_NEEDED = {
  en: 'no transfer needed the records that it held',
  fr: 'aucun virement ne dépendait des données perdues',
}

type Now = Present<typeof fold.start>

export function statusRules(settings: TwoPhaseSettings): StatusRules<typeof fold.start> {
  return {
    fold,
    examines: [...STRAINS, 'fail', 'diskLose', 'diskCorrupt'],
    absorbs(kind, node = '', present) {
      if (kind !== 'diskLose' && kind !== 'diskCorrupt') return REASONS[kind]
      return explainDamagedDisk(present.folded, node, findLoss(present) ? undefined : NOT_NEEDED)
    },
    findLoss,
    status: (present) => findBlockedCommit(present, settings) ?? withEnoughBanks(present, settings),
  }
}

const banksOf = (present: Present) => membersOf(present, 'participant')

function findLoss({ folded: { disks, damagedDisks, violated } }: Now): LocalizedText | undefined {
  const isSplit = violated.includes('atomic')
  const [bank] =
    Object.entries(damagedDisks).find(([, { keys, readAt }]) => readAt !== undefined && keys.some(isAccount)) ?? []
  const surplus = Math.abs(netChange(disks))
  if (!bank && !surplus && !isSplit) return undefined
  const { en, fr } = formatAmount(surplus)
  return joinClauses([
    bank
      ? { en: `@${bank} lost its transfers with its disk`, fr: `@${bank} a perdu son disque, et donc ses virements` }
      : isSplit && {
          en: 'a transfer has had two different outcomes',
          fr: 'un virement a connu deux issues différentes',
        },
    surplus > 0 && { en: `the banks’ total is off by ${en}`, fr: `le total des banques présente un écart de ${fr}` },
  ])
}

/** Says which banks hold a lock whose decision cannot arrive, or is overdue. */
function describeDoubt(present: Present, settings: TwoPhaseSettings): LocalizedText | undefined {
  const decidedBefore = present.t - (settings.voteTimeout + 2 * maxLatencyMs(settings)) * US_PER_MS
  const blocked = banksOf(present).filter((bank) => {
    const node = present.nodes[bank]
    const lockedAt: Readonly<Record<string, number | undefined>> = participantFields.changedAt(node)
    const isBlocked = (lock: string) => !present.canSend('coordinator', bank) || (lockedAt[lock] ?? 0) < decidedBefore
    return present.isRunning(bank) && heldLocks(participantFields.of(node)).some(isBlocked)
  })
  if (blocked.length === 0) return undefined
  if (blocked.length === 1)
    return {
      en: `@${blocked[0]} voted yes, and stays locked until it learns the decision.`,
      fr: `@${blocked[0]} a voté oui et garde ses verrous tant qu’elle ignore la décision.`,
    }
  return {
    en: `${blocked.length} banks voted yes, and stay locked until they learn the decision.`,
    fr: `${blocked.length} banques ont voté oui et gardent leurs verrous tant qu’elles ignorent la décision.`,
  }
}

/** Names one of these banks whose yes vote is on its disk, where it outlasts a crash. */
function describeBound({ folded: { disks } }: Now, banks: readonly string[]): LocalizedText | undefined {
  const bank = banks.find((id) => disks.banks[id]?.durable.prepared.size)
  if (!bank) return undefined
  return {
    en: `@${bank} voted yes, and is still bound by the decision.`,
    fr: `@${bank} a voté oui et devra appliquer la décision.`,
  }
}

/** While the coordinator is not running, only the banks that are not running either. */
function findMissingBanks(present: Present): string[] {
  const isCoordinating = present.isRunning('coordinator')
  return banksOf(present).filter(
    (bank) => !(isCoordinating ? present.canTalk('coordinator', bank) : present.isRunning(bank)),
  )
}

function findBlockedCommit(present: Now, settings: TwoPhaseSettings): Ruling | undefined {
  const banks = banksOf(present)
  const doubt = () => describeDoubt(present, settings)
  const both = findOutAndCut(present, 'coordinator', ['client', ...banks])
  const obstacle = findNoReply(present, 'client', 'coordinator')
  const missing = findMissingBanks(present)
  const out = missing.length > 0 ? describeMissing(present, missing, banks.length, BANKS) : undefined
  const areTooFew = banks.length - missing.length < 2
  if (obstacle && out && areTooFew) {
    const effect = { en: 'no new transfer commits', fr: 'aucun nouveau virement n’est validé' }
    return explain({ level: 'stopped', cause: joinClauses([obstacle, out]), effect })
  }
  if (obstacle) {
    const effect = present.canSend('client', 'coordinator')
      ? { en: '@client learns no outcome', fr: '@client n’apprend aucun résultat' }
      : { en: 'no transfer starts', fr: 'aucun virement ne démarre' }
    return explain({ level: 'stopped', cause: both ?? obstacle, effect }, both ? undefined : doubt())
  }
  if (!out || !areTooFew) return undefined
  const effect = { en: 'new interbank transfers abort', fr: 'les nouveaux virements entre banques sont annulés' }
  const rule = {
    en: 'A commit needs the vote of every bank involved.',
    fr: 'Il faut le vote de chaque banque concernée.',
  }
  return explain({ level: 'stopped', cause: out, effect }, doubt() ?? describeBound(present, missing) ?? rule)
}

function withEnoughBanks(present: Now, settings: TwoPhaseSettings): Ruling {
  const [banks, missing] = [banksOf(present), findMissingBanks(present)]
  const out = missing.length > 0 && describeMissing(present, missing, banks.length, BANKS)
  const doubt = describeDoubt(present, settings)
  const strain = findStrain(present, ['client', 'coordinator', ...banks])
  const timeout = formatMs(settings.voteTimeout)
  const failing = findMostFailing(
    present.faults,
    banks.filter((bank) => !missing.includes(bank)),
  )
  if (failing) {
    const percent = present.faults.fail[failing] ?? 0
    const vetoes = {
      en: `@${failing} votes no on ${percent}% of transfers`,
      fr: `@${failing} vote non sur ${frenchPercent(percent)} des virements`,
    }
    const rule = { en: 'A single no aborts a transfer.', fr: 'Un seul non suffit à annuler un virement.' }
    return counting(joinClauses([out || strain?.brief, vetoes]), rule)
  }
  if (strain) {
    const rules = {
      client: { en: 'A timeout leaves the outcome unknown.', fr: 'Après un timeout, l’issue reste inconnue.' },
      vote: {
        en: `Every vote must arrive within ${timeout.en}.`,
        fr: `Chaque vote doit arriver en moins de ${timeout.fr}.`,
      },
    }
    const { expired } = present.folded
    const waits = findStrain(present, ['coordinator', ...banks]) && EVERY_VOTE
    return counting(describeStrain(strain, out), expired ? rules[expired] : waits)
  }
  if (!out)
    return doubt
      ? say('behind', doubt.en, doubt.fr)
      : (findOffPathCut(present, { reason: THROUGH_COORDINATOR }) ?? COMMITTING)
  const [its, ses] = missing.length > 1 ? ['their', 'leurs'] : ['its', 'ses']
  const effect = { en: `${its} new transfers abort`, fr: `${ses} nouveaux virements sont annulés` }
  if (doubt) return explain({ level: 'partly-down', cause: out, effect }, doubt)
  return say(
    'partly-down',
    `${out.en}. A transfer that lacks a vote aborts after ${timeout.en}. Others can commit, unless an account is locked.`,
    `${out.fr}. Un virement auquel il manque un vote est annulé après ${timeout.fr}. Les autres peuvent aboutir, sauf si un compte est verrouillé.`,
  )
}
