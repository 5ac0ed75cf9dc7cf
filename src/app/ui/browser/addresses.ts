// The public addresses that the build was given (build/addresses.ts). Each is empty if it is unknown.

/** The site's folder, with its final slash. */
export const SITE_ADDRESS: string = import.meta.env.SITE_ADDRESS ?? ''

/** The repository's page, without a final slash. */
export const REPOSITORY_ADDRESS: string = import.meta.env.REPOSITORY_ADDRESS ?? ''
