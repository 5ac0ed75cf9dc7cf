// The limits of a design. They keep a run small enough to watch, and bound the time spent on an untrusted document.

export const COMPONENTS_MAX = 20
/** The characters in the name of a design or a component. */
export const DISPLAY_NAME_MAX = 60
/** A node is a client or one replica of a server, even if an autoscaler has not started it. */
export const NODES_MAX = 40
/** The requests per second of all clients together. */
export const RATE_MAX = 1000
/** Each delay of a failover or an autoscaler. */
export const DELAY_MAX_MS = 180_000
/** Each delay of a rolling restart, which repeats them for each batch of replicas. */
export const ROLLOUT_DELAY_MAX_MS = 60_000
/** The different names of routes in the whole design. */
export const ROUTES_MAX = 50
/** The steps of all components together. */
export const STEPS_MAX = 200
/** The mean number of calls and messages that one request causes, when nothing is retried and every cache misses. */
export const CALLS_PER_REQUEST_MAX = 100
/** The product of the attempts along one chain of calls. */
export const ATTEMPTS_PER_CHAIN_MAX = 1000
export const OBJECTIVES_MAX = 20
/** The JSON values in a document, at any depth. */
export const VALUES_MAX = 10_000
/** How deep objects and lists may be nested. A step inside a parallel step is at depth 8. */
export const DEPTH_MAX = 12
