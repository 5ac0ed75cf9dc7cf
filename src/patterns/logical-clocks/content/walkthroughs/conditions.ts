// Conditions that the stories and the lesson's figures share. Messages are listed by value, as in "A,B".

import type { Condition } from '../../../../pattern-api/walkthrough.ts'
import { memberFields } from '../../protocol/member.ts'
import { processFields } from '../../protocol/process.ts'
import type { Timestamp } from '../../protocol/timestamps.ts'

const lists =
  (field: 'delivered' | 'pending', values: string, nodes: readonly string[]): Condition =>
  (now) =>
    nodes.every((node) => String(memberFields.of(now.nodes[node])[field]) === values)

export const haveDelivered = (values: string, ...nodes: readonly string[]) => lists('delivered', values, nodes)

export const holdBack = (values: string, ...nodes: readonly string[]) => lists('pending', values, nodes)

export const hasTimestamps =
  (node: string, expected: readonly Timestamp[]): Condition =>
  (now) =>
    JSON.stringify(processFields.of(now.nodes[node]).timestamps) === JSON.stringify(expected)
