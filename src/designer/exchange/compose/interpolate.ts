// Substitutes variables as Compose does when none is set (Compose specification, “Interpolation”).

const TOKEN = /\$\$|\$\{\w+(?::?[-?+])?|\$[a-z_]\w*|[^${}]+|./gi

/** A variable is replaced by its default, which may hold other variables, or else by `unset`. */
export function interpolate(text: string, unset = ''): string {
  const open: { readonly token: string; readonly before: string }[] = []
  let result = ''
  for (const [token] of text.matchAll(TOKEN)) {
    const closed = token === '}' ? open.pop() : undefined
    if (closed) result = closed.before + (closed.token.endsWith('-') ? result : unset)
    else if (token.startsWith('${')) {
      open.push({ token, before: result })
      result = ''
    } else result += /^\$\w/.test(token) ? unset : token.replace('$$', '$')
  }
  return result
}

export const variablesOf = (text: string): string[] =>
  [...text.matchAll(TOKEN)].flatMap(([token]) => /^\$\{?(\w+)/.exec(token)?.[1] ?? [])

export const hasUnsetVariable = (text: string): boolean => interpolate(text) !== interpolate(text, '?')
