// Reports the servers that the load balancer says it has removed or put back, without guessing at the program's reasons.
import type { Captions } from '../../pattern-api/caption.ts'
import { PRIMARY } from '../../patterns/load-balancing/protocol/failover.ts'
import type { LoadBalancingTrace } from '../../patterns/load-balancing/protocol/trace.ts'
import { mentionAll } from '../../text/mentions.ts'
import { shownBy } from './balancerModel.ts'

const missingFrom = (list: readonly string[], servers: readonly string[]) =>
  mentionAll(servers.filter((server) => !list.includes(server)))

/** The state is the list of servers that are out of rotation. */
export const captions = (): Captions<readonly string[], LoadBalancingTrace> => ({
  start: [],
  next: (wereDown, event, emit) => {
    const { down } = shownBy(event)
    if (!down) return wereDown
    const removed = missingFrom(wereDown, down)
    const restored = missingFrom(down, wereDown)
    const says = removed.en
      ? { en: `The load balancer takes ${removed.en} out of rotation.`, fr: `Le load balancer retire ${removed.fr}.` }
      : {
          en: `The load balancer puts ${restored.en} back in rotation.`,
          fr: `Le load balancer réintègre ${restored.fr}.`,
        }
    if (removed.en || restored.en) emit({ node: PRIMARY, says })
    return down
  },
})
