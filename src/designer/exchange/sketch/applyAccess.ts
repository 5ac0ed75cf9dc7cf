// Makes the requests to a component read or write, as the HTTP methods in an imported file say.
import type { Client, Design } from '../../design.ts'
import { clientsOf, sourcesOf } from '../../document/wiring.ts'
import { editComponent, isCaller, mapRoutes, mapSteps } from '../../editing/changes.ts'
import { withoutCache } from '../../editing/defaultSteps.ts'
import { reaches } from '../../editing/reach.ts'
import { reroute } from '../../editing/reroute.ts'
import { receivedRoutes, withoutRoute } from '../../editing/routes.ts'
import type { Access } from './sketch.ts'

/** Returns null if the methods decide neither the clients' routes nor a caller's steps. */
export function applyAccess(design: Design, id: string, access: Access): Design | null {
  const senders = design.components.filter(
    (one) => isCaller(one) && one.id !== id && reaches(design, one.id, id, 'calls-and-messages'),
  )
  const clients = clientsOf(design).filter((client) => reaches(design, client.id, id, 'calls'))
  if (senders.length === 0 && clients.length > 0)
    return reroute(
      clients.reduce((edited, client) => setRoutes(edited, client, id, access), design),
      design,
    )
  const isCalledDirectly = senders.some((sender) => sourcesOf(design, id).includes(sender.id))
  return isCalledDirectly ? setCalls(design, id, access) : null
}

/** A client that both reads and writes there loses the other sort. A single route changes its sort. */
function setRoutes(design: Design, client: Client, id: string, access: Access): Design {
  const alone = design.components.filter((one) => one.kind !== 'client' || one.id === client.id)
  const routes = receivedRoutes({ ...design, components: alone }, id)
  const writes = access !== 'read'
  const wrong = routes.filter((route) => client.writes.includes(route) !== writes)
  if (wrong.length < routes.length)
    return access === 'both' ? design : editComponent(design, client.id, wrong.reduce(withoutRoute, client))
  const others = client.writes.filter((route) => !wrong.includes(route))
  if (!writes) return editComponent(design, client.id, { writes: others })
  // A call through a cache would still be a read.
  const components = design.components.map((one) =>
    isCaller(one)
      ? mapRoutes(one, (steps, route) =>
          mapSteps(steps, (step) => (wrong.includes(route) && 'call' in step ? withoutCache(step) : step)),
        )
      : one,
  )
  return editComponent({ ...design, components }, client.id, { writes: [...others, ...wrong] })
}

/** With both sorts of method, each call does as the request that it serves. */
function setCalls(design: Design, id: string, access: Access): Design {
  if (access === 'both') return design
  const components = design.components.map((one) =>
    isCaller(one)
      ? mapRoutes(one, (steps) =>
          mapSteps(steps, (step) =>
            'call' in step && step.call === id && !step.cache ? { ...step, write: access === 'write' } : step,
          ),
        )
      : one,
  )
  return { ...design, components }
}
