// The update that the peers spread. A newer update replaces an older one (Demers et al. 1987, section 1.1).
// Simplified: instead of a timestamp, an update has a version number, and its author's id breaks ties.

export type Update = {
  /** The version number, or 0 if there is no update yet. */
  readonly news: number
  /** The node that published it. */
  readonly by: string
}

export const NO_UPDATE: Update = { news: 0, by: '' }

export function isNewer(update: Update, other: Update): boolean {
  return update.news > other.news || (update.news === other.news && update.by > other.by)
}

/** Takes the update out of a message, a disk record or a node's fields. */
export function updateIn({ news = 0, by = '' }: Partial<Update>): Update {
  return { news, by }
}
