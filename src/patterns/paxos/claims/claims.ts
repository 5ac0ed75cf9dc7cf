// The claims of Paxos and their assumptions: agreement, validity and termination.
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { PaxosSettings } from '../parameters.ts'
import { explainDisagreement, explainInvalidValue } from './accounts/safety.ts'
import { explainNoDecision } from './accounts/termination.ts'
import { agreement, validity } from './safety.ts'
import { allowsManyAttempts, termination } from './termination.ts'

export const claims: readonly Claim<PaxosSettings>[] = [
  {
    id: 'agreement',
    kind: 'safety',
    title: { en: 'Agreement', fr: 'Accord' },
    sentence: {
      en: 'At most one value is chosen. A value is chosen when a majority of the acceptors accept it in the same ballot.',
      fr: 'Il n’y a jamais plus d’une valeur choisie. Une valeur est choisie quand une majorité d’accepteurs l’acceptent dans un même scrutin.',
    },
    assumes: {
      en: 'Proposers adopt the values that acceptors report, and acceptors save their state to disk. No disk loses or corrupts data.',
      fr: 'Les proposants adoptent les valeurs signalées par les accepteurs, et les accepteurs enregistrent leur état sur disque. Aucun disque ne perd ni ne corrompt de données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'two-values-chosen',
    promised: (settings) => settings.adoptValue && settings.persistAcceptor,
    monitor: agreement,
    explain: explainDisagreement,
  },
  {
    id: 'validity',
    kind: 'safety',
    title: { en: 'Validity', fr: 'Validité' },
    sentence: {
      en: 'Any value that a proposer returns, or that the learner learns, was really proposed and chosen.',
      fr: 'Toute valeur renvoyée par un proposant ou retenue par l’apprenant a bien été proposée, puis choisie.',
    },
    assumes: {
      en: 'The learner counts the votes of each ballot separately, and no disk loses or corrupts data.',
      fr: 'L’apprenant compte séparément les votes de chaque scrutin, et aucun disque ne perd ni ne corrompt de données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'learner-miscounts',
    promised: (settings) => settings.countPerBallot,
    monitor: validity,
    explain: explainInvalidValue,
  },
  {
    id: 'termination',
    kind: 'liveness',
    title: { en: 'Termination', fr: 'Terminaison' },
    sentence: {
      en: 'Suppose that a proposer is running ballots, and that a majority of the acceptors can respond before its timeout expires. Then this proposer or another one returns a result within 5 seconds.',
      fr: 'Supposons qu’un proposant lance des scrutins et qu’une majorité d’accepteurs puisse lui répondre avant l’expiration de son timeout. Ce proposant, ou un autre, renvoie alors un résultat dans les 5 secondes.',
    },
    assumes: {
      en: 'Randomized backoff is on, and the proposers’ clocks run at normal speed. A round trip takes at most 200 ms, and the timeout is at most 1 second. Even then, bad luck could make a duel last 5 seconds, but that is extremely unlikely.',
      fr: 'Le backoff aléatoire est activé, et les horloges des proposants tournent à vitesse normale. Un aller-retour dure au plus 200 ms et le timeout ne dépasse pas 1 seconde. Même dans ces conditions, un duel pourrait durer 5 secondes par malchance, mais c’est très improbable.',
    },
    failure: {
      en: 'A majority of the acceptors could respond, but no proposer returned a value for 5 seconds.',
      fr: 'Une majorité d’accepteurs pouvait répondre, mais aucun proposant n’a renvoyé de valeur pendant 5 secondes.',
    },
    suspension: {
      en: 'The proposer’s timeout is too short for a majority of the acceptors to be sure of responding in time.',
      fr: 'Le timeout du proposant est trop court pour qu’une majorité d’accepteurs soit sûre de répondre à temps.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'dueling-proposers',
    candidates: ['backoff'],
    promised: (settings, _, interventions) => settings.randomBackoff && allowsManyAttempts(settings, interventions),
    monitor: (settings) => termination(settings),
    explain: explainNoDecision,
  },
]
