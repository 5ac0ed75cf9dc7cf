import { expect, test } from 'vitest'
import { resolveMentions } from '../../../text/mentions.ts'
import type { NodeSpec } from '../../model.ts'
import { parseLine } from '../syntax/parse.ts'
import { PHRASES } from '../typed/phrases.ts'
import { describeFault, describeFaultStart } from './describeFault.ts'

test.each([
  ['slow n1 x2.5 from 1s', '2.5', '2,5'],
  ['drop 12.5% on n1--n2 from 1s', '12.5', '12,5'],
  ['fail 12.5% at n1 from 1s', '12.5', '12,5'],
  ['disk slow n1 x2.5 from 1s', '2.5', '2,5'],
  ['traffic x0.5 from 1s', '0.5', '0,5'],
])('the caption for “%s” uses each language’s decimal separator', (line, en, fr) => {
  const parsed = parseLine(line)
  if (!parsed.ok) throw new Error(parsed.problem.why.en)
  const caption = describeFaultStart(parsed.intervention, [])
  expect(caption).toEqual({ en: expect.stringContaining(en), fr: expect.stringContaining(fr) })
})

test.each([
  [
    'partition n1,n2 | n3 at 1s',
    'A network partition separates n1 and n2 from n3.',
    'Une partition réseau laisse n1 et n2 d’un côté, n3 de l’autre.',
  ],
  [
    'partition n1,n2 | n3 | n4 at 1s',
    'A network partition splits the nodes into 3 groups: n1 and n2; n3; n4.',
    'Une partition réseau sépare les nœuds en 3 groupes\u202f: n1 et n2\u202f; n3\u202f; n4.',
  ],
  [
    'partition n1,n2,n3 | n4,n5 at 1s',
    'A network partition separates n4 and n5 from the other nodes.',
    'Une partition réseau sépare n4 et n5 des autres nœuds.',
  ],
  [
    'partition n1 | n2,n3,n4 | n5 at 1s',
    'A network partition forms 3 groups: n1; n5; and the other nodes.',
    'Une partition réseau forme 3 groupes\u202f: n1\u202f; n5\u202f; et les autres nœuds.',
  ],
  ['heal at 1s', 'The network heals.', 'Le réseau est rétabli.'],
])('among five nodes, “%s” is a sentence', (line, en, fr) => {
  const parsed = parseLine(line)
  if (!parsed.ok) throw new Error(parsed.problem.why.en)
  const nodes = [1, 2, 3, 4, 5].map((number): NodeSpec => ({ id: `n${number}`, role: 'node' }))
  expect(resolveMentions(describeFault(parsed.intervention, nodes), { nodes })).toEqual({ en, fr })
})

test.each(PHRASES.map(({ example }) => example).filter((line) => !line.startsWith('ask')))(
  '“%s” has a sentence in each language',
  (line) => {
    const parsed = parseLine(line)
    if (!parsed.ok) throw new Error(parsed.problem.why.en)
    const { en, fr } = describeFault(parsed.intervention, [])
    for (const sentence of [en, fr]) expect(sentence).toMatch(/^[A-Z@].* .*\.$/)
    expect(fr).not.toBe(en)
  },
)
