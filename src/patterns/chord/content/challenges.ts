import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { ChordSettings } from '../parameters.ts'
import { type ChordTrace, lookupResultOf } from '../protocol/trace.ts'

const { happens } = typedConditions<ChordTrace>()

const SETUP = { variant: 'fingerTable', parameters: { requestRate: 0 } }

export const challenges: readonly Challenge<ChordSettings>[] = [
  {
    id: 'force-a-detour',
    title: { en: 'Force a detour', fr: 'Imposez un détour' },
    task: {
      en: 'At 2.2 s, @n8 looks up key 54, which normally takes two hops. Crash one node so that the lookup takes at least three hops, but still returns @n56.',
      fr: 'À 2,2 s, @n8 cherche la clé 54, ce qui demande normalement deux sauts. Faites planter un nœud pour que la recherche demande au moins trois sauts, tout en renvoyant @n56.',
    },
    hint: {
      en: 'Which shortcut does the lookup rely on, and how quickly is a finger table repaired?',
      fr: 'Quel raccourci la recherche emprunte-t-elle, et en combien de temps un raccourci périmé est-il corrigé ?',
    },
    secondHint: {
      en: 'Watch which node @n8 asks first. Crash that node just before the lookup, so that @n8 has no time to update its finger table.',
      fr: 'Regardez quel nœud @n8 interroge en premier. Faites planter ce nœud juste avant la recherche, pour que @n8 n’ait pas le temps de corriger sa table de raccourcis.',
    },
    setup: { ...SETUP, untilMs: 4000, interventions: ['ask n8 lookup key=54 at 2.2s'] },
    limits: { most: 1, kinds: ['crash'] },
    goal: once(
      happens('operation.completed', (event) => {
        const result = lookupResultOf(event)
        return result?.owner === 'n56' && result.path.length > 3
      }),
      {
        en: 'the lookup returns @n56 after at least three hops',
        fr: 'la recherche renvoie @n56 après au moins trois sauts',
      },
    ),
  },
  {
    id: 'break-the-ring',
    title: { en: 'Break the ring', fr: 'Rompez l’anneau' },
    task: {
      en: 'Each node remembers three successors. Crash at most three nodes, so that the ring is still broken 5 s after the last crash.',
      fr: 'Chaque nœud connaît trois successeurs. Faites planter trois nœuds au plus, de sorte que l’anneau soit toujours rompu 5 s après le dernier crash.',
    },
    hint: {
      en: 'How does a node find a replacement for a crashed successor?',
      fr: 'Comment un nœud trouve-t-il un remplaçant à son successeur en panne ?',
    },
    secondHint: {
      en: 'A node can replace a crashed successor as long as another node in its successor list responds. Pause the playback, and crash all the nodes in one list at the same time.',
      fr: 'Un nœud peut remplacer un successeur en panne tant qu’un autre nœud de sa liste répond. Mettez la lecture en pause, et faites planter au même instant tous les nœuds d’une même liste.',
    },
    setup: { ...SETUP, untilMs: 10_000 },
    limits: { most: 3, kinds: ['crash'] },
    goal: violates('ring-converges'),
  },
  {
    id: 'split-the-ring',
    title: { en: 'Split the ring in two', fr: 'Créez deux anneaux' },
    task: {
      en: 'Partition the network once, then heal it. The ring must still be split 5 s later, and every node must have a successor at all times.',
      fr: 'Partitionnez le réseau une seule fois, puis rétablissez-le. L’anneau doit être encore divisé 5 s plus tard, et aucun nœud ne doit jamais se retrouver sans successeur.',
    },
    hint: {
      en: 'Each side must form a ring of its own. What does every node need in its successor list for that?',
      fr: 'Chaque côté doit former son propre anneau. Que doit contenir pour cela la liste de successeurs de chaque nœud ?',
    },
    secondHint: {
      en: 'If you cut the ring into two arcs, the last node of an arc can lose all three of its successors. Instead, put every second node on one side of the partition, and the rest on the other side. Wait a few seconds before you heal the network, so that each side forgets the other.',
      fr: 'Si vous coupez l’anneau en deux arcs, le dernier nœud d’un arc risque de perdre ses trois successeurs. Placez plutôt un nœud sur deux d’un côté de la partition, et le reste de l’autre côté. Attendez quelques secondes avant de rétablir le réseau, pour que chaque côté oublie l’autre.',
    },
    setup: { ...SETUP, untilMs: 14_000 },
    limits: { most: 1, kinds: ['partition'] },
    goal: violates('ring-converges'),
    avoid: {
      when: enters('member.stranded'),
      says: { en: 'a node loses all its successors', fr: 'un nœud perd tous ses successeurs' },
    },
  },
]
