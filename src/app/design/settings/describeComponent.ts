import type { Component } from '../../../designer/design.ts'
import { autoscaleOf } from '../../../designer/nodeIds.ts'
import type { Language } from '../../../text/localizedText.ts'
import { operationTexts } from './operationTexts.ts'

/** ["Orders × 2", "failover", "zone A"], where `title` is "Orders". */
export function describeComponent(title: string, component: Component, language: Language): string[] {
  if (component.kind === 'client') return [title]
  const t = operationTexts[language].facts
  const { replicas, zone } = component
  const max = autoscaleOf(component)?.max
  const { failover, lagMs } = component.kind === 'database' ? component : {}
  return [
    max ? `${title} × ${replicas}–${max}` : replicas > 1 ? `${title} × ${replicas}` : title,
    failover && t.failover,
    lagMs && t.lag,
    zone && (zone === 'regional' ? t.regional : t.zone(zone)),
  ].filter((fact) => typeof fact === 'string')
}
