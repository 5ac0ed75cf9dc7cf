// The status: whether the trouble of one service stays in its own pool, or spreads to the calls for the other.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import { type Route, serverStop, timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { describeDead, findTrouble, isFatal, ROUTE_FAULTS, worstOf } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { type BulkheadSettings, clientTimeoutMs } from '../parameters.ts'
import { appFields, hasBulkheads, isService, poolLimits, SERVICES, type Service } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'

type Now = Present<unknown, BulkheadTrace>

const BOTH = { en: 'services', fr: 'services' }
/** A pool that is this full on average overflows now and then. */
const CROWDED = 0.5

export function statusRules(settings: BulkheadSettings, variant: string): StatusRules<unknown, BulkheadTrace> {
  return { examines: ROUTE_FAULTS, status: (present) => statusOf(present, settings, variant) }
}

function routeTo(present: Now, service: Service, settings: BulkheadSettings): Route {
  const share = service === 'a' ? settings.shareOfA : 100 - settings.shareOfA
  const perSecond = (settings.requestRate * trafficOf(present) * share) / 100
  return { from: 'app', stops: [serverStop(service, settings)], perSecond, timeoutMs: settings.callTimeout, settings }
}

function statusOf(present: Now, settings: BulkheadSettings, variant: string): Status {
  const front = findTrouble(present, {
    from: 'client',
    stops: [{ id: 'app' }],
    perSecond: settings.requestRate * trafficOf(present),
    timeoutMs: clientTimeoutMs(settings),
    settings,
  })
  if (front && isFatal(front)) return explain(front)
  const [a, b] = SERVICES.map((service) => findTrouble(present, routeTo(present, service, settings)))
  if (a && b && isFatal(a) && isFatal(b))
    return explain({ ...a, cause: describeDead(present, ['app'], SERVICES, SERVICES.length, BOTH) })
  if (front?.level === null) return explain(front)
  const [struck, other, trouble] = isFatal(b) || !a ? (['b', 'a', b] as const) : (['a', 'b', a] as const)
  const pool = describePool(present, struck, other, settings, variant)
  if (isFatal(trouble))
    return explainWith(
      { level: 'partly-down', cause: describeDead(present, ['app'], [struck], SERVICES.length, BOTH) },
      pool,
    )
  const isOnLink = trouble?.symptom === 'loss' || present.faults.delays.length > 0
  if (trouble && !front && !(a && b))
    return isOnLink
      ? explain({ ...trouble, level: 'degraded' })
      : explainWith({ level: 'degraded', cause: trouble.cause }, pool)
  const shared = worstOf([front, a, b])
  return shared ? explain(shared) : withHealthyServices(present, settings, variant)
}

function describePool(
  { nodes }: Now,
  struck: Service,
  other: Service,
  settings: BulkheadSettings,
  variant: string,
): LocalizedText {
  const { toA = 0, toB = 0 } = appFields.of(nodes.app)
  const held = struck === 'a' ? toA : toB
  const { maxSize } = poolLimits(settings, variant)
  const slots = `${held} ${held > 1 ? 'places' : 'place'} sur ${maxSize}`
  if (hasBulkheads(settings, variant))
    return {
      en: `Its pool holds ${held} of ${maxSize} calls, but @${other} has its own.`,
      fr: `Ses appels occupent ${slots} dans son pool, mais @${other} a le sien.`,
    }
  return toA + toB < maxSize
    ? {
        en: `Its calls hold ${held} of the shared pool’s ${maxSize} slots.`,
        fr: `Ses appels occupent ${slots} dans le pool partagé.`,
      }
    : {
        en: `The shared pool is full, which blocks calls to @${other} too.`,
        fr: `Le pool partagé est plein, ce qui bloque aussi les appels à @${other}.`,
      }
}

/** The calls that hold a place in a pool, but are neither at a service nor on their way. */
function countLostCalls({ nodes, flights }: Now): number {
  const { toA = 0, toB = 0 } = appFields.of(nodes.app)
  const travelling = [...flights.values()].filter(({ from, to }) => isService(from) || isService(to)).length
  const atServices = SERVICES.map((id) => serverFields.of(nodes[id])).reduce(
    (sum, { working = 0, queue = 0 }) => sum + working + queue,
    0,
  )
  return toA + toB - travelling - atServices
}

function withHealthyServices(present: Now, settings: BulkheadSettings, variant: string): Status {
  const routes = SERVICES.map((service) => routeTo(present, service, settings))
  const demands = routes.map((route) => (route.perSecond * timesOf(present, route).meanMs) / 1000)
  const isSplit = hasBulkheads(settings, variant)
  const demand = isSplit ? Math.max(...demands) : demands.reduce((sum, calls) => sum + calls)
  const { maxSize } = poolLimits(settings, variant)
  if (demand > CROWDED * maxSize)
    return say(
      'degraded',
      `A pool of ${maxSize} is small for this traffic, so calls may wait or be rejected.`,
      `Un pool limité à ${maxSize} est trop juste pour ce trafic\u00a0: des appels risquent d’attendre ou d’être rejetés.`,
    )
  const lost = countLostCalls(present)
  if (lost > 0) {
    const calls = counted(
      lost,
      ['# unanswered call stays', '# unanswered calls stay'],
      ['# appel sans réponse reste', '# appels sans réponse restent'],
    )
    const { en, fr } = formatMs(settings.callTimeout)
    return say(
      'degraded',
      `Both services are working, but ${calls.en} in a pool for up to ${en}.`,
      `Les deux services fonctionnent, mais ${calls.fr} dans un pool pendant ${fr} au plus.`,
    )
  }
  const slots = `${maxSize} ${maxSize > 1 ? 'places' : 'place'}`
  return isSplit
    ? say(
        'working',
        `Both services are working, and each has its own pool of ${maxSize}.`,
        `Les deux services fonctionnent, et chacun a son propre pool, limité à ${slots}.`,
      )
    : say(
        'working',
        `Both services are working, and their calls share one pool of ${maxSize}.`,
        `Les deux services fonctionnent, et leurs appels partagent un pool limité à ${slots}.`,
      )
}
