export const MONITOR = 'n1'

export type Heartbeat = { readonly type: 'heartbeat' }

/** SWIM's messages. `round` is the number of the protocol period, and `about` is the server being probed. */
export type Ping = { readonly type: 'ping'; readonly round: number }
export type PingReq = { readonly type: 'pingReq'; readonly about: string; readonly round: number }
export type Ack = { readonly type: 'ack'; readonly about: string; readonly round: number }
