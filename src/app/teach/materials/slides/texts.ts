// The texts on slides, and of the section that exports them.
import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  title: 'Slides',
  help: 'Each step gets a slide, and each question comes before its answer. A link and a QR code open the simulation from its slide.',
  prepare: 'Prepare the slides',
  preparing: 'Drawing the slides…',
  ready: (count: number) =>
    `${count} ${enFormat.plural(count, 'slide is', 'slides are')} ready. To get a file, choose “Save as PDF” in the print dialog.`,
  print: 'Print or save as PDF',
  preview: 'Preview of the slides',
  question: 'Question',
  conclusion: 'Conclusion',
}

const fr: typeof en = {
  title: 'Diapositives',
  help: 'Chaque étape a sa diapositive, et chaque question précède sa réponse. Un lien et un QR code ouvrent la simulation depuis sa diapositive.',
  prepare: 'Préparer les diapositives',
  preparing: 'Création des diapositives…',
  ready: (count) =>
    `${count} ${frFormat.plural(count, 'diapositive est prête', 'diapositives sont prêtes')}. Pour obtenir un fichier, choisissez « Enregistrer au format PDF » dans la fenêtre d’impression.`,
  print: 'Imprimer ou enregistrer en PDF',
  preview: 'Aperçu des diapositives',
  question: 'Question',
  conclusion: 'Conclusion',
}

export const slideTexts = { en, fr }
