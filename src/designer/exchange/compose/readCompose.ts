// Turns a Compose file into a sketch. A service is taken to call what it depends on, links to, or has the address of.
import type { LocalizedText } from '../../../text/localizedText.ts'
import * as texts from '../importTexts.ts'
import { mentionsNginx } from '../sketch/guessKind.ts'
import { ARROWS_MAX, type Arrow, type Box, type ImportNote, type Kind, type Sketch, skipped } from '../sketch/sketch.ts'
import { addressedBy, findOutsideSettings, hasUnsetAddress } from './addresses.ts'
import { kindOfService, productOf, reasonToSkip } from './classifyService.ts'
import { type ComposeService, readComposeFile } from './composeFile.ts'
import { isLabelledFor, whyUnreachable } from './reachability.ts'
import { borrowedBy } from './workerWiring.ts'

export function readCompose(text: string): Sketch | { readonly why: LocalizedText } {
  const file = readComposeFile(text)
  if ('why' in file) return file
  const { name, services, notes } = file
  const boxes: Box[] = []
  const arrows: Arrow[] = []
  const usedBy = new Map(services.map((service) => [service, findUsed(service, services)]))
  for (const from of services) {
    const ownNotes = unreadParts(from, services)
    const addressed = addressedBy(from, services)
    const { applications, stores } = borrowedBy(from, services, (service) => usedBy.get(service) ?? [])
    for (const to of [...(usedBy.get(from) ?? []), ...stores]) {
      const subject = `${from.name} → ${to.name}`
      const whyOrder = applications.includes(to)
        ? texts.workerStartOrder
        : isQueueWorker(to, services) && texts.startOrder
      const why = (!addressed.includes(to) && whyOrder) || whyUnreachable(from, to, services)
      if (why) ownNotes.push(skipped(subject, why))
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
    ...(command.match(CONCURRENCY_OPTION) ?? []).map((option) => skipped(`${name} ${option}`, texts.concurrency)),
    ...(service.hasHealthCheck ? [skipped(`${name}.healthcheck`, texts.containerCheck)] : []),
    ...(hasUnsetImage ? [skipped(`${name}.image`, texts.unsetVariable)] : []),
    ...(hasUnsetAddress(service) ? [skipped(`${name}.environment`, texts.unsetVariable)] : []),
    ...findOutsideSettings(service, all).map((setting) => skipped(`${name}.${setting}`, texts.outsideAddress)),
  ]
}

function boxOf(service: ComposeService): Box {
  const { name, image, build, replicas, hasPorts } = service
  return {
    key: name,
    name,
    kind: kindOfService(service),
    isKnownByNameOnly: productOf(service) === undefined,
    isPublic: hasPorts,
    software: image || build,
    isNginx: mentionsNginx(image || `${name} ${build}`),
    ...(replicas && { replicas }),
  }
}

function findUsed(from: ComposeService, services: readonly ComposeService[]): ComposeService[] {
  const addressed = addressedBy(from, services)
  return services.filter(
    (to) => to !== from && (addressed.includes(to) || from.dependencies.includes(to.name)) && !isLabelledFor(to, from),
  )
}

/** Without a broker, a “worker” can only get its work from those that depend on it. */
function isQueueWorker(service: ComposeService, all: readonly ComposeService[]): boolean {
  return kindOfService(service) === 'worker' && all.some((other) => BROKERS.includes(kindOfService(other)))
}

const BROKERS: readonly Kind[] = ['queue', 'cache']
