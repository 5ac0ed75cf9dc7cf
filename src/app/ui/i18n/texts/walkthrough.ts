// The texts of stories, and the buttons that open the projector and the speaker window.
import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  walkthrough: {
    title: 'Stories',
    minutes: (count: number) => `${enFormat.number(count)} min`,
    label: 'Story',
    step: (step: number, total: number) => `Step ${step} of ${total}`,
    takeControl: 'Open in the lab',
    close: 'Close the story',
    whatIf: 'What if…?',
    resume: 'Back to the story',
    back: 'Back',
    next: 'Next',
    showAnswer: 'See what happens',
    replay: 'Replay',
    skip: 'Skip the animation',
    tryInLab: 'Try it yourself in the lab',
    slower: (times: number) => `Slowed down ${enFormat.number(times)}×`,
    yourAnswer: 'Your answer:',
    yourCorrectAnswer: 'You were right:',
    correctAnswer: 'Correct answer:',
    answer: 'The answer:',
    /** The position within a course plan. */
    part: (part: number, total: number) => `Part ${part} of ${total}`,
  },

  projector: {
    open: 'Projector mode',
    close: 'Exit projector mode',
    controls: 'Presentation controls',
    correctAnswer: '(correct answer)',
  },

  speaker: {
    open: 'Open the speaker window (S)',
    shortcut: 'Open the speaker window during a story',
    popupBlocked: 'Your browser blocked the speaker window. Allow pop-ups for this site, then try again.',
  },
}

const fr: typeof en = {
  walkthrough: {
    title: 'Histoires',
    minutes: (count) => `${frFormat.number(count)} min`,
    label: 'Histoire',
    step: (step, total) => `Étape ${step} sur ${total}`,
    takeControl: 'Ouvrir dans le laboratoire',
    close: 'Fermer l’histoire',
    whatIf: 'Et si…\u202f?',
    resume: 'Revenir à l’histoire',
    back: 'Précédent',
    next: 'Suivant',
    showAnswer: 'Voir ce qui se passe',
    replay: 'Revoir',
    skip: 'Passer l’animation',
    tryInLab: 'Essayer dans le laboratoire',
    slower: (times) => `Ralenti ${frFormat.number(times)} fois`,
    yourAnswer: 'Votre réponse\u202f:',
    yourCorrectAnswer: 'Vous aviez raison\u202f:',
    correctAnswer: 'Bonne réponse\u202f:',
    answer: 'La réponse\u202f:',
    part: (part, total) => `Partie ${part} sur ${total}`,
  },

  projector: {
    open: 'Mode projecteur',
    close: 'Quitter le mode projecteur',
    controls: 'Commandes de la présentation',
    correctAnswer: '(bonne réponse)',
  },

  speaker: {
    open: 'Ouvrir la fenêtre du présentateur (S)',
    shortcut: 'Ouvrir la fenêtre du présentateur pendant une histoire',
    popupBlocked:
      'Votre navigateur a bloqué la fenêtre du présentateur. Autorisez les pop-up pour ce site, puis réessayez.',
  },
}

export const walkthroughTexts = { en, fr }
