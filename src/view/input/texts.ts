// The user-facing strings of the fault tools. Functions receive the display names of nodes, not their ids.
import { pluralize } from '../../text/pluralize.ts'
import type { TOOL_CHOICES, ToolKind, Toolset } from './tools/toolset.ts'

type ChoiceTexts = {
  readonly [Kind in keyof typeof TOOL_CHOICES]: Readonly<Record<(typeof TOOL_CHOICES)[Kind][number], string>>
}

interface ToolTexts {
  readonly name: string
  readonly hint: string
  /** For a tool that works differently in a challenge. */
  readonly challengeHint?: string
}

export interface InputTexts {
  /** Keyboard instructions for screen reader users. */
  readonly keyboardHelp: string
  readonly tools: string
  readonly more: string
  readonly moreWithTool: (tool: string) => string
  readonly tool: Readonly<Record<ToolKind, ToolTexts>>
  /** Replaces the hint of Slow while it treats some nodes differently from the others. */
  readonly mixedSlowHint: string
  readonly choice: ChoiceTexts
  readonly toolWithChoice: (tool: string, choice: string) => string
  /** Accessible name of the group of a tool's options. */
  readonly choices: (tool: string) => string
  /**
   * Lists the groups of a partition, for example while the user draws it. `noPartition` is shown instead if the line
   * separates no nodes.
   */
  readonly partitionSides: (groups: readonly (readonly string[])[]) => string
  readonly noPartition: string
  readonly marked: (count: number) => string
  readonly markedNodes: (nodes: readonly string[]) => string
  readonly isolateMarked: string
  readonly restartMarked: string
  readonly unmark: string
}

const en: InputTexts = {
  keyboardHelp:
    'Use the arrow keys to move between nodes and links, and Enter to apply the current tool. On a node, C crashes it, R restarts it, P pauses it and M marks it. I isolates the marked nodes. On a link, X cuts it. The period and comma keys select a message in flight, D drops it and L delays it. A opens the menu.',
  tools: 'Tools',
  more: 'More',
  moreWithTool: (tool) => `More: ${tool}`,
  tool: {
    select: { name: 'Select', hint: 'Choose a node, link or message to inspect it' },
    crash: { name: 'Crash', hint: 'Choose a node to crash or restart it' },
    pause: { name: 'Pause', hint: 'Choose a node to pause or resume it' },
    slow: { name: 'Slow', hint: 'Choose a node to slow it down or restore its speed' },
    cut: { name: 'Cut', hint: 'Choose a link to cut or restore it' },
    partition: { name: 'Partition', hint: 'Draw a line between nodes, or choose nodes to isolate' },
    heal: {
      name: 'Heal network',
      hint: 'Ends partitions, cuts, loss, delays and duplication',
      challengeHint: 'Ends the partition and restores all cut links',
    },
    drop: {
      name: 'Drop',
      hint: 'Choose a node, a link or a message. A second click ends the loss',
      challengeHint: 'Choose a message to drop it, or a link to make it lossy for 2 s',
    },
    delay: {
      name: 'Delay',
      hint: 'Choose a node, a link or a message. A second click ends the delay',
      challengeHint: 'Choose a message to delay it, or a link to add latency for 2 s',
    },
    duplicate: {
      name: 'Duplicate',
      hint: 'Choose a node or a link. A second click ends the duplication',
      challengeHint: 'Choose a link to duplicate its messages for 2 s',
    },
    skew: { name: 'Clock', hint: 'Choose a node to add clock skew or drift' },
    disk: { name: 'Disk', hint: 'Choose a node to inject a disk fault' },
    fail: { name: 'Errors', hint: 'Choose a node to start or stop injecting errors' },
    traffic: { name: 'Traffic', hint: 'Choose a spike, which ends after 2 s, or a ramp, which ends after 10 s' },
  },
  mixedSlowHint: 'Choose a node: ×4 if its work takes time, or else +400 ms',
  choice: {
    slow: {
      '+400': '+400 ms',
      '+100': '+100 ms',
      '+2000': '+2 s',
      4: '×4',
      2: '×2',
      10: '×10',
      once: 'next\u00a0call +2 s',
    },
    cut: { both: 'both ways', one: 'one way' },
    drop: { 30: '30%', 20: '20%', 50: '50%', 100: '100%' },
    delay: { 300: '+300 ms', 100: '+100 ms', 1000: '+1 s', reorder: 'reorder' },
    duplicate: { 50: '50%', 20: '20%', 100: '100%' },
    skew: { ahead: '+500 ms', behind: '−500 ms', fast: 'runs fast', slow: 'runs slow' },
    disk: { lose: 'wipe', corrupt: 'corrupt', full: 'fill', slow: 'slow down' },
    fail: { 60: '60%', 30: '30%', 100: '100%' },
    traffic: { 5: '×5', 2: '×2', 10: '×10', rise: 'ramp up to ×5' },
  },
  toolWithChoice: (tool, choice) => `${tool}: ${choice}`,
  choices: (tool) => `${tool}: options`,
  partitionSides: formatGroups,
  noPartition: 'Draw the line so that there are nodes on both sides',
  marked: (count) => `${count} ${pluralize('en', count, 'node', 'nodes')} marked`,
  markedNodes: (nodes) => `Marked: ${nodes.join(', ')}`,
  isolateMarked: 'Isolate',
  restartMarked: 'Restart',
  unmark: 'Clear',
}

const fr: InputTexts = {
  keyboardHelp:
    'Utilisez les flèches pour parcourir les nœuds et les liens, et Entrée pour appliquer l’outil actif. Sur un nœud, C le fait planter, R le redémarre, P le met en pause et M le marque. I isole les nœuds marqués. Sur un lien, X le coupe. Les touches « point » et « virgule » sélectionnent un message en transit, D provoque sa perte et L le retarde. A ouvre le menu.',
  tools: 'Outils',
  more: 'Plus',
  moreWithTool: (tool) => `Plus : ${tool}`,
  tool: {
    select: { name: 'Sélection', hint: 'Choisissez un nœud, un lien ou un message pour l’inspecter' },
    crash: { name: 'Crash', hint: 'Choisissez un nœud pour le faire planter ou le redémarrer' },
    pause: { name: 'Pause', hint: 'Choisissez un nœud pour le mettre en pause ou le faire reprendre' },
    slow: { name: 'Lenteur', hint: 'Choisissez un nœud pour le ralentir ou rétablir sa vitesse' },
    cut: { name: 'Coupure', hint: 'Choisissez un lien pour le couper ou le rétablir' },
    partition: { name: 'Partition', hint: 'Tracez une ligne, ou cliquez sur les nœuds à isoler' },
    heal: {
      name: 'Rétablir le réseau',
      hint: 'Met fin aux partitions, coupures, pertes, retards et doublons',
      challengeHint: 'Met fin à la partition et rétablit les liens coupés',
    },
    drop: {
      name: 'Perte',
      hint: 'Choisissez un nœud, un lien ou un message. Un second clic met fin aux pertes',
      challengeHint: 'Choisissez un message à perdre, ou un lien qui en perdra pendant 2 s',
    },
    delay: {
      name: 'Retard',
      hint: 'Choisissez un nœud, un lien ou un message. Un second clic met fin au retard',
      challengeHint: 'Choisissez un message à retarder, ou un lien à ralentir pendant 2 s',
    },
    duplicate: {
      name: 'Doublons',
      hint: 'Choisissez un nœud ou un lien. Un second clic met fin aux doublons',
      challengeHint: 'Choisissez un lien pour dupliquer ses messages pendant 2 s',
    },
    skew: { name: 'Horloge', hint: 'Choisissez un nœud pour décaler ou faire dériver son horloge' },
    disk: { name: 'Disque', hint: 'Choisissez un nœud pour provoquer une panne de disque' },
    fail: { name: 'Erreurs', hint: 'Choisissez un nœud pour injecter des erreurs ou y mettre fin' },
    traffic: { name: 'Trafic', hint: 'Choisissez un pic, qui dure 2 s, ou une montée, qui dure 10 s' },
  },
  mixedSlowHint: 'Choisissez un nœud : ×4 si son travail est long, sinon +400 ms',
  choice: {
    slow: {
      '+400': '+400 ms',
      '+100': '+100 ms',
      '+2000': '+2 s',
      4: '×4',
      2: '×2',
      10: '×10',
      once: 'un\u00a0appel +2 s',
    },
    cut: { both: 'dans les deux sens', one: 'dans un seul sens' },
    drop: { 30: '30 %', 20: '20 %', 50: '50 %', 100: '100 %' },
    delay: { 300: '+300 ms', 100: '+100 ms', 1000: '+1 s', reorder: 'réordonner' },
    duplicate: { 50: '50 %', 20: '20 %', 100: '100 %' },
    skew: { ahead: '+500 ms', behind: '−500 ms', fast: 'trop rapide', slow: 'trop lente' },
    disk: { lose: 'effacer', corrupt: 'corrompre', full: 'saturer', slow: 'ralentir' },
    fail: { 60: '60 %', 30: '30 %', 100: '100 %' },
    traffic: { 5: '×5', 2: '×2', 10: '×10', rise: 'montée jusqu’à ×5' },
  },
  toolWithChoice: (tool, choice) => `${tool} : ${choice}`,
  choices: (tool) => `${tool} : options`,
  partitionSides: formatGroups,
  noPartition: 'Tracez la ligne de façon à laisser des nœuds de chaque côté',
  marked: (count) => `${count} ${pluralize('fr', count, 'nœud marqué', 'nœuds marqués')}`,
  markedNodes: (nodes) => `Nœuds marqués : ${nodes.join(', ')}`,
  isolateMarked: 'Isoler',
  restartMarked: 'Redémarrer',
  unmark: 'Désélectionner',
}

export const inputTexts: Readonly<Record<'en' | 'fr', InputTexts>> = { en, fr }

export function hintOf(texts: InputTexts, kind: ToolKind, { isChallenge }: Toolset): string {
  const { hint, challengeHint = hint } = texts.tool[kind]
  return isChallenge ? challengeHint : hint
}

export function formatGroups(groups: readonly (readonly string[])[]): string {
  return groups.map((group) => group.join(', ')).join(' | ')
}
