// The sentences that explain a claim's status. They are separate from the texts that every screen loads.
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  help: {
    notExercised: 'Nothing has happened yet that could violate this claim.',
    stillBroken: 'Progress is only required once every fault has ended.',
    tooEarly: 'The system is allowed some time to recover after a fault, or after a node joins or leaves.',
    pending: 'The claim will be violated unless the system makes progress before a deadline.',
    undecided: 'Too many operations overlap for the checker to try every possible order.',
  },
  objectiveHelp: {
    notExercised: 'Too little has happened yet to judge this objective.',
    pending: 'The objective will be missed unless the system catches up in time.',
  },
  /** `cause` is one of `causes`, and starts with its own punctuation. */
  notGuaranteed: (cause: string) => `Not guaranteed${cause}.`,
  causes: {
    off: (names: string, count: number) => `, because ${names} ${enFormat.plural(count, 'is', 'are')} off`,
    on: (name: string) => `, because ${name} is on`,
    choice: (name: string, choice: string) => `, because ${name} is set to ${choice}`,
    number: (name: string) => ` with this value of ${name}`,
    variant: ' in this variant',
    fault: (kind: string) => ` with this kind of fault (${kind})`,
    alsoFault: (cause: string, kind: string) =>
      `${cause}. The run also has a fault that the claim does not tolerate (${kind})`,
    faults: ', because these faults go beyond the claim’s assumptions',
    other: ', because this run does not meet the claim’s assumptions',
  },
  quote: (name: string) => `“${name}”`,
}

const fr: typeof en = {
  help: {
    notExercised: 'Aucun événement n’a encore pu mettre cette propriété en défaut.',
    stillBroken: 'Le système n’est tenu de progresser qu’une fois toutes les pannes terminées.',
    tooEarly:
      'Le système dispose d’un délai pour se rétablir après une panne, ou après l’arrivée ou le départ d’un nœud.',
    pending: 'La propriété sera violée si le système ne progresse pas dans le délai prévu.',
    undecided: 'Trop d’opérations se chevauchent pour que le vérificateur essaie tous les ordres possibles.',
  },
  objectiveHelp: {
    notExercised: 'Il est encore trop tôt pour évaluer cet objectif.',
    pending: 'L’objectif sera manqué si le système ne se rattrape pas à temps.',
  },
  notGuaranteed: (cause) => `Non garantie${cause}.`,
  causes: {
    off: (names, count) =>
      frFormat.plural(count, `, car l’option ${names} est désactivée`, `, car les options ${names} sont désactivées`),
    on: (name) => `, car l’option ${name} est activée`,
    choice: (name, choice) => `, car le paramètre ${name} vaut ${choice}`,
    number: (name) => ` avec cette valeur du paramètre ${name}`,
    variant: ' dans cette variante',
    fault: (kind) => ` avec ce type de panne (${kind})`,
    alsoFault: (cause, kind) =>
      `${cause}. L’exécution contient aussi une panne que la propriété ne tolère pas (${kind})`,
    faults: ', car ces pannes sortent du cadre des hypothèses de la propriété',
    other: ', car cette exécution ne respecte pas les hypothèses de la propriété',
  },
  quote: (name) => `«\u202f${name}\u202f»`,
}

export const statusTexts = { en, fr }
