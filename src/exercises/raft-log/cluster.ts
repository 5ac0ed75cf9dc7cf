// The `consensus` pattern, cut down to figure 2 of the paper: no snapshots, membership changes, Pre-Vote or CheckQuorum.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Parameter } from '../../pattern-api/parameter.ts'
import { createLeaderClientRole } from '../../pattern-parts/roles/leaderClient.ts'
import { CLIENT_OPTIONS } from '../../patterns/consensus/content/roles.ts'
import type { ConsensusSettings } from '../../patterns/consensus/parameters.ts'
import type { ConsensusTrace } from '../../patterns/consensus/protocol/trace.ts'
import type { Settings } from '../../sim/run.ts'
import { type InitialLogs, initialDisk, initialLogs } from './initialLogs.ts'

export type LogSettings = ConsensusSettings & { readonly initialLogs: InitialLogs }

/** The built-in server still reads these parameters, so they are hidden and keep one value, instead of being removed. */
function withFixed(parameters: readonly Parameter[], values: Settings): Parameter[] {
  return parameters.map((parameter) => {
    const value = values[parameter.id]
    if (value === undefined) return parameter
    const range = parameter.kind === 'number' && { min: value, max: value }
    return { ...parameter, ...range, default: value, variants: [] } as Parameter
  })
}

const BASIC_RAFT = { spares: 0, snapshotEvery: 1_000_000, preVote: false, checkQuorum: false }

/** Each client has its own serial numbers (§8), so an id alone does not identify a command. */
const client = createLeaderClientRole<ConsensusTrace>({ ...CLIENT_OPTIONS, hasOwnIds: true })

export function withBasicRaft(pattern: Pattern, isProgram: boolean): Pattern {
  return {
    ...pattern,
    roles: { ...pattern.roles, client },
    parameters: [...withFixed(pattern.parameters, BASIC_RAFT), initialLogs],
    topology: (settings, variant, seed) => {
      const topology = pattern.topology(settings, variant, seed)
      const nodes = topology.nodes.map(({ member: _, ...node }, position) => {
        const disk = node.role === 'server' && initialDisk(settings.initialLogs as InitialLogs, position, isProgram)
        return disk ? { ...node, disk } : node
      })
      return { ...topology, nodes }
    },
  }
}

/** Without a state machine there is nothing to read, so clients only write, and the claims about the store go. */
export function withoutStore(pattern: Pattern): Pattern {
  return {
    ...pattern,
    parameters: withFixed(pattern.parameters, { writeShare: 100 }),
    operations: Object.fromEntries(Object.entries(pattern.operations ?? {}).filter(([type]) => type === 'put')),
    claims: pattern.claims.filter(({ id }) => id !== 'linearizable' && id !== 'requests-succeed'),
  }
}
