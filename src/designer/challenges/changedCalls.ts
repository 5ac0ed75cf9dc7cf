// Checks that each request of an answer still does the work that it did in the starting design.
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { findComponent } from '../document/wiring.ts'
import type { DesignChallenge } from './challenge.ts'
import { type Call, followRequest } from './requestPath.ts'
import * as texts from './texts.ts'

export function* changedCalls(challenge: DesignChallenge, design: Design): Generator<LocalizedText> {
  const { start } = challenge
  const nameOf = (id: string) => findComponent(design, id)?.name ?? id
  for (const client of start.components.filter((component) => component.kind === 'client'))
    for (const route of Object.keys(client.routes)) {
      const { calls, unreliableQueues } = followRequest(design, start, client, route)
      for (const { id, hasWorkers } of unreliableQueues)
        yield hasWorkers ? texts.unequalWorkers(nameOf(id)) : texts.notDrained(nameOf(id))
      const unmatched = new Set(calls)
      for (const original of followRequest(start, start, client, route).calls) {
        const call = [...unmatched].find(({ from, to }) => from === original.from && to === original.to)
        if (!call) return yield texts.bypassed(nameOf(original.from), nameOf(original.to))
        unmatched.delete(call)
        yield* changesTo(challenge, original, call, nameOf(call.to))
      }
      for (const { from, to } of unmatched) yield texts.extraCall(nameOf(from), nameOf(to))
    }
}

function* changesTo(challenge: DesignChallenge, original: Call, call: Call, name: string): Generator<LocalizedText> {
  if (call.isQueued && !original.isQueued && !challenge.queueObjectives) yield texts.deferred(name)
  if (call.isOptional && call.to !== challenge.dispensable) yield texts.madeOptional(name)
  if (call.write !== original.write) yield original.write ? texts.mustWrite(name) : texts.mustRead(name)
  if (call.cache !== original.cache) yield texts.cachingChanged(name)
}
