import type { Challenge } from '../../../pattern-api/challenge.ts'
import { NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { ByzantineSettings } from '../parameters.ts'

export const challenges: readonly Challenge<ByzantineSettings>[] = [
  {
    id: 'mislead-a-lieutenant',
    title: { en: 'Mislead a loyal lieutenant', fr: 'Trompez un lieutenant loyal' },
    task: {
      en: '@g1 is loyal, and orders an attack every second. Select lieutenants and turn them into traitors, until a loyal one retreats.',
      fr: '@g1 est loyal, et ordonne l’attaque chaque seconde. Sélectionnez des lieutenants et faites-les trahir, jusqu’à ce qu’un lieutenant loyal batte en retraite.',
    },
    hint: {
      en: 'A lieutenant holds three cards. How many of them must be false?',
      fr: 'Un lieutenant a trois cartes. Combien d’entre elles doivent être fausses ?',
    },
    setup: { variant: 'oral', untilMs: 4000 },
    limits: { most: 2, kinds: ['do'], spared: ['g1'] },
    goal: violates('validity'),
  },
  {
    id: 'split-without-traitors',
    title: { en: 'Split the army without a traitor', fr: 'Divisez l’armée sans traître' },
    task: {
      en: 'All four generals stay loyal. Use only the network to make one lieutenant attack while another retreats.',
      fr: 'Les quatre généraux restent loyaux. En agissant seulement sur le réseau, faites attaquer un lieutenant pendant qu’un autre bat en retraite.',
    },
    hint: {
      en: 'What does a lieutenant assume when a round ends without a message?',
      fr: 'Que suppose un lieutenant quand un tour se termine sans message ?',
    },
    secondHint: {
      en: 'Stop two of the three cards that one lieutenant expects, and leave the other links alone.',
      fr: 'Privez un lieutenant de deux de ses trois cartes, sans toucher aux autres liens.',
    },
    setup: { variant: 'oral', untilMs: 4000 },
    limits: { most: 2, kinds: NETWORK },
    goal: violates('agreement'),
  },
  {
    id: 'two-quorums',
    title: { en: 'Build two opposite quorums', fr: 'Formez deux quorums opposés' },
    task: {
      en: 'Seven generals run PBFT with quorums of five. Choose three traitors so that one loyal general attacks and another retreats.',
      fr: 'Sept généraux exécutent PBFT avec des quorums de cinq. Choisissez trois traîtres pour qu’un général loyal attaque et qu’un autre batte en retraite.',
    },
    hint: {
      en: 'Two groups of five among seven share three generals. What must those three do?',
      fr: 'Parmi sept généraux, deux groupes de cinq en ont trois en commun. Que doivent faire ces trois-là ?',
    },
    secondHint: {
      en: 'All three must equivocate, including @g1. Leave two loyal generals with even numbers, and two with odd numbers.',
      fr: 'Tous trois doivent tenir un double discours, y compris @g1. Laissez deux généraux loyaux de numéro pair, et deux de numéro impair.',
    },
    setup: { variant: 'pbft', parameters: { replicas: 7 }, untilMs: 4000 },
    limits: { most: 3, kinds: ['do'] },
    goal: violates('agreement'),
  },
]
