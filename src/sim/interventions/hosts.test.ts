// Tests interventions that name a host. The topology has a host called `pod` that runs two greeters, plus a client
// outside it.
import { expect, test } from 'vitest'
import type { Model } from '../model.ts'
import { eventsOfType, simulateLines, toyRun } from '../testing.ts'
import { toyModel, toySettings } from '../toyModel.ts'
import { expandHosts } from './hosts.ts'
import { printIntervention } from './syntax/print.ts'
import { checkInterventions } from './validation/checkInterventions.ts'

const model: Model = {
  ...toyModel,
  topology: (...args) => {
    const topology = toyModel.topology(...args)
    const nodes = topology.nodes.map((node) => (node.id === 'client' ? node : { ...node, host: 'pod' }))
    return { ...topology, nodes }
  },
}
const { nodes } = model.topology(toySettings, '', 1)
const simulate = (lines: readonly string[]) => simulateLines(lines, {}, 1000, 1, model)

test.each([
  ['crash pod at 1s', ['crash n1 at 1s', 'crash n2 at 1s']],
  ['crash n1 at 1s', ['crash n1 at 1s']],
  // The nodes on a host share its processor, disk and clock.
  ['slow n1 x4 from 1s', ['slow n1 x4 from 1s', 'slow n2 x4 from 1s']],
  ['disk full pod from 1s to 2s', ['disk full n1 from 1s to 2s', 'disk full n2 from 1s to 2s']],
  ['partition pod | client at 1s', ['partition n1,n2 | client at 1s']],
  ['cut client->pod from 1s', ['cut client->n1 from 1s', 'cut client->n2 from 1s']],
  ['cut pod--* from 1s', ['cut n1--client from 1s', 'cut n2--client from 1s']],
  ['cut n1--* from 1s', ['cut n1--* from 1s']],
  ['heal at 1s', ['heal at 1s']],
])('%s expands to %s', (line, expected) => {
  const [intervention] = toyRun([line]).interventions
  expect(intervention && expandHosts(intervention, nodes).map(printIntervention)).toEqual(expected)
})

test('a fault on a host affects all its nodes, and appears once in the trace', () => {
  const trace = simulate(['crash pod at 300ms', 'restart pod at 500ms'])
  expect(eventsOfType(trace, 'intervention').map(({ text }) => text)).toEqual([
    'crash pod at 300ms',
    'restart pod at 500ms',
  ])
  expect(eventsOfType(trace, 'node.crashed').map(({ t, node }) => `${t / 1000} ${node}`)).toEqual(['300 n1', '300 n2'])
  expect(eventsOfType(trace, 'node.restarted').map(({ t, node }) => `${t / 1000} ${node}`)).toEqual([
    '500 n1',
    '500 n2',
  ])
})

test('nodes on an isolated host can still reach each other', () => {
  const trace = simulate(['cut pod--* from 0s', 'ask client echo at 10ms'])
  expect(eventsOfType(trace, 'message.dropped').map(({ from, to }) => `${from} ${to}`)).toEqual(['client n1'])
  expect(eventsOfType(trace, 'message.delivered').length).toBeGreaterThan(10)
})

test.each([
  ['crash pdo at 1s', 'There is no node “pdo” in this run. Choose from: n1, n2, client, pod. Did you mean “pod”?'],
  ['partition pod | n1 at 1s', '“n1” appears twice'],
  ['do pod greetNow at 1s', '“pod” is a group of nodes. Choose one of its nodes: n1, n2.'],
  ['ask pod echo at 1s', '“pod” is a group of nodes'],
  ['restart pod at 1s', '“n1” is running at 1s'],
])('rejects %s', (line, why) => {
  expect(errorsFor(line)).toEqual([expect.stringContaining(why)])
})

test('allows restarting a host if one of its nodes is down', () => {
  expect(errorsFor('crash n1 at 1s', 'restart pod at 2s', 'crash pod at 3s', 'fail 60% at pod from 4s')).toEqual([])
  expect(errorsFor('crash pod at 1s', 'restart n1 at 2s', 'restart n2 at 2s', 'cut pod--client from 3s')).toEqual([])
})

function errorsFor(...lines: string[]): string[] {
  const topology = model.topology(toySettings, '', 1)
  return checkInterventions(toyRun(lines).interventions, topology, model, 1e7).map(({ why }) => why.en)
}
