// The texts of the Share dialog and the printable worksheet.
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  share: {
    run: {
      title: 'Share this run',
      linkHelp: 'Anyone who opens this link sees exactly the same run, with the same seed, faults and trace.',
      embedHelp: 'Readers can play the run, inject a fault and see its impact.',
    },
    story: {
      title: 'Share this story',
      linkHelp: 'This link opens the story, without your answers.',
      embedHelp: 'Readers go through the story and answer its questions.',
    },
    figure: {
      title: 'Share this figure',
      linkHelp: 'This link opens the lesson at the figure’s section.',
      embedHelp: 'Readers see the figure alone, with its controls.',
    },
    link: 'Link',
    fromStep: (step: number) => `Open at step ${step}`,
    designLinkHelp:
      'The link contains the whole design and this run’s faults. Anyone who opens it gets their own copy, which your later edits do not change.',
    copyLink: 'Copy the link',
    tooLong: (characters: number) =>
      `This link is ${enFormat.number(characters)} characters long, and some apps truncate links over 8,000 characters. Share the run as a file instead.`,
    fromPlayhead: (us: number) => `Open paused at ${enFormat.clock(us)}`,
    building: 'Creating the link…',
    hash: 'Trace hash',
    hashHelp: 'The command line prints the same hash for this run.',
    computing: 'Computing the hash…',
    command: 'Command line',
    commandHelp:
      'Run it only in a folder where Faultline is installed. Elsewhere, npx would look for another package with that name.',
    copyCommand: 'Copy the command',
    copyHash: 'Copy the hash',
    save: 'Save as a file',
    excerpt: 'Clip or embed',
    excerptHelp: 'Put a part of this run in a slide or a page, as a video, a GIF or a frame that readers can break.',
    embed: 'Embed in a page or slide',
    whereToPaste: 'Paste the HTML into your editor’s source view (in Moodle, Tools > Source code).',
    embedLanguage: 'Language of the embed',
    details: 'Technical details',
    html: 'HTML',
    htmlHelp: 'Keep the link under the frame, because some sites, including Moodle 4.5, stop the frame from running.',
    linkUnderFrame: (title: string) => `Open “${title}” in a new tab`,
    fullPage: 'Open in Faultline',
    ownRun: 'Open your run',
    copyEmbed: 'Copy the HTML',
  },

  /** The printable worksheet of a walkthrough. */
  worksheet: {
    title: 'Worksheets',
    help: 'Print a story’s questions, with space for answers and a QR code that opens the story.',
    print: (story: string) => `Print: ${story}`,
    questions: 'Print the questions',
    name: 'Name',
    why: 'Explain your answer.',
    limits: 'What are the limits of this pattern, and what does it cost?',
  },

  qr: {
    name: 'QR code for the link',
    help: 'Scan this code with a phone to open the link.',
    localOnly:
      'This address only works on this computer. To open it on a phone, start Faultline with “npm start -- --host”.',
    tooLong: (characters: number) =>
      `This link is too long for a QR code (${enFormat.number(characters)} characters). Send the link itself, or share the run as a file.`,
  },
}

const fr: typeof en = {
  share: {
    run: {
      title: 'Partager cette exécution',
      linkHelp: 'Ce lien ouvre exactement la même exécution, avec la même graine, les mêmes pannes et la même trace.',
      embedHelp: 'Vos lecteurs pourront lancer l’exécution, provoquer une panne et en voir l’impact.',
    },
    story: {
      title: 'Partager cette histoire',
      linkHelp: 'Ce lien ouvre l’histoire, sans vos réponses.',
      embedHelp: 'Vos lecteurs pourront suivre l’histoire et répondre à ses questions.',
    },
    figure: {
      title: 'Partager cette figure',
      linkHelp: 'Ce lien ouvre la leçon à la section où se trouve la figure.',
      embedHelp: 'Vos lecteurs verront la figure seule, avec ses commandes.',
    },
    link: 'Lien',
    fromStep: (step) => `Ouvrir à l’étape ${step}`,
    designLinkHelp:
      'Le lien contient toute l’architecture et les pannes de cette exécution. Chaque destinataire obtient sa propre copie, que vos prochaines modifications ne changeront pas.',
    copyLink: 'Copier le lien',
    tooLong: (characters) =>
      `Ce lien compte ${frFormat.number(characters)} caractères, or certains logiciels tronquent les liens au-delà de 8 000. Partagez plutôt l’exécution sous forme de fichier.`,
    fromPlayhead: (us) => `Ouvrir en pause à ${frFormat.clock(us)}`,
    building: 'Création du lien…',
    hash: 'Empreinte de la trace',
    hashHelp: 'La ligne de commande affiche la même empreinte pour cette exécution.',
    computing: 'Calcul de l’empreinte…',
    command: 'Ligne de commande',
    commandHelp:
      'Ne la lancez que dans un dossier où Faultline est installé. Ailleurs, npx chercherait un autre paquet du même nom.',
    copyCommand: 'Copier la commande',
    copyHash: 'Copier l’empreinte',
    save: 'Enregistrer dans un fichier',
    excerpt: 'Animation ou intégration',
    excerptHelp:
      'Placez un passage de cette exécution dans une diapositive ou une page, en vidéo, en GIF ou dans un cadre interactif.',
    embed: 'Intégrer dans une page ou une diapositive',
    whereToPaste: 'Collez le code HTML dans la vue source de votre éditeur (dans Moodle, Outils > Code source).',
    embedLanguage: 'Langue du contenu intégré',
    details: 'Détails techniques',
    html: 'Code HTML',
    htmlHelp: 'Gardez le lien sous le cadre, car certains sites, dont Moodle 4.5, empêchent le cadre de fonctionner.',
    linkUnderFrame: (title) => `Ouvrir « ${title} » dans un nouvel onglet`,
    fullPage: 'Ouvrir dans Faultline',
    ownRun: 'Ouvrir votre exécution',
    copyEmbed: 'Copier le HTML',
  },

  worksheet: {
    title: 'Fiches à imprimer',
    help: 'Imprimez les questions d’une histoire, avec de la place pour les réponses et un QR code qui ouvre l’histoire.',
    print: (story) => `Imprimer : ${story}`,
    questions: 'Imprimer les questions',
    name: 'Nom',
    why: 'Justifiez votre réponse.',
    limits: 'Quelles sont les limites de ce pattern, et quel est son coût ?',
  },

  qr: {
    name: 'QR code du lien',
    help: 'Scannez ce code avec un téléphone pour ouvrir le lien.',
    localOnly:
      'Cette adresse ne fonctionne que sur cet ordinateur. Pour l’ouvrir sur un téléphone, lancez Faultline avec « npm start -- --host ».',
    tooLong: (characters) =>
      `Ce lien est trop long pour un QR code (${frFormat.number(characters)} caractères). Envoyez-le directement, ou partagez l’exécution sous forme de fichier.`,
  },
}

export const shareTexts = { en, fr }
