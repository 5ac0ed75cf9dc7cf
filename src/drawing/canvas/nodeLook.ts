// How a node looks, given its kind, state and faults. Pictures and the Network view both follow these rules, so that
// crashed, paused, overloaded and leader look the same everywhere.
import type { NodeKind, Role, Tone } from '../../pattern-api/role.ts'
import type { NodeStatus } from '../../sim/replay/nodeSnapshot.ts'
import type { Paint } from './canvas.ts'
import type { FaultIcon } from './faultIcons.ts'
import { DASHES, OUTLINE, toneColour, washColour } from './style.ts'

/** Paths on a 24 × 24 grid. A peer shows its name instead, if the name is short enough. */
export const NODE_ICONS: Readonly<Record<NodeKind, string>> = {
  client: 'M12 4a3.6 3.6 0 1 0 0 7.2A3.6 3.6 0 0 0 12 4zM4.8 20.2c.4-3.7 3.2-6 7.2-6s6.8 2.3 7.2 6',
  device: 'M18 7V5H4v11M1.5 19H12M15.5 10h7v10h-7z',
  server: 'M4 4.5h16v6.2H4zM4 13.3h16v6.2H4zM7.2 7.6h.3M7.2 16.4h.3',
  peer: 'M4 4.5h16v6.2H4zM4 13.3h16v6.2H4zM7.2 7.6h.3M7.2 16.4h.3',
  router: 'M3 12h18M9.5 12 20 5.5M9.5 12 20 18.5',
  guard: 'M12 3.2 19.5 6v5.6c0 4.4-3 7.6-7.5 9.2-4.5-1.6-7.5-4.8-7.5-9.2V6z',
  breaker:
    'M2 15h4M18 15h4M7.5 14l9-7M7.5 13.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM16.5 13.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3z',
  coordinator: 'M9.5 3.5h5v5h-5zM3 15.5h5v5H3zM16 15.5h5v5h-5zM12 8.5V12M5.5 15.5V12h13v3.5',
  broker: 'M2.5 7h19M2.5 17h19M6.5 10v4M12 10v4M17.5 10v4',
  database: 'M4.5 6.4c0-3.9 15-3.9 15 0s-15 3.9-15 0v11.2c0 3.9 15 3.9 15 0V6.4M4.5 12c0 3.9 15 3.9 15 0',
  cache: 'M6.5 6.5h11v11h-11zM10 3v3.5M14 3v3.5M10 17.5V21M14 17.5V21M3 10h3.5M3 14h3.5M17.5 10H21M17.5 14H21',
  worker:
    'M12 6a6 6 0 1 0 0 12 6 6 0 0 0 0-12zM12 10a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM12 3v3M12 18v3M3 12h3M18 12h3M5.6 5.6l2.2 2.2M16.2 16.2l2.2 2.2M5.6 18.4l2.2-2.2M16.2 7.8l2.2-2.2',
  phone: 'M8.5 2.5h7a2 2 0 0 1 2 2v15a2 2 0 0 1-2 2h-7a2 2 0 0 1-2-2v-15a2 2 0 0 1 2-2zM11 18.5h2',
  laptop: 'M4.5 5.5h15v10h-15zM2 19h20',
  app: 'M3 4.5h18v15H3zM3 9h18M6 6.8h.3M8.8 6.8h.3',
  bank: 'M3 9l9-5.5L21 9zM6 12v5.5M10 12v5.5M14 12v5.5M18 12v5.5M3 20.5h18',
  atm: 'M6.5 11H3V4.5h18V11h-3.5M6.5 8h11v12h-11zM12 12a2 2 0 1 0 0 4 2 2 0 0 0 0-4z',
  payments: 'M2.5 5.5h19v13h-19zM2.5 10h19M6 15h4',
  shop: 'M5 8h14l1 12.5H4zM9 11V6.5a3 3 0 0 1 6 0V11',
  warehouse: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9',
  shipping: 'M14 16V6H2v10h20v-3l-3-4h-5M4.5 16v1a2 2 0 0 0 4 0v-1M15.5 16v1a2 2 0 0 0 4 0v-1',
  mail: 'M3 5.5h18v13H3zM3 6l9 7 9-7',
  chart: 'M4 4v16h16M9 16v-4M13.5 16V7M18 16v-6',
  globe: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM3 12h18M12 3c-5.5 5-5.5 13 0 18 5.5-5 5.5-13 0-18z',
  cloud: 'M7 18.5a4.5 4.5 0 0 1-.7-8.9 6 6 0 0 1 11.6 1 4 4 0 0 1-.4 7.9z',
}

export const CROWN_ICON = 'M3.5 19 1.5 7l5.8 4.4L12 3.5l4.7 7.9L22.5 7l-2 12z'

export function kindOf(role: Pick<Role, 'kind' | 'client'> | undefined): NodeKind {
  return role?.kind ?? (role?.client ? 'client' : 'server')
}

/** States in these tones are routine, and leave the node neutral. */
export const ROUTINE_TONES: readonly Tone[] = ['calm', 'good', 'neutral']

/** Returns the tone of a node's state. A client spends most of its time waiting, so for a client that is routine. */
export function notableToneOf(role: Pick<Role, 'client' | 'states'> | undefined, state: string): Tone {
  const tone = role?.states[state]?.tone ?? 'neutral'
  return role?.client && tone === 'waiting' ? 'neutral' : tone
}

/** Returns the tone of a fault's badge and note. A fault that only slows a node down is a warning. */
export function faultToneOf(icon: FaultIcon): Tone {
  return icon === 'slow' || icon === 'pause' || icon === 'skew' || icon === 'delay' ? 'warning' : 'bad'
}

/** Returns the paint of a node's body. A notable state takes precedence over a fault, which also has a badge. */
export function nodePaintOf(status: NodeStatus, stateTone: Tone, fault: FaultIcon | undefined): Paint {
  const neutral = { fill: 'var(--surface)', stroke: 'var(--node-outline)', strokeWidth: OUTLINE.normal }
  if (status === 'crashed') return { ...neutral, fill: 'var(--empty)', dashes: DASHES }
  if (status === 'away') return { ...neutral, fill: 'var(--paper)', dashes: DASHES }
  const tone = ROUTINE_TONES.includes(stateTone) ? fault && faultToneOf(fault) : stateTone
  if (!tone) return neutral
  const dashes = status === 'paused' ? DASHES : undefined
  return { fill: washColour(tone), stroke: toneColour(tone), strokeWidth: OUTLINE.strong, dashes }
}
