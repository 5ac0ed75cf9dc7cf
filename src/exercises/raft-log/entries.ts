import type { Command } from '../../pattern-parts/raft/stateMachine.ts'

/** An entry as a program sees it. */
export type LogEntry = { readonly term: number; readonly command: Omit<Command, 'first'> | null }
