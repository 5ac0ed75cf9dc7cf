// Until a learner's program takes its place, a node does nothing.
import { createMachine } from 'xstate'

export const nodeMachine = createMachine({ id: 'node', initial: 'running', states: { running: {} } })
