// A service instance. It serves requests, registers itself and sends heartbeats, like Eureka's DiscoveryClient.
// Simplified: acknowledgements are left out. After a crash, an instance resumes its heartbeats, and registers again only
// if the registry rejects one.

import type { ExtraHandlers, Lifecycle, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import { between } from '../../../sim/random.ts'
import type { RegistrySettings } from '../parameters.ts'
import { type RegistryTrace, send, startTimer } from './trace.ts'

const register = send('registry', { type: 'register' })

const lifecycle: Lifecycle<unknown, RegistrySettings> = {
  // Heartbeats are staggered, unless the jitter is 0.
  onStart: ({ settings, random }) => [
    startTimer(settings.jitter === 0 ? 0 : between(random, 1, settings.renewInterval), 'renew'),
  ],
  onLeave: () => [send('registry', { type: 'cancel' })],
}

const registrationHandlers: ExtraHandlers<unknown, RegistrySettings> = () => ({
  join: () => ({ effects: [register] }),
  renew: ({ settings }) => ({
    effects: [send('registry', { type: 'renew' }), startTimer(settings.renewInterval, 'renew')],
  }),
  unknown: () => ({ effects: [register] }),
})

export const instanceOptions: ServerOptions<unknown, RegistrySettings, RegistryTrace> = {
  extraHandlers: registrationHandlers,
  lifecycle,
}
