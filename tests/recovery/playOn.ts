// Plays a run on after its last repair, and says what has not come back. The run has four periods: the faults, the time
// to recover, a probe whose requests are compared with those of a run without faults, and a quiet time to drain.
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { instantAt } from '../../src/runs/walkthroughs/evaluateStep.ts'
import { simulateAndRecord } from '../../src/runs/walkthroughs/rehearsal.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { type ClientCall, clientCalls } from '../crosscheck/naiveCheck.ts'
import type { Recovery, RunEnd } from './recovery.ts'
import { drawRun, REPAIRED_MS } from './repairedRuns.ts'

const PROBE_US = 15_000 * US_PER_MS
const RECOVERY_MS = 20_000
/** Each client must get this share of the successes that it gets without faults, give or take one request. */
const ENOUGH = 0.8

/** Returns the end of the run, and a description of everything that has not come back by then. */
export function playOn(pattern: Pattern, recovery: Recovery, faulted: Run): { end: RunEnd; problems: string[] } {
  const recoveryUs = (recovery.recoveryMs ?? RECOVERY_MS) * US_PER_MS
  const probeFrom = REPAIRED_MS * US_PER_MS + recoveryUs
  const probeTo = probeFrom + PROBE_US
  const end = playUntilQuiet(pattern, faulted, probeTo, recoveryUs)
  const probeOf = ({ trace }: RunEnd) =>
    clientCalls([...trace]).filter(({ start }) => start >= probeFrom && start < probeTo)
  const isServed = recovery.isServed ?? isFullSuccess
  const probe = probeOf(end)
  // The run without faults is only needed to excuse the requests that failed.
  const healthyProbe = probe.every(isServed)
    ? probe
    : probeOf(playUntilQuiet(pattern, { ...faulted, interventions: [] }, probeTo, recoveryUs))
  const stopped = Object.values(end.nodes).filter(({ status }) => status === 'crashed' || status === 'paused')
  const limit = [...end.trace].find((event) => event.type === 'limit')
  if (limit) return { end, problems: [`the run reached a limit: ${JSON.stringify(limit)}`] }
  if (stopped.length > 0) return { end, problems: stopped.map(({ id, status }) => `${id} is still ${status}`) }
  return { end, problems: [...findUnservedClients(probe, healthyProbe, isServed), ...recovery.findLeftovers(end)] }
}

/** Returns the problems of a variant's random runs that no exception covers, each with the command that shows it. */
export function findUnexplained(
  pattern: Pattern,
  recovery: Recovery,
  variant: string,
  seed: number,
  indexes: readonly number[],
): string[] {
  return indexes.flatMap((index) => {
    const { end, problems } = playOn(pattern, recovery, drawRun(pattern, recovery, variant, seed, index))
    const isExplained = problems.length === 0 || recovery.exceptions?.some(({ applies }) => applies(end))
    return isExplained ? [] : [`${problems.join('; ')}\n  ${formatRunCommand(end.run)}`]
  })
}

/** Traffic cannot be turned off entirely, so a stray request extends the quiet time. */
function playUntilQuiet(pattern: Pattern, faulted: Run, quietFrom: number, quietUs: number): RunEnd {
  const settings = resolveSettings(pattern, faulted.variant, faulted.parameters)
  const quiet = 'requestRate' in settings ? [{ kind: 'traffic', factor: 0.001, from: quietFrom } as const] : []
  const playTo = (until: number): RunEnd => {
    const run = { ...faulted, until, interventions: [...faulted.interventions, ...quiet] }
    return Object.assign(instantAt(simulateAndRecord(run, pattern), until) as RunEnd, { pattern, run, settings })
  }
  const lastRequestOf = ({ trace }: RunEnd) => [...trace].findLast(({ type }) => type === 'operation.invoked')?.t ?? 0
  let end = playTo(quietFrom + quietUs)
  while (lastRequestOf(end) > end.t - quietUs / 2) end = playTo(end.t + quietUs / 2)
  return end
}

function isFullSuccess({ outcome, value }: ClientCall): boolean {
  return outcome === 'ok' && !(value && typeof value === 'object' && 'fallback' in value && value.fallback)
}

/** Compares each client's requests of each type, so that reads which succeed cannot hide writes which do not. */
function findUnservedClients(
  probe: readonly ClientCall[],
  healthyProbe: readonly ClientCall[],
  isServed: (call: ClientCall) => boolean,
): string[] {
  const kindOf = ({ client, operation }: ClientCall) => `“${operation.type}” requests of ${client}`
  return [...new Set(probe.map(kindOf))].flatMap((kind) => {
    const sent = probe.filter((call) => kindOf(call) === kind)
    const healthy = healthyProbe.filter((call) => kindOf(call) === kind)
    const served = sent.filter(isServed).length
    const usualShare = healthy.length === 0 ? 0 : healthy.filter(isServed).length / healthy.length
    const isEnough = served + 1 >= ENOUGH * usualShare * sent.length
    return isEnough ? [] : [`only ${served} of ${sent.length} ${kind} succeeded`]
  })
}
