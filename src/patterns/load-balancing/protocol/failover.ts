// Failover between two load balancers that share a virtual IP address (VRRP, RFC 9568, as implemented by keepalived).
// The active one sends an advertisement every second, and the standby takes over when the advertisements stop. The
// primary reclaims the address whenever it is up.
// Simplified: the client receives the advertisements itself. In a real network, the switches redirect the traffic.
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import { send, startTimer } from './trace.ts'

export const PRIMARY = 'balancer'
export const STANDBY = 'balancer2'

const ADVERTISEMENT_INTERVAL_MS = 1000
const STANDBY_PRIORITY = 100

/** VRRP's `Active_Down_Interval`: three advertisement intervals, plus a skew time that depends on the priority. */
export const FAILOVER_TIMEOUT_MS =
  3 * ADVERTISEMENT_INTERVAL_MS + Math.floor(((256 - STANDBY_PRIORITY) * ADVERTISEMENT_INTERVAL_MS) / 256)

export const balancersOf = ({ standby }: LoadBalancingSettings) => (standby ? [PRIMARY, STANDBY] : [PRIMARY])

/** Announces that this load balancer holds the address, and schedules the next announcement. */
export function advertise(id: string, settings: LoadBalancingSettings): readonly Effect[] {
  if (!settings.standby) return []
  const peer = id === PRIMARY ? STANDBY : PRIMARY
  return [send(['client', peer], { type: 'advert' }), startTimer(ADVERTISEMENT_INTERVAL_MS, 'advertise')]
}
