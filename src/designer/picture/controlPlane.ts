// No request goes through the control plane, so it appears only while it has a fault of its own.
import {
  BADGE_RADIUS,
  boxAround,
  drawBadge,
  type FaultTag,
  named,
  note,
  ORIGIN,
  type Part,
  row,
} from '../../drawing/kit.ts'
import { findBarrier } from '../../sim/interventions/activeFaults.ts'
import { CONTROL_PLANE } from '../control/configuration.ts'
import type { Props } from './props.ts'
import { TEXTS } from './texts.ts'

export function controlPlaneNotice(props: Props): Part {
  const faults = faultsOf(props)
  const badge: Part = () => ({
    extent: boxAround(ORIGIN, { width: 2 * BADGE_RADIUS, height: 2 * BADGE_RADIUS }),
    draw: (at, canvas) => drawBadge(canvas, at, faults),
  })
  const notice = named(CONTROL_PLANE, row([badge, note(props.nameOf(CONTROL_PLANE), { hue: 'bad' })], { gap: 'text' }))
  return faults.length > 0 ? notice : (context) => ({ extent: notice(context).extent, draw() {} })
}

export function describeControlPlane(props: Props): string | false {
  const faults = faultsOf(props).map(({ text }) => text)
  return faults.length > 0 && TEXTS[props.lang].about(props.nameOf(CONTROL_PLANE), faults.join(', '))
}

function faultsOf({ topology, faults, faultTags, lang }: Props): readonly FaultTag[] {
  const links = topology.links.filter(({ a }) => a === CONTROL_PLANE)
  const isCutOff = links.length > 0 && links.every(({ a, b }) => findBarrier(faults, a, b) ?? findBarrier(faults, b, a))
  return [
    ...faultTags.ofNode(CONTROL_PLANE),
    ...(isCutOff ? [{ icon: 'drop', text: TEXTS[lang].cutOff } as const] : []),
  ]
}
