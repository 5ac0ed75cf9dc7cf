// The captions of each variant, and the reasons why a request can fail.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { failureCaptions } from '../../../pattern-parts/views/failureCaptions.ts'
import { combineCaptions } from '../../../pattern-parts/views/folds.ts'
import type { OperationInvoked } from '../../../sim/trace.ts'
import { type ClockSettings, isBroadcast } from '../parameters.ts'
import type { ClockTrace } from '../protocol/trace.ts'
import { broadcastCaptions } from './broadcastCaptions.ts'
import { clockCaptions } from './clockCaptions.ts'

export function captions(settings: ClockSettings, variant: string): Captions {
  const events: Captions = (isBroadcast(variant) ? broadcastCaptions : clockCaptions)(settings, variant)
  return combineCaptions(
    failureCaptions<ClockTrace>((request) => ({ says: explainFailure(request, variant) })),
    events,
  )
}

function explainFailure({ client, operation }: OperationInvoked<ClockTrace>, variant: string): Caption['says'] {
  if (isBroadcast(variant))
    return {
      en: `@${client} refuses the request, because nodes can only broadcast in this variant.`,
      fr: `@${client} refuse la requête, car dans cette variante, les nœuds ne peuvent que diffuser des messages.`,
    }
  if (operation.type === 'broadcast')
    return {
      en: `@${client} cannot broadcast in this variant. Switch to causal broadcast or total order broadcast.`,
      fr: `@${client} ne peut pas diffuser de message dans cette variante. Choisissez la diffusion causale ou la diffusion totalement ordonnée.`,
    }
  return {
    en: `@${client} cannot send this message, because the recipient must be another node.`,
    fr: `@${client} ne peut pas envoyer ce message, car le destinataire doit être un autre nœud.`,
  }
}
