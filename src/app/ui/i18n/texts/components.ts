const en = {
  close: 'Close',
  copied: 'Copied',
  copyManually: 'Your browser blocked automatic copying. The text is selected, so press Ctrl+C, or ⌘C on a Mac.',
  on: 'on',
  off: 'off',
}

const fr: typeof en = {
  close: 'Fermer',
  copied: 'Copié',
  copyManually:
    'Votre navigateur a bloqué la copie automatique. Le texte est sélectionné : appuyez sur Ctrl+C, ou sur ⌘C sur un Mac.',
  // An adjective would have to agree with the title before it.
  on: 'oui',
  off: 'non',
}

export const componentTexts = { en, fr }
