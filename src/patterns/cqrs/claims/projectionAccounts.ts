// What went wrong when a projection counted an event twice, or never applied one.

import { lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf, deadlineAt } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account, EventOf, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { CqrsSettings } from '../parameters.ts'
import { READ_MODELS_KEY, readModelRecords } from '../protocol/readModel.ts'
import { snapshotRecords } from '../protocol/stream.ts'
import type { CqrsTrace, Message } from '../protocol/trace.ts'
import { hasCounted, liveReach, nextProjections, noProjections } from './projections.ts'

type Run = Violation<CqrsSettings, CqrsTrace>

const projectionsAfter = (violation: Run, event?: TraceEvent<CqrsTrace>) =>
  violation.fold({ start: noProjections(violation.variant), next: nextProjections }, event)

export function explainDoubleCount(violation: Run): Account {
  const counted = required(violation.cited('disk.synced').at(-1))
  const { node } = counted
  const delivery = required(causesOf(violation, counted).find((event) => event.type === 'message.delivered'))
  const { call, build, whose } = required(delivery.message.type === 'apply' ? delivery.message : undefined)
  const version = call + 1
  const before = projectionsAfter(violation, required(violation.evidence[0])).byNode[node]?.builds.get(build)
  if (!before || !hasCounted(before, version)) return explainUnexplainedTotals(counted)
  const first = required(
    violation.all('disk.written').find((event) => {
      const { live, next } = readModelRecords.writtenBy(event) ?? {}
      return event.node === node && [live, next].some((model) => model?.build === build && model.at >= version)
    }),
  )
  const feeder = delivery.from
  const restart = violation
    .all('node.restarted')
    .findLast((event) => event.node === feeder && event.t >= first.t && event.t <= delivery.t)
  const resumption =
    restart &&
    violation
      .all('message.sent')
      .find(({ t, message }) => t >= restart.t && message.type === 'read' && message.whose === whose)
  const checkpoint = resumption?.message.type === 'read' ? resumption.message.call : version
  const twice = { node, label: { en: `event ${version} twice`, fr: `${version} en double` }, isWrong: true }
  return {
    what: {
      en: `@${node} counted event ${version} a second time, although its totals already included it.`,
      fr: `@${node} a compté une seconde fois l’événement ${version}, que ses totaux comprenaient déjà.`,
    },
    marks: [twice],
    steps: [
      {
        event: first,
        says: { en: `@${node} counts event ${version}.`, fr: `@${node} compte l’événement ${version}.` },
      },
      ...(resumption && checkpoint < version
        ? [
            {
              event: resumption,
              says: {
                en: `After its restart, @${feeder} resumes from its checkpoint, which is at ${checkpoint}.`,
                fr: `Après son redémarrage, @${feeder} repart de son checkpoint, qui en est à ${checkpoint}.`,
              },
            },
          ]
        : []),
      {
        event: delivery,
        says: {
          en: `Another copy of event ${version} reaches @${node}.`,
          fr: `Un autre exemplaire de l’événement ${version} parvient à @${node}.`,
        },
      },
      {
        event: counted,
        says: {
          en: `@${node} does not recognize the copy, and adds it to its totals again.`,
          fr: `@${node} ne reconnaît pas le doublon, et l’ajoute de nouveau à ses totaux.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [arrowOf(violation, delivery, { label: { en: 'redelivery', fr: 'relivraison' } })],
      points: [
        { node, t: first.t, label: { en: `counts ${version}`, fr: `compte ${version}` } },
        { node, t: counted.t, label: { en: `counts ${version}`, fr: `compte ${version}` }, isWrong: true },
      ],
    },
  }
}

/** The events of one version can differ from one delivery to the next, if the store has changed or lost them. */
function explainUnexplainedTotals(event: EventOf<'disk.synced'>): Account {
  const { node } = event
  return {
    what: {
      en: `@${node} saved totals that its new events, each counted once, did not add up to.`,
      fr: `@${node} a enregistré des totaux que ses nouveaux événements, comptés une fois chacun, n’expliquaient pas.`,
    },
    marks: [{ node, label: { en: 'wrong totals', fr: 'totaux faux' }, isWrong: true }],
    steps: [{ event, says: { en: `@${node} saves its new totals.`, fr: `@${node} enregistre ses nouveaux totaux.` } }],
  }
}

const NOTIFICATION = { en: 'The notification', fr: 'La notification' }

export function explainMissingEvent(violation: Run): Account {
  const { byNode } = projectionsAfter(violation)
  const [node, projection] = required(
    Object.entries(byNode).find(([, { behindSince }]) => behindSince?.id === violation.event.evidence[0]),
  )
  const version = liveReach(projection) + 1
  const since = required(violation.evidence[0])
  const wait = formatDuration(violation.event.t - since.t)
  const name =
    violation.variant === 'cqrs'
      ? { en: `version ${version}`, fr: `la version ${version}` }
      : { en: `event ${version}`, fr: `l’événement ${version}` }
  const stored = violation
    .all('disk.written')
    .findLast(
      (event) =>
        event.node === 'store' &&
        (violation.variant === 'cqrs'
          ? snapshotRecords.writtenBy(event)?.at === version
          : event.key === String(version)),
    )
  const lost = violation.all('message.dropped').findLast(({ message }) => carries(message, node, version))
  const skip = violation
    .all('message.delivered')
    .find(
      ({ to, message, t }) =>
        to === node && message.type === 'apply' && !message.row && message.call >= version && t >= since.t,
    )
  const missing = { node, label: { en: `lacks ${version}`, fr: `il manque ${version}` }, isWrong: true }
  const forgotten = lostRecordStep(violation, node, READ_MODELS_KEY, { en: 'its totals', fr: 'ses totaux' })
  const cause =
    forgotten.length === 0 && lost
      ? [lostMessageStep(lost, lost.message.type === 'news' ? NOTIFICATION : undefined)]
      : forgotten
  return {
    what: {
      en: `@${node} had still not applied ${name.en} after waiting ${wait.en} for it, although it had been stored.`,
      fr: `@${node} n’avait toujours pas appliqué ${name.fr} au bout de ${wait.fr}, alors que celui-ci était bien enregistré.`,
    },
    marks: [missing],
    steps: [
      ...(stored
        ? [{ event: stored, says: { en: `@store records ${name.en}.`, fr: `@store enregistre ${name.fr}.` } }]
        : []),
      ...cause,
      ...(skip
        ? [
            {
              event: skip,
              says: {
                en: `@${skip.from} skips ${name.en}, and delivers a later one to @${node}.`,
                fr: `@${skip.from} saute ${name.fr}, et en livre un plus récent à @${node}.`,
              },
            },
          ]
        : []),
      {
        event: violation.event,
        says: {
          en: `The time limit passes, and @${node} still lacks ${name.en}.`,
          fr: `Le délai est écoulé, et il manque toujours ${name.fr} à @${node}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      points: stored
        ? [{ node: 'store', t: stored.t, label: { en: `stores ${version}`, fr: `enregistre ${version}` } }]
        : [],
      bars: [{ ...missing, from: since.t, to: null }],
      line: deadlineAt(violation.event.t),
    },
  }
}

/** True if the message announces this version, or is a step in delivering it to the node. */
function carries(message: Message, node: string, version: number): boolean {
  if (message.type === 'news') return message.at === version
  const isFeed = message.type === 'read' || message.type === 'events' || message.type === 'apply'
  return isFeed && message.whose.startsWith(`${node} `) && message.call === version - 1
}
