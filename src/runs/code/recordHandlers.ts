// Simulates a run again, and notes what its trace leaves out: the input and the output of each of the learner's handlers.
import type { Contract } from '../../exercises/contract.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { GuestCall, GuestRequest } from '../../sandbox/guestRuntime.ts'
import { loadProgram, type ProgramObserver } from '../../sandbox/loadProgram.ts'
import type { KernelObserver, StepStart } from '../../sim/kernel/kernel.ts'
import type { MachineAction } from '../../sim/machine/step.ts'
import type { Run } from '../../sim/run.ts'
import { createSimulation } from '../../sim/simulation.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { loadPatternOf } from '../patternOfRun.ts'

/** Recording stops at either limit. The characters are those of the nodes' distinct memories and disks. */
const EVENTS_MAX = 200_000
const CHARACTERS_MAX = 200_000_000
const EVENTS_PER_BATCH = 500

export type NodeData = Pick<GuestRequest, 'memory' | 'disk'>

export interface HandlerRecord extends StepStart {
  readonly request: GuestRequest
  readonly calls: { readonly call: GuestCall; readonly actions: readonly MachineAction[] }[]
  /** The actions that the kernel executed, in order, each with the id of the next trace event. */
  readonly executed: Map<object, number>
  /** Missing if the handler failed. */
  after?: NodeData
}

export interface HandlerRecording {
  readonly contract: Contract
  readonly trace: readonly TraceEvent[]
  readonly records: readonly HandlerRecord[]
  /** When recording stopped (µs), if that was before the end of the run. */
  readonly cutAt: number | null
}

export async function recordHandlers(run: Run): Promise<HandlerRecording> {
  const recorder = createRecorder()
  let contract: Contract | undefined
  const pattern = await loadPatternOf(run, (source, exercise, base) => {
    contract = exercise.contract
    return loadProgram(source, exercise, base, recorder.observer)
  })
  if (!pattern || !contract) throw new Error('The run has no program.')
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const simulation = createSimulation(run, pattern, settings, { observer: recorder.observer })
  const { trace } = simulation
  while (!simulation.ended && trace.length < EVENTS_MAX && !recorder.isFull())
    simulation.advance(run.until, EVENTS_PER_BATCH)
  // A slow-call fault makes the kernel discard a step, and repeat it later.
  const isKept = ({ node, firstEvent }: HandlerRecord, index: number) => {
    const event = trace[firstEvent]
    const isOwnEvent = recorder.records[index + 1]?.firstEvent !== firstEvent
    return !(isOwnEvent && event?.type === 'work.delayed' && event.node === node)
  }
  return { contract, trace, records: recorder.records.filter(isKept), cutAt: simulation.ended ? null : simulation.now }
}

function createRecorder() {
  const records: HandlerRecord[] = []
  const latest = new Map<string, HandlerRecord>()
  const texts = new Map<string, string>()
  let characters = 0
  let step: StepStart

  /** Most events change nothing, so equal texts share one copy. */
  function share(text: string): string {
    const known = texts.get(text)
    if (known !== undefined) return known
    texts.set(text, text)
    characters += text.length
    return text
  }

  const observer: KernelObserver & ProgramObserver = {
    onStep(start) {
      step = start
    },
    onHandler(input) {
      const request = { ...input, memory: input.memory && share(input.memory), disk: share(input.disk) }
      const record: HandlerRecord = { ...step, request, calls: [], executed: new Map() }
      records.push(record)
      latest.set(step.node, record)
    },
    onCall: (call, actions) => records.at(-1)?.calls.push({ call, actions }),
    onReturn(memory, disk) {
      const record = records.at(-1)
      if (record) record.after = { memory: share(memory), disk: share(disk) }
    },
    onAction: (node, action, nextEvent) => latest.get(node)?.executed.set(action, nextEvent),
  }
  return { records, observer, isFull: () => characters > CHARACTERS_MAX }
}
