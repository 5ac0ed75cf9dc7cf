// Decides what a Compose service is: a kind of component, or something that serves no user's request.
import type { LocalizedText } from '../../../text/localizedText.ts'
import * as texts from '../importTexts.ts'
import { kindOfName, kindOfProduct, namesPooler } from '../sketch/guessKind.ts'
import { isJob, isTool, namesScheduler } from '../sketch/guessTool.ts'
import type { Kind } from '../sketch/sketch.ts'
import { addressedBy } from './addresses.ts'
import type { ComposeService } from './composeFile.ts'

/** Vector, the log shipper, is known only by its image, since a “vector” may also be a database. */
const TOOL_IMAGE =
  /(?:^|\/)(?:(?:prom|prometheus(?:community)?|grafana|jaegertracing)\/|redpandadata\/console|(?:timberio|vectordotdev)\/vector$)/

const lastPart = (image: string): string => image.slice(image.lastIndexOf('/') + 1)

const WORKER_PROGRAMS =
  `worker sidekiq rqworker queue:work queue:listen artisan.horizon messenger:consume jobs:work resque:work
  good_job solid_queue:start bin/jobs dramatiq run_huey huey_consumer qcluster process_tasks arq`.split(/\s+/)
const WORKER_COMMAND = new RegExp(`(?<![-\\w.])(?:${WORKER_PROGRAMS.join('|')})\\b`)
const SCHEDULER_COMMAND = /(?<![-\w.])(?:(?:celery)?beat|rqscheduler|crond?|supercronic|clockwork|schedule:work)\b/

/** True if it only schedules jobs. A worker may also schedule its own jobs, as in `celery worker --beat`. */
function isScheduler({ name, command, hasPorts }: ComposeService): boolean {
  if (hasPorts || WORKER_COMMAND.test(command)) return false
  return SCHEDULER_COMMAND.test(command) || namesScheduler(name)
}

export function reasonToSkip(service: ComposeService, all: readonly ComposeService[]): LocalizedText | undefined {
  const { name, image, replicas, profiles, hasPorts, isDeployedAsJob } = service
  if (replicas === 0) return texts.noReplicas
  // An empty name matches when no profile is chosen.
  if (profiles.length > 0 && !profiles.includes('')) return texts.inactiveProfile(profiles)
  if (TOOL_IMAGE.test(image) || [name, lastPart(image)].some(isTool)) return texts.tooling
  if (isScheduler(service)) return texts.scheduler
  const isAwaited = all.some(({ awaitedJobs }) => awaitedJobs.includes(name))
  return isDeployedAsJob || isAwaited || (!hasPorts && (isJob(name) || runsOnce(service, all))) ? texts.job : undefined
}

/**
 * True if `restart: "no"` marks it as a job. `no` is the default, so it marks a job only if another application lacks
 * it, and nothing needs the service.
 */
function runsOnce(service: ComposeService, all: readonly ComposeService[]): boolean {
  if (!service.isNeverRestarted || kindOfService(service) === 'worker') return false
  const others = all.filter((other) => other !== service)
  return (
    others.some((other) => !other.isNeverRestarted && !isStore(other)) &&
    !others.some((other) => other.dependencies.includes(service.name) || addressedBy(other, [service]).length > 0)
  )
}

const PROXIES: readonly (Kind | undefined)[] = ['gateway', 'load-balancer']
const STORES: readonly (Kind | undefined)[] = ['cache', 'database', 'queue']

export const isProxy = (service: ComposeService): boolean => PROXIES.includes(kindOfService(service))
export const isStore = (service: ComposeService): boolean => STORES.includes(kindOfService(service))
/** True for a database, or for the pooler in front of one. */
export const isDatabase = (service: ComposeService): boolean =>
  kindOfService(service) === 'database' || namesPooler(`${service.name} ${service.image}`)

/** The kind of the product that a service runs. An image such as `kafka-consumer` or `postgres-api` only uses one. */
export function productOf({ image }: ComposeService): Kind | undefined {
  const product = kindOfProduct(image.includes('mssql') ? image : lastPart(image))
  const role = kindOfName(lastPart(image))
  return STORES.includes(product) && (role === 'service' || role === 'worker') ? undefined : product
}

/**
 * Returns the kind of component that it becomes. A container is never a client: one that is called `client` or `users`
 * serves a web page or accounts.
 */
export function kindOfService(service: ComposeService): Kind {
  const { name, command } = service
  const product = productOf(service)
  const named = kindOfName(name)
  if (product) return product === 'cache' && STORES.includes(named) ? (named ?? product) : product
  if (WORKER_COMMAND.test(command)) return 'worker'
  const program = kindOfProduct(lastPart(command.split(' ')[0] ?? ''))
  if (program && PROXIES.includes(program)) return program
  if (isScheduler(service)) return 'service'
  if (/worker$/i.test(name) && !service.hasPorts) return 'worker'
  return named === undefined || named === 'client' ? 'service' : named
}

/** True for the same build, or for one image that is built from one folder at most, or with one tag from one context. */
export function runSameCode({ code: a }: ComposeService, { code: b }: ComposeService): boolean {
  const isSameImage = a.image !== '' && a.image === b.image
  if (!a.folder || !b.folder) return isSameImage
  if (a.folder === b.folder) return isSameImage || a.recipe === b.recipe
  return isSameImage && a.tag === b.tag && a.context === b.context
}
