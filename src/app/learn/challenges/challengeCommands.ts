import type { Command, CommandContext } from '../../ui/commands/command.ts'
import { showChallenge } from './showChallenge.ts'

export function challengeCommands({ open }: CommandContext): readonly Command[] {
  if (!open) return []
  const { pattern } = open
  return pattern.challenges.map((challenge) => ({
    id: `challenge.${pattern.card.id}.${challenge.id}`,
    group: 'challenge',
    title: challenge.title,
    keywords: 'challenges exercise homework défis exercice devoir',
    detail: challenge.task,
    icon: 'crash',
    run: () => showChallenge(pattern, challenge),
  }))
}
