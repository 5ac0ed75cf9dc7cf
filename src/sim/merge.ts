/**
 * Returns `{ ...base, ...additions }`. Use it on hot paths where `additions` has fields that `base` lacks: in V8 11,
 * which our oldest Chrome has, such a spread gives each result its own hidden class, which slows down the code
 * that reads it.
 */
export function merge<Base extends object, Additions extends object | undefined>(
  base: Base,
  additions: Additions,
): Base & NonNullable<Additions> {
  return Object.assign({}, base, additions) as Base & NonNullable<Additions>
}
