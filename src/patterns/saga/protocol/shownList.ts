// An overloaded service has hundreds of open sagas, and every change to a list that it shows is recorded in full in the trace.
// Simplified: it shows only the newest ones, which are those that the board draws. The service itself keeps them all.

const MAX_SHOWN = 50

/** The items in their order. If there are too many, those of the newest sagas, followed by a count of the rest, such as `+12`. */
export function shownList<Item extends { readonly saga: number }, Shown>(
  items: readonly Item[],
  show: (item: Item) => Shown,
): (Shown | `+${number}`)[] {
  if (items.length <= MAX_SHOWN) return items.map(show)
  const newest = [...items].sort((a, b) => a.saga - b.saga).slice(-MAX_SHOWN)
  return [...newest.map(show), `+${items.length - MAX_SHOWN}`]
}
