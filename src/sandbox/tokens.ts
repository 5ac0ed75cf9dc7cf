/** A comment, a string, a word or any other character. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|(['"])(?:\\.|(?!\1).)*\1?|`(?:\\.|[^`])*`?|[\w$]+|\\?\S/g

/** Splits a program into tokens in linear time, and drops its comments. */
export function tokensOf(source: string): string[] {
  return (source.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token))
}
