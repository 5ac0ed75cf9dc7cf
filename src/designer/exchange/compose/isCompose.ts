// Recognises a Compose file without parsing it. It has services, or just includes other files.

const IN_LINES = /^(?:[ \t]*["']?services|["']?include)["']?[ \t]*:/m
/** Other tools' JSON files have an `include` too, but not of YAML files. */
const IN_BRACES = /(?:[{,]\s*|["'])(?:services["']?\s*:\s*\{|include["']?\s*:\s*\[[^\]]{0,500}\.ya?ml)/

/** A Compose file may be written in JSON, or in YAML's flow style. */
export const isComposeInBraces = (text: string): boolean => IN_BRACES.test(text)

export const isCompose = (text: string): boolean => IN_LINES.test(text) || isComposeInBraces(text)
