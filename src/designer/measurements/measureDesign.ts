// Measures a period of a design's run, in one pass over its trace.
import type { OperationInvoked, TraceEvent } from '../../sim/trace.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { acceptedMessage, messagesIn } from '../objectives/queueEvents.ts'
import { ComponentMeter } from './componentMeter.ts'
import type { Measurements } from './measurements.ts'
import { RequestMeter } from './requestMeter.ts'
import { SpanTracker } from './spans.ts'

interface MeasureOptions {
  /** Default: the start of the run. */
  readonly fromUs?: number
  readonly untilUs: number
  /** Chooses the requests that `requests`, `failures` and `time` cover. Default: those that started in the period. */
  readonly includes?: (request: OperationInvoked<DesignTrace>) => boolean
}

/** `trace` must begin at the start of the run, whatever the period. */
export function measureDesign(
  design: Design,
  trace: Iterable<TraceEvent<DesignTrace>>,
  { fromUs = 0, untilUs, includes = ({ t }) => t >= fromUs }: MeasureOptions,
): Measurements {
  const servers = design.components.filter((component) => component.kind !== 'client')
  const meters = new Map(servers.map((server) => [server.id, new ComponentMeter(server, { fromUs, untilUs })]))
  const components = componentsByNode(design)
  const meterAt = (node: string) => meters.get(components.get(node)?.id ?? node) as ComponentMeter
  const requests = new RequestMeter()
  const tracker = new SpanTracker(design, (span, phase, t) => {
    if (phase === 'sent') requests.addSpan(span)
    else meters.get(span.component)?.addPhase(span, phase, t)
  })

  for (const event of trace) {
    if (event.t > untilUs) break
    tracker.add(event)
    if (event.type === 'operation.invoked' && includes(event)) requests.start(event)
    else if (event.type === 'operation.completed') requests.complete(event)
    else trackMessages(event, meterAt)
  }
  const measured = [...meters].map(([id, meter]) => [id, meter.read()])
  return { ...requests.read(untilUs), components: Object.fromEntries(measured) }
}

/** Follows the messages in the queues. */
function trackMessages(event: TraceEvent<DesignTrace>, meterAt: (node: string) => ComponentMeter): void {
  if (event.type === 'message.sent') {
    const id = acceptedMessage(event)
    if (id !== null) meterAt(event.from).acceptMessage(id, event.t)
  } else if (event.type === 'disk.erased')
    for (const id of messagesIn('message', event)) meterAt(event.node).removeMessage(id, event.t, false)
  else if (event.type === 'disk.synced')
    for (const id of messagesIn('dead', event)) meterAt(event.node).removeMessage(id, event.t, true)
}
