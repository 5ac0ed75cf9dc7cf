/** False in the built package. */
export const IS_SOURCE = import.meta.url.endsWith('.ts')
