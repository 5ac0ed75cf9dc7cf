import type { SettingsOf } from '../../pattern-api/parameter.ts'
import { commonParameters, number, safeguard } from '../../pattern-parts/parameters.ts'
import { ids } from '../../pattern-parts/topologies.ts'

export const CLOCK_VARIANTS = ['lamport', 'vector', 'wallClock']
export const BROADCAST_VARIANTS = ['causalBroadcast', 'totalOrderBroadcast']

export const isBroadcast = (variant: string) => BROADCAST_VARIANTS.includes(variant)

export const parameters = [
  safeguard('mergeOnReceive', {
    title: { en: 'Merge received timestamps', fr: 'Fusion des estampilles reçues' },
    help: {
      en: 'A node takes the maximum of its clock and each timestamp that it receives. If off, it only counts its own events, so an effect can get a lower timestamp than its cause.',
      fr: 'Un nœud prend le maximum entre son horloge et chaque estampille reçue. Sinon, il ne compte que ses propres événements, et un effet peut recevoir une estampille inférieure à celle de sa cause.',
    },
    variants: ['lamport', 'vector'],
  }),
  safeguard('holdBack', {
    title: { en: 'Hold-back queue', fr: 'File de rétention' },
    help: {
      en: 'A message waits in a queue until it can be delivered in the right order. If off, it is delivered on arrival, so a reply can appear before its question.',
      fr: 'Un message attend dans une file jusqu’à ce qu’il puisse être livré dans le bon ordre. Sinon, il est livré dès son arrivée, et une réponse peut précéder sa question.',
    },
    variants: BROADCAST_VARIANTS,
  }),
  number('nodes', null, [2, 5], 3, {
    title: { en: 'Number of nodes', fr: 'Nombre de nœuds' },
    help: {
      en: 'Every node is linked to all the others. A vector timestamp has one counter per node.',
      fr: 'Chaque nœud est relié à tous les autres. Une estampille vectorielle contient un compteur par nœud.',
    },
  }),
  ...commonParameters({ requestRate: 2, requestRateMax: 20, latency: 10, jitter: 2 }),
]

export type ClockSettings = SettingsOf<typeof parameters>

export const nodesOf = ({ nodes }: ClockSettings) => ids('n', nodes)
