import type { LevelCheck } from '../levelCheck.ts'

const PROJECTIONS = ['queries', 'customer', 'delivery']

export const levelCheck: LevelCheck = {
  lossClaims: ['no-lost-update'],
  // No request waits for an idle projection, so each must have applied what the store held at the start.
  findBrokenPromises: ({ start, end }) =>
    PROJECTIONS.filter((id) => Number(end.nodes[id]?.context.at) < Number(start.nodes.store?.context.at)).map(
      (id) => `${id} stays behind`,
    ),
}
