// Turns a Compose file into a sketch. A service is taken to call what it depends on, links to, or has the address of.
import type { LocalizedText } from '../../../text/localizedText.ts'
import * as texts from '../importTexts.ts'
import { mentionsNginx } from '../sketch/guessKind.ts'
import {
  ARROWS_MAX,
  type Arrow,
  adapted,
  type Box,
  type ImportNote,
  type Kind,
  type Sketch,
  skipped,
} from '../sketch/sketch.ts'
import { addressedBy, findOutsideSettings, hasUnsetAddress } from './addresses.ts'
import { isDatabase, isProxy, isStore, kindOfService, productOf, reasonToSkip } from './classifyService.ts'
import { type ComposeService, readComposeFile } from './composeFile.ts'
import { findStoresOfJobs } from './jobWiring.ts'
import { isLabelledFor, whyUnreachable } from './reachability.ts'
import { borrowedBy } from './workerWiring.ts'

export function readCompose(text: string): Sketch | { readonly why: LocalizedText } {
  const file = readComposeFile(text)
  if ('why' in file) return file
  const { name, services } = file
  // A service without replicas is skipped, along with its own notes.
  const notes = [...file.notes, ...services.filter(({ replicas }) => replicas === 0).flatMap(defaultNotes)]
  const boxes: Box[] = []
  const arrows: Arrow[] = []
  const addressedByOwn = findOwnAddressees(services)
  const uses = new Map(services.map((from) => [from, findUses(from, services, addressedByOwn.get(from) ?? [])]))
  const namedBy = (service: ComposeService) => uses.get(service)?.used ?? []
  const usedBy = (service: ComposeService) => [...namedBy(service), ...findStoresOfJobs(service, services, namedBy)]
  for (const from of services) {
    const ownNotes = [...unreadParts(from, services), ...(uses.get(from)?.notes ?? [])]
    const { applications, stores } = borrowedBy(from, services, usedBy)
    const behindProxy = isProxy(from)
      ? usedBy(from)
          .filter((to) => !isStore(to))
          .flatMap(usedBy)
      : []
    const whyNoCall = (to: ComposeService) => {
      if (addressedByOwn.get(from)?.includes(to)) return undefined
      if (applications.includes(to)) return texts.workerStartOrder
      if (behindProxy.includes(to) && isStore(to)) return texts.proxyOnlyForwards
      return isQueueWorker(to, services) ? texts.startOrder : undefined
    }
    for (const to of [...usedBy(from), ...stores]) {
      const why = whyNoCall(to) ?? whyUnreachable(from, to, services)
      if (why) ownNotes.push(skipped(`${from.name} → ${to.name}`, why))
      else arrows.push({ from: from.name, to: to.name })
    }
    boxes.push({ ...boxOf(from), whySkipped: reasonToSkip(from, services), notes: ownNotes })
  }
  return arrows.length > ARROWS_MAX ? { why: texts.tooLarge } : { name, boxes, arrows, notes }
}

/** Whether these count processes, threads or event loops depends on the server. */
const CONCURRENCY_OPTION = /(?<=^|\s)--(?:workers|threads|concurrency|processes)[ =]\d+/g

function unreadParts(service: ComposeService, all: readonly ComposeService[]): ImportNote[] {
  const { name, dependencies, externalFields, replicas, hasUnsetImage, command } = service
  return [
    ...dependencies
      .filter((dependency) => !all.some((other) => other.name === dependency))
      .map((dependency) => skipped(`${name} → ${dependency}`, texts.unknownService)),
    ...externalFields.map((field) => skipped(`${name}.${field}`, texts.otherFile)),
    ...(replicas === undefined ? [skipped(`${name}.replicas`, texts.notANumber)] : []),
    ...(replicas ? defaultNotes(service) : []),
    ...(command.match(CONCURRENCY_OPTION) ?? []).map((option) => skipped(`${name} ${option}`, texts.concurrency)),
    ...(service.hasHealthCheck ? [skipped(`${name}.healthcheck`, texts.containerCheck)] : []),
    ...(hasUnsetImage ? [skipped(`${name}.image`, texts.unsetVariable)] : []),
    ...(hasUnsetAddress(service) ? [skipped(`${name}.environment`, texts.unsetVariable)] : []),
    ...findOutsideSettings(service, all).map((setting) => skipped(`${name}.${setting}`, texts.outsideAddress)),
  ]
}

function defaultNotes({ name, replicaVariables }: ComposeService): ImportNote[] {
  return replicaVariables.map((variable) => adapted(`${variable} (${name})`, texts.defaultOfVariable))
}

function boxOf(service: ComposeService): Box {
  const { name, image, build, inlineDockerfile, replicas, hasPorts } = service
  return {
    key: name,
    name,
    kind: kindOfService(service),
    isKnownByNameOnly: productOf(service) === undefined,
    isPublic: hasPorts,
    software: image || build,
    inlineDockerfile,
    isNginx: mentionsNginx(image || `${name} ${build}`),
    ...(replicas && { replicas }),
  }
}

/** Leaves out the settings that services of different kinds share, as through a YAML anchor. */
function findOwnAddressees(services: readonly ComposeService[]): Map<ComposeService, ComposeService[]> {
  const kinds = new Map<string, Set<Kind>>()
  for (const service of services) {
    const kind = kindOfService(service)
    for (const key of service.environment.map(String)) kinds.set(key, new Set(kinds.get(key)).add(kind))
  }
  const isOwn = (setting: readonly string[]) => kinds.get(String(setting))?.size === 1
  return new Map(
    services.map((one) => [one, addressedBy({ ...one, environment: one.environment.filter(isOwn) }, services)]),
  )
}

/**
 * Returns the services that `from` uses, and a note for each address that is ignored. One that is not its `own`, but in a
 * shared setting, may be meant for another service.
 */
function findUses(from: ComposeService, all: readonly ComposeService[], own: readonly ComposeService[]) {
  const others = all.filter((to) => to !== from)
  const stated = others.filter((to) => own.includes(to) || from.dependencies.includes(to.name))
  const addressed = addressedBy(from, others)
  const forwards = isProxy(from) && !stated.every(isStore)
  const isListed = (to: ComposeService) => from.dependencies.includes(to.name) || isLabelledFor(from, to)
  const listsBackends = forwards && stated.some((to) => isListed(to) && !isStore(to))
  function whyIgnored(to: ComposeService): LocalizedText | undefined {
    if (isLabelledFor(to, from)) return texts.addressOfCaller
    if (stated.includes(to)) return undefined
    if (forwards && (isStore(to) || isDatabase(to))) return texts.proxyOnlyForwards
    if (listsBackends) return texts.notABackend
    return to.dependencies.includes(from.name) ? texts.addressOfCaller : undefined
  }
  const notes = addressed.flatMap((to) => {
    const why = whyIgnored(to)
    return why ? skipped(`${from.name} → ${to.name}`, why) : []
  })
  return { used: others.filter((to) => (stated.includes(to) || addressed.includes(to)) && !whyIgnored(to)), notes }
}

/**
 * True for a worker in a file that has a broker. Without a broker, a “worker” can only get its work from those that
 * depend on it.
 */
function isQueueWorker(service: ComposeService, all: readonly ComposeService[]): boolean {
  return kindOfService(service) === 'worker' && all.some((other) => BROKERS.includes(kindOfService(other)))
}

const BROKERS: readonly Kind[] = ['queue', 'cache']
