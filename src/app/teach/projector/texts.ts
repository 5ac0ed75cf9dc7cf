import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  keyTerms: (count: number): string => enFormat.plural(count, 'Key term', 'Key terms'),
  simulatedTime: 'Simulated time',
  taskSettings: 'Task settings',
  upNext: 'Up next',
  endOfPlan: 'End of the course plan',
  scan: 'Scan the code to open it.',
  enlarge: 'Show a large QR code',
  copy: 'Copy link',
  tooLong: 'This link is too long for a QR code. Post it on the course page.',
  localOnly: 'This address only works on this computer.',
}

const fr: typeof en = {
  keyTerms: (count) => frFormat.plural(count, 'Terme clé', 'Termes clés'),
  simulatedTime: 'Temps simulé',
  taskSettings: 'Réglages de la tâche',
  upNext: 'À suivre',
  endOfPlan: 'Fin du plan de cours',
  scan: 'Scannez le code pour y accéder.',
  enlarge: 'Afficher un grand QR code',
  copy: 'Copier le lien',
  tooLong: 'Ce lien est trop long pour un QR code. Publiez-le sur la page du cours.',
  localOnly: 'Cette adresse ne fonctionne que sur cet ordinateur.',
}

export const projectorTexts = { en, fr }
