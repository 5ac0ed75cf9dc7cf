import { shownFields } from '../pattern-parts/node/shownFields.ts'
import type { Plan } from './control/plan.ts'
import type { DesignFields } from './messages.ts'

/** A node's context is already what it shows (see components/program.ts). */
export const designFields = shownFields((fields: DesignFields) => fields)

export const controlFields = shownFields(({ phases, readyAt }: Plan) => ({ phases, readyAt }))
