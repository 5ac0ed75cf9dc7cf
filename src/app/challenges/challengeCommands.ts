// The challenges of the open pattern, in the palette.
import type { Command, Scene } from '../palette/command.ts'
import { showChallenge } from './showChallenge.ts'

export function challengeCommands({ open }: Scene): readonly Command[] {
  if (!open) return []
  const { pattern } = open
  return pattern.challenges.map((challenge) => ({
    id: `challenge.${pattern.card.id}.${challenge.id}`,
    group: 'challenge',
    title: challenge.title,
    words: 'challenges exercise homework défis exercice devoir',
    detail: challenge.task,
    icon: 'crash',
    run: () => showChallenge(pattern, challenge),
  }))
}
