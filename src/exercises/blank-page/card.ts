/** The exercise that has no checks and no mark. Its pattern also serves the graded exercises of the workloads. */
export const BLANK_PAGE = { id: 'blank-page', pattern: 'blank-page', title: { en: 'Blank page', fr: 'Page blanche' } }

export const BLANK_PAGE_LINK = `#/${BLANK_PAGE.pattern}`

export const BLANK_PAGE_SUMMARY = { en: 'Write your own protocol', fr: 'Écrire votre propre protocole' }
