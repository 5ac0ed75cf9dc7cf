// The limits on a learner's program. They count operations and bytes, never time, so a program meets them at the same
// point on every machine.

/** All the memory of one sandbox, including the engine's own 5 MB. */
export const SANDBOX_BYTES = 32 * 1024 * 1024

/** About 150 nested calls. With 48 kB, deeply nested JSON overflows the real stack of a worker in Chromium. */
export const STACK_BYTES = 32 * 1024

/**
 * QuickJS calls its interrupt handler every 10,000 jumps and calls. This allows about half a million turns of a loop per
 * event.
 */
export const INTERRUPTS_MAX = 100

/** In characters of JSON: for a node's memory, for its disk, and for all that it sends, saves and logs in one event. */
export const DATA_MAX = 100_000

/** The most messages, timers, saves and log lines in one event. */
export const CALLS_MAX = 200

/** A longer line of `node.log` is cut. */
export const LOG_LINE_MAX = 300

/** The most messages and timers that a node may create in one second of its own clock. More is a message storm. */
export const ACTIONS_PER_SECOND_MAX = 1000

/** The longest delay of a timer, which is the longest run. */
export const DELAY_MAX_MS = 3_600_000

/** The most fields in `show`. More would not fit beside a node. */
export const SHOWN_FIELDS_MAX = 3
