// One end of the TCP connection under MQTT. Packets arrive once and in order, or else the connection ends. Each packet
// carries its connection's id (`line`) and a sequence number (`place`), so a gap reveals a loss.
// Simplified: TCP retransmits for minutes before it gives up, whereas here the first loss ends the connection.
import { merge } from '../../../sim/merge.ts'

export interface Connection {
  /** Increases with each new connection. */
  readonly id: number
  /** The number of packets sent and received. */
  readonly sent: number
  readonly received: number
}

export type Numbered<Packet> = Packet & { readonly line: number; readonly place: number }

export function numberPackets<Packet extends object>(
  line: Connection,
  packets: readonly Packet[],
): readonly [Connection, readonly Numbered<Packet>[]] {
  const { id, sent } = line
  return [
    { ...line, sent: sent + packets.length },
    packets.map((packet, index) => merge(packet, { line: id, place: sent + index + 1 })),
  ]
}

/** Returns `gap` if an earlier packet was lost. */
export function checkSequence({ received }: Connection, { place }: Numbered<unknown>): 'next' | 'duplicate' | 'gap' {
  if (place <= received) return 'duplicate'
  return place === received + 1 ? 'next' : 'gap'
}
