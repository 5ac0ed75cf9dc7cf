import type { Contract } from '../exercises/contract.ts'
import { NODE_API } from '../exercises/nodeApi.ts'

/** Returns the names that `node` has in an exercise, before a program adds its own fields. */
export function listNodeMembers({ states, fields = {}, helpers = {} }: Contract) {
  const names = (areMethods: boolean) =>
    Object.entries(NODE_API).flatMap(([name, { signature }]) => (signature.startsWith('(') === areMethods ? name : []))
  return {
    methods: [...Object.keys(helpers), ...names(true)],
    values: ['settings', ...(states ? ['state'] : []), ...names(false), ...Object.keys(fields)],
  }
}
