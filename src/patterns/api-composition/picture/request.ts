// The request that the picture and the captions follow, and what can be read from it.

import type { GatherMessage } from '../../../pattern-parts/roles/gatherTrace.ts'
import {
  isMissing,
  type TrackedPart,
  type TrackedRequest,
  trackRequest,
} from '../../../pattern-parts/views/trackedRequest.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { CompositionSettings } from '../parameters.ts'
import { gathererOf, partsOf } from '../protocol/composers.ts'
import { priceOf } from '../protocol/services.ts'
import type { Combined, CompositionTrace, PartData } from '../protocol/trace.ts'

export type Request = TrackedRequest<PartData, Combined>
export type CurrentRequest = Request | null

/** The trace without the changes of name, which belong to no request. */
export interface RequestTrace extends CompositionTrace {
  readonly message: GatherMessage<PartData, Combined>
}

export const requestFold = (
  settings: CompositionSettings,
  variant: string,
): TraceFold<CurrentRequest, RequestTrace> => ({
  start: null,
  next: (request, event) => trackRequest(request, event, gathererOf(variant), () => partsOf(settings, variant)),
})

export function missingParts({ parts }: Request): readonly string[] {
  return parts.filter(isMissing).map(({ name }) => name)
}

export function customerNames({ value }: Request): readonly string[] {
  return value?.names ?? []
}

/** The cheapest late offer, if it beats the chosen one. */
export function missedOffer(request: Request): TrackedPart<PartData> | null {
  const chosen = priceOf(request) ?? Number.POSITIVE_INFINITY
  const missed = request.parts.filter(
    (part) => part.lateAt !== null && Number(priceOf(part)) > 0 && Number(priceOf(part)) < chosen,
  )
  return missed.sort((a, b) => Number(priceOf(a)) - Number(priceOf(b)))[0] ?? null
}
