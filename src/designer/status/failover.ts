// Why a database has no working primary, and whether a failover will give it one. The rules are control/failover.ts's.

import { formatMs } from '../../pattern-api/say.ts'
import { describeOut, findNoReply } from '../../pattern-parts/status/obstacles.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { CONTROL_PLANE, nodesIn } from '../control/configuration.ts'
import { type FailingOver, needsAllPositions } from '../control/failover.ts'
import type { Now, Trouble } from './survey.ts'

/** What stops the writes, whoever sends them. */
export function findPrimaryTrouble(now: Now, database: FailingOver): Trouble | undefined {
  const [primary] = nodesIn(now.phases, database, 'primary')
  if (primary === undefined) {
    const [successor = ''] = nodesIn(now.phases, database, 'promoting')
    const { en, fr } = formatMs(database.failover.promoteMs)
    const cause = { en: `@${successor} is being promoted`, fr: `la promotion de @${successor} est en cours` }
    const rule = { en: `That takes ${en}.`, fr: `Elle dure ${fr}.` }
    return { harm: 'some', cause, rule, isUnsure: !now.canTalk(successor, CONTROL_PLANE) }
  }
  const obstacle = now.isRunning(primary) ? findNoReply(now, primary, CONTROL_PLANE) : describeOut(now, primary)
  if (!obstacle) return findSilentStandby(now, database, primary)
  const refusal = findRefusal(now, database, primary)
  if (!refusal) {
    const { en, fr } = formatMs(database.failover.detectMs)
    const rule = {
      en: `A failover starts after ${en} of silence.`,
      fr: `Le basculement commence après ${fr} de silence.`,
    }
    return { harm: 'some', cause: obstacle, rule }
  }
  const leaseEndMs = (now.folded.renewals[primary] ?? 0) + database.failover.detectMs
  const hasLease = now.isRunning(primary) && now.t / US_PER_MS < leaseEndMs
  return { harm: hasLease ? 'some' : 'all', cause: obstacle, rule: refusal, isUnsure: hasLease }
}

/** Why no standby replaces a primary that cannot renew its lease, if none does. */
export function findRefusal(
  now: Pick<Now, 'phases' | 'isRunning' | 'canSend'>,
  database: FailingOver,
  primary: string,
): LocalizedText | undefined {
  const isHeard = (node: string) => now.canSend(node, CONTROL_PLANE)
  if (!now.isRunning(primary) && !now.isRunning(CONTROL_PLANE))
    return {
      en: `Without @${CONTROL_PLANE}, there is no failover.`,
      fr: `Sans @${CONTROL_PLANE}, il n’y a pas de basculement.`,
    }
  if (isHeard(primary) || !now.isRunning(CONTROL_PLANE))
    return {
      en: `@${primary} cannot renew its lease as primary.`,
      fr: `@${primary} ne peut pas renouveler son bail de primaire.`,
    }
  const successor = nodesIn(now.phases, database, 'standby').find(isHeard)
  if (successor === undefined) {
    const stale = nodesIn(now.phases, database, 'lost').find(isHeard)
    return stale === undefined
      ? { en: 'No standby is left to promote.', fr: 'Il ne reste aucun réplica à promouvoir.' }
      : {
          en: `@${stale} fell behind, and is not promoted.`,
          fr: `@${stale} a pris du retard, ce qui exclut sa promotion.`,
        }
  }
  const silent = nodesIn(now.phases, database, 'standby', 'lost').find((node) => !isHeard(node))
  if (silent === undefined || !needsAllPositions(database)) return undefined
  return {
    en: `No failover: @${silent} may hold a write that @${successor} lacks.`,
    fr: `Pas de basculement\u00a0: @${silent} détient peut-être une écriture qui manque à @${successor}.`,
  }
}

/** Synchronous writes wait for a silent standby until it is given up. */
function findSilentStandby(now: Now, database: FailingOver, primary: string): Trouble | undefined {
  const standbys = nodesIn(now.phases, database, 'standby')
  const obstacles = standbys.flatMap((node) => findNoReply(now, primary, node) ?? [])
  const [cause] = obstacles
  if (!cause || database.lagMs !== undefined) return undefined
  if (database.failover.anyStandby && obstacles.length < standbys.length) return undefined
  const { en, fr } = formatMs(database.failover.detectMs)
  const rule = {
    en: `Synchronous writes wait up to ${en} for it.`,
    fr: `Les écritures synchrones l’attendent jusqu’à ${fr}.`,
  }
  return { harm: 'some', cause, rule }
}
