// Simulates a specimen's run, and gives the frame and the moment at any instant of it.
import type { Moment } from '../src/drawing/moment.ts'
import type { Role } from '../src/pattern-api/role.ts'
import { send, startTimer, type TimerFired } from '../src/pattern-parts/node/effects.ts'
import { reducerMachine } from '../src/pattern-parts/node/reducerMachine.ts'
import { faultsAt } from '../src/sim/interventions/activeFaults.ts'
import type { Model, Topology } from '../src/sim/model.ts'
import type { Received } from '../src/sim/node.ts'
import { createRecording } from '../src/sim/replay/recording.ts'
import { createSimulation } from '../src/sim/simulation.ts'
import { toyRun } from '../src/sim/testing.ts'
import { US_PER_MS } from '../src/sim/time.ts'
import { createConstantPace, type Frame } from '../src/view/frame.ts'
import { createMomentBuilder, type PictureSubject } from '../src/view/picture/moment.ts'
import { DURATION, type Specimen, type SpecimenLink, type SpecimenNode } from './specimen.ts'

export type Viewer = Pick<PictureSubject, 'lang' | 'reducesMotion'>

export interface SimulatedSpecimen {
  frameAt(t: number, playing: boolean): Frame
  momentOf(frame: Frame, viewer: Viewer): Moment
}

const UNTITLED = { en: '', fr: '' }

export function simulateSpecimen(specimen: Specimen): SimulatedSpecimen {
  const { nodes = [], links = [], faults = [], highlighted = [], hidden = [] } = specimen
  const topology = topologyOf(nodes, links)
  const roles = Object.fromEntries(nodes.map((node) => [node.id, roleOf(node, links)]))
  const model: Model = { roles, operations: {}, claims: [], topology: () => topology, workload: () => NO_WORKLOAD }
  const run = toyRun(faults, DURATION / US_PER_MS)
  const simulation = createSimulation(run, model, {})
  simulation.advance(DURATION)
  const recording = createRecording(nodes.map(({ id }) => id))
  recording.append(0, simulation.trace)

  // A message's type is the name of its tone.
  const messages = Object.fromEntries(tonesOf(links).map((tone) => [tone, { title: UNTITLED, tone }]))
  const subject = { patternStyles: { roles, messages }, topology, settings: {}, variant: '', highlighted, hidden }
  return {
    frameAt: (t, playing) => ({
      t,
      gestureUs: t,
      playing,
      speed: 1,
      pace: createConstantPace(1),
      snapshot: recording.snapshotAt(t),
      faults: faultsAt(run.interventions, t),
      events: recording.events,
      outcomeOf: recording.messageOutcome,
    }),
    momentOf: (frame, viewer) => createMomentBuilder({ ...subject, ...viewer })(frame, undefined),
  }
}

const NO_WORKLOAD = {
  next(): never {
    throw new Error('A specimen has no request rate.')
  },
}

function tonesOf(links: readonly SpecimenLink[]) {
  return links.flatMap(({ sends = 'request', reply }) => (reply ? [sends, reply] : [sends]))
}

function topologyOf(nodes: readonly SpecimenNode[], links: readonly SpecimenLink[]): Topology {
  return {
    nodes: nodes.map(({ id, name, isAway }) => ({
      id,
      role: id,
      ...(name && { name }),
      ...(isAway && { member: 'away' }),
    })),
    links: links.map(({ a, b, latencyMs = 1000 }) => ({ a, b, latencyMs, jitterMs: 0 })),
    arrangement: 'columns',
  }
}

/** Each node has a role of its own. It sends on the links that start at it, and replies on those that end at it. */
function roleOf({ id, kind = 'server', tone = 'neutral' }: SpecimenNode, links: readonly SpecimenLink[]): Role {
  const sendOn = (index: number) => {
    const { a, b, everyMs, sends = 'request' } = links[index] as SpecimenLink
    return a === id && everyMs ? [send(b, { type: sends }), startTimer(everyMs, 'tick', index)] : []
  }
  const receive = (_: object, { from }: Received<{ type: string }>) => {
    const type = links.find(({ a, b }) => a === from && b === id)?.reply
    return { effects: type ? [send(from, { type })] : [] }
  }
  const machine = reducerMachine({
    id,
    start: () => ({}),
    // The first message waits for a timer, so that it leaves after the faults that start with the run.
    onStart: () => links.map((_, index) => startTimer(0, 'tick', index)),
    on: {
      ...Object.fromEntries(tonesOf(links).map((type) => [type, receive])),
      tick: (_, { about }: TimerFired) => ({ effects: sendOn(about) }),
    },
    states: { running: { guard: 'always', when: () => true } },
  })
  return { title: UNTITLED, kind, machine, states: { running: { title: UNTITLED, tone } }, show: () => ({}) }
}
