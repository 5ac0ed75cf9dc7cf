// Tells run files and designs from other text, without parsing them.

/** True if the text starts with `{` or a `//` or `/*` comment, as a run file does and an intervention does not. */
export const isJson = (text: string): boolean => /^\s*(?:\{|\/[/*])/.test(text)

/** True if the text has a design's version field, or its list of components in YAML. */
export const hasDesign = (text: string): boolean =>
  /(?:^|[\s{,])["'“]?faultlineDesign\W?\s*:|^components:\s+-[\s{]+(?:id|kind):/m.test(text)

/** A Compose file may be written in JSON. It has none of the fields of a run or a design. */
export const isComposeInBraces = (text: string): boolean =>
  /[{,]\s*"?(?:services"?\s*:\s*\{|include"?\s*:)/.test(text) && !/"(?:faultline|pattern|components)"\s*:/.test(text)
