// What a user can do in the lab, through the code behind its controls. A number chooses among the targets.
import { addAtPlayhead, interventionTime } from '../../../src/app/lab/faults/activeFaults.ts'
import { currentToolContext } from '../../../src/app/lab/faults/toolsetOf.ts'
import { setTraffic } from '../../../src/app/lab/faults/traffic.ts'
import { findOfferedRequest } from '../../../src/app/lab/requests/offeredRequest.ts'
import { performAction, performTool } from '../../../src/app/lab/stage/performAction.ts'
import { takeStep } from '../../../src/app/lab/status/takeStep.ts'
import { findLastingFaults } from '../../../src/impact/withRepairs.ts'
import { pauseAt, playhead, usePlayback } from '../../../src/session/playback/playback.ts'
import { openSide, type Side } from '../../../src/session/side.ts'
import { recording, useSession } from '../../../src/session/store.ts'
import { twin } from '../../../src/session/twin.ts'
import { allLinks } from '../../../src/sim/model.ts'
import { availableActions } from '../../../src/sim/operatorActions.ts'
import { nodesInvolvedIn } from '../../../src/sim/trace.ts'
import { applyGlobalTool, applyTool, createIsolateAction } from '../../../src/view/input/tools/tools.ts'
import { choicesOf, isToolOffered, TOOLS, type Tool } from '../../../src/view/input/tools/toolset.ts'
import type { Selection } from '../../../src/view/selection.ts'

export type UserAction = (n: number) => void

const pick = <T>(items: readonly T[], n: number): T | undefined => items[n % items.length]

function openRun() {
  const { run, pattern, topology } = useSession.getState()
  if (!run || !pattern || !topology) throw new Error('No run is open.')
  return { run, pattern, topology, ids: topology.nodes.map(({ id }) => id) }
}

export const shownSides = (): Side[] => (useSession.getState().comparison ? [openSide, twin] : [openSide])

/** The node that has just acted, if there is one: a fault on it is the most likely to undo something. */
function latestActor(n: number): string {
  const { events, snapshot } = openSide.frames.current()
  const event = events.at(snapshot.index - 1)
  return pick(event ? nodesInvolvedIn(event) : [], n) ?? pick(openRun().ids, n) ?? ''
}

function useTool(n: number): void {
  const context = currentToolContext(pick(shownSides(), n))
  const tools = TOOLS.flatMap((kind): Tool[] => [
    { kind },
    ...choicesOf(kind, context.toolset).map((choice) => ({ kind, choice })),
  ]).filter((tool) => tool.kind !== 'select' && isToolOffered(tool, context.toolset))
  const tool = pick(tools, n >> 1) ?? { kind: 'crash' }
  const link = pick(allLinks(openRun().topology), n >> 8)
  const message = pick([...context.snapshot.flights.keys()], n >> 8)
  const targets: Selection[] = [
    { kind: 'node', id: latestActor(n >> 8) },
    ...(link ? [{ kind: 'link', a: link.a, b: link.b } as const] : []),
    ...(message === undefined ? [] : [{ kind: 'message', id: message } as const]),
  ]
  const actions = targets.flatMap((target) => applyTool(tool, target, context) ?? [])
  performAction(applyGlobalTool(tool, context) ?? pick(actions, n >> 12) ?? null)
}

export const GESTURES: Readonly<Record<string, UserAction>> = {
  tool: useTool,
  crash: (n) => performTool({ kind: 'crash' }, { kind: 'node', id: latestActor(n) }),
  pause: (n) => performTool({ kind: 'pause' }, { kind: 'node', id: latestActor(n) }),
  isolate: (n) => performAction(createIsolateAction([latestActor(n)], openRun().ids, currentToolContext())),
  heal: () => performAction(applyGlobalTool({ kind: 'heal' }, currentToolContext())),
  ramp: () => performAction(applyGlobalTool({ kind: 'traffic', choice: 'rise' }, currentToolContext())),
  traffic(n) {
    const at = interventionTime()
    useSession.getState().applyEdit(setTraffic(pick([0.5, 1, 2], n) ?? 1, at), at)
  },
  request() {
    const { run, pattern, topology } = openRun()
    const offered = findOfferedRequest(pattern, run, topology)
    if (offered) addAtPlayhead((at) => offered.press(openSide.frames.current().snapshot, at).request)
  },
  operate(n) {
    const { pattern, topology } = openRun()
    const { nodes } = openSide.frames.current().snapshot
    const offers = topology.nodes.flatMap((spec) => {
      const actions = availableActions(spec, pattern.roles[spec.role], false, nodes[spec.id]?.context)
      return Object.keys(actions).map((action) => ({ node: spec.id, action }))
    })
    const offer = pick(offers, n)
    if (offer) addAtPlayhead((at) => ({ kind: 'do', ...offer, at }))
  },
  repair() {
    const { run, pattern, topology } = openRun()
    const nodes = Object.values(openSide.frames.current().snapshot.nodes)
    const faults = findLastingFaults(run, pattern, topology.nodes, nodes, interventionTime())
    if (faults.length > 0 && run.challenge === undefined) takeStep({ kind: 'repair', faults }, pattern)
  },
}

export const MOVES: Readonly<Record<string, UserAction>> = {
  step(n) {
    for (let count = 0; count <= n % 8; count++) usePlayback.getState().stepEvent(1)
  },
  stepBack: () => usePlayback.getState().stepEvent(-1),
  stepChart() {
    const next = [...recording().events].flatMap(({ instances = [] }) => instances).find(({ t }) => t > playhead())
    if (next) pauseAt(next.t)
  },
  seek: (n) => usePlayback.getState().seek((openRun().run.until * (n % 100)) / 100),
  end: () => usePlayback.getState().seekToEnd(),
  play: () => usePlayback.getState().toggle(),
}

/** These may change the past. */
export const REWRITES: Readonly<Record<string, UserAction>> = {
  undo: () => useSession.getState().undo(),
  setting(n) {
    const { settings, setParameter } = useSession.getState()
    const switches = Object.keys(settings).filter((id) => typeof settings[id] === 'boolean')
    const id = pick(switches, n)
    if (id) setParameter(id, !settings[id])
  },
}
