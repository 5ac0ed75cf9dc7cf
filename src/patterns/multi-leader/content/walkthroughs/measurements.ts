// What the story and the lesson's figures measure in a run.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { leaderFields } from '../../protocol/leader.ts'

/** A site's siblings are in alphabetical order, and joined by a slash. */
const namesAt = ({ nodes }: RunInstant, city: string) => [leaderFields.of(nodes[city]).name].flat().sort().join(' / ')

export const bothShow = (names: string) => (now: RunInstant) =>
  namesAt(now, 'lyon') === names && namesAt(now, 'oslo') === names

export const keepOwnNames = (now: RunInstant) =>
  namesAt(now, 'lyon') === 'Red shoes' && namesAt(now, 'oslo') === 'Warm shoes'

export const likesAt = ({ nodes }: RunInstant, city: string) => leaderFields.of(nodes[city]).likes

export const bothCount = (likes: number) => (now: RunInstant) =>
  likesAt(now, 'lyon') === likes && likesAt(now, 'oslo') === likes
