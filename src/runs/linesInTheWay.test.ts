import { expect, test } from 'vitest'
import { parseScript } from '../sim/interventions/syntax/parse.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import { linesInTheWay } from './linesInTheWay.ts'

const SCRIPT = [
  'slow n1 x4 from 1s to 2s',
  'partition n1 | n2,n3 at 2s',
  'crash n2 at 3s',
  'restart n2 at 5s',
  'heal at 6s',
]
const NODES = [
  { id: 'n1', role: 'server', host: 'pod' },
  { id: 'n2', role: 'server' },
  { id: 'n3', role: 'server', host: 'pod' },
]

test.each([
  ['a fault elsewhere drops nothing', 'slow n2 x10 from 500ms', []],
  ['nor does a pause of a node that will crash', 'pause n2 from 500ms', []],
  ['nor a request or a repair', 'ask n1 work at 0s\nheal at 3s', []],
  ['a restart would end a crash', 'crash n2 at 500ms', ['restart n2 at 5s']],
  ['but not one that has its own', 'crash n2 at 500ms\nrestart n2 at 1500ms', []],
  ['a partition would replace another, and a heal end it', 'partition n2 | n1,n3 at 1s', [SCRIPT[1], SCRIPT[4]]],
  ['the same partition replaces nothing', 'partition n3,n2 | n1 at 1s', ['heal at 6s']],
  ['what has begun stays', 'partition n2 | n1,n3 at 2s', ['heal at 6s']],
  ['a heal would end a cut', 'cut n2--n3 from 1s', ['heal at 6s']],
  ['unless the cut has an end', 'cut n2--n3 from 1s to 7s', []],
  ['a slowdown would replace another on the same host', 'slow n3 x10 from 500ms', [SCRIPT[0]]],
  ['unless that is over', 'slow n1 x10 from 500ms to 1s', []],
])('%s', (_, added, dropped) => {
  const parse = (text: string) => parseScript(text).interventions
  expect(parse(added)).toHaveLength(added.split('\n').length)
  expect(linesInTheWay(parse(SCRIPT.join('\n')), parse(added), NODES).map(printIntervention)).toEqual(dropped)
})
