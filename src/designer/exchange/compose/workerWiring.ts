// A background worker often lists only its application as a dependency, or nothing, and reads the address of the broker
// from settings that the two share. This finds what it uses all the same.
import { mayHoldJobs } from '../sketch/guessKind.ts'
import { isDatabase, kindOfService, runSameCode } from './classifyService.ts'
import type { ComposeService } from './composeFile.ts'

/** Returns the services that one depends on or has the address of. */
type FindUsed = (service: ComposeService) => readonly ComposeService[]

interface Borrowed {
  /** The services that it only starts after, if it depends on them. */
  readonly applications: readonly ComposeService[]
  /** Their broker and, if it runs the same code, their databases, unless it has its own. */
  readonly stores: readonly ComposeService[]
}

export function borrowedBy(worker: ComposeService, all: readonly ComposeService[], findUsed: FindUsed): Borrowed {
  if (kindOfService(worker) !== 'worker') return { applications: [], stores: [] }
  const own = findUsed(worker)
  const hasBroker = findBroker(own) !== undefined
  const services = all.filter((other) => kindOfService(other) === 'service')
  const awaited = services.filter(({ name }) => worker.dependencies.includes(name))
  const twins = [...awaited, ...services].filter((other) => runSameCode(worker, other))
  const applications = [...twins, ...awaited.filter((other) => !hasBroker && findBroker(findUsed(other)))]
  const broker = hasBroker ? undefined : applications.map((other) => findBroker(findUsed(other))).find(Boolean)
  const databases = [worker, ...twins].map((one) => findUsed(one).filter(isDatabase)).find(({ length }) => length > 0)
  const stores = [broker ?? [], databases ?? []].flat().filter((store) => !own.includes(store))
  return { applications, stores }
}

/** Returns the likeliest broker. A queue comes first, and a Redis that is called a cache last. */
function findBroker(services: readonly ComposeService[]): ComposeService | undefined {
  const redises = services.filter((one) => kindOfService(one) === 'cache' && mayHoldJobs(`${one.name} ${one.image}`))
  return (
    services.find((one) => kindOfService(one) === 'queue') ??
    redises.find(({ name }) => !/cache/i.test(name)) ??
    redises[0]
  )
}
