// The words of an acceptor's statechart.
import type { Instances } from '../../../pattern-api/role.ts'
import type { AcceptorState } from '../protocol/acceptor.ts'
import { decreeMachine } from '../protocol/decreeMachine.ts'

const TITLE = { en: 'Promises and votes', fr: 'Promesses et votes' }
const REFUSES = { en: 'lower ballot: refuses', fr: 'scrutin inférieur : refuse' }

export const decreeInstances: Instances = {
  title: TITLE,
  name: () => TITLE,
  machine: decreeMachine,
  standsAlone: true,
  guidesSearch: true,
  describeValues: ({ promised, acceptedBallot: ballot, acceptedValue: value }: AcceptorState) => [
    promised > 0
      ? { en: `promise: ballot ${promised}`, fr: `promesse : scrutin ${promised}` }
      : { en: 'no promise', fr: 'aucune promesse' },
    ballot > 0
      ? { en: `accepted: ${value}, in ballot ${ballot}`, fr: `accepté : ${value}, au scrutin ${ballot}` }
      : { en: 'no accepted value', fr: 'aucune valeur acceptée' },
  ],
  states: {
    idle: { title: { en: 'idle', fr: 'au repos' }, tone: 'neutral' },
    promised: { title: { en: 'promised', fr: 'a promis' }, tone: 'calm' },
    accepted: { title: { en: 'accepted', fr: 'a accepté' }, tone: 'good' },
  },
  arrows: () => ({
    'idle -> promised': {
      en: 'Prepare: promises to refuse lower ballots',
      fr: 'Prepare : promet de refuser les scrutins inférieurs',
    },
    'idle -> accepted': { en: 'Accept before any Prepare', fr: 'Accept sans Prepare reçu' },
    'promised -> promised: [higherBallot]': {
      en: 'higher Prepare: raises its promise',
      fr: 'Prepare supérieur : relève sa promesse',
    },
    'promised -> promised: [lowerBallot]': REFUSES,
    'promised -> accepted': { en: 'Accept: accepts the value', fr: 'Accept : accepte la valeur' },
    'accepted -> accepted: [higherBallot]': {
      en: 'higher Prepare: promises, and reports its value',
      fr: 'Prepare supérieur : promet, et signale sa valeur',
    },
    'accepted -> accepted: [laterProposal]': {
      en: 'later Accept: accepts the value',
      fr: 'Accept plus récent : accepte la valeur',
    },
    'accepted -> accepted: [lowerBallot]': REFUSES,
  }),
}
