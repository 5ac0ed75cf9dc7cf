// The status: what the transactions are waiting for, and whether anything will end that wait.

import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { describeMissing, findNoReply, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { combineFolds } from '../../../pattern-parts/status/statusFolds.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { SYNC_MS } from '../../../sim/interventions/slowdown.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import { cycleThrough, waitsOnCycles } from '../claims/waits.ts'
import type { LockingSettings } from '../parameters.ts'
import { progressFold } from '../picture/progress.ts'
import { isSame, nameOf, printCycle } from '../protocol/attempt.ts'
import { clientFields } from '../protocol/client.ts'
import { siteFields } from '../protocol/site.ts'
import { type LockingTrace, RESEND_MS, SITES } from '../protocol/trace.ts'
import { lostUpdatesFold } from './lostUpdates.ts'
import { findStuckClients } from './stuckClients.ts'

const fold = combineFolds({ progress: progressFold, updates: lostUpdatesFold })

type Now = Present<typeof fold.start, LockingTrace>

const RESEND = formatMs(RESEND_MS)
const RULES: Readonly<Record<string, LocalizedText>> = {
  edgeChasing: {
    en: 'A probe finds each deadlock, and its youngest transaction is aborted.',
    fr: 'Une sonde détecte chaque interblocage, dont la transaction la plus jeune est annulée.',
  },
  timeout: {
    en: 'A transaction that waits too long is aborted, and starts again.',
    fr: 'Une transaction qui attend trop longtemps est annulée, puis relancée.',
  },
  waitDie: {
    en: 'A transaction waits only for a younger one, and otherwise starts again.',
    fr: 'Une transaction ne peut attendre qu’une plus jeune, sinon elle recommence.',
  },
  woundWait: {
    en: 'A transaction waits for an older one, but has a younger one aborted.',
    fr: 'Une transaction attend une plus ancienne, mais fait annuler une plus jeune.',
  },
}
const NO_RULE = { en: 'Nothing would break a deadlock.', fr: 'Rien ne romprait un interblocage.' }
const LOCKS_DECIDE = {
  en: 'locks order the transfers, whatever the clocks say',
  fr: 'ce sont les verrous qui ordonnent les virements, et non les horloges',
}

export function statusRules(settings: LockingSettings, variant: string): StatusRules<typeof fold.start, LockingTrace> {
  const rule = settings.handleDeadlocks ? variant : 'none'
  return {
    fold,
    examines: STRAINS,
    absorbs: absorbing({
      duplicate: {
        en: 'a site recognizes a request that it already has',
        fr: 'un site reconnaît une demande déjà reçue',
      },
      skew: LOCKS_DECIDE,
      drift: LOCKS_DECIDE,
    }),
    findLoss: ({ folded: { updates } }) =>
      updates.lost > 0
        ? {
            ...counted(
              updates.lost,
              ['# committed update was overwritten', '# committed updates were overwritten'],
              ['# mise à jour validée a été écrasée', '# mises à jour validées ont été écrasées'],
            ),
            count: updates.lost,
          }
        : undefined,
    markOf: ({ completed }) => (completed.value === 'busy' ? 'refused' : undefined),
    status: (present) =>
      findBlockage(present, rule) ?? findDelay(present, rule) ?? takingTurns(present, rule, settings),
  }
}

/** Prints a cycle of waits from which no victim has been chosen. */
function findDeadlock({ folded }: Now): string | undefined {
  const { graph, latest } = folded.progress
  const waits = graph.waits.filter(
    ({ waiter }) => latest[waiter.client]?.stage === 'running' && isSame(latest[waiter.client]?.attempt, waiter),
  )
  const [wait] = waitsOnCycles(waits)
  return wait && printCycle(cycleThrough(waits, wait).map(({ waiter }) => waiter))
}

function findBlockage(present: Now, rule: string): Status | undefined {
  const { isRunning, canSend, canTalk, folded } = present
  const clients = membersOf(present, 'client')
  const running = clients.filter(isRunning)
  const { stuck, canCommit } = findStuckClients({ ...present, folded: folded.progress }, running, rule)
  const level = canCommit ? 'partly-down' : 'stopped'
  const missing = SITES.filter((site) => !running.some((client) => canTalk(client, site)))
  const out = missing.length > 0 && describeMissing(present, missing, SITES.length, { en: 'sites', fr: 'sites' })
  const deadlock = rule === 'none' && findDeadlock(present)
  if (deadlock) {
    const en = `the transactions ${deadlock} are deadlocked`
    const cause = joinPhrases([out, { en, fr: `les transactions ${deadlock} sont interbloquées` }])
    return explainWith({ level, cause }, { en: 'Deadlock handling is off.', fr: 'Rien ne traite les interblocages.' })
  }
  const blocked = stuck.length > 0 ? describeStuck(stuck.length, clients.length) : undefined
  if (missing.length >= SITES.length - 1 && out) {
    const effect = { en: 'no transfer gets both its locks', fr: 'aucun virement n’obtient ses deux verrous' }
    return explain({ level: 'stopped', cause: out, effect }, blocked)
  }
  const waits = {
    en: 'transfers that need that site wait, and keep their locks',
    fr: 'les virements qui ont besoin de ce site attendent en gardant leurs verrous',
  }
  if (out) return explain({ level, cause: out, effect: waits }, blocked)
  for (const site of SITES) {
    const holder = folded.progress.graph.tables[site]?.holder
    const cause = holder && !canSend(holder.client, site) && findNoReply(present, holder.client, site)
    if (!holder || !cause) continue
    const name = nameOf(holder)
    const effect = { en: `${name} keeps its lock on @${site}`, fr: `${name} garde son verrou sur @${site}` }
    const why = { en: 'Only its client can release it.', fr: 'Seul son client peut le libérer.' }
    return explain({ level, cause, effect }, blocked ?? why)
  }
  const [cut] = running.flatMap((client) => SITES.flatMap((site) => findNoReply(present, client, site) ?? []))
  if (cut) return explain({ level, cause: cut, effect: waits }, blocked)
  const absent = clients.filter((client) => !isRunning(client))
  if (absent.length === 0) return undefined
  const cause = describeMissing(present, absent, clients.length, { en: 'clients', fr: 'clients' })
  return explainWith(
    { level, cause },
    {
      en: 'No other node can take over a client’s transfers.',
      fr: 'Aucun autre nœud ne peut reprendre les virements d’un client.',
    },
  )
}

function describeStuck(count: number, total: number): LocalizedText {
  if (count === total) return { en: 'Every client is blocked.', fr: 'Tous les clients sont bloqués.' }
  return counted(
    count,
    [`# of ${total} clients is blocked.`, `# of ${total} clients are blocked.`],
    [`# client sur ${total} est bloqué.`, `# clients sur ${total} sont bloqués.`],
  )
}

/** True if its request is neither on its way, nor waiting at the site, nor being granted. */
function hasLostRequest({ t, nodes, flights, folded }: Now, client: string): boolean {
  const { awaited } = clientFields.of(nodes[client])
  if (!awaited || folded.progress.graph.waits.some(({ waiter }) => waiter.client === client)) return false
  const changes = [clientFields.changedAt(nodes[client]), siteFields.changedAt(nodes[awaited])].flatMap(Object.values)
  if (t - Math.max(...changes) <= 2 * SYNC_MS * US_PER_MS) return false
  return ![...flights.values()].some(({ from, to }) => from === client || to === client)
}

function findDelay(present: Now, rule: string): Ruling | undefined {
  const clients = membersOf(present, 'client')
  const strain = findStrain(present, [...clients, ...SITES])
  const resend = {
    en: `Each loss costs up to ${RESEND.en}.`,
    fr: `Chaque perte coûte jusqu’à ${RESEND.fr}.`,
  }
  const longer = { en: 'Locks are held longer.', fr: 'Les verrous sont gardés plus longtemps.' }
  if (strain) return counting(strain.clause, strain.lossPercent > 0 ? resend : longer)
  const isProbing = () => [...present.flights.values()].some(({ message }) => message.type === 'probe')
  const deadlock = rule === 'edgeChasing' && !isProbing() && findDeadlock(present)
  if (deadlock)
    return say(
      'degraded',
      `The deadlock ${deadlock} lasts until its lost probe is resent, within ${RESEND.en}.`,
      `L’interblocage ${deadlock} dure jusqu’au renvoi de la sonde perdue, d’ici ${RESEND.fr}.`,
    )
  const unanswered = clients.find((client) => hasLostRequest(present, client))
  if (unanswered)
    return say(
      'degraded',
      `A lock request of @${unanswered} got no reply, and is resent within ${RESEND.en}.`,
      `@${unanswered} n’a pas eu de réponse à sa demande de verrou, et la renverra d’ici ${RESEND.fr}.`,
    )
  const queued = clients.reduce((sum, client) => sum + (clientFields.of(present.nodes[client]).queued ?? 0), 0)
  // A short queue forms without any fault.
  if (queued <= (present.wasWorking ? clients.length : 0)) return undefined
  const transfers = counted(queued, ['# transfer is', '# transfers are'], ['# virement est', '# virements sont'])
  return say(
    'degraded',
    `${transfers.en} queued, because each client runs only one at a time.`,
    `${transfers.fr} en file, car chaque client n’en exécute qu’un à la fois.`,
  )
}

function takingTurns(present: Now, rule: string, { holdLocks, requestRate }: LockingSettings): Status {
  const deadlock = findDeadlock(present)
  const then = RULES[rule] ?? NO_RULE
  if (deadlock) {
    const cause = { en: `${deadlock} is a deadlock`, fr: `${deadlock} est un interblocage` }
    return explainWith({ level: 'working', cause }, then)
  }
  if (!holdLocks)
    return say(
      'working',
      'Transfers release a lock before they commit, so one can overwrite the update of another.',
      'Les virements libèrent un verrou avant leur commit\u00a0: l’un peut écraser la mise à jour d’un autre.',
    )
  const cause = { en: 'Transfers take turns on each account', fr: 'Les virements se succèdent sur chaque compte' }
  const mayDeadlock = rule === 'none' && requestRate > 0
  return explainWith({ level: mayDeadlock ? null : 'working', cause }, then)
}
