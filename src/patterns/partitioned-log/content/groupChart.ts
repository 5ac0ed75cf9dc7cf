// The words of a consumer group's statechart.
import { type Instances, operatorOnly } from '../../../pattern-api/role.ts'
import { groupMachine } from '../protocol/controller/groupMachine.ts'

export const GROUP_NAMES = { g1: { en: 'Group A', fr: 'Groupe A' }, g2: { en: 'Group B', fr: 'Groupe B' } }

export const groupInstances: Instances = {
  title: { en: 'Group', fr: 'Groupe' },
  machine: groupMachine,
  standsAlone: true,
  guidesSearch: true,
  opensFrom: ['consumer'],
  // The topology gives each group a line of its own.
  instanceOf: ({ line }) => line,
  name: (id) => GROUP_NAMES[id as keyof typeof GROUP_NAMES],
  states: {
    Empty: { title: { en: 'empty, or forming', fr: 'vide, ou en formation' }, tone: 'neutral' },
    PreparingRebalance: {
      title: { en: 'rebalancing: all must rejoin', fr: 'rebalance : tous se réinscrivent' },
      tone: 'waiting',
    },
    Stable: { title: { en: 'stable', fr: 'stable' }, tone: 'good' },
  },
  possible: (_settings, _variant, lines) => operatorOnly(lines, 'LEAVE_GROUP'),
  arrows: () => ({
    'Empty -> Empty: JOIN_GROUP': {
      en: 'a consumer joins, and waits for others',
      fr: 'un consommateur s’inscrit, et attend les autres',
    },
    'Empty -> PreparingRebalance': { en: 'the initial delay is over', fr: 'le délai initial est écoulé' },
    'PreparingRebalance -> PreparingRebalance: JOIN_GROUP': {
      en: 'a member joins, or rejoins',
      fr: 'un membre s’inscrit ou se réinscrit',
    },
    'PreparingRebalance -> PreparingRebalance: sessionExpired': {
      en: 'a silent member is expelled',
      fr: 'un membre muet est exclu',
    },
    'PreparingRebalance -> Stable': {
      en: 'all have rejoined: each partition goes to one member',
      fr: 'tous inscrits : chaque partition va à un seul membre',
    },
    'PreparingRebalance -> Empty': { en: 'no member is left', fr: 'il ne reste aucun membre' },
    'Stable -> PreparingRebalance: JOIN_GROUP': {
      en: 'a consumer joins, or comes back',
      fr: 'un consommateur arrive ou revient',
    },
    'Stable -> PreparingRebalance: LEAVE_GROUP': { en: 'a member leaves', fr: 'un membre s’en va' },
    'Stable -> PreparingRebalance: sessionExpired': {
      en: 'no heartbeat: a member’s session expires',
      fr: 'sans heartbeat, la session d’un membre expire',
    },
  }),
}
