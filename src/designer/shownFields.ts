import { shownFields } from '../pattern-parts/node/shownFields.ts'
import type { DesignFields } from './messages.ts'

/** A node's context is already what it shows (see components/program.ts). */
export const designFields = shownFields((fields: DesignFields) => fields)
