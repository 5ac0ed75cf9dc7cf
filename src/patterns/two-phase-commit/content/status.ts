// The status: a commit needs every vote, and a bank that has voted yes keeps its locks until it learns the decision.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss, strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeMissing, findObstacle, findOutAndCut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { timesOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { OPENING_BALANCE } from '../protocol/accounts.ts'
import { participantFields } from '../protocol/participant.ts'
import { accountsIn, heldLocks } from '../protocol/shownAccounts.ts'

const BANKS = { en: 'banks', fr: 'banques' }

export function statusRules(settings: TwoPhaseSettings): StatusRules {
  return {
    examines: [...STRAINS, 'fail', 'duplicate', 'skew'],
    status: (present) => findOutage(present, settings) ?? findDelay(present, settings) ?? committing(present),
  }
}

const banksOf = (present: Present) => membersOf(present, 'participant')

function hasLateVotes(present: Present, settings: TwoPhaseSettings): boolean {
  const vote = { from: 'coordinator', perSecond: 0, timeoutMs: settings.voteTimeout, settings }
  return banksOf(present).some((id) => timesOf(present, { ...vote, stops: [{ id }] }).meanMs > settings.voteTimeout)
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

function findOutage(present: Present, settings: TwoPhaseSettings): Status | undefined {
  const banks = banksOf(present)
  const doubt = describeDoubt(present, settings)
  const both = findOutAndCut(present, 'coordinator', ['client', ...banks])
  const obstacle = findObstacle(present, 'client', 'coordinator')
  const isCoordinating = present.isRunning('coordinator')
  const missing = banks.filter(
    (bank) => !(isCoordinating ? present.canTalk('coordinator', bank) : present.isRunning(bank)),
  )
  const out = missing.length > 0 ? describeMissing(present, missing, banks.length, BANKS) : undefined
  const areTooFew = banks.length - missing.length < 2
  if (obstacle && out && areTooFew) {
    const effect = { en: 'no transfer commits', fr: 'aucun virement n’est validé' }
    return explain({ level: 'stopped', cause: joinClauses([obstacle, out]), effect })
  }
  if (obstacle) {
    const effect = present.canSend('client', 'coordinator')
      ? { en: '@client learns no outcome', fr: '@client n’apprend aucun résultat' }
      : { en: 'no transfer starts', fr: 'aucun virement ne démarre' }
    return explain({ level: 'stopped', cause: both ?? obstacle, effect }, both ? undefined : doubt)
  }
  if (!out) return undefined
  if (areTooFew) {
    const effect = { en: 'transfers between banks abort', fr: 'les virements entre banques sont annulés' }
    const rule = {
      en: 'A commit needs the vote of every bank involved.',
      fr: 'Il faut le vote de chaque banque concernée.',
    }
    return explain({ level: 'stopped', cause: out, effect }, doubt ?? rule)
  }
  const strain = findStrain(present, ['client', 'coordinator', ...banks])
  const status = isHeavyLoss(strain) || hasLateVotes(present, settings) ? null : 'partly-down'
  const effect = { en: 'only the others can commit', fr: 'seules les autres peuvent valider' }
  if (doubt) return explain({ level: status, cause: out, effect }, doubt)
  const timeout = formatMs(settings.voteTimeout)
  return say(
    status,
    `${out.en}. A transfer that lacks a vote aborts after ${timeout.en}, but those between the other banks can commit.`,
    `${out.fr}. Un virement auquel il manque un vote est annulé après ${timeout.fr}, mais ceux entre les autres banques restent possibles.`,
  )
}

function findDelay(present: Present, settings: TwoPhaseSettings): Status | undefined {
  const banks = banksOf(present)
  const doubt = describeDoubt(present, settings)
  const strain = findStrain(present, ['client', 'coordinator', ...banks])
  const isLate = hasLateVotes(present, settings)
  if (isLate || strain?.lossPercent) {
    const { en, fr } = formatMs(settings.voteTimeout)
    const cause = strain?.clause ?? { en: 'the network is slow', fr: 'le réseau est lent' }
    const rule = {
      en: `A transfer aborts unless all its votes arrive within ${en}.`,
      fr: `Un virement est annulé si tous ses votes n’arrivent pas en ${fr}.`,
    }
    return explainWith({ level: isLate || isHeavyLoss(strain) ? null : 'degraded', cause }, doubt ?? rule)
  }
  const failing = banks.filter((bank) => present.faults.fail[bank])
  if (failing[0]) {
    const percent = present.faults.fail[failing[0]] ?? 0
    return say(
      banks.length - failing.length < 2 ? null : 'degraded',
      `@${failing[0]} votes no on ${percent}% of its transfers, and a single no aborts a transfer.`,
      `@${failing[0]} vote non sur ${frenchPercent(percent)} de ses virements, et un seul non suffit à annuler.`,
    )
  }
  if (doubt) return say('behind', doubt.en, doubt.fr)
  return strain && strainStatus(strain, strain.slowdown > 10)
}

function committing(present: Present): Status {
  const accounts = banksOf(present).flatMap((bank) => accountsIn(participantFields.of(present.nodes[bank])))
  const surplus = accounts.reduce((sum, { balance }) => sum + balance - OPENING_BALANCE, 0)
  // While a lock is held, half of a transfer may be applied.
  if (surplus !== 0 && accounts.every(({ holder }) => holder === null)) {
    const { en, fr } = formatAmount(Math.abs(surplus))
    return say(
      'working',
      `New transfers can commit, but the banks’ total is off by ${en}.`,
      `Les nouveaux virements peuvent aboutir, mais le total des banques est faux de ${fr}.`,
    )
  }
  return say(
    'working',
    '@coordinator reaches every bank, and commits a transfer once all its banks vote yes.',
    '@coordinator joint toutes les banques, et valide un virement dès que chaque banque concernée vote oui.',
  )
}
