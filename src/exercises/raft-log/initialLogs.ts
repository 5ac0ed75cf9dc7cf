// The logs that the servers can start with. A program's timing is not known in advance, so no list of faults could
// lead every program into the exact states of the paper's figures (Ongaro and Ousterhout 2014).
import { choice } from '../../pattern-parts/parameters.ts'
import { EMPTY_LOG, withEntry } from '../../pattern-parts/raft/log.ts'
import type { JsonObject } from '../contract.ts'

export const initialLogs = choice(
  'initialLogs',
  {
    empty: { en: 'Empty', fr: 'Vides' },
    figure7: { en: 'Figure 7', fr: 'Figure 7' },
    figure8: { en: 'Figure 8', fr: 'Figure 8' },
    backlog: { en: 'Long backlog', fr: 'Retard important' },
  },
  'empty',
  {
    title: { en: 'Initial logs', fr: 'Journaux initiaux' },
    help: {
      en: 'What the disks hold at the start. Figure 7 of the Raft paper has seven servers, and figure 8 has five.',
      fr: 'Contenu des disques au départ. La figure 7 de l’article sur Raft compte sept serveurs, et la figure 8 en compte cinq.',
    },
  },
)

export type InitialLogs = typeof initialLogs.default

/** With many more, a correct follower that saves after each entry could not respond in time. */
const BACKLOG_LENGTH = 32

/** The terms of each server's entries. */
const TERMS: Readonly<Record<InitialLogs, readonly (readonly number[])[]>> = {
  empty: [],
  // The future leader of term 8, then the followers (a) to (f).
  figure7: [
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6],
    [1, 1, 1, 4],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    [1, 1, 1, 4, 4, 4, 4],
    [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  ],
  // Step (b).
  figure8: [[1, 2], [1, 2], [1], [1], [1, 3]],
  backlog: [Array(BACKLOG_LENGTH).fill(1), [], [2]],
}

/** Returns the records of the server at this position. The entries are no-ops, since no client has asked for them. */
export function initialDisk(logs: InitialLogs, position: number, isProgram: boolean): JsonObject | undefined {
  if (logs === 'empty') return undefined
  const terms = TERMS[logs][position] ?? []
  const log = isProgram ? terms.map((term) => ({ term, command: null })) : terms.reduce(withEntry, EMPTY_LOG)
  return { currentTerm: Math.max(...TERMS[logs].flat()), votedFor: null, log }
}
