// Warnings about timeout settings under which an election, or a client that looks for the leader, cannot work.

import type { SettingsWarning } from '../../pattern-api/parameter.ts'
import { SYNC_MS } from '../../sim/interventions/slowdown.ts'
import { MAX_ATTEMPTS } from '../roles/leaderClient.ts'
import type { ElectionSettings } from './timing.ts'

/** Warnings for any election algorithm. `roundTrips` is the number of round trips that a client's request needs. */
export function electionWarnings(settings: ElectionSettings, roundTrips: number): SettingsWarning[] {
  const heartbeat = settings.heartbeatInterval
  const min = settings.electionTimeoutMin
  const max = settings.electionTimeoutMax
  const requestMs = 2 * roundTrips * settings.latency
  const warnings: SettingsWarning[] = []
  if (max < min)
    warnings.push({
      parameters: ['electionTimeoutMin', 'electionTimeoutMax'],
      text: {
        en: `The maximum election timeout is below the minimum, so every node waits exactly ${min} ms and they tend to start elections together. Raise the maximum above the minimum.`,
        fr: `Le timeout d’élection maximal est inférieur au minimum : tous les nœuds attendent exactement ${min} ms et risquent de lancer une élection en même temps. Choisissez un maximum supérieur au minimum.`,
      },
    })
  if (heartbeat >= min)
    warnings.push({
      parameters: ['heartbeatInterval', 'electionTimeoutMin'],
      text: {
        en: 'Followers can time out between two heartbeats, so they start elections even though the leader is healthy. Make the heartbeat interval much shorter than the election timeout.',
        fr: 'Le timeout d’élection peut expirer entre deux heartbeats : les followers lancent des élections alors que le leader fonctionne. Choisissez un intervalle de heartbeat bien plus court que le timeout d’élection.',
      },
    })
  if (MAX_ATTEMPTS * settings.requestTimeout <= requestMs)
    warnings.push({
      parameters: ['requestTimeout', 'latency'],
      text: {
        en: `A request takes about ${requestMs} ms, so the client uses up its ${MAX_ATTEMPTS} attempts before a response can arrive. Raise the request timeout.`,
        fr: `Une requête prend environ ${requestMs} ms : le client épuise ses ${MAX_ATTEMPTS} tentatives avant qu’une réponse puisse arriver. Augmentez le timeout des requêtes.`,
      },
    })
  return warnings
}

export function raftWarnings(settings: ElectionSettings): SettingsWarning[] {
  const warnings = electionWarnings(settings, 2)
  const roundTripMs = 2 * (settings.latency + SYNC_MS)
  if (settings.heartbeatInterval > 0 && roundTripMs >= settings.electionTimeoutMin)
    warnings.push({
      parameters: ['latency', 'electionTimeoutMin'],
      text: {
        en: `A round trip between servers takes about ${roundTripMs} ms, so the election timeout can expire before the replies arrive. Raft may then never keep a leader. Make the election timeout several times as long as a round trip.`,
        fr: `Un aller-retour entre serveurs prend environ ${roundTripMs} ms : le timeout d’élection peut expirer avant l’arrivée des réponses. Raft risque alors de ne jamais garder de leader. Choisissez un timeout d’élection plusieurs fois supérieur à un aller-retour.`,
      },
    })
  return warnings
}
