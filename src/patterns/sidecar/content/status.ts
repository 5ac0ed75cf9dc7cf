// The status: where log lines wait when they cannot be shipped, or what the proxy does about the calls that fail.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findDuplicates } from '../../../pattern-parts/status/duplicates.ts'
import { findBrokenPath, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain } from '../../../pattern-parts/status/strain.ts'
import { diagnoseRoute, isFatal, NEAR_CAPACITY, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { linesOnVolume } from '../claims/folds.ts'
import type { SidecarSettings } from '../parameters.ts'
import { type History, history } from '../picture/history.ts'
import { CIRCUIT_OPEN_MS, maxProxiedMs, maxResponseMs } from '../protocol/forwarding.ts'
import type { SidecarTrace } from '../protocol/trace.ts'

type Now = Present<History, SidecarTrace>

const NO_WAIT = {
  en: 'orders do not wait for log shipping',
  fr: 'les commandes n’attendent pas l’expédition de leurs logs',
}

export function statusRules(settings: SidecarSettings, variant: string): StatusRules<History, SidecarTrace> {
  const isProxy = variant === 'proxy'
  return {
    fold: history,
    examines: ROUTE_FAULTS,
    absorbs: isProxy
      ? absorbedByCalls(['client', 'app', 'sidecar', 'sidecar2'])
      : absorbedByCalls(['client'], ['app', 'sidecar', 'volume']),
    findLoss: ({ folded: { totals } }) => (totals.lost > 0 ? describeLostLines(totals.lost) : undefined),
    status: (present) => (isProxy ? ofProxy : ofLogShipper)(present, settings),
  }
}

const describeLostLines = (count: number): LocalizedText =>
  counted(
    count,
    ['# log line was lost', '# log lines were lost'],
    ['# ligne de log a été perdue', '# lignes de log ont été perdues'],
  )

function clientRoute(present: Now, settings: SidecarSettings, stops: Route['stops']): Route {
  const perSecond = settings.requestRate * trafficOf(present)
  return { from: 'client', stops, perSecond, timeoutMs: maxResponseMs(settings), settings }
}

const orderRoute = (present: Now, settings: SidecarSettings): Route =>
  clientRoute(present, settings, [
    { ...serverStop('app', settings), events: 3 },
    { id: 'volume', events: 1 },
  ])

/** The whole way of an order, and the calls of the app and of each proxy. */
function proxyRoutes(present: Now, settings: SidecarSettings) {
  const proxy = (id: string) => ({ id, workMs: 2 * settings.proxyTime, events: settings.proxyTime > 0 ? 4 : 2 })
  const stops = [{ id: 'app' }, proxy('sidecar'), proxy('sidecar2'), serverStop('service', settings)]
  const whole = clientRoute(present, settings, stops)
  const callOf = (from: string, first: number, timeoutMs: number) => ({
    ...whole,
    from,
    stops: stops.slice(first),
    timeoutMs,
  })
  return {
    whole,
    ofApp: callOf('app', 1, maxProxiedMs(settings)),
    ofSidecar: callOf('sidecar', 2, settings.callTimeout),
    ofGate: callOf('sidecar2', 3, settings.callTimeout),
  }
}

function ofLogShipper(present: Now, settings: SidecarSettings): Ruling {
  const orders = diagnoseRoute(present, orderRoute(present, settings))
  if (orders && isFatal(orders)) return explain(orders)
  const { diskSize, keepEveryLine, shipInterval, requestRate } = settings
  const lines = linesOnVolume(present)
  const isFull = lines >= diskSize
  const obstacle = findBrokenPath(present, ['volume', 'sidecar', 'collector'])
  if (obstacle && isFull && keepEveryLine)
    return say(
      'stopped',
      `${obstacle.en}. @volume is full, so @app rejects every order.`,
      `${obstacle.fr}. @volume est plein, donc @app rejette toutes les commandes.`,
    )
  if (orders) return obstacle ? counting(joinClauses([obstacle, orders.cause])) : explain(orders)
  if (obstacle && isFull)
    return say(
      'behind',
      `${obstacle.en}. @volume is full, so new lines erase the oldest.`,
      `${obstacle.fr}. @volume est plein\u00a0: chaque ligne efface la plus ancienne.`,
    )
  const held = counted(
    lines,
    [`# of ${diskSize} lines`, `# of ${diskSize} lines`],
    [`# ligne sur ${diskSize}`, `# lignes sur ${diskSize}`],
  )
  const strain = findStrain(present, ['volume', 'sidecar', 'collector'])
  const perFlush = (requestRate * trafficOf(present) * shipInterval) / 1000
  const isLate = isFull || perFlush > NEAR_CAPACITY * diskSize || lines > (present.wasWorking ? 2 : 1) * (perFlush + 5)
  if (obstacle)
    return say(
      'behind',
      `${obstacle.en}, so logs pile up on @volume: ${held.en}.`,
      `${obstacle.fr}, donc les logs s’accumulent sur @volume\u00a0: ${held.fr}.`,
    )
  const backlog = { en: `Logs wait on @volume: ${held.en}.`, fr: `Des logs attendent sur @volume\u00a0: ${held.fr}.` }
  if (strain && (isLate || strain.lossPercent > 0))
    return { ...say('behind', `${strain.clause.en}.`, `${strain.clause.fr}.`), mechanism: backlog }
  if (isLate) return say('behind', backlog.en, backlog.fr)
  if (strain) return tolerating(strain.clause, NO_WAIT)
  const { en, fr } = formatMs(shipInterval)
  return say(
    'working',
    `@app logs each order, and @sidecar ships the new lines every ${en}.`,
    `@app journalise chaque commande, et @sidecar expédie les nouvelles lignes à intervalles de ${fr}.`,
  )
}

function ofProxy(present: Now, settings: SidecarSettings): Ruling {
  const { nodes, folded, t } = present
  const { whole, ofSidecar } = proxyRoutes(present, settings)
  const local = diagnoseRoute(present, { ...whole, stops: whole.stops.slice(0, 2) })
  if (local && isFatal(local)) {
    const rule = { en: 'All calls must go through it.', fr: 'Tous les appels doivent passer par lui.' }
    return explain(local, present.canTalk('client', 'app') && !present.isRunning('sidecar') ? rule : undefined)
  }
  const ended = ['app', 'sidecar', 'sidecar2'].find((id) => nodes[id]?.state.startsWith('end'))
  if (ended)
    return say(
      'stopped',
      `@${ended} ${nodes[ended]?.state === 'ended' ? 'has shut down' : 'is shutting down'}, so new orders fail.`,
      `@${ended} ${nodes[ended]?.state === 'ended' ? 'est à l’arrêt' : 's’arrête'}, donc les nouvelles commandes échouent.`,
    )
  const remote = diagnoseRoute(present, ofSidecar)
  if (remote && isFatal(remote))
    return remote.symptom === 'overload' ? explain(remote) : explain(remote, describeRetries(settings))
  const trouble = diagnoseRoute(present, whole)
  const isRetried = remote?.symptom === 'errors' || remote?.symptom === 'loss'
  if (trouble) return explain(trouble, isRetried ? describeRetries(settings) : undefined)
  if (nodes.sidecar?.state === 'starting') {
    const { en, fr } = formatMs(settings.proxyStart)
    return nodes.app?.state === 'starting'
      ? say(
          'degraded',
          `@sidecar takes ${en} to start, and @app waits for it.`,
          `@sidecar met ${fr} à démarrer, et @app l’attend.`,
        )
      : say(
          'degraded',
          `@sidecar takes ${en} to start, and meanwhile calls from @app fail.`,
          `@sidecar met ${fr} à démarrer, et en attendant, les appels de @app échouent.`,
        )
  }
  // The proxy does not show its breaker, which opens and stays open only with an error to the app.
  const { tone, endedAt = 0 } = folded.sent.app.findLast((call) => call.tone) ?? {}
  if (
    settings.breaker &&
    tone === 'bad' &&
    endedAt > (nodes.sidecar?.since ?? 0) &&
    t - endedAt < CIRCUIT_OPEN_MS * US_PER_MS
  ) {
    const { en, fr } = formatMs(CIRCUIT_OPEN_MS)
    return say(
      'degraded',
      `@service is working, but the breaker in @sidecar may still reject calls, for up to ${en}.`,
      `@service fonctionne, mais le disjoncteur de @sidecar peut encore rejeter des appels, pendant ${fr} au plus.`,
    )
  }
  const { duplicates } = folded.executions
  const orders = counted(
    duplicates,
    ['# duplicate order', '# duplicate orders'],
    ['# commande en double', '# commandes en double'],
  )
  const copies = findDuplicates(present, [['sidecar2', 'service']])
  if (copies)
    return say(
      'degraded',
      `${copies.en}, and @service executes every copy: ${orders.en} so far.`,
      `${copies.fr}, et @service exécute chaque copie\u00a0: ${orders.fr} pour l’instant.`,
    )
  const [en, fr] =
    duplicates > 0 ? [` @service has executed ${orders.en}.`, ` @service a exécuté ${orders.fr}.`] : ['', '']
  return say(
    'working',
    `Calls from @app reach @service through both proxies.${en}`,
    `Les appels de @app parviennent à @service par les deux proxys.${fr}`,
  )
}

function describeRetries({ proxyRetries, breaker }: SidecarSettings): LocalizedText {
  if (proxyRetries === 0) return { en: '@sidecar never retries.', fr: '@sidecar ne réessaie jamais.' }
  return breaker
    ? {
        en: '@sidecar retries unless its breaker is open.',
        fr: '@sidecar réessaie, sauf si son disjoncteur est ouvert.',
      }
    : {
        en: `@sidecar makes up to ${proxyRetries + 1} attempts per call.`,
        fr: `@sidecar fait jusqu’à ${proxyRetries + 1} tentatives par appel.`,
      }
}
