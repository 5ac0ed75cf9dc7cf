// Tells run files and designs from other text, without parsing them.

/** True if the text starts with `{` or a `//` or `/*` comment, as a run file does and an intervention does not. */
export const isJson = (text: string): boolean => /^\s*(?:\{|\/[/*])/.test(text)

/** True if the text has a design's version field, or its list of components in YAML. */
export const hasDesign = (text: string): boolean =>
  /(?:^|[\s{,])["'“]?faultlineDesign\W?\s*:|^components:\s+-[\s{]+(?:id|kind):/m.test(text)

/** True if the text has a field that a run or a design has in JSON, and a Compose file does not. */
export const hasRunField = (text: string): boolean => /"(?:faultline|pattern|components)"\s*:/.test(text)
