import type { LocalizedText } from '../text/localizedText.ts'
import type { Component, FaultKind, SystemFaultKind } from './design.ts'

/** In the order in which a request usually meets them. */
export const KIND_NAMES: Readonly<Record<Component['kind'], LocalizedText>> = {
  client: { en: 'Client', fr: 'Client' },
  cdn: { en: 'CDN', fr: 'CDN' },
  gateway: { en: 'Gateway', fr: 'Passerelle' },
  'load-balancer': { en: 'Load balancer', fr: 'Répartiteur de charge' },
  service: { en: 'Service', fr: 'Service' },
  cache: { en: 'Cache', fr: 'Cache' },
  database: { en: 'Database', fr: 'Base de données' },
  queue: { en: 'Queue', fr: 'File de messages' },
  worker: { en: 'Worker', fr: 'Worker' },
  'third-party': { en: 'Third party', fr: 'Service tiers' },
}

export const FAULT_NAMES: Readonly<Record<FaultKind | SystemFaultKind, LocalizedText>> = {
  kill: { en: 'Killed', fr: 'Tué' },
  crash: { en: 'Silent', fr: 'Muet' },
  slow: { en: 'Slow', fr: 'Lent' },
  'all-slow': { en: 'All slow', fr: 'Tous lents' },
  'cut-off': { en: 'Cut off', fr: 'Isolé' },
  zone: { en: 'Loss of a zone', fr: 'Perte d’une zone' },
  'rolling-restart': { en: 'Rolling restart', fr: 'Redémarrage progressif' },
}
