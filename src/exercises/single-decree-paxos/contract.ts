import { type AcceptorState, BLANK } from '../../patterns/paxos/protocol/acceptor.ts'
import { numberOf, type Propose, requestedValue } from '../../patterns/paxos/protocol/messages.ts'
import type { PaxosTrace } from '../../patterns/paxos/protocol/trace.ts'
import type { Display, Field, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const ballot: Field = {
  type: 'integer',
  help: {
    en: 'The number of the ballot that the message is about.',
    fr: 'Le numéro du scrutin sur lequel porte le message.',
  },
}

const value: Field = {
  type: 'json',
  help: {
    en: 'The proposed value, such as `"A"` or `0`. It is never `null`.',
    fr: 'La valeur proposée, par exemple `"A"` ou `0`. Elle ne vaut jamais `null`.',
  },
}

const promised: Field = {
  type: 'integer',
  help: {
    en: 'The highest ballot that the acceptor has promised or accepted, or 0.',
    fr: 'Le plus grand numéro de scrutin pour lequel l’accepteur a fait une promesse ou accepté une valeur, ou 0.',
  },
}

const acceptedBallot: Field = {
  type: 'integer',
  help: {
    en: 'The ballot in which the acceptor last accepted a value, or 0.',
    fr: 'Le dernier scrutin dans lequel l’accepteur a accepté une valeur, ou 0.',
  },
}

const acceptedValue: Field = {
  type: 'json',
  help: {
    en: 'The last value that the acceptor accepted, or `null`.',
    fr: 'La dernière valeur acceptée par l’accepteur, ou `null`.',
  },
}

const messages = {
  Prepare: {
    help: {
      en: 'Phase 1: a proposer asks an acceptor for a promise.',
      fr: 'Phase 1 : un proposant demande une promesse à un accepteur.',
    },
    fields: { ballot },
    to: ['acceptor'],
  },
  Promise: {
    help: {
      en: 'An acceptor promises a proposer to reject all lower ballots.',
      fr: 'Un accepteur promet à un proposant de refuser tout scrutin de numéro inférieur.',
    },
    fields: { ballot, acceptedBallot, acceptedValue },
    to: ['proposer'],
  },
  Accept: {
    help: {
      en: 'Phase 2: a proposer asks an acceptor to accept a value.',
      fr: 'Phase 2 : un proposant demande à un accepteur d’accepter une valeur.',
    },
    fields: { ballot, value },
    to: ['acceptor'],
  },
  Accepted: {
    help: {
      en: "An acceptor tells the proposer and `'learner'` that it has accepted the value.",
      fr: "Un accepteur annonce au proposant et à `'learner'` qu’il a accepté la valeur.",
    },
    fields: { ballot, value },
    to: ['proposer', 'learner'],
  },
  Nack: {
    help: {
      en: 'Optional: an acceptor rejects a ballot, so that the proposer need not wait for its timeout.',
      fr: 'Facultatif : un accepteur refuse un scrutin, ce qui évite au proposant d’attendre son timeout.',
    },
    fields: { ballot, promised },
    to: ['proposer'],
  },
}

function displayProposer({ display, previous, sent }: StepSummary): Display {
  const prepare = sent.findLast(({ type }) => type === 'Prepare')
  return { state: display.state, fields: { ballot: prepare?.ballot ?? previous?.fields.ballot ?? 0 } }
}

/** A program may keep an acceptor's fields on its disk alone. */
function displayAcceptor({ display, disk }: StepSummary): Display {
  const fields = { ...BLANK, ...(disk.state as AcceptorState | null), ...display.fields }
  if (fields.acceptedBallot > 0) return { state: 'accepted', fields }
  return { state: fields.promised > 0 ? 'promised' : 'idle', fields }
}

export const contract = defineContract<PaxosTrace>()({
  role: 'proposer',
  extraRoles: ['acceptor'],
  others: ['acceptor'],
  states: ['idle', 'preparing', 'accepting', 'backingOff'],
  fields: {
    promised: { ...promised, optional: true },
    acceptedBallot: { ...acceptedBallot, optional: true },
    acceptedValue: { ...acceptedValue, optional: true },
  },
  settings: {
    role: {
      type: { oneOf: ['proposer', 'acceptor'] },
      help: { en: 'The role of this node.', fr: 'Le rôle de ce nœud.' },
      value: ({ role }) => role,
    },
    number: {
      type: 'integer',
      help: {
        en: 'The number of this node within its role, from 1: 2 for `p2`.',
        fr: 'Le numéro de ce nœud dans son rôle, à partir de 1 : 2 pour `p2`.',
      },
      value: ({ id }) => numberOf(id),
    },
    proposers: {
      type: 'integer',
      help: { en: 'The number of proposers, from 1 to 3.', fr: 'Le nombre de proposants, de 1 à 3.' },
    },
    acceptors: {
      type: 'integer',
      help: { en: 'The number of acceptors, from 1 to 5.', fr: 'Le nombre d’accepteurs, de 1 à 5.' },
    },
    timeout: {
      type: 'integer',
      help: {
        en: 'How long to wait for responses, in ms. In the checks, it is enough for both phases if there is no fault.',
        fr: 'La durée d’attente des réponses, en ms. Dans les vérifications, elle suffit aux deux phases en l’absence de panne.',
      },
    },
  },
  receives: {
    invoke: {
      help: {
        en: 'A proposer is asked to propose a value. It returns the chosen value, which may be another one.',
        fr: 'Un proposant reçoit une valeur à proposer. Il renvoie la valeur choisie, qui peut être différente.',
      },
      fields: { value },
      read: (operation, _, { id }) => ({ value: requestedValue(id, operation as Propose) }),
    },
    ...messages,
  },
  sends: messages,
  timers: {
    timeout: { en: 'No majority has responded in time.', fr: 'Aucune majorité n’a répondu à temps.' },
    backoff: { en: 'The wait before the next ballot is over.', fr: 'L’attente avant le scrutin suivant est terminée.' },
  },
  records: {
    state: {
      type: {
        object: { promised: promised.type, acceptedBallot: acceptedBallot.type, acceptedValue: acceptedValue.type },
      },
      help: {
        en: 'An acceptor’s promise and last accepted proposal. It is unrelated to `node.state`.',
        fr: 'La promesse d’un accepteur et la dernière proposition qu’il a acceptée. Sans rapport avec `node.state`.',
      },
    },
    round: {
      type: 'integer',
      help: {
        en: 'A counter from which a proposer can build its ballot numbers. You may use a record of your own instead.',
        fr: 'Un compteur à partir duquel un proposant peut numéroter ses scrutins. Vous pouvez lui préférer votre propre enregistrement.',
      },
    },
  },
  display: (step) => (step.input.role === 'proposer' ? displayProposer(step) : displayAcceptor(step)),
})
