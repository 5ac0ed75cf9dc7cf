// Makes the likely mistakes in a role of the starter, and checks that each message says where it is and what to add.
import { assert, describe, expect, test } from 'vitest'
import { definePattern, type Pattern } from '../../src/pattern-api/definePattern.ts'
import { DefinitionError, defineRole, type Role } from '../../src/pattern-api/role.ts'
import { withoutKey } from '../../src/pattern-parts/node/records.ts'
import { reducerMachine } from '../../src/pattern-parts/node/reducerMachine.ts'
import { simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import circuitBreaker from '../../src/patterns/circuit-breaker/pattern.ts'
import { roles } from '../../src/templates/starter-pattern/content/roles.ts'
import starter from '../../src/templates/starter-pattern/pattern.ts'
import { findRoleProblems, findUnstyledMessages } from './shape/roles.ts'

function starterWith(changes: Partial<Pattern>): Pattern {
  const { card, variants, parameters, operations, workload, topology, untilMs, speed } = { ...starter, ...changes }
  const parts = { card, variants, parameters, operations, workload, topology, untilMs, speed }
  return definePattern({ ...parts, roles: changes.roles ?? roles, claims: [], situations: [] })
}

/** `changes` are not type-checked, just as an author's code is not on the command line. */
const withStore = (changes: object) =>
  starterWith({ roles: { ...roles, store: { ...roles.store, ...changes } as Role } })

const simulate = (pattern: Pattern) => simulateSpec(pattern, { untilMs: 3000, interventions: [] })

describe('loading the pattern fails for', () => {
  test.each([
    [{ machine: undefined }, 'has no machine. Set `machine`'],
    [{ machine: { id: 'store', on: {} } }, 'has no machine. Set `machine` to the result of `reducerMachine`'],
    [{ title: undefined }, 'has no title. Add `title'],
    [{ show: undefined }, 'needs a `show` function and `states`. Add them, or build the role with `defineRole`'],
    [{ client: true }, 'has `client: true`, but ignores requests. Add an `invoke` handler'],
  ])('a role with %o', (changes, message) => {
    expect(() => withStore(changes)).toThrow(DefinitionError)
    expect(() => withStore(changes)).toThrow(`The role “store” of starter-pattern ${message}`)
  })
})

test('a node whose role does not exist fails before the run', () => {
  expect(() => simulate(starterWith({ roles: { client: roles.client, server: roles.store } }))).toThrow(
    'The node “store” of starter-pattern has the unknown role “store”. Add that role to `roles`, or use one of these: client, server.',
  )
})

describe('the run stops for', () => {
  const stopOf = (pattern: Pattern) => simulate(pattern).trace.find((event) => event.type === 'limit')?.detail

  test('a `show` that throws, even after the start', () => {
    const show = ({ value }: { value: unknown }) => {
      if (value !== null) throw new Error('no value expected')
      return {}
    }
    expect(stopOf(withStore({ show }))).toBe(
      'The role “store” of starter-pattern has a `show` that throws “Error: no value expected”. It must accept every context of its machine.',
    )
  })

  test.each([[undefined], [null], [7], [[7]]])('a `show` that returns %j', (fields) => {
    expect(stopOf(withStore({ show: () => fields }))).toContain(
      'The role “store” of starter-pattern has a `show` that does not return an object. Return its fields',
    )
  })

  test.each([
    [2, 'there is no link between them. Add one to the topology’s `links`.'],
    [1, 'there is no such node. Correct the id, or add the node to the topology.'],
  ])('a message that has no link, with %i nodes', (count, reason) => {
    const topology: Pattern['topology'] = (...args) => {
      const { nodes, arrangement } = starter.topology(...args)
      return { nodes: nodes.slice(0, count), links: [], arrangement }
    }
    expect(stopOf(starterWith({ topology }))).toBe(
      `The role “client” of starter-pattern sent “put” from “client” to “store”, but ${reason}`,
    )
  })
})

describe('the checks report', () => {
  test.each([
    [
      'Role “store”, `states`: “synced” has no style. Give it a title',
      { states: { ...roles.store.states, synced: { tone: 'good', condition: null } } },
    ],
    [
      'Role “store”, `states`: “synced” has no `condition`. Put “allOnDisk” into words',
      { states: { ...roles.store.states, synced: { ...roles.store.states.synced, condition: undefined } } },
    ],
    [
      'Role “store”, `arrows`: no run shows “crashes” on “synced -> lost”. Remove these words',
      { arrows: () => ({ 'synced -> lost': { en: 'crashes', fr: 'plante' } }) },
    ],
    ['Role “store”, `show`: “keys” is not JSON. Convert it', { show: () => ({ keys: [new Set()] }) }],
    ['The role “store” of starter-pattern has a `show` that does not return an object', { show: () => {} }],
  ])('%s', (message, changes) => {
    expect(findRoleProblems(withStore(changes))).toEqual([expect.stringContaining(message)])
  })

  test('an arrow that has no words with some setting', () => {
    const { breaker } = circuitBreaker.roles
    assert(breaker)
    const arrows: Role['arrows'] = (settings, variant, lines) => {
      const words = breaker.arrows?.(settings, variant, lines) ?? {}
      return settings.breaker ? words : withoutKey(words, 'closed -> forcedClosed')
    }
    expect(
      findRoleProblems({ ...circuitBreaker, roles: { ...circuitBreaker.roles, breaker: { ...breaker, arrows } } }),
    ).toEqual([
      'Role “breaker”, `arrows`: “closed -> forcedClosed” has no words (rate {"breaker":false}). Say what happens.',
    ])
  })

  test('a message without a style, once', () => {
    const pattern = withStore({ messages: {} })
    expect(findUnstyledMessages(pattern, simulate(pattern))).toEqual([
      'The role “store” of starter-pattern sends “response”, which has no style. Add it to the role’s `messages`, with a name, a title and a tone.',
    ])
  })
})

test('a role with nothing to show needs neither `show` nor `states`', () => {
  const machine = reducerMachine({ id: 'sink', start: () => ({}), on: {} })
  const pattern = starterWith({ roles: { ...roles, store: defineRole({ title: roles.store.title, machine }) } })
  expect(findRoleProblems(pattern)).toEqual([])
  expect(simulate(pattern).trace.filter((event) => 'node' in event && event.node === 'store')).toMatchObject([
    { type: 'node.state', state: 'running' },
  ])
})
