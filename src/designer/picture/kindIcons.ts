// The icon of each kind of component, as it appears in a running design.
import { NODE_ICONS } from '../../drawing/kit.ts'
import type { Component } from '../design.ts'

/** SVG paths on a 24 × 24 grid, to be stroked with round ends and not filled. */
export const KIND_ICONS: Readonly<Record<Component['kind'], string>> = {
  client: NODE_ICONS.client,
  cdn: NODE_ICONS.globe,
  gateway: NODE_ICONS.guard,
  'load-balancer': NODE_ICONS.router,
  service: NODE_ICONS.server,
  cache: NODE_ICONS.cache,
  database: NODE_ICONS.database,
  queue: NODE_ICONS.broker,
  worker: NODE_ICONS.worker,
  'third-party': NODE_ICONS.cloud,
}
