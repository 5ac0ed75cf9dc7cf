// Gives the status of a run at one instant: the ruling of the pattern, within the faults that it has examined, or else the
// fallback, and then what the marks show and the work that was lost. Times are in µs.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { describeFault } from '../../pattern-api/faultClauses.ts'
import { isServing, type Present, type Ruling, type Status, type StatusRules } from '../../pattern-api/status.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { BLOCKING } from '../../sim/interventionCategory.ts'
import { type Faults, findBarrier, selectsLink } from '../../sim/interventions/activeFaults.ts'
import type { Topology } from '../../sim/model.ts'
import type { OperationSnapshot, RunSnapshot } from '../../sim/replay/runSnapshot.ts'
import type { SortedMap } from '../../sim/sortedMap.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'
import { explainAbsorbed, findReason } from './absorbedFault.ts'
import { describeHarm, describeSlowShare, describeSuccesses } from './effect.ts'
import { fallbackRuling } from './fallback.ts'
import { type FaultsInForce, faultsInForce } from './faultsInForce.ts'
import { createFitter, firstSentenceOf } from './fitSentences.ts'
import { nameHiddenCause } from './hiddenCause.ts'
import {
  type FirstFault,
  hasNeverServed,
  isStillStopped,
  levelOfMarks,
  refutesWorking,
  strikeAtRandom,
} from './levelOfMarks.ts'
import { type Baseline, NO_BASELINE, recentRequests } from './recentRequests.ts'
import type { FullRequestLog } from './requestLog.ts'

/** What a status reads besides the snapshot, which has only the latest requests. */
export interface Folded {
  readonly state: unknown
  readonly open: SortedMap<OperationSnapshot>
}

interface Moment {
  readonly t: number
  readonly snapshot: RunSnapshot
  readonly folded: Folded
  readonly inForce: FaultsInForce
  /** When the latest fault, repair or operator's action took place. Only later requests are counted. */
  readonly since: number
  readonly baseline: Baseline
  /** Undefined until it has begun, and again once an operator has acted, which may cure a stop. */
  readonly firstFault: FirstFault | undefined
  /** The status just before. */
  readonly previous: Judged | undefined
}

/** Its texts still have their mentions. */
export interface Judged extends Status {
  /** Since when the rules have said `working`, if they do. */
  readonly workingSince?: number
  /** Set if the level comes from the marks: it describes the requests that were sent at this time or later. */
  readonly countedFrom?: number
  /** Set on a stop that does not come from the faults. */
  readonly isEarlierStop?: true
}

export type Judge = (moment: Moment) => Judged

interface Counted extends Ruling, Judged {
  readonly effect?: LocalizedText | undefined
}

/**
 * Returns the judge of one run. Without `rules`, as for a learner's program, there is never a level. `warning` says why
 * the settings cannot work.
 */
export function createJudge(
  pattern: Pattern,
  topology: Topology,
  rules: StatusRules | null,
  log: FullRequestLog,
  warning: LocalizedText | undefined,
): Judge {
  const examined = new Set([...BLOCKING, ...(rules?.examines ?? [])])
  const clients = topology.nodes.filter(({ role }) => pattern.roles[role]?.client).map(({ id }) => id)
  const hasServers = clients.length < topology.nodes.length
  // Without traffic, a node that takes requests is part of the system, like the coordinator of a job.
  const hasTraffic = Boolean(pattern.openDesign) || pattern.parameters.some(({ id }) => id === 'requestRate')
  const fitWords = createFitter(topology)

  /** Returns the pattern's ruling. Only `stopped` keeps its level under a fault that the rules neither examine nor absorb. */
  function rule(present: Present, lines: readonly Intervention[]): Ruling {
    const ruling = rules?.status(present)
    if (!rules || !ruling) return fallbackRuling(present, lines)
    if (ruling.level === 'stopped' || lines.length === 0) return ruling
    if (!lines.every((line) => examined.has(line.kind) || findReason(rules, line, present)))
      return ruling.level === 'working' ? fallbackRuling(present, lines) : { level: null, says: ruling.says }
    return ruling.level === 'working' ? (explainAbsorbed(rules, lines, present) ?? ruling) : ruling
  }

  /** Returns the ruling, with both faults in place of its words if they leave out the errors or loss behind the failures. */
  function withHiddenCause(ruling: Ruling, present: Present, moment: Moment): Ruling {
    const says = nameHiddenCause(ruling, present, moment.inForce.lines, (line) => {
      const inForce = faultsInForce([line], topology, moment.t)
      return rule(presentOf({ ...moment, inForce }, topology), inForce.lines)
    })
    const { mechanism: _, ...withoutMechanism } = ruling
    return says ? { ...withoutMechanism, says } : ruling
  }

  /** Adds what the marks show, and their level if the ruling has none. */
  function count(ruling: Ruling, present: Present, moment: Moment): Counted {
    const { since, baseline, previous } = moment
    if (ruling.level !== null && !ruling.isCounted) return ruling
    const recent = recentRequests(log, since, present.t, present.openRequests)
    const isHarmRandom = previous?.countedFrom === since && strikeAtRandom(present.faults)
    const harm = describeHarm(recent, baseline) ?? (isHarmRandom ? describeSlowShare(recent, baseline) : undefined)
    const effect = harm ?? (ruling.level === null ? describeSuccesses(recent) : undefined)
    const cause = harm?.countsFailures ? withHiddenCause(ruling, present, moment) : ruling
    const counted = { ...cause, effect: effect && toSentence(effect) }
    if (!harm || !rules || ruling.level !== null) return counted
    return { ...counted, level: levelOfMarks(recent.ended, present), countedFrom: since }
  }

  /** Returns the status in its final words, with the work that was lost. Lost work is never `working`. */
  function write(counted: Counted, present: Present): Judged {
    const { says, effect, mechanism, isCounted: _, refusesOnPurpose: __, ...status } = counted
    const loss = rules?.findLoss?.(present)
    const disk = status.isFallback ? undefined : findFatalDisk(present)
    if (!loss) return { ...status, says: fitWords([says, effect, mechanism, disk]) }
    const amount = loss.count !== undefined && { lostCount: loss.count }
    if (status.level === 'working')
      return {
        ...amount,
        level: 'degraded',
        kind: 'some-failed',
        isRecovered: true,
        says: fitWords([toSentence(loss), says, mechanism, disk]),
      }
    const kind = status.kind === 'partly-down' ? status.kind : 'some-failed'
    return { ...status, ...amount, kind, says: fitWords([says, toSentence(loss), effect, mechanism, disk]) }
  }

  /** Replaces a wrong ruling: names the settings' warning, or else the faults, and counts the requests sent since `from`. */
  function overrule(present: Present, moment: Moment, from: number): Counted {
    const cause = warning
      ? { level: null, says: firstSentenceOf(warning) }
      : fallbackRuling(present, moment.inForce.lines)
    // A baseline would absorb the failures that a setting causes.
    return count(cause, present, { ...moment, since: from, baseline: NO_BASELINE })
  }

  /** Returns the ruling, or overrules it if the requests that were sent since it began refute it. */
  function checkAgainstMarks(ruling: Counted, present: Present, moment: Moment): Judged {
    const workingSince = moment.previous?.workingSince ?? moment.t
    const from = Math.max(moment.since, workingSince)
    const isRefuted = refutesWorking(log, from, present, ruling)
    return { ...write(isRefuted ? overrule(present, moment, from) : ruling, present), workingSince }
  }

  /** The status while no client is running. Nothing tests the system, so it has no level. */
  function findUntested(present: Present): Judged | undefined {
    const isUntested = hasTraffic && hasServers && clients.length > 0 && !clients.some(present.isRunning)
    return isUntested ? write(withoutClients(present, clients), present) : undefined
  }

  /** Returns the stop that the faults did not cause, if the ruling hides it. A fault does not improve a stopped system. */
  function findEarlierStop(ruling: Ruling, usual: Judged, present: Present, moment: Moment): Judged | undefined {
    const { firstFault, t } = moment
    if (!rules || ruling.level === 'stopped' || !firstFault) return undefined
    // An early fault would hide settings that cannot work. A warning can be harmless, so a stop that shows keeps its cause.
    const isHidden = warning && usual.level !== 'stopped' && hasNeverServed(log, firstFault, present)
    if (!isHidden && !isStillStopped(log, firstFault, t)) return undefined
    return write({ ...overrule(present, moment, 0), level: 'stopped', countedFrom: 0, isEarlierStop: true }, present)
  }

  /** A `working` ruling, unless the marks refute it. */
  function findWorking(ruling: Ruling, present: Present, moment: Moment): Judged | undefined {
    return ruling.level === 'working' ? checkAgainstMarks(ruling, present, moment) : undefined
  }

  /** A backlog, or a recovery that no action explains, unless the marks refute it. Under a warning, it may never end. */
  function findDoubtfulRecovery(ruling: Ruling, present: Present, moment: Moment): Judged | undefined {
    const isRecovery = ruling.kind === 'behind' || (ruling.level === 'degraded' && moment.since <= 0)
    return warning && isRecovery ? checkAgainstMarks(count(ruling, present, moment), present, moment) : undefined
  }

  return (moment) => {
    const present = presentOf(moment, topology)
    const untested = findUntested(present)
    if (untested) return untested
    const ruling = rule(present, moment.inForce.lines)
    const status =
      findWorking(ruling, present, moment) ??
      findDoubtfulRecovery(ruling, present, moment) ??
      write(count(ruling, present, moment), present)
    const stop = findEarlierStop(ruling, status, present, moment)
    if (!stop) return status
    // Once the stop is over, its failures must still be able to refute `working`.
    return status.workingSince === undefined ? stop : { ...stop, workingSince: status.workingSince }
  }
}

function presentOf({ t, snapshot, folded, inForce: { faults }, previous }: Moment, topology: Topology): Present {
  const { nodes, flights } = snapshot
  const isRunning = (node: string) => nodes[node]?.status === 'up'
  const canSend = (from: string, to: string) =>
    isRunning(from) && isRunning(to) && (from === to || isOpen(faults, from, to))
  let open: readonly OperationSnapshot[] | undefined
  return {
    t,
    topology,
    nodes,
    faults,
    flights,
    folded: folded.state,
    wasWorking: previous === undefined || isServing(previous),
    openRequests: () => (open ??= folded.open.values()),
    isRunning,
    canSend,
    canTalk: (a, b) => canSend(a, b) && canSend(b, a),
  }
}

/** Names the full disk of a node that is down, since a restart alone would not last. */
function findFatalDisk({ faults, nodes }: Present): LocalizedText | undefined {
  const node = faults.diskFull.find((id) => nodes[id]?.status === 'crashed')
  return node ? toSentence(describeFault({ kind: 'diskFull', node, from: 0 })) : undefined
}

function isOpen(faults: Faults, from: string, to: string): boolean {
  const losesAll = faults.drops.some(({ link, percent }) => percent === 100 && selectsLink(link, from, to))
  return !losesAll && !findBarrier(faults, from, to)
}

function withoutClients({ nodes }: Present, [client = '', ...others]: readonly string[]): Ruling {
  const [isOut, estHors] =
    nodes[client]?.status === 'paused' ? ['is paused', 'est en pause'] : ['is down', 'est en panne']
  const says =
    others.length > 0
      ? {
          en: 'No client is running, so no request reaches the system.',
          fr: 'Aucun client n’est en marche, donc aucune requête n’atteint le système.',
        }
      : {
          en: `@${client} ${isOut}, so no request reaches the system.`,
          fr: `@${client} ${estHors}, donc aucune requête n’atteint le système.`,
        }
  return { level: null, says }
}
