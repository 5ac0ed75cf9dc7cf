import { HOSTING_LINK } from '../../../session/navigation/router.ts'

/** Opens the page on hosting at its section about plans. */
export const PLAN_HOSTING_LINK = `${HOSTING_LINK}&plans`
