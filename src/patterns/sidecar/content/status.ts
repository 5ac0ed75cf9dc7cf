// The status: where log lines wait when they cannot be shipped, or what the proxy does about the calls that fail.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { findBreak, type Stop, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain } from '../../../pattern-parts/status/strain.ts'
import { findTrouble, isFatal, NEAR_CAPACITY, ROUTE_FAULTS, worstOf } from '../../../pattern-parts/status/trouble.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { linesOnVolume } from '../claims/folds.ts'
import type { SidecarSettings } from '../parameters.ts'
import { type History, history } from '../picture/history.ts'
import { CIRCUIT_OPEN_MS, maxResponseMs } from '../protocol/forwarding.ts'
import type { SidecarTrace } from '../protocol/trace.ts'

type Now = Present<History, SidecarTrace>

export function statusRules(settings: SidecarSettings, variant: string): StatusRules<History, SidecarTrace> {
  const statusOf = variant === 'proxy' ? ofProxy : ofLogShipper
  return { fold: history, examines: ROUTE_FAULTS, status: (present) => statusOf(present, settings) }
}

function troubleOf(
  present: Now,
  settings: SidecarSettings,
  from: string,
  stops: readonly Stop[],
  timeoutMs = maxResponseMs(settings),
) {
  return findTrouble(present, {
    from,
    stops,
    perSecond: settings.requestRate * trafficOf(present),
    timeoutMs,
    settings,
  })
}

function ofLogShipper(present: Now, settings: SidecarSettings): Status {
  const orders = troubleOf(present, settings, 'client', [
    { ...serverStop('app', settings), events: 3 },
    { id: 'volume', events: 1 },
  ])
  if (orders && isFatal(orders)) return explain(orders)
  const { diskSize, keepEveryLine, shipInterval, requestRate } = settings
  const lines = linesOnVolume(present)
  const isFull = lines >= diskSize
  const obstacle = findBreak(present, ['volume', 'sidecar', 'collector'])
  const { lost } = present.folded.totals
  if (obstacle && isFull && keepEveryLine)
    return say(
      'stopped',
      `${obstacle.en}. @volume is full, so @app rejects every order.`,
      `${obstacle.fr}. @volume est plein, donc @app rejette toutes les commandes.`,
    )
  const status = orders?.level === null ? null : 'behind'
  if (obstacle && isFull && lost > 0)
    return say(
      status,
      `${obstacle.en}. @volume is full, so new lines erase the oldest: ${lost} lost.`,
      `${obstacle.fr}. @volume est plein\u00a0: chaque ligne efface la plus ancienne, et il en manque déjà ${lost}.`,
    )
  if (obstacle)
    return say(
      status,
      `${obstacle.en}, so logs pile up on @volume: ${lines} of ${diskSize} lines.`,
      `${obstacle.fr}, donc les logs s’accumulent sur @volume\u00a0: ${lines} ${lines > 1 ? 'lignes' : 'ligne'} sur ${diskSize}.`,
    )
  if (orders) return explain(orders)
  const strain = findStrain(present, ['sidecar', 'collector'])
  const perFlush = (requestRate * shipInterval) / 1000
  const fills = perFlush * trafficOf(present) > NEAR_CAPACITY * diskSize
  if (strain || isFull || fills || lines > 2 * perFlush + 10)
    return say(
      'behind',
      `${strain ? `${strain.clause.en}, and ` : ''}@sidecar may lag behind: @volume holds ${lines} of ${diskSize} log lines.`,
      `${strain ? `${strain.clause.fr}, et ` : ''}@sidecar peut prendre du retard\u00a0: @volume contient ${lines} ${lines > 1 ? 'lignes' : 'ligne'} sur ${diskSize}.`,
    )
  const { en, fr } = formatMs(shipInterval)
  const loss = counted(
    lost,
    [' # line was lost.', ' # lines were lost.'],
    [' # ligne a été perdue.', ' # lignes ont été perdues.'],
  )
  return say(
    'working',
    `@app logs each order, and @sidecar ships the new lines every ${en}.${lost > 0 ? loss.en : ''}`,
    `@app journalise chaque commande, et @sidecar expédie les nouvelles lignes à intervalles de ${fr}.${lost > 0 ? loss.fr : ''}`,
  )
}

function ofProxy(present: Now, settings: SidecarSettings): Status {
  const { nodes, folded, t } = present
  const proxy = (id: string) => ({ id, workMs: 2 * settings.proxyTime, events: settings.proxyTime > 0 ? 4 : 2 })
  const local = troubleOf(present, settings, 'client', [{ id: 'app' }, proxy('sidecar')])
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
  const remote = troubleOf(
    present,
    settings,
    'sidecar',
    [proxy('sidecar2'), serverStop('service', settings)],
    settings.callTimeout,
  )
  if (remote && isFatal(remote))
    return remote.symptom === 'overload' ? explain(remote) : explain(remote, describeRetries(settings))
  const trouble = worstOf([local, remote])
  const status = trouble?.level ?? 'degraded'
  if (nodes.sidecar?.state === 'starting') {
    const { en, fr } = formatMs(settings.proxyStart)
    return nodes.app?.state === 'starting'
      ? say(
          status,
          `@sidecar takes ${en} to start, and @app waits for it.`,
          `@sidecar met ${fr} à démarrer, et @app l’attend.`,
        )
      : say(
          status,
          `@sidecar takes ${en} to start, and meanwhile calls from @app fail.`,
          `@sidecar met ${fr} à démarrer, et en attendant, les appels de @app échouent.`,
        )
  }
  if (trouble) {
    const isRetried = trouble === remote && (trouble.symptom === 'errors' || trouble.symptom === 'loss')
    return explain(trouble, isRetried ? describeRetries(settings) : undefined)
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
  const twice = counted(
    duplicates,
    [' Retries have caused # duplicate order.', ' Retries have caused # duplicate orders.'],
    [' Les retries ont créé # commande en double.', ' Les retries ont créé # commandes en double.'],
  )
  return say(
    'working',
    `Calls from @app reach @service through both proxies.${duplicates > 0 ? twice.en : ''}`,
    `Les appels de @app parviennent à @service par les deux proxys.${duplicates > 0 ? twice.fr : ''}`,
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
