// Reads timers from the trace, where a timer's name is its type, followed by what it is about: "callTimeout 7".
import type { NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'

type Timer = { readonly type: string }
type NumberedTimer = Timer & { readonly about: number }
type RunningTimer = NodeSnapshot['timers'][string]

/** The names in the trace of these timer and work events. */
export type TimerName<T extends Timer> = T extends { readonly about: infer About extends number | string }
  ? `${T['type']} ${About}`
  : T['type']

interface TimerReader<T extends Timer> {
  /** The number that the timer is about, if it has this type. */
  about(name: string, type: Extract<T, NumberedTimer>['type']): number | undefined
  /** For a timer that is about something other than a number. */
  hasType(name: string, type: T['type']): boolean
  /** Likewise, the node's running timers of this type. */
  ofType(node: NodeSnapshot | undefined, type: T['type']): RunningTimer[]
  running(node: NodeSnapshot | undefined, name: TimerName<T>): RunningTimer | undefined
  /** The node's running timers of this type, each with the number that it is about. */
  allRunning(
    node: NodeSnapshot | undefined,
    type: Extract<T, NumberedTimer>['type'],
  ): (RunningTimer & { readonly about: number })[]
}

const hasType = (name: string, type: string) => name === type || name.startsWith(`${type} `)

function readAbout(name: string, type: string): number | undefined {
  return name[type.length] === ' ' && name.startsWith(type) ? Number(name.slice(type.length + 1)) : undefined
}

export function timerReader<T extends Timer>(): TimerReader<T> {
  return {
    about: readAbout,
    hasType,
    ofType: (node, type) =>
      Object.entries(node?.timers ?? {}).flatMap(([name, timer]) => (hasType(name, type) ? timer : [])),
    running: (node, name) => node?.timers[name],
    allRunning: (node, type) =>
      Object.entries(node?.timers ?? {}).flatMap(([name, { set, due }]) => {
        const about = readAbout(name, type)
        return about === undefined ? [] : [{ about, set, due }]
      }),
  }
}
